<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.jangada</groupId>
    <artifactId>jangada-licenses</artifactId>
    <version>${revision}</version>
    <relativePath>licenses/pom.xml</relativePath>
  </parent>

  <artifactId>jangada-release</artifactId>
  <packaging>pom</packaging>
  <name>Jangada release</name>
  <description>The installation of Jangada, in all of its packages</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <licenses.directory>${project.build.directory}/licenses</licenses.directory>
    <release.files>${project.build.directory}/files</release.files>
    <!-- The JDK that the runtime is made from. -->
    <release.jdk>${java.home}</release.jdk>
    <!-- The Debian plugin does not read the modes of files. -->
    <release.executables>bin/jangada,**/*.sh,docker/chaos-test,examples/course/workflows,examples/reference/expect,examples/streaming/*.py</release.executables>
    <!-- A pattern of more files for the wheel, in cli/target/dist. SQL's library would make it too large for PyPI. -->
    <release.wheelExtras>none</release.wheelExtras>
    <!-- The images need a Docker engine, and are not reproducible. -->
    <release.skipImages>true</release.skipImages>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-chaos</artifactId>
    </dependency>
    <!-- These are not part of an installation. They must be staged before this module copies the repository. -->
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-bom</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-embedded</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.jangada</groupId>
      <artifactId>jangada-testing</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>kr.motd.maven</groupId>
        <artifactId>os-maven-plugin</artifactId>
        <version>1.7.1</version>
        <executions>
          <execution>
            <phase>initialize</phase>
            <goals>
              <goal>detect</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <!-- Python writes 1.0.0-rc.1 as 1.0.0rc1. -->
          <execution>
            <id>wheel-name</id>
            <goals>
              <goal>regex-property</goal>
            </goals>
            <configuration>
              <name>release.wheel</name>
              <value>jangada_mr-${project.version}</value>
              <regex>-rc\.</regex>
              <replacement>rc</replacement>
              <failIfNoMatch>false</failIfNoMatch>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <!-- Files that must work in the source tree have the version 0.0.0 there. -->
          <execution>
            <id>stamp</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="target/stamped" encoding="UTF-8" enablemultiplemappings="true" includeEmptyDirs="false">
                  <fileset dir="..">
                    <include name="LICENSE"/>
                    <include name="NOTICE"/>
                    <include name="docker/helm/**"/>
                    <include name="docker/kubernetes/jangada.yaml"/>
                    <include name="plugins/scripts/node/*"/>
                    <include name="plugins/scripts/python/*"/>
                    <include name="plugins/scripts/python/jangada/**/*.py"/>
                    <include name="plugins/scripts/python/jangada/py.typed"/>
                    <include name="release/wheel/*/*"/>
                  </fileset>
                  <compositemapper>
                    <regexpmapper from="^(docker/.*)" to="\1"/>
                    <regexpmapper from="^(plugins/scripts|release)/(.*)" to="\2"/>
                    <regexpmapper from="^(LICENSE|NOTICE)" to="node/\1"/>
                    <regexpmapper from="^(LICENSE|NOTICE)" to="python/\1"/>
                  </compositemapper>
                  <filterchain>
                    <replaceregex pattern="(?&lt;![0-9.])0\.0\.0(?![0-9.])" replace="${project.version}" flags="g"/>
                    <!-- Kubernetes runs a Job once, so each version needs another name for it. -->
                    <replaceregex pattern="(name: jangada-upgrade-[0-9a-f]{8})$" replace="\1-${project.version}"/>
                  </filterchain>
                </copy>
                <concat destfile="target/stamped/wheel/dist-info/METADATA" append="true" binary="true">
                  <fileset file="target/stamped/python/README.md"/>
                </concat>
                <copy file="install.sh" todir="${release.files}" encoding="UTF-8">
                  <filterset>
                    <filter token="VERSION" value="${project.version}"/>
                    <filter token="REPOSITORY" value="${release.repository}"/>
                  </filterset>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>runtime</id>
            <phase>compile</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <loadfile property="release.modules" srcfile="../docker/java-modules.txt">
                  <filterchain>
                    <striplinecomments>
                      <comment value="#"/>
                    </striplinecomments>
                    <striplinebreaks/>
                  </filterchain>
                </loadfile>
                <exec executable="${release.jdk}/bin/jlink" failonerror="true">
                  <arg line="--add-modules ${release.modules} --no-header-files --no-man-pages --output target/runtime"/>
                </exec>
                <!-- Debian's JDK keeps its trusted certificates outside its modules. -->
                <delete file="target/runtime/lib/security/cacerts"/>
                <copy file="${release.jdk}/lib/security/cacerts" todir="target/runtime/lib/security"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>name-wheel</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <move file="target/wheel.zip" tofile="${release.files}/${release.wheel}-py3-none-any.whl"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <phase>prepare-package</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
            <configuration>
              <projectType>application</projectType>
              <outputFormat>json</outputFormat>
              <outputDirectory>${release.files}</outputDirectory>
              <outputName>jangada-${project.version}.cdx</outputName>
              <includeProvidedScope>false</includeProvidedScope>
              <skipNotDeployed>false</skipNotDeployed>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <configuration>
          <attach>false</attach>
          <appendAssemblyId>false</appendAssemblyId>
          <tarLongFileMode>gnu</tarLongFileMode>
          <outputDirectory>${release.files}</outputDirectory>
          <!-- The archives must not depend on who builds them. -->
          <overrideUid>0</overrideUid>
          <overrideGid>0</overrideGid>
          <overrideUserName>root</overrideUserName>
          <overrideGroupName>root</overrideGroupName>
        </configuration>
        <executions>
          <execution>
            <id>installation</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/installation.xml</descriptors>
              <finalName>installation</finalName>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>wheel-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/wheel-files.xml</descriptors>
              <finalName>wheel-files</finalName>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>wheel</id>
            <phase>post-integration-test</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/wheel.xml</descriptors>
              <finalName>wheel</finalName>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>maven</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/maven.xml</descriptors>
              <finalName>maven</finalName>
            </configuration>
          </execution>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/archive.xml</descriptors>
              <finalName>jangada-${project.version}</finalName>
            </configuration>
          </execution>
          <execution>
            <id>archive-with-runtime</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/archive-with-runtime.xml</descriptors>
              <finalName>jangada-${project.version}-${os.detected.classifier}</finalName>
            </configuration>
          </execution>
          <execution>
            <id>sql</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/sql.xml</descriptors>
              <finalName>jangada-sql-${project.version}-${os.detected.name}</finalName>
            </configuration>
          </execution>
          <execution>
            <id>npm</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/npm.xml</descriptors>
              <finalName>jangada-mr-${project.version}</finalName>
            </configuration>
          </execution>
          <execution>
            <id>chart</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>assembly/chart.xml</descriptors>
              <finalName>jangada-chart-${project.version}</finalName>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>wheel</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <commandlineArgs>wheel/PrepareWheel.java target/wheel-files/${release.wheel}.dist-info</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>image</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${release.skipImages}</skip>
              <executable>${project.build.directory}/installation/docker/build.sh</executable>
            </configuration>
          </execution>
          <execution>
            <id>image-for-scripts</id>
            <phase>verify</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${release.skipImages}</skip>
              <executable>${project.build.directory}/installation/docker/build.sh</executable>
              <commandlineArgs>--scripts</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.15</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <skipPOMs>false</skipPOMs>
              <attach>false</attach>
              <deb>${release.files}/jangada_${project.version}_all.deb</deb>
              <controlDir>${project.basedir}/debian/DEBIAN</controlDir>
              <dataSet>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/installation</src>
                  <excludes>${release.executables}</excludes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/jangada</prefix>
                  </mapper>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/installation</src>
                  <includes>${release.executables}</includes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/jangada</prefix>
                    <filemode>755</filemode>
                  </mapper>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.basedir}/debian</src>
                  <includes>*.service</includes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/lib/systemd/system</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/../LICENSE</src>
                  <dst>/usr/share/doc/jangada/copyright</dst>
                </data>
                <data>
                  <type>template</type>
                  <paths>etc/jangada</paths>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/jangada</linkName>
                  <linkTarget>../share/jangada/bin/jangada</linkTarget>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>net.nicoulaj.maven.plugins</groupId>
        <artifactId>checksum-maven-plugin</artifactId>
        <version>1.11</version>
        <executions>
          <execution>
            <phase>verify</phase>
            <goals>
              <goal>files</goal>
            </goals>
            <configuration>
              <algorithms>SHA-256</algorithms>
              <individualFiles>false</individualFiles>
              <csvSummary>false</csvSummary>
              <shasumSummary>true</shasumSummary>
              <shasumSummaryFile>files/SHA256SUMS</shasumSummaryFile>
              <quiet>true</quiet>
              <fileSets>
                <fileSet>
                  <directory>${release.files}</directory>
                  <includes>
                    <include>install.sh</include>
                    <include>jangada*</include>
                  </includes>
                </fileSet>
              </fileSets>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
