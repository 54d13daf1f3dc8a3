/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET @OLD_CHARACTER_SET_RESULTS=@@CHARACTER_SET_RESULTS */;
/*!40101 SET @OLD_COLLATION_CONNECTION=@@COLLATION_CONNECTION */;
/*!50503 SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_UNIQUE_CHECKS=@@UNIQUE_CHECKS, UNIQUE_CHECKS=0 */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;
/*!40111 SET @OLD_SQL_NOTES=@@SQL_NOTES, SQL_NOTES=0 */;
DROP TABLE IF EXISTS `warren_admission_lock`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_admission_lock` (
  `one` int NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_admission_lock` WRITE;
/*!40000 ALTER TABLE `warren_admission_lock` DISABLE KEYS */;
INSERT INTO `warren_admission_lock` VALUES (1);
/*!40000 ALTER TABLE `warren_admission_lock` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_audit`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_audit` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `changed_at` bigint NOT NULL,
  `caller` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `action` varchar(50) COLLATE utf8mb4_0900_bin NOT NULL,
  `subject` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `parameters` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `changed` bigint NOT NULL,
  `status` int NOT NULL,
  PRIMARY KEY (`id`),
  KEY `audit_caller` (`caller`,`id`),
  KEY `audit_action` (`action`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_audit` WRITE;
/*!40000 ALTER TABLE `warren_audit` DISABLE KEYS */;
INSERT INTO `warren_audit` VALUES ('01a2fde7-be57-7970-9491-6e667f9c10d6',1799556152919202,'loopback','task.cancel','01a2fde7-bd82-7369-a743-939010a3c9cf','',1,202);
INSERT INTO `warren_audit` VALUES ('01a2fde7-c55d-72eb-8652-b01687ee004f',1799556154717654,'loopback','group.cancel','01a2fde7-c454-776e-9562-09a2e5409cee','',1,202);
INSERT INTO `warren_audit` VALUES ('01a2fde7-d033-7347-b5c6-4fb1a4dc2ccf',1799556157491999,'loopback','schedule.put','leap-day','new',1,201);
INSERT INTO `warren_audit` VALUES ('01a2fde7-d0a1-7a7b-9ce5-63cb9de1cf3c',1799556157601455,'loopback','schedule.run','leap-day','task 01a2fde7-d058-7f0c-bfaa-9fed8d3dee45',1,202);
INSERT INTO `warren_audit` VALUES ('01a2fde7-d2af-7683-86a2-d20c383ac80b',1799556158127840,'loopback','queue.pause','released-idle','upgrade',1,200);
INSERT INTO `warren_audit` VALUES ('01a2fde7-d35a-7de9-b464-f5732f2b87a1',1799556158298690,'loopback','error.ignore','4df45e087e6b36a0','',1,200);
INSERT INTO `warren_audit` VALUES ('01a2fde7-d406-7cb9-936b-9fde5bf835f3',1799556158470248,'loopback','bulk.start','','cancel, operation 01a2fde7-d397-736a-95d9-dd8d7eeffdcd, filter: state:scheduled task:nothing',0,202);
/*!40000 ALTER TABLE `warren_audit` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_bulk_operation`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_bulk_operation` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `action` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `task_filter` varchar(1024) COLLATE utf8mb4_0900_bin NOT NULL,
  `as_of` bigint NOT NULL,
  `rate` int NOT NULL,
  `caller` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `matches` bigint NOT NULL,
  `is_exact` tinyint(1) NOT NULL,
  `state` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `next_submitted_at` bigint NOT NULL,
  `next_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `due_at` bigint NOT NULL,
  `done` bigint NOT NULL,
  `skipped` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `error` longtext COLLATE utf8mb4_0900_bin,
  `started_at` bigint NOT NULL,
  `ended_at` bigint DEFAULT NULL,
  `resume_from` varchar(400) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_bulk_operation` WRITE;
/*!40000 ALTER TABLE `warren_bulk_operation` DISABLE KEYS */;
INSERT INTO `warren_bulk_operation` VALUES ('01a2fde7-d397-736a-95d9-dd8d7eeffdcd','CANCEL','state:scheduled task:nothing',1799556158359851,10000,'loopback',0,1,'DONE',1799556158359851,'ffffffff-ffff-ffff-ffff-ffffffffffff',1799556158462494,0,'',NULL,1799556158438645,1799556158462494,NULL);
/*!40000 ALTER TABLE `warren_bulk_operation` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_console_session`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_console_session` (
  `id` varchar(64) COLLATE utf8mb4_0900_bin NOT NULL,
  `caller` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `key_hash` varchar(64) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `scopes` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `expires_at` bigint NOT NULL,
  PRIMARY KEY (`id`),
  KEY `console_session_expires` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_console_session` WRITE;
/*!40000 ALTER TABLE `warren_console_session` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_console_session` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_engine_lease`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_engine_lease` (
  `id` int NOT NULL,
  `holder` varchar(100) COLLATE utf8mb4_0900_bin NOT NULL,
  `host` varchar(255) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `held_until` bigint DEFAULT NULL,
  `left_behind` varchar(10) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `cancels` bigint NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_engine_lease` WRITE;
/*!40000 ALTER TABLE `warren_engine_lease` DISABLE KEYS */;
INSERT INTO `warren_engine_lease` VALUES (1,'rabbitmq/3','vm (pid 5215)',1799556181751378,NULL,0);
/*!40000 ALTER TABLE `warren_engine_lease` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_error_group`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_error_group` (
  `fingerprint` varchar(16) COLLATE utf8mb4_0900_bin NOT NULL,
  `error_type` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `error_message` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `frames` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `status` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `ignored_until` bigint DEFAULT NULL,
  `first_seen` bigint NOT NULL,
  `last_seen` bigint NOT NULL,
  PRIMARY KEY (`fingerprint`),
  KEY `error_group_last_seen` (`last_seen`,`fingerprint`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_error_group` WRITE;
/*!40000 ALTER TABLE `warren_error_group` DISABLE KEYS */;
INSERT INTO `warren_error_group` VALUES ('4df45e087e6b36a0','IllegalStateException','order ? is missing','dev.warren.demo.DemoTasks.fail\njava.lang.reflect.Method.invoke\ndev.warren.worker.execute.TaskMethod.invoke\ndev.warren.worker.execute.TaskMethod.call\ndev.warren.worker.execute.TaskMethod.call','IGNORED',NULL,1799556150326676,1799556156622467);
INSERT INTO `warren_error_group` VALUES ('9da78a7c02e8a5f4','IllegalArgumentException','seconds must be from ? to ?: ?','dev.warren.demo.DemoTasks.requirePossible\ndev.warren.demo.DemoTasks.sleep\njava.lang.reflect.Method.invoke\ndev.warren.worker.execute.TaskMethod.invoke\ndev.warren.worker.execute.TaskMethod.call','OPEN',NULL,1799556154158276,1799556154158276);
/*!40000 ALTER TABLE `warren_error_group` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_flow_limit`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_flow_limit` (
  `name` varchar(100) COLLATE utf8mb4_0900_bin NOT NULL,
  `definition` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `declared` longtext COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_flow_limit` WRITE;
/*!40000 ALTER TABLE `warren_flow_limit` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_flow_limit` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_gate`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_gate` (
  `gate_key` varchar(510) COLLATE utf8mb4_0900_bin NOT NULL,
  `limit_name` varchar(100) COLLATE utf8mb4_0900_bin NOT NULL,
  `open_at` bigint NOT NULL,
  `unstarted` int NOT NULL,
  `full_at` bigint NOT NULL,
  `adaptive` longtext COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`gate_key`,`limit_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_gate` WRITE;
/*!40000 ALTER TABLE `warren_gate` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_gate` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_idempotency`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_idempotency` (
  `request_key` varchar(600) COLLATE utf8mb4_0900_bin NOT NULL,
  `fingerprint` varchar(64) COLLATE utf8mb4_0900_bin NOT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `context` varchar(64) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  PRIMARY KEY (`request_key`),
  KEY `idempotency_task` (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_idempotency` WRITE;
/*!40000 ALTER TABLE `warren_idempotency` DISABLE KEYS */;
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0','03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf','01a2fde7-a704-7d55-8b64-e71c05f6b168',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1','580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2','01a2fde7-ab05-75ad-aa1a-598b5d84a10f',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10','151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb','01a2fde7-c57c-7305-8ab0-25534ed27f58',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11','8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d','01a2fde7-cd9e-7b4f-bcf3-634157ca75dc',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12','3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035','01a2fde7-ebe6-79c4-95f7-40a4a586929d',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13','76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a','01a2fde7-ec69-7c00-aaf8-7c3e09028a2d',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2','884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80','01a2fde7-b4f8-793e-a631-6a84424166af',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3','3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b','01a2fde7-b6ce-790b-8cee-c1349c303e9e',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4','42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97','01a2fde7-bc90-7043-9103-0f44b8fc5a81',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5','c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112','01a2fde7-bd0e-7ce3-bc10-32ab38fdfa57',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6','24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa','01a2fde7-bd82-7369-a743-939010a3c9cf',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7','8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d','01a2fde7-bee4-7772-9338-fefc2acdfc86',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8','3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7','01a2fde7-c221-78ff-a593-699c90a91c06',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9','7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6','01a2fde7-c454-776e-9562-09a2e5409cee',NULL);
/*!40000 ALTER TABLE `warren_idempotency` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_instance_lease`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_instance_lease` (
  `id` bigint NOT NULL,
  `renewed_at` bigint NOT NULL,
  `changes` bigint NOT NULL,
  `serves` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `heartbeats` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_instance_lease` WRITE;
/*!40000 ALTER TABLE `warren_instance_lease` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_instance_lease` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_intake_mark`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_intake_mark` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `passed_at` bigint NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_intake_mark` WRITE;
/*!40000 ALTER TABLE `warren_intake_mark` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_intake_mark` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_item_error`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_item_error` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `fingerprint` varchar(16) COLLATE utf8mb4_0900_bin NOT NULL,
  `items` int NOT NULL,
  `error_message` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `finished_at` bigint NOT NULL,
  PRIMARY KEY (`task_id`,`fingerprint`),
  KEY `item_error_fingerprint` (`fingerprint`,`finished_at`),
  CONSTRAINT `warren_item_error_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_item_error` WRITE;
/*!40000 ALTER TABLE `warren_item_error` DISABLE KEYS */;
INSERT INTO `warren_item_error` VALUES ('01a2fde7-c221-8084-b040-9e3baafb0000','9da78a7c02e8a5f4',1,'seconds must be from 0 to 86400: -1.0',1799556154158276);
/*!40000 ALTER TABLE `warren_item_error` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_key_limit`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_key_limit` (
  `limit_name` varchar(100) COLLATE utf8mb4_0900_bin NOT NULL,
  `limit_key` varchar(400) COLLATE utf8mb4_0900_bin NOT NULL,
  `definition` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`limit_name`,`limit_key`),
  CONSTRAINT `warren_key_limit_ibfk_1` FOREIGN KEY (`limit_name`) REFERENCES `warren_flow_limit` (`name`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_key_limit` WRITE;
/*!40000 ALTER TABLE `warren_key_limit` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_key_limit` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_known_queue`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_known_queue` (
  `name` varchar(600) COLLATE utf8mb4_0900_bin NOT NULL,
  `heard_at` bigint NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_known_queue` WRITE;
/*!40000 ALTER TABLE `warren_known_queue` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_known_queue` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_lane`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_lane` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `queue` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `lane_key` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `limits` varchar(700) COLLATE utf8mb4_0900_bin NOT NULL,
  `ordered` tinyint(1) NOT NULL,
  `weight` int NOT NULL,
  `waiting` bigint NOT NULL,
  `holder` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `not_before` bigint DEFAULT NULL,
  `ready_in` varbinary(2000) DEFAULT NULL,
  `pass` double NOT NULL,
  PRIMARY KEY (`id`),
  KEY `lane_ready` (`ready_in`,`pass`,`id`),
  KEY `lane_not_before` (`not_before`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_lane` WRITE;
/*!40000 ALTER TABLE `warren_lane` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_lane` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_lane_set`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_lane_set` (
  `name` varbinary(2000) NOT NULL,
  `pass` double NOT NULL,
  `served` bigint NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_lane_set` WRITE;
/*!40000 ALTER TABLE `warren_lane_set` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_lane_set` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_limit_value`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_limit_value` (
  `limit_name` varchar(100) COLLATE utf8mb4_0900_bin NOT NULL,
  `bucket` bigint NOT NULL,
  `permits` int DEFAULT NULL,
  `per_second` double DEFAULT NULL,
  PRIMARY KEY (`limit_name`,`bucket`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_limit_value` WRITE;
/*!40000 ALTER TABLE `warren_limit_value` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_limit_value` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_migration_step`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_migration_step` (
  `name` varchar(100) COLLATE utf8mb4_0900_bin NOT NULL,
  `is_done` tinyint(1) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_migration_step` WRITE;
/*!40000 ALTER TABLE `warren_migration_step` DISABLE KEYS */;
INSERT INTO `warren_migration_step` VALUES ('49/1',1);
INSERT INTO `warren_migration_step` VALUES ('49/10',1);
INSERT INTO `warren_migration_step` VALUES ('49/11',1);
INSERT INTO `warren_migration_step` VALUES ('49/12',1);
INSERT INTO `warren_migration_step` VALUES ('49/13',1);
INSERT INTO `warren_migration_step` VALUES ('49/14',1);
INSERT INTO `warren_migration_step` VALUES ('49/15',1);
INSERT INTO `warren_migration_step` VALUES ('49/16',1);
INSERT INTO `warren_migration_step` VALUES ('49/17',1);
INSERT INTO `warren_migration_step` VALUES ('49/18',1);
INSERT INTO `warren_migration_step` VALUES ('49/19',1);
INSERT INTO `warren_migration_step` VALUES ('49/2',1);
INSERT INTO `warren_migration_step` VALUES ('49/20',1);
INSERT INTO `warren_migration_step` VALUES ('49/21',1);
INSERT INTO `warren_migration_step` VALUES ('49/22',1);
INSERT INTO `warren_migration_step` VALUES ('49/23',1);
INSERT INTO `warren_migration_step` VALUES ('49/24',1);
INSERT INTO `warren_migration_step` VALUES ('49/25',1);
INSERT INTO `warren_migration_step` VALUES ('49/26',1);
INSERT INTO `warren_migration_step` VALUES ('49/27',1);
INSERT INTO `warren_migration_step` VALUES ('49/28',1);
INSERT INTO `warren_migration_step` VALUES ('49/29',1);
INSERT INTO `warren_migration_step` VALUES ('49/3',1);
INSERT INTO `warren_migration_step` VALUES ('49/30',1);
INSERT INTO `warren_migration_step` VALUES ('49/31',1);
INSERT INTO `warren_migration_step` VALUES ('49/32',1);
INSERT INTO `warren_migration_step` VALUES ('49/33',1);
INSERT INTO `warren_migration_step` VALUES ('49/34',1);
INSERT INTO `warren_migration_step` VALUES ('49/35',1);
INSERT INTO `warren_migration_step` VALUES ('49/36',1);
INSERT INTO `warren_migration_step` VALUES ('49/37',1);
INSERT INTO `warren_migration_step` VALUES ('49/38',1);
INSERT INTO `warren_migration_step` VALUES ('49/39',1);
INSERT INTO `warren_migration_step` VALUES ('49/4',1);
INSERT INTO `warren_migration_step` VALUES ('49/40',1);
INSERT INTO `warren_migration_step` VALUES ('49/41',1);
INSERT INTO `warren_migration_step` VALUES ('49/42',1);
INSERT INTO `warren_migration_step` VALUES ('49/5',1);
INSERT INTO `warren_migration_step` VALUES ('49/6',1);
INSERT INTO `warren_migration_step` VALUES ('49/7',1);
INSERT INTO `warren_migration_step` VALUES ('49/8',1);
INSERT INTO `warren_migration_step` VALUES ('49/9',1);
/*!40000 ALTER TABLE `warren_migration_step` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_observed_task`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_observed_task` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `queue` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `args` longtext COLLATE utf8mb4_0900_bin,
  `kwargs` longtext COLLATE utf8mb4_0900_bin,
  `root_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `parent_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `due_at` bigint DEFAULT NULL,
  `state` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `state_at` bigint NOT NULL,
  `state_clock` bigint NOT NULL,
  `worker` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `result` longtext COLLATE utf8mb4_0900_bin,
  `error_type` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `error_message` longtext COLLATE utf8mb4_0900_bin,
  `error_trace` longtext COLLATE utf8mb4_0900_bin,
  `error_fingerprint` varchar(16) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `attempts` int NOT NULL,
  `retries` int NOT NULL,
  `submitted_at` bigint NOT NULL,
  `started_at` bigint DEFAULT NULL,
  `finished_at` bigint DEFAULT NULL,
  `message_id` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `observed_task_listed` (`state`,`submitted_at`,`id`),
  KEY `observed_task_submitted` (`submitted_at`),
  KEY `observed_task_root` (`root_id`,`submitted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_observed_task` WRITE;
/*!40000 ALTER TABLE `warren_observed_task` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_observed_task` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_producer_instance`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_producer_instance` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `version` varchar(100) COLLATE utf8mb4_0900_bin NOT NULL,
  `host` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `started_at` bigint NOT NULL,
  `seen_at` bigint NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_producer_instance` WRITE;
/*!40000 ALTER TABLE `warren_producer_instance` DISABLE KEYS */;
INSERT INTO `warren_producer_instance` VALUES ('10dc5ec5-6b0f-4f14-9fac-b20cbe1f4ae1','0.1.0-SNAPSHOT','vm',1799556128346613,1799556168569055);
/*!40000 ALTER TABLE `warren_producer_instance` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_queue_pause`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_queue_pause` (
  `queue` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `paused` tinyint(1) NOT NULL,
  `reason` varchar(200) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `caller` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `since` bigint NOT NULL,
  `until_at` bigint DEFAULT NULL,
  `version` bigint NOT NULL,
  `announced_version` bigint NOT NULL,
  `celery_workers` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`queue`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_queue_pause` WRITE;
/*!40000 ALTER TABLE `warren_queue_pause` DISABLE KEYS */;
INSERT INTO `warren_queue_pause` VALUES ('released-idle',1,'upgrade','loopback',1799556158015286,NULL,1799556158015,1799556158015,'');
/*!40000 ALTER TABLE `warren_queue_pause` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_schedule`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_schedule` (
  `id` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `task` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `definition` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `time_zone_data` varchar(20) COLLATE utf8mb4_0900_bin NOT NULL,
  `status` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `note` longtext COLLATE utf8mb4_0900_bin,
  `next_tick` bigint DEFAULT NULL,
  `next_at` bigint DEFAULT NULL,
  `last_tick` bigint DEFAULT NULL,
  `fired` int NOT NULL,
  `buffered` int NOT NULL,
  `active_since` bigint NOT NULL,
  `held_since` bigint DEFAULT NULL,
  `declared` longtext COLLATE utf8mb4_0900_bin,
  `build` bigint DEFAULT NULL,
  `declared_at` bigint DEFAULT NULL,
  `binding` tinyint(1) NOT NULL,
  `version` bigint NOT NULL,
  `created_at` bigint NOT NULL,
  `updated_at` bigint NOT NULL,
  `application` longtext COLLATE utf8mb4_0900_bin,
  `from_java` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `schedule_next_at` (`status`,`next_at`),
  KEY `schedule_buffered` (`buffered`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_schedule` WRITE;
/*!40000 ALTER TABLE `warren_schedule` DISABLE KEYS */;
INSERT INTO `warren_schedule` VALUES ('leap-day','text.word_count','{\"when\":[{\"cron\":\"0 2 29 2 *\"}],\"except\":null,\"zone\":\"Europe/Berlin\",\"start\":null,\"end\":null,\"jitter\":\"0s\",\"limit\":null,\"catchUp\":\"last\",\"catchUpWindow\":\"366d\",\"overlap\":\"skip\",\"pauseAfterFailures\":null,\"task\":\"text.word_count\",\"args\":[\"${tick}\"],\"kwargs\":{},\"queue\":\"released-busy\",\"options\":{}}','2026a.1','ACTIVE',NULL,1835398800000000,1835398800000000,NULL,0,0,1799556157273596,NULL,NULL,NULL,NULL,0,1799556157273,1799556157273596,1799556157273596,NULL,0);
/*!40000 ALTER TABLE `warren_schedule` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_schedule_run`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_schedule_run` (
  `schedule_id` varchar(200) COLLATE utf8mb4_0900_bin NOT NULL,
  `tick` bigint NOT NULL,
  `kind` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `fired_at` bigint NOT NULL,
  `outcome` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `reason` varchar(20) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `ticks` int DEFAULT NULL,
  `last_tick` bigint NOT NULL,
  PRIMARY KEY (`schedule_id`,`tick`,`kind`),
  KEY `schedule_run_fired_at` (`fired_at`),
  KEY `schedule_run_waiting` (`outcome`,`kind`,`schedule_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_schedule_run` WRITE;
/*!40000 ALTER TABLE `warren_schedule_run` DISABLE KEYS */;
INSERT INTO `warren_schedule_run` VALUES ('leap-day',1799556157528013,'MANUAL',1799556157528013,'MANUAL',NULL,'01a2fde7-d058-7f0c-bfaa-9fed8d3dee45',1,1799556157528013);
/*!40000 ALTER TABLE `warren_schedule_run` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_store_identity`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_store_identity` (
  `one` int NOT NULL,
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `application_name` longtext COLLATE utf8mb4_0900_bin,
  `application_package` longtext COLLATE utf8mb4_0900_bin,
  `application_schema` longtext COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_store_identity` WRITE;
/*!40000 ALTER TABLE `warren_store_identity` DISABLE KEYS */;
INSERT INTO `warren_store_identity` VALUES (1,'e8820cc1-00fb-46ae-aefc-bbbbcf3a708b',NULL,NULL,NULL);
/*!40000 ALTER TABLE `warren_store_identity` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `queue` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `state` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `priority` int DEFAULT NULL,
  `eta` bigint DEFAULT NULL,
  `expires` bigint DEFAULT NULL,
  `time_limit_ms` bigint DEFAULT NULL,
  `max_retries` int NOT NULL,
  `attempts` int NOT NULL,
  `retries` int NOT NULL,
  `due_at` bigint DEFAULT NULL,
  `worker` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `submitted_at` bigint NOT NULL,
  `started_at` bigint DEFAULT NULL,
  `finished_at` bigint DEFAULT NULL,
  `progress_current` bigint DEFAULT NULL,
  `progress_total` bigint DEFAULT NULL,
  `group_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `first_item` int DEFAULT NULL,
  `items` int DEFAULT NULL,
  `done` int DEFAULT NULL,
  `failed` int DEFAULT NULL,
  `generation` int DEFAULT NULL,
  `star` tinyint(1) DEFAULT NULL,
  `publish_at` bigint DEFAULT NULL,
  `heard_at` bigint DEFAULT NULL,
  `accepted` tinyint(1) NOT NULL,
  `cancel_requested` tinyint(1) NOT NULL,
  `error_type` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `error_message` longtext COLLATE utf8mb4_0900_bin,
  `error_trace` longtext COLLATE utf8mb4_0900_bin,
  `result` longtext COLLATE utf8mb4_0900_bin,
  `soft_time_limit_ms` bigint DEFAULT NULL,
  `content_bytes` bigint NOT NULL DEFAULT '4',
  `result_bytes` bigint NOT NULL DEFAULT '0',
  `schedule_id` varchar(200) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `scheduled_for` bigint DEFAULT NULL,
  `trace_parent` varchar(55) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `retried_as` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `error_fingerprint` varchar(16) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `labels` longtext COLLATE utf8mb4_0900_bin,
  `retry_of` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `headers` longtext COLLATE utf8mb4_0900_bin,
  `reply_at` bigint DEFAULT NULL,
  `on_failure` longtext COLLATE utf8mb4_0900_bin,
  `flow` longtext COLLATE utf8mb4_0900_bin,
  `dispatch` int DEFAULT NULL,
  `run_state` longtext COLLATE utf8mb4_0900_bin,
  `parent_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `parent_step` varchar(400) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `life` bigint DEFAULT NULL,
  `stepless` tinyint(1) DEFAULT NULL,
  `more_options` longtext COLLATE utf8mb4_0900_bin,
  `durable_state` longtext COLLATE utf8mb4_0900_bin,
  `application` varchar(400) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `app_version` varchar(400) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `repair_since` bigint DEFAULT NULL,
  `items_apart` tinyint(1) DEFAULT NULL,
  `wait_reason` varchar(10) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `owner` bigint DEFAULT NULL,
  `due_rank` int GENERATED ALWAYS AS ((case when (`publish_at` is null) then NULL when (`task` in (_utf8mb4'warren.workflow',_utf8mb4'warren.undo',_utf8mb4'warren.signal')) then -(1) when (`priority` > 0) then `priority` end)) STORED,
  PRIMARY KEY (`id`),
  KEY `task_listed` (`state`,`submitted_at`,`id`),
  KEY `task_due_rank` (`due_rank` DESC,`queue`,`publish_at`),
  KEY `task_publish_at` (`publish_at`),
  KEY `task_heard_at` (`heard_at`,`queue`),
  KEY `task_finished_at` (`finished_at`,`content_bytes`,`result_bytes`),
  KEY `task_part` (`group_id`,`first_item`),
  KEY `task_schedule` (`schedule_id`,`finished_at`),
  KEY `task_error` (`error_fingerprint`,`finished_at`),
  KEY `task_retry_of` (`retry_of`),
  KEY `task_trace` (`trace_parent`),
  KEY `task_reply_at` (`reply_at`),
  KEY `task_repair` (`repair_since`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task` WRITE;
/*!40000 ALTER TABLE `warren_task` DISABLE KEYS */;
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-a704-7d55-8b64-e71c05f6b168','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,50000,0,1,0,NULL,'released',1799556146948671,1799556147291037,1799556147600702,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,NULL,NULL,NULL,'4',40000,26,1,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5185945711841690843,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-ab05-75ad-aa1a-598b5d84a10f','demo.fail','released-busy','FAILED',NULL,NULL,NULL,NULL,1,2,1,NULL,'released',1799556147973651,1799556150305256,1799556150326676,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'IllegalStateException','order 17 is missing','java.lang.IllegalStateException: order 17 is missing\n	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\n	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n	at java.base/java.lang.reflect.Method.invoke(Method.java:565)\n	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\n	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n	at dev.warren.worker.slot.Slots.execute(Slots.java:204)\n	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n	at dev.warren.worker.step.StepLine.during(StepLine.java:70)\n	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)\n	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n	at dev.warren.worker.slot.Slots.hold(Slots.java:141)\n	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n	at java.base/java.lang.Thread.run(Thread.java:1474)\n',NULL,NULL,303,2999,NULL,NULL,NULL,'01a2fde7-c683-7efd-b434-0cc09d084900','4df45e087e6b36a0',NULL,NULL,NULL,NULL,NULL,NULL,1,'{\"turn\":0,\"owner\":\"db579646-8080-4193-9640-984f19f2cefd\",\"losses\":0,\"forgiven\":0,\"waits\":null}',NULL,NULL,-8975498333745337111,1,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-b4f8-793e-a631-6a84424166af','demo.fail','released-busy','FAILED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556150520845,1799556150565142,1799556150614045,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'IllegalStateException','order 18 is missing','java.lang.IllegalStateException: order 18 is missing\n	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\n	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n	at java.base/java.lang.reflect.Method.invoke(Method.java:565)\n	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\n	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n	at dev.warren.worker.slot.Slots.execute(Slots.java:204)\n	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n	at dev.warren.worker.step.StepLine.during(StepLine.java:70)\n	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)\n	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n	at dev.warren.worker.slot.Slots.hold(Slots.java:141)\n	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n	at java.base/java.lang.Thread.run(Thread.java:1474)\n',NULL,NULL,164,2999,NULL,NULL,NULL,NULL,'4df45e087e6b36a0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-8964707098274222343,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-b6ce-790b-8cee-c1349c303e9e','text.word_count','released-busy','EXPIRED',NULL,1799556151982079,1799556151983079,NULL,0,0,0,NULL,NULL,1799556150990776,NULL,1799556152077437,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'TaskRevokedError','expired',NULL,NULL,NULL,14,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-4538200102767329043,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-bc90-7043-9103-0f44b8fc5a81','text.word_count','released-busy','SCHEDULED',NULL,1799642552462916,NULL,NULL,0,0,0,1799642552462916,NULL,1799556152464036,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,NULL,NULL,1799642552462916,NULL,1,0,NULL,NULL,NULL,NULL,NULL,14,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,304953102523045017,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-bd0e-7ce3-bc10-32ab38fdfa57','text.word_count','released-idle','QUEUED',3,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556152590787,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,NULL,NULL,NULL,1799556152733035,1,0,NULL,NULL,NULL,NULL,NULL,19,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,5509956539919833583,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-bd82-7369-a743-939010a3c9cf','text.word_count','released-idle','REVOKED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556152706501,NULL,1799556152808708,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'TaskRevokedError','cancelled',NULL,NULL,NULL,15,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,925429426364034129,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-bee4-8e91-bbc9-a92513660000','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556153060124,1799556153406315,1799556153494121,NULL,NULL,'01a2fde7-bee4-7772-9338-fefc2acdfc86',0,2,2,0,0,0,NULL,NULL,1,0,NULL,NULL,NULL,'[{\"v\":1},{\"v\":2}]',NULL,13,17,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-7309143651772616127,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-bee4-8f72-8089-92eb1d9a0000','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556153060124,1799556153432777,1799556153494121,NULL,NULL,'01a2fde7-bee4-7772-9338-fefc2acdfc86',2,1,1,0,0,0,NULL,NULL,1,0,NULL,NULL,NULL,'[{\"v\":3}]',NULL,11,9,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-2375924176611848573,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-c221-8084-b040-9e3baafb0000','demo.sleep','released-busy','FAILED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556153889010,1799556154063248,1799556154158276,NULL,NULL,'01a2fde7-c221-78ff-a593-699c90a91c06',0,2,2,1,0,0,NULL,NULL,1,0,'ItemsFailed','1 of 2 items failed; 1 × IllegalArgumentException: seconds must be from 0 to 86400: -1.0',NULL,'[{\"v\":0.0},{\"e\":{\"type\":\"IllegalArgumentException\",\"message\":\"seconds must be from 0 to 86400: -1.0\",\"trace\":\"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\\n\\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\\n\\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\\n\\tat java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\\n\\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)\\n\\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\\n\\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\\n\\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\\n\\tat dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\\n\\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\\n\\tat dev.warren.worker.execute.MapTask.runItem(MapTask.java:149)\\n\\tat dev.warren.worker.execute.MapTask.runItems(MapTask.java:126)\\n\\tat dev.warren.worker.execute.MapTask.call(MapTask.java:58)\\n\\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\\n\\tat dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\\n\\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\\n\\tat dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\\n\\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:107)\\n\\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\\n\\tat dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\\n\\tat dev.warren.worker.slot.Revocations.run(Revocations.java:136)\\n\\tat dev.warren.worker.slot.Slots.execute(Slots.java:204)\\n\\tat dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\\n\\tat dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\\n\\tat dev.warren.worker.slot.Slots.attempt(Slots.java:177)\\n\\tat dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\\n\\tat dev.warren.worker.step.StepLine.during(StepLine.java:70)\\n\\tat dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\\n\\tat dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)\\n\\tat dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\\n\\tat dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\\n\\tat dev.warren.worker.slot.Slots.hold(Slots.java:141)\\n\\tat dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\\n\\tat dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\\n\\tat dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\\n\\tat dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\\n\\tat dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\\n\\tat dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\\n\\tat dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\\n\\tat dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\\n\\tat dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\\n\\tat dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\\n\\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\\n\\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\\n\\tat dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\\n\\tat java.base/java.lang.Thread.run(Thread.java:1474)\\n\"}}]',NULL,8,3480,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-6865362874761043953,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-c221-89fe-8349-a63891960000','demo.sleep','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556153889010,1799556154062549,1799556154136634,NULL,NULL,'01a2fde7-c221-78ff-a593-699c90a91c06',2,1,1,0,0,0,NULL,NULL,1,0,NULL,NULL,NULL,'[{\"v\":0.0}]',NULL,5,11,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2103111543670378795,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-c454-847c-ba5f-8bf7fa310000','text.word_count','released-idle','REVOKED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556154452898,NULL,1799556154691514,NULL,NULL,'01a2fde7-c454-776e-9562-09a2e5409cee',0,2,0,0,0,0,NULL,NULL,1,0,'TaskRevokedError','cancelled',NULL,NULL,NULL,18,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,9134441337081271727,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-c57c-8074-8bc1-c3f119a60000','text.word_count','released-full','QUEUED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556154748141,NULL,NULL,NULL,NULL,'01a2fde7-c57c-7305-8ab0-25534ed27f58',4,1,0,0,0,0,NULL,1799556155046712,1,0,NULL,NULL,NULL,NULL,NULL,9,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,8446469875151387303,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-c57c-818c-9c0c-0ba9a67a0000','text.word_count','released-full','QUEUED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556154748141,NULL,NULL,NULL,NULL,'01a2fde7-c57c-7305-8ab0-25534ed27f58',2,2,0,0,0,0,1799556169358000,NULL,1,0,NULL,NULL,NULL,NULL,NULL,27,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,3471897868314763561,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-c57c-882a-aaf9-ceefd97d0000','text.word_count','released-full','QUEUED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556154748141,NULL,NULL,NULL,NULL,'01a2fde7-c57c-7305-8ab0-25534ed27f58',0,2,0,0,0,0,1799556169352000,NULL,1,0,NULL,NULL,NULL,NULL,NULL,20,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-110687148038809547,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-c683-7efd-b434-0cc09d084900','demo.fail','released-busy','FAILED',NULL,NULL,NULL,NULL,1,2,1,NULL,'released',1799556155011312,1799556156588713,1799556156622467,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'IllegalStateException','order 17 is missing','java.lang.IllegalStateException: order 17 is missing\n	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\n	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n	at java.base/java.lang.reflect.Method.invoke(Method.java:565)\n	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\n	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n	at dev.warren.worker.slot.Slots.execute(Slots.java:204)\n	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n	at dev.warren.worker.step.StepLine.during(StepLine.java:70)\n	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)\n	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n	at dev.warren.worker.slot.Slots.hold(Slots.java:141)\n	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n	at java.base/java.lang.Thread.run(Thread.java:1474)\n',NULL,NULL,303,2999,NULL,NULL,NULL,NULL,'4df45e087e6b36a0',NULL,'01a2fde7-ab05-75ad-aa1a-598b5d84a10f',NULL,NULL,NULL,NULL,1,'{\"turn\":0,\"owner\":\"05c2bb8e-0490-459c-8e79-d8717f5e1ab1\",\"losses\":0,\"forgiven\":0,\"waits\":null}',NULL,NULL,4600215627751342889,1,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-cd9e-7b4f-bcf3-634157ca75dc','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556156830251,1799556156862894,1799556156876268,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,NULL,NULL,NULL,'1',NULL,14,1,NULL,NULL,NULL,NULL,NULL,'customer=4711',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-4222746252693537585,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-d058-7f0c-bfaa-9fed8d3dee45','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556157528013,1799556157664544,1799556157699556,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,NULL,NULL,NULL,'1',NULL,33,1,'leap-day',1799556157528013,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-4713141710149059717,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-ebe6-79c4-95f7-40a4a586929d','demo.sleep','released-busy','STARTED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556164582346,1799556164630693,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1799556164641623,1,0,NULL,NULL,NULL,NULL,NULL,6,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-1329499652240489095,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde7-ec69-7c00-aaf8-7c3e09028a2d','demo.fail','released-busy','RETRYING',NULL,NULL,NULL,NULL,3,1,1,NULL,'released',1799556164713804,1799556164745484,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1799556166116854,1,0,'IllegalStateException','tries again',NULL,NULL,NULL,148,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,NULL,NULL,NULL,7136246984049596087,1,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
/*!40000 ALTER TABLE `warren_task` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_alias`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_alias` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  PRIMARY KEY (`id`),
  KEY `task_alias_task` (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_alias` WRITE;
/*!40000 ALTER TABLE `warren_task_alias` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_alias` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_attempt`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_attempt` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `generation` int NOT NULL,
  `attempt` int NOT NULL,
  `worker` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `started_at` bigint DEFAULT NULL,
  `ended_at` bigint DEFAULT NULL,
  `error_type` varchar(300) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `error_message` longtext COLLATE utf8mb4_0900_bin,
  `application` varchar(400) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `app_version` varchar(400) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  PRIMARY KEY (`task_id`,`generation`,`attempt`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_attempt` WRITE;
/*!40000 ALTER TABLE `warren_task_attempt` DISABLE KEYS */;
INSERT INTO `warren_task_attempt` VALUES ('01a2fde7-ab05-75ad-aa1a-598b5d84a10f',0,1,'released',1799556148004754,1799556148059227,'IllegalStateException','order 17 is missing',NULL,NULL);
INSERT INTO `warren_task_attempt` VALUES ('01a2fde7-c683-7efd-b434-0cc09d084900',0,1,'released',1799556155136263,1799556155146326,'IllegalStateException','order 17 is missing',NULL,NULL);
INSERT INTO `warren_task_attempt` VALUES ('01a2fde7-ec69-7c00-aaf8-7c3e09028a2d',0,1,'released',1799556164745484,1799556164767973,'IllegalStateException','tries again',NULL,NULL);
/*!40000 ALTER TABLE `warren_task_attempt` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_chunk`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_chunk` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `stream` varchar(64) COLLATE utf8mb4_0900_bin NOT NULL,
  `chunk_offset` bigint NOT NULL,
  `origin` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `place` int DEFAULT NULL,
  `chunk` longtext COLLATE utf8mb4_0900_bin,
  `bytes` int NOT NULL,
  `retracts_from` bigint DEFAULT NULL,
  `retracts_to` bigint DEFAULT NULL,
  PRIMARY KEY (`task_id`,`stream`,`chunk_offset`),
  KEY `task_chunk_place` (`task_id`,`stream`,`origin`,`place`),
  CONSTRAINT `warren_task_chunk_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_chunk` WRITE;
/*!40000 ALTER TABLE `warren_task_chunk` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_chunk` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_content`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_content` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `args` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `kwargs` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_content` WRITE;
/*!40000 ALTER TABLE `warren_task_content` DISABLE KEYS */;
INSERT INTO `warren_task_content` VALUES ('01a2fde7-a704-7d55-8b64-e71c05f6b168','[\"café ёж 🐇 it\'s\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-ab05-75ad-aa1a-598b5d84a10f','[\"order 17 is missing\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-b4f8-793e-a631-6a84424166af','[\"order 18 is missing\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-b6ce-790b-8cee-c1349c303e9e','[\"too late\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-bc90-7043-9103-0f44b8fc5a81','[\"tomorrow\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-bd0e-7ce3-bc10-32ab38fdfa57','[\"on the broker\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-bd82-7369-a743-939010a3c9cf','[\"cancelled\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-bee4-8e91-bbc9-a92513660000','[\"a\",\"a b\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-bee4-8f72-8089-92eb1d9a0000','[\"a b c\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-c221-8084-b040-9e3baafb0000','[0,-1]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-c221-89fe-8349-a63891960000','[0]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-c454-847c-ba5f-8bf7fa310000','[\"never\",\"ever\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-c57c-8074-8bc1-c3f119a60000','[\"too\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-c57c-818c-9c0c-0ba9a67a0000','[\"outbox\",\"of the store\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-c57c-882a-aaf9-ceefd97d0000','[\"waits\",\"in the\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-c683-7efd-b434-0cc09d084900','[\"order 17 is missing\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-cd9e-7b4f-bcf3-634157ca75dc','[\"labelled\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-d058-7f0c-bfaa-9fed8d3dee45','[\"2027-01-10T04:42:37.528013Z\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-ebe6-79c4-95f7-40a4a586929d','[15]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde7-ec69-7c00-aaf8-7c3e09028a2d','[\"tries again\"]','{}');
/*!40000 ALTER TABLE `warren_task_content` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_group`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_group` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `queue` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `stage` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `items` int NOT NULL,
  `chunk_size` int NOT NULL,
  `submitted_at` bigint NOT NULL,
  PRIMARY KEY (`id`),
  KEY `task_group_stage` (`stage`,`id`),
  KEY `task_group_age` (`stage`,`submitted_at`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_group` WRITE;
/*!40000 ALTER TABLE `warren_task_group` DISABLE KEYS */;
INSERT INTO `warren_task_group` VALUES ('01a2fde7-bee4-7772-9338-fefc2acdfc86','text.word_count','released-busy','RELEASED',3,2,1799556153060124);
INSERT INTO `warren_task_group` VALUES ('01a2fde7-c221-78ff-a593-699c90a91c06','demo.sleep','released-busy','RELEASED',3,2,1799556153889010);
INSERT INTO `warren_task_group` VALUES ('01a2fde7-c454-776e-9562-09a2e5409cee','text.word_count','released-idle','RELEASED',2,2,1799556154452898);
INSERT INTO `warren_task_group` VALUES ('01a2fde7-c57c-7305-8ab0-25534ed27f58','text.word_count','released-full','RELEASED',5,2,1799556154748141);
/*!40000 ALTER TABLE `warren_task_group` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_key`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_key` (
  `hash` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `held_until` bigint DEFAULT NULL,
  PRIMARY KEY (`hash`),
  KEY `task_key_task` (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_key` WRITE;
/*!40000 ALTER TABLE `warren_task_key` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_key` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_label`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_label` (
  `name` varchar(64) COLLATE utf8mb4_0900_bin NOT NULL,
  `label_value` varchar(400) COLLATE utf8mb4_0900_bin NOT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  PRIMARY KEY (`name`,`label_value`,`task_id`),
  KEY `task_label_task` (`task_id`),
  CONSTRAINT `warren_task_label_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_label` WRITE;
/*!40000 ALTER TABLE `warren_task_label` DISABLE KEYS */;
INSERT INTO `warren_task_label` VALUES ('customer','4711','01a2fde7-cd9e-7b4f-bcf3-634157ca75dc');
/*!40000 ALTER TABLE `warren_task_label` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_log`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_log` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `generation` int NOT NULL,
  `attempt` int NOT NULL,
  `lines` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `bytes` bigint NOT NULL,
  PRIMARY KEY (`task_id`,`generation`,`attempt`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_log` WRITE;
/*!40000 ALTER TABLE `warren_task_log` DISABLE KEYS */;
INSERT INTO `warren_task_log` VALUES ('01a2fde7-ab05-75ad-aa1a-598b5d84a10f',0,1,'[{\"seq\":1,\"at\":1799556148030,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde7-ab05-75ad-aa1a-598b5d84a10f',0,2,'[{\"seq\":1,\"at\":1799556150305,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde7-b4f8-793e-a631-6a84424166af',0,1,'[{\"seq\":1,\"at\":1799556150577,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 18 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde7-c683-7efd-b434-0cc09d084900',0,1,'[{\"seq\":1,\"at\":1799556155139,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde7-c683-7efd-b434-0cc09d084900',0,2,'[{\"seq\":1,\"at\":1799556156590,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde7-ec69-7c00-aaf8-7c3e09028a2d',0,1,'[{\"seq\":1,\"at\":1799556164758,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: tries again\"}]',131);
/*!40000 ALTER TABLE `warren_task_log` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_output`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_output` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `is_stream` tinyint(1) NOT NULL,
  `name` varchar(64) COLLATE utf8mb4_0900_bin NOT NULL,
  `output_value` longtext COLLATE utf8mb4_0900_bin,
  `last_offset` bigint NOT NULL,
  `bytes` bigint NOT NULL,
  `run_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `run_request` int NOT NULL,
  PRIMARY KEY (`task_id`,`is_stream`,`name`),
  CONSTRAINT `warren_task_output_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_output` WRITE;
/*!40000 ALTER TABLE `warren_task_output` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_output` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_recipient`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_recipient` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `reply_to` varchar(600) COLLATE utf8mb4_0900_bin NOT NULL,
  `correlation_id` varchar(600) COLLATE utf8mb4_0900_bin NOT NULL,
  `python_error` longtext COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`task_id`,`correlation_id`),
  CONSTRAINT `warren_task_recipient_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_recipient` WRITE;
/*!40000 ALTER TABLE `warren_task_recipient` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_recipient` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_secret`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_secret` (
  `task` varchar(255) COLLATE utf8mb4_0900_bin NOT NULL,
  `places` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  PRIMARY KEY (`task`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_secret` WRITE;
/*!40000 ALTER TABLE `warren_task_secret` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_secret` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_series`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_series` (
  `id` bigint NOT NULL AUTO_INCREMENT,
  `step` int NOT NULL,
  `bucket` bigint NOT NULL,
  `queue` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `task` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `worker` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `outcome` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `tasks` bigint NOT NULL,
  `run_times` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `wait_times` longtext COLLATE utf8mb4_0900_bin NOT NULL,
  `summed` tinyint(1) NOT NULL DEFAULT '0',
  `flow` longtext COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`id`),
  KEY `task_series_bucket` (`step`,`summed`,`bucket`)
) ENGINE=InnoDB AUTO_INCREMENT=28 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_series` WRITE;
/*!40000 ALTER TABLE `warren_task_series` DISABLE KEYS */;
INSERT INTO `warren_task_series` VALUES (1,5,1799556145,'released-busy','text.word_count','','SUBMITTED',1,'','',1,NULL);
INSERT INTO `warren_task_series` VALUES (2,5,1799556145,'released-busy','text.word_count','released','SUCCEEDED',1,'17:1','17:1',1,NULL);
INSERT INTO `warren_task_series` VALUES (3,5,1799556145,'released-busy','demo.fail','released','RETRIED',1,'','',1,NULL);
INSERT INTO `warren_task_series` VALUES (4,5,1799556145,'released-busy','demo.fail','','SUBMITTED',1,'','',1,NULL);
INSERT INTO `warren_task_series` VALUES (5,5,1799556150,'released-busy','demo.sleep','released','SUCCEEDED',1,'12:1','15:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (6,5,1799556150,'released-idle','text.word_count','','REVOKED',2,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (7,5,1799556150,'released-busy','text.word_count','','SUBMITTED',4,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (8,5,1799556150,'released-busy','demo.sleep','','SUBMITTED',2,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (9,5,1799556150,'released-busy','demo.fail','released','FAILED',2,'5:1 10:1','11:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (10,5,1799556150,'released-busy','text.word_count','released','SUCCEEDED',2,'9:1 13:1','17:1 18:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (11,5,1799556150,'released-full','text.word_count','','SUBMITTED',3,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (12,5,1799556150,'released-busy','demo.sleep','released','FAILED',1,'12:1','15:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (13,5,1799556150,'released-busy','demo.fail','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (14,5,1799556150,'released-idle','text.word_count','','SUBMITTED',3,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (15,5,1799556150,'released-busy','text.word_count','','EXPIRED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (16,5,1799556155,'released-busy','text.word_count','','SUBMITTED',2,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (17,5,1799556155,'released-busy','demo.fail','released','FAILED',1,'6:1','',0,NULL);
INSERT INTO `warren_task_series` VALUES (18,5,1799556155,'released-busy','text.word_count','released','SUCCEEDED',2,'1:1 6:1','11:1 15:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (19,5,1799556155,'released-busy','demo.fail','released','RETRIED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (20,5,1799556155,'released-busy','demo.fail','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (21,30,1799556120,'released-busy','demo.fail','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (22,30,1799556120,'released-busy','demo.fail','released','RETRIED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (23,30,1799556120,'released-busy','text.word_count','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (24,30,1799556120,'released-busy','text.word_count','released','SUCCEEDED',1,'17:1','17:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (25,5,1799556160,'released-busy','demo.sleep','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (26,5,1799556160,'released-busy','demo.fail','released','RETRIED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (27,5,1799556160,'released-busy','demo.fail','','SUBMITTED',1,'','',0,NULL);
/*!40000 ALTER TABLE `warren_task_series` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_signal`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_signal` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `signal_key` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `arrival` int NOT NULL,
  `name` varchar(400) COLLATE utf8mb4_0900_bin NOT NULL,
  `signal_value` longtext COLLATE utf8mb4_0900_bin,
  `declined_value` longtext COLLATE utf8mb4_0900_bin,
  `reason` longtext COLLATE utf8mb4_0900_bin,
  `from_java` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`task_id`,`signal_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_signal` WRITE;
/*!40000 ALTER TABLE `warren_task_signal` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_signal` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_step`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_step` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `name` varchar(400) COLLATE utf8mb4_0900_bin NOT NULL,
  `step_number` int NOT NULL,
  `kind` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `step_value` longtext COLLATE utf8mb4_0900_bin,
  `bytes` int NOT NULL,
  `error_type` varchar(600) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `error_message` longtext COLLATE utf8mb4_0900_bin,
  `child_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `started_at` bigint NOT NULL,
  `ended_at` bigint DEFAULT NULL,
  `loose` tinyint(1) DEFAULT NULL,
  `try_number` int DEFAULT NULL,
  `undo_of` varchar(400) COLLATE utf8mb4_0900_bin DEFAULT NULL,
  `from_java` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`task_id`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_step` WRITE;
/*!40000 ALTER TABLE `warren_task_step` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_step` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_turn`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_turn` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `lane_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `queue` varchar(300) COLLATE utf8mb4_0900_bin NOT NULL,
  `lane_key` varchar(500) COLLATE utf8mb4_0900_bin NOT NULL,
  `limits` varchar(700) COLLATE utf8mb4_0900_bin NOT NULL,
  `ordering` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `turn_rank` int NOT NULL,
  `seq` bigint NOT NULL,
  `waits_in` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `admitted` tinyint(1) DEFAULT NULL,
  `cost` int NOT NULL DEFAULT '0',
  `admitted_at` bigint DEFAULT NULL,
  PRIMARY KEY (`task_id`),
  KEY `turn_waiting` (`waits_in`,`turn_rank`,`seq`),
  KEY `turn_admitted` (`admitted`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_turn` WRITE;
/*!40000 ALTER TABLE `warren_turn` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_turn` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_turn_request`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_turn_request` (
  `seq` bigint NOT NULL AUTO_INCREMENT,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `kind` varchar(10) COLLATE utf8mb4_0900_bin NOT NULL,
  `due_at` bigint NOT NULL,
  `closing` longtext COLLATE utf8mb4_0900_bin,
  PRIMARY KEY (`seq`),
  KEY `turn_request_due` (`due_at`,`seq`),
  KEY `turn_request_task` (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_turn_request` WRITE;
/*!40000 ALTER TABLE `warren_turn_request` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_turn_request` ENABLE KEYS */;
UNLOCK TABLES;
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;
/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40014 SET UNIQUE_CHECKS=@OLD_UNIQUE_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
/*!40101 SET CHARACTER_SET_RESULTS=@OLD_CHARACTER_SET_RESULTS */;
/*!40101 SET COLLATION_CONNECTION=@OLD_COLLATION_CONNECTION */;
/*!40111 SET SQL_NOTES=@OLD_SQL_NOTES */;
