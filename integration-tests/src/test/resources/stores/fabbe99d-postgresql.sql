SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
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
    full_at timestamp(6) with time zone NOT NULL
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
    id uuid NOT NULL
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
    summed boolean DEFAULT false NOT NULL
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
    admitted boolean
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
INSERT INTO public.audit VALUES ('01a2f55b-02da-7a38-a971-b1246a625f29', '2027-01-08 12:51:52.154808+00', 'loopback', 'task.cancel', '01a2f55b-01f9-732b-bae1-f5821be53610', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2f55b-08c0-749d-9920-84c73ee373aa', '2027-01-08 12:51:53.66439+00', 'loopback', 'group.cancel', '01a2f55b-0806-7625-a288-b84c5dead2c4', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2f55b-138a-773b-aa83-0418d3ecd3e1', '2027-01-08 12:51:56.426215+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201);
INSERT INTO public.audit VALUES ('01a2f55b-1426-70b5-982f-cdf0ee8df646', '2027-01-08 12:51:56.582364+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2f55b-13b0-7555-b5cf-4db71a779efe', 1, 202);
INSERT INTO public.audit VALUES ('01a2f55b-167a-70f7-ab12-785dd89ad624', '2027-01-08 12:51:57.178983+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200);
INSERT INTO public.audit VALUES ('01a2f55b-171e-72cc-937c-cd8f99a8d966', '2027-01-08 12:51:57.342212+00', 'loopback', 'error.ignore', '4df45e087e6b36a0', '', 1, 200);
INSERT INTO public.audit VALUES ('01a2f55b-1852-7e20-a0f6-7cb94b812785', '2027-01-08 12:51:57.650814+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2f55b-1753-7d6d-aed3-b1f681af86ab, filter: state:scheduled task:nothing', 0, 202);
INSERT INTO public.bulk_operation VALUES ('01a2f55b-1753-7d6d-aed3-b1f681af86ab', 'CANCEL', 'state:scheduled task:nothing', '2027-01-08 12:51:57.395636+00', 100, 'loopback', 0, true, 'DONE', '2027-01-08 12:51:57.395636+00', 'ffffffff-ffff-ffff-ffff-ffffffffffff', '2027-01-08 12:51:57.634163+00', 0, '', NULL, '2027-01-08 12:51:57.587771+00', '2027-01-08 12:51:57.634163+00', NULL);
INSERT INTO public.engine_lease VALUES (1, 'rabbitmq/2', 'vm (pid 14825)', '2027-01-08 12:52:21.75586+00', NULL, 0);
INSERT INTO public.error_group VALUES ('9da78a7c02e8a5f4', 'IllegalArgumentException', 'seconds must be from ? to ?: ?', 'dev.warren.demo.DemoTasks.requirePossible
dev.warren.demo.DemoTasks.sleep
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.invoke
dev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, '2027-01-08 12:51:53.197632+00', '2027-01-08 12:51:53.197632+00');
INSERT INTO public.error_group VALUES ('4df45e087e6b36a0', 'IllegalStateException', 'order ? is missing', 'dev.warren.demo.DemoTasks.fail
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.invoke
dev.warren.worker.execute.TaskMethod.call
dev.warren.worker.execute.TaskMethod.call', 'IGNORED', NULL, '2027-01-08 12:51:49.769245+00', '2027-01-08 12:51:55.317463+00');
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, 'postgres', '2027-01-08 12:51:20.981701', 81, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'indexes', 'SQL', 'V2__indexes.sql', -1721444077, 'postgres', '2027-01-08 12:51:21.127269', 30, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, 'postgres', '2027-01-08 12:51:21.196078', 7, true);
INSERT INTO public.flyway_schema_history VALUES (4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, 'postgres', '2027-01-08 12:51:21.24607', 11, true);
INSERT INTO public.flyway_schema_history VALUES (5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1232792385, 'postgres', '2027-01-08 12:51:21.277372', 20, true);
INSERT INTO public.flyway_schema_history VALUES (6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, 'postgres', '2027-01-08 12:51:21.319403', 31, true);
INSERT INTO public.flyway_schema_history VALUES (7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', 750559994, 'postgres', '2027-01-08 12:51:21.371817', 29, true);
INSERT INTO public.flyway_schema_history VALUES (8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, 'postgres', '2027-01-08 12:51:21.426257', 22, true);
INSERT INTO public.flyway_schema_history VALUES (9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, 'postgres', '2027-01-08 12:51:21.463395', 11, true);
INSERT INTO public.flyway_schema_history VALUES (10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, 'postgres', '2027-01-08 12:51:21.498119', 19, true);
INSERT INTO public.flyway_schema_history VALUES (11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, 'postgres', '2027-01-08 12:51:21.54247', 16, true);
INSERT INTO public.flyway_schema_history VALUES (12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1627277249, 'postgres', '2027-01-08 12:51:21.59493', 9, true);
INSERT INTO public.flyway_schema_history VALUES (13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, 'postgres', '2027-01-08 12:51:21.618442', 18, true);
INSERT INTO public.flyway_schema_history VALUES (14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, 'postgres', '2027-01-08 12:51:21.652111', 27, true);
INSERT INTO public.flyway_schema_history VALUES (15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, 'postgres', '2027-01-08 12:51:21.706443', 21, true);
INSERT INTO public.flyway_schema_history VALUES (16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', 711303019, 'postgres', '2027-01-08 12:51:21.752893', 20, true);
INSERT INTO public.flyway_schema_history VALUES (17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, 'postgres', '2027-01-08 12:51:21.799454', 19, true);
INSERT INTO public.flyway_schema_history VALUES (18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, 'postgres', '2027-01-08 12:51:21.84508', 25, true);
INSERT INTO public.flyway_schema_history VALUES (19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, 'postgres', '2027-01-08 12:51:21.886587', 27, true);
INSERT INTO public.flyway_schema_history VALUES (20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, 'postgres', '2027-01-08 12:51:21.92928', 9, true);
INSERT INTO public.flyway_schema_history VALUES (21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, 'postgres', '2027-01-08 12:51:21.958615', 10, true);
INSERT INTO public.flyway_schema_history VALUES (22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, 'postgres', '2027-01-08 12:51:21.990501', 13, true);
INSERT INTO public.flyway_schema_history VALUES (23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, 'postgres', '2027-01-08 12:51:22.017815', 4, true);
INSERT INTO public.flyway_schema_history VALUES (24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, 'postgres', '2027-01-08 12:51:22.036626', 212, true);
INSERT INTO public.flyway_schema_history VALUES (25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, 'postgres', '2027-01-08 12:51:22.27708', 19, true);
INSERT INTO public.flyway_schema_history VALUES (26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, 'postgres', '2027-01-08 12:51:22.315338', 21, true);
INSERT INTO public.flyway_schema_history VALUES (27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, 'postgres', '2027-01-08 12:51:22.366598', 29, true);
INSERT INTO public.flyway_schema_history VALUES (28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', 1295260942, 'postgres', '2027-01-08 12:51:22.420941', 21, true);
INSERT INTO public.flyway_schema_history VALUES (29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, 'postgres', '2027-01-08 12:51:22.458639', 12, true);
INSERT INTO public.flyway_schema_history VALUES (30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, 'postgres', '2027-01-08 12:51:22.494888', 115, true);
INSERT INTO public.flyway_schema_history VALUES (31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, 'postgres', '2027-01-08 12:51:22.644118', 28, true);
INSERT INTO public.flyway_schema_history VALUES (32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, 'postgres', '2027-01-08 12:51:22.70163', 18, true);
INSERT INTO public.flyway_schema_history VALUES (33, '30.1', 'vacuum', 'SQL', 'V30_1__vacuum.sql', 1861436492, 'postgres', '2027-01-08 12:51:22.742496', 15, true);
INSERT INTO public.flyway_schema_history VALUES (34, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, 'postgres', '2027-01-08 12:51:22.78303', 31, true);
INSERT INTO public.flyway_schema_history VALUES (35, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, 'postgres', '2027-01-08 12:51:22.841472', 22, true);
INSERT INTO public.flyway_schema_history VALUES (36, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, 'postgres', '2027-01-08 12:51:22.886804', 18, true);
INSERT INTO public.flyway_schema_history VALUES (37, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -360079499, 'postgres', '2027-01-08 12:51:22.939177', 14, true);
INSERT INTO public.flyway_schema_history VALUES (38, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, 'postgres', '2027-01-08 12:51:22.982337', 54, true);
INSERT INTO public.flyway_schema_history VALUES (39, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, 'postgres', '2027-01-08 12:51:23.07371', 37, true);
INSERT INTO public.flyway_schema_history VALUES (40, '36', 'application of schedules', 'SQL', 'V36__application_of_schedules.sql', 366545345, 'postgres', '2027-01-08 12:51:23.127675', 10, true);
INSERT INTO public.flyway_schema_history VALUES (41, '37', 'items apart', 'SQL', 'V37__items_apart.sql', 939823896, 'postgres', '2027-01-08 12:51:23.16588', 7, true);
INSERT INTO public.flyway_schema_history VALUES (42, '38', 'hashes of named keys', 'JDBC', 'dev.warren.engine.schema.V38__hashes_of_named_keys', NULL, 'postgres', '2027-01-08 12:51:23.238811', 38, true);
INSERT INTO public.flyway_schema_history VALUES (43, '39', 'review of stopped keys', 'SQL', 'V39__review_of_stopped_keys.sql', 1098535062, 'postgres', '2027-01-08 12:51:23.293403', 13, true);
INSERT INTO public.flyway_schema_history VALUES (44, '40', 'context of idempotency keys', 'SQL', 'V40__context_of_idempotency_keys.sql', -1522351128, 'postgres', '2027-01-08 12:51:23.332176', 12, true);
INSERT INTO public.flyway_schema_history VALUES (45, '41', 'waits tries and undo steps', 'SQL', 'V41__waits_tries_and_undo_steps.sql', 1857776335, 'postgres', '2027-01-08 12:51:23.358169', 16, true);
INSERT INTO public.flyway_schema_history VALUES (46, '42', 'steps without suffixes', 'JDBC', 'dev.warren.engine.schema.V42__steps_without_suffixes', NULL, 'postgres', '2027-01-08 12:51:23.39435', 12, true);
INSERT INTO public.flyway_schema_history VALUES (47, '43', 'values from java', 'SQL', 'V43__values_from_java.sql', 1015056454, 'postgres', '2027-01-08 12:51:23.42353', 6, true);
INSERT INTO public.flyway_schema_history VALUES (48, '44', 'item errors', 'SQL', 'V44__item_errors.sql', -695030055, 'postgres', '2027-01-08 12:51:23.445763', 20, true);
INSERT INTO public.flyway_schema_history VALUES (49, '45', 'errors of stored chunks', 'JDBC', 'dev.warren.engine.schema.V45__errors_of_stored_chunks', NULL, 'postgres', '2027-01-08 12:51:23.487887', 17, true);
INSERT INTO public.flyway_schema_history VALUES (50, '46', 'winners and strict code', 'JDBC', 'dev.warren.engine.schema.V46__winners_and_strict_code', NULL, 'postgres', '2027-01-08 12:51:23.516963', 12, true);
INSERT INTO public.flyway_schema_history VALUES (51, '47', 'instance leases', 'SQL', 'V47__instance_leases.sql', -855657468, 'postgres', '2027-01-08 12:51:23.550283', 20, true);
INSERT INTO public.flyway_schema_history VALUES (52, '47.1', 'claim indexes', 'SQL', 'V47_1__claim_indexes.sql', 1116171073, 'postgres', '2027-01-08 12:51:23.597467', 24, true);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', '01a2f55a-ea0c-779f-a74d-4aeb3b5da549', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', '01a2f55a-ee4a-7611-8cbd-6a1bd3fecdb3', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', '01a2f55a-faca-7973-a78f-5c74bad04e80', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', '01a2f55a-fca9-7e8c-9299-6e3996137fbc', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', '01a2f55b-00f3-7048-8fbc-b25847af815b', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', '01a2f55b-015c-7757-8221-bc6a4390b8f2', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', '01a2f55b-01f9-732b-bae1-f5821be53610', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', '01a2f55b-0347-7a7d-bcba-bdf410b03da1', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', '01a2f55b-05e7-71e8-b855-726d3234709e', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', '01a2f55b-0806-7625-a288-b84c5dead2c4', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', '01a2f55b-08d6-785d-9654-15d91c49e951', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', '01a2f55b-0fd1-7b7d-a9d6-110fcf9e1850', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', '01a2f55b-321c-740e-a9e3-7cc740b0c5f7', NULL);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', '01a2f55b-339b-716a-a409-ece840880f9e', NULL);
INSERT INTO public.item_error VALUES ('01a2f55b-05e7-8bc2-9ef5-6ff18c9f0000', '9da78a7c02e8a5f4', 1, 'seconds must be from 0 to 86400: -1.0', '2027-01-08 12:51:53.197632+00');
INSERT INTO public.producer_instance VALUES ('b5538b2d-0552-4cd8-9739-e2d9dc092e7f', '0.1.0-SNAPSHOT', 'vm', '2027-01-08 12:51:26.56213+00', '2027-01-08 12:52:06.754045+00');
INSERT INTO public.queue_pause VALUES ('released-idle', true, 'upgrade', 'loopback', '2027-01-08 12:51:57.022382+00', NULL, 1799412717022, 1799412717022, '');
INSERT INTO public.schedule VALUES ('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"366d","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2026a.1', 'ACTIVE', NULL, '2028-02-29 01:00:00+00', '2028-02-29 01:00:00+00', NULL, 0, 0, '2027-01-08 12:51:55.982033+00', NULL, NULL, NULL, NULL, false, 1799412715982, '2027-01-08 12:51:55.982033+00', '2027-01-08 12:51:55.982033+00', NULL, false);
INSERT INTO public.schedule_run VALUES ('leap-day', '2027-01-08 12:51:56.464214+00', 'MANUAL', '2027-01-08 12:51:56.464214+00', 'MANUAL', NULL, '01a2f55b-13b0-7555-b5cf-4db71a779efe', 1, '2027-01-08 12:51:56.464214+00');
INSERT INTO public.store_identity VALUES (1, '80a1baf2-89e2-4acc-a377-3d5ee218fe6e');
INSERT INTO public.task VALUES ('01a2f55a-ea0c-779f-a74d-4aeb3b5da549', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:45.804009+00', '2027-01-08 12:51:46.232765+00', '2027-01-08 12:51:46.710207+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -234917623282560773, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55a-faca-7973-a78f-5c74bad04e80', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:50.090603+00', '2027-01-08 12:51:50.114767+00', '2027-01-08 12:51:50.164165+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 18 is missing', 'java.lang.IllegalStateException: order 18 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)
	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)
	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)
	at dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:142)
	at dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)
	at dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)
	at dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)
	at dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)
	at dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)
	at dev.warren.worker.execute.StepLine.during(StepLine.java:73)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:204)
	at dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)
	at dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)
	at dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)
	at dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)
	at dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)
	at dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)
	at dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)
	at java.base/java.lang.Thread.run(Thread.java:1474)
