-- An AdaptiveLimit as JSON; null while the gate is at its ceiling.
alter table gate add column adaptive text;

-- 0 if the task has no cost of its own, which counts as 1.
alter table turn add column cost integer default 0 not null;
alter table turn add column admitted_at timestamp(6) with time zone;

-- What a limit has allowed since a time, for its chart. Null stands for any number.
create table limit_value (
  limit_name varchar(100) not null,
  -- seconds since 1970
  bucket     bigint       not null,
  permits    integer,
  per_second double precision,
  primary key (limit_name, bucket)
);

-- As task.flow, with only a digest of the key; null for tasks without a key, or whose key has no own count.
alter table task_series add column flow text;
