<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>jangada-bom</artifactId>
  <packaging>pom</packaging>
  <name>Jangada BOM</name>
  <description>The versions of the Jangada artifacts that applications use</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-chaos</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-examples</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-sql</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-exec</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-storage-hadoop</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-storage-s3</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-tables</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.jangada</groupId>
        <artifactId>jangada-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements>
            <!-- Without the versions of our libraries, which would override those of the application. -->
            <dependencyManagement>interpolate</dependencyManagement>
            <dependencies>remove</dependencies>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