', NULL, NULL, 164, 2723, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 8613940998720570571, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55a-fca9-7e8c-9299-6e3996137fbc', 'text.word_count', 'released-busy', 'EXPIRED', NULL, '2027-01-08 12:51:51.555998+00', '2027-01-08 12:51:51.556998+00', NULL, 0, 0, 0, NULL, NULL, '2027-01-08 12:51:50.569729+00', NULL, '2027-01-08 12:51:51.596283+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3597796063474269509, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-00f3-7048-8fbc-b25847af815b', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, '2027-01-09 12:51:51.666158+00', NULL, NULL, 0, 0, 0, '2027-01-09 12:51:51.666158+00', NULL, '2027-01-08 12:51:51.667037+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2027-01-09 12:51:51.666158+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 180935039997164229, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-015c-7757-8221-bc6a4390b8f2', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-08 12:51:51.772056+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2027-01-08 12:51:51.952065+00', true, false, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2007837143691551209, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-01f9-732b-bae1-f5821be53610', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-08 12:51:51.9291+00', NULL, '2027-01-08 12:51:52.077309+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7735232210484133477, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-0347-8408-bb6a-3dd24ad90000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:52.263864+00', '2027-01-08 12:51:52.477806+00', '2027-01-08 12:51:52.529542+00', NULL, NULL, '01a2f55b-0347-7a7d-bcba-bdf410b03da1', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1809730969417934023, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-0347-84d9-98f5-44ab06bc0000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:52.263864+00', '2027-01-08 12:51:52.472792+00', '2027-01-08 12:51:52.602002+00', NULL, NULL, '01a2f55b-0347-7a7d-bcba-bdf410b03da1', 0, 2, 2, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 5321836702967115221, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-05e7-8d2c-91bc-2244d99b0000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:52.935158+00', '2027-01-08 12:51:53.075617+00', '2027-01-08 12:51:53.165936+00', NULL, NULL, '01a2f55b-05e7-71e8-b855-726d3234709e', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1280173059367259835, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-05e7-8bc2-9ef5-6ff18c9f0000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:52.935158+00', '2027-01-08 12:51:53.069219+00', '2027-01-08 12:51:53.197632+00', NULL, NULL, '01a2f55b-05e7-71e8-b855-726d3234709e', 0, 2, 2, 1, 0, false, NULL, NULL, true, false, 'ItemsFailed', '1 of 2 items failed; 1 × IllegalArgumentException: seconds must be from 0 to 86400: -1.0', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\n\tat java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)\n\tat dev.warren.worker.execute.MapTask.runItem(MapTask.java:131)\n\tat dev.warren.worker.execute.MapTask.runItems(MapTask.java:108)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:63)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)\n\tat dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)\n\tat dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:100)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)\n\tat dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:142)\n\tat dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)\n\tat dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)\n\tat dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)\n\tat dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)\n\tat dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)\n\tat dev.warren.worker.execute.StepLine.during(StepLine.java:73)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:204)\n\tat dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)\n\tat dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)\n\tat dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)\n\tat dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)\n\tat dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)\n\tat dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)\n\tat dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n\tat java.base/java.lang.Thread.run(Thread.java:1474)\n"}}]', NULL, 8, 3199, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -4643317380629898489, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-0806-85c4-9bfb-42deee5b0000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-08 12:51:53.478135+00', NULL, '2027-01-08 12:51:53.625682+00', NULL, NULL, '01a2f55b-0806-7625-a288-b84c5dead2c4', 0, 2, 0, 0, 0, false, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8836329809479085219, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-08d6-84d9-8c94-42ca51000000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-08 12:51:53.686702+00', NULL, NULL, NULL, NULL, '01a2f55b-08d6-785d-9654-15d91c49e951', 0, 2, 0, 0, 0, false, NULL, '2027-01-08 12:51:53.967005+00', true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 8889828803086135847, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55a-ee4a-7611-8cbd-6a1bd3fecdb3', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2027-01-08 12:51:46.89095+00', '2027-01-08 12:51:49.732319+00', '2027-01-08 12:51:49.769245+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)
	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)
	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)
	at dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:142)
	at dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)
	at dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)
	at dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)
	at dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)
	at dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)
	at dev.warren.worker.execute.StepLine.during(StepLine.java:73)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)
	at dev.warren.worker.slot.TaskRunner.claimAndBegin(TaskRunner.java:250)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:206)
	at dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)
	at dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)
	at dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)
	at dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)
	at dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)
	at dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)
	at dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)
	at java.base/java.lang.Thread.run(Thread.java:1474)
