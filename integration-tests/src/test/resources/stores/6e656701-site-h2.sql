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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2026-12-29 23:00:11.070043', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2026-12-29 23:00:11.234368', 46, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2026-12-29 23:00:11.289645', 22, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2026-12-29 23:00:11.378989', 75, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2026-12-29 23:00:11.584698', 190, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2026-12-29 23:00:11.611439', 7, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2026-12-29 23:00:11.79679', 166, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2026-12-29 23:00:11.857015', 34, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2026-12-29 23:00:11.896207', 15, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2026-12-29 23:00:11.99603', 74, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2026-12-29 23:00:12.104746', 83, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2026-12-29 23:00:12.198407', 65, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2026-12-29 23:00:12.225357', 5, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2026-12-29 23:00:12.250557', 8, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2026-12-29 23:00:12.284849', 18, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2026-12-29 23:00:12.477152', 165, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2026-12-29 23:00:12.504855', 11, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2026-12-29 23:00:12.553674', 20, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2026-12-29 23:00:12.586407', 8, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2026-12-29 23:00:12.625398', 20, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2026-12-29 23:00:12.658695', 8, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2026-12-29 23:00:12.680226', 6, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2026-12-29 23:00:12.733237', 31, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2026-12-29 23:00:12.79861', 45, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.schema.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2026-12-29 23:00:13.012817', 199, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2026-12-29 23:00:13.040103', 8, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2026-12-29 23:00:13.207754', 144, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2026-12-29 23:00:13.361227', 134, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2026-12-29 23:00:13.384926', 8, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2026-12-29 23:00:13.470774', 63, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2026-12-29 23:00:13.707529', 209, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2026-12-29 23:00:14.03734', 301, TRUE);
INSERT INTO "public"."flyway_schema_history" VALUES
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2026-12-29 23:00:14.072593', 12, TRUE),
(33, '31', 'lives and claims', 'SQL', 'V31__lives_and_claims.sql', -1678222840, '', TIMESTAMP '2026-12-29 23:00:14.31629', 224, TRUE),
(34, '32', 'engine lease', 'SQL', 'V32__engine_lease.sql', -1352584735, '', TIMESTAMP '2026-12-29 23:00:14.343372', 7, TRUE),
(35, '33', 'held tasks', 'SQL', 'V33__held_tasks.sql', -1283948947, '', TIMESTAMP '2026-12-29 23:00:14.635653', 267, TRUE),
(36, '33.1', 'repair index', 'SQL', 'V33_1__repair_index.sql', -483123283, '', TIMESTAMP '2026-12-29 23:00:14.650584', 3, TRUE),
(37, '34', 'values and streams', 'SQL', 'V34__values_and_streams.sql', -2089691235, '', TIMESTAMP '2026-12-29 23:00:14.680463', 20, TRUE),
(38, '35', 'limits of keys', 'SQL', 'V35__limits_of_keys.sql', -1032808640, '', TIMESTAMP '2026-12-29 23:00:14.711847', 3, TRUE);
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
CREATE INDEX "public"."schedule_next_at" ON "public"."schedule"("status" NULLS FIRST, "next_at" NULLS FIRST);
CREATE INDEX "public"."schedule_buffered" ON "public"."schedule"("buffered" NULLS FIRST);
CREATE CACHED TABLE "public"."task_content"(
    "task_id" UUID NOT NULL,
    "args" CHARACTER VARYING NOT NULL,
    "kwargs" CHARACTER VARYING NOT NULL
);
ALTER TABLE "public"."task_content" ADD CONSTRAINT "public"."CONSTRAINT_6" PRIMARY KEY("task_id");
INSERT INTO "public"."task_content" VALUES
(UUID '01a2c408-a3a4-72a2-9d03-f091ec39e1a1', '["held-rest-1"]', '{}'),
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', '["streamed-rest-1"]', '{}'),
(UUID '01a2c408-a8ba-74b2-955b-4d9c150787db', '["mapped-rest-1",1800]', '{}'),
(UUID '01a2c408-ae79-890b-baff-10fcb6a20000', '[["mapped-rest-1",1800,"before"]]', '{}'),
(UUID '01a2c408-ae79-8e4f-b909-0e981f7d0000', '[["mapped-rest-1",1800,"after"]]', '{}'),
(UUID 'd7b1d70b-0131-54da-a59c-74d2e58c5b2f', '[{"calls":[],"takes":false}]', '{"map_id":"01a2c408-acf7-7ee7-90b4-693a9c255263"}'),
(UUID '01a2c408-b222-72be-b234-f7493d44328b', '["durable-rest-1",1800]', '{}'),
(UUID '01a2c408-b48a-7db5-ab4b-e646e0ffcf0e', '["keyed-rest-1",1800]', '{}'),
(UUID '01a2c408-b690-7a58-bfa5-7438a2dc19d0', '["signalled-rest-1"]', '{}'),
(UUID '01a2c408-b7cc-704a-878b-be8697e9d6da', '["debounced-rest-2"]', '{}'),
(UUID '01a2c408-b940-7f30-896f-142b7b603870', '["once-rest-1"]', '{}'),
(UUID '01a2c408-bbbd-7325-ad58-e8750a43d68f', '["ordered-rest-1"]', '{}'),
(UUID '01a2c408-bc31-7847-a27d-64ab69610bbb', '["limited-rest-1"]', '{}'),
(UUID '01a2c408-bcbf-7efb-8777-975aacd0d7a1', '["ordered-rest-2"]', '{}'),
(UUID '01a2c408-bd27-7ddf-8168-b620aa5dcba3', '["limited-rest-2"]', '{}'),
(UUID '01a2c408-bdef-7d43-8ef4-a974fe804598', '["ordered-rest-3"]', '{}'),
(UUID '01a2c408-bea0-7aa8-879d-33c72c98c5b3', '["limited-rest-3"]', '{}');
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
(UUID '01a2c408-a3a4-72a2-9d03-f091ec39e1a1', 0, 1, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:31.75652+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.34589+00', 'NullPointerException', 'a bug of the old side', NULL, 'old');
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
(UUID '01a2c408-acf7-7ee7-90b4-693a9c255263', 'site.item', 'tasks', 'RELEASED', 2, 1, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.208779+00');
CREATE INDEX "public"."task_group_stage" ON "public"."task_group"("stage" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."task_group_age" ON "public"."task_group"("stage" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);
CREATE CACHED TABLE "public"."idempotency"(
    "request_key" CHARACTER VARYING(600) NOT NULL,
    "fingerprint" CHARACTER VARYING(64) NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."idempotency" ADD CONSTRAINT "public"."CONSTRAINT_2" PRIMARY KEY("request_key");
INSERT INTO "public"."idempotency" VALUES
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 keyed-rest-1', 'f3337d833b0d3cb1258b740cb584f1f88c6f081030a67dbbdb42bf7882e87dfe', UUID '01a2c408-b48a-7db5-ab4b-e646e0ffcf0e');
CREATE INDEX "public"."idempotency_task" ON "public"."idempotency"("task_id" NULLS FIRST);
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL
);
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");
INSERT INTO "public"."store_identity" VALUES
(1, UUID 'b43ffeae-9212-40c7-b262-2c5b9d5170f0');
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
('7fb9708e81996169', 'NullPointerException', 'a bug of the old side', U&'dev.warren.it.upgrade.DogwoodTasks.held\000ajava.lang.reflect.Method.invoke\000adev.warren.worker.execute.TaskMethod.invoke\000adev.warren.worker.execute.TaskMethod.call\000adev.warren.worker.execute.TaskMethod.call', 'OPEN', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.554144+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.554144+00');
CREATE INDEX "public"."error_group_last_seen" ON "public"."error_group"("last_seen" NULLS FIRST, "fingerprint" NULLS FIRST);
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
(1, 'rabbitmq', 'vm (pid 27752)', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:50.280373+00', NULL, 0);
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
INSERT INTO "public"."task_step" VALUES
(UUID '01a2c408-a3a4-72a2-9d03-f091ec39e1a1', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.031603+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.217731+00', NULL),
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', 'value', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.014741+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.27969+00', NULL),
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', 'before', 2, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.478905+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.87205+00', NULL),
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', 'approval', 3, 'SIGNAL', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.125254+00', NULL, NULL),
(UUID '01a2c408-a8ba-74b2-955b-4d9c150787db', 'store', 1, 'STEP', '"01a2c408-acf7-7ee7-90b4-693a9c255263"', 38, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.649083+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.352867+00', NULL),
(UUID '01a2c408-a8ba-74b2-955b-4d9c150787db', 'items', 2, 'CHILD', NULL, 0, NULL, NULL, UUID 'd7b1d70b-0131-54da-a59c-74d2e58c5b2f', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.515351+00', NULL, NULL),
(UUID '01a2c408-b222-72be-b234-f7493d44328b', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.013382+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.019874+00', NULL),
(UUID '01a2c408-b222-72be-b234-f7493d44328b', 'booked', 3, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.07364+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.343477+00', NULL),
(UUID '01a2c408-b222-72be-b234-f7493d44328b', 'sleep', 4, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.396762+00', NULL, NULL),
(UUID '01a2c408-b48a-7db5-ab4b-e646e0ffcf0e', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.671059+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.67749+00', NULL),
(UUID '01a2c408-b48a-7db5-ab4b-e646e0ffcf0e', 'booked', 3, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.736012+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.788219+00', NULL),
(UUID '01a2c408-b48a-7db5-ab4b-e646e0ffcf0e', 'sleep', 4, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.93061+00', NULL, NULL),
(UUID '01a2c408-b690-7a58-bfa5-7438a2dc19d0', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.195284+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.207657+00', NULL),
(UUID '01a2c408-b690-7a58-bfa5-7438a2dc19d0', 'approval', 2, 'SIGNAL', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.237882+00', NULL, NULL);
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
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', FALSE, 'tag', '"streamed-rest-1"', 1, 17, UUID 'f38adfbb-bd5b-47d8-8aa9-b6409344b367', 1),
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', TRUE, 'words', NULL, 1, 108, UUID 'f38adfbb-bd5b-47d8-8aa9-b6409344b367', 2);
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
(UUID 'd3e58e4a-708b-48fc-9c65-280566bab8ea', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:17.470803+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:27.470184+00');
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
(5, 1798585230, 'tasks', 'site.journey', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798585230, 'tasks', 'warren.workflow', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585230, 'tasks', 'site.held', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585230, 'tasks', 'site.item', 'released', 'SUCCEEDED', 1, '11:1', '17:1', FALSE),
(5, 1798585230, 'tasks', 'site.item', 'released', 'RETRIED', 1, '', '', FALSE),
(5, 1798585230, 'tasks', 'site.item', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798585230, 'tasks', 'site.streamed', '', 'SUBMITTED', 1, '', '', FALSE),
(5, 1798585230, 'tasks', 'site.mapped', '', 'SUBMITTED', 1, '', '', FALSE);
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
(1, UUID '01a2c408-b7cc-704a-878b-be8697e9d6da', 'TURN', TIMESTAMP WITH TIME ZONE '2026-12-29 23:30:35.404347+00', NULL);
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
(UUID '01a2c408-bbbd-7325-ad58-e8750a43d68f', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 2, NULL, TRUE),
(UUID '01a2c408-bc31-7847-a27d-64ab69610bbb', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 3, NULL, TRUE),
(UUID '01a2c408-bcbf-7efb-8777-975aacd0d7a1', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 4, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL),
(UUID '01a2c408-bd27-7ddf-8168-b620aa5dcba3', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 5, UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL),
(UUID '01a2c408-bdef-7d43-8ef4-a974fe804598', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 6, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL),
(UUID '01a2c408-bea0-7aa8-879d-33c72c98c5b3', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 7, UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL);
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
(UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', TRUE, 1, 2, UUID '01a2c408-bbbd-7325-ad58-e8750a43d68f', NULL, NULL, 2.0),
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
(UUID 'd0c15ba1-d195-515d-85eb-20ba1a890ac0', UUID '01a2c408-b7cc-704a-878b-be8697e9d6da', NULL);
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
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', 'words', 1, UUID '31dc24b5-8d9e-5dd5-8ca4-8f0878a4c0d3', 0, '"before"', 108, NULL, NULL);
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
(UUID '01a2c408-a3a4-72a2-9d03-f091ec39e1a1', 'site.held', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:30.244567+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:31.75652+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TRUE, FALSE, 'NullPointerException', 'a bug of the old side', U&'java.lang.NullPointerException: a bug of the old side\000a\0009at dev.warren.it.upgrade.DogwoodTasks.held(DogwoodTasks.java:44)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke0(Native Method)\000a\0009at java.base/jdk.internal.reflect.NativeMethodAccessorImpl.invoke(NativeMethodAccessorImpl.java:77)\000a\0009at java.base/jdk.internal.reflect.DelegatingMethodAccessorImpl.invoke(DelegatingMethodAccessorImpl.java:43)\000a\0009at java.base/java.lang.reflect.Method.invoke(Method.java:569)\000a\0009at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:328)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:305)\000a\0009at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:281)\000a\0009at dev.warren.worker.execute.DurableMethod.call(DurableMethod.java:36)\000a\0009at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:39)\000a\0009at dev.warren.worker.execute.InterceptedTask.lambda$call$0(InterceptedTask.java:24)\000a\0009at dev.warren.it.upgrade.SiteTasks.around(SiteTasks.java:81)\000a\0009at dev.warren.worker.execute.InterceptedTask.call(InterceptedTask.java:20)\000a\0009at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:42)\000a\0009at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:395)\000a\0009at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:118)\000a\0009at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:97)\000a\0009at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:94)\000a\0009at dev.warren.worker.slot.Revocations.lambda$run$5(Revocations.java:140)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:148)\000a\0009at dev.warren.worker.slot.Revocations.run(Revocations.java:140)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$execute$10(TaskRunner.java:281)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$new$1(TaskRunner.java:64)\000a\0009at dev.warren.worker.slot.TaskRunner.execute(TaskRunner.java:276)\000a\0009at dev.warren.worker.slot.TaskRunner.lambda$run$7(TaskRunner.java:243)\000a\0009at dev.warren.worker.execute.StepLine.during(StepLine.java:62)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:243)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:222)\000a\0009at dev.warren.worker.slot.TaskRunner.begin(TaskRunner.java:216)\000a\0009at dev.warren.worker.slot.TaskRunner.reserve(TaskRunner.java:198)\000a\0009at dev.warren.worker.slot.TaskRunner.run(TaskRunner.java:173)\000a\0009at dev.warren.worker.slot.SlotPool.handle(SlotPool.java:120)\000a\0009at dev.warren.worker.slot.SlotPool.takeNext(SlotPool.java:104)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1136)\000a\0009at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:635)\000a\0009at java.base/java.lang.Thread.run(Thread.java:840)\000a', NULL, NULL, 17, 2656, NULL, NULL, NULL, NULL, '7fb9708e81996169', NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":null,"open":-1,"signals":null}}', NULL, NULL, -6533085926799210457, FALSE, NULL, '{"code":{"build":"0c7ad6b7592141d7","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":["0c7ad6b7592141d7"],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.554144+00'),
(UUID '01a2c408-a7e2-78e6-a862-6b5a37a92cc2', 'site.streamed', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:31.330861+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:31.408662+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 146, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, 3860188401284544045, FALSE, NULL, '{"code":{"build":"0c7ad6b7592141d7","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL);
INSERT INTO "public"."task" VALUES
(UUID '01a2c408-a8ba-74b2-955b-4d9c150787db', 'site.mapped', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:31.546747+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:32.425002+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 24, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":null,"signal":null,"children":"BA==","open":1,"signals":null}}', NULL, NULL, 1125869875774155385, FALSE, NULL, '{"code":{"build":"0c7ad6b7592141d7","application":null,"version":"old","isStrict":true},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL),
(UUID '01a2c408-ae79-890b-baff-10fcb6a20000', 'site.item', 'tasks', 'SUCCEEDED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.017062+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.346634+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.516631+00', NULL, NULL, UUID '01a2c408-acf7-7ee7-90b4-693a9c255263', 0, 1, 1, 0, 0, TRUE, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, '[{"v":"before"}]', NULL, 35, 16, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -8659832697366205583, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-ae79-8e4f-b909-0e981f7d0000', 'site.item', 'tasks', 'RETRYING', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.017062+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.550962+00', NULL, NULL, NULL, UUID '01a2c408-acf7-7ee7-90b4-693a9c255263', 1, 1, 0, 0, 0, TRUE, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:30:33.567609+00', TRUE, FALSE, 'Snooze', 'for 30m', NULL, NULL, NULL, 34, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, -1859736638134683037, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID 'd7b1d70b-0131-54da-a59c-74d2e58c5b2f', 'warren.workflow', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:37.186337+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.515351+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:37.186337+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 77, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 12, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"map_id","signal":null,"children":null,"open":0,"signals":null}}', UUID '01a2c408-a8ba-74b2-955b-4d9c150787db', 'items', -8920929424566555789, FALSE, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-b222-72be-b234-f7493d44328b', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2026-12-29 23:30:34.396762+00', 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.954942+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:33.96761+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:30:34.396762+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 25, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, 7448594538796897479, FALSE, NULL, '{"code":{"build":"0c7ad6b7592141d7","application":null,"version":"old","isStrict":false},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL),
(UUID '01a2c408-b48a-7db5-ab4b-e646e0ffcf0e', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2026-12-29 23:30:34.93061+00', 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.570301+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:34.610602+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:30:34.93061+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 23, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0,"signals":null}}', NULL, NULL, 4183754036760058877, FALSE, NULL, '{"code":{"build":"0c7ad6b7592141d7","application":null,"version":"old","isStrict":false},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL);
INSERT INTO "public"."task" VALUES
(UUID '01a2c408-b690-7a58-bfa5-7438a2dc19d0', 'site.approval', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.088081+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.103054+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0,"signals":{"approved":"{\"type\":\"string\"}"}}}', NULL, NULL, 2155125075793255139, FALSE, NULL, '{"code":{"build":"0c7ad6b7592141d7","application":null,"version":"old","isStrict":false},"round":0,"retriesBefore":0,"heldBy":[],"warnings":[],"skipsUndo":false,"story":{}}', NULL, 'old', NULL),
(UUID '01a2c408-b7cc-704a-878b-be8697e9d6da', 'site.turn', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-29 23:30:35.404347+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.404347+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":[],"unique":null,"debounce":{"key":"debounced-rest","quiet":"PT30M","longest":"PT30M"}}', NULL, NULL, NULL, NULL, -7622984151119976263, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-b940-7f30-896f-142b7b603870', 'site.once', 'tasks', 'STARTED', NULL, NULL, NULL, NULL, 1, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.77681+00', TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.784489+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:35.801391+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 17, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '{"turn":0,"owner":"8fc327c3-519e-4022-b004-28993ab38303","losses":0,"forgiven":0,"waits":null}', NULL, NULL, -3297746006774685283, TRUE, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-bbbd-7325-ad58-e8750a43d68f', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:36.413512+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:36.691168+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -1443028760444444059, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-bc31-7847-a27d-64ab69610bbb', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:36.529154+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:36.818795+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -5829609339064051555, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-bcbf-7efb-8777-975aacd0d7a1', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:36.671247+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, 4969453100014235037, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-bd27-7ddf-8168-b620aa5dcba3', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:36.775421+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -3247028948524467869, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO "public"."task" VALUES
(UUID '01a2c408-bdef-7d43-8ef4-a974fe804598', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:36.975419+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -4626147605121200651, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2c408-bea0-7aa8-879d-33c72c98c5b3', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-29 23:00:37.152216+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL, -2314324764337820369, NULL, NULL, NULL, NULL, NULL, NULL);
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
