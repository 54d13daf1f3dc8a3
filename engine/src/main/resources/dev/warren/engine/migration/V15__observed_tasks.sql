-- Tasks of Java clients and Python programs, as the events of workers describe them. Kept for a day.
-- Columns that the table task has, too, have the same names, because one query lists both.
create table observed_task (
  id                uuid primary key,
  -- null while no event has named it, as is the queue
  task              varchar(300),
  queue             varchar(300),
  args              text,
  kwargs            text,
  root_id           uuid,
  parent_id         uuid,
  due_at            timestamp(6) with time zone,
  state             varchar(10) not null,
  -- of the event that gave the state, by its worker's clocks
  state_at          timestamp(6) with time zone not null,
  state_clock       bigint      not null,
  worker            varchar(300),
  result            text,
  error_type        varchar(300),
  error_message     text,
  error_trace       text,
  error_fingerprint varchar(16),
  attempts          integer     not null,
  retries           integer     not null,
  -- the timestamp of its first event
  submitted_at      timestamp(6) with time zone not null,
  started_at        timestamp(6) with time zone,
  finished_at       timestamp(6) with time zone
);

create index observed_task_listed on observed_task (state, submitted_at, id);
create index observed_task_submitted on observed_task (submitted_at);
