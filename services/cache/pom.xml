<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>1.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-cache</artifactId>
  <description>Both sides of the protocol that keeps product caches fresh.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-config</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-client</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node-client</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-models</artifactId><scope>test</scope></dependency>
  </dependencies>
  <properties>
    <!-- CacheProtocolTest keeps a hundred thousand states of the protocol in memory. -->
    <test.jvm>-Xms1g -Xmx1g ${computing.jvm}</test.jvm>
  </properties>
</project>
