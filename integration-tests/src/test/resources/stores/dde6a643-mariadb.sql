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
  `one` int(11) NOT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `changed_at` bigint(20) NOT NULL,
  `caller` varchar(500) NOT NULL,
  `action` varchar(50) NOT NULL,
  `subject` varchar(500) NOT NULL,
  `parameters` varchar(500) NOT NULL,
  `changed` bigint(20) NOT NULL,
  `status` int(11) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `audit_caller` (`caller`,`id`),
  KEY `audit_action` (`action`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_audit` WRITE;
/*!40000 ALTER TABLE `warren_audit` DISABLE KEYS */;
INSERT INTO `warren_audit` VALUES ('01a2fde6-95a2-78d1-8e23-62a655746976',1799556076962014,'loopback','task.cancel','01a2fde6-9542-74e2-b75a-b64f7e323ef2','',1,202);
INSERT INTO `warren_audit` VALUES ('01a2fde6-9a7d-7df4-b164-995947d9bf92',1799556078205549,'loopback','group.cancel','01a2fde6-99e6-74d1-869d-c7990dc9a0df','',1,202);
INSERT INTO `warren_audit` VALUES ('01a2fde6-a2a0-7fdc-9936-417ffc6ead76',1799556080288254,'loopback','schedule.put','leap-day','new',1,201);
INSERT INTO `warren_audit` VALUES ('01a2fde6-a2f3-7b6b-9dfc-4d6d1df3ecf4',1799556080371692,'loopback','schedule.run','leap-day','task 01a2fde6-a2b5-79a3-97bb-1225f1d0dee9',1,202);
INSERT INTO `warren_audit` VALUES ('01a2fde6-a484-7231-9e68-c4038732ad66',1799556080772425,'loopback','queue.pause','released-idle','upgrade',1,200);
INSERT INTO `warren_audit` VALUES ('01a2fde6-a4f1-7fef-908f-3d69fc0ba68e',1799556080881039,'loopback','error.ignore','4df45e087e6b36a0','',1,200);
INSERT INTO `warren_audit` VALUES ('01a2fde6-a59a-7d1f-a3b5-9e708c95f5dc',1799556081050563,'loopback','bulk.start','','cancel, operation 01a2fde6-a518-7983-83fb-a5c16f195756, filter: state:scheduled task:nothing',0,202);
/*!40000 ALTER TABLE `warren_audit` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_bulk_operation`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_bulk_operation` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `action` varchar(10) NOT NULL,
  `task_filter` varchar(1024) NOT NULL,
  `as_of` bigint(20) NOT NULL,
  `rate` int(11) NOT NULL,
  `caller` varchar(300) NOT NULL,
  `matches` bigint(20) NOT NULL,
  `is_exact` tinyint(1) NOT NULL,
  `state` varchar(10) NOT NULL,
  `next_submitted_at` bigint(20) NOT NULL,
  `next_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `due_at` bigint(20) NOT NULL,
  `done` bigint(20) NOT NULL,
  `skipped` longtext NOT NULL,
  `error` longtext DEFAULT NULL,
  `started_at` bigint(20) NOT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  `resume_from` varchar(400) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_bulk_operation` WRITE;
/*!40000 ALTER TABLE `warren_bulk_operation` DISABLE KEYS */;
INSERT INTO `warren_bulk_operation` VALUES ('01a2fde6-a518-7983-83fb-a5c16f195756','CANCEL','state:scheduled task:nothing',1799556080920953,10000,'loopback',0,1,'DONE',1799556080920953,'ffffffff-ffff-ffff-ffff-ffffffffffff',1799556081044004,0,'',NULL,1799556081021994,1799556081044004,NULL);
/*!40000 ALTER TABLE `warren_bulk_operation` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_console_session`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_console_session` (
  `id` varchar(64) NOT NULL,
  `caller` varchar(500) NOT NULL,
  `key_hash` varchar(64) DEFAULT NULL,
  `scopes` varchar(200) NOT NULL,
  `expires_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `console_session_expires` (`expires_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_console_session` WRITE;
/*!40000 ALTER TABLE `warren_console_session` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_console_session` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_engine_lease`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_engine_lease` (
  `id` int(11) NOT NULL,
  `holder` varchar(100) NOT NULL,
  `host` varchar(255) DEFAULT NULL,
  `held_until` bigint(20) DEFAULT NULL,
  `left_behind` varchar(10) DEFAULT NULL,
  `cancels` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_engine_lease` WRITE;
/*!40000 ALTER TABLE `warren_engine_lease` DISABLE KEYS */;
INSERT INTO `warren_engine_lease` VALUES (1,'rabbitmq/3','vm (pid 4880)',1799556104883266,NULL,0);
/*!40000 ALTER TABLE `warren_engine_lease` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_error_group`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_error_group` (
  `fingerprint` varchar(16) NOT NULL,
  `error_type` varchar(300) NOT NULL,
  `error_message` varchar(200) NOT NULL,
  `frames` longtext NOT NULL,
  `status` varchar(10) NOT NULL,
  `ignored_until` bigint(20) DEFAULT NULL,
  `first_seen` bigint(20) NOT NULL,
  `last_seen` bigint(20) NOT NULL,
  PRIMARY KEY (`fingerprint`),
  KEY `error_group_last_seen` (`last_seen`,`fingerprint`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_error_group` WRITE;
/*!40000 ALTER TABLE `warren_error_group` DISABLE KEYS */;
INSERT INTO `warren_error_group` VALUES ('4df45e087e6b36a0','IllegalStateException','order ? is missing','dev.warren.demo.DemoTasks.fail\njava.lang.reflect.Method.invoke\ndev.warren.worker.execute.TaskMethod.invoke\ndev.warren.worker.execute.TaskMethod.call\ndev.warren.worker.execute.TaskMethod.call','IGNORED',NULL,1799556074908494,1799556079610427);
INSERT INTO `warren_error_group` VALUES ('9da78a7c02e8a5f4','IllegalArgumentException','seconds must be from ? to ?: ?','dev.warren.demo.DemoTasks.requirePossible\ndev.warren.demo.DemoTasks.sleep\njava.lang.reflect.Method.invoke\ndev.warren.worker.execute.TaskMethod.invoke\ndev.warren.worker.execute.TaskMethod.call','OPEN',NULL,1799556077754581,1799556077754581);
/*!40000 ALTER TABLE `warren_error_group` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_flow_limit`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_flow_limit` (
  `name` varchar(100) NOT NULL,
  `definition` longtext NOT NULL,
  `declared` longtext DEFAULT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_flow_limit` WRITE;
/*!40000 ALTER TABLE `warren_flow_limit` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_flow_limit` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_gate`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_gate` (
  `gate_key` varchar(510) NOT NULL,
  `limit_name` varchar(100) NOT NULL,
  `open_at` bigint(20) NOT NULL,
  `unstarted` int(11) NOT NULL,
  `full_at` bigint(20) NOT NULL,
  `adaptive` longtext DEFAULT NULL,
  PRIMARY KEY (`gate_key`,`limit_name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_gate` WRITE;
/*!40000 ALTER TABLE `warren_gate` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_gate` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_idempotency`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_idempotency` (
  `request_key` varchar(600) NOT NULL,
  `fingerprint` varchar(64) NOT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `context` varchar(64) DEFAULT NULL,
  PRIMARY KEY (`request_key`),
  KEY `idempotency_task` (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_idempotency` WRITE;
/*!40000 ALTER TABLE `warren_idempotency` DISABLE KEYS */;
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-0','03bffaf1095438fea8f61272bdf18eb8c140cf1462eacbdab03b3ee157814fcf','01a2fde6-8380-75cd-9a4b-0ca50447c540',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-1','580160b2c63f73c2846a0c393babe1264625c9b637012f3cd31d4adbf83159d2','01a2fde6-85f8-7798-8177-d49cff7b13db',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-10','151c8d0e8e1d414049aed694cac2d9bc72a1d2be48ed793d65f9b1a1a404a2bb','01a2fde6-9a91-7344-8cde-fa03dbb46e42',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-11','8c5e5fc2dc40146503963dd770b6b4dc7854e0295731a877c12b0fd49fb9c54d','01a2fde6-a0a9-7837-972b-7df8e9f425ed',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-12','3edfb734d73a1bb370e30d80878b65c6306fbb474639ff268ad1107e5c7f7035','01a2fde6-bd50-7dfd-b911-b4819cf9975f',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-13','76ae83ab626f0ed16238371e5496ce2b4c0d19859881d00d65dcd023faeda60a','01a2fde6-bd83-7b60-ac62-5ae6c2d8ecce',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-2','884c9dc594bab071be355a6f15c1fd40e45835f6bbb574c88967e5cfb80a6e80','01a2fde6-8e01-7747-864a-729c8a985e15',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-3','3da61f5633494b1a1f4b29f3b1ee8e0a370489ce331882009cba6c461354263b','01a2fde6-8f93-77be-b634-8720495306a0',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-4','42d3ed8505bd78591e9d3d2f64a563ddfd45e9e736774a30dd75b6867c456a97','01a2fde6-94ce-7a67-abdc-424b4f68a028',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-5','c9f33d680f4c41097276aa867b6b4fd3ff25e0b4b4d9c5dea4527855a18e1112','01a2fde6-9507-7c94-b793-93dbe9f613cc',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-6','24953a1a0462f8cea5d891ef42d916c7b64af343f02c75c5779e2d48bc16fafa','01a2fde6-9542-74e2-b75a-b64f7e323ef2',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-7','8ca48d1425b18a09e945deb49f3170fb2c492121b9af6efd3be2bd11829a054d','01a2fde6-95dd-7050-af87-1db8de2bdea1',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-8','3edcf065ada210fe604a21a53c992d1ddc0e256fe274fde9a586b93173e7cde7','01a2fde6-9813-70c9-9cc9-d606b49d0053',NULL);
INSERT INTO `warren_idempotency` VALUES ('64edaa3fb9310e98cdb183cddbf156d9964a05c017fa7f8ee3c262909fa36759 key-9','7ccf622d8782df00ae22d42d1d38ad353aa2e3a1d15a8f4fab83a58735987ec6','01a2fde6-99e6-74d1-869d-c7990dc9a0df',NULL);
/*!40000 ALTER TABLE `warren_idempotency` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_instance_lease`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_instance_lease` (
  `id` bigint(20) NOT NULL,
  `renewed_at` bigint(20) NOT NULL,
  `changes` bigint(20) NOT NULL,
  `serves` longtext NOT NULL,
  `heartbeats` longtext NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `passed_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `fingerprint` varchar(16) NOT NULL,
  `items` int(11) NOT NULL,
  `error_message` longtext NOT NULL,
  `finished_at` bigint(20) NOT NULL,
  PRIMARY KEY (`task_id`,`fingerprint`),
  KEY `item_error_fingerprint` (`fingerprint`,`finished_at`),
  CONSTRAINT `warren_item_error_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_item_error` WRITE;
/*!40000 ALTER TABLE `warren_item_error` DISABLE KEYS */;
INSERT INTO `warren_item_error` VALUES ('01a2fde6-9813-837b-b535-318f356e0000','9da78a7c02e8a5f4',1,'seconds must be from 0 to 86400: -1.0',1799556077754581);
/*!40000 ALTER TABLE `warren_item_error` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_key_limit`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_key_limit` (
  `limit_name` varchar(100) NOT NULL,
  `limit_key` varchar(400) NOT NULL,
  `definition` longtext NOT NULL,
  PRIMARY KEY (`limit_name`,`limit_key`),
  CONSTRAINT `warren_key_limit_ibfk_1` FOREIGN KEY (`limit_name`) REFERENCES `warren_flow_limit` (`name`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_key_limit` WRITE;
/*!40000 ALTER TABLE `warren_key_limit` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_key_limit` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_known_queue`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_known_queue` (
  `name` varchar(600) NOT NULL,
  `heard_at` bigint(20) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `queue` varchar(300) NOT NULL,
  `lane_key` varchar(500) NOT NULL,
  `limits` varchar(700) NOT NULL,
  `ordered` tinyint(1) NOT NULL,
  `weight` int(11) NOT NULL,
  `waiting` bigint(20) NOT NULL,
  `holder` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `not_before` bigint(20) DEFAULT NULL,
  `ready_in` varbinary(2000) DEFAULT NULL,
  `pass` double NOT NULL,
  PRIMARY KEY (`id`),
  KEY `lane_ready` (`ready_in`,`pass`,`id`),
  KEY `lane_not_before` (`not_before`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `served` bigint(20) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_lane_set` WRITE;
/*!40000 ALTER TABLE `warren_lane_set` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_lane_set` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_limit_value`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_limit_value` (
  `limit_name` varchar(100) NOT NULL,
  `bucket` bigint(20) NOT NULL,
  `permits` int(11) DEFAULT NULL,
  `per_second` double DEFAULT NULL,
  PRIMARY KEY (`limit_name`,`bucket`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_limit_value` WRITE;
/*!40000 ALTER TABLE `warren_limit_value` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_limit_value` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_migration_step`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_migration_step` (
  `name` varchar(100) NOT NULL,
  `is_done` tinyint(1) NOT NULL,
  PRIMARY KEY (`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `task` varchar(300) DEFAULT NULL,
  `queue` varchar(300) DEFAULT NULL,
  `args` longtext DEFAULT NULL,
  `kwargs` longtext DEFAULT NULL,
  `root_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `parent_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `due_at` bigint(20) DEFAULT NULL,
  `state` varchar(10) NOT NULL,
  `state_at` bigint(20) NOT NULL,
  `state_clock` bigint(20) NOT NULL,
  `worker` varchar(300) DEFAULT NULL,
  `result` longtext DEFAULT NULL,
  `error_type` varchar(300) DEFAULT NULL,
  `error_message` longtext DEFAULT NULL,
  `error_trace` longtext DEFAULT NULL,
  `error_fingerprint` varchar(16) DEFAULT NULL,
  `attempts` int(11) NOT NULL,
  `retries` int(11) NOT NULL,
  `submitted_at` bigint(20) NOT NULL,
  `started_at` bigint(20) DEFAULT NULL,
  `finished_at` bigint(20) DEFAULT NULL,
  `message_id` varchar(300) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `observed_task_listed` (`state`,`submitted_at`,`id`),
  KEY `observed_task_submitted` (`submitted_at`),
  KEY `observed_task_root` (`root_id`,`submitted_at`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `version` varchar(100) NOT NULL,
  `host` varchar(300) NOT NULL,
  `started_at` bigint(20) NOT NULL,
  `seen_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_producer_instance` WRITE;
/*!40000 ALTER TABLE `warren_producer_instance` DISABLE KEYS */;
INSERT INTO `warren_producer_instance` VALUES ('aaabaae3-f3ec-4a3b-8ef7-bd21c4b684b9','0.1.0-SNAPSHOT','vm',1799556057982076,1799556088066080);
/*!40000 ALTER TABLE `warren_producer_instance` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_queue_pause`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_queue_pause` (
  `queue` varchar(300) NOT NULL,
  `paused` tinyint(1) NOT NULL,
  `reason` varchar(200) DEFAULT NULL,
  `caller` varchar(300) DEFAULT NULL,
  `since` bigint(20) NOT NULL,
  `until_at` bigint(20) DEFAULT NULL,
  `version` bigint(20) NOT NULL,
  `announced_version` bigint(20) NOT NULL,
  `celery_workers` longtext NOT NULL,
  PRIMARY KEY (`queue`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_queue_pause` WRITE;
/*!40000 ALTER TABLE `warren_queue_pause` DISABLE KEYS */;
INSERT INTO `warren_queue_pause` VALUES ('released-idle',1,'upgrade','loopback',1799556080728338,NULL,1799556080728,1799556080728,'');
/*!40000 ALTER TABLE `warren_queue_pause` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_schedule`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_schedule` (
  `id` varchar(200) NOT NULL,
  `task` varchar(300) NOT NULL,
  `definition` longtext NOT NULL,
  `time_zone_data` varchar(20) NOT NULL,
  `status` varchar(10) NOT NULL,
  `note` longtext DEFAULT NULL,
  `next_tick` bigint(20) DEFAULT NULL,
  `next_at` bigint(20) DEFAULT NULL,
  `last_tick` bigint(20) DEFAULT NULL,
  `fired` int(11) NOT NULL,
  `buffered` int(11) NOT NULL,
  `active_since` bigint(20) NOT NULL,
  `held_since` bigint(20) DEFAULT NULL,
  `declared` longtext DEFAULT NULL,
  `build` bigint(20) DEFAULT NULL,
  `declared_at` bigint(20) DEFAULT NULL,
  `binding` tinyint(1) NOT NULL,
  `version` bigint(20) NOT NULL,
  `created_at` bigint(20) NOT NULL,
  `updated_at` bigint(20) NOT NULL,
  `application` longtext DEFAULT NULL,
  `from_java` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `schedule_next_at` (`status`,`next_at`),
  KEY `schedule_buffered` (`buffered`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_schedule` WRITE;
/*!40000 ALTER TABLE `warren_schedule` DISABLE KEYS */;
INSERT INTO `warren_schedule` VALUES ('leap-day','text.word_count','{\"when\":[{\"cron\":\"0 2 29 2 *\"}],\"except\":null,\"zone\":\"Europe/Berlin\",\"start\":null,\"end\":null,\"jitter\":\"0s\",\"limit\":null,\"catchUp\":\"last\",\"catchUpWindow\":\"366d\",\"overlap\":\"skip\",\"pauseAfterFailures\":null,\"task\":\"text.word_count\",\"args\":[\"${tick}\"],\"kwargs\":{},\"queue\":\"released-busy\",\"options\":{}}','2026a.1','ACTIVE',NULL,1835398800000000,1835398800000000,NULL,0,0,1799556080147346,NULL,NULL,NULL,NULL,0,1799556080147,1799556080147346,1799556080147346,NULL,0);
/*!40000 ALTER TABLE `warren_schedule` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_schedule_run`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_schedule_run` (
  `schedule_id` varchar(200) NOT NULL,
  `tick` bigint(20) NOT NULL,
  `kind` varchar(10) NOT NULL,
  `fired_at` bigint(20) NOT NULL,
  `outcome` varchar(10) NOT NULL,
  `reason` varchar(20) DEFAULT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `ticks` int(11) DEFAULT NULL,
  `last_tick` bigint(20) NOT NULL,
  PRIMARY KEY (`schedule_id`,`tick`,`kind`),
  KEY `schedule_run_fired_at` (`fired_at`),
  KEY `schedule_run_waiting` (`outcome`,`kind`,`schedule_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_schedule_run` WRITE;
/*!40000 ALTER TABLE `warren_schedule_run` DISABLE KEYS */;
INSERT INTO `warren_schedule_run` VALUES ('leap-day',1799556080309891,'MANUAL',1799556080309891,'MANUAL',NULL,'01a2fde6-a2b5-79a3-97bb-1225f1d0dee9',1,1799556080309891);
/*!40000 ALTER TABLE `warren_schedule_run` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_store_identity`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_store_identity` (
  `one` int(11) NOT NULL,
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `application_name` longtext DEFAULT NULL,
  `application_package` longtext DEFAULT NULL,
  `application_schema` longtext DEFAULT NULL,
  PRIMARY KEY (`one`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_store_identity` WRITE;
/*!40000 ALTER TABLE `warren_store_identity` DISABLE KEYS */;
INSERT INTO `warren_store_identity` VALUES (1,'b09efb4d-ad22-4e0c-b441-3be2495652cf',NULL,NULL,NULL);
/*!40000 ALTER TABLE `warren_store_identity` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task` varchar(300) NOT NULL,
  `queue` varchar(300) NOT NULL,
  `state` varchar(10) NOT NULL,
  `priority` int(11) DEFAULT NULL,
  `eta` bigint(20) DEFAULT NULL,
  `expires` bigint(20) DEFAULT NULL,
  `time_limit_ms` bigint(20) DEFAULT NULL,
  `max_retries` int(11) NOT NULL,
  `attempts` int(11) NOT NULL,
  `retries` int(11) NOT NULL,
  `due_at` bigint(20) DEFAULT NULL,
  `worker` varchar(300) DEFAULT NULL,
  `submitted_at` bigint(20) NOT NULL,
  `started_at` bigint(20) DEFAULT NULL,
  `finished_at` bigint(20) DEFAULT NULL,
  `progress_current` bigint(20) DEFAULT NULL,
  `progress_total` bigint(20) DEFAULT NULL,
  `group_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `first_item` int(11) DEFAULT NULL,
  `items` int(11) DEFAULT NULL,
  `done` int(11) DEFAULT NULL,
  `failed` int(11) DEFAULT NULL,
  `generation` int(11) DEFAULT NULL,
  `star` tinyint(1) DEFAULT NULL,
  `publish_at` bigint(20) DEFAULT NULL,
  `heard_at` bigint(20) DEFAULT NULL,
  `accepted` tinyint(1) NOT NULL,
  `cancel_requested` tinyint(1) NOT NULL,
  `error_type` varchar(300) DEFAULT NULL,
  `error_message` longtext DEFAULT NULL,
  `error_trace` longtext DEFAULT NULL,
  `result` longtext DEFAULT NULL,
  `soft_time_limit_ms` bigint(20) DEFAULT NULL,
  `content_bytes` bigint(20) NOT NULL DEFAULT 4,
  `result_bytes` bigint(20) NOT NULL DEFAULT 0,
  `schedule_id` varchar(200) DEFAULT NULL,
  `scheduled_for` bigint(20) DEFAULT NULL,
  `trace_parent` varchar(55) DEFAULT NULL,
  `retried_as` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `error_fingerprint` varchar(16) DEFAULT NULL,
  `labels` longtext DEFAULT NULL,
  `retry_of` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `headers` longtext DEFAULT NULL,
  `reply_at` bigint(20) DEFAULT NULL,
  `on_failure` longtext DEFAULT NULL,
  `flow` longtext DEFAULT NULL,
  `dispatch` int(11) DEFAULT NULL,
  `run_state` longtext DEFAULT NULL,
  `parent_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `parent_step` varchar(400) DEFAULT NULL,
  `life` bigint(20) DEFAULT NULL,
  `stepless` tinyint(1) DEFAULT NULL,
  `more_options` longtext DEFAULT NULL,
  `durable_state` longtext DEFAULT NULL,
  `application` varchar(400) DEFAULT NULL,
  `app_version` varchar(400) DEFAULT NULL,
  `repair_since` bigint(20) DEFAULT NULL,
  `items_apart` tinyint(1) DEFAULT NULL,
  `wait_reason` varchar(10) DEFAULT NULL,
  `owner` bigint(20) DEFAULT NULL,
  `due_rank` int(11) GENERATED ALWAYS AS (case when `publish_at` is null then NULL when `task` in ('warren.workflow','warren.undo','warren.signal') then -1 when `priority` > 0 then `priority` end) STORED,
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task` WRITE;
/*!40000 ALTER TABLE `warren_task` DISABLE KEYS */;
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-8380-75cd-9a4b-0ca50447c540','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,50000,0,1,0,NULL,'released',1799556072320440,1799556072549874,1799556072871205,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,NULL,NULL,NULL,'4',40000,26,1,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-4171864165569415055,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-85f8-7798-8177-d49cff7b13db','demo.fail','released-busy','FAILED',NULL,NULL,NULL,NULL,1,2,1,NULL,'released',1799556072952077,1799556074888452,1799556074908494,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'IllegalStateException','order 17 is missing','java.lang.IllegalStateException: order 17 is missing\n	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\n	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n	at java.base/java.lang.reflect.Method.invoke(Method.java:565)\n	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\n	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n	at dev.warren.worker.slot.Slots.execute(Slots.java:204)\n	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n	at dev.warren.worker.step.StepLine.during(StepLine.java:70)\n	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)\n	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n	at dev.warren.worker.slot.Slots.hold(Slots.java:141)\n	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n	at java.base/java.lang.Thread.run(Thread.java:1474)\n',NULL,NULL,303,2999,NULL,NULL,NULL,'01a2fde6-9b52-7f4c-9e90-bf24553cc5a0','4df45e087e6b36a0',NULL,NULL,NULL,NULL,NULL,NULL,1,'{\"turn\":0,\"owner\":\"8de76c77-a667-493a-823c-28b203befaaa\",\"losses\":0,\"forgiven\":0,\"waits\":null}',NULL,NULL,-9211387215426653039,1,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-8e01-7747-864a-729c8a985e15','demo.fail','released-busy','FAILED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556075009842,1799556075032167,1799556075067238,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'IllegalStateException','order 18 is missing','java.lang.IllegalStateException: order 18 is missing\n	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\n	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n	at java.base/java.lang.reflect.Method.invoke(Method.java:565)\n	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\n	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n	at dev.warren.worker.slot.Slots.execute(Slots.java:204)\n	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n	at dev.warren.worker.step.StepLine.during(StepLine.java:70)\n	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)\n	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n	at dev.warren.worker.slot.Slots.hold(Slots.java:141)\n	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n	at java.base/java.lang.Thread.run(Thread.java:1474)\n',NULL,NULL,164,2999,NULL,NULL,NULL,NULL,'4df45e087e6b36a0',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,7947188684565456959,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-8f93-77be-b634-8720495306a0','text.word_count','released-busy','EXPIRED',NULL,1799556076401355,1799556076402355,NULL,0,0,0,NULL,NULL,1799556075411715,NULL,1799556076590814,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'TaskRevokedError','expired',NULL,NULL,NULL,14,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,2714844324658225449,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-94ce-7a67-abdc-424b4f68a028','text.word_count','released-busy','SCHEDULED',NULL,1799642476749240,NULL,NULL,0,0,0,1799642476749240,NULL,1799556076750151,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,NULL,NULL,1799642476749240,NULL,1,0,NULL,NULL,NULL,NULL,NULL,14,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,3258008648277321415,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9507-7c94-b793-93dbe9f613cc','text.word_count','released-idle','QUEUED',3,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556076807470,NULL,NULL,NULL,NULL,NULL,NULL,NULL,0,0,NULL,NULL,NULL,1799556076932375,1,0,NULL,NULL,NULL,NULL,NULL,19,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-3415985331992099521,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9542-74e2-b75a-b64f7e323ef2','text.word_count','released-idle','REVOKED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556076866537,NULL,1799556076930099,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'TaskRevokedError','cancelled',NULL,NULL,NULL,15,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-2631465479920730285,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-95dd-8d14-8476-c771a2880000','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556077021271,1799556077128194,1799556077140736,NULL,NULL,'01a2fde6-95dd-7050-af87-1db8de2bdea1',2,1,1,0,0,0,NULL,NULL,1,0,NULL,NULL,NULL,'[{\"v\":3}]',NULL,11,9,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,3903465278553585081,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-95dd-8d3f-8349-8cb267880000','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556077021271,1799556077165927,1799556077235357,NULL,NULL,'01a2fde6-95dd-7050-af87-1db8de2bdea1',0,2,2,0,0,0,NULL,NULL,1,0,NULL,NULL,NULL,'[{\"v\":1},{\"v\":2}]',NULL,13,17,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-8978553921751960119,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9813-837b-b535-318f356e0000','demo.sleep','released-busy','FAILED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556077587373,1799556077677456,1799556077754581,NULL,NULL,'01a2fde6-9813-70c9-9cc9-d606b49d0053',0,2,2,1,0,0,NULL,NULL,1,0,'ItemsFailed','1 of 2 items failed; 1 × IllegalArgumentException: seconds must be from 0 to 86400: -1.0',NULL,'[{\"v\":0.0},{\"e\":{\"type\":\"IllegalArgumentException\",\"message\":\"seconds must be from 0 to 86400: -1.0\",\"trace\":\"java.lang.IllegalArgumentException: seconds must be from 0 to 86400: -1.0\\n\\tat dev.warren.demo.DemoTasks.requirePossible(DemoTasks.java:152)\\n\\tat dev.warren.demo.DemoTasks.sleep(DemoTasks.java:41)\\n\\tat java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\\n\\tat java.base/java.lang.reflect.Method.invoke(Method.java:565)\\n\\tat dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\\n\\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\\n\\tat dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\\n\\tat dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\\n\\tat dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\\n\\tat dev.warren.worker.execute.MapTask.runItem(MapTask.java:149)\\n\\tat dev.warren.worker.execute.MapTask.runItems(MapTask.java:126)\\n\\tat dev.warren.worker.execute.MapTask.call(MapTask.java:58)\\n\\tat dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\\n\\tat dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\\n\\tat dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\\n\\tat dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\\n\\tat dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:107)\\n\\tat dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\\n\\tat dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\\n\\tat dev.warren.worker.slot.Revocations.run(Revocations.java:136)\\n\\tat dev.warren.worker.slot.Slots.execute(Slots.java:204)\\n\\tat dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\\n\\tat dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\\n\\tat dev.warren.worker.slot.Slots.attempt(Slots.java:177)\\n\\tat dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\\n\\tat dev.warren.worker.step.StepLine.during(StepLine.java:70)\\n\\tat dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\\n\\tat dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:282)\\n\\tat dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\\n\\tat dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\\n\\tat dev.warren.worker.slot.Slots.hold(Slots.java:141)\\n\\tat dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\\n\\tat dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\\n\\tat dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\\n\\tat dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\\n\\tat dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\\n\\tat dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\\n\\tat dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\\n\\tat dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\\n\\tat dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\\n\\tat dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\\n\\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\\n\\tat java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\\n\\tat dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\\n\\tat java.base/java.lang.Thread.run(Thread.java:1474)\\n\"}}]',NULL,8,3480,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,8031829167877773125,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9813-845d-9b66-b412d3320000','demo.sleep','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556077587373,1799556077684435,1799556077732215,NULL,NULL,'01a2fde6-9813-70c9-9cc9-d606b49d0053',2,1,1,0,0,0,NULL,NULL,1,0,NULL,NULL,NULL,'[{\"v\":0.0}]',NULL,5,11,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,6854463925031906801,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-99e6-8ada-a598-c4ba44990000','text.word_count','released-idle','REVOKED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556078054746,NULL,1799556078170383,NULL,NULL,'01a2fde6-99e6-74d1-869d-c7990dc9a0df',0,2,0,0,0,0,NULL,NULL,1,0,'TaskRevokedError','cancelled',NULL,NULL,NULL,18,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,7597397682592560321,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9a91-8655-bbca-9510d15e0000','text.word_count','released-full','QUEUED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556078225721,NULL,NULL,NULL,NULL,'01a2fde6-9a91-7344-8cde-fa03dbb46e42',2,2,0,0,0,0,NULL,1799556078425887,1,0,NULL,NULL,NULL,NULL,NULL,27,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,843759186253716013,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9a91-8961-94ed-017ac1710000','text.word_count','released-full','QUEUED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556078225721,NULL,NULL,NULL,NULL,'01a2fde6-9a91-7344-8cde-fa03dbb46e42',4,1,0,0,0,0,1799556091779000,NULL,1,0,NULL,NULL,NULL,NULL,NULL,9,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1244178920346307059,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9a91-8c4c-b1fd-df0d56f60000','text.word_count','released-full','QUEUED',NULL,NULL,NULL,NULL,0,0,0,NULL,NULL,1799556078225721,NULL,NULL,NULL,NULL,'01a2fde6-9a91-7344-8cde-fa03dbb46e42',0,2,0,0,0,0,1799556091779000,NULL,1,0,NULL,NULL,NULL,NULL,NULL,20,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-1801569787113728135,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-9b52-7f4c-9e90-bf24553cc5a0','demo.fail','released-busy','FAILED',NULL,NULL,NULL,NULL,1,2,1,NULL,'released',1799556078418980,1799556079590641,1799556079610427,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,'IllegalStateException','order 17 is missing','java.lang.IllegalStateException: order 17 is missing\n	at dev.warren.demo.DemoTasks.fail(DemoTasks.java:165)\n	at java.base/jdk.internal.reflect.DirectMethodHandleAccessor.invoke(DirectMethodHandleAccessor.java:104)\n	at java.base/java.lang.reflect.Method.invoke(Method.java:565)\n	at dev.warren.worker.execute.TaskMethod.invoke(TaskMethod.java:503)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:479)\n	at dev.warren.worker.execute.TaskMethod.call(TaskMethod.java:379)\n	at dev.warren.worker.execute.EncodedTask.callInFull(EncodedTask.java:61)\n	at dev.warren.worker.execute.EncodedTask.call(EncodedTask.java:46)\n	at dev.warren.worker.execute.TaskRegistry.call(TaskRegistry.java:544)\n	at dev.warren.worker.execute.ThreadExecutor.callOrReplay(ThreadExecutor.java:230)\n	at dev.warren.worker.execute.ThreadExecutor.call(ThreadExecutor.java:185)\n	at dev.warren.worker.execute.ThreadExecutor.runLogged(ThreadExecutor.java:135)\n	at dev.warren.worker.execute.ThreadExecutor.run(ThreadExecutor.java:102)\n	at dev.warren.worker.execute.IsolationRouter.run(IsolationRouter.java:91)\n	at dev.warren.worker.slot.Slots.lambda$execute$1(Slots.java:209)\n	at dev.warren.worker.slot.Revocations.run(Revocations.java:136)\n	at dev.warren.worker.slot.Slots.execute(Slots.java:204)\n	at dev.warren.worker.slot.Slots.lambda$attempt$1(Slots.java:177)\n	at dev.warren.worker.slot.Slots.lambda$new$0(Slots.java:66)\n	at dev.warren.worker.slot.Slots.attempt(Slots.java:177)\n	at dev.warren.worker.job.JobLifecycle.lambda$run$5(JobLifecycle.java:344)\n	at dev.warren.worker.step.StepLine.during(StepLine.java:70)\n	at dev.warren.worker.job.JobLifecycle.run(JobLifecycle.java:345)\n	at dev.warren.worker.job.JobLifecycle.claim(JobLifecycle.java:294)\n	at dev.warren.worker.job.JobLifecycle.takeQuota(JobLifecycle.java:261)\n	at dev.warren.worker.job.JobLifecycle.lambda$takePermits$3(JobLifecycle.java:239)\n	at dev.warren.worker.slot.Slots.hold(Slots.java:141)\n	at dev.warren.worker.job.JobLifecycle.inSlots(JobLifecycle.java:244)\n	at dev.warren.worker.job.JobLifecycle.takePermits(JobLifecycle.java:239)\n	at dev.warren.worker.job.JobLifecycle.proceed(JobLifecycle.java:129)\n	at dev.warren.worker.job.JobLifecycle.lambda$handle$0(JobLifecycle.java:118)\n	at dev.warren.worker.job.JobLifecycle.guarded(JobLifecycle.java:561)\n	at dev.warren.worker.job.JobLifecycle.handle(JobLifecycle.java:118)\n	at dev.warren.worker.delivery.WaitingDeliveries.read(WaitingDeliveries.java:187)\n	at dev.warren.worker.delivery.WaitingDeliveries.handle(WaitingDeliveries.java:174)\n	at dev.warren.worker.delivery.WaitingDeliveries.takeNext(WaitingDeliveries.java:153)\n	at dev.warren.worker.slot.SlotThreads.runAll(SlotThreads.java:110)\n	at java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1090)\n	at java.base/java.util.concurrent.ThreadPoolExecutor$Worker.run(ThreadPoolExecutor.java:614)\n	at dev.warren.worker.slot.TaskThreads.lambda$create$1(TaskThreads.java:29)\n	at java.base/java.lang.Thread.run(Thread.java:1474)\n',NULL,NULL,303,2999,NULL,NULL,NULL,NULL,'4df45e087e6b36a0',NULL,'01a2fde6-85f8-7798-8177-d49cff7b13db',NULL,NULL,NULL,NULL,1,'{\"turn\":0,\"owner\":\"68404360-8c5b-4fa9-8479-470013651aac\",\"losses\":0,\"forgiven\":0,\"waits\":null}',NULL,NULL,-6241552001812377867,1,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-a0a9-7837-972b-7df8e9f425ed','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556079785515,1799556079803295,1799556079809310,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,NULL,NULL,NULL,'1',NULL,14,1,NULL,NULL,NULL,NULL,NULL,'customer=4711',NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,-39868216976050091,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-a2b5-79a3-97bb-1225f1d0dee9','text.word_count','released-busy','SUCCEEDED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556080309891,1799556080384994,1799556080389034,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,0,NULL,NULL,NULL,'1',NULL,33,1,'leap-day',1799556080309891,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,6441030801795463943,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-bd50-7dfd-b911-b4819cf9975f','demo.sleep','released-busy','STARTED',NULL,NULL,NULL,NULL,0,1,0,NULL,'released',1799556087120615,1799556087143812,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1799556087151498,1,0,NULL,NULL,NULL,NULL,NULL,6,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1795049502696116071,NULL,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
INSERT INTO `warren_task` (`id`, `task`, `queue`, `state`, `priority`, `eta`, `expires`, `time_limit_ms`, `max_retries`, `attempts`, `retries`, `due_at`, `worker`, `submitted_at`, `started_at`, `finished_at`, `progress_current`, `progress_total`, `group_id`, `first_item`, `items`, `done`, `failed`, `generation`, `star`, `publish_at`, `heard_at`, `accepted`, `cancel_requested`, `error_type`, `error_message`, `error_trace`, `result`, `soft_time_limit_ms`, `content_bytes`, `result_bytes`, `schedule_id`, `scheduled_for`, `trace_parent`, `retried_as`, `error_fingerprint`, `labels`, `retry_of`, `headers`, `reply_at`, `on_failure`, `flow`, `dispatch`, `run_state`, `parent_id`, `parent_step`, `life`, `stepless`, `more_options`, `durable_state`, `application`, `app_version`, `repair_since`, `items_apart`, `wait_reason`, `owner`) VALUES ('01a2fde6-bd83-7b60-ac62-5ae6c2d8ecce','demo.fail','released-busy','RETRYING',NULL,NULL,NULL,NULL,3,1,1,NULL,'released',1799556087171173,1799556087187232,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1799556088502399,1,0,'IllegalStateException','tries again',NULL,NULL,NULL,148,0,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,NULL,1,NULL,NULL,NULL,-4719178661007077961,1,NULL,NULL,NULL,NULL,NULL,0,NULL,NULL);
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
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `generation` int(11) NOT NULL,
  `attempt` int(11) NOT NULL,
  `worker` varchar(300) DEFAULT NULL,
  `started_at` bigint(20) DEFAULT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  `error_type` varchar(300) DEFAULT NULL,
  `error_message` longtext DEFAULT NULL,
  `application` varchar(400) DEFAULT NULL,
  `app_version` varchar(400) DEFAULT NULL,
  PRIMARY KEY (`task_id`,`generation`,`attempt`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_attempt` WRITE;
/*!40000 ALTER TABLE `warren_task_attempt` DISABLE KEYS */;
INSERT INTO `warren_task_attempt` VALUES ('01a2fde6-85f8-7798-8177-d49cff7b13db',0,1,'released',1799556072972942,1799556073025915,'IllegalStateException','order 17 is missing',NULL,NULL);
INSERT INTO `warren_task_attempt` VALUES ('01a2fde6-9b52-7f4c-9e90-bf24553cc5a0',0,1,'released',1799556078495444,1799556078512908,'IllegalStateException','order 17 is missing',NULL,NULL);
INSERT INTO `warren_task_attempt` VALUES ('01a2fde6-bd83-7b60-ac62-5ae6c2d8ecce',0,1,'released',1799556087187232,1799556087189344,'IllegalStateException','tries again',NULL,NULL);
/*!40000 ALTER TABLE `warren_task_attempt` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_chunk`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_chunk` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `stream` varchar(64) NOT NULL,
  `chunk_offset` bigint(20) NOT NULL,
  `origin` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `place` int(11) DEFAULT NULL,
  `chunk` longtext DEFAULT NULL,
  `bytes` int(11) NOT NULL,
  `retracts_from` bigint(20) DEFAULT NULL,
  `retracts_to` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`task_id`,`stream`,`chunk_offset`),
  KEY `task_chunk_place` (`task_id`,`stream`,`origin`,`place`),
  CONSTRAINT `warren_task_chunk_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `args` longtext NOT NULL,
  `kwargs` longtext NOT NULL,
  PRIMARY KEY (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_content` WRITE;
/*!40000 ALTER TABLE `warren_task_content` DISABLE KEYS */;
INSERT INTO `warren_task_content` VALUES ('01a2fde6-8380-75cd-9a4b-0ca50447c540','[\"café ёж 🐇 it\'s\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-85f8-7798-8177-d49cff7b13db','[\"order 17 is missing\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-8e01-7747-864a-729c8a985e15','[\"order 18 is missing\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-8f93-77be-b634-8720495306a0','[\"too late\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-94ce-7a67-abdc-424b4f68a028','[\"tomorrow\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9507-7c94-b793-93dbe9f613cc','[\"on the broker\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9542-74e2-b75a-b64f7e323ef2','[\"cancelled\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-95dd-8d14-8476-c771a2880000','[\"a b c\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-95dd-8d3f-8349-8cb267880000','[\"a\",\"a b\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9813-837b-b535-318f356e0000','[0,-1]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9813-845d-9b66-b412d3320000','[0]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-99e6-8ada-a598-c4ba44990000','[\"never\",\"ever\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9a91-8655-bbca-9510d15e0000','[\"outbox\",\"of the store\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9a91-8961-94ed-017ac1710000','[\"too\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9a91-8c4c-b1fd-df0d56f60000','[\"waits\",\"in the\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-9b52-7f4c-9e90-bf24553cc5a0','[\"order 17 is missing\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-a0a9-7837-972b-7df8e9f425ed','[\"labelled\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-a2b5-79a3-97bb-1225f1d0dee9','[\"2027-01-10T04:41:20.309891Z\"]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-bd50-7dfd-b911-b4819cf9975f','[15]','{}');
INSERT INTO `warren_task_content` VALUES ('01a2fde6-bd83-7b60-ac62-5ae6c2d8ecce','[\"tries again\"]','{}');
/*!40000 ALTER TABLE `warren_task_content` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_group`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_group` (
  `id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task` varchar(300) NOT NULL,
  `queue` varchar(300) NOT NULL,
  `stage` varchar(10) NOT NULL,
  `items` int(11) NOT NULL,
  `chunk_size` int(11) NOT NULL,
  `submitted_at` bigint(20) NOT NULL,
  PRIMARY KEY (`id`),
  KEY `task_group_stage` (`stage`,`id`),
  KEY `task_group_age` (`stage`,`submitted_at`,`id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_group` WRITE;
/*!40000 ALTER TABLE `warren_task_group` DISABLE KEYS */;
INSERT INTO `warren_task_group` VALUES ('01a2fde6-95dd-7050-af87-1db8de2bdea1','text.word_count','released-busy','RELEASED',3,2,1799556077021271);
INSERT INTO `warren_task_group` VALUES ('01a2fde6-9813-70c9-9cc9-d606b49d0053','demo.sleep','released-busy','RELEASED',3,2,1799556077587373);
INSERT INTO `warren_task_group` VALUES ('01a2fde6-99e6-74d1-869d-c7990dc9a0df','text.word_count','released-idle','RELEASED',2,2,1799556078054746);
INSERT INTO `warren_task_group` VALUES ('01a2fde6-9a91-7344-8cde-fa03dbb46e42','text.word_count','released-full','RELEASED',5,2,1799556078225721);
/*!40000 ALTER TABLE `warren_task_group` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_key`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_key` (
  `hash` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `held_until` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`hash`),
  KEY `task_key_task` (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_key` WRITE;
/*!40000 ALTER TABLE `warren_task_key` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_key` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_label`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_label` (
  `name` varchar(64) NOT NULL,
  `label_value` varchar(400) NOT NULL,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  PRIMARY KEY (`name`,`label_value`,`task_id`),
  KEY `task_label_task` (`task_id`),
  CONSTRAINT `warren_task_label_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_label` WRITE;
/*!40000 ALTER TABLE `warren_task_label` DISABLE KEYS */;
INSERT INTO `warren_task_label` VALUES ('customer','4711','01a2fde6-a0a9-7837-972b-7df8e9f425ed');
/*!40000 ALTER TABLE `warren_task_label` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_log`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_log` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `generation` int(11) NOT NULL,
  `attempt` int(11) NOT NULL,
  `lines` longtext NOT NULL,
  `bytes` bigint(20) NOT NULL,
  PRIMARY KEY (`task_id`,`generation`,`attempt`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_log` WRITE;
/*!40000 ALTER TABLE `warren_task_log` DISABLE KEYS */;
INSERT INTO `warren_task_log` VALUES ('01a2fde6-85f8-7798-8177-d49cff7b13db',0,1,'[{\"seq\":1,\"at\":1799556072999,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde6-85f8-7798-8177-d49cff7b13db',0,2,'[{\"seq\":1,\"at\":1799556074888,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde6-8e01-7747-864a-729c8a985e15',0,1,'[{\"seq\":1,\"at\":1799556075035,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 18 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde6-9b52-7f4c-9e90-bf24553cc5a0',0,1,'[{\"seq\":1,\"at\":1799556078504,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde6-9b52-7f4c-9e90-bf24553cc5a0',0,2,'[{\"seq\":1,\"at\":1799556079590,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: order 17 is missing\"}]',139);
INSERT INTO `warren_task_log` VALUES ('01a2fde6-bd83-7b60-ac62-5ae6c2d8ecce',0,1,'[{\"seq\":1,\"at\":1799556087188,\"level\":\"INFO\",\"logger\":\"dev.warren.demo.DemoTasks\",\"text\":\"This task fails on purpose: tries again\"}]',131);
/*!40000 ALTER TABLE `warren_task_log` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_output`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_output` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `is_stream` tinyint(1) NOT NULL,
  `name` varchar(64) NOT NULL,
  `output_value` longtext DEFAULT NULL,
  `last_offset` bigint(20) NOT NULL,
  `bytes` bigint(20) NOT NULL,
  `run_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `run_request` int(11) NOT NULL,
  PRIMARY KEY (`task_id`,`is_stream`,`name`),
  CONSTRAINT `warren_task_output_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `reply_to` varchar(600) NOT NULL,
  `correlation_id` varchar(600) NOT NULL,
  `python_error` longtext DEFAULT NULL,
  PRIMARY KEY (`task_id`,`correlation_id`),
  CONSTRAINT `warren_task_recipient_ibfk_1` FOREIGN KEY (`task_id`) REFERENCES `warren_task` (`id`) ON DELETE CASCADE
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_recipient` WRITE;
/*!40000 ALTER TABLE `warren_task_recipient` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_recipient` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_secret`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_secret` (
  `task` varchar(255) NOT NULL,
  `places` longtext NOT NULL,
  PRIMARY KEY (`task`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_secret` WRITE;
/*!40000 ALTER TABLE `warren_task_secret` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_task_secret` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_series`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_series` (
  `id` bigint(20) NOT NULL AUTO_INCREMENT,
  `step` int(11) NOT NULL,
  `bucket` bigint(20) NOT NULL,
  `queue` varchar(300) NOT NULL,
  `task` varchar(300) NOT NULL,
  `worker` varchar(300) NOT NULL,
  `outcome` varchar(10) NOT NULL,
  `tasks` bigint(20) NOT NULL,
  `run_times` longtext NOT NULL,
  `wait_times` longtext NOT NULL,
  `summed` tinyint(1) NOT NULL DEFAULT 0,
  `flow` longtext DEFAULT NULL,
  PRIMARY KEY (`id`),
  KEY `task_series_bucket` (`step`,`summed`,`bucket`)
) ENGINE=InnoDB AUTO_INCREMENT=23 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_task_series` WRITE;
/*!40000 ALTER TABLE `warren_task_series` DISABLE KEYS */;
INSERT INTO `warren_task_series` VALUES (1,5,1799556070,'released-busy','text.word_count','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (2,5,1799556070,'released-busy','demo.fail','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (3,5,1799556070,'released-busy','demo.fail','released','RETRIED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (4,5,1799556070,'released-busy','demo.fail','released','FAILED',1,'7:1','',0,NULL);
INSERT INTO `warren_task_series` VALUES (5,5,1799556070,'released-busy','text.word_count','released','SUCCEEDED',1,'17:1','16:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (6,5,1799556075,'released-busy','text.word_count','','EXPIRED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (7,5,1799556075,'released-busy','text.word_count','','SUBMITTED',5,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (8,5,1799556075,'released-busy','demo.sleep','released','SUCCEEDED',1,'10:1','14:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (9,5,1799556075,'released-idle','text.word_count','','REVOKED',2,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (10,5,1799556075,'released-busy','demo.fail','','SUBMITTED',2,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (11,5,1799556075,'released-busy','demo.fail','released','RETRIED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (12,5,1799556075,'released-idle','text.word_count','','SUBMITTED',3,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (13,5,1799556075,'released-busy','demo.sleep','released','FAILED',1,'12:1','13:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (14,5,1799556075,'released-busy','demo.sleep','','SUBMITTED',2,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (15,5,1799556075,'released-full','text.word_count','','SUBMITTED',3,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (16,5,1799556075,'released-busy','text.word_count','released','SUCCEEDED',3,'2:1 7:1 12:1','9:1 14:1 15:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (17,5,1799556075,'released-busy','demo.fail','released','FAILED',2,'5:1 7:1','9:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (18,5,1799556080,'released-busy','text.word_count','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (19,5,1799556080,'released-busy','text.word_count','released','SUCCEEDED',1,'0:1','13:1',0,NULL);
INSERT INTO `warren_task_series` VALUES (20,5,1799556085,'released-busy','demo.fail','','SUBMITTED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (21,5,1799556085,'released-busy','demo.fail','released','RETRIED',1,'','',0,NULL);
INSERT INTO `warren_task_series` VALUES (22,5,1799556085,'released-busy','demo.sleep','','SUBMITTED',1,'','',0,NULL);
/*!40000 ALTER TABLE `warren_task_series` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_task_signal`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_task_signal` (
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `signal_key` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `arrival` int(11) NOT NULL,
  `name` varchar(400) NOT NULL,
  `signal_value` longtext DEFAULT NULL,
  `declined_value` longtext DEFAULT NULL,
  `reason` longtext DEFAULT NULL,
  `from_java` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`task_id`,`signal_key`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `name` varchar(400) NOT NULL,
  `step_number` int(11) NOT NULL,
  `kind` varchar(10) NOT NULL,
  `step_value` longtext DEFAULT NULL,
  `bytes` int(11) NOT NULL,
  `error_type` varchar(600) DEFAULT NULL,
  `error_message` longtext DEFAULT NULL,
  `child_id` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `started_at` bigint(20) NOT NULL,
  `ended_at` bigint(20) DEFAULT NULL,
  `loose` tinyint(1) DEFAULT NULL,
  `try_number` int(11) DEFAULT NULL,
  `undo_of` varchar(400) DEFAULT NULL,
  `from_java` tinyint(1) DEFAULT NULL,
  PRIMARY KEY (`task_id`,`name`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
  `queue` varchar(300) NOT NULL,
  `lane_key` varchar(500) NOT NULL,
  `limits` varchar(700) NOT NULL,
  `ordering` varchar(10) NOT NULL,
  `turn_rank` int(11) NOT NULL,
  `seq` bigint(20) NOT NULL,
  `waits_in` char(36) CHARACTER SET ascii COLLATE ascii_bin DEFAULT NULL,
  `admitted` tinyint(1) DEFAULT NULL,
  `cost` int(11) NOT NULL DEFAULT 0,
  `admitted_at` bigint(20) DEFAULT NULL,
  PRIMARY KEY (`task_id`),
  KEY `turn_waiting` (`waits_in`,`turn_rank`,`seq`),
  KEY `turn_admitted` (`admitted`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
/*!40101 SET character_set_client = @saved_cs_client */;
LOCK TABLES `warren_turn` WRITE;
/*!40000 ALTER TABLE `warren_turn` DISABLE KEYS */;
/*!40000 ALTER TABLE `warren_turn` ENABLE KEYS */;
UNLOCK TABLES;
DROP TABLE IF EXISTS `warren_turn_request`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `warren_turn_request` (
  `seq` bigint(20) NOT NULL AUTO_INCREMENT,
  `task_id` char(36) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  `kind` varchar(10) NOT NULL,
  `due_at` bigint(20) NOT NULL,
  `closing` longtext DEFAULT NULL,
  PRIMARY KEY (`seq`),
  KEY `turn_request_due` (`due_at`,`seq`),
  KEY `turn_request_task` (`task_id`)
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_nopad_bin ROW_FORMAT=DYNAMIC;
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
