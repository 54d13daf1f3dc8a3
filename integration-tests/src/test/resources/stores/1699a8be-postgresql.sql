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
CREATE TABLE public.idempotency (
    request_key character varying(600) NOT NULL,
    fingerprint character varying(64) NOT NULL,
    task_id uuid NOT NULL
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
    finished_at timestamp(6) with time zone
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
    retry_of uuid
)
WITH (autovacuum_vacuum_scale_factor='0.05', autovacuum_analyze_scale_factor='0.05');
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
);
CREATE TABLE public.task_group (
    id uuid NOT NULL,
    task character varying(300) NOT NULL,
    queue character varying(300) NOT NULL,
    stage character varying(10) NOT NULL,
    items integer NOT NULL,
    chunk_size integer NOT NULL,
    submitted_at timestamp(6) with time zone NOT NULL
);
CREATE TABLE public.task_label (
    name character varying(64) NOT NULL,
    label_value character varying(400) NOT NULL,
    task_id uuid NOT NULL
);
CREATE TABLE public.task_log (
    task_id uuid NOT NULL,
    generation integer NOT NULL,
    attempt integer NOT NULL,
    lines text NOT NULL,
    bytes bigint NOT NULL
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
INSERT INTO public.audit VALUES ('01a2afd6-ee9d-7215-91b3-2aceb7af2f51', '2026-12-26 00:53:48.31757+00', 'loopback', 'task.cancel', '01a2afd6-ed11-74be-8b01-067f757ed041', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2afd6-fae6-7759-a3ea-780fd9243ed6', '2026-12-26 00:53:51.462934+00', 'loopback', 'group.cancel', '01a2afd6-f89d-745e-8a42-f85c1999cb10', '', 1, 202);
INSERT INTO public.audit VALUES ('01a2afd7-0b95-7edf-a04c-eac84a62b401', '2026-12-26 00:53:55.733441+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201);
INSERT INTO public.audit VALUES ('01a2afd7-0dc7-7d92-8151-a5825b12dfc0', '2026-12-26 00:53:56.295544+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2afd7-0c06-7338-b151-4662729c55f9', 1, 202);
INSERT INTO public.audit VALUES ('01a2afd7-13b1-79ee-ac22-96472a7e3c07', '2026-12-26 00:53:57.809574+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200);
INSERT INTO public.audit VALUES ('01a2afd7-1634-73fe-8193-a810e67492a8', '2026-12-26 00:53:58.452055+00', 'loopback', 'error.ignore', '9b9d00703efce8a8', '', 1, 200);
INSERT INTO public.audit VALUES ('01a2afd7-191a-7cd0-8f28-1095a7f63b92', '2026-12-26 00:53:59.194002+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2afd7-168a-7e53-8608-0a8e7e6de7ff, filter: state:scheduled task:nothing', 0, 202);
INSERT INTO public.bulk_operation VALUES ('01a2afd7-168a-7e53-8608-0a8e7e6de7ff', 'CANCEL', 'state:scheduled task:nothing', '2026-12-26 00:53:58.53807+00', 100, 'loopback', 0, true, 'DONE', '2026-12-26 00:53:58.53807+00', 'ffffffff-ffff-ffff-ffff-ffffffffffff', '2026-12-26 00:53:59.154598+00', 0, '', NULL, '2026-12-26 00:53:59.083582+00', '2026-12-26 00:53:59.154598+00');
INSERT INTO public.error_group VALUES ('1fc2fd94d9884bfe', 'ItemsFailed', '? of ? items failed', '', 'OPEN', NULL, '2026-12-26 00:53:50.540518+00', '2026-12-26 00:53:50.540518+00');
INSERT INTO public.error_group VALUES ('9b9d00703efce8a8', 'IllegalStateException', 'order ? is missing', 'dev.warren.demo.DemoTasks.fail
java.lang.reflect.Method.invoke
dev.warren.worker.execute.TaskMethod.call
dev.warren.worker.execute.TaskRegistry.call
dev.warren.worker.execute.ThreadExecutor.call', 'IGNORED', NULL, '2026-12-26 00:53:44.292753+00', '2026-12-26 00:53:53.524292+00');
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, 'warren', '2026-12-26 00:52:04.69244', 165, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'indexes', 'SQL', 'V2__indexes.sql', -1721444077, 'warren', '2026-12-26 00:52:05.244977', 88, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, 'warren', '2026-12-26 00:52:05.457797', 42, true);
INSERT INTO public.flyway_schema_history VALUES (4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, 'warren', '2026-12-26 00:52:05.587988', 45, true);
INSERT INTO public.flyway_schema_history VALUES (5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1232792385, 'warren', '2026-12-26 00:52:05.722618', 32, true);
INSERT INTO public.flyway_schema_history VALUES (6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, 'warren', '2026-12-26 00:52:05.847246', 112, true);
INSERT INTO public.flyway_schema_history VALUES (7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', 750559994, 'warren', '2026-12-26 00:52:06.024871', 59, true);
INSERT INTO public.flyway_schema_history VALUES (8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, 'warren', '2026-12-26 00:52:06.162795', 67, true);
INSERT INTO public.flyway_schema_history VALUES (9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, 'warren', '2026-12-26 00:52:06.289881', 46, true);
INSERT INTO public.flyway_schema_history VALUES (10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, 'warren', '2026-12-26 00:52:06.377461', 53, true);
INSERT INTO public.flyway_schema_history VALUES (11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, 'warren', '2026-12-26 00:52:06.484011', 86, true);
INSERT INTO public.flyway_schema_history VALUES (12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1627277249, 'warren', '2026-12-26 00:52:06.643133', 24, true);
INSERT INTO public.flyway_schema_history VALUES (13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, 'warren', '2026-12-26 00:52:06.724561', 35, true);
INSERT INTO public.flyway_schema_history VALUES (14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, 'warren', '2026-12-26 00:52:06.806384', 58, true);
INSERT INTO public.flyway_schema_history VALUES (15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, 'warren', '2026-12-26 00:52:06.924755', 102, true);
INSERT INTO public.flyway_schema_history VALUES (16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', 711303019, 'warren', '2026-12-26 00:52:07.098067', 30, true);
INSERT INTO public.flyway_schema_history VALUES (17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, 'warren', '2026-12-26 00:52:07.191985', 74, true);
INSERT INTO public.flyway_schema_history VALUES (18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, 'warren', '2026-12-26 00:52:07.332086', 56, true);
INSERT INTO public.flyway_schema_history VALUES (19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, 'warren', '2026-12-26 00:52:07.461306', 62, true);
INSERT INTO public.flyway_schema_history VALUES (20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, 'warren', '2026-12-26 00:52:07.603202', 39, true);
INSERT INTO public.flyway_schema_history VALUES (21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, 'warren', '2026-12-26 00:52:07.727322', 40, true);
INSERT INTO public.flyway_schema_history VALUES (22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, 'warren', '2026-12-26 00:52:07.863566', 65, true);
INSERT INTO public.flyway_schema_history VALUES (23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, 'warren', '2026-12-26 00:52:08.000666', 15, true);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', '01a2afd6-d10a-7d42-abc8-1a644d5c0026');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', '01a2afd6-d801-7646-85be-b2891956443d');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', '01a2afd6-e162-721c-b274-0b4be493088c');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', '01a2afd6-e4e1-775a-a847-7e54852b125a');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', '01a2afd6-eace-7d06-bd61-f5c554e7c80d');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', '01a2afd6-ebb9-7bdf-8ff1-7e8b1be71812');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', '01a2afd6-ed11-74be-8b01-067f757ed041');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', '01a2afd6-f02b-7f74-93ab-b67810ac12a3');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', '01a2afd6-f4ad-7b21-900d-0087e061dcac');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', '01a2afd6-f89d-745e-8a42-f85c1999cb10');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', '01a2afd6-fb54-7758-872a-4a944e7fc75a');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', '01a2afd7-0472-7483-92d6-09264c897d30');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', '01a2afd7-318f-77cd-8109-25ef2d5f909a');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', '01a2afd7-33e9-7c8b-9e24-49282c14be12');
INSERT INTO public.producer_instance VALUES ('888d5351-24ca-497f-84c8-cfa415cb06ff', '0.1.0-SNAPSHOT', 'vm', '2026-12-26 00:52:22.262976+00', '2026-12-26 00:54:04.665506+00');
INSERT INTO public.queue_pause VALUES ('released-idle', true, 'upgrade', 'loopback', '2026-12-26 00:53:57.172036+00', NULL, 1798246437172, 1798246437172, '');
INSERT INTO public.schedule VALUES ('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"24h","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2025a', 'ACTIVE', NULL, '2028-02-29 01:00:00+00', '2028-02-29 01:00:00+00', NULL, 0, 0, '2026-12-26 00:53:54.345964+00', NULL, NULL, NULL, NULL, false, 1798246434345, '2026-12-26 00:53:54.345964+00', '2026-12-26 00:53:54.345964+00');
INSERT INTO public.schedule_run VALUES ('leap-day', '2026-12-26 00:53:55.846463+00', 'MANUAL', '2026-12-26 00:53:55.846463+00', 'MANUAL', NULL, '01a2afd7-0c06-7338-b151-4662729c55f9', 1, '2026-12-26 00:53:55.846463+00');
INSERT INTO public.store_identity VALUES (1, '998ceaea-5615-4514-86d2-80db9bc0f18a');
INSERT INTO public.task VALUES ('01a2afd6-d10a-7d42-abc8-1a644d5c0026', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:40.746994+00', '2026-12-26 00:53:41.317345+00', '2026-12-26 00:53:42.130342+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-d801-7646-85be-b2891956443d', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-26 00:53:42.529348+00', '2026-12-26 00:53:44.184002+00', '2026-12-26 00:53:44.292753+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:81)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:127)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 303, 1512, NULL, NULL, NULL, '01a2afd6-fd8d-7636-bd3c-a381f1024f62', '9b9d00703efce8a8', NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-e162-721c-b274-0b4be493088c', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:44.930722+00', '2026-12-26 00:53:45.000818+00', '2026-12-26 00:53:45.125009+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 18 is missing', 'java.lang.IllegalStateException: order 18 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:81)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:127)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 164, 1512, NULL, NULL, NULL, NULL, '9b9d00703efce8a8', NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-e4e1-775a-a847-7e54852b125a', 'text.word_count', 'released-busy', 'EXPIRED', NULL, '2026-12-26 00:53:46.767453+00', '2026-12-26 00:53:46.768453+00', NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:53:45.825373+00', NULL, '2026-12-26 00:53:46.951265+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-eace-7d06-bd61-f5c554e7c80d', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, '2026-12-27 00:53:47.342424+00', NULL, NULL, 0, 0, 0, '2026-12-27 00:53:47.342424+00', NULL, '2026-12-26 00:53:47.342795+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2026-12-27 00:53:47.342424+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-ebb9-7bdf-8ff1-7e8b1be71812', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:53:47.577972+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2026-12-26 00:53:47.76291+00', true, false, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-ed11-74be-8b01-067f757ed041', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:53:47.921954+00', NULL, '2026-12-26 00:53:48.183731+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-f02b-8e81-88d8-57765e5f0000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:48.715651+00', '2026-12-26 00:53:49.242615+00', '2026-12-26 00:53:49.285969+00', NULL, NULL, '01a2afd6-f02b-7f74-93ab-b67810ac12a3', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-f02b-8d2a-8c2f-52118f2f0000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:48.715651+00', '2026-12-26 00:53:49.251565+00', '2026-12-26 00:53:49.502177+00', NULL, NULL, '01a2afd6-f02b-7f74-93ab-b67810ac12a3', 0, 2, 2, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-f4ad-889e-822e-8e2fcb230000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:49.869946+00', '2026-12-26 00:53:50.187407+00', '2026-12-26 00:53:50.324074+00', NULL, NULL, '01a2afd6-f4ad-7b21-900d-0087e061dcac', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-f4ad-86a0-838f-afaf58dd0000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:49.869946+00', '2026-12-26 00:53:50.2089+00', '2026-12-26 00:53:50.540518+00', NULL, NULL, '01a2afd6-f4ad-7b21-900d-0087e061dcac', 0, 2, 2, 1, 0, false, NULL, NULL, true, false, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:68)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:34)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:86)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:63)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:127)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL, 8, 1883, NULL, NULL, NULL, NULL, '1fc2fd94d9884bfe', NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-f89d-89db-9bbf-c8281b4a0000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:53:50.87707+00', NULL, '2026-12-26 00:53:51.378398+00', NULL, NULL, '01a2afd6-f89d-745e-8a42-f85c1999cb10', 0, 2, 0, 0, 0, false, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-fb54-8db7-a16c-1bfd85d40000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:53:51.57237+00', NULL, NULL, NULL, NULL, '01a2afd6-fb54-7758-872a-4a944e7fc75a', 0, 2, 0, 0, 0, false, NULL, '2026-12-26 00:53:52.002227+00', true, false, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-fb54-80db-b612-1620a4610000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:53:51.57237+00', NULL, NULL, NULL, NULL, '01a2afd6-fb54-7758-872a-4a944e7fc75a', 2, 2, 0, 0, 0, false, '2026-12-26 00:54:16.254392+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-fb54-8b88-9085-a600d0f50000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:53:51.57237+00', NULL, NULL, NULL, NULL, '01a2afd6-fb54-7758-872a-4a944e7fc75a', 4, 1, 0, 0, 0, false, '2026-12-26 00:54:16.254392+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd7-0472-7483-92d6-09264c897d30', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:53.906907+00', '2026-12-26 00:53:54.064674+00', '2026-12-26 00:53:54.167829+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL);
INSERT INTO public.task VALUES ('01a2afd7-0c06-7338-b151-4662729c55f9', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:53:55.846463+00', '2026-12-26 00:53:56.296111+00', '2026-12-26 00:53:56.426072+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', '2026-12-26 00:53:55.846463+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd7-318f-77cd-8109-25ef2d5f909a', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:54:05.455637+00', '2026-12-26 00:54:05.52374+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-26 00:54:05.554109+00', true, false, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd7-33e9-7c8b-9e24-49282c14be12', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', '2026-12-26 00:54:06.057474+00', '2026-12-26 00:54:06.097148+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-26 00:54:07.54998+00', true, false, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afd6-fd8d-7636-bd3c-a381f1024f62', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-26 00:53:52.141999+00', '2026-12-26 00:53:53.428517+00', '2026-12-26 00:53:53.524292+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:81)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)
	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)
	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)
	at dev.warren.worker.slot.Revocations.run(Revocations.java:127)
	at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)
	at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)
	at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)
	at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)
	at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL, 303, 1512, NULL, NULL, NULL, NULL, '9b9d00703efce8a8', NULL, '01a2afd6-d801-7646-85be-b2891956443d');
