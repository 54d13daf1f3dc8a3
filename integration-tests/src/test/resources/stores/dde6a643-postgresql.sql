SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.admission_lock (
    one integer NOT NULL
);
CREATE TABLE public.audit (
    id uuid NOT NULL,
    changed_at timestamp(6) with time zone NOT NULL,
    caller character varying(500) NOT NULL,
    action character varying(50) NOT NULL,
    subject character varying(500) NOT NULL,
    parameters character varying(500) NOT NULL,
    changed bigint NOT NULL,
    status integer NOT NULL
);
CREATE TABLE public.bulk_operation (
    id uuid NOT NULL,
    action character varying(10) NOT NULL,
    task_filter character varying(1024) NOT NULL,
    as_of timestamp(6) with time zone NOT NULL,
    rate integer NOT NULL,
    caller character varying(300) NOT NULL,
    matches bigint NOT NULL,
    is_exact boolean NOT NULL,
    state character varying(10) NOT NULL,
    next_submitted_at timestamp(6) with time zone NOT NULL,
    next_id uuid NOT NULL,
    due_at timestamp(6) with time zone NOT NULL,
    done bigint NOT NULL,
    skipped text NOT NULL,
    error text,
    started_at timestamp(6) with time zone NOT NULL,
    ended_at timestamp(6) with time zone,
    resume_from character varying(400)
);
CREATE TABLE public.console_session (
    id character varying(64) NOT NULL,
    caller character varying(500) NOT NULL,
    key_hash character varying(64),
    scopes character varying(200) NOT NULL,
    expires_at timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.engine_lease (
    id integer NOT NULL,
    holder character varying(100) NOT NULL,
    host character varying(255),
    held_until timestamp(6) with time zone,
    left_behind character varying(10),
    cancels bigint NOT NULL
);
CREATE TABLE public.error_group (
    fingerprint character varying(16) NOT NULL,
    error_type character varying(300) NOT NULL,
    error_message character varying(200) NOT NULL,
    frames text NOT NULL,
    status character varying(10) NOT NULL,
    ignored_until timestamp(6) with time zone,
    first_seen timestamp(6) with time zone NOT NULL,
    last_seen timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.flow_limit (
    name character varying(100) NOT NULL,
    definition text NOT NULL,
    declared text
);
CREATE TABLE public.flyway_schema_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE public.gate (
    gate_key character varying(510) NOT NULL,
    limit_name character varying(100) NOT NULL,
    open_at timestamp(6) with time zone NOT NULL,
    unstarted integer NOT NULL,
    full_at timestamp(6) with time zone NOT NULL,
    adaptive text
);
CREATE TABLE public.idempotency (
    request_key character varying(600) NOT NULL,
    fingerprint character varying(64) NOT NULL,
    task_id uuid NOT NULL,
    context character varying(64)
)
WITH (autovacuum_vacuum_scale_factor='0.05');
CREATE TABLE public.instance_lease (
    id bigint NOT NULL,
    renewed_at timestamp(6) with time zone NOT NULL,
    changes bigint NOT NULL,
    serves text NOT NULL,
    heartbeats text NOT NULL
);
CREATE TABLE public.intake_mark (
    id uuid NOT NULL,
    passed_at timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.item_error (
    task_id uuid NOT NULL,
    fingerprint character varying(16) NOT NULL,
    items integer NOT NULL,
    error_message text NOT NULL,
    finished_at timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.key_limit (
    limit_name character varying(100) NOT NULL,
    limit_key character varying(400) NOT NULL,
    definition text NOT NULL
);
CREATE TABLE public.known_queue (
    name character varying(600) NOT NULL,
    heard_at timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.lane (
    id uuid NOT NULL,
    queue character varying(300) NOT NULL,
    lane_key character varying(500) NOT NULL,
    limits character varying(700) NOT NULL,
    ordered boolean NOT NULL,
    weight integer NOT NULL,
    waiting bigint NOT NULL,
    holder uuid,
    not_before timestamp(6) with time zone,
    ready_in character varying(1100),
    pass double precision NOT NULL
);
CREATE TABLE public.lane_set (
    name character varying(1100) NOT NULL,
    pass double precision NOT NULL,
    served bigint NOT NULL
);
CREATE TABLE public.limit_value (
    limit_name character varying(100) NOT NULL,
    bucket bigint NOT NULL,
    permits integer,
    per_second double precision
);
CREATE TABLE public.observed_task (
    id uuid NOT NULL,
    task character varying(300),
    queue character varying(300),
    args text,
    kwargs text,
    root_id uuid,
    parent_id uuid,
    due_at timestamp(6) with time zone,
    state character varying(10) NOT NULL,
    state_at timestamp(6) with time zone NOT NULL,
    state_clock bigint NOT NULL,
    worker character varying(300),
    result text,
    error_type character varying(300),
    error_message text,
    error_trace text,
    error_fingerprint character varying(16),
    attempts integer NOT NULL,
    retries integer NOT NULL,
    submitted_at timestamp(6) with time zone NOT NULL,
    started_at timestamp(6) with time zone,
    finished_at timestamp(6) with time zone,
    message_id character varying(300)
);
CREATE TABLE public.producer_instance (
    id uuid NOT NULL,
    version character varying(100) NOT NULL,
    host character varying(300) NOT NULL,
    started_at timestamp(6) with time zone NOT NULL,
    seen_at timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.queue_pause (
    queue character varying(300) NOT NULL,
    paused boolean NOT NULL,
    reason character varying(200),
    caller character varying(300),
    since timestamp(6) with time zone NOT NULL,
    until_at timestamp(6) with time zone,
    version bigint NOT NULL,
    announced_version bigint NOT NULL,
    celery_workers text NOT NULL
);
CREATE TABLE public.schedule (
    id character varying(200) NOT NULL,
    task character varying(300) NOT NULL,
    definition text NOT NULL,
    time_zone_data character varying(20) NOT NULL,
    status character varying(10) NOT NULL,
    note text,
    next_tick timestamp(6) with time zone,
    next_at timestamp(6) with time zone,
    last_tick timestamp(6) with time zone,
    fired integer NOT NULL,
    buffered integer NOT NULL,
    active_since timestamp(6) with time zone NOT NULL,
    held_since timestamp(6) with time zone,
    declared text,
    build timestamp(6) with time zone,
    declared_at timestamp(6) with time zone,
    binding boolean NOT NULL,
    version bigint NOT NULL,
    created_at timestamp(6) with time zone NOT NULL,
    updated_at timestamp(6) with time zone NOT NULL,
    application text,
    from_java boolean
);
CREATE TABLE public.schedule_run (
    schedule_id character varying(200) NOT NULL,
    tick timestamp(6) with time zone NOT NULL,
    kind character varying(10) NOT NULL,
    fired_at timestamp(6) with time zone NOT NULL,
    outcome character varying(10) NOT NULL,
    reason character varying(20),
    task_id uuid,
    ticks integer,
    last_tick timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.store_identity (
    one integer NOT NULL,
    id uuid NOT NULL,
    application_name text,
    application_package text,
    application_schema text
);
CREATE TABLE public.task (
    id uuid NOT NULL,
    task character varying(300) NOT NULL,
    queue character varying(300) NOT NULL,
    state character varying(10) NOT NULL,
    priority integer,
    eta timestamp(6) with time zone,
    expires timestamp(6) with time zone,
    time_limit_ms bigint,
    max_retries integer NOT NULL,
    attempts integer NOT NULL,
    retries integer NOT NULL,
    due_at timestamp(6) with time zone,
    worker character varying(300),
    submitted_at timestamp(6) with time zone NOT NULL,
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
    accepted boolean NOT NULL,
    cancel_requested boolean NOT NULL,
    error_type character varying(300),
    error_message text,
    error_trace text,
    result text,
    soft_time_limit_ms bigint,
    content_bytes bigint DEFAULT 4 NOT NULL,
    result_bytes bigint DEFAULT 0 NOT NULL,
    schedule_id character varying(200),
    scheduled_for timestamp(6) with time zone,
    trace_parent character varying(55),
    retried_as uuid,
    error_fingerprint character varying(16),
    labels text,
    retry_of uuid,
    headers text,
    reply_at timestamp(6) with time zone,
    on_failure text,
    flow text,
    dispatch integer,
    run_state text,
    parent_id uuid,
    parent_step character varying(400),
    life bigint,
    stepless boolean,
    more_options text,
    durable_state text,
    application character varying(400),
    app_version character varying(400),
    repair_since timestamp(6) with time zone,
    items_apart boolean,
    wait_reason character varying(10),
    owner bigint
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_analyze_scale_factor='0.05');
CREATE TABLE public.task_alias (
    id uuid NOT NULL,
    task_id uuid NOT NULL
);
CREATE TABLE public.task_attempt (
    task_id uuid NOT NULL,
    generation integer NOT NULL,
    attempt integer NOT NULL,
    worker character varying(300),
    started_at timestamp(6) with time zone,
    ended_at timestamp(6) with time zone,
    error_type character varying(300),
    error_message text,
    application character varying(400),
    app_version character varying(400)
);
CREATE TABLE public.task_chunk (
    task_id uuid NOT NULL,
    stream character varying(64) NOT NULL,
    chunk_offset bigint NOT NULL,
    origin uuid,
    place integer,
    chunk text,
    bytes integer NOT NULL,
    retracts_from bigint,
    retracts_to bigint
);
CREATE TABLE public.task_content (
    task_id uuid NOT NULL,
    args text NOT NULL,
    kwargs text NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05');
CREATE TABLE public.task_group (
    id uuid NOT NULL,
    task character varying(300) NOT NULL,
    queue character varying(300) NOT NULL,
    stage character varying(10) NOT NULL,
    items integer NOT NULL,
    chunk_size integer NOT NULL,
    submitted_at timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.task_key (
    hash uuid NOT NULL,
    task_id uuid NOT NULL,
    held_until timestamp(6) with time zone
);
CREATE TABLE public.task_label (
    name character varying(64) NOT NULL,
    label_value character varying(400) NOT NULL,
    task_id uuid NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05');
CREATE TABLE public.task_log (
    task_id uuid NOT NULL,
    generation integer NOT NULL,
    attempt integer NOT NULL,
    lines text NOT NULL,
    bytes bigint NOT NULL
);
CREATE TABLE public.task_output (
    task_id uuid NOT NULL,
    is_stream boolean NOT NULL,
    name character varying(64) NOT NULL,
    output_value text,
    last_offset bigint NOT NULL,
    bytes bigint NOT NULL,
    run_id uuid,
    run_request integer NOT NULL
);
CREATE TABLE public.task_recipient (
    task_id uuid NOT NULL,
    reply_to character varying(600) NOT NULL,
    correlation_id character varying(600) NOT NULL,
    python_error text
);
CREATE TABLE public.task_secret (
    task character varying(255) NOT NULL,
    places text NOT NULL
);
CREATE TABLE public.task_series (
    step integer NOT NULL,
    bucket bigint NOT NULL,
    queue character varying(300) NOT NULL,
    task character varying(300) NOT NULL,
    worker character varying(300) NOT NULL,
    outcome character varying(10) NOT NULL,
    tasks bigint NOT NULL,
    run_times text NOT NULL,
    wait_times text NOT NULL,
    summed boolean DEFAULT false NOT NULL,
    flow text
);
CREATE TABLE public.task_signal (
    task_id uuid NOT NULL,
    signal_key uuid NOT NULL,
    arrival integer NOT NULL,
    name character varying(400) NOT NULL,
    signal_value text,
    declined_value text,
    reason text,
    from_java boolean
);
CREATE TABLE public.task_step (
    task_id uuid NOT NULL,
    name character varying(400) NOT NULL,
    step_number integer NOT NULL,
    kind character varying(10) NOT NULL,
    step_value text,
    bytes integer NOT NULL,
    error_type character varying(600),
    error_message text,
    child_id uuid,
    started_at timestamp(6) with time zone NOT NULL,
    ended_at timestamp(6) with time zone,
    loose boolean,
    try_number integer,
    undo_of character varying(400),
    from_java boolean
)
WITH (autovacuum_vacuum_scale_factor='0.05');
CREATE TABLE public.turn (
    task_id uuid NOT NULL,
    lane_id uuid NOT NULL,
    queue character varying(300) NOT NULL,
    lane_key character varying(500) NOT NULL,
    limits character varying(700) NOT NULL,
    ordering character varying(10) NOT NULL,
    turn_rank integer NOT NULL,
    seq bigint NOT NULL,
    waits_in uuid,
    admitted boolean,
    cost integer DEFAULT 0 NOT NULL,
    admitted_at timestamp(6) with time zone
);
CREATE TABLE public.turn_request (
    seq bigint NOT NULL,
    task_id uuid NOT NULL,
    kind character varying(10) NOT NULL,
    due_at timestamp(6) with time zone NOT NULL,
    closing text
);
ALTER TABLE public.turn_request ALTER COLUMN seq ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME public.turn_request_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
INSERT INTO public.admission_lock VALUES (1);
INSERT INTO public.audit VALUES ('01a2fd94-d7ad-719d-9a04-bf89c4380b87', '2027-01-10 03:11:59.917304+00', 'loopback', 'task.cancel', '01a2fd94-d639-79ab-9d40-cfb2fc2b8eaf', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2fd94-e48b-7d8f-b9a4-a320f7655ead', '2027-01-10 03:12:03.211026+00', 'loopback', 'group.cancel', '01a2fd94-e163-758c-bcf8-d00851b86654', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2fd94-ede2-7231-8c31-21a8eefae299', '2027-01-10 03:12:05.602982+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201);
INSERT INTO public.audit VALUES ('01a2fd94-ee0e-73b0-8d89-5daf794a0dcb', '2027-01-10 03:12:05.646903+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2fd94-edee-7e1e-9cdc-fa1844be7d1a', 1, 202);
INSERT INTO public.audit VALUES ('01a2fd94-ef74-72a3-a154-c7825d2bac3e', '2027-01-10 03:12:06.004224+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200);
INSERT INTO public.audit VALUES ('01a2fd94-ef93-7eca-9494-deaffe24f1df', '2027-01-10 03:12:06.035187+00', 'loopback', 'error.ignore', '4df45e087e6b36a0', '', 1, 200);
INSERT INTO public.audit VALUES ('01a2fd94-efb6-708a-a096-35d118d51bb6', '2027-01-10 03:12:06.070791+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2fd94-ef9c-7032-9d46-dd66522eaf3f, filter: state:scheduled task:nothing', 0, 202);
INSERT INTO public.bulk_operation VALUES ('01a2fd94-ef9c-7032-9d46-dd66522eaf3f', 'CANCEL', 'state:scheduled task:nothing', '2027-01-10 03:12:06.044477+00', 10000, 'loopback', 0, true, 'DONE', '2027-01-10 03:12:06.044477+00', 'ffffffff-ffff-ffff-ffff-ffffffffffff', '2027-01-10 03:12:06.068781+00', 0, '', NULL, '2027-01-10 03:12:06.064888+00', '2027-01-10 03:12:06.068781+00', NULL);
INSERT INTO public.engine_lease VALUES (1, 'rabbitmq/3', 'vm (pid 19389)', '2027-01-10 03:12:31.292239+00', NULL, 0);
INSERT INTO public.error_group VALUES ('9da78a7c02e8a5f4', 'IllegalArgumentException', 'seconds must be from ? to ?: ?', 'dev.warren.demo.DemoTasks.requirePossible
dev.warren.demo.DemoTasks.sleep
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.invoke
dev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, '2027-01-10 03:12:02.197676+00', '2027-01-10 03:12:02.197676+00');
INSERT INTO public.error_group VALUES ('4df45e087e6b36a0', 'IllegalStateException', 'order ? is missing', 'dev.warren.demo.DemoTasks.fail
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.invoke
dev.warren.worker.execute.TaskMethod.call
dev.warren.worker.execute.TaskMethod.call', 'IGNORED', NULL, '2027-01-10 03:11:56.462755+00', '2027-01-10 03:12:05.025146+00');
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, 'warren', '2027-01-10 03:11:45.426364', 28, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'indexes', 'SQL', 'V2__indexes.sql', -1721444077, 'warren', '2027-01-10 03:11:45.51784', 16, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, 'warren', '2027-01-10 03:11:45.562307', 5, true);
INSERT INTO public.flyway_schema_history VALUES (4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, 'warren', '2027-01-10 03:11:45.585648', 10, true);
INSERT INTO public.flyway_schema_history VALUES (5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1232792385, 'warren', '2027-01-10 03:11:45.609013', 12, true);
INSERT INTO public.flyway_schema_history VALUES (6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, 'warren', '2027-01-10 03:11:45.637866', 17, true);
INSERT INTO public.flyway_schema_history VALUES (7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', 750559994, 'warren', '2027-01-10 03:11:45.670633', 6, true);
INSERT INTO public.flyway_schema_history VALUES (8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, 'warren', '2027-01-10 03:11:45.69533', 23, true);
INSERT INTO public.flyway_schema_history VALUES (9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, 'warren', '2027-01-10 03:11:45.731783', 8, true);
INSERT INTO public.flyway_schema_history VALUES (10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, 'warren', '2027-01-10 03:11:45.790443', 8, true);
INSERT INTO public.flyway_schema_history VALUES (11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, 'warren', '2027-01-10 03:11:45.806476', 13, true);
INSERT INTO public.flyway_schema_history VALUES (12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1627277249, 'warren', '2027-01-10 03:11:45.842182', 6, true);
INSERT INTO public.flyway_schema_history VALUES (13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, 'warren', '2027-01-10 03:11:45.874881', 35, true);
INSERT INTO public.flyway_schema_history VALUES (14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, 'warren', '2027-01-10 03:11:45.948282', 23, true);
INSERT INTO public.flyway_schema_history VALUES (15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, 'warren', '2027-01-10 03:11:46.025083', 19, true);
INSERT INTO public.flyway_schema_history VALUES (16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', 711303019, 'warren', '2027-01-10 03:11:46.081761', 40, true);
INSERT INTO public.flyway_schema_history VALUES (17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, 'warren', '2027-01-10 03:11:46.263435', 12, true);
INSERT INTO public.flyway_schema_history VALUES (18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, 'warren', '2027-01-10 03:11:46.290963', 8, true);
INSERT INTO public.flyway_schema_history VALUES (19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, 'warren', '2027-01-10 03:11:46.309435', 9, true);
INSERT INTO public.flyway_schema_history VALUES (20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, 'warren', '2027-01-10 03:11:46.325087', 5, true);
INSERT INTO public.flyway_schema_history VALUES (21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, 'warren', '2027-01-10 03:11:46.341104', 5, true);
INSERT INTO public.flyway_schema_history VALUES (22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, 'warren', '2027-01-10 03:11:46.356253', 7, true);
INSERT INTO public.flyway_schema_history VALUES (23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, 'warren', '2027-01-10 03:11:46.371345', 8, true);
INSERT INTO public.flyway_schema_history VALUES (24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, 'warren', '2027-01-10 03:11:46.383728', 38, true);
INSERT INTO public.flyway_schema_history VALUES (25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, 'warren', '2027-01-10 03:11:46.435274', 1, true);
INSERT INTO public.flyway_schema_history VALUES (26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, 'warren', '2027-01-10 03:11:46.447863', 7, true);
INSERT INTO public.flyway_schema_history VALUES (27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, 'warren', '2027-01-10 03:11:46.464502', 7, true);
INSERT INTO public.flyway_schema_history VALUES (28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', 1295260942, 'warren', '2027-01-10 03:11:46.479661', 7, true);
INSERT INTO public.flyway_schema_history VALUES (29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, 'warren', '2027-01-10 03:11:46.495667', 2, true);
INSERT INTO public.flyway_schema_history VALUES (30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, 'warren', '2027-01-10 03:11:46.512698', 41, true);
INSERT INTO public.flyway_schema_history VALUES (31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, 'warren', '2027-01-10 03:11:46.562584', 4, true);
INSERT INTO public.flyway_schema_history VALUES (32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, 'warren', '2027-01-10 03:11:46.58179', 9, true);
INSERT INTO public.flyway_schema_history VALUES (33, '30.1', 'vacuum', 'SQL', 'V30_1__vacuum.sql', 1861436492, 'warren', '2027-01-10 03:11:46.603329', 3, true);
INSERT INTO public.flyway_schema_history VALUES (34, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, 'warren', '2027-01-10 03:11:46.61707', 11, true);
INSERT INTO public.flyway_schema_history VALUES (35, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, 'warren', '2027-01-10 03:11:46.63164', 8, true);
INSERT INTO public.flyway_schema_history VALUES (36, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, 'warren', '2027-01-10 03:11:46.64754', 6, true);
INSERT INTO public.flyway_schema_history VALUES (37, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -360079499, 'warren', '2027-01-10 03:11:46.660463', 1, true);
INSERT INTO public.flyway_schema_history VALUES (38, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, 'warren', '2027-01-10 03:11:46.672003', 5, true);
INSERT INTO public.flyway_schema_history VALUES (39, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, 'warren', '2027-01-10 03:11:46.68126', 1, true);
INSERT INTO public.flyway_schema_history VALUES (40, '36', 'application of schedules', 'SQL', 'V36__application_of_schedules.sql', 366545345, 'warren', '2027-01-10 03:11:46.688317', 1, true);
INSERT INTO public.flyway_schema_history VALUES (41, '37', 'items apart', 'SQL', 'V37__items_apart.sql', 939823896, 'warren', '2027-01-10 03:11:46.700991', 13, true);
INSERT INTO public.flyway_schema_history VALUES (42, '38', 'hashes of named keys', 'JDBC', 'dev.warren.engine.schema.V38__hashes_of_named_keys', NULL, 'warren', '2027-01-10 03:11:46.739744', 7, true);
INSERT INTO public.flyway_schema_history VALUES (43, '39', 'review of stopped keys', 'SQL', 'V39__review_of_stopped_keys.sql', 1098535062, 'warren', '2027-01-10 03:11:46.762305', 2, true);
INSERT INTO public.flyway_schema_history VALUES (44, '40', 'context of idempotency keys', 'SQL', 'V40__context_of_idempotency_keys.sql', -1522351128, 'warren', '2027-01-10 03:11:46.774453', 4, true);
INSERT INTO public.flyway_schema_history VALUES (45, '41', 'waits tries and undo steps', 'SQL', 'V41__waits_tries_and_undo_steps.sql', 1857776335, 'warren', '2027-01-10 03:11:46.784139', 7, true);
INSERT INTO public.flyway_schema_history VALUES (46, '42', 'steps without suffixes', 'JDBC', 'dev.warren.engine.schema.V42__steps_without_suffixes', NULL, 'warren', '2027-01-10 03:11:46.798994', 84, true);
INSERT INTO public.flyway_schema_history VALUES (47, '43', 'values from java', 'SQL', 'V43__values_from_java.sql', 1015056454, 'warren', '2027-01-10 03:11:46.888511', 8, true);
INSERT INTO public.flyway_schema_history VALUES (48, '44', 'item errors', 'SQL', 'V44__item_errors.sql', -695030055, 'warren', '2027-01-10 03:11:46.904043', 1, true);
INSERT INTO public.flyway_schema_history VALUES (49, '45', 'errors of stored chunks', 'JDBC', 'dev.warren.engine.schema.V45__errors_of_stored_chunks', NULL, 'warren', '2027-01-10 03:11:46.911354', 2, true);
INSERT INTO public.flyway_schema_history VALUES (50, '46', 'winners and strict code', 'JDBC', 'dev.warren.engine.schema.V46__winners_and_strict_code', NULL, 'warren', '2027-01-10 03:11:46.922369', 1, true);
INSERT INTO public.flyway_schema_history VALUES (51, '47', 'instance leases', 'SQL', 'V47__instance_leases.sql', -855657468, 'warren', '2027-01-10 03:11:46.926396', 2, true);
INSERT INTO public.flyway_schema_history VALUES (52, '47.1', 'claim indexes', 'SQL', 'V47_1__claim_indexes.sql', 1116171073, 'warren', '2027-01-10 03:11:46.94083', 13, true);
INSERT INTO public.flyway_schema_history VALUES (53, '48', 'application of the store', 'SQL', 'V48__application_of_the_store.sql', 425072652, 'warren', '2027-01-10 03:11:46.95899', 4, true);
INSERT INTO public.flyway_schema_history VALUES (54, '49', 'adaptive limits', 'SQL', 'V49__adaptive_limits.sql', -1361445492, 'warren', '2027-01-10 03:11:46.971279', 18, true);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', '01a2fd94-c1a3-7fda-97c8-79016a9a957e', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', '01a2fd94-c537-7cd7-9144-d5ed2d901619', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', '01a2fd94-ca66-7fa4-8d4e-0b4569813887', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', '01a2fd94-cbc8-7d01-afef-2d6b91efb376', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', '01a2fd94-d4ab-7c37-b727-10d75e277d81', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', '01a2fd94-d589-7fe5-af83-d3da0484a8e8', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', '01a2fd94-d639-79ab-9d40-cfb2fc2b8eaf', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', '01a2fd94-d936-74f0-8bdf-78fa0360587a', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', '01a2fd94-dec4-7451-9a51-ca28accf1a7e', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', '01a2fd94-e163-758c-bcf8-d00851b86654', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', '01a2fd94-e496-725a-a2ce-d701437e13b7', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', '01a2fd94-ec53-7239-aa37-79eece5ae72c', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', '01a2fd95-0752-7403-9b12-851da3d17793', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', '01a2fd95-089d-77e2-bac7-ae004172c3fa', NULL);
INSERT INTO public.item_error VALUES ('01a2fd94-dec4-8beb-8273-340128c50000', '9da78a7c02e8a5f4', 1, 'seconds must be from 0 to 86400: -1.0', '2027-01-10 03:12:02.197676+00');
INSERT INTO public.producer_instance VALUES ('d0ef9303-644d-4f70-bce6-1b17e580f219', '0.1.0-SNAPSHOT', 'vm', '2027-01-10 03:11:48.241539+00', '2027-01-10 03:12:08.368044+00');
INSERT INTO public.queue_pause VALUES ('released-idle', true, 'upgrade', 'loopback', '2027-01-10 03:12:05.977669+00', NULL, 1799550725977, 1799550725977, '');
INSERT INTO public.schedule VALUES ('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"366d","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2026a.1', 'ACTIVE', NULL, '2028-02-29 01:00:00+00', '2028-02-29 01:00:00+00', NULL, 0, 0, '2027-01-10 03:12:05.556724+00', NULL, NULL, NULL, NULL, false, 1799550725556, '2027-01-10 03:12:05.556724+00', '2027-01-10 03:12:05.556724+00', NULL, false);
INSERT INTO public.schedule_run VALUES ('leap-day', '2027-01-10 03:12:05.614539+00', 'MANUAL', '2027-01-10 03:12:05.614539+00', 'MANUAL', NULL, '01a2fd94-edee-7e1e-9cdc-fa1844be7d1a', 1, '2027-01-10 03:12:05.614539+00');
INSERT INTO public.store_identity VALUES (1, '00f2fb4e-415f-4dbd-a8fb-926c0c68420a', NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-c1a3-7fda-97c8-79016a9a957e', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', '2027-01-10 03:11:54.275202+00', '2027-01-10 03:11:54.507332+00', '2027-01-10 03:11:55.116037+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 4178078250587115581, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-ca66-7fa4-8d4e-0b4569813887', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:11:56.518245+00', '2027-01-10 03:11:56.525042+00', '2027-01-10 03:11:56.538923+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 18 is missing', 'java.lang.IllegalStateException: order 18 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)
	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)
	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)
	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)
	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)
	at dev.warren.worker.slot.Slots.execute(Slots.java:204)
	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)
	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)
	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)
	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)
	at dev.warren.worker.step.StepLine.during(StepLine.java:70)
	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)
	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)
	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)
	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)
	at dev.warren.worker.slot.Slots.hold(Slots.java:141)
	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)
	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)
	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)
	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)
	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)
	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)
	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)
	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)
	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)
	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)
	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)
	at java.base/java.lang.Thread.run(Thread.java:1474)
