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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2026-12-29 23:02:32.403919', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2026-12-29 23:02:32.622792', 92, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2026-12-29 23:02:32.674986', 18, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2026-12-29 23:02:32.759468', 67, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2026-12-29 23:02:32.864443', 88, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2026-12-29 23:02:32.988659', 10, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2026-12-29 23:02:33.081105', 76, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2026-12-29 23:02:33.116403', 21, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2026-12-29 23:02:33.139642', 11, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2026-12-29 23:02:33.195539', 35, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2026-12-29 23:02:33.243198', 31, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2026-12-29 23:02:33.288815', 35, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2026-12-29 23:02:33.313069', 2, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2026-12-29 23:02:33.336566', 17, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2026-12-29 23:02:33.368344', 10, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2026-12-29 23:02:33.465969', 75, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2026-12-29 23:02:33.488519', 2, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2026-12-29 23:02:33.520201', 11, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2026-12-29 23:02:33.544572', 5, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2026-12-29 23:02:33.567067', 7, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2026-12-29 23:02:33.587745', 6, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2026-12-29 23:02:33.610745', 2, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2026-12-29 23:02:33.641391', 20, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2026-12-29 23:02:33.658338', 4, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2026-12-29 23:02:33.79882', 129, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2026-12-29 23:02:33.806558', 2, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2026-12-29 23:02:33.828188', 15, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2026-12-29 23:02:33.890641', 53, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2026-12-29 23:02:33.910517', 2, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2026-12-29 23:02:33.962152', 39, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2026-12-29 23:02:34.060144', 85, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2026-12-29 23:02:34.211989', 136, TRUE),
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2026-12-29 23:02:34.224191', 4, TRUE);  
INSERT INTO "public"."flyway_schema_history" VALUES
(33, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, '', TIMESTAMP '2026-12-29 23:02:34.330557', 97, TRUE),
(34, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, '', TIMESTAMP '2026-12-29 23:02:34.340189', 2, TRUE),
(35, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, '', TIMESTAMP '2026-12-29 23:02:34.510559', 155, TRUE),
(36, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -483123283, '', TIMESTAMP '2026-12-29 23:02:34.524235', 1, TRUE),
(37, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, '', TIMESTAMP '2026-12-29 23:02:34.544711', 6, TRUE),
(38, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, '', TIMESTAMP '2026-12-29 23:02:34.560106', 2, TRUE);              
CREATE INDEX "public"."flyway_schema_history_s_idx" ON "public"."flyway_schema_history"("success" NULLS FIRST);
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
    "ended_at" TIMESTAMP(6) WITH TIME ZONE
);       
ALTER TABLE "public"."bulk_operation" ADD CONSTRAINT "public"."CONSTRAINT_F" PRIMARY KEY("id");
INSERT INTO "public"."bulk_operation" VALUES
(UUID '01a2c40a-f583-7740-a951-d2ea55b914b3', 'CANCEL', 'state:scheduled task:nothing', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:02.275072+00', 100, 'loopback', 0, TRUE, 'DONE', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:02.275072+00', UUID 'ffffffff-ffff-ffff-ffff-ffffffffffff', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:02.960131+00', 0, '', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:02.907382+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:02.960131+00');            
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
    "updated_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);
