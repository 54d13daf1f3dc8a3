-- H2 has no partial indexes: tasks that have not failed have an entry, too.
create index task_error on task (error_fingerprint, finished_at);
