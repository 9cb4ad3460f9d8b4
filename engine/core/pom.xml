<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.seatkeeper</groupId>
    <artifactId>seatkeeper-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>seatkeeper-core</artifactId>
  <name>Seatkeeper core</name>
  <description>The deterministic engine: commands in, outcomes and changes out.</description>

  <properties>
    <seatkeeper.tests.jvm>${seatkeeper.tests.cpu-bound-jvm}</seatkeeper.tests.jvm>

    <!-- How many lines and branches of a hundred core's own tests must reach. -->
    <seatkeeper.coverage.lines>97</seatkeeper.coverage.lines>
    <seatkeeper.coverage.branches>89</seatkeeper.coverage.branches>
    <!-- JaCoCo's agent for the tests' JVM, once JaCoCo has said where it is. -->
    <seatkeeper.coverage.agent />
    <skipTests>false</skipTests>
    <seatkeeper.coverage.skip>${skipTests}</seatkeeper.coverage.skip>

    <!-- What -Pmutation mutates, with how many threads, and how many of a hundred mutants must be killed. -->
    <seatkeeper.mutation.classes>io.seatkeeper.core.engine.*,io.seatkeeper.core.state.*</seatkeeper.mutation.classes>
    <seatkeeper.mutation.threads>2</seatkeeper.mutation.threads>
    <seatkeeper.mutation.least>85</seatkeeper.mutation.least>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <protoc>${protobuf.version}</protoc>
          <failOnMissingSources>false</failOnMissingSources>
          <failOnMissingTargets>false</failOnMissingTargets>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{seatkeeper.coverage.agent} ${seatkeeper.jvm.options} ${seatkeeper.tests.jvm} ${seatkeeper.tests.region} -XX:+EnableDynamicAgentLoading -Djava.awt.headless=true</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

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
    <!-- Every build that runs tests. The launcher's builds run none and need nothing of this. -->
    <profile>
      <id>coverage</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <configuration>
              <propertyName>seatkeeper.coverage.agent</propertyName>
              <append>false</append>
              <formats>HTML,CSV</formats>
              <!-- The agent would also instrument every library. -->
              <includes>
                <include>io/seatkeeper/core/**</include>
              </includes>
              <!-- The protobuf compiler's work. -->
              <excludes>
                <exclude>io/seatkeeper/core/codec/wire/**</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
              <execution>
                <id>report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>say-the-coverage</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${seatkeeper.coverage.skip}</skip>
                  <executable>${seatkeeper.jdk.bin}java</executable>
                  <arguments>
                    <argument>-XX:+UseSerialGC</argument>
                    <argument>-XX:TieredStopAtLevel=1</argument>
                    <argument>${project.basedir}/src/coverage/Coverage.java</argument>
                    <argument>core</argument>
                    <argument>${project.reporting.outputDirectory}/jacoco/jacoco.csv</argument>
                    <argument>${seatkeeper.coverage.lines}</argument>
                    <argument>${seatkeeper.coverage.branches}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- mvn -Dtest=Name verify: what a few tests reach says nothing. -->
    <profile>
      <id>named</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <seatkeeper.coverage.skip>true</seatkeeper.coverage.skip>
      </properties>
    </profile>
    <profile>
      <id>after-package</id>
      <properties>
        <seatkeeper.coverage.skip>true</seatkeeper.coverage.skip>
      </properties>
    </profile>
    <profile>
      <id>long-only</id>
      <properties>
        <seatkeeper.coverage.skip>true</seatkeeper.coverage.skip>
      </properties>
    </profile>
    <!-- mvn -Pmutation -pl engine/core -am verify: how many small faults in the engine and its state core's own tests notice (docs/internals/testing.md). -->
    <profile>
      <id>mutation</id>
      <build>
        <plugins>
          <!-- PIT's own command, because its Maven plugin starts Maven's JDK instead of the one that the toolchain found. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-command-line</artifactId>
                <version>1.31.0</version>
              </dependency>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>1.2.3</version>
              </dependency>
              <dependency>
                <groupId>org.junit.platform</groupId>
                <artifactId>junit-platform-launcher</artifactId>
                <version>${junit.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>mutate-the-engine-and-its-state</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${seatkeeper.jdk.bin}java</executable>
                  <classpathScope>test</classpathScope>
                  <includePluginDependencies>true</includePluginDependencies>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath />
                    <argument>org.pitest.mutationtest.commandline.MutationCoverageReport</argument>
                    <argument>--targetClasses=${seatkeeper.mutation.classes}</argument>
                    <!-- The tests of the same packages: quick ones, a mutant each. -->
                    <argument>--targetTests=io.seatkeeper.core.engine.*,io.seatkeeper.core.state.*</argument>
                    <argument>--mutableCodePaths=${project.build.outputDirectory}</argument>
                    <argument>--sourceDirs=${project.basedir}/src/main/java</argument>
                    <argument>--reportDir=${project.build.directory}/pit-reports</argument>
                    <argument>--timestampedReports=false</argument>
                    <argument>--outputFormats=HTML,CSV</argument>
                    <argument>--threads=${seatkeeper.mutation.threads}</argument>
                    <argument>--mutationThreshold=${seatkeeper.mutation.least}</argument>
                    <argument>--timeoutConst=2500</argument>
                    <!-- Tests of milliseconds, in JVMs that live for seconds: the quick compiler is enough. -->
                    <argument>--jvmArgs=--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED,-XX:TieredStopAtLevel=1,-XX:+UseSerialGC</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
