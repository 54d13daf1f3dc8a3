;              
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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2027-01-08 12:49:38.471626', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2027-01-08 12:49:38.676064', 67, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2027-01-08 12:49:38.74736', 23, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2027-01-08 12:49:38.871172', 100, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2027-01-08 12:49:39.031937', 136, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2027-01-08 12:49:39.072561', 13, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2027-01-08 12:49:39.208756', 111, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2027-01-08 12:49:39.263062', 23, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2027-01-08 12:49:39.297331', 18, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2027-01-08 12:49:39.372925', 38, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2027-01-08 12:49:39.450782', 50, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2027-01-08 12:49:39.530349', 55, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2027-01-08 12:49:39.562735', 10, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2027-01-08 12:49:39.595876', 17, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2027-01-08 12:49:39.63523', 24, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2027-01-08 12:49:39.785858', 114, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2027-01-08 12:49:39.821821', 15, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2027-01-08 12:49:39.94821', 15, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2027-01-08 12:49:39.969371', 8, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2027-01-08 12:49:39.993218', 7, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2027-01-08 12:49:40.013333', 3, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2027-01-08 12:49:40.036912', 5, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2027-01-08 12:49:40.07918', 25, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2027-01-08 12:49:40.113951', 19, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2027-01-08 12:49:40.279316', 159, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2027-01-08 12:49:40.286186', 1, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2027-01-08 12:49:40.30145', 8, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2027-01-08 12:49:40.351278', 43, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2027-01-08 12:49:40.379675', 2, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2027-01-08 12:49:40.436956', 47, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2027-01-08 12:49:40.4977', 44, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2027-01-08 12:49:40.627223', 120, TRUE),
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2027-01-08 12:49:40.642931', 2, TRUE);  
INSERT INTO "public"."flyway_schema_history" VALUES
(33, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, '', TIMESTAMP '2027-01-08 12:49:40.807494', 146, TRUE),
(34, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, '', TIMESTAMP '2027-01-08 12:49:40.845101', 6, TRUE),
(35, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, '', TIMESTAMP '2027-01-08 12:49:41.130604', 265, TRUE),
(36, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -483123283, '', TIMESTAMP '2027-01-08 12:49:41.147613', 6, TRUE),
(37, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, '', TIMESTAMP '2027-01-08 12:49:41.168932', 11, TRUE),
(38, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, '', TIMESTAMP '2027-01-08 12:49:41.188037', 4, TRUE),
(39, '36', 'application of schedules', 'SQL', 'V36__application_of_schedules.sql', 366545345, '', TIMESTAMP '2027-01-08 12:49:41.219187', 19, TRUE),
(40, '37', 'items apart', 'SQL', 'V37__items_apart.sql', 939823896, '', TIMESTAMP '2027-01-08 12:49:41.263483', 32, TRUE),
(41, '38', 'hashes of named keys', 'JDBC', 'dev.warren.engine.schema.V38__hashes_of_named_keys', NULL, '', TIMESTAMP '2027-01-08 12:49:41.281974', 10, TRUE),
(42, '39', 'review of stopped keys', 'SQL', 'V39__review_of_stopped_keys.sql', 1098535062, '', TIMESTAMP '2027-01-08 12:49:41.324176', 21, TRUE),
(43, '40', 'context of idempotency keys', 'SQL', 'V40__context_of_idempotency_keys.sql', -1522351128, '', TIMESTAMP '2027-01-08 12:49:41.365584', 28, TRUE),
(44, '41', 'waits tries and undo steps', 'SQL', 'V41__waits_tries_and_undo_steps.sql', 1857776335, '', TIMESTAMP '2027-01-08 12:49:41.47255', 83, TRUE),
(45, '42', 'steps without suffixes', 'JDBC', 'dev.warren.engine.schema.V42__steps_without_suffixes', NULL, '', TIMESTAMP '2027-01-08 12:49:41.501147', 12, TRUE),
(46, '43', 'values from java', 'SQL', 'V43__values_from_java.sql', 1015056454, '', TIMESTAMP '2027-01-08 12:49:41.537866', 20, TRUE),
(47, '44', 'item errors', 'SQL', 'V44__item_errors.sql', -695030055, '', TIMESTAMP '2027-01-08 12:49:41.551669', 4, TRUE),
(48, '45', 'errors of stored chunks', 'JDBC', 'dev.warren.engine.schema.V45__errors_of_stored_chunks', NULL, '', TIMESTAMP '2027-01-08 12:49:41.573905', 10, TRUE),
(49, '46', 'winners and strict code', 'JDBC', 'dev.warren.engine.schema.V46__winners_and_strict_code', NULL, '', TIMESTAMP '2027-01-08 12:49:41.590416', 9, TRUE),
(50, '47', 'instance leases', 'SQL', 'V47__instance_leases.sql', -855657468, '', TIMESTAMP '2027-01-08 12:49:41.620967', 23, TRUE),
(51, '47.1', 'claim indexes', 'SQL', 'V47_1__claim_indexes.sql', 1564756573, '', TIMESTAMP '2027-01-08 12:49:41.697077', 66, TRUE);    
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
INSERT INTO "public"."schedule" VALUES
('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"366d","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2026a.1', 'ACTIVE', NULL, TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', NULL, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.148204+00', NULL, NULL, NULL, NULL, FALSE, 1799412623148, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.148204+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.148204+00', NULL, FALSE);      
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
INSERT INTO "public"."bulk_operation" VALUES
(UUID '01a2f559-ac6b-7d17-85ae-b9d42113895b', 'CANCEL', 'state:scheduled task:nothing', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.491664+00', 100, 'loopback', 0, TRUE, 'DONE', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.491664+00', UUID 'ffffffff-ffff-ffff-ffff-ffffffffffff', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.690745+00', 0, '', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.666358+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.690745+00', NULL);      
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);    
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");             
INSERT INTO "public"."task_content" VALUES
(UUID '01a2f559-7eba-7394-ad43-17f9ebb73aea', U&'["caf\00e9 \0451\0436 \+01f407 it''s"]', '{}'),
(UUID '01a2f559-8398-778e-a2aa-75bc92498486', '["order 17 is missing"]', '{}'),
(UUID '01a2f559-91cb-7433-87a6-cf90b4010ebb', '["order 18 is missing"]', '{}'),
(UUID '01a2f559-9393-7e64-8a7a-1e815a587f57', '["too late"]', '{}'),
(UUID '01a2f559-97f9-76bd-9bba-d2830e3de01b', '["tomorrow"]', '{}'),
(UUID '01a2f559-9842-728f-81d7-3508e98d9883', '["on the broker"]', '{}'),
(UUID '01a2f559-98a2-7794-a7a0-c518a3d7b770', '["cancelled"]', '{}'),
(UUID '01a2f559-99bd-852f-bf64-ebe9c88c0000', '["a","a b"]', '{}'),
(UUID '01a2f559-99bd-8f42-9216-08b231830000', '["a b c"]', '{}'),
(UUID '01a2f559-9d1e-81ce-b966-738932ef0000', '[0,-1]', '{}'),
(UUID '01a2f559-9d1e-8f65-ab0d-a99e72780000', '[0]', '{}'),
(UUID '01a2f559-9f3e-8fbf-9957-9aa8422e0000', '["never","ever"]', '{}'),
(UUID '01a2f559-9fef-854f-aa77-9bf8957d0000', '["waits","in the"]', '{}'),
(UUID '01a2f559-9fef-8ece-ab02-f190e22f0000', '["outbox","of the store"]', '{}'),
(UUID '01a2f559-9fef-8f0a-8f36-eebaecec0000', '["too"]', '{}'),
(UUID '01a2f559-a0ad-7a1e-bde2-8586bcf582b3', '["order 17 is missing"]', '{}'),
(UUID '01a2f559-a661-7dcd-8782-5c254569b5e9', '["labelled"]', '{}'),
(UUID '01a2f559-a8dc-7bc0-9cea-146ba4362ced', '["2027-01-08T12:50:23.580833Z"]', '{}'),
(UUID '01a2f559-c5a2-7074-a64b-adf222d76c3f', '[15]', '{}'),
(UUID '01a2f559-c604-7453-a616-8a15f96f2db0', '["tries again"]', '{}'); 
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
(UUID '01a2f559-8398-778e-a2aa-75bc92498486', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:14.066364+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:14.186484+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL),
(UUID '01a2f559-a0ad-7a1e-bde2-8586bcf582b3', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.586179+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.617813+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL),
(UUID '01a2f559-c604-7453-a616-8a15f96f2db0', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:31.062346+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:31.06474+00', 'IllegalStateException', 'tries again', NULL, NULL);           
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
(UUID '01a2f559-99bd-760f-982c-bd31af812e1f', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.709158+00'),
(UUID '01a2f559-9d1e-7a41-b03a-d93d844290f5', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.574765+00'),
(UUID '01a2f559-9f3e-7f79-b8e7-f8c9330b7f75', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.11803+00'),
(UUID '01a2f559-9fef-72d2-a99f-0119febcf8ef', 'text.word_count', 'released-full', 'RELEASED', 5, 2, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.295227+00'); 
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
(UUID '01a2f559-7eba-7394-ad43-17f9ebb73aea', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:12.794234+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:13.221477+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:13.777621+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7886157942912527793, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-8398-778e-a2aa-75bc92498486', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:14.040147+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:17.188424+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:17.229748+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:142)\000a\0009at dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)\000a\0009at dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:73)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)\000a\0009at dev.warren.worker.slot.TaskRunner.claimAndBegin(TaskRunner.java:250)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:206)\000a\0009at dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)\000a\0009at dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)\000a\0009at dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)\000a\0009at dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)\000a\0009at dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)\000a\0009at dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 303, 2796, NULL, NULL, NULL, UUID '01a2f559-a0ad-7a1e-bde2-8586bcf582b3', '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"25531836-679e-4595-baf3-ed2bf63b02b2","losses":0,"forgiven":0,"waits":null}', NULL, NULL, -2030628600742674281, TRUE, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);          
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f559-91cb-7433-87a6-cf90b4010ebb', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:17.675377+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:17.69738+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:17.756532+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 18 is missing', U&'java.lang.IllegalStateException: order 18 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:142)\000a\0009at dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)\000a\0009at dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:73)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:204)\000a\0009at dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)\000a\0009at dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)\000a\0009at dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)\000a\0009at dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)\000a\0009at dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)\000a\0009at dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 164, 2723, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8791284447002032135, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);         
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f559-9393-7e64-8a7a-1e815a587f57', 'text.word_count', 'released-busy', 'EXPIRED', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.12901+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.13001+00', NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:18.131205+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.19411+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -3893263148574473859, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-97f9-76bd-9bba-d2830e3de01b', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, TIMESTAMP WITH TIME ZONE '2027-01-09 12:50:19.25677+00', NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-09 12:50:19.25677+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.257984+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-09 12:50:19.25677+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 597816423106795081, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f559-9842-728f-81d7-3508e98d9883', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.330901+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.477609+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -5483935501769176871, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f559-98a2-7794-a7a0-c518a3d7b770', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.42683+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.536976+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8623505602018815807, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-99bd-852f-bf64-ebe9c88c0000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.709158+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.919801+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.164266+00', NULL, NULL, UUID '01a2f559-99bd-760f-982c-bd31af812e1f', 0, 2, 2, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1191848047966378789, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-99bd-8f42-9216-08b231830000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.709158+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.923635+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.025148+00', NULL, NULL, UUID '01a2f559-99bd-760f-982c-bd31af812e1f', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3196363563299992811, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);         
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f559-9d1e-81ce-b966-738932ef0000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.574765+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.669976+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.807849+00', NULL, NULL, UUID '01a2f559-9d1e-7a41-b03a-d93d844290f5', 0, 2, 2, 1, 0, FALSE, NULL, NULL, TRUE, FALSE, 'ItemsFailed', U&'1 of 2 items failed; 1 \00d7 IllegalArgumentException: seconds must be from 0 to 86400: -1.0', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\n\tat java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)\n\tat dev.warren.worker.execute.MapTask.runItem(MapTask.java:131)\n\tat dev.warren.worker.execute.MapTask.runItems(MapTask.java:108)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:63)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)\n\tat dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)\n\tat dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:100)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)\n\tat dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:142)\n\tat dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)\n\tat dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)\n\tat dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)\n\tat dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)\n\tat dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)\n\tat dev.warren.worker.execute.StepLine.during(StepLine.java:73)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:204)\n\tat dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)\n\tat dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)\n\tat dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)\n\tat dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)\n\tat dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)\n\tat dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)\n\tat dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n\tat java.base/java.lang.Thread.run(Thread.java:1474)\n"}}]', NULL, 8, 3199, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -5446160379459178339, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);       
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f559-9d1e-8f65-ab0d-a99e72780000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.574765+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.658106+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.807849+00', NULL, NULL, UUID '01a2f559-9d1e-7a41-b03a-d93d844290f5', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 4104913350235706367, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-9f3e-8fbf-9957-9aa8422e0000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.11803+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.242936+00', NULL, NULL, UUID '01a2f559-9f3e-7f79-b8e7-f8c9330b7f75', 0, 2, 0, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1395412483017153865, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-9fef-854f-aa77-9bf8957d0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.295227+00', NULL, NULL, NULL, NULL, UUID '01a2f559-9fef-72d2-a99f-0119febcf8ef', 0, 2, 0, 0, 0, FALSE, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.466549+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -6920760912397397329, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f559-9fef-8ece-ab02-f190e22f0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.295227+00', NULL, NULL, NULL, NULL, UUID '01a2f559-9fef-72d2-a99f-0119febcf8ef', 2, 2, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:36.227+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -2131262341397827075, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f559-9fef-8f0a-8f36-eebaecec0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.295227+00', NULL, NULL, NULL, NULL, UUID '01a2f559-9fef-72d2-a99f-0119febcf8ef', 4, 1, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:36.227+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 6789010166301771151, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2f559-a0ad-7a1e-bde2-8586bcf582b3', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.485588+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:22.68388+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:22.694523+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:406)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:383)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:323)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:41)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:503)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:183)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:132)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:89)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$execute$1(JobRunner.java:225)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:142)\000a\0009at dev.warren.worker.slot.JobRunner.execute(JobRunner.java:220)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$attempt$1(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$new$0(JobRunner.java:62)\000a\0009at dev.warren.worker.slot.JobRunner.attempt(JobRunner.java:193)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:302)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$2(TaskRunner.java:281)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:73)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:257)\000a\0009at dev.warren.worker.slot.TaskRunner.claimAndBegin(TaskRunner.java:250)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:206)\000a\0009at dev.warren.worker.slot.TaskRunner$DeliveredJob.begin(TaskRunner.java:171)\000a\0009at dev.warren.worker.slot.JobRunner.reserve(JobRunner.java:158)\000a\0009at dev.warren.worker.slot.JobRunner.lambda$run$2(JobRunner.java:119)\000a\0009at dev.warren.worker.slot.JobRunner.inSlots(JobRunner.java:128)\000a\0009at dev.warren.worker.slot.JobRunner.run(JobRunner.java:118)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:150)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:165)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:143)\000a\0009at dev.warren.worker.slot.SlotThreads.run(SlotThreads.java:83)\000a\0009at dev.warren.worker.slot.SlotThreads.lambda$execute$0(SlotThreads.java:56)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 303, 2796, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, UUID '01a2f559-8398-778e-a2aa-75bc92498486', NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"99742861-04cc-4eb9-b1c6-5faf939ddeba","losses":0,"forgiven":0,"waits":null}', NULL, NULL, 1504135696640069365, TRUE, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);       
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2f559-a661-7dcd-8782-5c254569b5e9', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:22.945998+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:22.987301+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.0315+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7933026917004094565, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-a8dc-7bc0-9cea-146ba4362ced', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.580833+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.742902+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.767073+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.580833+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1826123389349135101, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-c5a2-7074-a64b-adf222d76c3f', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:30.946893+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:30.972562+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:30.986755+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -3924221092167700685, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2f559-c604-7453-a616-8a15f96f2db0', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:31.044238+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:31.062346+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:32.161623+00', TRUE, FALSE, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, -3502716387126490291, TRUE, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);              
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
(1, UUID 'aab080bd-2644-4205-9e8f-3844aafbc666'); 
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
INSERT INTO "public"."schedule_run" VALUES
('leap-day', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.580833+00', 'MANUAL', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.580833+00', 'MANUAL', NULL, UUID '01a2f559-a8dc-7bc0-9cea-146ba4362ced', 1, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.580833+00');               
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
('4df45e087e6b36a0', 'IllegalStateException', 'order ? is missing', U&'dev.warren.demo.DemoTasks.fail\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.TaskMethod.call', 'IGNORED', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:17.229748+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:22.694523+00'),
('9da78a7c02e8a5f4', 'IllegalArgumentException', 'seconds must be from ? to ?: ?', U&'dev.warren.demo.DemoTasks.requirePossible\000adev.warren.demo.DemoTasks.sleep\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.807849+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.807849+00');             
CREATE INDEX "public"."error_group_last_seen" ON "public"."error_group"("last_seen" NULLS FIRST, "fingerprint" NULLS FIRST);   
CREATE CACHED TABLE "public"."item_error"(
    "task_id" UUID NOT NULL,
    "fingerprint" CHARACTER VARYING(16) NOT NULL,
    "items" INTEGER NOT NULL,
    "error_message" CHARACTER VARYING NOT NULL,
    "finished_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);              
ALTER TABLE "public"."item_error" ADD CONSTRAINT "public"."CONSTRAINT_8AE" PRIMARY KEY("task_id", "fingerprint");              
INSERT INTO "public"."item_error" VALUES
(UUID '01a2f559-9d1e-81ce-b966-738932ef0000', '9da78a7c02e8a5f4', 1, 'seconds must be from 0 to 86400: -1.0', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:20.807849+00');              
CREATE INDEX "public"."item_error_fingerprint" ON "public"."item_error"("fingerprint" NULLS FIRST, "finished_at" NULLS FIRST); 
CREATE CACHED TABLE "public"."task_label"(
    "name" CHARACTER VARYING(64) NOT NULL,
    "label_value" CHARACTER VARYING(400) NOT NULL,
    "task_id" UUID NOT NULL
);        
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4DD" PRIMARY KEY("name", "label_value", "task_id");      
INSERT INTO "public"."task_label" VALUES
('customer', '4711', UUID '01a2f559-a661-7dcd-8782-5c254569b5e9');    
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
INSERT INTO "public"."audit" VALUES
(UUID '01a2f559-995f-7bb9-bdc0-0f9491440c0f', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:19.615007+00', 'loopback', 'task.cancel', '01a2f559-98a2-7794-a7a0-c518a3d7b770', '', 1, 202),
(UUID '01a2f559-9fd4-7791-9513-89c2ffbb4420', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:21.26832+00', 'loopback', 'group.cancel', '01a2f559-9f3e-7f79-b8e7-f8c9330b7f75', '', 1, 202),
(UUID '01a2f559-a89e-761a-8d72-6174433ec8cf', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.518393+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201),
(UUID '01a2f559-a95d-7992-b8af-726431d4b89c', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:23.709656+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2f559-a8dc-7bc0-9cea-146ba4362ced', 1, 202),
(UUID '01a2f559-ab6d-7f8f-9e44-7aa139ee4485', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.237877+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200),
(UUID '01a2f559-ac20-7f64-8c3e-33170fe61861', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.416687+00', 'loopback', 'error.ignore', '4df45e087e6b36a0', '', 1, 200),
(UUID '01a2f559-ad5a-7508-8da3-576a2664930a', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.730339+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2f559-ac6b-7d17-85ae-b9d42113895b, filter: state:scheduled task:nothing', 0, 202);          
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
INSERT INTO "public"."queue_pause" VALUES
('released-idle', TRUE, 'upgrade', 'loopback', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:24.130023+00', NULL, 1799412624130, 1799412624130, '');    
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
(1, 'rabbitmq/2', 'vm (pid 13008)', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:50.586388+00', NULL, 0);             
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
INSERT INTO "public"."task_log" VALUES
(UUID '01a2f559-8398-778e-a2aa-75bc92498486', 0, 1, '[{"seq":1,"at":1799412614134,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2f559-8398-778e-a2aa-75bc92498486', 0, 2, '[{"seq":1,"at":1799412617189,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2f559-91cb-7433-87a6-cf90b4010ebb', 0, 1, '[{"seq":1,"at":1799412617698,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139),
(UUID '01a2f559-a0ad-7a1e-bde2-8586bcf582b3', 0, 1, '[{"seq":1,"at":1799412621610,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2f559-a0ad-7a1e-bde2-8586bcf582b3', 0, 2, '[{"seq":1,"at":1799412622684,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2f559-c604-7453-a616-8a15f96f2db0', 0, 1, '[{"seq":1,"at":1799412631063,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);           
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
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', UUID '01a2f559-7eba-7394-ad43-17f9ebb73aea', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', UUID '01a2f559-8398-778e-a2aa-75bc92498486', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', UUID '01a2f559-91cb-7433-87a6-cf90b4010ebb', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', UUID '01a2f559-9393-7e64-8a7a-1e815a587f57', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', UUID '01a2f559-97f9-76bd-9bba-d2830e3de01b', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', UUID '01a2f559-9842-728f-81d7-3508e98d9883', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', UUID '01a2f559-98a2-7794-a7a0-c518a3d7b770', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', UUID '01a2f559-99bd-760f-982c-bd31af812e1f', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', UUID '01a2f559-9d1e-7a41-b03a-d93d844290f5', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', UUID '01a2f559-9f3e-7f79-b8e7-f8c9330b7f75', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', UUID '01a2f559-9fef-72d2-a99f-0119febcf8ef', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', UUID '01a2f559-a661-7dcd-8782-5c254569b5e9', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', UUID '01a2f559-c5a2-7074-a64b-adf222d76c3f', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', UUID '01a2f559-c604-7453-a616-8a15f96f2db0', NULL);        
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
CREATE CACHED TABLE "public"."producer_instance"(
    "id" UUID NOT NULL,
    "version" CHARACTER VARYING(100) NOT NULL,
    "host" CHARACTER VARYING(300) NOT NULL,
    "started_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "seen_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);              
ALTER TABLE "public"."producer_instance" ADD CONSTRAINT "public"."CONSTRAINT_9" PRIMARY KEY("id");             
INSERT INTO "public"."producer_instance" VALUES
(UUID '98529211-dd91-4174-bc23-ee5dbaaf8404', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2027-01-08 12:49:44.05876+00', TIMESTAMP WITH TIME ZONE '2027-01-08 12:50:34.212889+00');      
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
(5, 1799412610, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1799412610, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '18:1', '18:1', FALSE),
(5, 1799412610, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1799412610, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1799412615, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '6:1 11:1', '9:1', FALSE),
(5, 1799412615, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', FALSE),
(5, 1799412615, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1799412615, 'released-idle', 'text.word_count', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1799412615, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', FALSE),
(5, 1799412615, 'released-busy', 'text.word_count', '', 'SUBMITTED', 4, '', '', FALSE),
(5, 1799412620, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '2:1', '', FALSE),
(5, 1799412620, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '14:1', '14:1', FALSE),
(5, 1799412620, 'released-idle', 'text.word_count', '', 'REVOKED', 1, '', '', FALSE),
(5, 1799412620, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1799412620, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE),
(5, 1799412620, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 4, '0:1 1:1 9:1 15:1', '11:1 15:1 16:2', FALSE),
(5, 1799412620, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1799412620, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '14:1', '13:1', FALSE),
(5, 1799412620, 'released-idle', 'text.word_count', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1799412620, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1799412620, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1799412630, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1799412630, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1799412630, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', FALSE);         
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
CREATE CACHED TABLE "public"."turn_request"(
    "seq" BIGINT GENERATED BY DEFAULT AS IDENTITY(START WITH 1) NOT NULL,
    "task_id" UUID NOT NULL,
    "kind" CHARACTER VARYING(10) NOT NULL,
    "due_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "closing" CHARACTER VARYING
);           
ALTER TABLE "public"."turn_request" ADD CONSTRAINT "public"."CONSTRAINT_D4" PRIMARY KEY("seq");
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
CREATE INDEX "public"."lane_ready" ON "public"."lane"("ready_in" NULLS FIRST, "pass" NULLS FIRST, "id" NULLS FIRST);           
CREATE INDEX "public"."lane_not_before" ON "public"."lane"("not_before" NULLS FIRST);          
CREATE CACHED TABLE "public"."lane_set"(
    "name" CHARACTER VARYING(1100) NOT NULL,
    "pass" DOUBLE PRECISION NOT NULL,
    "served" BIGINT NOT NULL
);    
ALTER TABLE "public"."lane_set" ADD CONSTRAINT "public"."CONSTRAINT_9F" PRIMARY KEY("name");   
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
