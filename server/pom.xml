<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.seatkeeper</groupId>
    <artifactId>seatkeeper-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>seatkeeper-server</artifactId>
  <name>Seatkeeper server</name>
  <description>The program: its commands, in one jar with its libraries beside it.</description>

  <properties>
    <seatkeeper.tests.at-once>6</seatkeeper.tests.at-once>
    <skipTests>false</skipTests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.seatkeeper</groupId>
      <artifactId>seatkeeper-testbed</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>jul-to-slf4j</artifactId>
    </dependency>
  </dependencies>

  <build>
    <finalName>seatkeeper-server</finalName>
    <plugins>
      <!-- The distribution: target/seatkeeper-server.jar and, beside it, lib/ with everything it needs. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.seatkeeper.server.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-libraries</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- ./seatkeeper compares the sources with this file to know whether to build again. -->
          <execution>
            <id>note-when-packaged</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <touch file="${project.build.directory}/packaged" />
              </target>
            </configuration>
          </execution>
          <!-- The system tests start the program a hundred times: the script has the JDK keep what a start needs. -->
          <execution>
            <id>prepare-fast-starts</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${skipTests}</skip>
              <target>
                <exec executable="${project.basedir}/../seatkeeper" osfamily="unix">
                  <arg value="prepare" />
                </exec>
              </target>
            </configuration>
          </execution>
          <!-- What every installation starts its JVM with: java @jvm.options -jar seatkeeper-server.jar. -->
          <execution>
            <id>write-jvm-options</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <echo encoding="UTF-8" file="${project.build.directory}/jvm.options" message="${seatkeeper.jvm.options}${line.separator}" />
                <copy file="${project.basedir}/src/main/jvm/jvm.defaults" todir="${project.build.directory}" overwrite="true" />
              </target>
            </configuration>
          </execution>
        </executions>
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
          <artifactId>seatkeeper-ticketing</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.seatkeeper</groupId>
          <artifactId>seatkeeper-test-support</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
