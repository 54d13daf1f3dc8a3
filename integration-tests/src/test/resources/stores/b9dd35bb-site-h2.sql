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
(-1, NULL, '<< Flyway Schema History table created >>', 'TABLE', '', NULL, '', TIMESTAMP '2026-12-26 20:36:26.733236', 0, TRUE),
(1, '1', 'tasks', 'SQL', 'V1__tasks.sql', 559610566, '', TIMESTAMP '2026-12-26 20:36:26.923763', 58, TRUE),
(2, '2', 'indexes', 'SQL', 'V2__indexes.sql', 461021491, '', TIMESTAMP '2026-12-26 20:36:26.969912', 21, TRUE),
(3, '3', 'soft time limit', 'SQL', 'V3__soft_time_limit.sql', 1077213075, '', TIMESTAMP '2026-12-26 20:36:27.053247', 66, TRUE),
(4, '4', 'finished bytes', 'SQL', 'V4__finished_bytes.sql', -1882131905, '', TIMESTAMP '2026-12-26 20:36:27.152568', 82, TRUE),
(5, '5', 'finished bytes index', 'SQL', 'V5__finished_bytes_index.sql', -1107869042, '', TIMESTAMP '2026-12-26 20:36:27.18576', 16, TRUE),
(6, '6', 'schedules', 'SQL', 'V6__schedules.sql', -1182787311, '', TIMESTAMP '2026-12-26 20:36:27.310925', 104, TRUE),
(7, '6.1', 'schedule indexes', 'SQL', 'V6_1__schedule_indexes.sql', -498060013, '', TIMESTAMP '2026-12-26 20:36:27.342373', 17, TRUE),
(8, '7', 'queue pause', 'SQL', 'V7__queue_pause.sql', 1966522149, '', TIMESTAMP '2026-12-26 20:36:27.364335', 8, TRUE),
(9, '8', 'trace parent', 'SQL', 'V8__trace_parent.sql', -525524716, '', TIMESTAMP '2026-12-26 20:36:27.430627', 55, TRUE),
(10, '10', 'bulk operation', 'SQL', 'V10__bulk_operation.sql', 1409939385, '', TIMESTAMP '2026-12-26 20:36:27.478313', 34, TRUE),
(11, '11', 'error groups', 'SQL', 'V11__error_groups.sql', 999682187, '', TIMESTAMP '2026-12-26 20:36:27.529428', 40, TRUE),
(12, '11.1', 'error indexes', 'SQL', 'V11_1__error_indexes.sql', -1639498673, '', TIMESTAMP '2026-12-26 20:36:27.543344', 3, TRUE),
(13, '12', 'task series', 'SQL', 'V12__task_series.sql', -1624459278, '', TIMESTAMP '2026-12-26 20:36:27.560195', 5, TRUE),
(14, '13', 'audit', 'SQL', 'V13__audit.sql', -951515376, '', TIMESTAMP '2026-12-26 20:36:27.58061', 6, TRUE),
(15, '14', 'labels', 'SQL', 'V14__labels.sql', -1842418497, '', TIMESTAMP '2026-12-26 20:36:27.680296', 82, TRUE),
(16, '14.1', 'related indexes', 'SQL', 'V14_1__related_indexes.sql', -1538829402, '', TIMESTAMP '2026-12-26 20:36:27.702926', 7, TRUE),
(17, '15', 'observed tasks', 'SQL', 'V15__observed_tasks.sql', 1407247911, '', TIMESTAMP '2026-12-26 20:36:27.721742', 6, TRUE),
(18, '16', 'task log', 'SQL', 'V16__task_log.sql', 1080075521, '', TIMESTAMP '2026-12-26 20:36:27.736873', 3, TRUE),
(19, '17', 'console session', 'SQL', 'V17__console_session.sql', 800469811, '', TIMESTAMP '2026-12-26 20:36:27.7564', 5, TRUE),
(20, '18', 'producer instance', 'SQL', 'V18__producer_instance.sql', 514874040, '', TIMESTAMP '2026-12-26 20:36:27.776379', 2, TRUE),
(21, '19', 'observed roots', 'SQL', 'V19__observed_roots.sql', -15769557, '', TIMESTAMP '2026-12-26 20:36:27.801976', 2, TRUE),
(22, '20', 'series sums', 'SQL', 'V20__series_sums.sql', -1039595450, '', TIMESTAMP '2026-12-26 20:36:27.845508', 11, TRUE),
(23, '21', 'retried alone', 'SQL', 'V21__retried_alone.sql', -1943684512, '', TIMESTAMP '2026-12-26 20:36:27.87148', 12, TRUE),
(24, '22', 'sizes and error groups', 'JDBC', 'dev.warren.engine.store.jdbc.V22__sizes_and_error_groups', NULL, '', TIMESTAMP '2026-12-26 20:36:28.002642', 115, TRUE),
(25, '23', 'group age', 'SQL', 'V23__group_age.sql', -69005337, '', TIMESTAMP '2026-12-26 20:36:28.024408', 3, TRUE),
(26, '25', 'backfills and message ids', 'SQL', 'V25__backfills_and_message_ids.sql', -1447400703, '', TIMESTAMP '2026-12-26 20:36:28.057562', 23, TRUE),
(27, '26', 'intake', 'SQL', 'V26__intake.sql', -91635168, '', TIMESTAMP '2026-12-26 20:36:28.134307', 66, TRUE),
(28, '26.1', 'reply index', 'SQL', 'V26_1__reply_index.sql', -922509481, '', TIMESTAMP '2026-12-26 20:36:28.144943', 2, TRUE),
(29, '27', 'follow ups', 'SQL', 'V27__follow_ups.sql', 1821718849, '', TIMESTAMP '2026-12-26 20:36:28.182657', 29, TRUE),
(30, '28', 'flow control', 'SQL', 'V28__flow_control.sql', -1975178868, '', TIMESTAMP '2026-12-26 20:36:28.273575', 76, TRUE),
(31, '29', 'steps', 'SQL', 'V29__steps.sql', -791304258, '', TIMESTAMP '2026-12-26 20:36:28.472828', 188, TRUE),
(32, '30', 'task secrets', 'SQL', 'V30__task_secrets.sql', -187184529, '', TIMESTAMP '2026-12-26 20:36:28.486383', 2, TRUE);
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
(UUID '01a2b411-d630-76c2-bc5c-d51b798367ec', '["durable-rest-1",1800]', '{}'),
(UUID '01a2b411-dcb9-7e38-bc8d-74920b92aafd', '["keyed-rest-1",1800]', '{}'),
(UUID '01a2b411-de44-7ae8-9faf-0d7541a085c3', '["signalled-rest-1"]', '{}'),
(UUID '01a2b411-df8e-72a8-bafc-aaf97054ea52', '["debounced-rest-2"]', '{}'),
(UUID '01a2b411-e194-7a55-b738-6489060a14f2', '["once-rest-1"]', '{}'),
(UUID '01a2b411-e448-7da8-b5ef-628ddb4e547d', '["ordered-rest-1"]', '{}'),
(UUID '01a2b411-e4aa-7fb4-8ae5-e334d63c9092', '["limited-rest-1"]', '{}'),
(UUID '01a2b411-e527-703e-aad3-6f8cef9d17a1', '["ordered-rest-2"]', '{}'),
(UUID '01a2b411-e5bb-7850-87f1-95e66acae554', '["limited-rest-2"]', '{}'),
(UUID '01a2b411-e65f-76f2-8f80-6834b1835449', '["ordered-rest-3"]', '{}'),
(UUID '01a2b411-e6b2-7160-a36f-32acfa8e8570', '["limited-rest-3"]', '{}');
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
CREATE INDEX "public"."task_group_stage" ON "public"."task_group"("stage" NULLS FIRST, "id" NULLS FIRST);
CREATE INDEX "public"."task_group_age" ON "public"."task_group"("stage" NULLS FIRST, "submitted_at" NULLS FIRST, "id" NULLS FIRST);
CREATE CACHED TABLE "public"."idempotency"(
    "request_key" CHARACTER VARYING(600) NOT NULL,
    "fingerprint" CHARACTER VARYING(64) NOT NULL,
    "task_id" UUID NOT NULL
);
ALTER TABLE "public"."idempotency" ADD CONSTRAINT "public"."CONSTRAINT_2" PRIMARY KEY("request_key");
INSERT INTO "public"."idempotency" VALUES
('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 keyed-rest-1', '88d4e529ab43403be00187d6f051974cfd4ede858d09ce8a3b8c22d62b641833', UUID '01a2b411-dcb9-7e38-bc8d-74920b92aafd');
CREATE INDEX "public"."idempotency_task" ON "public"."idempotency"("task_id" NULLS FIRST);
CREATE CACHED TABLE "public"."store_identity"(
    "one" INTEGER NOT NULL,
    "id" UUID NOT NULL
);
ALTER TABLE "public"."store_identity" ADD CONSTRAINT "public"."CONSTRAINT_8" PRIMARY KEY("one");
INSERT INTO "public"."store_identity" VALUES
(1, UUID '259c180f-c663-4cd0-9311-94aff09f9f7c');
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
(UUID '01a2b411-d630-76c2-bc5c-d51b798367ec', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2026-12-26 21:06:38.878301+00', 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:37.552789+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:37.756626+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 21:06:38.878301+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 25, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0}}', NULL, NULL),
(UUID '01a2b411-dcb9-7e38-bc8d-74920b92aafd', 'site.journey', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, TIMESTAMP WITH TIME ZONE '2026-12-26 21:06:39.520758+00', 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.225378+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.270667+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 21:06:39.520758+00', NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 23, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"sleep","signal":null,"children":null,"open":0}}', NULL, NULL),
(UUID '01a2b411-de44-7ae8-9faf-0d7541a085c3', 'site.approval', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.620381+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.643772+00', NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 1, '{"turn":-1,"owner":null,"losses":0,"forgiven":0,"waits":{"step":"approval","signal":"approved","children":null,"open":0}}', NULL, NULL),
(UUID '01a2b411-df8e-72a8-bafc-aaf97054ea52', 'site.turn', 'tasks', 'SCHEDULED', NULL, NULL, NULL, NULL, 0, 0, 0, TIMESTAMP WITH TIME ZONE '2026-12-26 21:06:39.950454+00', NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.950454+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 22, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":[],"unique":null,"debounce":{"key":"debounced-rest","quiet":"PT30M","longest":"PT30M"}}', NULL, NULL, NULL, NULL),
(UUID '01a2b411-e194-7a55-b738-6489060a14f2', 'site.once', 'tasks', 'STARTED', NULL, NULL, NULL, NULL, 1, 1, 0, NULL, 'released', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:40.468605+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:40.493149+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:40.636804+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 17, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
(UUID '01a2b411-e448-7da8-b5ef-628ddb4e547d', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.160914+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.631319+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL),
(UUID '01a2b411-e4aa-7fb4-8ae5-e334d63c9092', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.258312+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.798375+00', TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL);
INSERT INTO "public"."task" VALUES
(UUID '01a2b411-e527-703e-aad3-6f8cef9d17a1', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.383722+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL),
(UUID '01a2b411-e5bb-7850-87f1-95e66acae554', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.531744+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL),
(UUID '01a2b411-e65f-76f2-8f80-6834b1835449', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.695369+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"ordered-rest","weight":1,"order":"LOOSE","limits":[],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL),
(UUID '01a2b411-e6b2-7160-a36f-32acfa8e8570', 'site.turn', 'tasks', 'QUEUED', NULL, NULL, NULL, NULL, 0, 0, 0, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:41.778647+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, NULL, NULL, NULL, NULL, TRUE, FALSE, NULL, NULL, NULL, NULL, NULL, 20, 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '{"key":"","weight":1,"order":"NONE","limits":["single"],"unique":null,"debounce":null}', NULL, NULL, NULL, NULL);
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
(UUID '221da893-7997-4ba0-8972-0dfb0e0f0536', '0.1.0-SNAPSHOT', 'vm', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:30.343491+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:40.368343+00');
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
(5, 1798317395, 'tasks', 'site.journey', '', 'SUBMITTED', 2, '', '', FALSE),
(5, 1798317395, 'tasks', 'site.approval', '', 'SUBMITTED', 1, '', '', FALSE);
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
(1, UUID '01a2b411-df8e-72a8-bafc-aaf97054ea52', 'TURN', TIMESTAMP WITH TIME ZONE '2026-12-26 21:06:39.950454+00', NULL);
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
(UUID '01a2b411-e448-7da8-b5ef-628ddb4e547d', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 2, NULL, TRUE),
(UUID '01a2b411-e4aa-7fb4-8ae5-e334d63c9092', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 3, NULL, TRUE),
(UUID '01a2b411-e527-703e-aad3-6f8cef9d17a1', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 4, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL),
(UUID '01a2b411-e5bb-7850-87f1-95e66acae554', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 5, UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL),
(UUID '01a2b411-e65f-76f2-8f80-6834b1835449', UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', 'LOOSE', 0, 6, UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', NULL),
(UUID '01a2b411-e6b2-7160-a36f-32acfa8e8570', UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', 'tasks', '', 'single', 'NONE', 0, 7, UUID 'b1d24770-fd70-56ae-a16e-a03a17c494b4', NULL);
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
(UUID '00a4c073-114b-5da4-8c13-fe378efcdf67', 'tasks', 'ordered-rest', '', TRUE, 1, 2, UUID '01a2b411-e448-7da8-b5ef-628ddb4e547d', NULL, NULL, 2.0),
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
(UUID '3ed669b2-c227-53f6-b8a5-629295a9456b', UUID '01a2b411-df8e-72a8-bafc-aaf97054ea52', NULL);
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
INSERT INTO "public"."task_step" VALUES
(UUID '01a2b411-d630-76c2-bc5c-d51b798367ec', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:38.705175+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:38.746664+00'),
(UUID '01a2b411-d630-76c2-bc5c-d51b798367ec', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:38.797386+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:38.829417+00'),
(UUID '01a2b411-d630-76c2-bc5c-d51b798367ec', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:38.878301+00', NULL),
(UUID '01a2b411-dcb9-7e38-bc8d-74920b92aafd', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.382282+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.393677+00'),
(UUID '01a2b411-dcb9-7e38-bc8d-74920b92aafd', 'booked', 2, 'STEP', '1', 1, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.450645+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.486077+00'),
(UUID '01a2b411-dcb9-7e38-bc8d-74920b92aafd', 'sleep', 3, 'SLEEP', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.520758+00', NULL),
(UUID '01a2b411-de44-7ae8-9faf-0d7541a085c3', 'before', 1, 'STEP', 'null', 4, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.766466+00', TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.774726+00'),
(UUID '01a2b411-de44-7ae8-9faf-0d7541a085c3', 'approval', 2, 'SIGNAL', NULL, 0, NULL, NULL, NULL, TIMESTAMP WITH TIME ZONE '2026-12-26 20:36:39.829501+00', NULL);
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
