<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>readis</groupId>
    <artifactId>readis</artifactId>
    <version>0.1.0</version>
  </parent>
  <!-- What other projects depend on. Maven Central gives this namespace to the account "readis" of GitHub: whoever publishes
       from another account changes it here, in the modules beside this file, and in the address below. -->
  <groupId>io.github.readis</groupId>
  <artifactId>readis-testing-parent</artifactId>
  <packaging>pom</packaging>
  <name>Readis for tests</name>
  <description>Redis in the tests of Java projects.</description>
  <url>https://github.com/readis/readis</url>
  <licenses>
    <license>
      <name>MIT</name>
      <url>https://opensource.org/license/mit</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The authors of Readis</name>
    </developer>
  </developers>
  <scm child.scm.url.inherit.append.path="false">
    <url>https://github.com/readis/readis</url>
  </scm>

  <properties>
    <!-- Users' projects may run an older Java: docs/decisions/0005-java-of-tests.md. -->
    <maven.compiler.release>21</maven.compiler.release>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <modules>
    <module>core</module>
    <module>junit</module>
    <module>spring-boot</module>
    <module>bom</module>
  </modules>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <executions>
            <execution>
              <id>share-the-tests</id>
              <phase>none</phase>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- A published pom is self-contained: it has no parent and no build-only settings. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.7.3</version>
        <configuration>
          <flattenMode>ossrh</flattenMode>
          <outputDirectory>${project.build.directory}</outputDirectory>
        </configuration>
        <executions>
          <execution>
            <id>write-a-pom-without-parent</id>
            <phase>process-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- mvn -Prelease: sources and documentation beside each jar, as Maven Central wants them. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.3.1</version>
            <executions>
              <execution>
                <id>pack-the-sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>none</doclint>
              <quiet>true</quiet>
              <show>public</show>
            </configuration>
            <executions>
              <execution>
                <id>pack-the-documentation</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