', NULL, NULL, 303, 2796, NULL, NULL, NULL, '01a2f55b-09cd-703b-8063-c72344b254db', '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"2e6414dd-5c7e-4996-9275-e1fa0b91239f","losses":0,"forgiven":0,"waits":null}', NULL, NULL, 4111693776544024197, true, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-0fd1-7b7d-a9d6-110fcf9e1850', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:55.47398+00', '2027-01-08 12:51:55.50846+00', '2027-01-08 12:51:55.583891+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3239103953196941167, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-13b0-7555-b5cf-4db71a779efe', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:51:56.464214+00', '2027-01-08 12:51:56.606306+00', '2027-01-08 12:51:56.665988+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', '2027-01-08 12:51:56.464214+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 5194475416506624977, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-321c-740e-a9e3-7cc740b0c5f7', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-08 12:52:04.252976+00', '2027-01-08 12:52:04.277199+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 12:52:04.296918+00', true, false, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 426776936177329417, NULL, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-08d6-8c5d-bc46-4cc7481b0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-08 12:51:53.686702+00', NULL, NULL, NULL, NULL, '01a2f55b-08d6-785d-9654-15d91c49e951', 4, 1, 0, 0, 0, false, '2027-01-08 12:52:13.598363+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -5709016451630870613, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-08d6-899e-9044-2e4df00c0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-08 12:51:53.686702+00', NULL, NULL, NULL, NULL, '01a2f55b-08d6-785d-9654-15d91c49e951', 2, 2, 0, 0, 0, false, '2027-01-08 12:52:13.598363+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -445378274542233345, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-09cd-703b-8063-c72344b254db', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2027-01-08 12:51:53.933397+00', '2027-01-08 12:51:55.286149+00', '2027-01-08 12:51:55.317463+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)
	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)
	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)
	at dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:142)
	at dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)
	at dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)
	at dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)
	at dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)
	at dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)
	at dev.warren.worker.execute.StepLine.during(StepLine.java:73)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)
	at dev.warren.worker.slot.TaskRunner.claimAndBegin(TaskRunner.java:250)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:206)
	at dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)
	at dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)
	at dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)
	at dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)
	at dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)
	at dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)
	at dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)
	at java.base/java.lang.Thread.run(Thread.java:1474)
