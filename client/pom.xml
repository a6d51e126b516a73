<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.penstock</groupId>
    <artifactId>penstock-parent</artifactId>
    <version>0.9.0</version>
  </parent>

  <artifactId>penstock-client</artifactId>
  <name>Penstock client</name>
  <description>Client for Penstock: row changes of Postgres as a stream or through consumer groups</description>

  <properties>
    <!-- These tests mostly wait, and the other modules wait for them. -->
    <test.unit-classes-at-once>12</test.unit-classes-at-once>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- Only for applications that have Jackson 3 and map rows with it, such as those of Spring Boot 4. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson-3.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- Only for PenstockExtension, whose users have their own JUnit. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
