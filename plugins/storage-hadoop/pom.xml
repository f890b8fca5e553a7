<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>jangada-storage-hadoop</artifactId>
  <name>Jangada Storage Hadoop</name>
  <description>Storage plugin for HDFS and other Hadoop file systems, using the jars of a Hadoop installation</description>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-storage</artifactId>
    </dependency>
    <!-- "provided": by the user's installation, in a class loader of its own. -->
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-client-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