', NULL, NULL, 303, 2796, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, '01a2f55a-ee4a-7611-8cbd-6a1bd3fecdb3', NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"031b61e2-6f26-41ab-9af3-fb6c3118041f","losses":0,"forgiven":0,"waits":null}', NULL, NULL, 1602564717772680965, true, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2f55b-339b-716a-a409-ece840880f9e', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', '2027-01-08 12:52:04.635148+00', '2027-01-08 12:52:04.649095+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2027-01-08 12:52:05.851145+00', true, false, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, 8202450193718559887, true, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2f55a-ee4a-7611-8cbd-6a1bd3fecdb3', 0, 1, 'released', '2027-01-08 12:51:46.922329+00', '2027-01-08 12:51:47.011664+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2f55b-09cd-703b-8063-c72344b254db', 0, 1, 'released', '2027-01-08 12:51:54.102615+00', '2027-01-08 12:51:54.104824+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2f55b-339b-716a-a409-ece840880f9e', 0, 1, 'released', '2027-01-08 12:52:04.649095+00', '2027-01-08 12:52:04.656299+00', 'IllegalStateException', 'tries again', NULL, NULL);
INSERT INTO public.task_content VALUES ('01a2f55a-ea0c-779f-a74d-4aeb3b5da549', '["café ёж 🐇 it''s"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55a-ee4a-7611-8cbd-6a1bd3fecdb3', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55a-faca-7973-a78f-5c74bad04e80', '["order 18 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55a-fca9-7e8c-9299-6e3996137fbc', '["too late"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-00f3-7048-8fbc-b25847af815b', '["tomorrow"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-015c-7757-8221-bc6a4390b8f2', '["on the broker"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-01f9-732b-bae1-f5821be53610', '["cancelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-0347-84d9-98f5-44ab06bc0000', '["a","a b"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-0347-8408-bb6a-3dd24ad90000', '["a b c"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-05e7-8bc2-9ef5-6ff18c9f0000', '[0,-1]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-05e7-8d2c-91bc-2244d99b0000', '[0]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-0806-85c4-9bfb-42deee5b0000', '["never","ever"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-08d6-84d9-8c94-42ca51000000', '["waits","in the"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-08d6-899e-9044-2e4df00c0000', '["outbox","of the store"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-08d6-8c5d-bc46-4cc7481b0000', '["too"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-09cd-703b-8063-c72344b254db', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-0fd1-7b7d-a9d6-110fcf9e1850', '["labelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-13b0-7555-b5cf-4db71a779efe', '["2027-01-08T12:51:56.464214Z"]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-321c-740e-a9e3-7cc740b0c5f7', '[15]', '{}');
INSERT INTO public.task_content VALUES ('01a2f55b-339b-716a-a409-ece840880f9e', '["tries again"]', '{}');
INSERT INTO public.task_group VALUES ('01a2f55b-0347-7a7d-bcba-bdf410b03da1', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, '2027-01-08 12:51:52.263864+00');
INSERT INTO public.task_group VALUES ('01a2f55b-05e7-71e8-b855-726d3234709e', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, '2027-01-08 12:51:52.935158+00');
INSERT INTO public.task_group VALUES ('01a2f55b-0806-7625-a288-b84c5dead2c4', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, '2027-01-08 12:51:53.478135+00');
INSERT INTO public.task_group VALUES ('01a2f55b-08d6-785d-9654-15d91c49e951', 'text.word_count', 'released-full', 'RELEASED', 5, 2, '2027-01-08 12:51:53.686702+00');
INSERT INTO public.task_label VALUES ('customer', '4711', '01a2f55b-0fd1-7b7d-a9d6-110fcf9e1850');
INSERT INTO public.task_log VALUES ('01a2f55a-ee4a-7611-8cbd-6a1bd3fecdb3', 0, 1, '[{"seq":1,"at":1799412706931,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2f55a-ee4a-7611-8cbd-6a1bd3fecdb3', 0, 2, '[{"seq":1,"at":1799412709732,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2f55a-faca-7973-a78f-5c74bad04e80', 0, 1, '[{"seq":1,"at":1799412710115,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2f55b-09cd-703b-8063-c72344b254db', 0, 1, '[{"seq":1,"at":1799412714103,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2f55b-09cd-703b-8063-c72344b254db', 0, 2, '[{"seq":1,"at":1799412715286,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2f55b-339b-716a-a409-ece840880f9e', 0, 1, '[{"seq":1,"at":1799412724649,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);
INSERT INTO public.task_series VALUES (5, 1799412705, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '7:1', '', false);
INSERT INTO public.task_series VALUES (5, 1799412705, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412705, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412705, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412705, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '18:1', '18:1', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-idle', 'text.word_count', '', 'SUBMITTED', 3, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '10:1', '10:1', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '14:1', '15:1', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-idle', 'text.word_count', '', 'REVOKED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '10:1', '15:1', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'text.word_count', '', 'SUBMITTED', 4, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412710, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '8:1 13:1', '16:2', false);
INSERT INTO public.task_series VALUES (5, 1799412715, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '7:1', '', false);
INSERT INTO public.task_series VALUES (5, 1799412715, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412715, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '8:1 9:1', '11:1 15:1', false);
INSERT INTO public.task_series VALUES (5, 1799412720, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412720, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1799412720, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', false);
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