', NULL, NULL, 164, 2999, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -4514691485542613469, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-cbc8-7d01-afef-2d6b91efb376', 'text.word_count', 'released-busy', 'EXPIRED', NULL, '2027-01-10 03:11:57.87046+00', '2027-01-10 03:11:57.87146+00', NULL, 0, 0, 0, NULL, NULL, '2027-01-10 03:11:56.87269+00', NULL, '2027-01-10 03:11:58.209621+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2020721622307788987, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-d4ab-7c37-b727-10d75e277d81', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, '2027-01-11 03:11:59.127844+00', NULL, NULL, 0, 0, 0, '2027-01-11 03:11:59.127844+00', NULL, '2027-01-10 03:11:59.147699+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2027-01-11 03:11:59.127844+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7558290769974661393, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-d589-7fe5-af83-d3da0484a8e8', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 03:11:59.36909+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2027-01-10 03:11:59.544262+00', true, false, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -5265671991396795425, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-d639-79ab-9d40-cfb2fc2b8eaf', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 03:11:59.545893+00', NULL, '2027-01-10 03:11:59.643945+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7563792462730633323, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-d936-8758-a8e4-7caaa8700000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:12:00.310923+00', '2027-01-10 03:12:01.061708+00', '2027-01-10 03:12:01.134677+00', NULL, NULL, '01a2fd94-d936-74f0-8bdf-78fa0360587a', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2968817471264149223, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-d936-86da-9ed4-352f4ce20000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:12:00.310923+00', '2027-01-10 03:12:01.037323+00', '2027-01-10 03:12:01.134677+00', NULL, NULL, '01a2fd94-d936-74f0-8bdf-78fa0360587a', 0, 2, 2, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8605356687459531699, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-dec4-8c33-977b-ae4339990000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:12:01.732184+00', '2027-01-10 03:12:02.087575+00', '2027-01-10 03:12:02.197676+00', NULL, NULL, '01a2fd94-dec4-7451-9a51-ca28accf1a7e', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7310516581199186421, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-dec4-8beb-8273-340128c50000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:12:01.732184+00', '2027-01-10 03:12:02.08517+00', '2027-01-10 03:12:02.197676+00', NULL, NULL, '01a2fd94-dec4-7451-9a51-ca28accf1a7e', 0, 2, 2, 1, 0, false, NULL, NULL, true, false, 'ItemsFailed', '1 of 2 items failed; 1 × IllegalArgumentException: seconds must be from 0 to 86400: -1.0', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\n\tat java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n\tat dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n\tat dev.warren.worker.execute.MapTask.runItem(MapTask.java:149)\n\tat dev.warren.worker.execute.MapTask.runItems(MapTask.java:126)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:58)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n\tat dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n\tat dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:107)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n\tat dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n\tat dev.warren.worker.slot.Slots.execute(Slots.java:204)\n\tat dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n\tat dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n\tat dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n\tat dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n\tat dev.warren.worker.step.StepLine.during(StepLine.java:70)\n\tat dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n\tat dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)\n\tat dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n\tat dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n\tat dev.warren.worker.slot.Slots.hold(Slots.java:141)\n\tat dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n\tat dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n\tat dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n\tat dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n\tat dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n\tat dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n\tat dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n\tat dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n\tat dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n\tat dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n\tat dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n\tat java.base/java.lang.Thread.run(Thread.java:1474)\n"}}]', NULL, 8, 3480, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7186038748509288193, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-e163-8301-a649-3e4cc9d40000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 03:12:02.403626+00', NULL, '2027-01-10 03:12:03.160199+00', NULL, NULL, '01a2fd94-e163-758c-bcf8-d00851b86654', 0, 2, 0, 0, 0, false, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2070826029801301067, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-e496-8630-a9ae-8a17ce0b0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 03:12:03.222227+00', NULL, NULL, NULL, NULL, '01a2fd94-e496-725a-a2ce-d701437e13b7', 0, 2, 0, 0, 0, false, NULL, '2027-01-10 03:12:03.949344+00', true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1950477033902857887, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-e496-82d2-8a94-c711b1650000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 03:12:03.222227+00', NULL, NULL, NULL, NULL, '01a2fd94-e496-725a-a2ce-d701437e13b7', 4, 1, 0, 0, 0, false, '2027-01-10 03:12:20.551399+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2000892369055695029, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-e496-89d5-8822-e5006ec50000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 03:12:03.222227+00', NULL, NULL, NULL, NULL, '01a2fd94-e496-725a-a2ce-d701437e13b7', 2, 2, 0, 0, 0, false, '2027-01-10 03:12:20.551399+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8864629471725591471, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-c537-7cd7-9144-d5ed2d901619', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2027-01-10 03:11:55.191218+00', '2027-01-10 03:11:56.456134+00', '2027-01-10 03:11:56.462755+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)
	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)
	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)
	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)
	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)
	at dev.warren.worker.slot.Slots.execute(Slots.java:204)
	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)
	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)
	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)
	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)
	at dev.warren.worker.step.StepLine.during(StepLine.java:70)
	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)
	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)
	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)
	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)
	at dev.warren.worker.slot.Slots.hold(Slots.java:141)
	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)
	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)
	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)
	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)
	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)
	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)
	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)
	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)
	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)
	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)
	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)
	at java.base/java.lang.Thread.run(Thread.java:1474)
