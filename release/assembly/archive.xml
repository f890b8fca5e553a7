<?xml version="1.0" encoding="UTF-8"?>
<!-- The archive for machines that have a JDK. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
    <format>zip</format>
  </formats>
  <baseDirectory>jangada-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>target/installation</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
