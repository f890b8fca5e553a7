<?xml version="1.0" encoding="UTF-8"?>
<!-- The archive with a Java runtime for the platform that builds it. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>${os.detected.classifier}</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>jangada-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>target/installation</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
    <fileSet>
      <directory>target/runtime</directory>
      <outputDirectory>runtime</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