', NULL, NULL, 303, 2999, NULL, NULL, NULL, '01a2fd94-e748-7ad5-865a-8080bf437f86', '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"985fec96-d834-4880-8c86-5820af3a0140","losses":0,"forgiven":0,"waits":null}', NULL, NULL, 6330082594985302333, true, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-ec53-7239-aa37-79eece5ae72c', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:12:05.203373+00', '2027-01-10 03:12:05.223751+00', '2027-01-10 03:12:05.241252+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1691601387830955641, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-edee-7e1e-9cdc-fa1844be7d1a', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:12:05.614539+00', '2027-01-10 03:12:05.674629+00', '2027-01-10 03:12:05.677904+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', '2027-01-10 03:12:05.614539+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1780874660647592841, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd95-089d-77e2-bac7-ae004172c3fa', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', '2027-01-10 03:12:12.445269+00', '2027-01-10 03:12:12.454276+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-10 03:12:13.553022+00', true, false, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, -7433480171212431581, true, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd94-e748-7ad5-865a-8080bf437f86', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2027-01-10 03:12:03.91209+00', '2027-01-10 03:12:05.016946+00', '2027-01-10 03:12:05.025146+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)
	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)
	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)
	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)
	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)
	at dev.warren.worker.slot.Slots.execute(Slots.java:204)
	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)
	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)
	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)
	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)
	at dev.warren.worker.step.StepLine.during(StepLine.java:70)
	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)
	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)
	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)
	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)
	at dev.warren.worker.slot.Slots.hold(Slots.java:141)
	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)
	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)
	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)
	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)
	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)
	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)
	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)
	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)
	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)
	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)
	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)
	at java.base/java.lang.Thread.run(Thread.java:1474)
