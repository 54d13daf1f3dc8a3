<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.example</groupId>
    <artifactId>outside</artifactId>
    <version>1</version>
  </parent>
  <artifactId>sender-with-warren</artifactId>
  <dependencies>
    <dependency>
      <groupId>dev.warren</groupId>
      <artifactId>warren-worker-spring-boot-starter</artifactId>
      <version>WARREN_VERSION</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>RABBIT_STARTER</artifactId>
    </dependency>
  </dependencies>
  <build>
    <sourceDirectory>../sender/src/main/java</sourceDirectory>
  </build>
</project>
