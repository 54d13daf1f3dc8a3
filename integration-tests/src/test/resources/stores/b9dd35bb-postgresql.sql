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
    parent_step character varying(400)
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
    error_message text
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
    signal_value text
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
    ended_at timestamp(6) with time zone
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
INSERT INTO public.audit VALUES ('01a2b410-a2bf-76df-b925-31824390e46b', '2026-12-26 20:35:18.847775+00', 'loopback', 'task.cancel', '01a2b410-a123-7f0c-8e72-47730348703e', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2b410-ab6b-7aa0-acc1-9b096602dd1f', '2026-12-26 20:35:21.067821+00', 'loopback', 'group.cancel', '01a2b410-aa65-71f5-a594-c65fdc37fcd2', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2b410-b646-71cb-9caa-a289ea90eecd', '2026-12-26 20:35:23.846629+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201);
INSERT INTO public.audit VALUES ('01a2b410-b709-7050-9030-29ff870cafe8', '2026-12-26 20:35:24.041798+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2b410-b66a-7489-a66b-f31ee621d700', 1, 202);
INSERT INTO public.audit VALUES ('01a2b410-ba05-7d54-b49a-bf40d594eec0', '2026-12-26 20:35:24.805433+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200);
INSERT INTO public.audit VALUES ('01a2b410-bc12-74c9-a8c5-deefd1ddec52', '2026-12-26 20:35:25.330369+00', 'loopback', 'error.ignore', '55aa8f004ab2309e', '', 1, 200);
INSERT INTO public.audit VALUES ('01a2b410-be31-7677-b894-f7a8dd2b9c03', '2026-12-26 20:35:25.873136+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2b410-bc54-71fa-a8b0-20493673aefd, filter: state:scheduled task:nothing', 0, 202);
INSERT INTO public.bulk_operation VALUES ('01a2b410-bc54-71fa-a8b0-20493673aefd', 'CANCEL', 'state:scheduled task:nothing', '2026-12-26 20:35:25.39685+00', 100, 'loopback', 0, true, 'DONE', '2026-12-26 20:35:25.39685+00', 'ffffffff-ffff-ffff-ffff-ffffffffffff', '2026-12-26 20:35:25.843257+00', 0, '', NULL, '2026-12-26 20:35:25.779127+00', '2026-12-26 20:35:25.843257+00');
INSERT INTO public.error_group VALUES ('1fc2fd94d9884bfe', 'ItemsFailed', '? of ? items failed', '', 'OPEN', NULL, '2026-12-26 20:35:20.423009+00', '2026-12-26 20:35:20.423009+00');
INSERT INTO public.error_group VALUES ('55aa8f004ab2309e', 'IllegalStateException', 'order ? is missing', 'dev.warren.demo.DemoTasks.fail
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.invoke
dev.warren.worker.execute.TaskMethod.call
dev.warren.worker.execute.EncodedTask.call', 'IGNORED', NULL, '2026-12-26 20:35:15.839771+00', '2026-12-26 20:35:22.681485+00');
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, 'warren', '2026-12-26 20:34:32.782554', 116, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'indexes', 'SQL', 'V2__indexes.sql', -1721444077, 'warren', '2026-12-26 20:34:33.332189', 51, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, 'warren', '2026-12-26 20:34:33.602391', 39, true);
INSERT INTO public.flyway_schema_history VALUES (4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, 'warren', '2026-12-26 20:34:33.7081', 23, true);
INSERT INTO public.flyway_schema_history VALUES (5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1232792385, 'warren', '2026-12-26 20:34:33.814422', 34, true);
INSERT INTO public.flyway_schema_history VALUES (6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, 'warren', '2026-12-26 20:34:33.931115', 61, true);
INSERT INTO public.flyway_schema_history VALUES (7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', 750559994, 'warren', '2026-12-26 20:34:34.099619', 60, true);
INSERT INTO public.flyway_schema_history VALUES (8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, 'warren', '2026-12-26 20:34:34.26067', 56, true);
INSERT INTO public.flyway_schema_history VALUES (9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, 'warren', '2026-12-26 20:34:34.378626', 21, true);
INSERT INTO public.flyway_schema_history VALUES (10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, 'warren', '2026-12-26 20:34:34.487344', 17, true);
INSERT INTO public.flyway_schema_history VALUES (11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, 'warren', '2026-12-26 20:34:34.54357', 81, true);
INSERT INTO public.flyway_schema_history VALUES (12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1627277249, 'warren', '2026-12-26 20:34:34.672236', 29, true);
INSERT INTO public.flyway_schema_history VALUES (13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, 'warren', '2026-12-26 20:34:34.764366', 44, true);
INSERT INTO public.flyway_schema_history VALUES (14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, 'warren', '2026-12-26 20:34:34.860053', 49, true);
INSERT INTO public.flyway_schema_history VALUES (15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, 'warren', '2026-12-26 20:34:34.975249', 33, true);
INSERT INTO public.flyway_schema_history VALUES (16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', 711303019, 'warren', '2026-12-26 20:34:35.066771', 33, true);
INSERT INTO public.flyway_schema_history VALUES (17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, 'warren', '2026-12-26 20:34:35.143747', 60, true);
INSERT INTO public.flyway_schema_history VALUES (18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, 'warren', '2026-12-26 20:34:35.268178', 24, true);
INSERT INTO public.flyway_schema_history VALUES (19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, 'warren', '2026-12-26 20:34:35.346009', 36, true);
INSERT INTO public.flyway_schema_history VALUES (20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, 'warren', '2026-12-26 20:34:35.4237', 25, true);
INSERT INTO public.flyway_schema_history VALUES (21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, 'warren', '2026-12-26 20:34:35.510209', 18, true);
INSERT INTO public.flyway_schema_history VALUES (22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, 'warren', '2026-12-26 20:34:35.574871', 25, true);
INSERT INTO public.flyway_schema_history VALUES (23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, 'warren', '2026-12-26 20:34:35.645168', 21, true);
INSERT INTO public.flyway_schema_history VALUES (24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.store.jdbc.V22__sizes_and_error_groups', NULL, 'warren', '2026-12-26 20:34:35.729885', 453, true);
INSERT INTO public.flyway_schema_history VALUES (25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, 'warren', '2026-12-26 20:34:36.21446', 11, true);
INSERT INTO public.flyway_schema_history VALUES (26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, 'warren', '2026-12-26 20:34:36.260419', 28, true);
INSERT INTO public.flyway_schema_history VALUES (27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, 'warren', '2026-12-26 20:34:36.327172', 43, true);
INSERT INTO public.flyway_schema_history VALUES (28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', 1295260942, 'warren', '2026-12-26 20:34:36.416921', 21, true);
INSERT INTO public.flyway_schema_history VALUES (29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, 'warren', '2026-12-26 20:34:36.472842', 24, true);
INSERT INTO public.flyway_schema_history VALUES (30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, 'warren', '2026-12-26 20:34:36.525068', 236, true);
INSERT INTO public.flyway_schema_history VALUES (31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, 'warren', '2026-12-26 20:34:36.828114', 50, true);
INSERT INTO public.flyway_schema_history VALUES (32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, 'warren', '2026-12-26 20:34:36.93086', 39, true);
INSERT INTO public.flyway_schema_history VALUES (33, '30.1', 'vacuum', 'SQL', 'V30_1__vacuum.sql', 1861436492, 'warren', '2026-12-26 20:34:37.004605', 24, true);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', '01a2b410-8bdb-7f89-afe5-2fa5ca87344e');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', '01a2b410-903c-7ab2-a7a0-b912210a2efb');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', '01a2b410-9803-7412-8c09-61d7d20013f7');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', '01a2b410-9a72-720e-8bca-66fadabdbdc0');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', '01a2b410-9f67-74d4-b3c5-8c72a1a20523');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', '01a2b410-a004-7c4b-96e7-50b5c7fd6e03');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', '01a2b410-a123-7f0c-8e72-47730348703e');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', '01a2b410-a387-70b3-9d62-cf8a6d0a5642');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', '01a2b410-a7b8-7f4a-a10f-f05982374d71');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', '01a2b410-aa65-71f5-a594-c65fdc37fcd2');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', '01a2b410-ab98-7dfe-bec6-74c6b8b833da');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', '01a2b410-b340-7bed-b83d-35fe9489ce2f');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', '01a2b410-d686-77c2-95f1-e274bfef61c0');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', '01a2b410-d71e-7e26-8adc-a539a28b978d');
INSERT INTO public.producer_instance VALUES ('43de915b-963d-4420-bd48-c070913de76e', '0.1.0-SNAPSHOT', 'vm', '2026-12-26 20:34:45.281219+00', '2026-12-26 20:35:35.548572+00');
INSERT INTO public.queue_pause VALUES ('released-idle', true, 'upgrade', 'loopback', '2026-12-26 20:35:24.521893+00', NULL, 1798317324521, 1798317324521, '');
INSERT INTO public.schedule VALUES ('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"24h","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2025a.1', 'ACTIVE', NULL, '2028-02-29 01:00:00+00', '2028-02-29 01:00:00+00', NULL, 0, 0, '2026-12-26 20:35:23.266446+00', NULL, NULL, NULL, NULL, false, 1798317323266, '2026-12-26 20:35:23.266446+00', '2026-12-26 20:35:23.266446+00');
INSERT INTO public.schedule_run VALUES ('leap-day', '2026-12-26 20:35:23.88228+00', 'MANUAL', '2026-12-26 20:35:23.88228+00', 'MANUAL', NULL, '01a2b410-b66a-7489-a66b-f31ee621d700', 1, '2026-12-26 20:35:23.88228+00');
INSERT INTO public.store_identity VALUES (1, 'b7955de4-d2b4-49dc-82a9-d0f32c3fc93c');
INSERT INTO public.task VALUES ('01a2b410-8bdb-7f89-afe5-2fa5ca87344e', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:12.987171+00', '2026-12-26 20:35:13.319229+00', '2026-12-26 20:35:13.80978+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-9803-7412-8c09-61d7d20013f7', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:16.099309+00', '2026-12-26 20:35:16.148406+00', '2026-12-26 20:35:16.240694+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 18 is missing', 'java.lang.IllegalStateException: order 18 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:102)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:127)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 164, 1715, NULL, NULL, NULL, NULL, '55aa8f004ab2309e', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-9a72-720e-8bca-66fadabdbdc0', 'text.word_count', 'released-busy', 'EXPIRED', NULL, '2026-12-26 20:35:17.710262+00', '2026-12-26 20:35:17.711262+00', NULL, 0, 0, 0, NULL, NULL, '2026-12-26 20:35:16.722346+00', NULL, '2026-12-26 20:35:17.795119+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-9f67-74d4-b3c5-8c72a1a20523', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, '2026-12-27 20:35:17.985691+00', NULL, NULL, 0, 0, 0, '2026-12-27 20:35:17.985691+00', NULL, '2026-12-26 20:35:17.991122+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2026-12-27 20:35:17.985691+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-a004-7c4b-96e7-50b5c7fd6e03', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 20:35:18.148004+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2026-12-26 20:35:18.343464+00', true, false, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-a123-7f0c-8e72-47730348703e', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 20:35:18.43526+00', NULL, '2026-12-26 20:35:18.639307+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-a387-8108-bce7-de38ece10000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:19.047084+00', '2026-12-26 20:35:19.386517+00', '2026-12-26 20:35:19.477284+00', NULL, NULL, '01a2b410-a387-70b3-9d62-cf8a6d0a5642', 0, 2, 2, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-a387-82b8-9406-54ffa5260000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:19.047084+00', '2026-12-26 20:35:19.420487+00', '2026-12-26 20:35:19.585389+00', NULL, NULL, '01a2b410-a387-70b3-9d62-cf8a6d0a5642', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-a7b8-8e06-a91b-da57c7a00000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:20.120266+00', '2026-12-26 20:35:20.287074+00', '2026-12-26 20:35:20.390834+00', NULL, NULL, '01a2b410-a7b8-7f4a-a10f-f05982374d71', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-a7b8-88ad-ac62-791efcf50000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:20.120266+00', '2026-12-26 20:35:20.301404+00', '2026-12-26 20:35:20.423009+00', NULL, NULL, '01a2b410-a7b8-7f4a-a10f-f05982374d71', 0, 2, 2, 1, 0, false, NULL, NULL, true, false, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:89)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:35)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:89)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:65)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:127)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL, 8, 2091, NULL, NULL, NULL, NULL, '1fc2fd94d9884bfe', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-aa65-83b0-a56f-1719730f0000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 20:35:20.805388+00', NULL, '2026-12-26 20:35:21.015979+00', NULL, NULL, '01a2b410-aa65-71f5-a594-c65fdc37fcd2', 0, 2, 0, 0, 0, false, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-ab98-88e9-8cf2-1878b9ff0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 20:35:21.112002+00', NULL, NULL, NULL, NULL, '01a2b410-ab98-7dfe-bec6-74c6b8b833da', 0, 2, 0, 0, 0, false, NULL, '2026-12-26 20:35:21.508615+00', true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-ab98-8bac-9133-d7dc22ed0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 20:35:21.112002+00', NULL, NULL, NULL, NULL, '01a2b410-ab98-7dfe-bec6-74c6b8b833da', 2, 2, 0, 0, 0, false, '2026-12-26 20:35:38.723057+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-ab98-8078-969b-d5a93abd0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 20:35:21.112002+00', NULL, NULL, NULL, NULL, '01a2b410-ab98-7dfe-bec6-74c6b8b833da', 4, 1, 0, 0, 0, false, '2026-12-26 20:35:38.72312+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-903c-7ab2-a7a0-b912210a2efb', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-26 20:35:14.10879+00', '2026-12-26 20:35:15.777856+00', '2026-12-26 20:35:15.839771+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:102)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:127)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 303, 1715, NULL, NULL, NULL, '01a2b410-acda-74f7-afea-b17704683d8a', '55aa8f004ab2309e', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-b340-7bed-b83d-35fe9489ce2f', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:23.07257+00', '2026-12-26 20:35:23.147221+00', '2026-12-26 20:35:23.199618+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-b66a-7489-a66b-f31ee621d700', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:23.88228+00', '2026-12-26 20:35:24.065508+00', '2026-12-26 20:35:24.079931+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', '2026-12-26 20:35:23.88228+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-d686-77c2-95f1-e274bfef61c0', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 20:35:32.102423+00', '2026-12-26 20:35:32.144386+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-26 20:35:32.160082+00', true, false, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-d71e-7e26-8adc-a539a28b978d', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', '2026-12-26 20:35:32.254289+00', '2026-12-26 20:35:32.339456+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-26 20:35:33.52706+00', true, false, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2b410-acda-74f7-afea-b17704683d8a', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-26 20:35:21.43488+00', '2026-12-26 20:35:22.609526+00', '2026-12-26 20:35:22.681485+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:102)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)
	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:127)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 303, 1715, NULL, NULL, NULL, NULL, '55aa8f004ab2309e', NULL, '01a2b410-903c-7ab2-a7a0-b912210a2efb', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2b410-903c-7ab2-a7a0-b912210a2efb', 0, 1, 'released', '2026-12-26 20:35:14.15381+00', '2026-12-26 20:35:14.278442+00', 'IllegalStateException', 'order 17 is missing');
