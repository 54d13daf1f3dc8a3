drop index task_finished_at;
create index task_finished_at on task (finished_at) include (content_bytes, result_bytes) where finished_at is not null;
