-- A value or a stream of a task. An engine that does not know these tables deletes their rows with the task.
create table task_output (
  task_id      uuid        not null references task (id) on delete cascade,
  is_stream    boolean     not null,
  name         varchar(64) not null,
  -- JSON; null for a stream
  output_value text,
  -- of a stream its last offset, and of a value the number of its changes
  last_offset  bigint      not null,
  -- also part of the task's content_bytes; 0 once the contents are removed
  bytes        bigint      not null,
  -- the run that wrote last, and the number of its request
  run_id       uuid,
  run_request  integer     not null,
  primary key (task_id, is_stream, name)
);

-- A chunk of a stream, or the retraction of chunks, which are deleted with it.
create table task_chunk (
  task_id       uuid        not null references task (id) on delete cascade,
  stream        varchar(64) not null,
  chunk_offset  bigint      not null,
  -- the code that has appended it, and how many chunks of that code came before
  origin        uuid,
  place         integer,
  -- JSON; null for a retraction
  chunk         text,
  bytes         integer     not null,
  retracts_from bigint,
  retracts_to   bigint,
  primary key (task_id, stream, chunk_offset)
);

create index task_chunk_place on task_chunk (task_id, stream, origin, place);
