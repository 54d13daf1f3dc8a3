<?xml version="1.0" encoding="UTF-8"?>
<!-- Applications as a user writes them. .ci/boot-versions copies them, and fills in the versions. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>BOOT_VERSION</version>
    <relativePath/>
  </parent>
  <groupId>com.example</groupId>
  <artifactId>outside</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <java.version>25</java.version>
  </properties>
  <modules>
    <module>client</module>
    <module>worker</module>
    <module>monitored</module>
    <module>embedded</module>
    <module>plain</module>
    <module>sender</module>
    <module>sender-with-warren</module>
  </modules>
  <build>
    <finalName>app</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