INSERT INTO public.task_attempt VALUES ('01a2b410-acda-74f7-afea-b17704683d8a', 0, 1, 'released', '2026-12-26 20:35:21.468793+00', '2026-12-26 20:35:21.489826+00', 'IllegalStateException', 'order 17 is missing');
INSERT INTO public.task_attempt VALUES ('01a2b410-d71e-7e26-8adc-a539a28b978d', 0, 1, 'released', '2026-12-26 20:35:32.339456+00', '2026-12-26 20:35:32.365463+00', 'IllegalStateException', 'tries again');
INSERT INTO public.task_content VALUES ('01a2b410-8bdb-7f89-afe5-2fa5ca87344e', '["café ёж 🐇 it''s"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-903c-7ab2-a7a0-b912210a2efb', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-9803-7412-8c09-61d7d20013f7', '["order 18 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-9a72-720e-8bca-66fadabdbdc0', '["too late"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-9f67-74d4-b3c5-8c72a1a20523', '["tomorrow"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-a004-7c4b-96e7-50b5c7fd6e03', '["on the broker"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-a123-7f0c-8e72-47730348703e', '["cancelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-a387-8108-bce7-de38ece10000', '["a","a b"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-a387-82b8-9406-54ffa5260000', '["a b c"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-a7b8-88ad-ac62-791efcf50000', '[0,-1]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-a7b8-8e06-a91b-da57c7a00000', '[0]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-aa65-83b0-a56f-1719730f0000', '["never","ever"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-ab98-88e9-8cf2-1878b9ff0000', '["waits","in the"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-ab98-8bac-9133-d7dc22ed0000', '["outbox","of the store"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-ab98-8078-969b-d5a93abd0000', '["too"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-acda-74f7-afea-b17704683d8a', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-b340-7bed-b83d-35fe9489ce2f', '["labelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-b66a-7489-a66b-f31ee621d700', '["2026-12-26T20:35:23.882280Z"]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-d686-77c2-95f1-e274bfef61c0', '[15]', '{}');
INSERT INTO public.task_content VALUES ('01a2b410-d71e-7e26-8adc-a539a28b978d', '["tries again"]', '{}');
INSERT INTO public.task_group VALUES ('01a2b410-a387-70b3-9d62-cf8a6d0a5642', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, '2026-12-26 20:35:19.047084+00');
INSERT INTO public.task_group VALUES ('01a2b410-a7b8-7f4a-a10f-f05982374d71', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, '2026-12-26 20:35:20.120266+00');
INSERT INTO public.task_group VALUES ('01a2b410-aa65-71f5-a594-c65fdc37fcd2', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, '2026-12-26 20:35:20.805388+00');
INSERT INTO public.task_group VALUES ('01a2b410-ab98-7dfe-bec6-74c6b8b833da', 'text.word_count', 'released-full', 'RELEASED', 5, 2, '2026-12-26 20:35:21.112002+00');
INSERT INTO public.task_label VALUES ('customer', '4711', '01a2b410-b340-7bed-b83d-35fe9489ce2f');
INSERT INTO public.task_log VALUES ('01a2b410-903c-7ab2-a7a0-b912210a2efb', 0, 1, '[{"seq":1,"at":1798317314207,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2b410-903c-7ab2-a7a0-b912210a2efb', 0, 2, '[{"seq":1,"at":1798317315778,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2b410-9803-7412-8c09-61d7d20013f7', 0, 1, '[{"seq":1,"at":1798317316156,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2b410-acda-74f7-afea-b17704683d8a', 0, 1, '[{"seq":1,"at":1798317321469,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2b410-acda-74f7-afea-b17704683d8a', 0, 2, '[{"seq":1,"at":1798317322610,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2b410-d71e-7e26-8adc-a539a28b978d', 0, 1, '[{"seq":1,"at":1798317332341,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);
INSERT INTO public.task_series VALUES (5, 1798317310, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '18:1', '17:1', false);
INSERT INTO public.task_series VALUES (5, 1798317310, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317310, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317310, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317315, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317315, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '10:1 11:1', '12:1', false);
INSERT INTO public.task_series VALUES (5, 1798317315, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '0:1 9:1', '17:1 18:1', false);
INSERT INTO public.task_series VALUES (5, 1798317315, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317315, 'released-busy', 'text.word_count', '', 'SUBMITTED', 4, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317315, 'released-idle', 'text.word_count', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317315, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '2:1', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '12:1', '16:1', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '4:1 7:1', '13:1 16:1', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-idle', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '11:1', '15:1', false);
INSERT INTO public.task_series VALUES (5, 1798317320, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317330, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317330, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798317330, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
SELECT pg_catalog.setval('public.turn_request_seq_seq', 1, false);
ALTER TABLE ONLY public.admission_lock
    ADD CONSTRAINT admission_lock_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.bulk_operation
    ADD CONSTRAINT bulk_operation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.console_session
    ADD CONSTRAINT console_session_pkey PRIMARY KEY (id);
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
CREATE INDEX task_reply_at ON public.task USING btree (reply_at) WHERE ((reply_at IS NOT NULL) AND (finished_at IS NOT NULL));
CREATE INDEX task_retry_of ON public.task USING btree (retry_of) WHERE (retry_of IS NOT NULL);
CREATE INDEX task_schedule ON public.task USING btree (schedule_id, finished_at) WHERE (schedule_id IS NOT NULL);
CREATE INDEX task_series_bucket ON public.task_series USING btree (step, summed, bucket);
CREATE INDEX task_trace ON public.task USING btree (trace_parent) WHERE (trace_parent IS NOT NULL);
CREATE INDEX turn_admitted ON public.turn USING btree (admitted);
CREATE INDEX turn_request_due ON public.turn_request USING btree (due_at, seq);
CREATE INDEX turn_waiting ON public.turn USING btree (waits_in, turn_rank, seq);
ALTER TABLE ONLY public.task_label
    ADD CONSTRAINT task_label_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
ALTER TABLE ONLY public.task_recipient
    ADD CONSTRAINT task_recipient_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
