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
INSERT INTO public.engine_lease VALUES (1, 'rabbitmq/3', 'vm (pid 23229)', '2027-01-10 04:31:29.13476+00', NULL, 0);
INSERT INTO public.error_group VALUES ('fc9767f4ab2a8208', 'NullPointerException', 'a bug of the old side', 'dev.warren.it.upgrade.HalfDoneTasks.held
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.invoke
dev.warren.worker.execute.TaskMethod.call
dev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, '2027-01-10 04:31:11.882412+00', '2027-01-10 04:31:11.882412+00');
INSERT INTO public.flow_limit VALUES ('single', '{"total":{"concurrent":1,"rate":null,"burst":null},"perKey":{"concurrent":null,"rate":null,"burst":null}}', '{"total":{"concurrent":1,"rate":null,"burst":null},"perKey":{"concurrent":null,"rate":null,"burst":null}}');
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, 'warren', '2027-01-10 04:31:00.99782', 31, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'indexes', 'SQL', 'V2__indexes.sql', -1721444077, 'warren', '2027-01-10 04:31:01.089322', 11, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, 'warren', '2027-01-10 04:31:01.123875', 4, true);
INSERT INTO public.flyway_schema_history VALUES (4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, 'warren', '2027-01-10 04:31:01.141546', 7, true);
INSERT INTO public.flyway_schema_history VALUES (5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1232792385, 'warren', '2027-01-10 04:31:01.162893', 6, true);
INSERT INTO public.flyway_schema_history VALUES (6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, 'warren', '2027-01-10 04:31:01.183394', 13, true);
INSERT INTO public.flyway_schema_history VALUES (7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', 750559994, 'warren', '2027-01-10 04:31:01.211983', 9, true);
INSERT INTO public.flyway_schema_history VALUES (8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, 'warren', '2027-01-10 04:31:01.233418', 6, true);
INSERT INTO public.flyway_schema_history VALUES (9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, 'warren', '2027-01-10 04:31:01.252728', 3, true);
INSERT INTO public.flyway_schema_history VALUES (10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, 'warren', '2027-01-10 04:31:01.266985', 8, true);
INSERT INTO public.flyway_schema_history VALUES (11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, 'warren', '2027-01-10 04:31:01.287929', 8, true);
INSERT INTO public.flyway_schema_history VALUES (12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1627277249, 'warren', '2027-01-10 04:31:01.309433', 6, true);
INSERT INTO public.flyway_schema_history VALUES (13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, 'warren', '2027-01-10 04:31:01.325854', 7, true);
INSERT INTO public.flyway_schema_history VALUES (14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, 'warren', '2027-01-10 04:31:01.345455', 9, true);
INSERT INTO public.flyway_schema_history VALUES (15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, 'warren', '2027-01-10 04:31:01.366048', 9, true);
INSERT INTO public.flyway_schema_history VALUES (16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', 711303019, 'warren', '2027-01-10 04:31:01.38685', 6, true);
INSERT INTO public.flyway_schema_history VALUES (17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, 'warren', '2027-01-10 04:31:01.40274', 10, true);
INSERT INTO public.flyway_schema_history VALUES (18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, 'warren', '2027-01-10 04:31:01.425042', 7, true);
INSERT INTO public.flyway_schema_history VALUES (19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, 'warren', '2027-01-10 04:31:01.443175', 6, true);
INSERT INTO public.flyway_schema_history VALUES (20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, 'warren', '2027-01-10 04:31:01.459686', 5, true);
INSERT INTO public.flyway_schema_history VALUES (21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, 'warren', '2027-01-10 04:31:01.473684', 4, true);
INSERT INTO public.flyway_schema_history VALUES (22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, 'warren', '2027-01-10 04:31:01.49396', 6, true);
INSERT INTO public.flyway_schema_history VALUES (23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, 'warren', '2027-01-10 04:31:01.511795', 6, true);
INSERT INTO public.flyway_schema_history VALUES (24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, 'warren', '2027-01-10 04:31:01.529937', 57, true);
INSERT INTO public.flyway_schema_history VALUES (25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, 'warren', '2027-01-10 04:31:01.596673', 3, true);
INSERT INTO public.flyway_schema_history VALUES (26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, 'warren', '2027-01-10 04:31:01.613529', 11, true);
INSERT INTO public.flyway_schema_history VALUES (27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, 'warren', '2027-01-10 04:31:01.64259', 17, true);
INSERT INTO public.flyway_schema_history VALUES (28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', 1295260942, 'warren', '2027-01-10 04:31:01.702875', 8, true);
INSERT INTO public.flyway_schema_history VALUES (29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, 'warren', '2027-01-10 04:31:01.722261', 6, true);
INSERT INTO public.flyway_schema_history VALUES (30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, 'warren', '2027-01-10 04:31:01.745268', 39, true);
INSERT INTO public.flyway_schema_history VALUES (31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, 'warren', '2027-01-10 04:31:01.802955', 13, true);
INSERT INTO public.flyway_schema_history VALUES (32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, 'warren', '2027-01-10 04:31:01.830797', 4, true);
INSERT INTO public.flyway_schema_history VALUES (33, '30.1', 'vacuum', 'SQL', 'V30_1__vacuum.sql', 1861436492, 'warren', '2027-01-10 04:31:01.844292', 6, true);
INSERT INTO public.flyway_schema_history VALUES (34, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, 'warren', '2027-01-10 04:31:01.860637', 8, true);
INSERT INTO public.flyway_schema_history VALUES (35, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, 'warren', '2027-01-10 04:31:01.880053', 8, true);
INSERT INTO public.flyway_schema_history VALUES (36, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, 'warren', '2027-01-10 04:31:01.898726', 8, true);
INSERT INTO public.flyway_schema_history VALUES (37, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -360079499, 'warren', '2027-01-10 04:31:01.920079', 5, true);
INSERT INTO public.flyway_schema_history VALUES (38, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, 'warren', '2027-01-10 04:31:01.934956', 14, true);
INSERT INTO public.flyway_schema_history VALUES (39, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, 'warren', '2027-01-10 04:31:01.964033', 10, true);
INSERT INTO public.flyway_schema_history VALUES (40, '36', 'application of schedules', 'SQL', 'V36__application_of_schedules.sql', 366545345, 'warren', '2027-01-10 04:31:01.986911', 4, true);
INSERT INTO public.flyway_schema_history VALUES (41, '37', 'items apart', 'SQL', 'V37__items_apart.sql', 939823896, 'warren', '2027-01-10 04:31:02.002634', 6, true);
INSERT INTO public.flyway_schema_history VALUES (42, '38', 'hashes of named keys', 'JDBC', 'dev.warren.engine.schema.V38__hashes_of_named_keys', NULL, 'warren', '2027-01-10 04:31:02.022552', 17, true);
INSERT INTO public.flyway_schema_history VALUES (43, '39', 'review of stopped keys', 'SQL', 'V39__review_of_stopped_keys.sql', 1098535062, 'warren', '2027-01-10 04:31:02.050515', 7, true);
INSERT INTO public.flyway_schema_history VALUES (44, '40', 'context of idempotency keys', 'SQL', 'V40__context_of_idempotency_keys.sql', -1522351128, 'warren', '2027-01-10 04:31:02.070817', 3, true);
INSERT INTO public.flyway_schema_history VALUES (45, '41', 'waits tries and undo steps', 'SQL', 'V41__waits_tries_and_undo_steps.sql', 1857776335, 'warren', '2027-01-10 04:31:02.08759', 8, true);
INSERT INTO public.flyway_schema_history VALUES (46, '42', 'steps without suffixes', 'JDBC', 'dev.warren.engine.schema.V42__steps_without_suffixes', NULL, 'warren', '2027-01-10 04:31:02.108198', 6, true);
INSERT INTO public.flyway_schema_history VALUES (47, '43', 'values from java', 'SQL', 'V43__values_from_java.sql', 1015056454, 'warren', '2027-01-10 04:31:02.121298', 6, true);
INSERT INTO public.flyway_schema_history VALUES (48, '44', 'item errors', 'SQL', 'V44__item_errors.sql', -695030055, 'warren', '2027-01-10 04:31:02.1406', 12, true);
INSERT INTO public.flyway_schema_history VALUES (49, '45', 'errors of stored chunks', 'JDBC', 'dev.warren.engine.schema.V45__errors_of_stored_chunks', NULL, 'warren', '2027-01-10 04:31:02.169032', 8, true);
INSERT INTO public.flyway_schema_history VALUES (50, '46', 'winners and strict code', 'JDBC', 'dev.warren.engine.schema.V46__winners_and_strict_code', NULL, 'warren', '2027-01-10 04:31:02.188713', 6, true);
INSERT INTO public.flyway_schema_history VALUES (51, '47', 'instance leases', 'SQL', 'V47__instance_leases.sql', -855657468, 'warren', '2027-01-10 04:31:02.203345', 6, true);
INSERT INTO public.flyway_schema_history VALUES (52, '47.1', 'claim indexes', 'SQL', 'V47_1__claim_indexes.sql', 1116171073, 'warren', '2027-01-10 04:31:02.220494', 6, true);
INSERT INTO public.flyway_schema_history VALUES (53, '48', 'application of the store', 'SQL', 'V48__application_of_the_store.sql', 425072652, 'warren', '2027-01-10 04:31:02.235607', 7, true);
INSERT INTO public.flyway_schema_history VALUES (54, '49', 'adaptive limits', 'SQL', 'V49__adaptive_limits.sql', -1361445492, 'warren', '2027-01-10 04:31:02.252692', 11, true);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 keyed-rest-1', '623acd89b47e46847b33c5688d56b581512e8ee96925d8b4bd402322430238ab', '01a2fddd-5e77-7540-b21d-6dc703e59de7', NULL);
INSERT INTO public.lane VALUES ('b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', false, 1, 1, NULL, NULL, 'single tasks', 2);
INSERT INTO public.lane VALUES ('00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', true, 1, 2, '01a2fddd-6305-7a04-a37c-7947311eec72', NULL, NULL, 2);
INSERT INTO public.lane_set VALUES ('single tasks', 1, 2);
INSERT INTO public.producer_instance VALUES ('ead42c3e-1d69-4bc5-816e-9a40314668b3', '0.1.0-SNAPSHOT', 'vm', '2027-01-10 04:31:04.496593+00', '2027-01-10 04:31:14.573248+00');
INSERT INTO public.store_identity VALUES (1, '630d109b-17e4-4ef4-afa6-50b267998fc1', NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', 'site.streamed', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 04:31:10.988793+00', '2027-01-10 04:31:11.038879+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 146, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, -6344215181797154563, false, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'signal', NULL);
INSERT INTO public.task VALUES ('01a2fddd-5715-7471-9c0c-64945c45ab37', 'site.mapped', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 04:31:11.125465+00', '2027-01-10 04:31:11.896054+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 24, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":"BA==","open":1,"signals":null}}', NULL, NULL, -805875705524371377, false, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'children', NULL);
INSERT INTO public.task VALUES ('01a2fddd-5541-7815-bdfd-c5ce8d109007', 'site.held', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 04:31:10.657473+00', '2027-01-10 04:31:11.57162+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'NullPointerException', 'a bug of the old side', 'java.lang.NullPointerException: a bug of the old side
	at dev.warren.it.upgrade.HalfDoneTasks.held(HalfDoneTasks.java:44)
	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)
	at java.base/java.lang.reflect.Method.invoke(Method.java:565)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)
	at dev.warren.worker.execute.DurableMethod.call(DurableMethod.java:37)
	at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:38)
	at dev.warren.worker.execute.InterceptedTask.lambda$call$0(InterceptedTask.java:23)
	at dev.warren.it.upgrade.SiteTasks.around(SiteTasks.java:98)
	at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:19)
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
', NULL, NULL, 17, 3384, NULL, NULL, NULL, NULL, 'fc9767f4ab2a8208', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":null,"open":-1,"signals":null}}', NULL, NULL, 1058965654049620523, false, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":["1273273b347de358"],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', '2027-01-10 04:31:11.882412+00', false, 'repair', NULL);
INSERT INTO public.task VALUES ('01a2fddd-5b52-80c5-bd76-130a40320000', 'site.item', 'tasks', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 04:31:12.210372+00', '2027-01-10 04:31:12.339148+00', '2027-01-10 04:31:12.37651+00', NULL, NULL, '01a2fddd-5a62-7aae-9c6e-090cf9bbe84b', 0, 1, 1, 0, 0, true, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":"before"}]', NULL, 71, 16, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1444491585699447693, NULL, '{"fromJava":true}', NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-5b52-8e1e-90e9-d01930290000', 'site.item', 'tasks', 'RETRYING', NULL, NULL, NULL, NULL, 0, 1, 0, '2027-01-10 05:01:12.416231+00', 'released', '2027-01-10 04:31:12.210372+00', '2027-01-10 04:31:12.382607+00', NULL, NULL, NULL, '01a2fddd-5a62-7aae-9c6e-090cf9bbe84b', 1, 1, 0, 0, 0, true, '2027-01-10 05:01:12.416231+00', '2027-01-10 04:31:12.418294+00', true, false, 'Snooze', 'for 30m', NULL, NULL, NULL, 70, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, 877598774747432699, true, '{"fromJava":true}', NULL, NULL, NULL, NULL, false, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-5d3e-7aa0-bf75-cd994f584f8e', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, '2027-01-10 05:01:12.890774+00', 'released', '2027-01-10 04:31:12.702596+00', '2027-01-10 04:31:12.719121+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2027-01-10 05:01:12.890774+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 25, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, 7842659805505941711, false, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'sleep', NULL);
INSERT INTO public.task VALUES ('01a2fddd-5e77-7540-b21d-6dc703e59de7', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, '2027-01-10 05:01:13.194103+00', 'released', '2027-01-10 04:31:13.015736+00', '2027-01-10 04:31:13.033344+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2027-01-10 05:01:13.194103+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 23, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, -6791881015682667559, false, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'sleep', NULL);
INSERT INTO public.task VALUES ('01a2fddd-5f4e-7e84-a695-d7369906f7bc', 'site.approval', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2027-01-10 04:31:13.230486+00', '2027-01-10 04:31:13.244405+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, 5985315423641882279, false, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'signal', NULL);
INSERT INTO public.task VALUES ('01a2fddd-5fe6-734e-ac9d-57459b09b75b', 'site.turn', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, '2027-01-10 05:01:13.382814+00', NULL, '2027-01-10 04:31:13.382814+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":[],"unique":null,"debounce":{"key":"debounced-rest","quiet":"PT30M","longest":"PT30M"}}', NULL, NULL, NULL, NULL, 2176595883322853733, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-6090-7952-bafd-cc77ad2710cb', 'site.once', 'tasks', 'STARTED', NULL, NULL, NULL, NULL, 1, 1, 0, NULL, 'released', '2027-01-10 04:31:13.552565+00', '2027-01-10 04:31:13.567596+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2027-01-10 04:31:13.57764+00', true, false, NULL, NULL, NULL, NULL, NULL, 17, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '{"turn":0,"owner":"7b8cbf43-741c-4cd8-a7b0-a301a4ff96f0","losses":0,"forgiven":0,"waits":null}', NULL, NULL, 6662905671074477955, true, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-638e-7bc2-8b3f-fdf67b33f763', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 04:31:14.318881+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 5135509588880634847, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-63d6-7c1d-9a7e-0b3faab1d9c9', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 04:31:14.390172+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -5728000601748281869, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-6416-7019-acbf-937866608a81', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 04:31:14.454965+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -3312027702961322297, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-6458-73b3-b01e-d8e01799893b', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 04:31:14.52054+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -9104011352065352769, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('ef708589-e332-53b5-9607-2f42aa80eef7', 'warren.workflow', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, '2027-01-10 04:31:14.719523+00', NULL, '2027-01-10 04:31:12.325798+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2027-01-10 04:31:14.719523+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 77, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 10, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"map_id","signal":null,"children":null,"open":0,"signals":null}}', '01a2fddd-5715-7471-9c0c-64945c45ab37', 'items', -7845791117651897129, false, '{"fromJava":true}', NULL, NULL, NULL, NULL, NULL, 'sleep', NULL);
INSERT INTO public.task VALUES ('01a2fddd-6305-7a04-a37c-7947311eec72', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 04:31:14.181856+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2027-01-10 04:31:14.55234+00', true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 7649795739364537331, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2fddd-634b-7aeb-b3eb-4e1f8fd3a02e', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2027-01-10 04:31:14.251216+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2027-01-10 04:31:14.55234+00', true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 5874227161290781725, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2fddd-5541-7815-bdfd-c5ce8d109007', 0, 1, 'released', '2027-01-10 04:31:11.57162+00', '2027-01-10 04:31:11.842988+00', 'NullPointerException', 'a bug of the old side', NULL, 'old');
INSERT INTO public.task_chunk VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', 'words', 1, 'c33ff370-a890-5cbc-9606-f9670fd62123', 0, '"before"', 108, NULL, NULL);
INSERT INTO public.task_content VALUES ('01a2fddd-5541-7815-bdfd-c5ce8d109007', '["held-rest-1"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', '["streamed-rest-1"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-5715-7471-9c0c-64945c45ab37', '["mapped-rest-1",1800]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-5b52-80c5-bd76-130a40320000', '[["mapped-rest-1",{"__warren_value__":1800,"types":"long"},"before"]]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-5b52-8e1e-90e9-d01930290000', '[["mapped-rest-1",{"__warren_value__":1800,"types":"long"},"after"]]', '{}');
INSERT INTO public.task_content VALUES ('ef708589-e332-53b5-9607-2f42aa80eef7', '[{"calls":[],"takes":false}]', '{"map_id":"01a2fddd-5a62-7aae-9c6e-090cf9bbe84b"}');
INSERT INTO public.task_content VALUES ('01a2fddd-5d3e-7aa0-bf75-cd994f584f8e', '["durable-rest-1",1800]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-5e77-7540-b21d-6dc703e59de7', '["keyed-rest-1",1800]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-5f4e-7e84-a695-d7369906f7bc', '["signalled-rest-1"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-5fe6-734e-ac9d-57459b09b75b', '["debounced-rest-2"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-6090-7952-bafd-cc77ad2710cb', '["once-rest-1"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-6305-7a04-a37c-7947311eec72', '["ordered-rest-1"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-634b-7aeb-b3eb-4e1f8fd3a02e', '["limited-rest-1"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-638e-7bc2-8b3f-fdf67b33f763', '["ordered-rest-2"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-63d6-7c1d-9a7e-0b3faab1d9c9', '["limited-rest-2"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-6416-7019-acbf-937866608a81', '["ordered-rest-3"]', '{}');
INSERT INTO public.task_content VALUES ('01a2fddd-6458-73b3-b01e-d8e01799893b', '["limited-rest-3"]', '{}');
INSERT INTO public.task_group VALUES ('01a2fddd-5a62-7aae-9c6e-090cf9bbe84b', 'site.item', 'tasks', 'RELEASED', 2, 1, '2027-01-10 04:31:12.238876+00');
INSERT INTO public.task_key VALUES ('d0c15ba1-d195-515d-85eb-20ba1a890ac0', '01a2fddd-5fe6-734e-ac9d-57459b09b75b', NULL);
INSERT INTO public.task_output VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', false, 'tag', '"streamed-rest-1"', 1, 17, '5ad675d8-c1a7-4ac5-8952-94bc9d22e592', 1);
INSERT INTO public.task_output VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', true, 'words', NULL, 1, 108, '5ad675d8-c1a7-4ac5-8952-94bc9d22e592', 2);
INSERT INTO public.task_step VALUES ('01a2fddd-5541-7815-bdfd-c5ce8d109007', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, '2027-01-10 04:31:11.711201+00', '2027-01-10 04:31:11.761578+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', 'value', 1, 'STEP', 'null', 4, NULL, NULL, NULL, '2027-01-10 04:31:11.665092+00', '2027-01-10 04:31:11.781116+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', 'before', 2, 'STEP', 'null', 4, NULL, NULL, NULL, '2027-01-10 04:31:11.824657+00', '2027-01-10 04:31:11.901505+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-568c-77e9-9d56-26ffa234c352', 'approval', 3, 'SIGNAL', NULL, 0, NULL, NULL, NULL, '2027-01-10 04:31:11.964716+00', NULL, NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5715-7471-9c0c-64945c45ab37', 'store', 1, 'STEP', '"01a2fddd-5a62-7aae-9c6e-090cf9bbe84b"', 38, NULL, NULL, NULL, '2027-01-10 04:31:11.968749+00', '2027-01-10 04:31:12.294717+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5715-7471-9c0c-64945c45ab37', 'items', 2, 'CHILD', NULL, 0, NULL, NULL, 'ef708589-e332-53b5-9607-2f42aa80eef7', '2027-01-10 04:31:12.325798+00', NULL, NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5d3e-7aa0-bf75-cd994f584f8e', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, '2027-01-10 04:31:12.763739+00', '2027-01-10 04:31:12.7694+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5d3e-7aa0-bf75-cd994f584f8e', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, '2027-01-10 04:31:12.79255+00', '2027-01-10 04:31:12.857393+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5d3e-7aa0-bf75-cd994f584f8e', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, '2027-01-10 04:31:12.890774+00', NULL, NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5e77-7540-b21d-6dc703e59de7', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, '2027-01-10 04:31:13.089973+00', '2027-01-10 04:31:13.097233+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5e77-7540-b21d-6dc703e59de7', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, '2027-01-10 04:31:13.124072+00', '2027-01-10 04:31:13.166405+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5e77-7540-b21d-6dc703e59de7', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, '2027-01-10 04:31:13.194103+00', NULL, NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5f4e-7e84-a695-d7369906f7bc', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, '2027-01-10 04:31:13.293971+00', '2027-01-10 04:31:13.30291+00', NULL, NULL, NULL, false);
INSERT INTO public.task_step VALUES ('01a2fddd-5f4e-7e84-a695-d7369906f7bc', 'approval', 2, 'SIGNAL', NULL, 0, NULL, NULL, NULL, '2027-01-10 04:31:13.330288+00', NULL, NULL, NULL, NULL, false);
INSERT INTO public.turn VALUES ('01a2fddd-6305-7a04-a37c-7947311eec72', '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 2, NULL, true, 0, '2027-01-10 04:31:14.194077+00');
INSERT INTO public.turn VALUES ('01a2fddd-638e-7bc2-8b3f-fdf67b33f763', '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 4, '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL, 0, NULL);
INSERT INTO public.turn VALUES ('01a2fddd-634b-7aeb-b3eb-4e1f8fd3a02e', 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 3, NULL, true, 0, '2027-01-10 04:31:14.356369+00');
INSERT INTO public.turn VALUES ('01a2fddd-63d6-7c1d-9a7e-0b3faab1d9c9', 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 5, 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL, 0, NULL);
INSERT INTO public.turn VALUES ('01a2fddd-6416-7019-acbf-937866608a81', '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 6, '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL, 0, NULL);
INSERT INTO public.turn_request VALUES (1, '01a2fddd-5fe6-734e-ac9d-57459b09b75b', 'TURN', '2027-01-10 05:01:13.382814+00', NULL);
INSERT INTO public.turn_request VALUES (7, '01a2fddd-6458-73b3-b01e-d8e01799893b', 'TURN', '1970-01-01 00:00:00+00', NULL);
SELECT pg_catalog.setval('public.turn_request_seq_seq', 7, true);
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
