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
    soft_time_limit_ms bigint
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
INSERT INTO public.flyway_schema_history VALUES (1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, 'warren', '2026-12-26 00:40:30.233091', 150, true);
INSERT INTO public.flyway_schema_history VALUES (2, '2', 'indexes', 'SQL', 'V2__indexes.sql', -1721444077, 'warren', '2026-12-26 00:40:30.659972', 72, true);
INSERT INTO public.flyway_schema_history VALUES (3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, 'warren', '2026-12-26 00:40:30.831335', 30, true);
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', '01a2afcb-0ddb-7d24-85d6-8be54f5daf45');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', '01a2afcb-1225-7174-b9bb-4f9cfadda55e');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', '01a2afcb-1751-702d-9124-f19504e9147c');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', '01a2afcb-19ff-7286-aa82-b9acd1ce6130');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', '01a2afcb-1f3e-7987-b55e-8bfaeb19bd42');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', '01a2afcb-1ff5-7336-8c34-7aee120cbd1a');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', '01a2afcb-20a1-7763-8275-d394a33420dd');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', '01a2afcb-21d5-745f-bc45-be763d255780');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', '01a2afcb-24f5-7643-84f6-fa76025b7e9d');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', '01a2afcb-26ca-718d-b7e3-69de9412f7fb');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', '01a2afcb-27a6-7df0-8785-47146bc5ccb6');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', '01a2afcb-2cb6-7ac4-8328-f7e4e5cbb731');
INSERT INTO public.idempotency VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', '01a2afcb-2e6d-7715-89a7-0aca3c7f96e1');
INSERT INTO public.store_identity VALUES (1, 'd17a2eb4-b311-46ec-b3fc-67b8b6e1602e');
INSERT INTO public.task VALUES ('01a2afcb-0ddb-7d24-85d6-8be54f5daf45', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', '2026-12-26 00:40:49.883139+00', '2026-12-26 00:40:50.198733+00', '2026-12-26 00:40:50.255573+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, NULL, NULL, NULL, '4', 40000);
INSERT INTO public.task VALUES ('01a2afcb-1225-7174-b9bb-4f9cfadda55e', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-26 00:40:50.981285+00', '2026-12-26 00:40:52.107385+00', '2026-12-26 00:40:52.112426+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.worker.app.DemoTasks.fail(DemoTasks.java:75)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)
	at dev.warren.worker.execute.ByRules.run(ByRules.java:77)
	at dev.warren.worker.delivery.Revocations.run(Revocations.java:110)
	at dev.warren.worker.delivery.Slots.execute(Slots.java:364)
	at dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)
	at dev.warren.worker.delivery.Slots.run(Slots.java:327)
	at dev.warren.worker.delivery.Slots.run(Slots.java:272)
	at dev.warren.worker.delivery.Slots.runNext(Slots.java:248)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-1751-702d-9124-f19504e9147c', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:40:52.305055+00', '2026-12-26 00:40:52.342896+00', '2026-12-26 00:40:52.370501+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 18 is missing', 'java.lang.IllegalStateException: order 18 is missing
	at dev.warren.worker.app.DemoTasks.fail(DemoTasks.java:75)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)
	at dev.warren.worker.execute.ByRules.run(ByRules.java:77)
	at dev.warren.worker.delivery.Revocations.run(Revocations.java:110)
	at dev.warren.worker.delivery.Slots.execute(Slots.java:364)
	at dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)
	at dev.warren.worker.delivery.Slots.run(Slots.java:327)
	at dev.warren.worker.delivery.Slots.run(Slots.java:272)
	at dev.warren.worker.delivery.Slots.runNext(Slots.java:248)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-19ff-7286-aa82-b9acd1ce6130', 'text.word_count', 'released-busy', 'EXPIRED', NULL, '2026-12-26 00:40:53.991005+00', '2026-12-26 00:40:53.992005+00', NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:40:52.99138+00', NULL, '2026-12-26 00:40:54.204317+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'expired', NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-1f3e-7987-b55e-8bfaeb19bd42', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, '2026-12-27 00:40:54.334141+00', NULL, NULL, 0, 0, 0, '2026-12-27 00:40:54.334141+00', NULL, '2026-12-26 00:40:54.334314+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, '2026-12-27 00:40:54.334141+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-1ff5-7336-8c34-7aee120cbd1a', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:40:54.5177+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, '2026-12-26 00:40:54.582961+00', true, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-20a1-7763-8275-d394a33420dd', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:40:54.689834+00', NULL, '2026-12-26 00:40:54.83311+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-2e6d-7715-89a7-0aca3c7f96e1', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', '2026-12-26 00:40:58.221592+00', '2026-12-26 00:40:58.254567+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-26 00:40:59.521299+00', true, false, 'IllegalStateException', 'tries again', NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-21d5-87f3-84c3-614b61e20000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:40:54.997794+00', '2026-12-26 00:40:55.314522+00', '2026-12-26 00:40:55.31963+00', NULL, NULL, '01a2afcb-21d5-745f-bc45-be763d255780', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":3}]', NULL);
