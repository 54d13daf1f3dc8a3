create index schedule_next_at on schedule (next_at) where status = 'ACTIVE';
create index schedule_buffered on schedule (id) where buffered > 0;
create index task_schedule on task (schedule_id, finished_at) where schedule_id is not null;
-- Lists are sorted by time, and ids of such tasks are not. V7 drops the index on ids.
create index task_listed on task (state, submitted_at, id);
