<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>jangada-licenses</artifactId>
  <packaging>pom</packaging>
  <name>Jangada licenses</name>
  <description>The parent of the modules that redistribute libraries, which collects their licenses</description>

  <properties>
    <license-plugin.version>2.11.1</license-plugin.version>
    <licenses.directory>${project.build.outputDirectory}/META-INF/licenses</licenses.directory>
  </properties>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <!-- Lists the libraries, and fails if one has a license that is not named here. -->
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>license-maven-plugin</artifactId>
            <version>${license-plugin.version}</version>
            <executions>
              <execution>
                <phase>generate-resources</phase>
                <goals>
                  <goal>add-third-party</goal>
                </goals>
                <configuration>
                  <acceptPomPackaging>true</acceptPomPackaging>
                  <outputDirectory>${licenses.directory}</outputDirectory>
                  <fileTemplate>${maven.multiModuleProjectDirectory}/release/licenses/third-party.ftl</fileTemplate>
                  <excludedGroups>^dev\.jangada</excludedGroups>
                  <excludedScopes>test,provided,system</excludedScopes>
                  <sortArtifactByName>false</sortArtifactByName>
                  <failOnMissing>true</failOnMissing>
                  <failOnBlacklist>true</failOnBlacklist>
                  <includedLicenses>0BSD|Apache-2.0|BSD-2-Clause|BSD-3-Clause|EPL-1.0|EPL-2.0|ISC|MIT|MIT-0</includedLicenses>
                  <licenseMerges>
                    <licenseMerge>Apache-2.0|Apache 2|Apache 2.0|Apache License 2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, Version 2.0|The Apache Software License, version 2.0</licenseMerge>
                    <licenseMerge>BSD-2-Clause|BSD 2-Clause License</licenseMerge>
                    <licenseMerge>BSD-3-Clause|Eclipse Distribution License - v 1.0</licenseMerge>
                    <licenseMerge>EPL-1.0|The Eclipse Public License Version 1.0|Eclipse Public License - v 1.0</licenseMerge>
                    <licenseMerge>EPL-2.0|Eclipse Public License, Version 2.0|Eclipse Public License - v 2.0</licenseMerge>
                    <licenseMerge>MIT|MIT License|The MIT License</licenseMerge>
                  </licenseMerges>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>notices-of-libraries</id>
                <phase>generate-resources</phase>
                <goals>
                  <goal>unpack-dependencies</goal>
                </goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <excludeGroupIds>dev.jangada</excludeGroupIds>
                  <includes>**/*LICENSE*,**/*NOTICE*,about.html</includes>
                  <excludes>**/*.class</excludes>
                  <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                  <stripType>true</stripType>
                  <outputDirectory>${licenses.directory}/libraries</outputDirectory>
                </configuration>
              </execution>
              <!-- Many jars contain no license. The plugin above has the standard texts. -->
              <execution>
                <id>standard-licenses</id>
                <phase>generate-resources</phase>
                <goals>
                  <goal>unpack</goal>
                </goals>
                <configuration>
                  <artifactItems>
                    <artifactItem>
                      <groupId>org.codehaus.mojo</groupId>
                      <artifactId>license-maven-plugin</artifactId>
                      <version>${license-plugin.version}</version>
                      <includes>**/apache_v2/license*,**/bsd_*/license*,**/epl_v*/license*,**/mit/license*</includes>
                      <outputDirectory>${licenses.directory}/texts</outputDirectory>
                      <fileMappers>
                        <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                          <pattern>.*/([^/]+)/license.*</pattern>
                          <replacement>$1.txt</replacement>
                        </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                      </fileMappers>
                    </artifactItem>
                    <!-- DuckDB contains data from ICU. We take only the license from this jar. -->
                    <artifactItem>
                      <groupId>com.ibm.icu</groupId>
                      <artifactId>icu4j</artifactId>
                      <version>73.2</version>
                      <includes>LICENSE</includes>
                      <outputDirectory>${licenses.directory}/texts/unicode</outputDirectory>
                    </artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
