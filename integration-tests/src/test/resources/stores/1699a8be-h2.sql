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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2026-12-26 00:52:10.323065', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2026-12-26 00:52:11.397345', 221, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2026-12-26 00:52:11.658006', 130, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2026-12-26 00:52:12.075761', 387, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2026-12-26 00:52:12.619079', 485, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2026-12-26 00:52:12.710066', 24, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2026-12-26 00:52:13.399245', 571, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2026-12-26 00:52:13.55779', 88, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2026-12-26 00:52:13.722574', 90, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2026-12-26 00:52:14.125265', 240, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2026-12-26 00:52:14.443076', 174, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2026-12-26 00:52:14.80783', 272, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2026-12-26 00:52:14.89401', 35, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2026-12-26 00:52:15.01679', 38, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2026-12-26 00:52:15.207334', 42, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2026-12-26 00:52:15.870977', 601, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2026-12-26 00:52:15.976303', 16, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2026-12-26 00:52:16.17422', 72, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2026-12-26 00:52:16.331102', 44, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2026-12-26 00:52:16.48934', 45, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2026-12-26 00:52:16.598764', 6, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2026-12-26 00:52:16.713799', 32, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2026-12-26 00:52:16.884273', 102, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2026-12-26 00:52:17.070331', 96, TRUE);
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
(UUID '01a2afd7-3de5-736d-acb6-2c80b82aded7', 'CANCEL', 'state:scheduled task:nothing', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:08.613556+00', 100, 'loopback', 0, TRUE, 'DONE', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:08.613556+00', UUID 'ffffffff-ffff-ffff-ffff-ffffffffffff', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:09.076144+00', 0, '', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:08.970726+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:09.076144+00');            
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
('leap-day', 'text.word_count', '{"when":[{"cron":"0 2 29 2 *"}],"except":null,"zone":"Europe/Berlin","start":null,"end":null,"jitter":"0s","limit":null,"catchUp":"last","catchUpWindow":"24h","overlap":"skip","pauseAfterFailures":null,"task":"text.word_count","args":["${tick}"],"kwargs":{},"queue":"released-busy","options":{}}', '2025a', 'ACTIVE', NULL, TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', TIMESTAMP WITH TIME ZONE '2028-02-29 01:00:00+00', NULL, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.979293+00', NULL, NULL, NULL, NULL, FALSE, 1798246446979, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.979293+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.979293+00');      
CREATE INDEX "public"."schedule_next_at" ON "public"."schedule"("status" NULLS FIRST, "next_at" NULLS FIRST);  
CREATE INDEX "public"."schedule_buffered" ON "public"."schedule"("buffered" NULLS FIRST);      
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);    
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");             
INSERT INTO "public"."task_content" VALUES
(UUID '01a2afd7-055f-7f15-9e49-3ee5c234e55e', U&'["caf\00e9 \0451\0436 \+01f407 it''s"]', '{}'),
(UUID '01a2afd7-0da1-7f62-b27d-36d9ff9a9222', '["order 17 is missing"]', '{}'),
(UUID '01a2afd7-178e-7e2a-910f-6ecd2de35574', '["order 18 is missing"]', '{}'),
(UUID '01a2afd7-1a95-7fcd-b008-f39af8be46a6', '["too late"]', '{}'),
(UUID '01a2afd7-1f93-7d20-8708-d7da9b305160', '["tomorrow"]', '{}'),
(UUID '01a2afd7-2069-73e8-8ef7-182820777742', '["on the broker"]', '{}'),
(UUID '01a2afd7-2132-7df9-b503-b590d4363439', '["cancelled"]', '{}'),
(UUID '01a2afd7-234f-8197-8b93-dd9940220000', '["a","a b"]', '{}'),
(UUID '01a2afd7-234f-8d46-9145-ccd831880000', '["a b c"]', '{}'),
(UUID '01a2afd7-27ad-8ee2-9cc6-203b3eea0000', '[0,-1]', '{}'),
(UUID '01a2afd7-27ad-87cf-a378-be47bd2a0000', '[0]', '{}'),
(UUID '01a2afd7-2b44-897d-bd2a-22ad9c580000', '["never","ever"]', '{}'),
(UUID '01a2afd7-2f03-8bc9-a5af-60573d720000', '["waits","in the"]', '{}'),
(UUID '01a2afd7-2f03-895f-b48a-b0c054e10000', '["outbox","of the store"]', '{}'),
(UUID '01a2afd7-2f03-83f9-ad00-711342ef0000', '["too"]', '{}'),
(UUID '01a2afd7-3048-746c-adc8-34f9d40542b6', '["order 17 is missing"]', '{}'),
(UUID '01a2afd7-3700-7f60-96dc-facf512e56a0', '["labelled"]', '{}'),
(UUID '01a2afd7-3922-780d-926c-3d501907fc94', '["2026-12-26T00:54:07.394621Z"]', '{}'),
(UUID '01a2afd7-591c-762b-aa89-76896ae7a14b', '[15]', '{}'),
(UUID '01a2afd7-5a58-7660-844d-ea16cb5dbf0c', '["tries again"]', '{}'); 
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
(UUID '01a2afd7-0da1-7f62-b27d-36d9ff9a9222', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:56.39923+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:56.645137+00', 'IllegalStateException', 'order 17 is missing'),
(UUID '01a2afd7-3048-746c-adc8-34f9d40542b6', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:05.166322+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:05.200882+00', 'IllegalStateException', 'order 17 is missing'),
(UUID '01a2afd7-5a58-7660-844d-ea16cb5dbf0c', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:15.944563+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:15.951095+00', 'IllegalStateException', 'tries again');               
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
(UUID '01a2afd7-234f-73f1-b894-8e8fb4399093', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.807905+00'),
(UUID '01a2afd7-27ad-7917-90a3-2cf269716bb0', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:02.925987+00'),
(UUID '01a2afd7-2b44-759b-b111-b6c4a3cf3bcf', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.844617+00'),
(UUID '01a2afd7-2f03-7d78-95a4-bfc7b54b0aee', 'text.word_count', 'released-full', 'RELEASED', 5, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:04.803403+00');
CREATE INDEX "public"."task_group_stage" ON "public"."task_group"("stage" NULLS FIRST, "id" NULLS FIRST);      
CREATE CACHED TABLE "public"."idempotency"(
    "request_key" CHARACTER VARYING(600) NOT NULL,
    "fingerprint" CHARACTER VARYING(64) NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."idempotency" ADD CONSTRAINT "public"."CONSTRAINT_2" PRIMARY KEY("request_key");          
INSERT INTO "public"."idempotency" VALUES
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', UUID '01a2afd7-055f-7f15-9e49-3ee5c234e55e'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', UUID '01a2afd7-0da1-7f62-b27d-36d9ff9a9222'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', UUID '01a2afd7-178e-7e2a-910f-6ecd2de35574'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', UUID '01a2afd7-1a95-7fcd-b008-f39af8be46a6'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', UUID '01a2afd7-1f93-7d20-8708-d7da9b305160'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', UUID '01a2afd7-2069-73e8-8ef7-182820777742'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', UUID '01a2afd7-2132-7df9-b503-b590d4363439'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', UUID '01a2afd7-234f-73f1-b894-8e8fb4399093'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', UUID '01a2afd7-27ad-7917-90a3-2cf269716bb0'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', UUID '01a2afd7-2b44-759b-b111-b6c4a3cf3bcf'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', UUID '01a2afd7-2f03-7d78-95a4-bfc7b54b0aee'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d', UUID '01a2afd7-3700-7f60-96dc-facf512e56a0'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', UUID '01a2afd7-591c-762b-aa89-76896ae7a14b'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', UUID '01a2afd7-5a58-7660-844d-ea16cb5dbf0c');            
CREATE INDEX "public"."idempotency_task" ON "public"."idempotency"("task_id" NULLS FIRST);     
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL
);           
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");               
INSERT INTO "public"."store_identity" VALUES
(1, UUID '39ba845d-385e-4049-98b2-dfcfbaf81777'); 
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
('leap-day', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.394621+00', 'MANUAL', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.394621+00', 'MANUAL', NULL, UUID '01a2afd7-3922-780d-926c-3d501907fc94', 1, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.394621+00');               
CREATE INDEX "public"."schedule_run_fired_at" ON "public"."schedule_run"("fired_at" NULLS FIRST);              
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
('9b9d00703efce8a8', 'IllegalStateException', 'order ? is missing', U&'dev.warren.demo.DemoTasks.fail\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.TaskRegistry.call\000adev.warren.worker.execute.ThreadExecutor.call', 'IGNORED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:58.380239+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.668341+00'),
('1fc2fd94d9884bfe', 'ItemsFailed', '? of ? items failed', '', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.519641+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.519641+00');  
CREATE INDEX "public"."error_group_last_seen" ON "public"."error_group"("last_seen" NULLS FIRST, "fingerprint" NULLS FIRST);   
CREATE CACHED TABLE "public"."task_label"(
    "name" CHARACTER VARYING(64) NOT NULL,
    "label_value" CHARACTER VARYING(400) NOT NULL,
    "task_id" UUID NOT NULL
);        
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4DD" PRIMARY KEY("name", "label_value", "task_id");      
INSERT INTO "public"."task_label" VALUES
('customer', '4711', UUID '01a2afd7-3700-7f60-96dc-facf512e56a0');    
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
(UUID '01a2afd7-226d-7663-b51d-825e8d936c87', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.581739+00', 'loopback', 'task.cancel', '01a2afd7-2132-7df9-b503-b590d4363439', '', 1, 202),
(UUID '01a2afd7-2eb2-7a37-8a4b-1533e5928edb', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:04.722335+00', 'loopback', 'group.cancel', '01a2afd7-2b44-759b-b111-b6c4a3cf3bcf', '', 1, 202),
(UUID '01a2afd7-38f2-7939-bef0-ecbc77020c46', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.346835+00', 'loopback', 'schedule.put', 'leap-day', 'new', 1, 201),
(UUID '01a2afd7-39ed-723e-bb99-ac7faf5003f6', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.597936+00', 'loopback', 'schedule.run', 'leap-day', 'task 01a2afd7-3922-780d-926c-3d501907fc94', 1, 202),
(UUID '01a2afd7-3be2-7d1b-923b-aac17d420300', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:08.098588+00', 'loopback', 'queue.pause', 'released-idle', 'upgrade', 1, 200),
(UUID '01a2afd7-3db0-7337-923b-382b4af42778', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:08.560744+00', 'loopback', 'error.ignore', '9b9d00703efce8a8', '', 1, 200),
(UUID '01a2afd7-3ffe-7325-b0ef-f0fcc6bce982', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:09.150587+00', 'loopback', 'bulk.start', '', 'cancel, operation 01a2afd7-3de5-736d-acb6-2c80b82aded7, filter: state:scheduled task:nothing', 0, 202);         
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
('released-idle', TRUE, 'upgrade', 'loopback', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.8376+00', NULL, 1798246447837, 1798246447837, '');      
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
    "retry_of" UUID
);             
ALTER TABLE "public"."task" ADD CONSTRAINT "public"."CONSTRAINT_3" PRIMARY KEY("id");          
INSERT INTO "public"."task" VALUES
(UUID '01a2afd7-055f-7f15-9e49-3ee5c234e55e', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:54.14391+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:55.014884+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:55.960233+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '4', 40000, 26, 1, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-0da1-7f62-b27d-36d9ff9a9222', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:56.257412+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:58.297811+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:58.380239+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:81)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:127)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 303, 1512, NULL, NULL, NULL, UUID '01a2afd7-3048-746c-adc8-34f9d40542b6', '9b9d00703efce8a8', NULL, NULL),
(UUID '01a2afd7-178e-7e2a-910f-6ecd2de35574', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:58.79828+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:58.928027+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:59.052556+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 18 is missing', U&'java.lang.IllegalStateException: order 18 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:81)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:127)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 164, 1512, NULL, NULL, NULL, NULL, '9b9d00703efce8a8', NULL, NULL);        
INSERT INTO "public"."task" VALUES
(UUID '01a2afd7-1a95-7fcd-b008-f39af8be46a6', 'text.word_count', 'released-busy', 'EXPIRED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:00.573464+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:00.574464+00', NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:53:59.573715+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:00.611647+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'expired', NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-1f93-7d20-8708-d7da9b305160', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-27 00:54:00.851308+00', NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-27 00:54:00.851308+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:00.851787+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-27 00:54:00.851308+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 14, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-2069-73e8-8ef7-182820777742', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.065229+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.240987+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 19, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-2132-7df9-b503-b590d4363439', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.266685+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.511153+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 15, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-234f-8197-8b93-dd9940220000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.807905+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:02.259226+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:02.615471+00', NULL, NULL, UUID '01a2afd7-234f-73f1-b894-8e8fb4399093', 0, 2, 2, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL, 13, 17, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-234f-8d46-9145-ccd831880000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:01.807905+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:02.221707+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:02.375887+00', NULL, NULL, UUID '01a2afd7-234f-73f1-b894-8e8fb4399093', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":3}]', NULL, 11, 9, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-27ad-8ee2-9cc6-203b3eea0000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:02.925987+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.141041+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.519641+00', NULL, NULL, UUID '01a2afd7-27ad-7917-90a3-2cf269716bb0', 0, 2, 2, 1, 0, FALSE, NULL, NULL, TRUE, FALSE, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:68)\n\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:34)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:86)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:63)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)\n\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)\n\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\n\tat dev.warren.worker.slot.Revocations.run(Revocations.java:127)\n\tat dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)\n\tat dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)\n\tat dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)\n\tat dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\n\tat dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL, 8, 1883, NULL, NULL, NULL, NULL, '1fc2fd94d9884bfe', NULL, NULL);             
INSERT INTO "public"."task" VALUES
(UUID '01a2afd7-27ad-87cf-a378-be47bd2a0000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:02.925987+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.151131+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.408058+00', NULL, NULL, UUID '01a2afd7-27ad-7917-90a3-2cf269716bb0', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":0.0}]', NULL, 5, 11, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-2b44-897d-bd2a-22ad9c580000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:03.844617+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:04.308559+00', NULL, NULL, UUID '01a2afd7-2b44-759b-b111-b6c4a3cf3bcf', 0, 2, 0, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL, 18, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-2f03-8bc9-a5af-60573d720000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:04.803403+00', NULL, NULL, NULL, NULL, UUID '01a2afd7-2f03-7d78-95a4-bfc7b54b0aee', 0, 2, 0, 0, 0, FALSE, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:05.053738+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-2f03-895f-b48a-b0c054e10000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:04.803403+00', NULL, NULL, NULL, NULL, UUID '01a2afd7-2f03-7d78-95a4-bfc7b54b0aee', 2, 2, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:28.035347+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 27, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-2f03-83f9-ad00-711342ef0000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:04.803403+00', NULL, NULL, NULL, NULL, UUID '01a2afd7-2f03-7d78-95a4-bfc7b54b0aee', 4, 1, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:28.035347+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 9, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-3048-746c-adc8-34f9d40542b6', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:05.128009+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.607285+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.668341+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.demo.DemoTasks.fail(DemoTasks.java:81)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:117)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:156)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:104)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:87)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:87)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:127)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:178)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:155)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:142)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:130)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:115)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:99)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 303, 1512, NULL, NULL, NULL, NULL, '9b9d00703efce8a8', NULL, UUID '01a2afd7-0da1-7f62-b27d-36d9ff9a9222'); 
INSERT INTO "public"."task" VALUES
(UUID '01a2afd7-3700-7f60-96dc-facf512e56a0', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.848837+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.868404+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:06.883718+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 14, 1, NULL, NULL, NULL, NULL, NULL, 'customer=4711', NULL),
(UUID '01a2afd7-3922-780d-926c-3d501907fc94', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.394621+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.60951+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.627288+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '1', NULL, 33, 1, 'leap-day', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:07.394621+00', NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-591c-762b-aa89-76896ae7a14b', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:15.580441+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:15.672672+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:15.706856+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 6, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afd7-5a58-7660-844d-ea16cb5dbf0c', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:15.896804+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:15.944563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:17.015347+00', TRUE, FALSE, 'IllegalStateException', 'tries again', NULL, NULL, NULL, 148, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL); 
CREATE INDEX "public"."task_retry_of" ON "public"."task"("retry_of" NULLS FIRST);              
CREATE INDEX "public"."task_trace" ON "public"."task"("trace_parent" NULLS FIRST);             
CREATE INDEX "public"."task_publish_at" ON "public"."task"("publish_at" NULLS FIRST);          
CREATE INDEX "public"."task_part" ON "public"."task"("group_id" NULLS FIRST, "first_item" NULLS FIRST);        
CREATE INDEX "public"."task_heard_at" ON "public"."task"("queue" NULLS FIRST, "heard_at" NULLS FIRST);         
CREATE INDEX "public"."task_finished_at" ON "public"."task"("finished_at" NULLS FIRST, "content_bytes" NULLS FIRST, "result_bytes" NULLS FIRST);               
CREATE INDEX "public"."task_schedule" ON "public"."task"("schedule_id" NULLS FIRST, "finished_at" NULLS FIRST);
CREATE INDEX "public"."task_listed" ON "public"."task"("state" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);     
CREATE INDEX "public"."task_error" ON "public"."task"("error_fingerprint" NULLS FIRST, "finished_at" NULLS FIRST);             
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
    "finished_at" TIMESTAMP(6) WITH TIME ZONE
);           
ALTER TABLE "public"."observed_task" ADD CONSTRAINT "public"."CONSTRAINT_17" PRIMARY KEY("id");
CREATE INDEX "public"."observed_task_listed" ON "public"."observed_task"("state" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);   
CREATE INDEX "public"."observed_task_submitted" ON "public"."observed_task"("submitted_at" NULLS FIRST);       
CREATE INDEX "public"."observed_task_root" ON "public"."observed_task"("root_id" NULLS FIRST, "submitted_at" NULLS FIRST);     
CREATE CACHED TABLE "public"."task_log"(
    "task_id" UUID NOT NULL,
    "generation" INTEGER NOT NULL,
    "attempt" INTEGER NOT NULL,
    "lines" CHARACTER VARYING NOT NULL,
    "bytes" BIGINT NOT NULL
);
ALTER TABLE "public"."task_log" ADD CONSTRAINT "public"."CONSTRAINT_E" PRIMARY KEY("task_id", "generation", "attempt");        
INSERT INTO "public"."task_log" VALUES
(UUID '01a2afd7-0da1-7f62-b27d-36d9ff9a9222', 0, 1, '[{"seq":1,"at":1798246436496,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2afd7-0da1-7f62-b27d-36d9ff9a9222', 0, 2, '[{"seq":1,"at":1798246438314,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2afd7-178e-7e2a-910f-6ecd2de35574', 0, 1, '[{"seq":1,"at":1798246438945,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 18 is missing"}]', 139),
(UUID '01a2afd7-3048-746c-adc8-34f9d40542b6', 0, 1, '[{"seq":1,"at":1798246445170,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2afd7-3048-746c-adc8-34f9d40542b6', 0, 2, '[{"seq":1,"at":1798246446608,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: order 17 is missing"}]', 139),
(UUID '01a2afd7-5a58-7660-844d-ea16cb5dbf0c', 0, 1, '[{"seq":1,"at":1798246455950,"level":"INFO","logger":"dev.warren.demo.DemoTasks","text":"This task fails on purpose: tries again"}]', 131);           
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
(UUID '7264a472-bfea-42cb-9613-6dddc58b701e', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2026-12-26 00:52:29.490605+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:54:19.884527+00');     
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
(5, 1798246430, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798246435, 'released-busy', 'text.word_count', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798246435, 'released-busy', 'demo.fail', 'released', 'FAILED', 2, '11:1 12:1', '15:1', FALSE),
(5, 1798246435, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 1, '20:1', '20:1', FALSE),
(5, 1798246435, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798246435, 'released-busy', 'demo.fail', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798246440, 'released-busy', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE),
(5, 1798246440, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798246440, 'released-idle', 'text.word_count', '', 'REVOKED', 2, '', '', FALSE),
(5, 1798246440, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '12:1 14:1', '18:2', FALSE),
(5, 1798246440, 'released-busy', 'demo.sleep', 'released', 'SUCCEEDED', 1, '14:1', '16:1', FALSE),
(5, 1798246440, 'released-idle', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE),
(5, 1798246440, 'released-busy', 'demo.sleep', 'released', 'FAILED', 1, '16:1', '16:1', FALSE),
(5, 1798246440, 'released-full', 'text.word_count', '', 'SUBMITTED', 3, '', '', FALSE),
(5, 1798246440, 'released-busy', 'text.word_count', '', 'EXPIRED', 1, '', '', FALSE),
(5, 1798246445, 'released-busy', 'text.word_count', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798246445, 'released-busy', 'text.word_count', 'released', 'SUCCEEDED', 2, '0:1 4:1', '9:1 16:1', FALSE),
(5, 1798246445, 'released-busy', 'demo.fail', 'released', 'FAILED', 1, '3:1', '', FALSE),
(5, 1798246445, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798246445, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798246455, 'released-busy', 'demo.sleep', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798246455, 'released-busy', 'demo.fail', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798246455, 'released-busy', 'demo.fail', '', 'SUBMITTED', 1, '', '', FALSE); 
CREATE INDEX "public"."task_series_bucket" ON "public"."task_series"("step" NULLS FIRST, "summed" NULLS FIRST, "bucket" NULLS FIRST);          
ALTER TABLE "public"."task_label" ADD CONSTRAINT "public"."CONSTRAINT_4D" FOREIGN KEY("task_id") REFERENCES "public"."task"("id") ON DELETE CASCADE NOCHECK;   
