<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.seatkeeper</groupId>
    <artifactId>seatkeeper-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>seatkeeper-simulation</artifactId>
  <name>Seatkeeper simulation</name>
  <description>The seeded world that the engine is checked in.</description>

  <properties>
    <seatkeeper.tests.jvm>${seatkeeper.tests.cpu-bound-jvm}</seatkeeper.tests.jvm>
    <!-- These tests run beside the clusters of replication, and leave them a processor. -->
    <seatkeeper.tests.at-once>1</seatkeeper.tests.at-once>
    <!-- The integration tests run long enough to gain from C2. -->
    <seatkeeper.tests.integration-jvm>-XX:ActiveProcessorCount=1 -XX:TieredStopAtLevel=4</seatkeeper.tests.integration-jvm>
    <seatkeeper.tests.timeout>15 m</seatkeeper.tests.timeout>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-core</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.seatkeeper</groupId>
          <artifactId>seatkeeper-test-support</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- CI tests one module at a time, so these tests can have all processors. -->
    <profile>
      <id>after-package</id>
      <properties>
        <seatkeeper.tests.integration-jvm />
      </properties>
    </profile>
  </profiles>
</project>
