<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!-- Applications use dev.jangada:jangada-embedded, which release/embedded builds from this module. -->
  <groupId>dev.jangada.internal</groupId>
  <artifactId>jangada-embedded</artifactId>
  <name>Jangada Embedded</name>
  <description>A single-node cluster that runs inside the application's JVM</description>

  <dependencies>
    <dependency>
      <groupId>dev.jangada.internal</groupId>
      <artifactId>jangada-client</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-raft-master</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-console</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-worker</artifactId>
    </dependency>
    <!-- The built-in jobs. -->
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-examples</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>
</project>