INSERT INTO public.task VALUES ('01a2afcb-21d5-8fef-a66d-509032000000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:40:54.997794+00', '2026-12-26 00:40:55.294772+00', '2026-12-26 00:40:55.321811+00', NULL, NULL, '01a2afcb-21d5-745f-bc45-be763d255780', 0, 2, 2, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL);
INSERT INTO public.task VALUES ('01a2afcb-24f5-808f-8784-f270d5a00000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:40:55.797268+00', '2026-12-26 00:40:55.892183+00', '2026-12-26 00:40:55.90616+00', NULL, NULL, '01a2afcb-24f5-7643-84f6-fa76025b7e9d', 2, 1, 1, 0, 0, false, NULL, NULL, true, false, NULL, NULL, NULL, '[{"v":0.0}]', NULL);
INSERT INTO public.task VALUES ('01a2afcb-27a6-8cff-af32-bd45e63d0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:40:56.486263+00', NULL, NULL, NULL, NULL, '01a2afcb-27a6-7df0-8785-47146bc5ccb6', 0, 2, 0, 0, 0, false, NULL, '2026-12-26 00:40:56.601377+00', true, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-27a6-8011-9589-13a7ce7f0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:40:56.486263+00', NULL, NULL, NULL, NULL, '01a2afcb-27a6-7df0-8785-47146bc5ccb6', 2, 2, 0, 0, 0, false, '2026-12-26 00:41:02.599413+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-27a6-8319-a115-b8318be70000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:40:56.486263+00', NULL, NULL, NULL, NULL, '01a2afcb-27a6-7df0-8785-47146bc5ccb6', 4, 1, 0, 0, 0, false, '2026-12-26 00:41:02.599413+00', NULL, true, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-2cb6-7ac4-8328-f7e4e5cbb731', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:40:57.782714+00', '2026-12-26 00:40:57.815266+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '2026-12-26 00:40:57.827636+00', true, false, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-24f5-81a9-9c47-609364890000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', '2026-12-26 00:40:55.797268+00', '2026-12-26 00:40:55.886015+00', '2026-12-26 00:40:55.935324+00', NULL, NULL, '01a2afcb-24f5-7643-84f6-fa76025b7e9d', 0, 2, 2, 1, 0, false, NULL, NULL, true, false, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.worker.app.DemoTasks.requirePossible(DemoTasks.java:63)\n\tat dev.warren.worker.app.DemoTasks.sleep(DemoTasks.java:30)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:87)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:71)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)\n\tat dev.warren.worker.execute.ByRules.run(ByRules.java:77)\n\tat dev.warren.worker.delivery.Revocations.run(Revocations.java:110)\n\tat dev.warren.worker.delivery.Slots.execute(Slots.java:364)\n\tat dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)\n\tat dev.warren.worker.delivery.Slots.run(Slots.java:327)\n\tat dev.warren.worker.delivery.Slots.run(Slots.java:272)\n\tat dev.warren.worker.delivery.Slots.runNext(Slots.java:248)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL);
INSERT INTO public.task VALUES ('01a2afcb-26ca-8368-9aa6-38e064f30000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, '2026-12-26 00:40:56.266857+00', NULL, '2026-12-26 00:40:56.422075+00', NULL, NULL, '01a2afcb-26ca-718d-b7e3-69de9412f7fb', 0, 2, 0, 0, 0, false, NULL, NULL, true, false, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL);
INSERT INTO public.task VALUES ('01a2afcb-2833-7e58-a072-d91209fdd295', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', '2026-12-26 00:40:56.627153+00', '2026-12-26 00:40:57.669532+00', '2026-12-26 00:40:57.67904+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, true, false, 'IllegalStateException', 'order 17 is missing', 'java.lang.IllegalStateException: order 17 is missing
	at dev.warren.worker.app.DemoTasks.fail(DemoTasks.java:75)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)
	at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)
	at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)
	at java.base/java.lang.reflect.Method.invoke(Method.java:569)
	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)
	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)
	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)
	at dev.warren.worker.execute.ByRules.run(ByRules.java:77)
	at dev.warren.worker.delivery.Revocations.run(Revocations.java:110)
	at dev.warren.worker.delivery.Slots.execute(Slots.java:364)
	at dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)
	at dev.warren.worker.delivery.Slots.run(Slots.java:327)
	at dev.warren.worker.delivery.Slots.run(Slots.java:272)
	at dev.warren.worker.delivery.Slots.runNext(Slots.java:248)
	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)
	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)
	at java.base/java.lang.Thread.run(Thread.java:840)
