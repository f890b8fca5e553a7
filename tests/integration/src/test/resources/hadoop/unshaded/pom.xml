<?xml version="1.0" encoding="UTF-8"?>
<!-- Lists the unshaded jars of a Hadoop installation. It is not a module: HadoopConfigurationIT resolves it in the long form of its suite. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.jangada</groupId>
  <artifactId>unshaded-hadoop</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <dependencies>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-common</artifactId>
      <version>3.4.2</version>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId>
      <artifactId>hadoop-mapreduce-client-jobclient</artifactId>
      <version>3.4.2</version>
    </dependency>
  </dependencies>
</project>
