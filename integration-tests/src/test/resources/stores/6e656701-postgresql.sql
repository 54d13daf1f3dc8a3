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
    ended_at timestamp(6) with time zone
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
    task_id uuid NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.05');
CREATE TABLE public.intake_mark (
    id uuid NOT NULL,
    passed_at timestamp(6) with time zone NOT NULL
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
    updated_at timestamp(6) with time zone NOT NULL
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
    repair_since timestamp(6) with time zone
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
    reason text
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
    loose boolean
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
INSERT INTO public.audit VALUES ('01a2c40b-f2c1-76fb-b443-509a731bd410', '2026-12-29 23:04:07.105005+00', 'loopback', 'task.cancel', '01a2c40b-f26a-7c3d-9676-195b5889f939', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2c40b-f5c1-7f2f-8f6e-a87ebbda0da4', '2026-12-29 23:04:07.873534+00', 'loopback', 'group.cancel', '01a2c40b-f558-7d9c-ae51-0e13ccca7a9d', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2c40b-fc23-74eb-b579-7aae744c7315', '2026-12-29 23:04:09.507552+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201);
INSERT INTO public.audit VALUES ('01a2c40b-fc87-7c33-8fd1-ffa5aeebbadd', '2026-12-29 23:04:09.607288+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2c40b-fc2d-7c77-b612-6561a650c322', 1, 202);
INSERT INTO public.audit VALUES ('01a2c40b-fe2c-7fb9-91d8-dddcea0214b1', '2026-12-29 23:04:10.028922+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200);
INSERT INTO public.audit VALUES ('01a2c40b-fe88-7383-9f80-c9be7c4b740b', '2026-12-29 23:04:10.120081+00', 'loopback', 'error.ignore', '4df45e087e6b36a0', '', 1, 200);
INSERT INTO public.audit VALUES ('01a2c40b-fefe-72a3-be19-9e4299ae3c20', '2026-12-29 23:04:10.238244+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2c40b-fe93-783f-8824-992478401ba7, filter: state:scheduled task:nothing', 0, 202);
INSERT INTO public.bulk_operation VALUES ('01a2c40b-fe93-783f-8824-992478401ba7', 'CANCEL', 'state:scheduled task:nothing', '2026-12-29 23:04:10.13133+00', 100, 'loopback', 0, true, 'DONE', '2026-12-29 23:04:10.13133+00', 'ffffffff-ffff-ffff-ffff-ffffffffffff', '2026-12-29 23:04:10.228693+00', 0, '', NULL, '2026-12-29 23:04:10.208225+00', '2026-12-29 23:04:10.228693+00');
INSERT INTO public.engine_lease VALUES (1, 'rabbitmq', 'vm (pid 32327)', '2026-12-29 23:04:33.426742+00', NULL, 0);
INSERT INTO public.error_group VALUES ('1fc2fd94d9884bfe', 'ItemsFailed', '? of ? items failed', '', 'OPEN', NULL, '2026-12-29 23:04:07.483149+00', '2026-12-29 23:04:07.483149+00');
INSERT INTO public.error_group VALUES ('4df45e087e6b36a0', 'IllegalStateException', 'order ? is missing', 'dev.warren.demo.DemoTasks.fail
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.invoke
dev.warren.worker.execute.TaskMethod.call
dev.warren.worker.execute.TaskMethod.call', 'IGNORED', NULL, '2026-12-29 23:04:05.052552+00', '2026-12-29 23:04:08.98858+00');
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, 'warren', '2026-12-29 23:03:48.398864', 54, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'indexes', 'SQL', 'V2__indexes.sql', -1721444077, 'warren', '2026-12-29 23:03:48.559799', 20, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, 'warren', '2026-12-29 23:03:48.611604', 7, true);
INSERT INTO public.flyway_schema_history VALUES (4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, 'warren', '2026-12-29 23:03:48.629672', 8, true);
INSERT INTO public.flyway_schema_history VALUES (5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1232792385, 'warren', '2026-12-29 23:03:48.657609', 12, true);
INSERT INTO public.flyway_schema_history VALUES (6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, 'warren', '2026-12-29 23:03:48.689358', 36, true);
INSERT INTO public.flyway_schema_history VALUES (7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', 750559994, 'warren', '2026-12-29 23:03:48.742367', 33, true);
INSERT INTO public.flyway_schema_history VALUES (8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, 'warren', '2026-12-29 23:03:48.793694', 9, true);
INSERT INTO public.flyway_schema_history VALUES (9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, 'warren', '2026-12-29 23:03:48.825504', 4, true);
INSERT INTO public.flyway_schema_history VALUES (10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, 'warren', '2026-12-29 23:03:48.851634', 14, true);
INSERT INTO public.flyway_schema_history VALUES (11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, 'warren', '2026-12-29 23:03:48.889514', 18, true);
INSERT INTO public.flyway_schema_history VALUES (12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1627277249, 'warren', '2026-12-29 23:03:48.922889', 10, true);
INSERT INTO public.flyway_schema_history VALUES (13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, 'warren', '2026-12-29 23:03:48.946079', 12, true);
INSERT INTO public.flyway_schema_history VALUES (14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, 'warren', '2026-12-29 23:03:48.972668', 119, true);
INSERT INTO public.flyway_schema_history VALUES (15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, 'warren', '2026-12-29 23:03:49.108453', 13, true);
INSERT INTO public.flyway_schema_history VALUES (16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', 711303019, 'warren', '2026-12-29 23:03:49.145945', 11, true);
INSERT INTO public.flyway_schema_history VALUES (17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, 'warren', '2026-12-29 23:03:49.169292', 31, true);
INSERT INTO public.flyway_schema_history VALUES (18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, 'warren', '2026-12-29 23:03:49.21934', 9, true);
INSERT INTO public.flyway_schema_history VALUES (19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, 'warren', '2026-12-29 23:03:49.242552', 14, true);
INSERT INTO public.flyway_schema_history VALUES (20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, 'warren', '2026-12-29 23:03:49.277944', 10, true);
INSERT INTO public.flyway_schema_history VALUES (21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, 'warren', '2026-12-29 23:03:49.303608', 7, true);
INSERT INTO public.flyway_schema_history VALUES (22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, 'warren', '2026-12-29 23:03:49.323951', 10, true);
INSERT INTO public.flyway_schema_history VALUES (23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, 'warren', '2026-12-29 23:03:49.34561', 6, true);
INSERT INTO public.flyway_schema_history VALUES (24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, 'warren', '2026-12-29 23:03:49.366466', 235, true);
INSERT INTO public.flyway_schema_history VALUES (25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, 'warren', '2026-12-29 23:03:49.622551', 7, true);
INSERT INTO public.flyway_schema_history VALUES (26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, 'warren', '2026-12-29 23:03:49.636029', 6, true);
INSERT INTO public.flyway_schema_history VALUES (27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, 'warren', '2026-12-29 23:03:49.656494', 19, true);
INSERT INTO public.flyway_schema_history VALUES (28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', 1295260942, 'warren', '2026-12-29 23:03:49.690958', 10, true);
INSERT INTO public.flyway_schema_history VALUES (29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, 'warren', '2026-12-29 23:03:49.712152', 3, true);
INSERT INTO public.flyway_schema_history VALUES (30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, 'warren', '2026-12-29 23:03:49.726784', 183, true);
INSERT INTO public.flyway_schema_history VALUES (31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, 'warren', '2026-12-29 23:03:49.933241', 21, true);
INSERT INTO public.flyway_schema_history VALUES (32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, 'warren', '2026-12-29 23:03:49.970899', 10, true);
INSERT INTO public.flyway_schema_history VALUES (33, '30.1', 'vacuum', 'SQL', 'V30_1__vacuum.sql', 1861436492, 'warren', '2026-12-29 23:03:50.002616', 8, true);
INSERT INTO public.flyway_schema_history VALUES (34, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, 'warren', '2026-12-29 23:03:50.029295', 12, true);
INSERT INTO public.flyway_schema_history VALUES (35, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, 'warren', '2026-12-29 23:03:50.059829', 8, true);
INSERT INTO public.flyway_schema_history VALUES (36, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, 'warren', '2026-12-29 23:03:50.083919', 8, true);
INSERT INTO public.flyway_schema_history VALUES (37, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -360079499, 'warren', '2026-12-29 23:03:50.114634', 7, true);
INSERT INTO public.flyway_schema_history VALUES (38, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, 'warren', '2026-12-29 23:03:50.134137', 29, true);
INSERT INTO public.flyway_schema_history VALUES (39, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, 'warren', '2026-12-29 23:03:50.178667', 21, true);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', '01a2c40b-e3b1-7b1d-87f5-68394e7eb3ba');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', '01a2c40b-e632-7994-83b3-a8bf3a4c8a29');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', '01a2c40b-eb78-7c5e-8b7c-40446d1a7c1f');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', '01a2c40b-ecf1-72f3-91ad-1f0f8c4aa071');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', '01a2c40b-f1fd-728a-ad7c-1529ade9e5f7');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', '01a2c40b-f228-704b-a26b-eaa4ba63b1e8');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', '01a2c40b-f26a-7c3d-9676-195b5889f939');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', '01a2c40b-f314-7845-b32c-8ff59184c8a6');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', '01a2c40b-f3e5-725e-af4c-49f3d9e776c4');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', '01a2c40b-f558-7d9c-ae51-0e13ccca7a9d');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', '01a2c40b-f5cf-7518-9905-9640f745d7a8');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', '01a2c40b-fb3b-7c17-bebf-b090c3b3eaa7');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', '01a2c40c-16cf-7111-af3a-7a1972c9a452');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', '01a2c40c-16fb-79aa-8cf5-cc905f952651');
INSERT INTO public.producer_instance VALUES ('77ad93c9-0ddc-4a44-9285-815fcb0f365b', '0.1.0-SNAPSHOT', 'vm', '2026-12-29 23:03:51.773241+00', '2026-12-29 23:04:11.780919+00');
INSERT INTO public.queue_pause VALUES ('released-idle', true, 'upgrade', 'loopback', '2026-12-29 23:04:09.958157+00', NULL, 1798585449958, 1798585449958, '');
INSERT INTO public.schedule VALUES ('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"24h","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2025a.1', 'ACTIVE', NULL, '2028-02-29 01:00:00+00', '2028-02-29 01:00:00+00', NULL, 0, 0, '2026-12-29 23:04:09.34955+00', NULL, NULL, NULL, NULL, false, 1798585449349, '2026-12-29 23:04:09.34955+00', '2026-12-29 23:04:09.34955+00');
INSERT INTO public.schedule_run VALUES ('leap-day', '2026-12-29 23:04:09.517472+00', 'MANUAL', '2026-12-29 23:04:09.517472+00', 'MANUAL', NULL, '01a2c40b-fc2d-7c77-b612-6561a650c322', 1, '2026-12-29 23:04:09.517472+00');
INSERT INTO public.store_identity VALUES (1, '79832060-34e0-4408-bf74-ab14f2c6480b');
INSERT INTO public.task VALUES ('01a2c40b-e3b1-7b1d-87f5-68394e7eb3ba', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:03.249539+00', '2026-12-29 23:04:03.497138+00', '2026-12-29 23:04:03.66324+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -5422267173620030687, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-eb78-7c5e-8b7c-40446d1a7c1f', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:05.240312+00', '2026-12-29 23:04:05.253039+00', '2026-12-29 23:04:05.276469+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 18 is missing', 'java.lang.IllegalStateException: order 18 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)
	at dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:148)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:140)
	at dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)
	at dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)
	at dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)
	at dev.warren.worker.execute.StepLine.during(StepLine.java:62)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)
	at dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 164, 2273, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 8559505565098628947, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-ecf1-72f3-91ad-1f0f8c4aa071', 'text.word_count', 'released-busy', 'EXPIRED', NULL, '2026-12-29 23:04:06.61515+00', '2026-12-29 23:04:06.61615+00', NULL, 0, 0, 0, NULL, NULL, '2026-12-29 23:04:05.617886+00', NULL, '2026-12-29 23:04:06.660671+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1295886275604532319, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f1fd-728a-ad7c-1529ade9e5f7', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, '2026-12-30 23:04:06.908494+00', NULL, NULL, 0, 0, 0, '2026-12-30 23:04:06.908494+00', NULL, '2026-12-29 23:04:06.909668+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2026-12-30 23:04:06.908494+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -116956671186480465, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f26a-7c3d-9676-195b5889f939', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-29 23:04:07.018208+00', NULL, '2026-12-29 23:04:07.063577+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -2281443011176070737, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f228-704b-a26b-eaa4ba63b1e8', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-29 23:04:06.952807+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2026-12-29 23:04:07.070436+00', true, false, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2301466111758227685, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f314-879b-bfb4-69bd666e0000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:07.188635+00', '2026-12-29 23:04:07.301966+00', '2026-12-29 23:04:07.330325+00', NULL, NULL, '01a2c40b-f314-7845-b32c-8ff59184c8a6', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -2551465129380469425, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f314-8c62-9126-f8ccffd60000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:07.188635+00', '2026-12-29 23:04:07.293547+00', '2026-12-29 23:04:07.365736+00', NULL, NULL, '01a2c40b-f314-7845-b32c-8ff59184c8a6', 0, 2, 2, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -3751914050417477665, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f3e5-8a15-9f5c-b72167a10000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:07.397435+00', '2026-12-29 23:04:07.432837+00', '2026-12-29 23:04:07.460902+00', NULL, NULL, '01a2c40b-f3e5-725e-af4c-49f3d9e776c4', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -3087708110368912171, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f3e5-8402-93f2-8acaa7010000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:07.397435+00', '2026-12-29 23:04:07.439694+00', '2026-12-29 23:04:07.483149+00', NULL, NULL, '01a2c40b-f3e5-725e-af4c-49f3d9e776c4', 0, 2, 2, 1, 0, false, NULL, NULL, true, false, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:99)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:66)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)\n\tat dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:148)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:140)\n\tat dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)\n\tat dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)\n\tat dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)\n\tat dev.warren.worker.execute.StepLine.during(StepLine.java:62)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)\n\tat dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL, 8, 2666, NULL, NULL, NULL, NULL, '1fc2fd94d9884bfe', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7657620392419224727, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f558-8b7c-92e8-056a59f40000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-29 23:04:07.768315+00', NULL, '2026-12-29 23:04:07.847154+00', NULL, NULL, '01a2c40b-f558-7d9c-ae51-0e13ccca7a9d', 0, 2, 0, 0, 0, false, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -38892389445460103, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-e632-7994-83b3-a8bf3a4c8a29', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-29 23:04:03.890518+00', '2026-12-29 23:04:05.030632+00', '2026-12-29 23:04:05.052552+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)
	at dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:148)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:140)
	at dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)
	at dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)
	at dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)
	at dev.warren.worker.execute.StepLine.during(StepLine.java:62)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)
	at dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 303, 2273, NULL, NULL, NULL, '01a2c40b-f61d-737f-be21-6d7ae8316dcb', '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 6684316186534990495, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f5cf-8d17-b32b-749aea2e0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-29 23:04:07.887807+00', NULL, NULL, NULL, NULL, '01a2c40b-f5cf-7518-9905-9640f745d7a8', 0, 2, 0, 0, 0, false, NULL, '2026-12-29 23:04:08.045584+00', true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 6449277920815612651, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f61d-737f-be21-6d7ae8316dcb', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-29 23:04:07.965268+00', '2026-12-29 23:04:08.976412+00', '2026-12-29 23:04:08.98858+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)
	at dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:148)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:140)
	at dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)
	at dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)
	at dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)
	at dev.warren.worker.execute.StepLine.during(StepLine.java:62)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)
	at dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 303, 2273, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, '01a2c40b-e632-7994-83b3-a8bf3a4c8a29', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8098936289654277517, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-fb3b-7c17-bebf-b090c3b3eaa7', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:09.275838+00', '2026-12-29 23:04:09.297025+00', '2026-12-29 23:04:09.312585+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2009154735678415577, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-fc2d-7c77-b612-6561a650c322', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:09.517472+00', '2026-12-29 23:04:09.627199+00', '2026-12-29 23:04:09.641098+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', '2026-12-29 23:04:09.517472+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7598167245959806267, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40c-16cf-7111-af3a-7a1972c9a452', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-29 23:04:16.335249+00', '2026-12-29 23:04:16.348025+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 23:04:16.355797+00', true, false, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 4132265299380518865, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40c-16fb-79aa-8cf5-cc905f952651', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', '2026-12-29 23:04:16.379027+00', '2026-12-29 23:04:16.386995+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-29 23:04:17.550493+00', true, false, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7954957988439086821, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f5cf-8c17-a863-5c7662bc0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-29 23:04:07.887807+00', NULL, NULL, NULL, NULL, '01a2c40b-f5cf-7518-9905-9640f745d7a8', 4, 1, 0, 0, 0, false, '2026-12-29 23:04:20.19227+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -6179209214920405005, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2c40b-f5cf-86ed-a06e-5766c55c0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-29 23:04:07.887807+00', NULL, NULL, NULL, NULL, '01a2c40b-f5cf-7518-9905-9640f745d7a8', 2, 2, 0, 0, 0, false, '2026-12-29 23:04:20.194131+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 6228215201495789875, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2c40b-e632-7994-83b3-a8bf3a4c8a29', 0, 1, 'released', '2026-12-29 23:04:03.905796+00', '2026-12-29 23:04:03.958014+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2c40b-f61d-737f-be21-6d7ae8316dcb', 0, 1, 'released', '2026-12-29 23:04:07.974061+00', '2026-12-29 23:04:07.984024+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2c40c-16fb-79aa-8cf5-cc905f952651', 0, 1, 'released', '2026-12-29 23:04:16.386995+00', '2026-12-29 23:04:16.388905+00', 'IllegalStateException', 'tries again', NULL, NULL);
