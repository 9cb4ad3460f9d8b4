<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.seatkeeper</groupId>
    <artifactId>seatkeeper-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>seatkeeper-checks</artifactId>
  <packaging>pom</packaging>

  <name>Seatkeeper checks</name>
  <description>Checks the format of every module's Java sources. No module depends on this one, so none waits for it.</description>

  <build>
    <plugins>
      <!-- google-java-format must itself run on JDK 25, so it runs in the toolchain's java: once, over every module's sources. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>list-sources</id>
            <phase>process-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${format.skip}</skip>
              <target>
                <mkdir dir="${project.build.directory}" />
                <pathconvert pathsep="${line.separator}" property="format.sources">
                  <fileset dir="${project.basedir}/.." includes="${format.files}" />
                </pathconvert>
                <echo encoding="UTF-8" file="${project.build.directory}/format-sources.txt" message="${format.sources}" />
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>com.google.googlejavaformat</groupId>
            <artifactId>google-java-format</artifactId>
            <version>${google-java-format.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>check-format-or-run-the-format-script</id>
            <phase>process-sources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${format.skip}</skip>
              <executable>${seatkeeper.jdk.bin}java</executable>
              <includeProjectDependencies>false</includeProjectDependencies>
              <includePluginDependencies>true</includePluginDependencies>
              <arguments>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Xmn200m</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</argument>
                <argument>--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</argument>
                <argument>-classpath</argument>
                <classpath />
                <argument>com.google.googlejavaformat.java.Main</argument>
                <argument>${format.mode}</argument>
                <argument>${format.exit}</argument>
                <argument>@${project.build.directory}/format-sources.txt</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>beside-node</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <dependencies>
        <!-- Only for the order of a parallel build: the check runs while node is compiled, which leaves a processor free. -->
        <dependency>
          <groupId>io.seatkeeper</groupId>
          <artifactId>seatkeeper-replication</artifactId>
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
    <!-- Turns the profile above off: ./format builds no other module. -->
    <profile>
      <id>format</id>
    </profile>
  </profiles>
</project>
