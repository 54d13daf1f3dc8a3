create index task_reply_at on task (reply_at) where reply_at is not null and finished_at is not null;