INSERT INTO public.task_content VALUES ('01a2c40b-e3b1-7b1d-87f5-68394e7eb3ba', '["café ёж 🐇 it''s"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-e632-7994-83b3-a8bf3a4c8a29', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-eb78-7c5e-8b7c-40446d1a7c1f', '["order 18 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-ecf1-72f3-91ad-1f0f8c4aa071', '["too late"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f1fd-728a-ad7c-1529ade9e5f7', '["tomorrow"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f228-704b-a26b-eaa4ba63b1e8', '["on the broker"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f26a-7c3d-9676-195b5889f939', '["cancelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f314-8c62-9126-f8ccffd60000', '["a","a b"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f314-879b-bfb4-69bd666e0000', '["a b c"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f3e5-8402-93f2-8acaa7010000', '[0,-1]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f3e5-8a15-9f5c-b72167a10000', '[0]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f558-8b7c-92e8-056a59f40000', '["never","ever"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f5cf-8d17-b32b-749aea2e0000', '["waits","in the"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f5cf-86ed-a06e-5766c55c0000', '["outbox","of the store"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f5cf-8c17-a863-5c7662bc0000', '["too"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-f61d-737f-be21-6d7ae8316dcb', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-fb3b-7c17-bebf-b090c3b3eaa7', '["labelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40b-fc2d-7c77-b612-6561a650c322', '["2026-12-29T23:04:09.517472Z"]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40c-16cf-7111-af3a-7a1972c9a452', '[15]', '{}');
INSERT INTO public.task_content VALUES ('01a2c40c-16fb-79aa-8cf5-cc905f952651', '["tries again"]', '{}');
INSERT INTO public.task_group VALUES ('01a2c40b-f314-7845-b32c-8ff59184c8a6', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, '2026-12-29 23:04:07.188635+00');
INSERT INTO public.task_group VALUES ('01a2c40b-f3e5-725e-af4c-49f3d9e776c4', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, '2026-12-29 23:04:07.397435+00');
INSERT INTO public.task_group VALUES ('01a2c40b-f558-7d9c-ae51-0e13ccca7a9d', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, '2026-12-29 23:04:07.768315+00');
INSERT INTO public.task_group VALUES ('01a2c40b-f5cf-7518-9905-9640f745d7a8', 'text.word_count', 'released-full', 'RELEASED', 5, 2, '2026-12-29 23:04:07.887807+00');
INSERT INTO public.task_label VALUES ('customer', '4711', '01a2c40b-fb3b-7c17-bebf-b090c3b3eaa7');
INSERT INTO public.task_log VALUES ('01a2c40b-e632-7994-83b3-a8bf3a4c8a29', 0, 1, '[{"seq":1,"at":1798585443919,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2c40b-e632-7994-83b3-a8bf3a4c8a29', 0, 2, '[{"seq":1,"at":1798585445031,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2c40b-eb78-7c5e-8b7c-40446d1a7c1f', 0, 1, '[{"seq":1,"at":1798585445253,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2c40b-f61d-737f-be21-6d7ae8316dcb', 0, 1, '[{"seq":1,"at":1798585447974,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2c40b-f61d-737f-be21-6d7ae8316dcb', 0, 2, '[{"seq":1,"at":1798585448977,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2c40c-16fb-79aa-8cf5-cc905f952651', 0, 1, '[{"seq":1,"at":1798585456387,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);
INSERT INTO public.task_series VALUES (5, 1798585440, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585440, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585440, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '15:1', '16:1', false);
INSERT INTO public.task_series VALUES (5, 1798585440, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'text.word_count', '', 'SUBMITTED', 6, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '8:1', '11:1', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-idle', 'text.word_count', '', 'REVOKED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 4, '4:2 6:1 10:1', '9:1 14:3', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '10:1', '11:1', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'demo.fail', 'released', 'FAILED', 3, '4:1 6:2', '8:1', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585445, 'released-idle', 'text.word_count', '', 'SUBMITTED', 3, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585455, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585455, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798585455, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', false);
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
ALTER TABLE ONLY public.intake_mark
    ADD CONSTRAINT intake_mark_pkey PRIMARY KEY (id);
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
