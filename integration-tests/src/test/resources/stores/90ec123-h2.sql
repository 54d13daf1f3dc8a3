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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2026-12-26 00:38:51.340514', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2026-12-26 00:38:51.806902', 204, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2026-12-26 00:38:51.939153', 53, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2026-12-26 00:38:52.18072', 201, TRUE);             
CREATE INDEX "public"."flyway_schema_history_s_idx" ON "public"."flyway_schema_history"("success" NULLS FIRST);
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);    
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");             
INSERT INTO "public"."task_content" VALUES
(UUID '01a2afc9-96b4-7d36-bb7c-6fde846f6d72', U&'["caf\00e9 \0451\0436 \+01f407 it''s"]', '{}'),
(UUID '01a2afc9-9b0f-7989-88b4-f74c42ffa571', '["order 17 is missing"]', '{}'),
(UUID '01a2afc9-a0a8-7838-a524-1ff4cf65aa3d', '["order 18 is missing"]', '{}'),
(UUID '01a2afc9-a1b5-7f34-9a9b-7e6ea6ff72ff', '["too late"]', '{}'),
(UUID '01a2afc9-a805-700a-8c01-a81fb4ca37eb', '["tomorrow"]', '{}'),
(UUID '01a2afc9-a8a9-7b8f-b8af-b76f7111d71e', '["on the broker"]', '{}'),
(UUID '01a2afc9-a9a6-7b1a-a36f-10d8ff1a15da', '["cancelled"]', '{}'),
(UUID '01a2afc9-ab31-8b40-a81d-43f0e9990000', '["a","a b"]', '{}'),
(UUID '01a2afc9-ab31-8f53-a034-d42d5f960000', '["a b c"]', '{}'),
(UUID '01a2afc9-af17-8a4f-8d98-5d6cdfdc0000', '[0,-1]', '{}'),
(UUID '01a2afc9-af17-85a1-a00c-e42bfffa0000', '[0]', '{}'),
(UUID '01a2afc9-b1c5-8eae-99e7-3d2ab3ef0000', '["never","ever"]', '{}'),
(UUID '01a2afc9-b2e1-86dc-950a-d83998460000', '["waits","in the"]', '{}'),
(UUID '01a2afc9-b2e1-8974-b061-4ec93fc40000', '["outbox","of the store"]', '{}'),
(UUID '01a2afc9-b2e1-8abc-9b5a-ed44f4e30000', '["too"]', '{}'),
(UUID '01a2afc9-b448-7487-b862-a419ec0054e1', '["order 17 is missing"]', '{}'),
(UUID '01a2afc9-b91e-7fbc-920a-f9ab5474ea03', '[15]', '{}'),
(UUID '01a2afc9-b9ca-714c-bf43-d95a19a9007b', '["tries again"]', '{}');              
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
(UUID '01a2afc9-9b0f-7989-88b4-f74c42ffa571', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:15.0392+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:15.11271+00', 'IllegalStateException', 'order 17 is missing'),
(UUID '01a2afc9-b448-7487-b862-a419ec0054e1', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.458142+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.465761+00', 'IllegalStateException', 'order 17 is missing'),
(UUID '01a2afc9-b9ca-714c-bf43-d95a19a9007b', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.852541+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.85354+00', 'IllegalStateException', 'tries again');  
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
(UUID '01a2afc9-ab31-7916-a711-b2a5a5b2d7eb', 'text.word_count', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:19.08976+00'),
(UUID '01a2afc9-af17-75e7-8de6-2f270f4bf0b8', 'demo.sleep', 'released-busy', 'RELEASED', 3, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.087436+00'),
(UUID '01a2afc9-b1c5-7a8d-97e3-f9af68fcd32f', 'text.word_count', 'released-idle', 'RELEASED', 2, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.773719+00'),
(UUID '01a2afc9-b2e1-7854-83a4-85acb082e249', 'text.word_count', 'released-full', 'RELEASED', 5, 2, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.057553+00'); 
CREATE INDEX "public"."task_group_stage" ON "public"."task_group"("stage" NULLS FIRST, "id" NULLS FIRST);      
CREATE CACHED TABLE "public"."idempotency"(
    "request_key" CHARACTER VARYING(600) NOT NULL,
    "fingerprint" CHARACTER VARYING(64) NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."idempotency" ADD CONSTRAINT "public"."CONSTRAINT_2" PRIMARY KEY("request_key");          
INSERT INTO "public"."idempotency" VALUES
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0', '03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf', UUID '01a2afc9-96b4-7d36-bb7c-6fde846f6d72'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1', '580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2', UUID '01a2afc9-9b0f-7989-88b4-f74c42ffa571'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2', '884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80', UUID '01a2afc9-a0a8-7838-a524-1ff4cf65aa3d'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3', '3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b', UUID '01a2afc9-a1b5-7f34-9a9b-7e6ea6ff72ff'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4', '42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97', UUID '01a2afc9-a805-700a-8c01-a81fb4ca37eb'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5', 'c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112', UUID '01a2afc9-a8a9-7b8f-b8af-b76f7111d71e'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6', '24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa', UUID '01a2afc9-a9a6-7b1a-a36f-10d8ff1a15da'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7', '8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d', UUID '01a2afc9-ab31-7916-a711-b2a5a5b2d7eb'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8', '3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7', UUID '01a2afc9-af17-75e7-8de6-2f270f4bf0b8'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9', '7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6', UUID '01a2afc9-b1c5-7a8d-97e3-f9af68fcd32f'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10', '151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb', UUID '01a2afc9-b2e1-7854-83a4-85acb082e249'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11', '3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035', UUID '01a2afc9-b91e-7fbc-920a-f9ab5474ea03'),
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12', '76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a', UUID '01a2afc9-b9ca-714c-bf43-d95a19a9007b');          
CREATE INDEX "public"."idempotency_task" ON "public"."idempotency"("task_id" NULLS FIRST);     
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL
);           
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");               
INSERT INTO "public"."store_identity" VALUES
(1, UUID 'b38920c4-dbe4-4579-b1ec-2e5b76e86b9e'); 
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
    "soft_time_limit_ms" BIGINT
);          
ALTER TABLE "public"."task" ADD CONSTRAINT "public"."CONSTRAINT_3" PRIMARY KEY("id");          
INSERT INTO "public"."task" VALUES
(UUID '01a2afc9-96b4-7d36-bb7c-6fde846f6d72', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, 50000, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:13.844572+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:14.271248+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:14.381528+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '4', 40000),
(UUID '01a2afc9-9b0f-7989-88b4-f74c42ffa571', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:14.959505+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:16.097462+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:16.113705+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.worker.app.DemoTasks.fail(DemoTasks.java:75)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)\000a\0009at dev.warren.worker.execute.ByRules.run(ByRules.java:77)\000a\0009at dev.warren.worker.delivery.Revocations.run(Revocations.java:110)\000a\0009at dev.warren.worker.delivery.Slots.execute(Slots.java:364)\000a\0009at dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)\000a\0009at dev.warren.worker.delivery.Slots.run(Slots.java:327)\000a\0009at dev.warren.worker.delivery.Slots.run(Slots.java:272)\000a\0009at dev.warren.worker.delivery.Slots.runNext(Slots.java:248)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL),
(UUID '01a2afc9-a0a8-7838-a524-1ff4cf65aa3d', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:16.39211+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:16.429626+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:16.468631+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 18 is missing', U&'java.lang.IllegalStateException: order 18 is missing\000a\0009at dev.warren.worker.app.DemoTasks.fail(DemoTasks.java:75)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)\000a\0009at dev.warren.worker.execute.ByRules.run(ByRules.java:77)\000a\0009at dev.warren.worker.delivery.Revocations.run(Revocations.java:110)\000a\0009at dev.warren.worker.delivery.Slots.execute(Slots.java:364)\000a\0009at dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)\000a\0009at dev.warren.worker.delivery.Slots.run(Slots.java:327)\000a\0009at dev.warren.worker.delivery.Slots.run(Slots.java:272)\000a\0009at dev.warren.worker.delivery.Slots.runNext(Slots.java:248)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL);             
INSERT INTO "public"."task" VALUES
(UUID '01a2afc9-a1b5-7f34-9a9b-7e6ea6ff72ff', 'text.word_count', 'released-busy', 'EXPIRED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:17.661497+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:17.662497+00', NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:16.661826+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:17.853733+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'expired', NULL, NULL, NULL),
(UUID '01a2afc9-a805-700a-8c01-a81fb4ca37eb', 'text.word_count', 'released-busy', 'SCHEDULED', NULL, TIMESTAMP WITH TIME ZONE '2026-12-27 00:39:18.277707+00', NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-27 00:39:18.277707+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:18.277908+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-27 00:39:18.277707+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afc9-a8a9-7b8f-b8af-b76f7111d71e', 'text.word_count', 'released-idle', 'QUEUED', 3, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:18.441517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:18.504847+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afc9-a9a6-7b1a-a36f-10d8ff1a15da', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:18.694818+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:18.913006+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL),
(UUID '01a2afc9-ab31-8b40-a81d-43f0e9990000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:19.08976+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:19.474765+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:19.484829+00', NULL, NULL, UUID '01a2afc9-ab31-7916-a711-b2a5a5b2d7eb', 0, 2, 2, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":1},{"v":2}]', NULL),
(UUID '01a2afc9-ab31-8f53-a034-d42d5f960000', 'text.word_count', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:19.08976+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:19.442746+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:19.443289+00', NULL, NULL, UUID '01a2afc9-ab31-7916-a711-b2a5a5b2d7eb', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":3}]', NULL),
(UUID '01a2afc9-af17-8a4f-8d98-5d6cdfdc0000', 'demo.sleep', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.087436+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.342124+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.411658+00', NULL, NULL, UUID '01a2afc9-af17-75e7-8de6-2f270f4bf0b8', 0, 2, 2, 1, 0, FALSE, NULL, NULL, TRUE, FALSE, 'ItemsFailed', '1 of 2 items failed', NULL, '[{"v":0.0},{"e":{"type":"IllegalArgumentException","message":"seconds must be from 0 to 86400: -1.0","trace":"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\n\tat dev.warren.worker.app.DemoTasks.requirePossible(DemoTasks.java:63)\n\tat dev.warren.worker.app.DemoTasks.sleep(DemoTasks.java:30)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\n\tat java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\n\tat java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\n\tat java.base/java.lang.reflect.Method.invoke(Method.java:569)\n\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)\n\tat dev.warren.worker.execute.MapTask.results(MapTask.java:87)\n\tat dev.warren.worker.execute.MapTask.call(MapTask.java:71)\n\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)\n\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)\n\tat dev.warren.worker.execute.ByRules.run(ByRules.java:77)\n\tat dev.warren.worker.delivery.Revocations.run(Revocations.java:110)\n\tat dev.warren.worker.delivery.Slots.execute(Slots.java:364)\n\tat dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)\n\tat dev.warren.worker.delivery.Slots.run(Slots.java:327)\n\tat dev.warren.worker.delivery.Slots.run(Slots.java:272)\n\tat dev.warren.worker.delivery.Slots.runNext(Slots.java:248)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\n\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\n\tat java.base/java.lang.Thread.run(Thread.java:840)\n"}}]', NULL);         
INSERT INTO "public"."task" VALUES
(UUID '01a2afc9-af17-85a1-a00c-e42bfffa0000', 'demo.sleep', 'released-busy', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.087436+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.31029+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.389025+00', NULL, NULL, UUID '01a2afc9-af17-75e7-8de6-2f270f4bf0b8', 2, 1, 1, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":0.0}]', NULL),
(UUID '01a2afc9-b1c5-8eae-99e7-3d2ab3ef0000', 'text.word_count', 'released-idle', 'REVOKED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.773719+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:20.990582+00', NULL, NULL, UUID '01a2afc9-b1c5-7a8d-97e3-f9af68fcd32f', 0, 2, 0, 0, 0, FALSE, NULL, NULL, TRUE, FALSE, 'TaskRevokedError', 'cancelled', NULL, NULL, NULL),
(UUID '01a2afc9-b2e1-86dc-950a-d83998460000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.057553+00', NULL, NULL, NULL, NULL, UUID '01a2afc9-b2e1-7854-83a4-85acb082e249', 0, 2, 0, 0, 0, FALSE, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.242089+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afc9-b2e1-8974-b061-4ec93fc40000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.057553+00', NULL, NULL, NULL, NULL, UUID '01a2afc9-b2e1-7854-83a4-85acb082e249', 2, 2, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:28.042305+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afc9-b2e1-8abc-9b5a-ed44f4e30000', 'text.word_count', 'released-full', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.057553+00', NULL, NULL, NULL, NULL, UUID '01a2afc9-b2e1-7854-83a4-85acb082e249', 4, 1, 0, 0, 0, FALSE, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:28.042305+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2afc9-b448-7487-b862-a419ec0054e1', 'demo.fail', 'released-busy', 'FAILED', NULL, NULL, NULL, NULL, 1, 2, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:21.416938+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.509471+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.511132+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'IllegalStateException', 'order 17 is missing', U&'java.lang.IllegalStateException: order 17 is missing\000a\0009at dev.warren.worker.app.DemoTasks.fail(DemoTasks.java:75)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:100)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:129)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:68)\000a\0009at dev.warren.worker.execute.ByRules.run(ByRules.java:77)\000a\0009at dev.warren.worker.delivery.Revocations.run(Revocations.java:110)\000a\0009at dev.warren.worker.delivery.Slots.execute(Slots.java:364)\000a\0009at dev.warren.worker.delivery.Slots.runInPlace(Slots.java:345)\000a\0009at dev.warren.worker.delivery.Slots.run(Slots.java:327)\000a\0009at dev.warren.worker.delivery.Slots.run(Slots.java:272)\000a\0009at dev.warren.worker.delivery.Slots.runNext(Slots.java:248)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL),
(UUID '01a2afc9-b91e-7fbc-920a-f9ab5474ea03', 'demo.sleep', 'released-busy', 'STARTED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.654883+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.676629+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.684892+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL);             
INSERT INTO "public"."task" VALUES
(UUID '01a2afc9-b9ca-714c-bf43-d95a19a9007b', 'demo.fail', 'released-busy', 'RETRYING', NULL, NULL, NULL, NULL, 3, 1, 1, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.826166+00', TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:22.852541+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 00:39:24.11713+00', TRUE, FALSE, 'IllegalStateException', 'tries again', NULL, NULL, NULL);           
CREATE INDEX "public"."task_state" ON "public"."task"("state" NULLS FIRST, "id" NULLS FIRST);  
CREATE INDEX "public"."task_publish_at" ON "public"."task"("publish_at" NULLS FIRST);          
CREATE INDEX "public"."task_finished_at" ON "public"."task"("finished_at" NULLS FIRST);        
CREATE INDEX "public"."task_part" ON "public"."task"("group_id" NULLS FIRST, "first_item" NULLS FIRST);        
CREATE INDEX "public"."task_heard_at" ON "public"."task"("queue" NULLS FIRST, "heard_at" NULLS FIRST);         
