<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>readis</groupId>
    <artifactId>readis</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>tools-check</artifactId>
  <name>tools/check</name>
  <description>Does your own Redis work?</description>

  <dependencies>
    <dependency>
      <groupId>readis</groupId>
      <artifactId>runtime-nodes</artifactId>
    </dependency>
    <dependency>
      <groupId>readis</groupId>
      <artifactId>tools-report</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>readis</groupId>
      <artifactId>protocol</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <!-- The book's pages are the definitions of the stages. -->
      <resource>
        <directory>../../docs</directory>
        <targetPath>readis/server/check</targetPath>
        <includes>
          <include>course/codecrafters.md</include>
          <include>stages/*.md</include>
        </includes>
      </resource>
      <resource>
        <directory>starter</directory>
        <targetPath>readis/server/check/starter</targetPath>
        <includes>
          <include>Server.java</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
