<?xml version="1.0" encoding="UTF-8"?>
<!--
  Explores the schedules of threads with Fray. This is not a module, because Fray first links an instrumented JDK, and
  has native code for only some platforms. Build the project, and then run: mvn -f tests/threads test
-->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.jangada</groupId>
  <artifactId>jangada-threads</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <fray.version>0.9.2</fray.version>
    <!-- The JDK to instrument. It must have the directory jmods. Without this setting, Fray downloads one. -->
    <fray.jdk>${java.home}</fray.jdk>
  </properties>

  <dependencies>
    <!-- Its manifest names all other jars of the command. -->
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-cli</artifactId>
      <version>1</version>
      <scope>system</scope>
      <systemPath>${project.basedir}/../../cli/target/dist/lib/jangada-cli.jar</systemPath>
    </dependency>
    <dependency>
      <groupId>org.pastalab.fray</groupId>
      <artifactId>fray-junit</artifactId>
      <version>${fray.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>6.1.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>${project.basedir}</testSourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.pastalab.fray.maven</groupId>
        <artifactId>fray-plugins-maven</artifactId>
        <version>${fray.version}</version>
        <configuration>
          <originalJdkPath>${fray.jdk}</originalJdkPath>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>prepare-fray</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
    </plugins>
  </build>
</project>
