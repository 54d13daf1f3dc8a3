<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>com.example</groupId>
    <artifactId>outside</artifactId>
    <version>1</version>
  </parent>
  <artifactId>plain</artifactId>
  <dependencies>
    <dependency>
      <groupId>dev.warren</groupId>
      <artifactId>warren-worker</artifactId>
      <version>WARREN_VERSION</version>
    </dependency>
  </dependencies>
</project>
