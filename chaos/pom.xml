<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>jangada-chaos</artifactId>
  <name>Jangada Chaos</name>
  <description>Fault injection for real clusters: a command, a JUnit extension and a multi-host test bed</description>

  <properties>
    <!-- The launcher halves the startup time, and users run it too. -->
    <test.launcher>${maven.multiModuleProjectDirectory}/bin/jangada</test.launcher>
    <!-- Starts the longest tests, those on the test bed, first. -->
    <failsafe.runOrder>reversealphabetical</failsafe.runOrder>
    <release.packages>**/*.java</release.packages>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-simulator</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
    </dependency>
    <!-- For the extension in dev.jangada.chaos.junit; its users already depend on JUnit. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <!--
    target/dist/lib is what "bin/jangada chaos" runs in a clone. It has the same jars as lib in an installation: those of
    the command, and jangada-chaos.jar with the two that it adds. That jar is written last, so its presence says that the
    rest is complete.
  -->
  <build>
    <finalName>jangada-chaos</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>dist</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>jangada-cli</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>command</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>jangada-cli</includeArtifactIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
          <archive>
            <manifest>
              <mainClass>dev.jangada.cli.JangadaCommand</mainClass>
            </manifest>
            <manifestEntries>
              <!-- The manifest of jangada-cli.jar names all other jars. -->
              <Class-Path>jangada-cli.jar jangada-simulator-${project.version}.jar byte-buddy-${byte-buddy.version}.jar</Class-Path>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
