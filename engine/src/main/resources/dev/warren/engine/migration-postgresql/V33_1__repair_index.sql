-- Other tasks have no entry.
create index task_repair on task (repair_since, id) where repair_since is not null;
