-- What attempts have logged: those of the newest ten attempts of a task.
create table task_log (
  task_id    uuid    not null,
  generation integer not null,
  attempt    integer not null,
  -- a JSON array
  lines      text    not null,
  -- of the lines; also part of the task's content_bytes
  bytes      bigint  not null,
  primary key (task_id, generation, attempt)
);
