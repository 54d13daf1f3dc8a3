-- One row for each process that runs the store without a broker.
create table instance_lease (
  id         bigint primary key,
  renewed_at timestamp(6) with time zone not null,
  -- How often its engine has written to the store.
  changes    bigint not null,
  -- The queues and the task names of its workers, and their heartbeats, as JSON.
  serves     text   not null,
  heartbeats text   not null
);

-- The lease that has claimed the task last. It counts only while the task is handed out.
alter table task add column owner bigint;
