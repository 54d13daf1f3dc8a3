-- Finds the tasks of a chain or chord.
create index observed_task_root on observed_task (root_id, submitted_at);
