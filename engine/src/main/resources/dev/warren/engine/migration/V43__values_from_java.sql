-- Whether a Java program has written the value. A build that cannot read such a value in full does not use it.
alter table schedule add column from_java boolean;
alter table task_signal add column from_java boolean;
alter table task_step add column from_java boolean;
