-- The store as of version 49, for MySQL and MariaDB. The shared migrations explain the columns.
-- MySqlTranslator gives the tables their prefix, and translates uuid, timestamp and text.

create table task (
  id uuid primary key,
  task varchar(300) not null,
  queue varchar(300) not null,
  state varchar(10) not null,
  priority integer,
  eta timestamp(6) with time zone,
  expires timestamp(6) with time zone,
  time_limit_ms bigint,
  max_retries integer not null,
  attempts integer not null,
  retries integer not null,
  due_at timestamp(6) with time zone,
  worker varchar(300),
  submitted_at timestamp(6) with time zone not null,
  started_at timestamp(6) with time zone,
  finished_at timestamp(6) with time zone,
  progress_current bigint,
  progress_total bigint,
  group_id uuid,
  first_item integer,
  items integer,
  done integer,
  failed integer,
  generation integer,
  star boolean,
  publish_at timestamp(6) with time zone,
  heard_at timestamp(6) with time zone,
  accepted boolean not null,
  cancel_requested boolean not null,
  error_type varchar(300),
  error_message text,
  error_trace text,
  result text,
  soft_time_limit_ms bigint,
  content_bytes bigint default 4 not null,
  result_bytes bigint default 0 not null,
  schedule_id varchar(200),
  scheduled_for timestamp(6) with time zone,
  trace_parent varchar(55),
  retried_as uuid,
  error_fingerprint varchar(16),
  labels text,
  retry_of uuid,
  headers text,
  reply_at timestamp(6) with time zone,
  on_failure text,
  flow text,
  dispatch integer,
  run_state text,
  parent_id uuid,
  parent_step varchar(400),
  life bigint,
  stepless boolean,
  more_options text,
  durable_state text,
  application varchar(400),
  app_version varchar(400),
  repair_since timestamp(6) with time zone,
  items_apart boolean,
  wait_reason varchar(10),
  owner bigint,
  -- As on H2. An ordinary task keeps null here.
  due_rank integer generated always as (case
    when publish_at is null then null
    when task in ('warren.workflow', 'warren.undo', 'warren.signal') then -1
    when priority > 0 then priority end) stored,
  index task_listed (state, submitted_at, id),
  index task_due_rank (due_rank desc, queue, publish_at),
  index task_publish_at (publish_at),
  index task_heard_at (heard_at, queue),
  index task_finished_at (finished_at, content_bytes, result_bytes),
  index task_part (group_id, first_item),
  index task_schedule (schedule_id, finished_at),
  index task_error (error_fingerprint, finished_at),
  index task_retry_of (retry_of),
  index task_trace (trace_parent),
  index task_reply_at (reply_at),
  index task_repair (repair_since, id)
);

create table task_content (
  task_id uuid primary key,
  args text not null,
  kwargs text not null
);

create table task_attempt (
  task_id uuid not null,
  generation integer not null,
  attempt integer not null,
  worker varchar(300),
  started_at timestamp(6) with time zone,
  ended_at timestamp(6) with time zone,
  error_type varchar(300),
  error_message text,
  application varchar(400),
  app_version varchar(400),
  primary key (task_id, generation, attempt)
);

create table task_group (
  id uuid primary key,
  task varchar(300) not null,
  queue varchar(300) not null,
  stage varchar(10) not null,
  items integer not null,
  chunk_size integer not null,
  submitted_at timestamp(6) with time zone not null,
  index task_group_stage (stage, id),
  index task_group_age (stage, submitted_at, id)
);

create table idempotency (
  request_key varchar(600) primary key,
  fingerprint varchar(64) not null,
  task_id uuid not null,
  context varchar(64),
  index idempotency_task (task_id)
);

create table store_identity (
  one integer primary key,
  id uuid not null,
  application_name text,
  application_package text,
  application_schema text
);

create table schedule (
  id varchar(200) primary key,
  task varchar(300) not null,
  definition text not null,
  time_zone_data varchar(20) not null,
  status varchar(10) not null,
  note text,
  next_tick timestamp(6) with time zone,
  next_at timestamp(6) with time zone,
  last_tick timestamp(6) with time zone,
  fired integer not null,
  buffered integer not null,
  active_since timestamp(6) with time zone not null,
  held_since timestamp(6) with time zone,
  declared text,
  build timestamp(6) with time zone,
  declared_at timestamp(6) with time zone,
  binding boolean not null,
  version bigint not null,
  created_at timestamp(6) with time zone not null,
  updated_at timestamp(6) with time zone not null,
  application text,
  from_java boolean,
  index schedule_next_at (status, next_at),
  index schedule_buffered (buffered)
);

