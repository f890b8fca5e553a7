<?xml version="1.0" encoding="UTF-8"?>
<!-- DuckDB's native libraries, which are unpacked into an installation that runs SQL. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>sql</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <includeBaseDirectory>false</includeBaseDirectory>
  <fileSets>
    <fileSet>
      <directory>../cli/target/dist</directory>
      <outputDirectory></outputDirectory>
      <includes>
        <include>lib/libduckdb_java.*</include>
      </includes>
    </fileSet>
  </fileSets>
</assembly>
