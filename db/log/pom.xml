<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-log</artifactId>
  <description>What a service sees of a replicated log, without an engine or a database. Also framing, certificates and encrypted connections.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