create table schedule_run (
  schedule_id varchar(200) not null,
  tick timestamp(6) with time zone not null,
  kind varchar(10) not null,
  fired_at timestamp(6) with time zone not null,
  outcome varchar(10) not null,
  reason varchar(20),
  task_id uuid,
  ticks integer,
  last_tick timestamp(6) with time zone not null,
  primary key (schedule_id, tick, kind),
  index schedule_run_fired_at (fired_at),
  index schedule_run_waiting (outcome, kind, schedule_id)
);

create table queue_pause (
  queue varchar(300) primary key,
  paused boolean not null,
  reason varchar(200),
  caller varchar(300),
  since timestamp(6) with time zone not null,
  until_at timestamp(6) with time zone,
  version bigint not null,
  announced_version bigint not null,
  celery_workers text not null
);

create table bulk_operation (
  id uuid primary key,
  action varchar(10) not null,
  task_filter varchar(1024) not null,
  as_of timestamp(6) with time zone not null,
  rate integer not null,
  caller varchar(300) not null,
  matches bigint not null,
  is_exact boolean not null,
  state varchar(10) not null,
  next_submitted_at timestamp(6) with time zone not null,
  next_id uuid not null,
  due_at timestamp(6) with time zone not null,
  done bigint not null,
  skipped text not null,
  error text,
  started_at timestamp(6) with time zone not null,
  ended_at timestamp(6) with time zone,
  resume_from varchar(400)
);

create table error_group (
  fingerprint varchar(16) primary key,
  error_type varchar(300) not null,
  error_message varchar(200) not null,
  frames text not null,
  status varchar(10) not null,
  ignored_until timestamp(6) with time zone,
  first_seen timestamp(6) with time zone not null,
  last_seen timestamp(6) with time zone not null,
  index error_group_last_seen (last_seen, fingerprint)
);

create table task_series (
  -- Managed servers and group replication require a primary key.
  id bigint generated by default as identity primary key,
  step integer not null,
  bucket bigint not null,
  queue varchar(300) not null,
  task varchar(300) not null,
  worker varchar(300) not null,
  outcome varchar(10) not null,
  tasks bigint not null,
  run_times text not null,
  wait_times text not null,
  summed boolean default false not null,
  flow text,
  index task_series_bucket (step, summed, bucket)
);

create table audit (
  id uuid primary key,
  changed_at timestamp(6) with time zone not null,
  caller varchar(500) not null,
  action varchar(50) not null,
  subject varchar(500) not null,
  parameters varchar(500) not null,
  changed bigint not null,
  status integer not null,
  index audit_caller (caller, id),
  index audit_action (action, id)
);

create table task_label (
  name varchar(64) not null,
  label_value varchar(400) not null,
  task_id uuid not null references task (id) on delete cascade,
  primary key (name, label_value, task_id),
  index task_label_task (task_id)
);

create table observed_task (
  id uuid primary key,
  task varchar(300),
  queue varchar(300),
  args text,
  kwargs text,
  root_id uuid,
  parent_id uuid,
  due_at timestamp(6) with time zone,
  state varchar(10) not null,
  state_at timestamp(6) with time zone not null,
  state_clock bigint not null,
  worker varchar(300),
  result text,
  error_type varchar(300),
  error_message text,
  error_trace text,
  error_fingerprint varchar(16),
  attempts integer not null,
  retries integer not null,
  submitted_at timestamp(6) with time zone not null,
  started_at timestamp(6) with time zone,
  finished_at timestamp(6) with time zone,
  message_id varchar(300),
  index observed_task_listed (state, submitted_at, id),
  index observed_task_submitted (submitted_at),
  index observed_task_root (root_id, submitted_at)
);

create table task_log (
  task_id uuid not null,
  generation integer not null,
  attempt integer not null,
  lines text not null,
  bytes bigint not null,
  primary key (task_id, generation, attempt)
);

create table console_session (
  id varchar(64) primary key,
  caller varchar(500) not null,
  key_hash varchar(64),
  scopes varchar(200) not null,
  expires_at timestamp(6) with time zone not null,
  index console_session_expires (expires_at)
);

create table producer_instance (
  id uuid primary key,
  version varchar(100) not null,
  host varchar(300) not null,
  started_at timestamp(6) with time zone not null,
  seen_at timestamp(6) with time zone not null
);

create table task_recipient (
  task_id uuid not null references task (id) on delete cascade,
  reply_to varchar(600) not null,
  correlation_id varchar(600) not null,
  python_error text,
  primary key (task_id, correlation_id)
);

create table known_queue (
  name varchar(600) primary key,
  heard_at timestamp(6) with time zone not null
);

create table admission_lock (
  one integer primary key
);

create table flow_limit (
  name varchar(100) primary key,
  definition text not null,
  declared text
);

