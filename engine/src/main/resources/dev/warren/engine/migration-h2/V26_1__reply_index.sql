create index task_reply_at on task (reply_at);
