<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>toystore-replica</artifactId>
  <description>A member of a replicated group: its start, catch-up and repair.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-storage</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