INSERT INTO public.task_attempt VALUES ('01a2afd6-d801-7646-85be-b2891956443d', 0, 1, 'released', '2026-12-26 00:53:42.591436+00', '2026-12-26 00:53:42.718297+00', 'IllegalStateException', 'order 17 is missing');
INSERT INTO public.task_attempt VALUES ('01a2afd6-fd8d-7636-bd3c-a381f1024f62', 0, 1, 'released', '2026-12-26 00:53:52.196963+00', '2026-12-26 00:53:52.257991+00', 'IllegalStateException', 'order 17 is missing');
INSERT INTO public.task_attempt VALUES ('01a2afd7-33e9-7c8b-9e24-49282c14be12', 0, 1, 'released', '2026-12-26 00:54:06.097148+00', '2026-12-26 00:54:06.136127+00', 'IllegalStateException', 'tries again');
INSERT INTO public.task_content VALUES ('01a2afd6-d10a-7d42-abc8-1a644d5c0026', '["café ёж 🐇 it''s"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-d801-7646-85be-b2891956443d', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-e162-721c-b274-0b4be493088c', '["order 18 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-e4e1-775a-a847-7e54852b125a', '["too late"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-eace-7d06-bd61-f5c554e7c80d', '["tomorrow"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-ebb9-7bdf-8ff1-7e8b1be71812', '["on the broker"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-ed11-74be-8b01-067f757ed041', '["cancelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-f02b-8d2a-8c2f-52118f2f0000', '["a","a b"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-f02b-8e81-88d8-57765e5f0000', '["a b c"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-f4ad-86a0-838f-afaf58dd0000', '[0,-1]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-f4ad-889e-822e-8e2fcb230000', '[0]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-f89d-89db-9bbf-c8281b4a0000', '["never","ever"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-fb54-8db7-a16c-1bfd85d40000', '["waits","in the"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-fb54-80db-b612-1620a4610000', '["outbox","of the store"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-fb54-8b88-9085-a600d0f50000', '["too"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd6-fd8d-7636-bd3c-a381f1024f62', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd7-0472-7483-92d6-09264c897d30', '["labelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd7-0c06-7338-b151-4662729c55f9', '["2026-12-26T00:53:55.846463Z"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd7-318f-77cd-8109-25ef2d5f909a', '[15]', '{}');
INSERT INTO public.task_content VALUES ('01a2afd7-33e9-7c8b-9e24-49282c14be12', '["tries again"]', '{}');
INSERT INTO public.task_group VALUES ('01a2afd6-f02b-7f74-93ab-b67810ac12a3', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, '2026-12-26 00:53:48.715651+00');
INSERT INTO public.task_group VALUES ('01a2afd6-f4ad-7b21-900d-0087e061dcac', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, '2026-12-26 00:53:49.869946+00');
INSERT INTO public.task_group VALUES ('01a2afd6-f89d-745e-8a42-f85c1999cb10', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, '2026-12-26 00:53:50.87707+00');
INSERT INTO public.task_group VALUES ('01a2afd6-fb54-7758-872a-4a944e7fc75a', 'text.word_count', 'released-full', 'RELEASED', 5, 2, '2026-12-26 00:53:51.57237+00');
INSERT INTO public.task_label VALUES ('customer', '4711', '01a2afd7-0472-7483-92d6-09264c897d30');
INSERT INTO public.task_log VALUES ('01a2afd6-d801-7646-85be-b2891956443d', 0, 1, '[{"seq":1,"at":1798246422660,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2afd6-d801-7646-85be-b2891956443d', 0, 2, '[{"seq":1,"at":1798246424184,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2afd6-e162-721c-b274-0b4be493088c', 0, 1, '[{"seq":1,"at":1798246425030,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2afd6-fd8d-7636-bd3c-a381f1024f62', 0, 1, '[{"seq":1,"at":1798246432246,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2afd6-fd8d-7636-bd3c-a381f1024f62', 0, 2, '[{"seq":1,"at":1798246433454,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139);
INSERT INTO public.task_log VALUES ('01a2afd7-33e9-7c8b-9e24-49282c14be12', 0, 1, '[{"seq":1,"at":1798246446097,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);
INSERT INTO public.task_series VALUES (5, 1798246420, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '12:1', '', false);
INSERT INTO public.task_series VALUES (5, 1798246420, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246420, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246420, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '18:1', '19:1', false);
INSERT INTO public.task_series VALUES (5, 1798246420, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246425, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '11:1', '13:1', false);
INSERT INTO public.task_series VALUES (5, 1798246425, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246425, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246425, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '8:1 14:1', '19:2', false);
INSERT INTO public.task_series VALUES (5, 1798246425, 'released-busy', 'text.word_count', '', 'SUBMITTED', 4, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246425, 'released-idle', 'text.word_count', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '12:1', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '16:1', '17:1', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '2:1', '15:1', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '14:1', '17:1', false);
INSERT INTO public.task_series VALUES (5, 1798246430, 'released-idle', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246435, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '10:1', '18:1', false);
INSERT INTO public.task_series VALUES (5, 1798246435, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246445, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246445, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', false);
INSERT INTO public.task_series VALUES (5, 1798246445, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', false);
ALTER TABLE ONLY public.audit
    ADD CONSTRAINT audit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.bulk_operation
    ADD CONSTRAINT bulk_operation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.console_session
    ADD CONSTRAINT console_session_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.error_group
    ADD CONSTRAINT error_group_pkey PRIMARY KEY (fingerprint);
ALTER TABLE ONLY public.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (request_key);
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
ALTER TABLE ONLY public.task_attempt
    ADD CONSTRAINT task_attempt_pkey PRIMARY KEY (task_id, generation, attempt);
ALTER TABLE ONLY public.task_content
    ADD CONSTRAINT task_content_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.task_group
    ADD CONSTRAINT task_group_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.task_label
    ADD CONSTRAINT task_label_pkey PRIMARY KEY (name, label_value, task_id);
ALTER TABLE ONLY public.task_log
    ADD CONSTRAINT task_log_pkey PRIMARY KEY (task_id, generation, attempt);
ALTER TABLE ONLY public.task
    ADD CONSTRAINT task_pkey PRIMARY KEY (id);
CREATE INDEX audit_action ON public.audit USING btree (action, id);
CREATE INDEX audit_caller ON public.audit USING btree (caller, id);
CREATE INDEX console_session_expires ON public.console_session USING btree (expires_at);
CREATE INDEX error_group_last_seen ON public.error_group USING btree (last_seen, fingerprint);
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
CREATE INDEX idempotency_task ON public.idempotency USING btree (task_id);
CREATE INDEX observed_task_listed ON public.observed_task USING btree (state, submitted_at, id);
CREATE INDEX observed_task_root ON public.observed_task USING btree (root_id, submitted_at);
CREATE INDEX observed_task_submitted ON public.observed_task USING btree (submitted_at);
CREATE INDEX schedule_buffered ON public.schedule USING btree (id) WHERE (buffered > 0);
CREATE INDEX schedule_next_at ON public.schedule USING btree (next_at) WHERE ((status)::text = 'ACTIVE'::text);
CREATE INDEX schedule_run_fired_at ON public.schedule_run USING btree (fired_at);
CREATE INDEX task_error ON public.task USING btree (error_fingerprint, finished_at) WHERE (error_fingerprint IS NOT NULL);
CREATE INDEX task_finished_at ON public.task USING btree (finished_at) INCLUDE (content_bytes, result_bytes) WHERE (finished_at IS NOT NULL);
CREATE INDEX task_group_stage ON public.task_group USING btree (stage, id);
CREATE INDEX task_heard_at ON public.task USING btree (queue, heard_at) WHERE ((heard_at IS NOT NULL) AND (publish_at IS NULL));
CREATE INDEX task_label_task ON public.task_label USING btree (task_id);
CREATE INDEX task_listed ON public.task USING btree (state, submitted_at, id);
CREATE INDEX task_part ON public.task USING btree (group_id, first_item) WHERE (group_id IS NOT NULL);
CREATE INDEX task_publish_at ON public.task USING btree (publish_at) WHERE (publish_at IS NOT NULL);
CREATE INDEX task_retry_of ON public.task USING btree (retry_of) WHERE (retry_of IS NOT NULL);
CREATE INDEX task_schedule ON public.task USING btree (schedule_id, finished_at) WHERE (schedule_id IS NOT NULL);
CREATE INDEX task_series_bucket ON public.task_series USING btree (step, summed, bucket);
CREATE INDEX task_trace ON public.task USING btree (trace_parent) WHERE (trace_parent IS NOT NULL);
ALTER TABLE ONLY public.task_label
    ADD CONSTRAINT task_label_task_id_fkey FOREIGN KEY (task_id) REFERENCES public.task(id) ON DELETE CASCADE;
