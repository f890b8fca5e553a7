<?xml version="1.0" encoding="UTF-8"?>
<!-- The npm package, laid out as "npm pack" does. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>npm</id>
  <formats>
    <format>tgz</format>
  </formats>
  <baseDirectory>package</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>target/stamped/node</directory>
      <outputDirectory>.</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
