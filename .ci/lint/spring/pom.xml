<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>toystore-spring-lint</artifactId>
  <description>Lets "mvn -Plint" check clients/spring, whose own POM is that of an ordinary shop.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-junit</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId><version>${spring-boot.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><version>${spring-boot.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><version>${spring-boot.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><version>${spring-boot.version}</version><scope>test</scope></dependency>
  </dependencies>
  <properties>
    <spring-boot.version>4.2.0</spring-boot.version>
    <!-- Nothing of this module ships, so its libraries need not agree. -->
    <enforcer.skip>true</enforcer.skip>
  </properties>
  <build>
    <sourceDirectory>../../../clients/spring/src/main/java</sourceDirectory>
    <testSourceDirectory>../../../clients/spring/src/test/java</testSourceDirectory>
  </build>
</project>
