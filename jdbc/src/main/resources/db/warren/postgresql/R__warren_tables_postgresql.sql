-- liquibase formatted sql
-- changeset warren:tables-1
-- Warren's tables in the database of an application. Times are milliseconds since 1970.

-- Tasks that are committed, and not yet with the engine.
create table if not exists warren_outbox (
  task_id varchar(36) not null,
  nonce bigint not null,
  due_at bigint not null,
  message bytea not null,
  primary key (task_id, nonce)
);
create index if not exists warren_outbox_due on warren_outbox (due_at);

-- Tasks with once that have committed.
create table if not exists warren_once (
  task_id varchar(255) not null,
  task_name varchar(255) not null,
  item integer not null,
  expires_at bigint not null,
  result bytea,
  primary key (task_id, task_name, item)
);
create index if not exists warren_once_expiry on warren_once (expires_at);
