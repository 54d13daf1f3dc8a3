-- How many tasks had which outcome, for charts. Rows are added and merged, never updated.
create table task_series (
  -- seconds: 5, or 300 once the row is merged
  step       integer      not null,
  -- the begin, in seconds since 1970
  bucket     bigint       not null,
  queue      varchar(300) not null,
  task       varchar(300) not null,
  -- empty if no worker had the task
  worker     varchar(300) not null,
  outcome    varchar(10)  not null,
  tasks      bigint       not null,
  -- histograms, as Durations has them
  run_times  text         not null,
  wait_times text         not null
);

create index task_series_bucket on task_series (step, bucket);
