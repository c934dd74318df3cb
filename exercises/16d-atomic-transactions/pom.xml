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
  <artifactId>exercise-16d</artifactId>
  <name>Exercise 16d</name>

  <properties>
    <warnings.are>-Xlint:none</warnings.are>
    <!-- Timeout in seconds, to stop infinite loops. -->
    <surefire.timeout>300</surefire.timeout>
  </properties>

  <dependencies>
    <dependency>
      <groupId>readis</groupId>
      <artifactId>kit</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
