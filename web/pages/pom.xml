<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.seatkeeper</groupId>
    <artifactId>seatkeeper-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>seatkeeper-pages</artifactId>
  <name>Seatkeeper pages</name>
  <description>The web pages of buyers and staff, their libraries, and the bundler that joins their modules.</description>

  <dependencies>
    <!-- Only the bundler needs it. -->
    <dependency>
      <groupId>com.google.javascript</groupId>
      <artifactId>closure-compiler</artifactId>
      <version>${closure-compiler.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lit</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lit-html</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lit-element</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lit__reactive-element</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lit-labs__ssr-dom-shim</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>types__trusted-types</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
    </dependency>
    <!-- Ten megabytes, of which the drawing table needs two: these are copied below. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>pdfjs-dist</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- The sample venues that the box office offers. -->
      <resource>
        <directory>../../examples</directory>
        <includes>
          <include>theatre.json</include>
          <include>club.json</include>
          <include>arena.json</include>
        </includes>
        <targetPath>page/samples</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>copy-pdf-reader</id>
            <phase>process-resources</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>pdfjs-dist</includeArtifactIds>
              <includes>META-INF/maven/**,**/${webjars.pdfjs-dist.version}/LICENSE,**/legacy/build/pdf.min.mjs,**/legacy/build/pdf.worker.min.mjs,**/wasm/*_nowasm_fallback.js,**/wasm/LICENSE_*JBIG2,**/wasm/LICENSE_*OPENJPEG</includes>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>make-bundles</id>
            <phase>${seatkeeper.phase.process-classes}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${seatkeeper.jdk.bin}java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>-classpath</argument>
                <classpath />
                <argument>io.seatkeeper.bundles.PageBundler</argument>
                <argument>${project.basedir}/src/main/resources/page</argument>
                <argument>${project.build.outputDirectory}/page/bundled</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <includes>
            <include>page/**</include>
            <include>META-INF/**</include>
          </includes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Tests that ./try runs see an edit at once: nodes go without these files when a module is newer. -->
    <profile>
      <id>try</id>
      <properties>
        <exec.skip>true</exec.skip>
      </properties>
    </profile>
  </profiles>
</project>
