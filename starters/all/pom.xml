<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.warren</groupId>
    <artifactId>warren-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>warren-spring-boot-starter</artifactId>
  <name>Warren starter</name>
  <description>Gives a Spring Boot application all of Warren: client, worker, outbox, engine and console.</description>

  <properties>
    <module.name>dev.warren.starter</module.name>
    <mdep.analyze.skip>true</mdep.analyze.skip><!-- a starter has no code -->
  </properties>

  <!-- The application has its own starter for JDBC, JPA or jOOQ, in its own version. -->
  <dependencies>
    <dependency>
      <groupId>dev.warren</groupId>
      <artifactId>warren-worker-spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.warren</groupId>
      <artifactId>warren-jdbc-spring-boot-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.warren</groupId>
      <artifactId>warren-console-spring-boot-starter</artifactId>
    </dependency>
  </dependencies>
</project>
