-- The caller's headers as a JSON object, or null.
alter table task add column headers text;

-- When an engine may send the reply of a task that has finished; null if nobody waits for one.
alter table task add column reply_at timestamp(6) with time zone;

-- A Celery client that waits for the end of a task.
create table task_recipient (
  task_id        uuid not null references task (id) on delete cascade,
  reply_to       varchar(600) not null,
  correlation_id varchar(600) not null,
  -- the exception as Python knows it, as JSON; or null
  python_error   text,
  primary key (task_id, correlation_id)
);

-- The queues that workers consume.
create table known_queue (
  name     varchar(600) primary key,
  heard_at timestamp(6) with time zone not null
);
