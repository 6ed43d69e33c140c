<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-junit</artifactId>
  <description>A JUnit extension that gives the tests of a shop a real store.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-client</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-packed-distribution</artifactId><version>${project.version}</version><scope>runtime</scope></dependency>
  </dependencies>
  <properties>
    <publish.skip>false</publish.skip>
  </properties>
</project>
