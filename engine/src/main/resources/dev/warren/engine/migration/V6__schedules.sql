create table schedule (
  id             varchar(200) primary key,
  task           varchar(300) not null,
  -- all fields of the definition, a JSON object
  definition     text         not null,
  -- the version of the time-zone data that next_tick was computed with
  time_zone_data varchar(20)  not null,
  status         varchar(10)  not null,
  note           text,
  -- the first tick that is not handled, and when it fires; null if there is none
  next_tick      timestamp(6) with time zone,
  next_at        timestamp(6) with time zone,
  -- the latest tick that fired
  last_tick      timestamp(6) with time zone,
  fired          integer      not null,
  buffered       integer      not null,
  active_since   timestamp(6) with time zone not null,
  held_since     timestamp(6) with time zone,
  -- the definition in the code of workers; null if no code has one
  declared       text,
  build          timestamp(6) with time zone,
  declared_at    timestamp(6) with time zone,
  -- whether callers must not replace the definition in the code
  binding        boolean      not null,
  version        bigint       not null,
  created_at     timestamp(6) with time zone not null,
  updated_at     timestamp(6) with time zone not null
);

-- What became of a tick, or of several in a row that did not fire.
create table schedule_run (
  schedule_id varchar(200) not null,
  tick        timestamp(6) with time zone not null,
  kind        varchar(10)  not null,
  fired_at    timestamp(6) with time zone not null,
  outcome     varchar(10)  not null,
  reason      varchar(20),
  task_id     uuid,
  -- null if they were too many to be counted
  ticks       integer,
  last_tick   timestamp(6) with time zone not null,
  primary key (schedule_id, tick, kind)
);

create index schedule_run_fired_at on schedule_run (fired_at);

-- of a task that a schedule submitted
alter table task add column schedule_id varchar(200);
alter table task add column scheduled_for timestamp(6) with time zone;
