<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.seatkeeper</groupId>
    <artifactId>seatkeeper-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>seatkeeper-deployment-tests</artifactId>
  <name>Seatkeeper deployment-tests</name>
  <description>Tests of what is under deploy/. Apart from system-tests: the libraries that know manifests must not come into a node's class path.</description>

  <properties>
    <!-- Containers and sandboxes need their temporary directories on a disk, outside /dev. -->
    <seatkeeper.tests.integration-jvm />
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-server</artifactId>
    </dependency>
    <!-- Only so that its archives are there. -->
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-distribution</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-test-support</artifactId>
      <scope>test</scope>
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
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.bertramlabs.plugins</groupId>
      <artifactId>hcl4j</artifactId>
      <scope>test</scope>
      <!-- For what its functions fetch from elsewhere; a job file here fetches nothing. -->
      <exclusions>
        <exclusion>
          <groupId>org.apache.httpcomponents</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>commons-beanutils</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>commons-net</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-apps</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-autoscaling</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-batch</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-networking</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-policy</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>openshift-model-monitoring</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>certmanager-model</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-api</artifactId>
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
    </profile>
  </profiles>
</project>
