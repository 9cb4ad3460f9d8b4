<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.seatkeeper</groupId>
    <artifactId>seatkeeper-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>seatkeeper-system-tests</artifactId>
  <name>Seatkeeper system-tests</name>
  <description>Tests of the whole: real nodes, real faults, a real browser.</description>

  <properties>
    <!-- A browser's test waits for half of its time. -->
    <seatkeeper.tests.at-once>4</seatkeeper.tests.at-once>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-clients</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-simulation</artifactId>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-node</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-ticketing</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Only for its file axe.min.js. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.icegreen</groupId>
      <artifactId>greenmail</artifactId>
    </dependency>
    <dependency>
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel-reader</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Every test here is an integration test: mvn test neither compiles nor runs them, unless -Dtest names one. -->
    <profile>
      <id>integration</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <properties>
        <seatkeeper.phase.compile>prepare-package</seatkeeper.phase.compile>
        <seatkeeper.phase.test-compile>pre-integration-test</seatkeeper.phase.test-compile>
        <seatkeeper.phase.test>none</seatkeeper.phase.test>
        <seatkeeper.tests.integration />
      </properties>
      <dependencies>
        <!-- Only for the order of a parallel build: the nodes of both modules would compete for the processors. -->
        <dependency>
          <groupId>io.seatkeeper</groupId>
          <artifactId>seatkeeper-deployment-tests</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
