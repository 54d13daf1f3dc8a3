-- Raised whenever a durable task is sent anew; null until a run has claimed the task.
alter table task add column dispatch integer;

-- The owner of that dispatch, or what the task waits for, as JSON; or null.
alter table task add column run_state text;

-- The task that waits for this one, and the name of its step; or null.
alter table task add column parent_id uuid;
alter table task add column parent_step varchar(400);

-- No foreign keys: they would cost the removal of every ordinary task a look here.
create table task_step (
  task_id       uuid         not null,
  name          varchar(400) not null,
  step_number   integer      not null,
  kind          varchar(10)  not null,
  step_value    text,
  -- of the value and the error
  bytes         integer      not null,
  error_type    varchar(600),
  error_message text,
  child_id      uuid,
  started_at    timestamp(6) with time zone not null,
  ended_at      timestamp(6) with time zone,
  primary key (task_id, name)
);

create table task_signal (
  task_id      uuid         not null,
  -- tells a repeated request from another signal
  signal_key   uuid         not null,
  arrival      integer      not null,
  name         varchar(400) not null,
  -- null once a wait has taken it
  signal_value text,
  primary key (task_id, signal_key)
);
