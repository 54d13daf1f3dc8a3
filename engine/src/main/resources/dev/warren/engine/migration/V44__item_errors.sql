-- The errors of a failed chunk's items. The chunk's own error_fingerprint is null.
create table item_error (
  task_id       uuid         not null references task (id) on delete cascade,
  fingerprint   varchar(16)  not null,
  items         integer      not null,
  -- that of the first of these items
  error_message text         not null,
  finished_at   timestamp(6) with time zone not null,
  primary key (task_id, fingerprint)
);

create index item_error_fingerprint on item_error (fingerprint, finished_at);