ALTER TABLE "public"."schedule" ADD CONSTRAINT "public"."CONSTRAINT_D" PRIMARY KEY("id");      
INSERT INTO "public"."schedule" VALUES
('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"24h","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2025a.1', 'ACTIVE', NULL, TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', NULL, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.825806+00', NULL, NULL, NULL, NULL, FALSE, 1798585379825, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.825806+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.825806+00');    
CREATE INDEX "public"."schedule_next_at" ON "public"."schedule"("status" NULLS FIRST, "next_at" NULLS FIRST);  
CREATE INDEX "public"."schedule_buffered" ON "public"."schedule"("buffered" NULLS FIRST);      
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);    
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");             
INSERT INTO "public"."task_content" VALUES
(UUID '01a2c40a-c2df-7301-9a3d-f904c63ea846', U&'["caf\00e9 \0451\0436 \+01f407 it''s"]', '{}'),
(UUID '01a2c40a-c5d9-7c1d-b344-d68bf06720f1', '["order 17 is missing"]', '{}'),
(UUID '01a2c40a-cdd3-7b0c-8bae-add6e892487d', '["order 18 is missing"]', '{}'),
(UUID '01a2c40a-cfcd-7ae1-9ea6-293169c557d9', '["too late"]', '{}'),
(UUID '01a2c40a-d6c5-7b6f-8303-1599f27bba77', '["tomorrow"]', '{}'),
(UUID '01a2c40a-d7a1-7a94-8cbc-bea4f344d1a6', '["on the broker"]', '{}'),
(UUID '01a2c40a-d94e-78a5-b8fb-99cd2a998a10', '["cancelled"]', '{}'),
(UUID '01a2c40a-db12-834d-a335-b31ccbef0000', '["a","a b"]', '{}'),
(UUID '01a2c40a-db12-85bf-bbaf-1b8301b70000', '["a b c"]', '{}'),
(UUID '01a2c40a-dddd-831f-b604-77c0a5450000', '[0,-1]', '{}'),
(UUID '01a2c40a-dddd-8ee2-abeb-54262b7f0000', '[0]', '{}'),
(UUID '01a2c40a-e0cf-8875-800b-ac0cd86e0000', '["never","ever"]', '{}'),
(UUID '01a2c40a-e3f0-8ea1-8096-a1bef1aa0000', '["waits","in the"]', '{}'),
(UUID '01a2c40a-e3f0-8b8f-824e-71009dd90000', '["outbox","of the store"]', '{}'),
(UUID '01a2c40a-e3f0-8c0a-bc7c-fc37ccf10000', '["too"]', '{}'),
(UUID '01a2c40a-e4d0-70de-b3c8-92077d2c9559', '["order 17 is missing"]', '{}'),
(UUID '01a2c40a-eb6c-74b9-a074-cb54d89bedb5', '["labelled"]', '{}'),
(UUID '01a2c40a-f108-7b90-aa88-776eaac4f13e', '["2026-12-29T23:03:01.128033Z"]', '{}'),
(UUID '01a2c40b-1058-7d7c-abab-51622e196ab1', '[15]', '{}'),
(UUID '01a2c40b-1096-7180-9106-5999c28a6a7f', '["tries again"]', '{}'); 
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
(UUID '01a2c40a-c5d9-7c1d-b344-d68bf06720f1', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:50.09561+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:50.152238+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL),
(UUID '01a2c40a-e4d0-70de-b3c8-92077d2c9559', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:58.025931+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:58.040701+00', 'IllegalStateException', 'order 17 is missing', NULL, NULL),
(UUID '01a2c40b-1096-7180-9106-5999c28a6a7f', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:09.22834+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:09.25929+00', 'IllegalStateException', 'tries again', NULL, NULL);             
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
(UUID '01a2c40a-db12-7b00-bbf0-90655faf6c2b', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:55.506212+00'),
(UUID '01a2c40a-dddd-7f8b-8c9e-3eaa9f781151', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.22139+00'),
(UUID '01a2c40a-e0cf-7f52-b4cd-8ca9439f27da', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.97585+00'),
(UUID '01a2c40a-e3f0-78b4-a003-e4b9d4205f12', 'text.word_count', 'released-full', 'RELEASED', 5, 2, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:57.776346+00');  
CREATE INDEX "public"."task_group_stage" ON "public"."task_group"("stage" NULLS FIRST, "id" NULLS FIRST);      
CREATE INDEX "public"."task_group_age" ON "public"."task_group"("stage" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);            
CREATE CACHED TABLE "public"."idempotency"(
    "request_key" CHARACTER VARYING(600) NOT NULL,
    "fingerprint" CHARACTER VARYING(64) NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."idempotency" ADD CONSTRAINT "public"."CONSTRAINT_2" PRIMARY KEY("request_key");          
INSERT INTO "public"."idempotency" VALUES
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', UUID '01a2c40a-c2df-7301-9a3d-f904c63ea846'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', UUID '01a2c40a-c5d9-7c1d-b344-d68bf06720f1'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', UUID '01a2c40a-cdd3-7b0c-8bae-add6e892487d'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', UUID '01a2c40a-cfcd-7ae1-9ea6-293169c557d9'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', UUID '01a2c40a-d6c5-7b6f-8303-1599f27bba77'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', UUID '01a2c40a-d7a1-7a94-8cbc-bea4f344d1a6'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', UUID '01a2c40a-d94e-78a5-b8fb-99cd2a998a10'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', UUID '01a2c40a-db12-7b00-bbf0-90655faf6c2b'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', UUID '01a2c40a-dddd-7f8b-8c9e-3eaa9f781151'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', UUID '01a2c40a-e0cf-7f52-b4cd-8ca9439f27da'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', UUID '01a2c40a-e3f0-78b4-a003-e4b9d4205f12'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', UUID '01a2c40a-eb6c-74b9-a074-cb54d89bedb5'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', UUID '01a2c40b-1058-7d7c-abab-51622e196ab1'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', UUID '01a2c40b-1096-7180-9106-5999c28a6a7f');            
CREATE INDEX "public"."idempotency_task" ON "public"."idempotency"("task_id" NULLS FIRST);     
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL
);           
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");               
INSERT INTO "public"."store_identity" VALUES
(1, UUID 'b4df0389-4d40-4ed5-af18-3605e3e43ae7'); 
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
('leap-day', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.128033+00', 'MANUAL', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.128033+00', 'MANUAL', NULL, UUID '01a2c40a-f108-7b90-aa88-776eaac4f13e', 1, TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.128033+00');               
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
('4df45e087e6b36a0', 'IllegalStateException', 'order ? is missing', U&'dev.warren.demo.DemoTasks.fail\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.TaskMethod.call', 'IGNORED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:51.688391+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.430071+00'),
('1fc2fd94d9884bfe', 'ItemsFailed', '? of ? items failed', '', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.527402+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.527402+00');      
CREATE INDEX "public"."error_group_last_seen" ON "public"."error_group"("last_seen" NULLS FIRST, "fingerprint" NULLS FIRST);   
CREATE CACHED TABLE "public"."task_label"(
    "name" CHARACTER VARYING(64) NOT NULL,
    "label_value" CHARACTER VARYING(400) NOT NULL,
    "task_id" UUID NOT NULL
);        
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4DD" PRIMARY KEY("name", "label_value", "task_id");      
INSERT INTO "public"."task_label" VALUES
('customer', '4711', UUID '01a2c40a-eb6c-74b9-a074-cb54d89bedb5');    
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
(UUID '01a2c40a-dac8-7e50-ab68-5c9dafb0ab90', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:55.432259+00', 'loopback', 'task.cancel', '01a2c40a-d94e-78a5-b8fb-99cd2a998a10', '', 1, 202),
(UUID '01a2c40a-e308-78c3-ab73-fb46f0152301', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:57.544906+00', 'loopback', 'group.cancel', '01a2c40a-e0cf-7f52-b4cd-8ca9439f27da', '', 1, 202),
(UUID '01a2c40a-f0dd-702d-a07f-8dc527f50eea', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.085228+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201),
(UUID '01a2c40a-f176-780b-a9d7-85e0faf183b5', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.238333+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2c40a-f108-7b90-aa88-776eaac4f13e', 1, 202),
(UUID '01a2c40a-f2db-76b6-9294-04c52a2b0c3b', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.595735+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200),
(UUID '01a2c40a-f4e4-7164-af7a-c227938dd635', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:02.116672+00', 'loopback', 'error.ignore', '4df45e087e6b36a0', '', 1, 200),
(UUID '01a2c40a-f850-747f-b889-c79e31a8af8a', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:02.992992+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2c40a-f583-7740-a951-d2ea55b914b3, filter: state:scheduled task:nothing', 0, 202);         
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
('released-idle', TRUE, 'upgrade', 'loopback', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.324518+00', NULL, 1798585381324, 1798585381324, '');    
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
(1, 'rabbitmq', 'vm (pid 30626)', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:26.85396+00', NULL, 0);
CREATE CACHED TABLE "public"."task_recipient"(
    "task_id" UUID NOT NULL,
    "reply_to" CHARACTER VARYING(600) NOT NULL,
    "correlation_id" CHARACTER VARYING(600) NOT NULL,
    "python_error" CHARACTER VARYING
);      
ALTER TABLE "public"."task_recipient" ADD CONSTRAINT "public"."CONSTRAINT_40A" PRIMARY KEY("task_id", "correlation_id");       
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
    "loose" BOOLEAN
);             
ALTER TABLE "public"."task_step" ADD CONSTRAINT "public"."CONSTRAINT_A" PRIMARY KEY("task_id", "name");        
CREATE CACHED TABLE "public"."task_log"(
    "task_id" UUID NOT NULL,
    "generation" INTEGER NOT NULL,
    "attempt" INTEGER NOT NULL,
    "lines" CHARACTER VARYING NOT NULL,
    "bytes" BIGINT NOT NULL
);
ALTER TABLE "public"."task_log" ADD CONSTRAINT "public"."CONSTRAINT_E" PRIMARY KEY("task_id", "generation", "attempt");        
INSERT INTO "public"."task_log" VALUES
(UUID '01a2c40a-c5d9-7c1d-b344-d68bf06720f1', 0, 1, '[{"seq":1,"at":1798585370117,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2c40a-c5d9-7c1d-b344-d68bf06720f1', 0, 2, '[{"seq":1,"at":1798585371532,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2c40a-cdd3-7b0c-8bae-add6e892487d', 0, 1, '[{"seq":1,"at":1798585372204,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139),
(UUID '01a2c40a-e4d0-70de-b3c8-92077d2c9559', 0, 1, '[{"seq":1,"at":1798585378026,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2c40a-e4d0-70de-b3c8-92077d2c9559', 0, 2, '[{"seq":1,"at":1798585379395,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2c40b-1096-7180-9106-5999c28a6a7f', 0, 1, '[{"seq":1,"at":1798585389235,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);           
CREATE CACHED TABLE "public"."console_session"(
    "id" CHARACTER VARYING(64) NOT NULL,
    "caller" CHARACTER VARYING(500) NOT NULL,
    "key_hash" CHARACTER VARYING(64),
    "scopes" CHARACTER VARYING(200) NOT NULL,
    "expires_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);            
ALTER TABLE "public"."console_session" ADD CONSTRAINT "public"."CONSTRAINT_C0" PRIMARY KEY("id");              
CREATE INDEX "public"."console_session_expires" ON "public"."console_session"("expires_at" NULLS FIRST);       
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
CREATE CACHED TABLE "public"."task_signal"(
    "task_id" UUID NOT NULL,
    "signal_key" UUID NOT NULL,
    "arrival" INTEGER NOT NULL,
    "name" CHARACTER VARYING(400) NOT NULL,
    "signal_value" CHARACTER VARYING,
    "declined_value" CHARACTER VARYING,
    "reason" CHARACTER VARYING
);           
ALTER TABLE "public"."task_signal" ADD CONSTRAINT "public"."CONSTRAINT_7" PRIMARY KEY("task_id", "signal_key");
CREATE CACHED TABLE "public"."producer_instance"(
    "id" UUID NOT NULL,
    "version" CHARACTER VARYING(100) NOT NULL,
    "host" CHARACTER VARYING(300) NOT NULL,
    "started_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "seen_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);              
ALTER TABLE "public"."producer_instance" ADD CONSTRAINT "public"."CONSTRAINT_9" PRIMARY KEY("id");             
INSERT INTO "public"."producer_instance" VALUES
(UUID 'a607b6d3-a855-419c-b9f6-1bbcdf7edd27', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:35.93258+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:05.9827+00');        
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
(5, 1798585365, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585370, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798585370, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '10:1 15:1', '12:1', FALSE),
(5, 1798585370, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798585370, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', FALSE),
(5, 1798585370, 'released-idle', 'text.word_count', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585370, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798585370, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '17:1', '17:1', FALSE),
(5, 1798585375, 'released-busy', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE),
(5, 1798585375, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '4:1', '', FALSE),
(5, 1798585375, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '12:1', '14:1', FALSE),
(5, 1798585375, 'released-idle', 'text.word_count', '', 'REVOKED', 2, '', '', FALSE),
(5, 1798585375, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585375, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE),
(5, 1798585375, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '11:1', '13:1', FALSE),
(5, 1798585375, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798585375, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798585375, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 3, '3:1 9:2', '10:1 19:2', FALSE),
(5, 1798585375, 'released-idle', 'text.word_count', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798585380, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585380, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '6:1', '14:1', FALSE),
(5, 1798585385, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585385, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585385, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE);              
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
    "repair_since" TIMESTAMP(6) WITH TIME ZONE
);       
ALTER TABLE "public"."task" ADD CONSTRAINT "public"."CONSTRAINT_3" PRIMARY KEY("id");          
INSERT INTO "public"."task" VALUES
(UUID '01a2c40a-c2df-7301-9a3d-f904c63ea846', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:49.311924+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:49.666807+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:49.998122+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 2007534611298975573, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-c5d9-7c1d-b344-d68bf06720f1', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:50.073962+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:51.527426+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:51.688391+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)\000a\0009at dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:148)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:140)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:62)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)\000a\0009at dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 303, 2273, NULL, NULL, NULL, UUID '01a2c40a-e4d0-70de-b3c8-92077d2c9559', '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7666638316112841523, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-cdd3-7b0c-8bae-add6e892487d', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:52.115595+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:52.176378+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:52.298073+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 18 is missing', U&'java.lang.IllegalStateException: order 18 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)\000a\0009at dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:148)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:140)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:62)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)\000a\0009at dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 164, 2273, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -3957494217390115051, NULL, NULL, NULL, NULL, NULL, NULL);       
INSERT INTO "public"."task" VALUES
(UUID '01a2c40a-cfcd-7ae1-9ea6-293169c557d9', 'text.word_count', 'released-busy', 'EXPIRED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:53.619801+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:53.620801+00', NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:52.62149+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:53.818057+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -4528820045904299907, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-d6c5-7b6f-8303-1599f27bba77', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-30 23:02:54.39342+00', NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-30 23:02:54.39342+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:54.405926+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-30 23:02:54.39342+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -310007792756434663, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-d7a1-7a94-8cbc-bea4f344d1a6', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:54.625827+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:54.796699+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7525781228234205951, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-d94e-78a5-b8fb-99cd2a998a10', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:55.054698+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:55.360517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1607127317390839535, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-db12-834d-a335-b31ccbef0000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:55.506212+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.086939+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.136314+00', NULL, NULL, UUID '01a2c40a-db12-7b00-bbf0-90655faf6c2b', 0, 2, 2, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 7847924249060389343, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-db12-85bf-bbaf-1b8301b70000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:55.506212+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.099159+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.136314+00', NULL, NULL, UUID '01a2c40a-db12-7b00-bbf0-90655faf6c2b', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -3051940875540980425, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-dddd-831f-b604-77c0a5450000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.22139+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.323466+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.527402+00', NULL, NULL, UUID '01a2c40a-dddd-7f8b-8c9e-3eaa9f781151', 0, 2, 2, 1, 0, FALSE, NULL, NULL, TRUE, FALSE, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:99)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:66)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)\n\tat dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:148)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:140)\n\tat dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)\n\tat dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)\n\tat dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)\n\tat dev.warren.worker.execute.StepLine.during(StepLine.java:62)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)\n\tat dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL, 8, 2666, NULL, NULL, NULL, NULL, '1fc2fd94d9884bfe', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3079500476277341109, NULL, NULL, NULL, NULL, NULL, NULL); 
INSERT INTO "public"."task" VALUES
(UUID '01a2c40a-dddd-8ee2-abeb-54262b7f0000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.22139+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.306509+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.36132+00', NULL, NULL, UUID '01a2c40a-dddd-7f8b-8c9e-3eaa9f781151', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 3553758783676111771, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-e0cf-8875-800b-ac0cd86e0000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:56.97585+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:57.312685+00', NULL, NULL, UUID '01a2c40a-e0cf-7f52-b4cd-8ca9439f27da', 0, 2, 0, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 4274652217993561833, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-e3f0-8ea1-8096-a1bef1aa0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:57.776346+00', NULL, NULL, NULL, NULL, UUID '01a2c40a-e3f0-78b4-a003-e4b9d4205f12', 0, 2, 0, 0, 0, FALSE, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:58.098001+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 325126719476106339, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-e3f0-8b8f-824e-71009dd90000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:57.776346+00', NULL, NULL, NULL, NULL, UUID '01a2c40a-e3f0-78b4-a003-e4b9d4205f12', 2, 2, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:17.472968+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8802511307884222683, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-e3f0-8c0a-bc7c-fc37ccf10000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:57.776346+00', NULL, NULL, NULL, NULL, UUID '01a2c40a-e3f0-78b4-a003-e4b9d4205f12', 4, 1, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:17.472968+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 4280663571327747887, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-e4d0-70de-b3c8-92077d2c9559', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:58.000542+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.394709+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.430071+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)\000a\0009at dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:148)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:140)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:62)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:211)\000a\0009at dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 303, 2273, NULL, NULL, NULL, NULL, '4df45e087e6b36a0', NULL, UUID '01a2c40a-c5d9-7c1d-b344-d68bf06720f1', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -2046359860479102741, NULL, NULL, NULL, NULL, NULL, NULL);            
INSERT INTO "public"."task" VALUES
(UUID '01a2c40a-eb6c-74b9-a074-cb54d89bedb5', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.692863+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.723827+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:02:59.765762+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -4267155390879853343, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40a-f108-7b90-aa88-776eaac4f13e', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.128033+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.235414+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.25003+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:01.128033+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -4551971378644289727, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40b-1058-7d7c-abab-51622e196ab1', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:09.144811+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:09.159639+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:09.173689+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8202208775748069097, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c40b-1096-7180-9106-5999c28a6a7f', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:09.206668+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:09.22834+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:03:10.675124+00', TRUE, FALSE, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -7322634657940173169, NULL, NULL, NULL, NULL, NULL, NULL);          
CREATE INDEX "public"."task_repair" ON "public"."task"("repair_since" NULLS FIRST, "id" NULLS FIRST);          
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
CREATE CACHED TABLE "public"."key_limit"(
    "limit_name" CHARACTER VARYING(100) NOT NULL,
    "limit_key" CHARACTER VARYING(400) NOT NULL,
    "definition" CHARACTER VARYING NOT NULL
);    
ALTER TABLE "public"."key_limit" ADD CONSTRAINT "public"."CONSTRAINT_9D8" PRIMARY KEY("limit_name", "limit_key");              
ALTER TABLE "public"."task_output" ADD CONSTRAINT "public"."CONSTRAINT_72" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;  
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4D" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;   
ALTER TABLE "public"."key_limit" ADD CONSTRAINT "public"."CONSTRAINT_9D" FOREIGN KEY("limit_name") REFERENCES "public"."flow_limit"("name") ON DELETE CASCADE NOCHECK;         
ALTER TABLE "public"."task_recipient" ADD CONSTRAINT "public"."CONSTRAINT_40" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;               
ALTER TABLE "public"."task_chunk" ADD CONSTRAINT "public"."CONSTRAINT_4D5" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;  
