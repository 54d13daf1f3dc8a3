create index schedule_next_at on schedule (status, next_at);
create index schedule_buffered on schedule (buffered);
create index task_schedule on task (schedule_id, finished_at);
-- Lists are sorted by time, and ids of such tasks are not. V7 drops the index on ids.
create index task_listed on task (state, submitted_at, id);
