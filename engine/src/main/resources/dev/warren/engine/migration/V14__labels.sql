-- What the submitter has named a task by: one name=value a line, or null. The table finds tasks by it.
alter table task add column labels text;

-- "value" is a keyword of H2. The rows of a task go with it.
create table task_label (
  name        varchar(64)  not null,
  -- 200 characters; H2 counts some of them twice
  label_value varchar(400) not null,
  task_id     uuid         not null references task (id) on delete cascade,
  primary key (name, label_value, task_id)
);

create index task_label_task on task_label (task_id);

-- the finished task that this one runs again, or null
alter table task add column retry_of uuid;
