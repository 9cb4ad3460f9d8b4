<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>map</id>
  <formats>
    <format>tgz</format>
  </formats>
  <!-- As npm packs. -->
  <baseDirectory>package</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${project.basedir}/map</directory>
      <outputDirectory />
    </fileSet>
  </fileSets>
  <files>
    <file>
      <source>${project.basedir}/../LICENSE</source>
    </file>
  </files>
</assembly>
