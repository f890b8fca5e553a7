<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>jangada-api</artifactId>
  <name>Jangada API</name>
  <description>The API that jobs are compiled against</description>

  <properties>
    <maven.compiler.release>${hadoop.java.release}</maven.compiler.release>
    <!-- Nearly all other modules wait for the tests of this module. -->
    <forkCount>2</forkCount>
    <release.packages>**/*.java</release.packages>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <!-- Every build checks the Javadoc of the public API, including missing tags. -->
              <compilerArgs combine.children="append">
                <arg>-Xdoclint:all/protected</arg>
                <arg>-Xdoclint/package:-dev.jangada.api.internal,-dev.jangada.api.internal.*</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- mvn -pl api javadoc:javadoc writes target/reports/apidocs. -->
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <version>${javadoc-plugin.version}</version>
        <configuration>
          <doctitle>Jangada API</doctitle>
          <windowtitle>Jangada API</windowtitle>
          <doclint>all</doclint>
          <failOnWarnings>true</failOnWarnings>
          <excludePackageNames>dev.jangada.api.internal,dev.jangada.api.internal.*</excludePackageNames>
          <!-- The javadoc tool links to the JDK by itself, without network access. -->
          <detectJavaApiLink>false</detectJavaApiLink>
          <detectOfflineLinks>false</detectOfflineLinks>
          <nodeprecatedlist>true</nodeprecatedlist>
          <nohelp>true</nohelp>
          <notimestamp>true</notimestamp>
          <notree>true</notree>
          <use>false</use>
          <quiet>true</quiet>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