', NULL, NULL);
INSERT INTO public.task_attempt VALUES ('01a2afcb-1225-7174-b9bb-4f9cfadda55e', 0, 1, 'released', '2026-12-26 00:40:51.009688+00', '2026-12-26 00:40:51.031056+00', 'IllegalStateException', 'order 17 is missing');
INSERT INTO public.task_attempt VALUES ('01a2afcb-2833-7e58-a072-d91209fdd295', 0, 1, 'released', '2026-12-26 00:40:56.655249+00', '2026-12-26 00:40:56.669273+00', 'IllegalStateException', 'order 17 is missing');
INSERT INTO public.task_attempt VALUES ('01a2afcb-2e6d-7715-89a7-0aca3c7f96e1', 0, 1, 'released', '2026-12-26 00:40:58.254567+00', '2026-12-26 00:40:58.265872+00', 'IllegalStateException', 'tries again');
INSERT INTO public.task_content VALUES ('01a2afcb-0ddb-7d24-85d6-8be54f5daf45', '["café ёж 🐇 it''s"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-1225-7174-b9bb-4f9cfadda55e', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-1751-702d-9124-f19504e9147c', '["order 18 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-19ff-7286-aa82-b9acd1ce6130', '["too late"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-1f3e-7987-b55e-8bfaeb19bd42', '["tomorrow"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-1ff5-7336-8c34-7aee120cbd1a', '["on the broker"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-20a1-7763-8275-d394a33420dd', '["cancelled"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-21d5-8fef-a66d-509032000000', '["a","a b"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-21d5-87f3-84c3-614b61e20000', '["a b c"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-24f5-81a9-9c47-609364890000', '[0,-1]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-24f5-808f-8784-f270d5a00000', '[0]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-26ca-8368-9aa6-38e064f30000', '["never","ever"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-27a6-8cff-af32-bd45e63d0000', '["waits","in the"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-27a6-8011-9589-13a7ce7f0000', '["outbox","of the store"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-27a6-8319-a115-b8318be70000', '["too"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-2833-7e58-a072-d91209fdd295', '["order 17 is missing"]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-2cb6-7ac4-8328-f7e4e5cbb731', '[15]', '{}');
INSERT INTO public.task_content VALUES ('01a2afcb-2e6d-7715-89a7-0aca3c7f96e1', '["tries again"]', '{}');
INSERT INTO public.task_group VALUES ('01a2afcb-21d5-745f-bc45-be763d255780', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, '2026-12-26 00:40:54.997794+00');
INSERT INTO public.task_group VALUES ('01a2afcb-24f5-7643-84f6-fa76025b7e9d', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, '2026-12-26 00:40:55.797268+00');
INSERT INTO public.task_group VALUES ('01a2afcb-26ca-718d-b7e3-69de9412f7fb', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, '2026-12-26 00:40:56.266857+00');
INSERT INTO public.task_group VALUES ('01a2afcb-27a6-7df0-8785-47146bc5ccb6', 'text.word_count', 'released-full', 'RELEASED', 5, 2, '2026-12-26 00:40:56.486263+00');
ALTER TABLE ONLY public.flyway_schema_history
    ADD CONSTRAINT flyway_schema_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY public.idempotency
    ADD CONSTRAINT idempotency_pkey PRIMARY KEY (request_key);
ALTER TABLE ONLY public.store_identity
    ADD CONSTRAINT store_identity_pkey PRIMARY KEY (one);
ALTER TABLE ONLY public.task_attempt
    ADD CONSTRAINT task_attempt_pkey PRIMARY KEY (task_id, generation, attempt);
ALTER TABLE ONLY public.task_content
    ADD CONSTRAINT task_content_pkey PRIMARY KEY (task_id);
ALTER TABLE ONLY public.task_group
    ADD CONSTRAINT task_group_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.task
    ADD CONSTRAINT task_pkey PRIMARY KEY (id);
CREATE INDEX flyway_schema_history_s_idx ON public.flyway_schema_history USING btree (success);
CREATE INDEX idempotency_task ON public.idempotency USING btree (task_id);
CREATE INDEX task_finished_at ON public.task USING btree (finished_at) WHERE (finished_at IS NOT NULL);
CREATE INDEX task_group_stage ON public.task_group USING btree (stage, id);
CREATE INDEX task_heard_at ON public.task USING btree (queue, heard_at) WHERE ((heard_at IS NOT NULL) AND (publish_at IS NULL));
CREATE INDEX task_part ON public.task USING btree (group_id, first_item) WHERE (group_id IS NOT NULL);
CREATE INDEX task_publish_at ON public.task USING btree (publish_at) WHERE (publish_at IS NOT NULL);
CREATE INDEX task_state ON public.task USING btree (state, id);
