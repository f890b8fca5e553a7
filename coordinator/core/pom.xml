<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>jangada-core</artifactId>
  <name>Jangada Core</name>
  <description>The masters' deterministic state machine and scheduling policies</description>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-common</artifactId>
    </dependency>
  </dependencies>

  <profiles>
    <!-- mvn -Ppit test -pl coordinator/core -am: mutates the bytecode of the policies, or of pit.classes, and runs
         pit.tests; see docs/internals/verification.md. -->
    <profile>
      <id>pit</id>
      <properties>
        <pit.classes>dev.jangada.core.policy.*</pit.classes>
        <pit.tests>dev.jangada.core.policy.*</pit.tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5.version}</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetClasses>
                <param>${pit.classes}</param>
              </targetClasses>
              <targetTests>
                <param>${pit.tests}</param>
              </targetTests>
              <!-- Limits the random test to a few runs per mutation. -->
              <jvmArgs>
                <value>-Dsim.runs=5</value>
              </jvmArgs>
              <outputFormats>
                <param>HTML</param>
                <param>CSV</param>
              </outputFormats>
              <timestampedReports>false</timestampedReports>
            </configuration>
            <executions>
              <execution>
                <phase>test</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
