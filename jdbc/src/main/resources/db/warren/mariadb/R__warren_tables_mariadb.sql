-- liquibase formatted sql
-- changeset warren:tables-1
-- Warren's tables in the database of an application. Times are milliseconds since 1970.

-- Tasks that are committed, and not yet with the engine.
create table if not exists warren_outbox (
  task_id varchar(36) not null,
  nonce bigint not null,
  due_at bigint not null,
  message longblob not null,
  order_key varchar(36),
  place bigint not null auto_increment,
  primary key (task_id, nonce),
  index warren_outbox_due (due_at),
  index warren_outbox_place (place),
  index warren_outbox_order (order_key, place)
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;

-- Tasks with once that have committed.
create table if not exists warren_once (
  task_id varchar(255) not null,
  task_name varchar(255) not null,
  item integer not null,
  expires_at bigint not null,
  result longblob,
  primary key (task_id, task_name, item),
  index warren_once_expiry (expires_at)
) engine = InnoDB character set utf8mb4 collate utf8mb4_bin;
