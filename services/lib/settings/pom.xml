<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>toystore-settings</artifactId>
  <description>The settings of a store, and the nodes of which it consists.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-internal</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The settings files of the distribution also contain the default values, so the JAR includes these files. -->
      <resource><directory>${project.basedir}/../../../config</directory><includes><include>toystore.yaml</include><include>profiles/*.yaml</include></includes><targetPath>toystore/settings</targetPath></resource>
    </resources>
  </build>
</project>
