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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2026-12-26 20:31:30.396041', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2026-12-26 20:31:30.994387', 244, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2026-12-26 20:31:31.156379', 94, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2026-12-26 20:31:31.468569', 242, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2026-12-26 20:31:31.711859', 231, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2026-12-26 20:31:31.845704', 44, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2026-12-26 20:31:32.493961', 557, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2026-12-26 20:31:32.614631', 35, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2026-12-26 20:31:32.714861', 31, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2026-12-26 20:31:32.892104', 123, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2026-12-26 20:31:33.191702', 236, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2026-12-26 20:31:33.511874', 231, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2026-12-26 20:31:33.581659', 25, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2026-12-26 20:31:33.70128', 42, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2026-12-26 20:31:33.846959', 83, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2026-12-26 20:31:34.126242', 211, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2026-12-26 20:31:34.226263', 34, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2026-12-26 20:31:34.349308', 46, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2026-12-26 20:31:34.415858', 16, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2026-12-26 20:31:34.485098', 16, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2026-12-26 20:31:34.536437', 3, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2026-12-26 20:31:34.587648', 22, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2026-12-26 20:31:34.662088', 49, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2026-12-26 20:31:34.705458', 16, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.store.jdbc.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2026-12-26 20:31:35.076117', 353, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2026-12-26 20:31:35.146122', 20, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2026-12-26 20:31:35.24689', 59, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2026-12-26 20:31:35.437625', 156, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2026-12-26 20:31:35.45994', 3, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2026-12-26 20:31:35.633209', 149, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2026-12-26 20:31:35.975037', 271, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2026-12-26 20:31:36.391821', 382, TRUE);           
INSERT INTO "public"."flyway_schema_history" VALUES
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2026-12-26 20:31:36.427391', 30, TRUE);              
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
(UUID '01a2b40e-91c3-7d93-9a76-b3229b1be2f1', 'CANCEL', 'state:scheduled task:nothing', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:03.427933+00', 100, 'loopback', 0, TRUE, 'DONE', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:03.427933+00', UUID 'ffffffff-ffff-ffff-ffff-ffffffffffff', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:03.719416+00', 0, '', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:03.624087+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:03.719416+00');            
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
('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"24h","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2025a.1', 'ACTIVE', NULL, TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', NULL, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.62285+00', NULL, NULL, NULL, NULL, FALSE, 1798317181622, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.62285+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.62285+00');       
CREATE INDEX "public"."schedule_next_at" ON "public"."schedule"("status" NULLS FIRST, "next_at" NULLS FIRST);  
CREATE INDEX "public"."schedule_buffered" ON "public"."schedule"("buffered" NULLS FIRST);      
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);    
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");             
INSERT INTO "public"."task_content" VALUES
(UUID '01a2b40e-57d9-7c3c-9b48-cb92b9ef4438', U&'["caf\00e9 \0451\0436 \+01f407 it''s"]', '{}'),
(UUID '01a2b40e-63fb-7d6c-a834-cfdc451b5ead', '["order 17 is missing"]', '{}'),
(UUID '01a2b40e-6dd1-73be-8d64-5da0a6c5a007', '["order 18 is missing"]', '{}'),
(UUID '01a2b40e-701f-7ea5-aef1-678e299d0122', '["too late"]', '{}'),
(UUID '01a2b40e-75a3-7f40-8651-1706fddc06f5', '["tomorrow"]', '{}'),
(UUID '01a2b40e-767d-7e11-bdeb-7dfd1d207324', '["on the broker"]', '{}'),
(UUID '01a2b40e-77df-7b0c-b79b-8dc4d10d51e2', '["cancelled"]', '{}'),
(UUID '01a2b40e-79f8-8a93-93e0-4b4227640000', '["a","a b"]', '{}'),
(UUID '01a2b40e-79f8-8d50-9dae-1da3b0530000', '["a b c"]', '{}'),
(UUID '01a2b40e-7fd5-857c-b3f2-665972a20000', '[0,-1]', '{}'),
(UUID '01a2b40e-7fd5-83af-982c-08e150ed0000', '[0]', '{}'),
(UUID '01a2b40e-82b8-89ad-a230-eb58a4b50000', '["never","ever"]', '{}'),
(UUID '01a2b40e-8401-8a63-abae-2765dfe30000', '["waits","in the"]', '{}'),
(UUID '01a2b40e-8401-80d5-969d-fa7c9a850000', '["outbox","of the store"]', '{}'),
(UUID '01a2b40e-8401-802f-a1d7-5e2b1c700000', '["too"]', '{}'),
(UUID '01a2b40e-8505-76be-85c2-26f490924e44', '["order 17 is missing"]', '{}'),
(UUID '01a2b40e-8a30-70c5-83fe-5a7c947909ce', '["labelled"]', '{}'),
(UUID '01a2b40e-8cb6-7bcb-9077-94a730db7ef6', '["2026-12-26T20:33:02.134610Z"]', '{}'),
(UUID '01a2b40e-ac61-77b4-9f6d-eb2c0b4735d5', '[15]', '{}'),
(UUID '01a2b40e-aebb-7ebd-aa2c-b64720572d8e', '["tries again"]', '{}'); 
CREATE CACHED TABLE "public"."task_attempt"(
    "task_id" UUID NOT NULL,
    "generation" INTEGER NOT NULL,
    "attempt" INTEGER NOT NULL,
    "worker" CHARACTER VARYING(300),
    "started_at" TIMESTAMP(6) WITH TIME ZONE,
    "ended_at" TIMESTAMP(6) WITH TIME ZONE,
    "error_type" CHARACTER VARYING(300),
    "error_message" CHARACTER VARYING
);  
ALTER TABLE "public"."task_attempt" ADD CONSTRAINT "public"."CONSTRAINT_1" PRIMARY KEY("task_id", "generation", "attempt");    
INSERT INTO "public"."task_attempt" VALUES
(UUID '01a2b40e-63fb-7d6c-a834-cfdc451b5ead', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:51.855739+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:52.166812+00', 'IllegalStateException', 'order 17 is missing'),
(UUID '01a2b40e-8505-76be-85c2-26f490924e44', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:00.219745+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:00.236071+00', 'IllegalStateException', 'order 17 is missing'),
(UUID '01a2b40e-aebb-7ebd-aa2c-b64720572d8e', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:10.888309+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:10.916511+00', 'IllegalStateException', 'tries again');              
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
(UUID '01a2b40e-79f8-75dd-abd3-bcfe6a693e43', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.33697+00'),
(UUID '01a2b40e-7fd5-77a6-a005-4e221b7a4357', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:58.837204+00'),
(UUID '01a2b40e-82b8-7688-aa11-1211ebd69dad', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.576073+00'),
(UUID '01a2b40e-8401-7937-a81f-04fa9529329f', 'text.word_count', 'released-full', 'RELEASED', 5, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.905093+00'); 
CREATE INDEX "public"."task_group_stage" ON "public"."task_group"("stage" NULLS FIRST, "id" NULLS FIRST);      
CREATE INDEX "public"."task_group_age" ON "public"."task_group"("stage" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);            
CREATE CACHED TABLE "public"."idempotency"(
    "request_key" CHARACTER VARYING(600) NOT NULL,
    "fingerprint" CHARACTER VARYING(64) NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."idempotency" ADD CONSTRAINT "public"."CONSTRAINT_2" PRIMARY KEY("request_key");          
INSERT INTO "public"."idempotency" VALUES
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', UUID '01a2b40e-57d9-7c3c-9b48-cb92b9ef4438'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', UUID '01a2b40e-63fb-7d6c-a834-cfdc451b5ead'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', UUID '01a2b40e-6dd1-73be-8d64-5da0a6c5a007'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', UUID '01a2b40e-701f-7ea5-aef1-678e299d0122'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', UUID '01a2b40e-75a3-7f40-8651-1706fddc06f5'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', UUID '01a2b40e-767d-7e11-bdeb-7dfd1d207324'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', UUID '01a2b40e-77df-7b0c-b79b-8dc4d10d51e2'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', UUID '01a2b40e-79f8-75dd-abd3-bcfe6a693e43'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', UUID '01a2b40e-7fd5-77a6-a005-4e221b7a4357'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', UUID '01a2b40e-82b8-7688-aa11-1211ebd69dad'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', UUID '01a2b40e-8401-7937-a81f-04fa9529329f'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', UUID '01a2b40e-8a30-70c5-83fe-5a7c947909ce'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', UUID '01a2b40e-ac61-77b4-9f6d-eb2c0b4735d5'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', UUID '01a2b40e-aebb-7ebd-aa2c-b64720572d8e');            
CREATE INDEX "public"."idempotency_task" ON "public"."idempotency"("task_id" NULLS FIRST);     
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL
);           
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");               
INSERT INTO "public"."store_identity" VALUES
(1, UUID 'f2e94746-ef20-409d-b0a1-f46fdd5fa096'); 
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
('leap-day', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.13461+00', 'MANUAL', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.13461+00', 'MANUAL', NULL, UUID '01a2b40e-8cb6-7bcb-9077-94a730db7ef6', 1, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.13461+00');  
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
('55aa8f004ab2309e', 'IllegalStateException', 'order ? is missing', U&'dev.warren.demo.DemoTasks.fail\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.EncodedTask.call', 'IGNORED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:53.66156+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.275312+00'),
('1fc2fd94d9884bfe', 'ItemsFailed', '? of ? items failed', '', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.206412+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.206412+00');      
CREATE INDEX "public"."error_group_last_seen" ON "public"."error_group"("last_seen" NULLS FIRST, "fingerprint" NULLS FIRST);   
CREATE CACHED TABLE "public"."task_label"(
    "name" CHARACTER VARYING(64) NOT NULL,
    "label_value" CHARACTER VARYING(400) NOT NULL,
    "task_id" UUID NOT NULL
);        
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4DD" PRIMARY KEY("name", "label_value", "task_id");      
INSERT INTO "public"."task_label" VALUES
('customer', '4711', UUID '01a2b40e-8a30-70c5-83fe-5a7c947909ce');    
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
(UUID '01a2b40e-794f-753c-a221-acba4d15fc37', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.167392+00', 'loopback', 'task.cancel', '01a2b40e-77df-7b0c-b79b-8dc4d10d51e2', '', 1, 202),
(UUID '01a2b40e-83c9-7203-b730-870689998672', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.84925+00', 'loopback', 'group.cancel', '01a2b40e-82b8-7688-aa11-1211ebd69dad', '', 1, 202),
(UUID '01a2b40e-8c8e-73a5-92a4-8caa85708cd9', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.094816+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201),
(UUID '01a2b40e-8d1d-7f2b-ae94-cc0764e83ace', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.237231+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2b40e-8cb6-7bcb-9077-94a730db7ef6', 1, 202),
(UUID '01a2b40e-8ff4-7ea7-bec8-cc7659797dab', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.964876+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200),
(UUID '01a2b40e-91b6-7da1-949d-09bdf533bdde', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:03.414778+00', 'loopback', 'error.ignore', '55aa8f004ab2309e', '', 1, 200),
(UUID '01a2b40e-92de-7c95-bf4b-50be45231b48', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:03.710736+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2b40e-91c3-7d93-9a76-b3229b1be2f1, filter: state:scheduled task:nothing', 0, 202);          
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
('released-idle', TRUE, 'upgrade', 'loopback', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.703062+00', NULL, 1798317182703, 1798317182703, '');    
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
    "parent_step" CHARACTER VARYING(400)
);   
ALTER TABLE "public"."task" ADD CONSTRAINT "public"."CONSTRAINT_3" PRIMARY KEY("id");          
INSERT INTO "public"."task" VALUES
(UUID '01a2b40e-57d9-7c3c-9b48-cb92b9ef4438', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:48.601263+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:49.435454+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:51.190664+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-63fb-7d6c-a834-cfdc451b5ead', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:51.707795+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:53.564643+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:53.66156+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:102)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:127)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 303, 1715, NULL, NULL, NULL, UUID '01a2b40e-8505-76be-85c2-26f490924e44', '55aa8f004ab2309e', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-6dd1-73be-8d64-5da0a6c5a007', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:54.225945+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:54.255142+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:54.376428+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 18 is missing', U&'java.lang.IllegalStateException: order 18 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:102)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:127)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 164, 1715, NULL, NULL, NULL, NULL, '55aa8f004ab2309e', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL); 
INSERT INTO "public"."task" VALUES
(UUID '01a2b40e-701f-7ea5-aef1-678e299d0122', 'text.word_count', 'released-busy', 'EXPIRED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:55.776991+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:55.777991+00', NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:54.81528+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:55.886114+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-75a3-7f40-8651-1706fddc06f5', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-27 20:32:56.226982+00', NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-27 20:32:56.226982+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:56.227926+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-27 20:32:56.226982+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-767d-7e11-bdeb-7dfd1d207324', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:56.445807+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:56.648829+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-77df-7b0c-b79b-8dc4d10d51e2', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:56.799477+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.038042+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-79f8-8a93-93e0-4b4227640000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.33697+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.877258+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:58.281161+00', NULL, NULL, UUID '01a2b40e-79f8-75dd-abd3-bcfe6a693e43', 0, 2, 2, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-79f8-8d50-9dae-1da3b0530000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.33697+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.8949+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:57.967747+00', NULL, NULL, UUID '01a2b40e-79f8-75dd-abd3-bcfe6a693e43', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-7fd5-857c-b3f2-665972a20000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:58.837204+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.041781+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.206412+00', NULL, NULL, UUID '01a2b40e-7fd5-77a6-a005-4e221b7a4357', 0, 2, 2, 1, 0, FALSE, NULL, NULL, TRUE, FALSE, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:89)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:35)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)\n\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:89)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:65)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:127)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL, 8, 2091, NULL, NULL, NULL, NULL, '1fc2fd94d9884bfe', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);  
INSERT INTO "public"."task" VALUES
(UUID '01a2b40e-7fd5-83af-982c-08e150ed0000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:58.837204+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.064992+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.178901+00', NULL, NULL, UUID '01a2b40e-7fd5-77a6-a005-4e221b7a4357', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-82b8-89ad-a230-eb58a4b50000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.576073+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.809747+00', NULL, NULL, UUID '01a2b40e-82b8-7688-aa11-1211ebd69dad', 0, 2, 0, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-8401-8a63-abae-2765dfe30000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.905093+00', NULL, NULL, NULL, NULL, UUID '01a2b40e-8401-7937-a81f-04fa9529329f', 0, 2, 0, 0, 0, FALSE, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:00.15114+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-8401-80d5-969d-fa7c9a850000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.905093+00', NULL, NULL, NULL, NULL, UUID '01a2b40e-8401-7937-a81f-04fa9529329f', 2, 2, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:22.25203+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-8401-802f-a1d7-5e2b1c700000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:32:59.905093+00', NULL, NULL, NULL, NULL, UUID '01a2b40e-8401-7937-a81f-04fa9529329f', 4, 1, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:22.25203+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-8505-76be-85c2-26f490924e44', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:00.165196+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.257503+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.275312+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:102)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:225)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:216)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:39)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:272)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:113)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:95)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:127)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:216)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:192)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:172)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:161)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:149)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 303, 1715, NULL, NULL, NULL, NULL, '55aa8f004ab2309e', NULL, UUID '01a2b40e-63fb-7d6c-a834-cfdc451b5ead', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL); 
INSERT INTO "public"."task" VALUES
(UUID '01a2b40e-8a30-70c5-83fe-5a7c947909ce', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.488855+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.520562+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:01.5332+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-8cb6-7bcb-9077-94a730db7ef6', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.13461+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.297442+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.312911+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:02.13461+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-ac61-77b4-9f6d-eb2c0b4735d5', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:10.241537+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:10.276683+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:10.316105+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b40e-aebb-7ebd-aa2c-b64720572d8e', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:10.84364+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:10.888309+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:12.164118+00', TRUE, FALSE, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);     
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
(UUID '01a2b40e-63fb-7d6c-a834-cfdc451b5ead', 0, 1, '[{"seq":1,"at":1798317171970,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2b40e-63fb-7d6c-a834-cfdc451b5ead', 0, 2, '[{"seq":1,"at":1798317173565,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2b40e-6dd1-73be-8d64-5da0a6c5a007', 0, 1, '[{"seq":1,"at":1798317174272,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139),
(UUID '01a2b40e-8505-76be-85c2-26f490924e44', 0, 1, '[{"seq":1,"at":1798317180234,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2b40e-8505-76be-85c2-26f490924e44', 0, 2, '[{"seq":1,"at":1798317181264,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2b40e-aebb-7ebd-aa2c-b64720572d8e', 0, 1, '[{"seq":1,"at":1798317190889,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);           
CREATE CACHED TABLE "public"."console_session"(
    "id" CHARACTER VARYING(64) NOT NULL,
    "caller" CHARACTER VARYING(500) NOT NULL,
    "key_hash" CHARACTER VARYING(64),
    "scopes" CHARACTER VARYING(200) NOT NULL,
    "expires_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);            
ALTER TABLE "public"."console_session" ADD CONSTRAINT "public"."CONSTRAINT_C0" PRIMARY KEY("id");              
CREATE INDEX "public"."console_session_expires" ON "public"."console_session"("expires_at" NULLS FIRST);       
CREATE CACHED TABLE "public"."producer_instance"(
    "id" UUID NOT NULL,
    "version" CHARACTER VARYING(100) NOT NULL,
    "host" CHARACTER VARYING(300) NOT NULL,
    "started_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL,
    "seen_at" TIMESTAMP(6) WITH TIME ZONE NOT NULL
);              
ALTER TABLE "public"."producer_instance" ADD CONSTRAINT "public"."CONSTRAINT_9" PRIMARY KEY("id");             
INSERT INTO "public"."producer_instance" VALUES
(UUID '8bd8c42c-3af4-46b6-8ec1-1c8716222e91', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2026-12-26 20:31:43.693502+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:33:13.920189+00');     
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
(5, 1798317165, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', TRUE),
(5, 1798317170, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', TRUE),
(5, 1798317170, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '11:1 12:1', '10:1', TRUE),
(5, 1798317170, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', TRUE),
(5, 1798317170, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', TRUE),
(5, 1798317170, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '21:1', '20:1', TRUE),
(5, 1798317175, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', TRUE),
(5, 1798317175, 'released-idle', 'text.word_count', '', 'REVOKED', 2, '', '', TRUE),
(5, 1798317175, 'released-idle', 'text.word_count', '', 'SUBMITTED', 3, '', '', TRUE),
(5, 1798317175, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', TRUE),
(5, 1798317175, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '10:1', '16:1', TRUE),
(5, 1798317175, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', TRUE),
(5, 1798317175, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '5:1 14:1', '19:2', TRUE),
(5, 1798317175, 'released-busy', 'text.word_count', '', 'SUBMITTED', 3, '', '', TRUE),
(5, 1798317175, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '14:1', '16:1', TRUE),
(5, 1798317180, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798317180, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '7:1', '', FALSE),
(5, 1798317180, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798317180, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '0:2', '10:1 15:1', FALSE),
(5, 1798317180, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798317190, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798317190, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798317190, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', FALSE),
(30, 1798317150, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', FALSE),
(30, 1798317150, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '11:1 12:1', '10:1', FALSE),
(30, 1798317150, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(30, 1798317150, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', FALSE),
(30, 1798317150, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '14:1', '16:1', FALSE),
(30, 1798317150, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '10:1', '16:1', FALSE),
(30, 1798317150, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', FALSE),
(30, 1798317150, 'released-busy', 'text.word_count', '', 'SUBMITTED', 5, '', '', FALSE),
(30, 1798317150, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 3, '5:1 14:1 21:1', '19:2 20:1', FALSE),
(30, 1798317150, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE),
(30, 1798317150, 'released-idle', 'text.word_count', '', 'REVOKED', 2, '', '', FALSE),
(30, 1798317150, 'released-idle', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE);          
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
    "ended_at" TIMESTAMP(6) WITH TIME ZONE
);  
ALTER TABLE "public"."task_step" ADD CONSTRAINT "public"."CONSTRAINT_A" PRIMARY KEY("task_id", "name");        
CREATE CACHED TABLE "public"."task_signal"(
    "task_id" UUID NOT NULL,
    "signal_key" UUID NOT NULL,
    "arrival" INTEGER NOT NULL,
    "name" CHARACTER VARYING(400) NOT NULL,
    "signal_value" CHARACTER VARYING
);   
ALTER TABLE "public"."task_signal" ADD CONSTRAINT "public"."CONSTRAINT_7" PRIMARY KEY("task_id", "signal_key");
CREATE CACHED TABLE "public"."task_secret"(
    "task" CHARACTER VARYING(255) NOT NULL,
    "places" CHARACTER VARYING NOT NULL
);             
ALTER TABLE "public"."task_secret" ADD CONSTRAINT "public"."CONSTRAINT_78" PRIMARY KEY("task");
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4D" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;   
ALTER TABLE "public"."task_recipient" ADD CONSTRAINT "public"."CONSTRAINT_40" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;               
