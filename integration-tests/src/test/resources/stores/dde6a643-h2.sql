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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2027-01-10 03:10:44.507724', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2027-01-10 03:10:44.622317', 28, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2027-01-10 03:10:44.631004', 3, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2027-01-10 03:10:44.656374', 18, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2027-01-10 03:10:44.788476', 122, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2027-01-10 03:10:44.816742', 8, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2027-01-10 03:10:44.902855', 73, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2027-01-10 03:10:44.931651', 11, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2027-01-10 03:10:44.958939', 11, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2027-01-10 03:10:45.009302', 34, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2027-01-10 03:10:45.09591', 73, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2027-01-10 03:10:45.158488', 36, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2027-01-10 03:10:45.173722', 5, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2027-01-10 03:10:45.182116', 6, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2027-01-10 03:10:45.19405', 9, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2027-01-10 03:10:45.249093', 39, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2027-01-10 03:10:45.256237', 1, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2027-01-10 03:10:45.288971', 2, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2027-01-10 03:10:45.303689', 7, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2027-01-10 03:10:45.341482', 8, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2027-01-10 03:10:45.351526', 5, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2027-01-10 03:10:45.360921', 5, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2027-01-10 03:10:45.411019', 19, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2027-01-10 03:10:45.439531', 4, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2027-01-10 03:10:45.671232', 222, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2027-01-10 03:10:45.703451', 15, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2027-01-10 03:10:45.770923', 54, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2027-01-10 03:10:45.854815', 71, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2027-01-10 03:10:45.888863', 2, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2027-01-10 03:10:45.916517', 18, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2027-01-10 03:10:46.055927', 130, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2027-01-10 03:10:46.160176', 99, TRUE),
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2027-01-10 03:10:46.182638', 12, TRUE);     
INSERT INTO "public"."flyway_schema_history" VALUES
(33, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, '', TIMESTAMP '2027-01-10 03:10:46.257508', 45, TRUE),
(34, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, '', TIMESTAMP '2027-01-10 03:10:46.263425', 3, TRUE),
(35, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, '', TIMESTAMP '2027-01-10 03:10:46.357098', 84, TRUE),
(36, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -483123283, '', TIMESTAMP '2027-01-10 03:10:46.369295', 2, TRUE),
(37, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, '', TIMESTAMP '2027-01-10 03:10:46.376225', 4, TRUE),
(38, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, '', TIMESTAMP '2027-01-10 03:10:46.380112', 2, TRUE),
(39, '36', 'application of schedules', 'SQL', 'V36__application_of_schedules.sql', 366545345, '', TIMESTAMP '2027-01-10 03:10:46.392073', 8, TRUE),
(40, '37', 'items apart', 'SQL', 'V37__items_apart.sql', 939823896, '', TIMESTAMP '2027-01-10 03:10:46.408171', 10, TRUE),
(41, '38', 'hashes of named keys', 'JDBC', 'dev.warren.engine.schema.V38__hashes_of_named_keys', NULL, '', TIMESTAMP '2027-01-10 03:10:46.411786', 2, TRUE),
(42, '39', 'review of stopped keys', 'SQL', 'V39__review_of_stopped_keys.sql', 1098535062, '', TIMESTAMP '2027-01-10 03:10:46.447652', 23, TRUE),
(43, '40', 'context of idempotency keys', 'SQL', 'V40__context_of_idempotency_keys.sql', -1522351128, '', TIMESTAMP '2027-01-10 03:10:46.47242', 8, TRUE),
(44, '41', 'waits tries and undo steps', 'SQL', 'V41__waits_tries_and_undo_steps.sql', 1857776335, '', TIMESTAMP '2027-01-10 03:10:46.518706', 26, TRUE),
(45, '42', 'steps without suffixes', 'JDBC', 'dev.warren.engine.schema.V42__steps_without_suffixes', NULL, '', TIMESTAMP '2027-01-10 03:10:46.521103', 1, TRUE),
(46, '43', 'values from java', 'SQL', 'V43__values_from_java.sql', 1015056454, '', TIMESTAMP '2027-01-10 03:10:46.526782', 3, TRUE),
(47, '44', 'item errors', 'SQL', 'V44__item_errors.sql', -695030055, '', TIMESTAMP '2027-01-10 03:10:46.528995', 0, TRUE),
(48, '45', 'errors of stored chunks', 'JDBC', 'dev.warren.engine.schema.V45__errors_of_stored_chunks', NULL, '', TIMESTAMP '2027-01-10 03:10:46.531153', 1, TRUE),
(49, '46', 'winners and strict code', 'JDBC', 'dev.warren.engine.schema.V46__winners_and_strict_code', NULL, '', TIMESTAMP '2027-01-10 03:10:46.533513', 1, TRUE),
(50, '47', 'instance leases', 'SQL', 'V47__instance_leases.sql', -855657468, '', TIMESTAMP '2027-01-10 03:10:46.54016', 5, TRUE),
(51, '47.1', 'claim indexes', 'SQL', 'V47_1__claim_indexes.sql', 1564756573, '', TIMESTAMP '2027-01-10 03:10:46.555204', 12, TRUE),
(52, '48', 'application of the store', 'SQL', 'V48__application_of_the_store.sql', 425072652, '', TIMESTAMP '2027-01-10 03:10:46.563505', 5, TRUE),
(53, '49', 'adaptive limits', 'SQL', 'V49__adaptive_limits.sql', -1361445492, '', TIMESTAMP '2027-01-10 03:10:46.585511', 18, TRUE);      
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
('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"366d","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2026a.1', 'ACTIVE', NULL, TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', NULL, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.931217+00', NULL, NULL, NULL, NULL, FALSE, 1799550658931, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.931217+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.931217+00', NULL, FALSE);      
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
(UUID '01a2fd93-ee47-79b0-990c-6565db4f4234', 'CANCEL', 'state:scheduled task:nothing', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.167855+00', 10000, 'loopback', 0, TRUE, 'DONE', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.167855+00', UUID 'ffffffff-ffff-ffff-ffff-ffffffffffff', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.222447+00', 0, '', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.20975+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.222447+00', NULL);     
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);    
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");             
INSERT INTO "public"."task_content" VALUES
(UUID '01a2fd93-cccc-7e8b-aa46-105121904fbd', U&'["caf\00e9 \0451\0436 \+01f407 it''s"]', '{}'),
(UUID '01a2fd93-cf5b-778b-8254-da6c2a08e8ae', '["order 17 is missing"]', '{}'),
(UUID '01a2fd93-d585-76c2-909a-fed286b5ed91', '["order 18 is missing"]', '{}'),
(UUID '01a2fd93-d6d8-7cdf-98c4-b7c6b43c0d48', '["too late"]', '{}'),
(UUID '01a2fd93-dd0e-70de-8ab4-0ec2ba521276', '["tomorrow"]', '{}'),
(UUID '01a2fd93-dd1b-7ee9-b5f3-22d3dbc4f62b', '["on the broker"]', '{}'),
(UUID '01a2fd93-dd3c-75da-88fc-51fabca6e117', '["cancelled"]', '{}'),
(UUID '01a2fd93-dd6f-868a-befe-3b4cf5840000', '["a","a b"]', '{}'),
(UUID '01a2fd93-dd6f-8bcc-ad0a-1f37b3890000', '["a b c"]', '{}'),
(UUID '01a2fd93-deef-802d-b201-fb57155c0000', '[0,-1]', '{}'),
(UUID '01a2fd93-deef-859c-a582-4886409a0000', '[0]', '{}'),
(UUID '01a2fd93-e117-8869-a634-c157e7700000', '["never","ever"]', '{}'),
(UUID '01a2fd93-e1bb-8619-a936-9c51c5590000', '["waits","in the"]', '{}'),
(UUID '01a2fd93-e1bb-8547-83b2-212b90fd0000', '["outbox","of the store"]', '{}'),
(UUID '01a2fd93-e1bb-82ef-9ddc-f28930950000', '["too"]', '{}'),
(UUID '01a2fd93-e21a-7281-8e16-5c1cdcd8036a', '["order 17 is missing"]', '{}'),
(UUID '01a2fd93-e8e6-7ece-a31d-edde0b7d9ad1', '["labelled"]', '{}'),
(UUID '01a2fd93-ea23-73c2-bf5f-c670ae08cf2e', '["2027-01-10T03:10:59.107593Z"]', '{}'),
(UUID '01a2fd94-0628-7f68-9a32-59d46725727e', '[15]', '{}'),
(UUID '01a2fd94-065e-760f-aede-57764dfb378f', '["tries again"]', '{}'); 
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
(UUID '01a2fd93-cf5b-778b-8254-da6c2a08e8ae', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:52.259649+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:52.27234+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL),
(UUID '01a2fd93-e21a-7281-8e16-5c1cdcd8036a', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:57.141831+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:57.1435+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL),
(UUID '01a2fd94-065e-760f-aede-57764dfb378f', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:06.354044+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:06.358596+00', 'IllegalStateException', 'tries again', NULL, NULL);             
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
(UUID '01a2fd93-dd6f-7e87-9e70-a1f29267cd90', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.855941+00'),
(UUID '01a2fd93-deef-76d9-880e-5bf2a0b2e66a', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.239798+00'),
(UUID '01a2fd93-e117-7b7e-a8f0-705bc1955f6c', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.791647+00'),
(UUID '01a2fd93-e1bb-77d5-bf08-179e37c575d8', 'text.word_count', 'released-full', 'RELEASED', 5, 2, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.955601+00');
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
(UUID '01a2fd93-cccc-7e8b-aa46-105121904fbd', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:51.596835+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:51.670285+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:52.087749+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1899228569194116167, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd93-cf5b-778b-8254-da6c2a08e8ae', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:52.251822+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:53.521981+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:53.528422+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\000a\0009at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\000a\0009at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\000a\0009at dev.warren.worker.slot.Slots.execute(Slots.java:204)\000a\0009at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\000a\0009at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\000a\0009at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\000a\0009at dev.warren.worker.step.StepLine.during(StepLine.java:70)\000a\0009at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\000a\0009at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)\000a\0009at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\000a\0009at dev.warren.worker.slot.Slots.hold(Slots.java:141)\000a\0009at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\000a\0009at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\000a\0009at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\000a\0009at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\000a\0009at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\000a\0009at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 303, 2999, NULL, NULL, NULL, UUID '01a2fd93-e21a-7281-8e16-5c1cdcd8036a', '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"81582778-6932-4e2e-85a3-be44df805d3a","losses":0,"forgiven":0,"waits":null}', NULL, NULL, 14439635046465839, TRUE, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);  
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fd93-d585-76c2-909a-fed286b5ed91', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:53.829806+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:53.842659+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:53.863156+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 18 is missing', U&'java.lang.IllegalStateException: order 18 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\000a\0009at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\000a\0009at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\000a\0009at dev.warren.worker.slot.Slots.execute(Slots.java:204)\000a\0009at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\000a\0009at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\000a\0009at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\000a\0009at dev.warren.worker.step.StepLine.during(StepLine.java:70)\000a\0009at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\000a\0009at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)\000a\0009at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\000a\0009at dev.warren.worker.slot.Slots.hold(Slots.java:141)\000a\0009at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\000a\0009at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\000a\0009at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\000a\0009at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\000a\0009at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\000a\0009at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 164, 2999, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 5033667360388614749, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);             
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fd93-d6d8-7cdf-98c4-b7c6b43c0d48', 'text.word_count', 'released-busy', 'EXPIRED', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.167474+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.168474+00', NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:54.16845+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.418167+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 5124389192232448557, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd93-dd0e-70de-8ab4-0ec2ba521276', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, TIMESTAMP WITH TIME ZONE '2027-01-11 03:10:55.75787+00', NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2027-01-11 03:10:55.75787+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.75846+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-11 03:10:55.75787+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2862756755742100445, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fd93-dd1b-7ee9-b5f3-22d3dbc4f62b', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.771573+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.896828+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2796131842042797877, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fd93-dd3c-75da-88fc-51fabca6e117', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.804942+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.829404+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -343654449764691175, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd93-dd6f-868a-befe-3b4cf5840000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.855941+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.913897+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.088818+00', NULL, NULL, UUID '01a2fd93-dd6f-7e87-9e70-a1f29267cd90', 0, 2, 2, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 4778093023954048569, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd93-dd6f-8bcc-ad0a-1f37b3890000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.855941+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.024166+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.188094+00', NULL, NULL, UUID '01a2fd93-dd6f-7e87-9e70-a1f29267cd90', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1575248222608747121, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);         
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fd93-deef-802d-b201-fb57155c0000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.239798+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.368673+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.564162+00', NULL, NULL, UUID '01a2fd93-deef-76d9-880e-5bf2a0b2e66a', 0, 2, 2, 1, 0, FALSE, NULL, NULL, TRUE, FALSE, 'ItemsFailed', U&'1 of 2 items failed; 1 \00d7 IllegalArgumentException: seconds must be from 0 to 86400: -1.0', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\n\tat java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n\tat dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n\tat dev.warren.worker.execute.MapTask.runItem(MapTask.java:149)\n\tat dev.warren.worker.execute.MapTask.runItems(MapTask.java:126)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:58)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n\tat dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n\tat dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:107)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n\tat dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n\tat dev.warren.worker.slot.Slots.execute(Slots.java:204)\n\tat dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n\tat dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n\tat dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n\tat dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n\tat dev.warren.worker.step.StepLine.during(StepLine.java:70)\n\tat dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n\tat dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)\n\tat dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n\tat dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n\tat dev.warren.worker.slot.Slots.hold(Slots.java:141)\n\tat dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n\tat dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n\tat dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n\tat dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n\tat dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n\tat dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n\tat dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n\tat dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n\tat dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n\tat dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n\tat dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n\tat java.base/java.lang.Thread.run(Thread.java:1474)\n"}}]', NULL, 8, 3480, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 602209538940873203, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fd93-deef-859c-a582-4886409a0000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.239798+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.376544+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.476667+00', NULL, NULL, UUID '01a2fd93-deef-76d9-880e-5bf2a0b2e66a', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 5772909367714771869, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd93-e117-8869-a634-c157e7700000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.791647+00', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.912284+00', NULL, NULL, UUID '01a2fd93-e117-7b7e-a8f0-705bc1955f6c', 0, 2, 0, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1108025073354830707, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd93-e1bb-8619-a936-9c51c5590000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.955601+00', NULL, NULL, NULL, NULL, UUID '01a2fd93-e1bb-77d5-bf08-179e37c575d8', 0, 2, 0, 0, 0, FALSE, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:57.122448+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7185689305677314141, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fd93-e1bb-8547-83b2-212b90fd0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.955601+00', NULL, NULL, NULL, NULL, UUID '01a2fd93-e1bb-77d5-bf08-179e37c575d8', 2, 2, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:10.141+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -2468517148686570443, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fd93-e1bb-82ef-9ddc-f28930950000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.955601+00', NULL, NULL, NULL, NULL, UUID '01a2fd93-e1bb-77d5-bf08-179e37c575d8', 4, 1, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:10.141+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -6511832429635233043, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2fd93-e21a-7281-8e16-5c1cdcd8036a', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:57.050552+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.433672+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.45459+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:565)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\000a\0009at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\000a\0009at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\000a\0009at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\000a\0009at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\000a\0009at dev.warren.worker.slot.Slots.execute(Slots.java:204)\000a\0009at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\000a\0009at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\000a\0009at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\000a\0009at dev.warren.worker.step.StepLine.during(StepLine.java:70)\000a\0009at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\000a\0009at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)\000a\0009at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\000a\0009at dev.warren.worker.slot.Slots.hold(Slots.java:141)\000a\0009at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\000a\0009at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\000a\0009at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\000a\0009at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\000a\0009at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\000a\0009at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\000a\0009at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\000a\0009at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\000a\0009at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\000a\0009at java.base/java.lang.Thread.run(Thread.java:1474)\000a', NULL, NULL, 303, 2999, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, UUID '01a2fd93-cf5b-778b-8254-da6c2a08e8ae', NULL, NULL, NULL, NULL, 1, '{"turn":0,"owner":"aa11c953-551d-4287-97af-5a46e66f9a6f","losses":0,"forgiven":0,"waits":null}', NULL, NULL, -1246528064602622739, TRUE, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL);           
INSERT INTO "public"."task"("id", "task", "queue", "state", "priority", "eta", "expires", "time_limit_ms", "max_retries", "attempts", "retries", "due_at", "worker", "submitted_at", "started_at", "finished_at", "progress_current", "progress_total", "group_id", "first_item", "items", "done", "failed", "generation", "star", "publish_at", "heard_at", "accepted", "cancel_requested", "error_type", "error_message", "error_trace", "result", "soft_time_limit_ms", "content_bytes", "result_bytes", "schedule_id", "scheduled_for", "trace_parent", "retried_as", "error_fingerprint", "labels", "retry_of", "headers", "reply_at", "on_failure", "flow", "dispatch", "run_state", "parent_id", "parent_step", "life", "stepless", "more_options", "durable_state", "application", "app_version", "repair_since", "items_apart", "wait_reason", "owner") VALUES
(UUID '01a2fd93-e8e6-7ece-a31d-edde0b7d9ad1', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.790471+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.807056+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.824848+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -881924112570738581, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd93-ea23-73c2-bf5f-c670ae08cf2e', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.107593+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.623883+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.695037+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.107593+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -204061059816367691, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd94-0628-7f68-9a32-59d46725727e', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:06.28097+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:06.297681+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:06.3062+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8900023095577601205, NULL, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL),
(UUID '01a2fd94-065e-760f-aede-57764dfb378f', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:06.334866+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:06.354044+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:07.437476+00', TRUE, FALSE, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL, NULL, 997919738470684685, TRUE, NULL, NULL, NULL, NULL, NULL, FALSE, NULL, NULL); 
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
INSERT INTO "public"."schedule_run" VALUES
('leap-day', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.107593+00', 'MANUAL', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.107593+00', 'MANUAL', NULL, UUID '01a2fd93-ea23-73c2-bf5f-c670ae08cf2e', 1, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.107593+00');               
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
('4df45e087e6b36a0', 'IllegalStateException', 'order ? is missing', U&'dev.warren.demo.DemoTasks.fail\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.TaskMethod.call', 'IGNORED', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:53.528422+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:58.45459+00'),
('9da78a7c02e8a5f4', 'IllegalArgumentException', 'seconds must be from ? to ?: ?', U&'dev.warren.demo.DemoTasks.requirePossible\000adev.warren.demo.DemoTasks.sleep\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.564162+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.564162+00');              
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
(UUID '01a2fd93-deef-802d-b201-fb57155c0000', '9da78a7c02e8a5f4', 1, 'seconds must be from 0 to 86400: -1.0', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.564162+00');              
CREATE INDEX "public"."item_error_fingerprint" ON "public"."item_error"("fingerprint" NULLS FIRST, "finished_at" NULLS FIRST); 
CREATE CACHED TABLE "public"."task_label"(
    "name" CHARACTER VARYING(64) NOT NULL,
    "label_value" CHARACTER VARYING(400) NOT NULL,
    "task_id" UUID NOT NULL
);        
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4DD" PRIMARY KEY("name", "label_value", "task_id");      
INSERT INTO "public"."task_label" VALUES
('customer', '4711', UUID '01a2fd93-e8e6-7ece-a31d-edde0b7d9ad1');    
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
(UUID '01a2fd93-dd5e-76f1-9733-f7a3dfbc8aa0', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:55.838851+00', 'loopback', 'task.cancel', '01a2fd93-dd3c-75da-88fc-51fabca6e117', '', 1, 202),
(UUID '01a2fd93-e1a5-7af2-9045-0f9f4d45c782', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:56.933853+00', 'loopback', 'group.cancel', '01a2fd93-e117-7b7e-a8f0-705bc1955f6c', '', 1, 202),
(UUID '01a2fd93-e9dd-710a-8557-67a90d57459e', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.037361+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201),
(UUID '01a2fd93-ebd1-7528-8396-44131c18bdd5', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.537972+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2fd93-ea23-73c2-bf5f-c670ae08cf2e', 1, 202),
(UUID '01a2fd93-edc9-7d97-a026-9ec045effb19', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.041447+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200),
(UUID '01a2fd93-ee28-7502-b77a-0cdc1a46d553', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.13606+00', 'loopback', 'error.ignore', '4df45e087e6b36a0', '', 1, 200),
(UUID '01a2fd93-ee7c-7d5f-80d6-eecb667d2f85', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:00.220269+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2fd93-ee47-79b0-990c-6565db4f4234, filter: state:scheduled task:nothing', 0, 202);          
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
('released-idle', TRUE, 'upgrade', 'loopback', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:59.985673+00', NULL, 1799550659985, 1799550659985, '');    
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
(1, 'rabbitmq/3', 'vm (pid 16162)', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:23.63989+00', NULL, 0);              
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
(UUID '01a2fd93-cf5b-778b-8254-da6c2a08e8ae', 0, 1, '[{"seq":1,"at":1799550652267,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2fd93-cf5b-778b-8254-da6c2a08e8ae', 0, 2, '[{"seq":1,"at":1799550653522,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2fd93-d585-76c2-909a-fed286b5ed91', 0, 1, '[{"seq":1,"at":1799550653846,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139),
(UUID '01a2fd93-e21a-7281-8e16-5c1cdcd8036a', 0, 1, '[{"seq":1,"at":1799550657142,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2fd93-e21a-7281-8e16-5c1cdcd8036a', 0, 2, '[{"seq":1,"at":1799550658434,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2fd94-065e-760f-aede-57764dfb378f', 0, 1, '[{"seq":1,"at":1799550666357,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);           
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
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', UUID '01a2fd93-cccc-7e8b-aa46-105121904fbd', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', UUID '01a2fd93-cf5b-778b-8254-da6c2a08e8ae', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', UUID '01a2fd93-d585-76c2-909a-fed286b5ed91', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', UUID '01a2fd93-d6d8-7cdf-98c4-b7c6b43c0d48', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', UUID '01a2fd93-dd0e-70de-8ab4-0ec2ba521276', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', UUID '01a2fd93-dd1b-7ee9-b5f3-22d3dbc4f62b', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', UUID '01a2fd93-dd3c-75da-88fc-51fabca6e117', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', UUID '01a2fd93-dd6f-7e87-9e70-a1f29267cd90', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', UUID '01a2fd93-deef-76d9-880e-5bf2a0b2e66a', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', UUID '01a2fd93-e117-7b7e-a8f0-705bc1955f6c', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', UUID '01a2fd93-e1bb-77d5-bf08-179e37c575d8', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', UUID '01a2fd93-e8e6-7ece-a31d-edde0b7d9ad1', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', UUID '01a2fd94-0628-7f68-9a32-59d46725727e', NULL),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', UUID '01a2fd94-065e-760f-aede-57764dfb378f', NULL);        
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
(UUID '49143071-2424-4465-b50b-4cb123f4459c', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2027-01-10 03:10:48.076409+00', TIMESTAMP WITH TIME ZONE '2027-01-10 03:11:08.140358+00');     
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
    "admitted" BOOLEAN,
    "cost" INTEGER DEFAULT 0 NOT NULL,
    "admitted_at" TIMESTAMP(6) WITH TIME ZONE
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
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL,
    "application_name" CHARACTER VARYING,
    "application_package" CHARACTER VARYING,
    "application_schema" CHARACTER VARYING
);        
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");               
INSERT INTO "public"."store_identity" VALUES
(1, UUID '2ea92260-c8b4-4ab7-8419-95c8e03ca80e', NULL, NULL, NULL);               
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
(5, 1799550650, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE, NULL),
(5, 1799550650, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '2:1 7:1', '8:1', FALSE, NULL),
(5, 1799550650, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '18:1', '13:1', FALSE, NULL),
(5, 1799550650, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', FALSE, NULL),
(5, 1799550650, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '7:1', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 4, '2:1 4:1 11:1 14:1', '9:1 12:1 15:1 19:1', FALSE, NULL),
(5, 1799550655, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE, NULL),
(5, 1799550655, 'released-idle', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'text.word_count', '', 'SUBMITTED', 5, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '11:1', '15:1', FALSE, NULL),
(5, 1799550655, 'released-idle', 'text.word_count', '', 'REVOKED', 2, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', FALSE, NULL),
(5, 1799550655, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '14:1', '15:1', FALSE, NULL),
(5, 1799550665, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE, NULL),
(5, 1799550665, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE, NULL),
(5, 1799550665, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', FALSE, NULL);     
CREATE INDEX "public"."task_series_bucket" ON "public"."task_series"("step" NULLS FIRST, "summed" NULLS FIRST, "bucket" NULLS FIRST);          
ALTER TABLE "public"."item_error" ADD CONSTRAINT "public"."CONSTRAINT_8A" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;   
ALTER TABLE "public"."task_output" ADD CONSTRAINT "public"."CONSTRAINT_72" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;  
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4D" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;   
ALTER TABLE "public"."key_limit" ADD CONSTRAINT "public"."CONSTRAINT_9D" FOREIGN KEY("limit_name") REFERENCES "public"."flow_limit"("name") ON DELETE CASCADE NOCHECK;         
ALTER TABLE "public"."task_recipient" ADD CONSTRAINT "public"."CONSTRAINT_40" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;               
ALTER TABLE "public"."task_chunk" ADD CONSTRAINT "public"."CONSTRAINT_4D5" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;  
