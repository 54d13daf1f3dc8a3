-- Finds the groups that are old enough to be deleted.
create index task_group_age on task_group (stage, submitted_at, id);
