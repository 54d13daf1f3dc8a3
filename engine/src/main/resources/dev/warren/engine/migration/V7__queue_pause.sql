-- Queues that operators have paused. A row of a resumed queue stays until the workers' stream has the change.
create table queue_pause (
  queue             varchar(300) primary key,
  paused            boolean not null,
  reason            varchar(200),
  caller            varchar(300),
  since             timestamp(6) with time zone not null,
  -- when the pause ends by itself, or null
  until_at          timestamp(6) with time zone,
  version           bigint not null,
  announced_version bigint not null,
  -- names of the Celery workers that stopped listening, one a line; resuming the queue sends them add_consumer
  celery_workers    text not null
);

-- V6_1 has made task_listed in its place. No table is locked while an index is built.
drop index task_state;