create table turn_request (
  seq bigint generated by default as identity primary key,
  task_id uuid not null,
  kind varchar(10) not null,
  due_at timestamp(6) with time zone not null,
  closing text,
  index turn_request_due (due_at, seq),
  index turn_request_task (task_id)
);

create table turn (
  task_id uuid primary key,
  lane_id uuid not null,
  queue varchar(300) not null,
  lane_key varchar(500) not null,
  limits varchar(700) not null,
  ordering varchar(10) not null,
  turn_rank integer not null,
  seq bigint not null,
  waits_in uuid,
  admitted boolean,
  cost integer default 0 not null,
  admitted_at timestamp(6) with time zone,
  index turn_waiting (waits_in, turn_rank, seq),
  index turn_admitted (admitted)
);

create table lane (
  id uuid primary key,
  queue varchar(300) not null,
  lane_key varchar(500) not null,
  limits varchar(700) not null,
  ordered boolean not null,
  weight integer not null,
  waiting bigint not null,
  holder uuid,
  not_before timestamp(6) with time zone,
  -- Bytes, because a key has room for only 768 characters.
  ready_in varbinary(2000),
  pass double precision not null,
  index lane_ready (ready_in, pass, id),
  index lane_not_before (not_before)
);

create table lane_set (
  -- Bytes, because a key has room for only 768 characters.
  name varbinary(2000) primary key,
  pass double precision not null,
  served bigint not null
);

create table gate (
  gate_key varchar(510) not null,
  limit_name varchar(100) not null,
  open_at timestamp(6) with time zone not null,
  unstarted integer not null,
  full_at timestamp(6) with time zone not null,
  adaptive text,
  primary key (gate_key, limit_name)
);

create table task_key (
  hash uuid primary key,
  task_id uuid not null,
  held_until timestamp(6) with time zone,
  index task_key_task (task_id)
);

create table task_alias (
  id uuid primary key,
  task_id uuid not null,
  index task_alias_task (task_id)
);

create table task_step (
  task_id uuid not null,
  name varchar(400) not null,
  step_number integer not null,
  kind varchar(10) not null,
  step_value text,
  bytes integer not null,
  error_type varchar(600),
  error_message text,
  child_id uuid,
  started_at timestamp(6) with time zone not null,
  ended_at timestamp(6) with time zone,
  loose boolean,
  try_number integer,
  undo_of varchar(400),
  from_java boolean,
  primary key (task_id, name)
);

create table task_signal (
  task_id uuid not null,
  signal_key uuid not null,
  arrival integer not null,
  name varchar(400) not null,
  signal_value text,
  declined_value text,
  reason text,
  from_java boolean,
  primary key (task_id, signal_key)
);

create table task_secret (
  task varchar(255) primary key,
  places text not null
);

create table intake_mark (
  id uuid primary key,
  passed_at timestamp(6) with time zone not null
);

create table engine_lease (
  id int primary key,
  holder varchar(100) not null,
  host varchar(255),
  held_until timestamp(6) with time zone,
  left_behind varchar(10),
  cancels bigint not null
);

create table task_output (
  task_id uuid not null references task (id) on delete cascade,
  is_stream boolean not null,
  name varchar(64) not null,
  output_value text,
  last_offset bigint not null,
  bytes bigint not null,
  run_id uuid,
  run_request integer not null,
  primary key (task_id, is_stream, name)
);

create table task_chunk (
  task_id uuid not null references task (id) on delete cascade,
  stream varchar(64) not null,
  chunk_offset bigint not null,
  origin uuid,
  place integer,
  chunk text,
  bytes integer not null,
  retracts_from bigint,
  retracts_to bigint,
  primary key (task_id, stream, chunk_offset),
  index task_chunk_place (task_id, stream, origin, place)
);

create table key_limit (
  limit_name varchar(100) not null references flow_limit (name) on delete cascade,
  limit_key varchar(400) not null,
  definition text not null,
  primary key (limit_name, limit_key)
);

create table item_error (
  task_id uuid not null references task (id) on delete cascade,
  fingerprint varchar(16) not null,
  items integer not null,
  error_message text not null,
  finished_at timestamp(6) with time zone not null,
  primary key (task_id, fingerprint),
  index item_error_fingerprint (fingerprint, finished_at)
);

create table instance_lease (
  id bigint primary key,
  renewed_at timestamp(6) with time zone not null,
  changes bigint not null,
  serves text not null,
  heartbeats text not null
);

create table limit_value (
  limit_name varchar(100) not null,
  bucket bigint not null,
  permits integer,
  per_second double precision,
  primary key (limit_name, bucket)
);

insert into admission_lock (one) values (1);
insert into engine_lease (id, holder, cancels) values (1, 'rabbitmq', 0);