', NULL, NULL, 303, 2999, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, '01a2fd94-c537-7cd7-9144-d5ed2d901619', NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"fd2df5cb-fffb-4b68-9b17-e54da5c65736","losses":0,"forgiven":0,"waits":null}', NULL, NULL, 5449250331025421881, true, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fd95-0752-7403-9b12-851da3d17793', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 03:12:12.114279+00', '2027-01-10 03:12:12.122057+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-10 03:12:12.126112+00', true, false, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 6350806020057510735, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2fd94-c537-7cd7-9144-d5ed2d901619', 0, 1, 'released', '2027-01-10 03:11:55.203398+00', '2027-01-10 03:11:55.23316+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2fd94-e748-7ad5-865a-8080bf437f86', 0, 1, 'released', '2027-01-10 03:12:03.974226+00', '2027-01-10 03:12:03.978099+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2fd95-089d-77e2-bac7-ae004172c3fa', 0, 1, 'released', '2027-01-10 03:12:12.454276+00', '2027-01-10 03:12:12.457607+00', 'IllegalStateException', 'tries again', NULL, NULL);
INSERT INTO public.task_content VALUES ('01a2fd94-c1a3-7fda-97c8-79016a9a957e', '["café ёж 🐇 it''s"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-c537-7cd7-9144-d5ed2d901619', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-ca66-7fa4-8d4e-0b4569813887', '["order 18 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-cbc8-7d01-afef-2d6b91efb376', '["too late"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-d4ab-7c37-b727-10d75e277d81', '["tomorrow"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-d589-7fe5-af83-d3da0484a8e8', '["on the broker"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-d639-79ab-9d40-cfb2fc2b8eaf', '["cancelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-d936-86da-9ed4-352f4ce20000', '["a","a b"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-d936-8758-a8e4-7caaa8700000', '["a b c"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-dec4-8beb-8273-340128c50000', '[0,-1]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-dec4-8c33-977b-ae4339990000', '[0]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-e163-8301-a649-3e4cc9d40000', '["never","ever"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-e496-8630-a9ae-8a17ce0b0000', '["waits","in the"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-e496-89d5-8822-e5006ec50000', '["outbox","of the store"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-e496-82d2-8a94-c711b1650000', '["too"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-e748-7ad5-865a-8080bf437f86', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-ec53-7239-aa37-79eece5ae72c', '["labelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd94-edee-7e1e-9cdc-fa1844be7d1a', '["2027-01-10T03:12:05.614539Z"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd95-0752-7403-9b12-851da3d17793', '[15]', '{}');
INSERT INTO public.task_content VALUES ('01a2fd95-089d-77e2-bac7-ae004172c3fa', '["tries again"]', '{}');
INSERT INTO public.task_group VALUES ('01a2fd94-d936-74f0-8bdf-78fa0360587a', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, '2027-01-10 03:12:00.310923+00');
INSERT INTO public.task_group VALUES ('01a2fd94-dec4-7451-9a51-ca28accf1a7e', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, '2027-01-10 03:12:01.732184+00');
INSERT INTO public.task_group VALUES ('01a2fd94-e163-758c-bcf8-d00851b86654', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, '2027-01-10 03:12:02.403626+00');
INSERT INTO public.task_group VALUES ('01a2fd94-e496-725a-a2ce-d701437e13b7', 'text.word_count', 'released-full', 'RELEASED', 5, 2, '2027-01-10 03:12:03.222227+00');
INSERT INTO public.task_label VALUES ('customer', '4711', '01a2fd94-ec53-7239-aa37-79eece5ae72c');
INSERT INTO public.task_log VALUES ('01a2fd94-c537-7cd7-9144-d5ed2d901619', 0, 1, '[{"seq":1,"at":1799550715227,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2fd94-c537-7cd7-9144-d5ed2d901619', 0, 2, '[{"seq":1,"at":1799550716456,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2fd94-ca66-7fa4-8d4e-0b4569813887', 0, 1, '[{"seq":1,"at":1799550716526,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2fd94-e748-7ad5-865a-8080bf437f86', 0, 1, '[{"seq":1,"at":1799550723975,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2fd94-e748-7ad5-865a-8080bf437f86', 0, 2, '[{"seq":1,"at":1799550725017,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2fd95-089d-77e2-bac7-ae004172c3fa', 0, 1, '[{"seq":1,"at":1799550732455,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);
INSERT INTO public.task_series VALUES (5, 1799550710, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '19:1', '16:1', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '3:2', '6:1', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550715, 'released-idle', 'text.word_count', '', 'SUBMITTED', 2, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '0:1 14:1', '20:2', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '12:1', '17:1', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '14:1', '17:1', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550720, 'released-idle', 'text.word_count', '', 'SUBMITTED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550725, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '1:2', '9:1 12:1', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550725, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '2:1', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550725, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550730, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550730, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false, NULL);
INSERT INTO public.task_series VALUES (5, 1799550730, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false, NULL);
SELECT pg_catalog.setval('public.turn_request_seq_seq', 1, false);
ALTER TABLE ONLY public.admission_lock
    ADD CONSTRAINT admission_lock_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.bulk_operation
    ADD CONSTRAINT bulk_operation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.console_session
    ADD CONSTRAINT console_session_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.engine_lease
    ADD CONSTRAINT engine_lease_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.error_group
    ADD CONSTRAINT error_group_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.flow_limit
    ADD CONSTRAINT flow_limit_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.gate
    ADD CONSTRAINT gate_pkey PRIMARY KEY (gate_key, limit_name);
ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (request_key);
ALTER TABLE ONLY public.instance_lease
    ADD CONSTRAINT instance_lease_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.intake_mark
    ADD CONSTRAINT intake_mark_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.item_error
    ADD CONSTRAINT item_error_pkey PRIMARY KEY (task_id, fingerprint);
ALTER TABLE ONLY public.key_limit
    ADD CONSTRAINT key_limit_pkey PRIMARY KEY (limit_name, limit_key);
ALTER TABLE ONLY public.known_queue
    ADD CONSTRAINT known_queue_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.lane
    ADD CONSTRAINT lane_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.lane_set
    ADD CONSTRAINT lane_set_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.limit_value
    ADD CONSTRAINT limit_value_pkey PRIMARY KEY (limit_name, bucket);
ALTER TABLE ONLY public.observed_task
    ADD CONSTRAINT observed_task_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.producer_instance
    ADD CONSTRAINT producer_instance_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.queue_pause
    ADD CONSTRAINT queue_pause_pkey PRIMARY KEY (queue);
ALTER TABLE ONLY public.schedule
    ADD CONSTRAINT schedule_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.schedule_run
    ADD CONSTRAINT schedule_run_pkey PRIMARY KEY (schedule_id, tick, kind);
ALTER TABLE ONLY public.store_identity
    ADD CONSTRAINT store_identity_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.task_alias
    ADD CONSTRAINT task_alias_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.task_attempt
    ADD CONSTRAINT task_attempt_pkey PRIMARY KEY (task_id, generation, attempt);
ALTER TABLE ONLY public.task_chunk
    ADD CONSTRAINT task_chunk_pkey PRIMARY KEY (task_id, stream, chunk_offset);
ALTER TABLE ONLY public.task_content
    ADD CONSTRAINT task_content_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.task_group
    ADD CONSTRAINT task_group_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.task_key
    ADD CONSTRAINT task_key_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY public.task_label
    ADD CONSTRAINT task_label_pkey PRIMARY KEY (name, label_value, task_id);
ALTER TABLE ONLY public.task_log
    ADD CONSTRAINT task_log_pkey PRIMARY KEY (task_id, generation, attempt);
ALTER TABLE ONLY public.task_output
    ADD CONSTRAINT task_output_pkey PRIMARY KEY (task_id, is_stream, name);
ALTER TABLE ONLY public.task
    ADD CONSTRAINT task_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.task_recipient
    ADD CONSTRAINT task_recipient_pkey PRIMARY KEY (task_id, correlation_id);
ALTER TABLE ONLY public.task_secret
    ADD CONSTRAINT task_secret_pkey PRIMARY KEY (task);
ALTER TABLE ONLY public.task_signal
    ADD CONSTRAINT task_signal_pkey PRIMARY KEY (task_id, signal_key);
ALTER TABLE ONLY public.task_step
    ADD CONSTRAINT task_step_pkey PRIMARY KEY (task_id, name);
ALTER TABLE ONLY public.turn
    ADD CONSTRAINT turn_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.turn_request
    ADD CONSTRAINT turn_request_pkey PRIMARY KEY (seq);
CREATE INDEX audit_action ON public.audit USING btree (action, id);
CREATE INDEX audit_caller ON public.audit USING btree (caller, id);
CREATE INDEX console_session_expires ON public.console_session USING btree (expires_at);
CREATE INDEX error_group_last_seen ON public.error_group USING btree (last_seen, fingerprint);
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
CREATE INDEX idempotency_task ON public.idempotency USING btree (task_id);
CREATE INDEX item_error_fingerprint ON public.item_error USING btree (fingerprint, finished_at);
CREATE INDEX lane_not_before ON public.lane USING btree (not_before);
CREATE INDEX lane_ready ON public.lane USING btree (ready_in, pass, id);
CREATE INDEX observed_task_listed ON public.observed_task USING btree (state, submitted_at, id);
CREATE INDEX observed_task_root ON public.observed_task USING btree (root_id, submitted_at);
CREATE INDEX observed_task_submitted ON public.observed_task USING btree (submitted_at);
CREATE INDEX schedule_buffered ON public.schedule USING btree (id) WHERE (buffered > 0);
CREATE INDEX schedule_next_at ON public.schedule USING btree (next_at) WHERE ((status)::text = 'ACTIVE'::text);
CREATE INDEX schedule_run_fired_at ON public.schedule_run USING btree (fired_at);
CREATE INDEX schedule_run_waiting ON public.schedule_run USING btree (outcome, kind, schedule_id);
CREATE INDEX task_alias_task ON public.task_alias USING btree (task_id);
CREATE INDEX task_chunk_place ON public.task_chunk USING btree (task_id, stream, origin, place);
CREATE INDEX task_due ON public.task USING btree (queue, COALESCE(priority, 0), publish_at) WHERE (publish_at IS NOT NULL);
CREATE INDEX task_due_plan ON public.task USING btree (publish_at) WHERE ((publish_at IS NOT NULL) AND ((task)::text = ANY ((ARRAY['warren.workflow'::character varying, 'warren.undo'::character varying, 'warren.signal'::character varying])::text[])));
CREATE INDEX task_error ON public.task USING btree (error_fingerprint, finished_at) WHERE (error_fingerprint IS NOT NULL);
CREATE INDEX task_finished_at ON public.task USING btree (finished_at) INCLUDE (content_bytes, result_bytes) WHERE (finished_at IS NOT NULL);
CREATE INDEX task_group_age ON public.task_group USING btree (stage, submitted_at, id);
CREATE INDEX task_group_stage ON public.task_group USING btree (stage, id);
CREATE INDEX task_heard_at ON public.task USING btree (queue, heard_at) WHERE ((heard_at IS NOT NULL) AND (publish_at IS NULL));
CREATE INDEX task_key_task ON public.task_key USING btree (task_id);
CREATE INDEX task_label_task ON public.task_label USING btree (task_id);
CREATE INDEX task_listed ON public.task USING btree (state, submitted_at, id);
CREATE INDEX task_part ON public.task USING btree (group_id, first_item) WHERE (group_id IS NOT NULL);
CREATE INDEX task_publish_at ON public.task USING btree (publish_at) WHERE (publish_at IS NOT NULL);
CREATE INDEX task_repair ON public.task USING btree (repair_since, id) WHERE (repair_since IS NOT NULL);
CREATE INDEX task_reply_at ON public.task USING btree (reply_at) WHERE ((reply_at IS NOT NULL) AND (finished_at IS NOT NULL));
CREATE INDEX task_retry_of ON public.task USING btree (retry_of) WHERE (retry_of IS NOT NULL);
CREATE INDEX task_schedule ON public.task USING btree (schedule_id, finished_at) WHERE (schedule_id IS NOT NULL);
CREATE INDEX task_series_bucket ON public.task_series USING btree (step, summed, bucket);
CREATE INDEX task_trace ON public.task USING btree (trace_parent) WHERE (trace_parent IS NOT NULL);
CREATE INDEX turn_admitted ON public.turn USING btree (admitted);
CREATE INDEX turn_request_due ON public.turn_request USING btree (due_at, seq);
CREATE INDEX turn_waiting ON public.turn USING btree (waits_in, turn_rank, seq);
ALTER TABLE ONLY public.item_error
    ADD CONSTRAINT item_error_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.key_limit
    ADD CONSTRAINT key_limit_limit_name_fkey FOREIGN KEY (limit_name) REFERENCES public.flow_limit(name) ON DELETE CASCADE;
ALTER TABLE ONLY public.task_chunk
    ADD CONSTRAINT task_chunk_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.task_label
    ADD CONSTRAINT task_label_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.task_output
    ADD CONSTRAINT task_output_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.task_recipient
    ADD CONSTRAINT task_recipient_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
