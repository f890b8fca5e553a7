<?xml version="1.0" encoding="UTF-8"?>
<!-- The Helm chart, laid out as "helm package" does. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>chart</id>
  <formats>
    <format>tgz</format>
  </formats>
  <baseDirectory>jangada</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>target/stamped/docker/helm</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
