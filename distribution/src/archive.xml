<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats>
    <format>dir</format>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>seatkeeper-${project.version}</baseDirectory>

  <files>
    <file>
      <source>../server/target/seatkeeper-server.jar</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>../server/target/jvm.options</source>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>../deploy/bin/seatkeeper</source>
      <outputDirectory>bin</outputDirectory>
      <fileMode>0755</fileMode>
    </file>
  </files>

  <fileSets>
    <fileSet>
      <directory>../server/target/lib</directory>
      <outputDirectory>lib</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <!-- The manual and what it speaks of, in the places that it links to; without its pictures, which are larger than the program. -->
    <fileSet>
      <directory>..</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>README.md</include>
        <include>CHANGELOG.md</include>
        <include>LICENSE</include>
        <include>docs/**/*.md</include>
        <include>examples/**</include>
        <include>deploy/systemd/**</include>
        <include>deploy/haproxy/**</include>
        <include>deploy/k6/**</include>
        <include>deploy/monitoring/**</include>
      </includes>
      <excludes>
        <exclude>**/node_modules/**</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
