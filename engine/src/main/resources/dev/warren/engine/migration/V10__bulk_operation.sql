-- Actions on all tasks that match a filter. Any producer continues them.
create table bulk_operation (
  id                uuid primary key,
  action            varchar(10)   not null,
  task_filter       varchar(1024) not null,
  -- the timestamp that durations in the filter refer to
  as_of             timestamp(6) with time zone not null,
  -- tasks per second
  rate              integer       not null,
  caller            varchar(300)  not null,
  matches           bigint        not null,
  is_exact          boolean       not null,
  state             varchar(10)   not null,
  -- all matches that are newer than this place are handled
  next_submitted_at timestamp(6) with time zone not null,
  next_id           uuid          not null,
  -- when the next batch may begin
  due_at            timestamp(6) with time zone not null,
  done              bigint        not null,
  -- one reason a line, with its count
  skipped           text          not null,
  error             text,
  started_at        timestamp(6) with time zone not null,
  ended_at          timestamp(6) with time zone
);

-- the new task, if a bulk operation has run this one again
alter table task add column retried_as uuid;
