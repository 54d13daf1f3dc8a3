CREATE CACHED TABLE "public"."flyway_schema_history"(
    "installed_rank" INTEGER NOT NULL,
    "version" CHARACTER VARYING(50),
    "description" CHARACTER VARYING(200) NOT NULL,
    "type" CHARACTER VARYING(20) NOT NULL,
    "script" CHARACTER VARYING(1000) NOT NULL,
    "checksum" INTEGER,
    "installed_by" CHARACTER VARYING(100) NOT NULL,
    "installed_on" TIMESTAMP DEFAULT CURRENT_TIMESTAMP NOT NULL,
    "execution_time" INTEGER NOT NULL,
    "success" BOOLEAN NOT NULL
);
ALTER TABLE "public"."flyway_schema_history" ADD CONSTRAINT "public"."flyway_schema_history_pk" PRIMARY KEY("installed_rank");
INSERT INTO "public"."flyway_schema_history" VALUES
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2027-01-10 04:30:22.421202', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2027-01-10 04:30:22.523477', 32, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2027-01-10 04:30:22.548925', 10, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2027-01-10 04:30:22.602598', 43, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2027-01-10 04:30:22.670189', 56, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2027-01-10 04:30:22.686332', 6, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2027-01-10 04:30:22.774', 74, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2027-01-10 04:30:22.793089', 9, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2027-01-10 04:30:22.808935', 5, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2027-01-10 04:30:22.842021', 24, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2027-01-10 04:30:22.879987', 28, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2027-01-10 04:30:22.915955', 26, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2027-01-10 04:30:22.924993', 2, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2027-01-10 04:30:22.936106', 4, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2027-01-10 04:30:22.950573', 6, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2027-01-10 04:30:23.007745', 48, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2027-01-10 04:30:23.023774', 6, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2027-01-10 04:30:23.043973', 8, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2027-01-10 04:30:23.058456', 4, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2027-01-10 04:30:23.077447', 7, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2027-01-10 04:30:23.091341', 4, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2027-01-10 04:30:23.106024', 4, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2027-01-10 04:30:23.132574', 16, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2027-01-10 04:30:23.151032', 9, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2027-01-10 04:30:23.227173', 68, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2027-01-10 04:30:23.240788', 3, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2027-01-10 04:30:23.264637', 16, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2027-01-10 04:30:23.327921', 54, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2027-01-10 04:30:23.338317', 3, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2027-01-10 04:30:23.383427', 38, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2027-01-10 04:30:23.453842', 58, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2027-01-10 04:30:23.55387', 92, TRUE),
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2027-01-10 04:30:23.563283', 3, TRUE);
INSERT INTO "public"."flyway_schema_history" VALUES
(33, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, '', TIMESTAMP '2027-01-10 04:30:23.639124', 69, TRUE),
(34, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, '', TIMESTAMP '2027-01-10 04:30:23.649646', 3, TRUE),
(35, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, '', TIMESTAMP '2027-01-10 04:30:23.798338', 139, TRUE),
(36, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -483123283, '', TIMESTAMP '2027-01-10 04:30:23.80864', 2, TRUE),
(37, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, '', TIMESTAMP '2027-01-10 04:30:23.826274', 8, TRUE),
(38, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, '', TIMESTAMP '2027-01-10 04:30:23.835397', 3, TRUE),
(39, '36', 'application of schedules', 'SQL', 'V36__application_of_schedules.sql', 366545345, '', TIMESTAMP '2027-01-10 04:30:23.854381', 12, TRUE),
(40, '37', 'items apart', 'SQL', 'V37__items_apart.sql', 939823896, '', TIMESTAMP '2027-01-10 04:30:23.888512', 26, TRUE),
(41, '38', 'hashes of named keys', 'JDBC', 'dev.warren.engine.schema.V38__hashes_of_named_keys', NULL, '', TIMESTAMP '2027-01-10 04:30:23.901413', 7, TRUE),
(42, '39', 'review of stopped keys', 'SQL', 'V39__review_of_stopped_keys.sql', 1098535062, '', TIMESTAMP '2027-01-10 04:30:23.923265', 14, TRUE),
(43, '40', 'context of idempotency keys', 'SQL', 'V40__context_of_idempotency_keys.sql', -1522351128, '', TIMESTAMP '2027-01-10 04:30:23.940479', 9, TRUE),
(44, '41', 'waits tries and undo steps', 'SQL', 'V41__waits_tries_and_undo_steps.sql', 1857776335, '', TIMESTAMP '2027-01-10 04:30:23.998497', 49, TRUE),
(45, '42', 'steps without suffixes', 'JDBC', 'dev.warren.engine.schema.V42__steps_without_suffixes', NULL, '', TIMESTAMP '2027-01-10 04:30:24.010303', 4, TRUE),
(46, '43', 'values from java', 'SQL', 'V43__values_from_java.sql', 1015056454, '', TIMESTAMP '2027-01-10 04:30:24.049505', 29, TRUE),
(47, '44', 'item errors', 'SQL', 'V44__item_errors.sql', -695030055, '', TIMESTAMP '2027-01-10 04:30:24.06712', 8, TRUE),
(48, '45', 'errors of stored chunks', 'JDBC', 'dev.warren.engine.schema.V45__errors_of_stored_chunks', NULL, '', TIMESTAMP '2027-01-10 04:30:24.081237', 7, TRUE),
(49, '46', 'winners and strict code', 'JDBC', 'dev.warren.engine.schema.V46__winners_and_strict_code', NULL, '', TIMESTAMP '2027-01-10 04:30:24.095928', 7, TRUE),
(50, '47', 'instance leases', 'SQL', 'V47__instance_leases.sql', -855657468, '', TIMESTAMP '2027-01-10 04:30:24.14141', 35, TRUE),
(51, '47.1', 'claim indexes', 'SQL', 'V47_1__claim_indexes.sql', 1564756573, '', TIMESTAMP '2027-01-10 04:30:24.190767', 39, TRUE),
(52, '48', 'application of the store', 'SQL', 'V48__application_of_the_store.sql', 425072652, '', TIMESTAMP '2027-01-10 04:30:24.224088', 23, TRUE),
(53, '49', 'adaptive limits', 'SQL', 'V49__adaptive_limits.sql', -1361445492, '', TIMESTAMP '2027-01-10 04:30:24.286088', 51, TRUE);
CREATE INDEX "public"."flyway_schema_history_s_idx" ON "public"."flyway_schema_history"("success" NULLS FIRST);
CREATE CACHED TABLE "public"."schedule"(
    "id" CHARACTER VARYING(200) NOT NULL,
    "task" CHARACTER VARYING(300) NOT NULL,
    "definition" CHARACTER VARYING NOT NULL,
    "time_zone_data" CHARACTER VARYING(20) NOT NULL,
    "status" CHARACTER VARYING(10) NOT NULL,
    "note" CHARACTER VARYING,
    "next_tick" TIMESTAMP(6) WITH TIME ZONE,
    "next_at" TIMESTAMP(6) WITH TIME ZONE,
    "last_tick" TIMESTAMP(6) WITH TIME ZONE,
    "fired" INTEGER NOT NULL,
    "buffered" INTEGER NOT NULL,
    "active_since" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "held_since" TIMESTAMP(6) WITH TIME ZONE,
    "declared" CHARACTER VARYING,
    "build" TIMESTAMP(6) WITH TIME ZONE,
    "declared_at" TIMESTAMP(6) WITH TIME ZONE,
    "binding" BOOLEAN NOT NULL,
    "version" BIGINT NOT NULL,
    "created_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "updated_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "application" CHARACTER VARYING,
    "from_java" BOOLEAN
);
ALTER TABLE "public"."schedule" ADD CONSTRAINT "public"."CONSTRAINT_D" PRIMARY KEY("id");
CREATE INDEX "public"."schedule_next_at" ON "public"."schedule"("status" NULLS FIRST, "next_at" NULLS FIRST);
CREATE INDEX "public"."schedule_buffered" ON "public"."schedule"("buffered" NULLS FIRST);
CREATE CACHED TABLE "public"."bulk_operation"(
    "id" UUID NOT NULL,
    "action" CHARACTER VARYING(10) NOT NULL,
    "task_filter" CHARACTER VARYING(1024) NOT NULL,
    "as_of" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "rate" INTEGER NOT NULL,
    "caller" CHARACTER VARYING(300) NOT NULL,
    "matches" BIGINT NOT NULL,
    "is_exact" BOOLEAN NOT NULL,
    "state" CHARACTER VARYING(10) NOT NULL,
    "next_submitted_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "next_id" UUID NOT NULL,
    "due_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "done" BIGINT NOT NULL,
    "skipped" CHARACTER VARYING NOT NULL,
    "error" CHARACTER VARYING,
    "started_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "ended_at" TIMESTAMP(6) WITH TIME ZONE,
    "resume_from" CHARACTER VARYING(400)
);
ALTER TABLE "public"."bulk_operation" ADD CONSTRAINT "public"."CONSTRAINT_F" PRIMARY KEY("id");
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");
INSERT INTO "public"."task_content" VALUES
(UUID '01a2fddc-b534-7def-9ecf-9c26a3f616ea', '["held-rest-1"]', '{}'),
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', '["streamed-rest-1"]', '{}'),
(UUID '01a2fddc-b67b-7914-9013-f7648083e652', '["mapped-rest-1",1800]', '{}'),
(UUID '01a2fddc-bb74-85fc-b801-51ce02e60000', '[["mapped-rest-1",{"__warren_value__":1800,"types":"long"},"before"]]', '{}'),
(UUID '01a2fddc-bb74-8a3a-b216-dc804dfe0000', '[["mapped-rest-1",{"__warren_value__":1800,"types":"long"},"after"]]', '{}'),
(UUID 'a5778f2d-f574-583b-b227-8fe4fd637d89', '[{"calls":[],"takes":false}]', '{"map_id":"01a2fddc-ba31-7cda-8322-3e9225d91d30"}'),
(UUID '01a2fddc-be7b-70aa-9552-9d3e01a3e1ba', '["durable-rest-1",1800]', '{}'),
(UUID '01a2fddc-bfba-765d-a5af-e4d35e955637', '["keyed-rest-1",1800]', '{}'),
(UUID '01a2fddc-c074-7256-b275-49c72567a4b3', '["signalled-rest-1"]', '{}'),
(UUID '01a2fddc-c11d-7636-a8c3-633c2499c773', '["debounced-rest-2"]', '{}'),
(UUID '01a2fddc-c1aa-75e2-8c5a-128e815781b1', '["once-rest-1"]', '{}'),
(UUID '01a2fddc-c40c-7c34-9930-641988b11ee8', '["ordered-rest-1"]', '{}'),
(UUID '01a2fddc-c43c-7d7b-a8b4-f3f71953b46e', '["limited-rest-1"]', '{}'),
(UUID '01a2fddc-c47e-7e91-ab41-98fcb014aadc', '["ordered-rest-2"]', '{}'),
(UUID '01a2fddc-c4a6-7b24-99d5-19ca9a1fccaf', '["limited-rest-2"]', '{}'),
(UUID '01a2fddc-c4da-790c-96e1-d70666b0f699', '["ordered-rest-3"]', '{}'),
(UUID '01a2fddc-c505-7439-a29c-cb1b9df7995e', '["limited-rest-3"]', '{}');
CREATE CACHED TABLE "public"."task_attempt"(
    "task_id" UUID NOT NULL,
    "generation" INTEGER NOT NULL,
    "attempt" INTEGER NOT NULL,
    "worker" CHARACTER VARYING(300),
    "started_at" TIMESTAMP(6) WITH TIME ZONE,
    "ended_at" TIMESTAMP(6) WITH TIME ZONE,
    "error_type" CHARACTER VARYING(300),
    "error_message" CHARACTER VARYING,
    "application" CHARACTER VARYING(400),
    "app_version" CHARACTER VARYING(400)
);
ALTER TABLE "public"."task_attempt" ADD CONSTRAINT "public"."CONSTRAINT_1" PRIMARY KEY("task_id", "generation", "attempt");
INSERT INTO "public"."task_attempt" VALUES
(UUID '01a2fddc-b534-7def-9ecf-9c26a3f616ea', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.453086+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.769208+00', 'NullPointerException', 'a bug of the old side', NULL, 'old');
CREATE CACHED TABLE "public"."task_group"(
    "id" UUID NOT NULL,
    "task" CHARACTER VARYING(300) NOT NULL,
    "queue" CHARACTER VARYING(300) NOT NULL,
    "stage" CHARACTER VARYING(10) NOT NULL,
    "items" INTEGER NOT NULL,
    "chunk_size" INTEGER NOT NULL,
    "submitted_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."task_group" ADD CONSTRAINT "public"."CONSTRAINT_4" PRIMARY KEY("id");
INSERT INTO "public"."task_group" VALUES
(UUID '01a2fddc-ba31-7cda-8322-3e9225d91d30', 'site.item', 'tasks', 'RELEASED', 2, 1, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.355435+00');
CREATE INDEX "public"."task_group_stage" ON "public"."task_group"("stage" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."task_group_age" ON "public"."task_group"("stage" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);
CREATE CACHED TABLE "public"."task"(
    "id" UUID NOT NULL,
    "task" CHARACTER VARYING(300) NOT NULL,
    "queue" CHARACTER VARYING(300) NOT NULL,
    "state" CHARACTER VARYING(10) NOT NULL,
    "priority" INTEGER,
    "eta" TIMESTAMP(6) WITH TIME ZONE,
    "expires" TIMESTAMP(6) WITH TIME ZONE,
    "time_limit_ms" BIGINT,
    "max_retries" INTEGER NOT NULL,
    "attempts" INTEGER NOT NULL,
    "retries" INTEGER NOT NULL,
    "due_at" TIMESTAMP(6) WITH TIME ZONE,
    "worker" CHARACTER VARYING(300),
    "submitted_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "started_at" TIMESTAMP(6) WITH TIME ZONE,
    "finished_at" TIMESTAMP(6) WITH TIME ZONE,
    "progress_current" BIGINT,
    "progress_total" BIGINT,
    "group_id" UUID,
    "first_item" INTEGER,
    "items" INTEGER,
    "done" INTEGER,
    "failed" INTEGER,
    "generation" INTEGER,
    "star" BOOLEAN,
    "publish_at" TIMESTAMP(6) WITH TIME ZONE,
    "heard_at" TIMESTAMP(6) WITH TIME ZONE,
    "accepted" BOOLEAN NOT NULL,
    "cancel_requested" BOOLEAN NOT NULL,
    "error_type" CHARACTER VARYING(300),
    "error_message" CHARACTER VARYING,
    "error_trace" CHARACTER VARYING,
    "result" CHARACTER VARYING,
    "soft_time_limit_ms" BIGINT,
    "content_bytes" BIGINT DEFAULT 4 NOT NULL,
    "result_bytes" BIGINT DEFAULT 0 NOT NULL,
    "schedule_id" CHARACTER VARYING(200),
    "scheduled_for" TIMESTAMP(6) WITH TIME ZONE,
    "trace_parent" CHARACTER VARYING(55),
    "retried_as" UUID,
    "error_fingerprint" CHARACTER VARYING(16),
    "labels" CHARACTER VARYING,
    "retry_of" UUID,
    "headers" CHARACTER VARYING,
    "reply_at" TIMESTAMP(6) WITH TIME ZONE,
    "on_failure" CHARACTER VARYING,
    "flow" CHARACTER VARYING,
    "dispatch" INTEGER,
    "run_state" CHARACTER VARYING,
    "parent_id" UUID,
    "parent_step" CHARACTER VARYING(400),
    "life" BIGINT,
    "stepless" BOOLEAN,
    "more_options" CHARACTER VARYING,
    "durable_state" CHARACTER VARYING,
    "application" CHARACTER VARYING(400),
    "app_version" CHARACTER VARYING(400),
    "repair_since" TIMESTAMP(6) WITH TIME ZONE,
    "items_apart" BOOLEAN,
    "wait_reason" CHARACTER VARYING(10),
    "owner" BIGINT,
    "due_rank" INTEGER GENERATED ALWAYS AS (CASE WHEN "publish_at" IS NULL THEN NULL WHEN "task" = 'warren.workflow' THEN -1 WHEN "task" = 'warren.undo' THEN -1 WHEN "task" = 'warren.signal' THEN -1 WHEN "priority" > 0 THEN "priority" END)
);
ALTER TABLE "public"."task" ADD CONSTRAINT "public"."CONSTRAINT_3" PRIMARY KEY("id");
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fddc-b534-7def-9ecf-9c26a3f616ea', 'site.held', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:29.684983+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.453086+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'NullPointerException', 'a bug of the old side', U&'java.lang.NullPointerException: a bug of the old side\000a\0009at dev.warren.it.upgrade.HalfDoneTasks.held(HalfDoneTasks.java:44)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\000a\0009at dev.warren.worker.execute.DurableMethod.call(DurableMethod.java:37)\000a\0009at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:38)\000a\0009at dev.warren.worker.execute.InterceptedTask.lambda$call$0(InterceptedTask.java:23)\000a\0009at dev.warren.it.upgrade.SiteTasks.around(SiteTasks.java:98)\000a\0009at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:19)\000a\0009at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\000a\0009at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\000a\0009at dev.warren.worker.slot.Slots.execute(Slots.java:204)\000a\0009at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\000a\0009at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\000a\0009at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\000a\0009at dev.warren.worker.step.StepLine.during(StepLine.java:70)\000a\0009at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\000a\0009at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)\000a\0009at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\000a\0009at dev.warren.worker.slot.Slots.hold(Slots.java:141)\000a\0009at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\000a\0009at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\000a\0009at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\000a\0009at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\000a\0009at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\000a\0009at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 17, 3384, NULL, NULL, NULL, NULL, 'fc9767f4ab2a8208', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":null,"open":-1,"signals":null}}', NULL, NULL, -1713814049059835095, FALSE, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":["1273273b347de358"],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.819786+00', FALSE, 'repair', NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', 'site.streamed', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:29.941247+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:29.971549+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 146, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, 8374215128942118583, FALSE, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'signal', NULL),
(UUID '01a2fddc-b67b-7914-9013-f7648083e652', 'site.mapped', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.011432+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.824724+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 24, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":"BA==","open":1,"signals":null}}', NULL, NULL, 7671368411900162137, FALSE, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'children', NULL),
(UUID '01a2fddc-bb74-85fc-b801-51ce02e60000', 'site.item', 'tasks', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.284467+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.497778+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.544892+00', NULL, NULL, UUID '01a2fddc-ba31-7cda-8322-3e9225d91d30', 0, 1, 1, 0, 0, TRUE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":"before"}]', NULL, 71, 16, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8920017729327053745, NULL, '{"fromJava":true}', NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fddc-bb74-8a3a-b216-dc804dfe0000', 'site.item', 'tasks', 'RETRYING', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:31.609589+00', 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.284467+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.54933+00', NULL, NULL, NULL, UUID '01a2fddc-ba31-7cda-8322-3e9225d91d30', 1, 1, 0, 0, 0, TRUE, TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:31.609589+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.611734+00', TRUE, FALSE, 'Snooze', 'for 30m', NULL, NULL, NULL, 70, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, -6462843397903739115, TRUE, '{"fromJava":true}', NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID 'a5778f2d-f574-583b-b227-8fe4fd637d89', 'warren.workflow', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.888596+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.647909+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.888596+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 77, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 8, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"map_id","signal":null,"children":null,"open":0,"signals":null}}', UUID '01a2fddc-b67b-7914-9013-f7648083e652', 'items', -6767598229581950545, FALSE, '{"fromJava":true}', NULL, NULL, NULL, NULL, NULL, 'sleep', NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fddc-be7b-70aa-9552-9d3e01a3e1ba', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:32.311551+00', 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.059276+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.072875+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:32.311551+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 25, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, 2722125085972878867, FALSE, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'sleep', NULL),
(UUID '01a2fddc-bfba-765d-a5af-e4d35e955637', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:32.529071+00', 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.37847+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.392611+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:32.529071+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 23, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, 7431425654419127607, FALSE, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'sleep', NULL),
(UUID '01a2fddc-c074-7256-b275-49c72567a4b3', 'site.approval', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.564792+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.572719+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, 5899058664393074467, FALSE, NULL, '{"code":{"build":"1273273b347de358","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'signal', NULL),
(UUID '01a2fddc-c11d-7636-a8c3-633c2499c773', 'site.turn', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:32.73386+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.73386+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":[],"unique":null,"debounce":{"key":"debounced-rest","quiet":"PT30M","longest":"PT30M"}}', NULL, NULL, NULL, NULL, 4100192039132910197, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fddc-c1aa-75e2-8c5a-128e815781b1', 'site.once', 'tasks', 'STARTED', NULL, NULL, NULL, NULL, 1, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.874227+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.883441+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.891611+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 17, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '{"turn":0,"owner":"a2063677-9566-4b2e-b8c4-c481ff9a3b0f","losses":0,"forgiven":0,"waits":null}', NULL, NULL, -3831021818999617565, TRUE, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fddc-c40c-7c34-9930-641988b11ee8', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.484122+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.680986+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 6311015046276384857, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fddc-c43c-7d7b-a8b4-f3f71953b46e', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.532703+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:37.596242+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 8991896112185481099, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fddc-c47e-7e91-ab41-98fcb014aadc', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.598829+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 1166267444177939317, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fddc-c4a6-7b24-99d5-19ca9a1fccaf', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.638853+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -4978140630925355373, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fddc-c4da-790c-96e1-d70666b0f699', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.690606+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -2441601217976725793, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fddc-c505-7439-a29c-cb1b9df7995e', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.733482+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -8309100918740874057, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
CREATE INDEX "public"."task_publish_at" ON "public"."task"("publish_at" NULLS FIRST);
CREATE INDEX "public"."task_part" ON "public"."task"("group_id" NULLS FIRST, "first_item" NULLS FIRST);
CREATE INDEX "public"."task_heard_at" ON "public"."task"("queue" NULLS FIRST, "heard_at" NULLS FIRST);
CREATE INDEX "public"."task_finished_at" ON "public"."task"("finished_at" NULLS FIRST, "content_bytes" NULLS FIRST, "result_bytes" NULLS FIRST);
CREATE INDEX "public"."task_schedule" ON "public"."task"("schedule_id" NULLS FIRST, "finished_at" NULLS FIRST);
CREATE INDEX "public"."task_listed" ON "public"."task"("state" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."task_error" ON "public"."task"("error_fingerprint" NULLS FIRST, "finished_at" NULLS FIRST);
CREATE INDEX "public"."task_retry_of" ON "public"."task"("retry_of" NULLS FIRST);
CREATE INDEX "public"."task_trace" ON "public"."task"("trace_parent" NULLS FIRST);
CREATE INDEX "public"."task_reply_at" ON "public"."task"("reply_at" NULLS FIRST);
CREATE INDEX "public"."task_repair" ON "public"."task"("repair_since" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."task_due_rank" ON "public"."task"("due_rank" NULLS FIRST);
CREATE CACHED TABLE "public"."gate"(
    "gate_key" CHARACTER VARYING(510) NOT NULL,
    "limit_name" CHARACTER VARYING(100) NOT NULL,
    "open_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "unstarted" INTEGER NOT NULL,
    "full_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "adaptive" CHARACTER VARYING
);
ALTER TABLE "public"."gate" ADD CONSTRAINT "public"."CONSTRAINT_30" PRIMARY KEY("gate_key", "limit_name");
CREATE CACHED TABLE "public"."schedule_run"(
    "schedule_id" CHARACTER VARYING(200) NOT NULL,
    "tick" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "kind" CHARACTER VARYING(10) NOT NULL,
    "fired_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "outcome" CHARACTER VARYING(10) NOT NULL,
    "reason" CHARACTER VARYING(20),
    "task_id" UUID,
    "ticks" INTEGER,
    "last_tick" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."schedule_run" ADD CONSTRAINT "public"."CONSTRAINT_45" PRIMARY KEY("schedule_id", "tick", "kind");
CREATE INDEX "public"."schedule_run_fired_at" ON "public"."schedule_run"("fired_at" NULLS FIRST);
CREATE INDEX "public"."schedule_run_waiting" ON "public"."schedule_run"("outcome" NULLS FIRST, "kind" NULLS FIRST, "schedule_id" NULLS FIRST);
CREATE CACHED TABLE "public"."error_group"(
    "fingerprint" CHARACTER VARYING(16) NOT NULL,
    "error_type" CHARACTER VARYING(300) NOT NULL,
    "error_message" CHARACTER VARYING(200) NOT NULL,
    "frames" CHARACTER VARYING NOT NULL,
    "status" CHARACTER VARYING(10) NOT NULL,
    "ignored_until" TIMESTAMP(6) WITH TIME ZONE,
    "first_seen" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "last_seen" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."error_group" ADD CONSTRAINT "public"."CONSTRAINT_C" PRIMARY KEY("fingerprint");
INSERT INTO "public"."error_group" VALUES
('fc9767f4ab2a8208', 'NullPointerException', 'a bug of the old side', U&'dev.warren.it.upgrade.HalfDoneTasks.held\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.819786+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.819786+00');
CREATE INDEX "public"."error_group_last_seen" ON "public"."error_group"("last_seen" NULLS FIRST, "fingerprint" NULLS FIRST);
CREATE CACHED TABLE "public"."item_error"(
    "task_id" UUID NOT NULL,
    "fingerprint" CHARACTER VARYING(16) NOT NULL,
    "items" INTEGER NOT NULL,
    "error_message" CHARACTER VARYING NOT NULL,
    "finished_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."item_error" ADD CONSTRAINT "public"."CONSTRAINT_8AE" PRIMARY KEY("task_id", "fingerprint");
CREATE INDEX "public"."item_error_fingerprint" ON "public"."item_error"("fingerprint" NULLS FIRST, "finished_at" NULLS FIRST);
CREATE CACHED TABLE "public"."task_label"(
    "name" CHARACTER VARYING(64) NOT NULL,
    "label_value" CHARACTER VARYING(400) NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4DD" PRIMARY KEY("name", "label_value", "task_id");
CREATE INDEX "public"."task_label_task" ON "public"."task_label"("task_id" NULLS FIRST);
CREATE CACHED TABLE "public"."audit"(
    "id" UUID NOT NULL,
    "changed_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "caller" CHARACTER VARYING(500) NOT NULL,
    "action" CHARACTER VARYING(50) NOT NULL,
    "subject" CHARACTER VARYING(500) NOT NULL,
    "parameters" CHARACTER VARYING(500) NOT NULL,
    "changed" BIGINT NOT NULL,
    "status" INTEGER NOT NULL
);
ALTER TABLE "public"."audit" ADD CONSTRAINT "public"."CONSTRAINT_5" PRIMARY KEY("id");
CREATE INDEX "public"."audit_caller" ON "public"."audit"("caller" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."audit_action" ON "public"."audit"("action" NULLS FIRST, "id" NULLS FIRST);
CREATE CACHED TABLE "public"."queue_pause"(
    "queue" CHARACTER VARYING(300) NOT NULL,
    "paused" BOOLEAN NOT NULL,
    "reason" CHARACTER VARYING(200),
    "caller" CHARACTER VARYING(300),
    "since" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "until_at" TIMESTAMP(6) WITH TIME ZONE,
    "version" BIGINT NOT NULL,
    "announced_version" BIGINT NOT NULL,
    "celery_workers" CHARACTER VARYING NOT NULL
);
ALTER TABLE "public"."queue_pause" ADD CONSTRAINT "public"."CONSTRAINT_DE" PRIMARY KEY("queue");
CREATE CACHED TABLE "public"."intake_mark"(
    "id" UUID NOT NULL,
    "passed_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."intake_mark" ADD CONSTRAINT "public"."CONSTRAINT_62" PRIMARY KEY("id");
CREATE CACHED TABLE "public"."engine_lease"(
    "id" INTEGER NOT NULL,
    "holder" CHARACTER VARYING(100) NOT NULL,
    "host" CHARACTER VARYING(255),
    "held_until" TIMESTAMP(6) WITH TIME ZONE,
    "left_behind" CHARACTER VARYING(10),
    "cancels" BIGINT NOT NULL
);
ALTER TABLE "public"."engine_lease" ADD CONSTRAINT "public"."CONSTRAINT_46" PRIMARY KEY("id");
INSERT INTO "public"."engine_lease" VALUES
(1, 'rabbitmq/3', 'vm (pid 22891)', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:46.167982+00', NULL, 0);
CREATE CACHED TABLE "public"."task_recipient"(
    "task_id" UUID NOT NULL,
    "reply_to" CHARACTER VARYING(600) NOT NULL,
    "correlation_id" CHARACTER VARYING(600) NOT NULL,
    "python_error" CHARACTER VARYING
);
ALTER TABLE "public"."task_recipient" ADD CONSTRAINT "public"."CONSTRAINT_40A" PRIMARY KEY("task_id", "correlation_id");
CREATE CACHED TABLE "public"."task_log"(
    "task_id" UUID NOT NULL,
    "generation" INTEGER NOT NULL,
    "attempt" INTEGER NOT NULL,
    "lines" CHARACTER VARYING NOT NULL,
    "bytes" BIGINT NOT NULL
);
ALTER TABLE "public"."task_log" ADD CONSTRAINT "public"."CONSTRAINT_E" PRIMARY KEY("task_id", "generation", "attempt");
CREATE CACHED TABLE "public"."console_session"(
    "id" CHARACTER VARYING(64) NOT NULL,
    "caller" CHARACTER VARYING(500) NOT NULL,
    "key_hash" CHARACTER VARYING(64),
    "scopes" CHARACTER VARYING(200) NOT NULL,
    "expires_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."console_session" ADD CONSTRAINT "public"."CONSTRAINT_C0" PRIMARY KEY("id");
CREATE INDEX "public"."console_session_expires" ON "public"."console_session"("expires_at" NULLS FIRST);
CREATE CACHED TABLE "public"."idempotency"(
    "request_key" CHARACTER VARYING(600) NOT NULL,
    "fingerprint" CHARACTER VARYING(64) NOT NULL,
    "task_id" UUID NOT NULL,
    "context" CHARACTER VARYING(64)
);
ALTER TABLE "public"."idempotency" ADD CONSTRAINT "public"."CONSTRAINT_2" PRIMARY KEY("request_key");
INSERT INTO "public"."idempotency" VALUES
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 keyed-rest-1', '623acd89b47e46847b33c5688d56b581512e8ee96925d8b4bd402322430238ab', UUID '01a2fddc-bfba-765d-a5af-e4d35e955637', NULL);
CREATE INDEX "public"."idempotency_task" ON "public"."idempotency"("task_id" NULLS FIRST);
CREATE CACHED TABLE "public"."task_output"(
    "task_id" UUID NOT NULL,
    "is_stream" BOOLEAN NOT NULL,
    "name" CHARACTER VARYING(64) NOT NULL,
    "output_value" CHARACTER VARYING,
    "last_offset" BIGINT NOT NULL,
    "bytes" BIGINT NOT NULL,
    "run_id" UUID,
    "run_request" INTEGER NOT NULL
);
ALTER TABLE "public"."task_output" ADD CONSTRAINT "public"."CONSTRAINT_72D" PRIMARY KEY("task_id", "is_stream", "name");
INSERT INTO "public"."task_output" VALUES
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', FALSE, 'tag', '"streamed-rest-1"', 1, 17, UUID '31dd44a3-ad60-490d-b378-8f87d430d35a', 1),
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', TRUE, 'words', NULL, 1, 108, UUID '31dd44a3-ad60-490d-b378-8f87d430d35a', 2);
CREATE CACHED TABLE "public"."task_step"(
    "task_id" UUID NOT NULL,
    "name" CHARACTER VARYING(400) NOT NULL,
    "step_number" INTEGER NOT NULL,
    "kind" CHARACTER VARYING(10) NOT NULL,
    "step_value" CHARACTER VARYING,
    "bytes" INTEGER NOT NULL,
    "error_type" CHARACTER VARYING(600),
    "error_message" CHARACTER VARYING,
    "child_id" UUID,
    "started_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "ended_at" TIMESTAMP(6) WITH TIME ZONE,
    "loose" BOOLEAN,
    "try_number" INTEGER,
    "undo_of" CHARACTER VARYING(400),
    "from_java" BOOLEAN
);
ALTER TABLE "public"."task_step" ADD CONSTRAINT "public"."CONSTRAINT_A" PRIMARY KEY("task_id", "name");
INSERT INTO "public"."task_step" VALUES
(UUID '01a2fddc-b534-7def-9ecf-9c26a3f616ea', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.595095+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.637663+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', 'value', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.562953+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.668822+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', 'before', 2, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.737528+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.832+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', 'approval', 3, 'SIGNAL', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.950389+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-b67b-7914-9013-f7648083e652', 'store', 1, 'STEP', '"01a2fddc-ba31-7cda-8322-3e9225d91d30"', 38, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:30.96094+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.506933+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-b67b-7914-9013-f7648083e652', 'items', 2, 'CHILD', NULL, 0, NULL, NULL, UUID 'a5778f2d-f574-583b-b227-8fe4fd637d89', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:31.647909+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-be7b-70aa-9552-9d3e01a3e1ba', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.137883+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.145123+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-be7b-70aa-9552-9d3e01a3e1ba', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.17672+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.282898+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-be7b-70aa-9552-9d3e01a3e1ba', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.311551+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-bfba-765d-a5af-e4d35e955637', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.454021+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.459097+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-bfba-765d-a5af-e4d35e955637', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.479819+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.513093+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-bfba-765d-a5af-e4d35e955637', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.529071+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-c074-7256-b275-49c72567a4b3', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.637461+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.650721+00', NULL, NULL, NULL, FALSE),
(UUID '01a2fddc-c074-7256-b275-49c72567a4b3', 'approval', 2, 'SIGNAL', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:32.682053+00', NULL, NULL, NULL, NULL, FALSE);
CREATE CACHED TABLE "public"."producer_instance"(
    "id" UUID NOT NULL,
    "version" CHARACTER VARYING(100) NOT NULL,
    "host" CHARACTER VARYING(300) NOT NULL,
    "started_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "seen_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."producer_instance" ADD CONSTRAINT "public"."CONSTRAINT_9" PRIMARY KEY("id");
INSERT INTO "public"."producer_instance" VALUES
(UUID 'fa58ad88-c8fe-4df2-8a88-a8dd85f4b8fa', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:25.47027+00', TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:25.470774+00');
CREATE CACHED TABLE "public"."known_queue"(
    "name" CHARACTER VARYING(600) NOT NULL,
    "heard_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."known_queue" ADD CONSTRAINT "public"."CONSTRAINT_29" PRIMARY KEY("name");
CREATE CACHED TABLE "public"."observed_task"(
    "id" UUID NOT NULL,
    "task" CHARACTER VARYING(300),
    "queue" CHARACTER VARYING(300),
    "args" CHARACTER VARYING,
    "kwargs" CHARACTER VARYING,
    "root_id" UUID,
    "parent_id" UUID,
    "due_at" TIMESTAMP(6) WITH TIME ZONE,
    "state" CHARACTER VARYING(10) NOT NULL,
    "state_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "state_clock" BIGINT NOT NULL,
    "worker" CHARACTER VARYING(300),
    "result" CHARACTER VARYING,
    "error_type" CHARACTER VARYING(300),
    "error_message" CHARACTER VARYING,
    "error_trace" CHARACTER VARYING,
    "error_fingerprint" CHARACTER VARYING(16),
    "attempts" INTEGER NOT NULL,
    "retries" INTEGER NOT NULL,
    "submitted_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "started_at" TIMESTAMP(6) WITH TIME ZONE,
    "finished_at" TIMESTAMP(6) WITH TIME ZONE,
    "message_id" CHARACTER VARYING(300)
);
ALTER TABLE "public"."observed_task" ADD CONSTRAINT "public"."CONSTRAINT_17" PRIMARY KEY("id");
CREATE INDEX "public"."observed_task_listed" ON "public"."observed_task"("state" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."observed_task_submitted" ON "public"."observed_task"("submitted_at" NULLS FIRST);
CREATE INDEX "public"."observed_task_root" ON "public"."observed_task"("root_id" NULLS FIRST, "submitted_at" NULLS FIRST);
CREATE CACHED TABLE "public"."admission_lock"(
    "one" INTEGER NOT NULL
);
ALTER TABLE "public"."admission_lock" ADD CONSTRAINT "public"."CONSTRAINT_B" PRIMARY KEY("one");
INSERT INTO "public"."admission_lock" VALUES
(1);
CREATE CACHED TABLE "public"."flow_limit"(
    "name" CHARACTER VARYING(100) NOT NULL,
    "definition" CHARACTER VARYING NOT NULL,
    "declared" CHARACTER VARYING
);
ALTER TABLE "public"."flow_limit" ADD CONSTRAINT "public"."CONSTRAINT_2C" PRIMARY KEY("name");
INSERT INTO "public"."flow_limit" VALUES
('single', '{"total":{"concurrent":1,"rate":null,"burst":null},"perKey":{"concurrent":null,"rate":null,"burst":null}}', '{"total":{"concurrent":1,"rate":null,"burst":null},"perKey":{"concurrent":null,"rate":null,"burst":null}}');
CREATE CACHED TABLE "public"."turn_request"(
    "seq" BIGINT GENERATED BY DEFAULT AS IDENTITY(START WITH 1 RESTART WITH 33) NOT NULL,
    "task_id" UUID NOT NULL,
    "kind" CHARACTER VARYING(10) NOT NULL,
    "due_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "closing" CHARACTER VARYING
);
ALTER TABLE "public"."turn_request" ADD CONSTRAINT "public"."CONSTRAINT_D4" PRIMARY KEY("seq");
INSERT INTO "public"."turn_request" VALUES
(1, UUID '01a2fddc-c11d-7636-a8c3-633c2499c773', 'TURN', TIMESTAMP WITH TIME ZONE '2027-01-10 05:00:32.73386+00', NULL);
CREATE INDEX "public"."turn_request_due" ON "public"."turn_request"("due_at" NULLS FIRST, "seq" NULLS FIRST);
CREATE CACHED TABLE "public"."turn"(
    "task_id" UUID NOT NULL,
    "lane_id" UUID NOT NULL,
    "queue" CHARACTER VARYING(300) NOT NULL,
    "lane_key" CHARACTER VARYING(500) NOT NULL,
    "limits" CHARACTER VARYING(700) NOT NULL,
    "ordering" CHARACTER VARYING(10) NOT NULL,
    "turn_rank" INTEGER NOT NULL,
    "seq" BIGINT NOT NULL,
    "waits_in" UUID,
    "admitted" BOOLEAN,
    "cost" INTEGER DEFAULT 0 NOT NULL,
    "admitted_at" TIMESTAMP(6) WITH TIME ZONE
);
ALTER TABLE "public"."turn" ADD CONSTRAINT "public"."CONSTRAINT_36" PRIMARY KEY("task_id");
INSERT INTO "public"."turn" VALUES
(UUID '01a2fddc-c40c-7c34-9930-641988b11ee8', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 2, NULL, TRUE, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.491933+00'),
(UUID '01a2fddc-c43c-7d7b-a8b4-f3f71953b46e', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 3, NULL, TRUE, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 04:30:33.557177+00'),
(UUID '01a2fddc-c47e-7e91-ab41-98fcb014aadc', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 4, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL, 0, NULL),
(UUID '01a2fddc-c4a6-7b24-99d5-19ca9a1fccaf', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 5, UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL, 0, NULL),
(UUID '01a2fddc-c4da-790c-96e1-d70666b0f699', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 6, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL, 0, NULL),
(UUID '01a2fddc-c505-7439-a29c-cb1b9df7995e', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 7, UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL, 0, NULL);
CREATE INDEX "public"."turn_waiting" ON "public"."turn"("waits_in" NULLS FIRST, "turn_rank" NULLS FIRST, "seq" NULLS FIRST);
CREATE INDEX "public"."turn_admitted" ON "public"."turn"("admitted" NULLS FIRST);
CREATE CACHED TABLE "public"."lane"(
    "id" UUID NOT NULL,
    "queue" CHARACTER VARYING(300) NOT NULL,
    "lane_key" CHARACTER VARYING(500) NOT NULL,
    "limits" CHARACTER VARYING(700) NOT NULL,
    "ordered" BOOLEAN NOT NULL,
    "weight" INTEGER NOT NULL,
    "waiting" BIGINT NOT NULL,
    "holder" UUID,
    "not_before" TIMESTAMP(6) WITH TIME ZONE,
    "ready_in" CHARACTER VARYING(1100),
    "pass" DOUBLE PRECISION NOT NULL
);
ALTER TABLE "public"."lane" ADD CONSTRAINT "public"."CONSTRAINT_32" PRIMARY KEY("id");
INSERT INTO "public"."lane" VALUES
(UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', TRUE, 1, 2, UUID '01a2fddc-c40c-7c34-9930-641988b11ee8', NULL, NULL, 2.0),
(UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', FALSE, 1, 2, NULL, NULL, 'single tasks', 2.0);
CREATE INDEX "public"."lane_ready" ON "public"."lane"("ready_in" NULLS FIRST, "pass" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."lane_not_before" ON "public"."lane"("not_before" NULLS FIRST);
CREATE CACHED TABLE "public"."lane_set"(
    "name" CHARACTER VARYING(1100) NOT NULL,
    "pass" DOUBLE PRECISION NOT NULL,
    "served" BIGINT NOT NULL
);
ALTER TABLE "public"."lane_set" ADD CONSTRAINT "public"."CONSTRAINT_9F" PRIMARY KEY("name");
INSERT INTO "public"."lane_set" VALUES
('single tasks', 1.0, 2);
CREATE CACHED TABLE "public"."limit_value"(
    "limit_name" CHARACTER VARYING(100) NOT NULL,
    "bucket" BIGINT NOT NULL,
    "permits" INTEGER,
    "per_second" DOUBLE PRECISION
);
ALTER TABLE "public"."limit_value" ADD CONSTRAINT "public"."CONSTRAINT_60" PRIMARY KEY("limit_name", "bucket");
CREATE CACHED TABLE "public"."task_key"(
    "hash" UUID NOT NULL,
    "task_id" UUID NOT NULL,
    "held_until" TIMESTAMP(6) WITH TIME ZONE
);
ALTER TABLE "public"."task_key" ADD CONSTRAINT "public"."CONSTRAINT_E7" PRIMARY KEY("hash");
INSERT INTO "public"."task_key" VALUES
(UUID 'd0c15ba1-d195-515d-85eb-20ba1a890ac0', UUID '01a2fddc-c11d-7636-a8c3-633c2499c773', NULL);
CREATE INDEX "public"."task_key_task" ON "public"."task_key"("task_id" NULLS FIRST);
CREATE CACHED TABLE "public"."task_alias"(
    "id" UUID NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."task_alias" ADD CONSTRAINT "public"."CONSTRAINT_4D3" PRIMARY KEY("id");
CREATE INDEX "public"."task_alias_task" ON "public"."task_alias"("task_id" NULLS FIRST);
CREATE CACHED TABLE "public"."task_chunk"(
    "task_id" UUID NOT NULL,
    "stream" CHARACTER VARYING(64) NOT NULL,
    "chunk_offset" BIGINT NOT NULL,
    "origin" UUID,
    "place" INTEGER,
    "chunk" CHARACTER VARYING,
    "bytes" INTEGER NOT NULL,
    "retracts_from" BIGINT,
    "retracts_to" BIGINT
);
ALTER TABLE "public"."task_chunk" ADD CONSTRAINT "public"."CONSTRAINT_4D57" PRIMARY KEY("task_id", "stream", "chunk_offset");
INSERT INTO "public"."task_chunk" VALUES
(UUID '01a2fddc-b635-753d-bd45-cb5364334f7e', 'words', 1, UUID 'b9f209a0-d1db-5fe2-8a65-105097ca98b1', 0, '"before"', 108, NULL, NULL);
CREATE INDEX "public"."task_chunk_place" ON "public"."task_chunk"("task_id" NULLS FIRST, "stream" NULLS FIRST, "origin" NULLS FIRST, "place" NULLS FIRST);
CREATE CACHED TABLE "public"."task_secret"(
    "task" CHARACTER VARYING(255) NOT NULL,
    "places" CHARACTER VARYING NOT NULL
);
ALTER TABLE "public"."task_secret" ADD CONSTRAINT "public"."CONSTRAINT_78" PRIMARY KEY("task");
CREATE CACHED TABLE "public"."key_limit"(
    "limit_name" CHARACTER VARYING(100) NOT NULL,
    "limit_key" CHARACTER VARYING(400) NOT NULL,
    "definition" CHARACTER VARYING NOT NULL
);
ALTER TABLE "public"."key_limit" ADD CONSTRAINT "public"."CONSTRAINT_9D8" PRIMARY KEY("limit_name", "limit_key");
CREATE CACHED TABLE "public"."task_signal"(
    "task_id" UUID NOT NULL,
    "signal_key" UUID NOT NULL,
    "arrival" INTEGER NOT NULL,
    "name" CHARACTER VARYING(400) NOT NULL,
    "signal_value" CHARACTER VARYING,
    "declined_value" CHARACTER VARYING,
    "reason" CHARACTER VARYING,
    "from_java" BOOLEAN
);
ALTER TABLE "public"."task_signal" ADD CONSTRAINT "public"."CONSTRAINT_7" PRIMARY KEY("task_id", "signal_key");
CREATE CACHED TABLE "public"."instance_lease"(
    "id" BIGINT NOT NULL,
    "renewed_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "changes" BIGINT NOT NULL,
    "serves" CHARACTER VARYING NOT NULL,
    "heartbeats" CHARACTER VARYING NOT NULL
);
ALTER TABLE "public"."instance_lease" ADD CONSTRAINT "public"."CONSTRAINT_51" PRIMARY KEY("id");
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL,
    "application_name" CHARACTER VARYING,
    "application_package" CHARACTER VARYING,
    "application_schema" CHARACTER VARYING
);
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");
INSERT INTO "public"."store_identity" VALUES
(1, UUID 'a8642c11-4de6-4fe4-aa4a-e355ce329446', NULL, NULL, NULL);
CREATE CACHED TABLE "public"."task_series"(
    "step" INTEGER NOT NULL,
    "bucket" BIGINT NOT NULL,
    "queue" CHARACTER VARYING(300) NOT NULL,
    "task" CHARACTER VARYING(300) NOT NULL,
    "worker" CHARACTER VARYING(300) NOT NULL,
    "outcome" CHARACTER VARYING(10) NOT NULL,
    "tasks" BIGINT NOT NULL,
    "run_times" CHARACTER VARYING NOT NULL,
    "wait_times" CHARACTER VARYING NOT NULL,
    "summed" BOOLEAN DEFAULT FALSE NOT NULL,
    "flow" CHARACTER VARYING
);
INSERT INTO "public"."task_series" VALUES
(5, 1799555425, 'tasks', 'site.held', '', 'SUBMITTED', 1, '', '', FALSE, NULL),
(5, 1799555425, 'tasks', 'site.streamed', '', 'SUBMITTED', 1, '', '', FALSE, NULL);
CREATE INDEX "public"."task_series_bucket" ON "public"."task_series"("step" NULLS FIRST, "summed" NULLS FIRST, "bucket" NULLS FIRST);
ALTER TABLE "public"."item_error" ADD CONSTRAINT "public"."CONSTRAINT_8A" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_output" ADD CONSTRAINT "public"."CONSTRAINT_72" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4D" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."key_limit" ADD CONSTRAINT "public"."CONSTRAINT_9D" FOREIGN KEY("limit_name") REFERENCES "public"."flow_limit"("name") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_recipient" ADD CONSTRAINT "public"."CONSTRAINT_40" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_chunk" ADD CONSTRAINT "public"."CONSTRAINT_4D5" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
