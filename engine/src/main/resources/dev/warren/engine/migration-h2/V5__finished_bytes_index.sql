drop index task_finished_at;
create index task_finished_at on task (finished_at, content_bytes, result_bytes);
