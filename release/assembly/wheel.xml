<?xml version="1.0" encoding="UTF-8"?>
<!-- The wheel, which is a zip file. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>wheel</id>
  <formats>
    <format>zip</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>target/wheel-files</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
