<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>toystore-client</artifactId>
  <description>The client of the public API, for programs that use a store.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
  </dependencies>
  <properties>
    <publish.skip>false</publish.skip>
  </properties>
  <profiles>
    <!-- With this dependency, the install for a shop would compile the test support too. -->
    <profile>
      <id>tests</id>
      <activation><property><name>!quick</name></property></activation>
      <dependencies>
        <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
