-- H2 has no partial indexes: other tasks have an entry, too.
create index task_repair on task (repair_since, id);
