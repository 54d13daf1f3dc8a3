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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2027-01-08 12:45:13.98867', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2027-01-08 12:45:14.231464', 89, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2027-01-08 12:45:14.30042', 26, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2027-01-08 12:45:14.423784', 96, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2027-01-08 12:45:14.592358', 154, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2027-01-08 12:45:14.641133', 26, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2027-01-08 12:45:14.776741', 108, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2027-01-08 12:45:14.811569', 10, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2027-01-08 12:45:14.842064', 12, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2027-01-08 12:45:14.934368', 54, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2027-01-08 12:45:14.984219', 37, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2027-01-08 12:45:15.039448', 43, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2027-01-08 12:45:15.057578', 3, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2027-01-08 12:45:15.081231', 11, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2027-01-08 12:45:15.105211', 9, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2027-01-08 12:45:15.257937', 135, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2027-01-08 12:45:15.286924', 8, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2027-01-08 12:45:15.347918', 9, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2027-01-08 12:45:15.371225', 4, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2027-01-08 12:45:15.402099', 8, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2027-01-08 12:45:15.416231', 3, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2027-01-08 12:45:15.425711', 2, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2027-01-08 12:45:15.442055', 9, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2027-01-08 12:45:15.47554', 21, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2027-01-08 12:45:15.677805', 194, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2027-01-08 12:45:15.688882', 3, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2027-01-08 12:45:15.719992', 24, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2027-01-08 12:45:15.792133', 60, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2027-01-08 12:45:15.810855', 4, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2027-01-08 12:45:15.854659', 33, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2027-01-08 12:45:15.94004', 72, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2027-01-08 12:45:16.139467', 178, TRUE),
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2027-01-08 12:45:16.155165', 2, TRUE);
INSERT INTO "public"."flyway_schema_history" VALUES
(33, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, '', TIMESTAMP '2027-01-08 12:45:16.253327', 85, TRUE),
(34, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, '', TIMESTAMP '2027-01-08 12:45:16.265802', 4, TRUE),
(35, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, '', TIMESTAMP '2027-01-08 12:45:16.462408', 176, TRUE),
(36, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -483123283, '', TIMESTAMP '2027-01-08 12:45:16.473752', 3, TRUE),
(37, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, '', TIMESTAMP '2027-01-08 12:45:16.49669', 13, TRUE),
(38, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, '', TIMESTAMP '2027-01-08 12:45:16.511536', 5, TRUE),
(39, '36', 'application of schedules', 'SQL', 'V36__application_of_schedules.sql', 366545345, '', TIMESTAMP '2027-01-08 12:45:16.54727', 23, TRUE),
(40, '37', 'items apart', 'SQL', 'V37__items_apart.sql', 939823896, '', TIMESTAMP '2027-01-08 12:45:16.604132', 42, TRUE),
(41, '38', 'hashes of named keys', 'JDBC', 'dev.warren.engine.schema.V38__hashes_of_named_keys', NULL, '', TIMESTAMP '2027-01-08 12:45:16.636165', 25, TRUE),
(42, '39', 'review of stopped keys', 'SQL', 'V39__review_of_stopped_keys.sql', 1098535062, '', TIMESTAMP '2027-01-08 12:45:16.672081', 21, TRUE),
(43, '40', 'context of idempotency keys', 'SQL', 'V40__context_of_idempotency_keys.sql', -1522351128, '', TIMESTAMP '2027-01-08 12:45:16.68844', 9, TRUE),
(44, '41', 'waits tries and undo steps', 'SQL', 'V41__waits_tries_and_undo_steps.sql', 1857776335, '', TIMESTAMP '2027-01-08 12:45:16.739108', 41, TRUE),
(45, '42', 'steps without suffixes', 'JDBC', 'dev.warren.engine.schema.V42__steps_without_suffixes', NULL, '', TIMESTAMP '2027-01-08 12:45:16.744903', 2, TRUE),
(46, '43', 'values from java', 'SQL', 'V43__values_from_java.sql', 1015056454, '', TIMESTAMP '2027-01-08 12:45:16.772327', 18, TRUE),
(47, '44', 'item errors', 'SQL', 'V44__item_errors.sql', -695030055, '', TIMESTAMP '2027-01-08 12:45:16.784211', 4, TRUE),
(48, '45', 'errors of stored chunks', 'JDBC', 'dev.warren.engine.schema.V45__errors_of_stored_chunks', NULL, '', TIMESTAMP '2027-01-08 12:45:16.794426', 5, TRUE),
(49, '46', 'winners and strict code', 'JDBC', 'dev.warren.engine.schema.V46__winners_and_strict_code', NULL, '', TIMESTAMP '2027-01-08 12:45:16.806258', 7, TRUE),
(50, '47', 'instance leases', 'SQL', 'V47__instance_leases.sql', -855657468, '', TIMESTAMP '2027-01-08 12:45:16.86153', 45, TRUE),
(51, '47.1', 'claim indexes', 'SQL', 'V47_1__claim_indexes.sql', 1564756573, '', TIMESTAMP '2027-01-08 12:45:16.914403', 31, TRUE);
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
(UUID '01a2f555-2c12-7a49-abdb-9fd729279ecf', '["held-rest-1"]', '{}'),
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', '["streamed-rest-1"]', '{}'),
(UUID '01a2f555-2f0f-7f47-af47-2c99627d8ad4', '["mapped-rest-1",1800]', '{}'),
(UUID '01a2f555-3392-8915-b1f5-0695adaf0000', '[["mapped-rest-1",1800,"before"]]', '{}'),
(UUID '01a2f555-3392-8fa2-bde4-1bb1a75a0000', '[["mapped-rest-1",1800,"after"]]', '{}'),
(UUID 'd6b75f8b-f8df-54a8-8c1c-fc6b40772df7', '[{"calls":[],"takes":false}]', '{"map_id":"01a2f555-3271-76a5-86d7-079ddaef603a"}'),
(UUID '01a2f555-367c-70d5-b046-87629a070c1f', '["durable-rest-1",1800]', '{}'),
(UUID '01a2f555-37fd-770c-a87f-3d3b04e0d11f', '["keyed-rest-1",1800]', '{}'),
(UUID '01a2f555-39c3-78a9-af2b-0e3bc4623834', '["signalled-rest-1"]', '{}'),
(UUID '01a2f555-3a91-7493-8ef3-91c7ce7dd299', '["debounced-rest-2"]', '{}'),
(UUID '01a2f555-3b95-77dd-b655-a11da69abaaf', '["once-rest-1"]', '{}'),
(UUID '01a2f555-3e47-76a4-8183-6e1369a1bca5', '["ordered-rest-1"]', '{}'),
(UUID '01a2f555-3ec5-76fa-b979-5c43003f02e7', '["limited-rest-1"]', '{}'),
(UUID '01a2f555-3f1d-7975-a545-69248f83f9d7', '["ordered-rest-2"]', '{}'),
(UUID '01a2f555-3f60-7b11-b5bc-aa1597dd7d2f', '["limited-rest-2"]', '{}'),
(UUID '01a2f555-3fda-702f-b2f0-7d873474355d', '["ordered-rest-3"]', '{}'),
(UUID '01a2f555-4049-7f7d-9526-0d040f1bdbd3', '["limited-rest-3"]', '{}');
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
(UUID '01a2f555-2c12-7a49-abdb-9fd729279ecf', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.779098+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.01805+00', 'NullPointerException', 'a bug of the old side', NULL, 'old');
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
(UUID '01a2f555-3271-76a5-86d7-079ddaef603a', 'site.item', 'tasks', 'RELEASED', 2, 1, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.430482+00');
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
(UUID '01a2f555-2c12-7a49-abdb-9fd729279ecf', 'site.held', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:29.490085+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.779098+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'NullPointerException', 'a bug of the old side', U&'java.lang.NullPointerException: a bug of the old side\000a\0009at dev.warren.it.upgrade.HalfDoneTasks.held(HalfDoneTasks.java:44)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)\000a\0009at dev.warren.worker.execute.DurableMethod.call(DurableMethod.java:37)\000a\0009at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:38)\000a\0009at dev.warren.worker.execute.InterceptedTask.lambda$call$0(InterceptedTask.java:23)\000a\0009at dev.warren.it.upgrade.SiteTasks.around(SiteTasks.java:98)\000a\0009at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:19)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:142)\000a\0009at dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)\000a\0009at dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:73)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)\000a\0009at dev.warren.worker.slot.TaskRunner.claimAndBegin(TaskRunner.java:250)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:206)\000a\0009at dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)\000a\0009at dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)\000a\0009at dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)\000a\0009at dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)\000a\0009at dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)\000a\0009at dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 17, 3181, NULL, NULL, NULL, NULL, 'fc9767f4ab2a8208', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":null,"open":-1,"signals":null}}', NULL, NULL, 827493367629463707, FALSE, NULL, '{"code":{"build":"63c49eebf47b84ea","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":["63c49eebf47b84ea"],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.126897+00', FALSE, 'repair', NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', 'site.streamed', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.147204+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.170455+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 146, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, -1723037227110518723, FALSE, NULL, '{"code":{"build":"63c49eebf47b84ea","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'signal', NULL),
(UUID '01a2f555-2f0f-7f47-af47-2c99627d8ad4', 'site.mapped', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.255747+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.075739+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 24, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":"BA==","open":1,"signals":null}}', NULL, NULL, 233034345815262723, FALSE, NULL, '{"code":{"build":"63c49eebf47b84ea","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'children', NULL),
(UUID '01a2f555-3392-8915-b1f5-0695adaf0000', 'site.item', 'tasks', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.41095+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.482255+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.559874+00', NULL, NULL, UUID '01a2f555-3271-76a5-86d7-079ddaef603a', 0, 1, 1, 0, 0, TRUE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":"before"}]', NULL, 35, 16, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3783361333423772819, NULL, '{"fromJava":true}', NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f555-3392-8fa2-bde4-1bb1a75a0000', 'site.item', 'tasks', 'RETRYING', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:31.62761+00', 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.41095+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.55692+00', NULL, NULL, NULL, UUID '01a2f555-3271-76a5-86d7-079ddaef603a', 1, 1, 0, 0, 0, TRUE, TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:31.62761+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.648684+00', TRUE, FALSE, 'Snooze', 'for 30m', NULL, NULL, NULL, 34, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, 4861459971693962971, TRUE, '{"fromJava":true}', NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID 'd6b75f8b-f8df-54a8-8c1c-fc6b40772df7', 'warren.workflow', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.917906+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.668101+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.917906+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 77, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 12, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"map_id","signal":null,"children":null,"open":0,"signals":null}}', UUID '01a2f555-2f0f-7f47-af47-2c99627d8ad4', 'items', -3477528630272406171, FALSE, '{"fromJava":true}', NULL, NULL, NULL, NULL, NULL, 'sleep', NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f555-367c-70d5-b046-87629a070c1f', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:32.41911+00', 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.156703+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.171104+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:32.41911+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 25, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, 6650516471022981149, FALSE, NULL, '{"code":{"build":"63c49eebf47b84ea","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'sleep', NULL),
(UUID '01a2f555-37fd-770c-a87f-3d3b04e0d11f', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:32.892107+00', 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.541273+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.558085+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:32.892107+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 23, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, 7789475918354318451, FALSE, NULL, '{"code":{"build":"63c49eebf47b84ea","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'sleep', NULL),
(UUID '01a2f555-39c3-78a9-af2b-0e3bc4623834', 'site.approval', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.995958+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.03244+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, -7665871208583258387, FALSE, NULL, '{"code":{"build":"63c49eebf47b84ea","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL, NULL, 'signal', NULL),
(UUID '01a2f555-3a91-7493-8ef3-91c7ce7dd299', 'site.turn', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:33.201904+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.201904+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":[],"unique":null,"debounce":{"key":"debounced-rest","quiet":"PT30M","longest":"PT30M"}}', NULL, NULL, NULL, NULL, -5688974428434712141, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f555-3b95-77dd-b655-a11da69abaaf', 'site.once', 'tasks', 'STARTED', NULL, NULL, NULL, NULL, 1, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.461329+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.501911+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.519681+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 17, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '{"turn":0,"owner":"f12a4aa7-232f-4266-8d58-cd6749bb792a","losses":0,"forgiven":0,"waits":null}', NULL, NULL, -2778890209795333491, TRUE, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f555-3e47-76a4-8183-6e1369a1bca5', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.151695+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.42971+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -1590756361692882149, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f555-3ec5-76fa-b979-5c43003f02e7', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.277917+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.548213+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 1433748515894028221, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f555-3f1d-7975-a545-69248f83f9d7', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.365745+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -6763921826823251641, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f555-3f60-7b11-b5bc-aa1597dd7d2f', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.432993+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 8294277036463429259, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f555-3fda-702f-b2f0-7d873474355d', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.554771+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -4799054692548403373, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f555-4049-7f7d-9526-0d040f1bdbd3', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:34.665019+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -8658108388851368545, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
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
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL
);
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");
INSERT INTO "public"."store_identity" VALUES
(1, UUID '030c1f23-b71c-454b-b8b6-b378757bd3cf');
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
('fc9767f4ab2a8208', 'NullPointerException', 'a bug of the old side', U&'dev.warren.it.upgrade.HalfDoneTasks.held\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.126897+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.126897+00');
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
(1, 'rabbitmq/2', 'vm (pid 8062)', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:48.587391+00', NULL, 0);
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
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 keyed-rest-1', '623acd89b47e46847b33c5688d56b581512e8ee96925d8b4bd402322430238ab', UUID '01a2f555-37fd-770c-a87f-3d3b04e0d11f', NULL);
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
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', FALSE, 'tag', '"streamed-rest-1"', 1, 17, UUID '54e907af-e8e0-4026-8f05-f2b707c44c63', 1),
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', TRUE, 'words', NULL, 1, 108, UUID '54e907af-e8e0-4026-8f05-f2b707c44c63', 2);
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
(UUID '01a2f555-2c12-7a49-abdb-9fd729279ecf', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.919734+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.939495+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', 'value', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.902195+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.968666+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', 'before', 2, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:30.993195+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.054204+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', 'approval', 3, 'SIGNAL', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.136448+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2f555-2f0f-7f47-af47-2c99627d8ad4', 'store', 1, 'STEP', '"01a2f555-3271-76a5-86d7-079ddaef603a"', 38, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.145031+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.507423+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-2f0f-7f47-af47-2c99627d8ad4', 'items', 2, 'CHILD', NULL, 0, NULL, NULL, UUID 'd6b75f8b-f8df-54a8-8c1c-fc6b40772df7', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:31.668101+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2f555-367c-70d5-b046-87629a070c1f', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.273704+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.280958+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-367c-70d5-b046-87629a070c1f', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.315204+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.403543+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-367c-70d5-b046-87629a070c1f', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.41911+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2f555-37fd-770c-a87f-3d3b04e0d11f', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.652417+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.665289+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-37fd-770c-a87f-3d3b04e0d11f', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.740848+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.80315+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-37fd-770c-a87f-3d3b04e0d11f', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:32.892107+00', NULL, NULL, NULL, NULL, FALSE),
(UUID '01a2f555-39c3-78a9-af2b-0e3bc4623834', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.088783+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.095277+00', NULL, NULL, NULL, FALSE),
(UUID '01a2f555-39c3-78a9-af2b-0e3bc4623834', 'approval', 2, 'SIGNAL', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:33.145158+00', NULL, NULL, NULL, NULL, FALSE);
CREATE CACHED TABLE "public"."producer_instance"(
    "id" UUID NOT NULL,
    "version" CHARACTER VARYING(100) NOT NULL,
    "host" CHARACTER VARYING(300) NOT NULL,
    "started_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "seen_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."producer_instance" ADD CONSTRAINT "public"."CONSTRAINT_9" PRIMARY KEY("id");
INSERT INTO "public"."producer_instance" VALUES
(UUID '463c6538-35f5-4199-9fd2-4ac0b10d2698', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:18.657666+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:45:28.746157+00');
CREATE CACHED TABLE "public"."known_queue"(
    "name" CHARACTER VARYING(600) NOT NULL,
    "heard_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."known_queue" ADD CONSTRAINT "public"."CONSTRAINT_29" PRIMARY KEY("name");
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
    "summed" BOOLEAN DEFAULT FALSE NOT NULL
);
INSERT INTO "public"."task_series" VALUES
(5, 1799412325, 'tasks', 'site.held', '', 'SUBMITTED', 1, '', '', FALSE);
CREATE INDEX "public"."task_series_bucket" ON "public"."task_series"("step" NULLS FIRST, "summed" NULLS FIRST, "bucket" NULLS FIRST);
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
(1, UUID '01a2f555-3a91-7493-8ef3-91c7ce7dd299', 'TURN', TIMESTAMP WITH TIME ZONE '2027-01-08 13:15:33.201904+00', NULL),
(7, UUID '01a2f555-4049-7f7d-9526-0d040f1bdbd3', 'TURN', TIMESTAMP WITH TIME ZONE '1970-01-01 00:00:00+00', NULL);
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
    "admitted" BOOLEAN
);
ALTER TABLE "public"."turn" ADD CONSTRAINT "public"."CONSTRAINT_36" PRIMARY KEY("task_id");
INSERT INTO "public"."turn" VALUES
(UUID '01a2f555-3e47-76a4-8183-6e1369a1bca5', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 2, NULL, TRUE),
(UUID '01a2f555-3ec5-76fa-b979-5c43003f02e7', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 3, NULL, TRUE),
(UUID '01a2f555-3f1d-7975-a545-69248f83f9d7', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 4, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL),
(UUID '01a2f555-3f60-7b11-b5bc-aa1597dd7d2f', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 5, UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL),
(UUID '01a2f555-3fda-702f-b2f0-7d873474355d', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 6, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL);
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
(UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', TRUE, 1, 2, UUID '01a2f555-3e47-76a4-8183-6e1369a1bca5', NULL, NULL, 2.0),
(UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', FALSE, 1, 1, NULL, NULL, 'single tasks', 2.0);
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
CREATE CACHED TABLE "public"."gate"(
    "gate_key" CHARACTER VARYING(510) NOT NULL,
    "limit_name" CHARACTER VARYING(100) NOT NULL,
    "open_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "unstarted" INTEGER NOT NULL,
    "full_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."gate" ADD CONSTRAINT "public"."CONSTRAINT_30" PRIMARY KEY("gate_key", "limit_name");
CREATE CACHED TABLE "public"."task_key"(
    "hash" UUID NOT NULL,
    "task_id" UUID NOT NULL,
    "held_until" TIMESTAMP(6) WITH TIME ZONE
);
ALTER TABLE "public"."task_key" ADD CONSTRAINT "public"."CONSTRAINT_E7" PRIMARY KEY("hash");
INSERT INTO "public"."task_key" VALUES
(UUID 'd0c15ba1-d195-515d-85eb-20ba1a890ac0', UUID '01a2f555-3a91-7493-8ef3-91c7ce7dd299', NULL);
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
(UUID '01a2f555-2ea3-7895-b64d-e27535d186d6', 'words', 1, UUID 'eafed18b-b949-5d57-af99-64b156e772bb', 0, '"before"', 108, NULL, NULL);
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
ALTER TABLE "public"."item_error" ADD CONSTRAINT "public"."CONSTRAINT_8A" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_output" ADD CONSTRAINT "public"."CONSTRAINT_72" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4D" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."key_limit" ADD CONSTRAINT "public"."CONSTRAINT_9D" FOREIGN KEY("limit_name") REFERENCES "public"."flow_limit"("name") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_recipient" ADD CONSTRAINT "public"."CONSTRAINT_40" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
ALTER TABLE "public"."task_chunk" ADD CONSTRAINT "public"."CONSTRAINT_4D5" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;
