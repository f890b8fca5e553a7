<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada-licenses</artifactId>
    <version>${revision}</version>
    <relativePath>../licenses/pom.xml</relativePath>
  </parent>

  <artifactId>jangada-embedded</artifactId>
  <name>Jangada Embedded (published)</name>
  <description>A single-node cluster that runs inside the application's JVM, with its libraries relocated</description>

  <properties>
    <release.sources>${project.basedir}/../../plugins/embedded/src/main/java</release.sources>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.jangada.internal</groupId>
      <artifactId>jangada-embedded</artifactId>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>dev.jangada</groupId>
          <artifactId>jangada-examples</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- JNI binds a native library to the names of its classes, so ZstdLibrary loads this jar as it is. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>zstd-jni</includeArtifactIds>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <outputDirectory>${project.build.outputDirectory}/dev/jangada/engine/zstd</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise the classes of the previous build would be shaded again, and hide the new ones. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <artifactSet>
                <excludes combine.children="append">
                  <exclude>com.github.luben:zstd-jni</exclude>
                  <!-- The published client contains these. -->
                  <exclude>dev.jangada:jangada-client</exclude>
                  <exclude>dev.jangada.internal:jangada-client</exclude>
                  <exclude>dev.jangada:jangada-common</exclude>
                  <exclude>dev.jangada:jangada-usercode</exclude>
                  <exclude>dev.jangada:jangada-data</exclude>
                  <exclude>dev.jangada:jangada-formats</exclude>
                  <exclude>dev.jangada:jangada-pipe</exclude>
                  <exclude>dev.jangada:jangada-planner</exclude>
                  <exclude>dev.jangada:jangada-protocol</exclude>
                  <exclude>dev.jangada:jangada-security</exclude>
                  <exclude>dev.jangada:jangada-storage</exclude>
                  <exclude>com.fasterxml.jackson.core:jackson-core</exclude>
                  <exclude>com.google.*:*</exclude>
                  <exclude>io.grpc:*</exclude>
                  <exclude>io.netty:*</exclude>
                  <exclude>io.perfmark:*</exclude>
                  <exclude>org.ow2.asm:*</exclude>
                </excludes>
              </artifactSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
