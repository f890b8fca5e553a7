<?xml version="1.0" encoding="UTF-8"?>
<!-- The Maven repository, without the files that Maven Central does not take. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>maven</id>
  <formats>
    <format>dir</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>${release.staging}</directory>
      <outputDirectory>.</outputDirectory>
      <excludes>
        <exclude>**/maven-metadata.xml*</exclude>
        <exclude>**/*-tests.jar*</exclude>
        <exclude>**/jangada-bom-*.jar*</exclude>
        <exclude>dev/jangada/jangada/**</exclude>
        <exclude>dev/jangada/jangada-licenses/**</exclude>
      </excludes>
    </fileSet>
  </fileSets>
</assembly>
