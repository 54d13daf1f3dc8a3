-- Tasks that have not failed have no entry.
create index task_error on task (error_fingerprint, finished_at) where error_fingerprint is not null;
