<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>toystore-node</artifactId>
  <description>The process of a node: HTTP, overload control, calls between nodes, and both sides of the cache protocol.</description>
  <properties>
    <!-- CacheProtocolTest keeps a hundred thousand states of the protocol in memory.
         BatcherInterleavingTest runs virtual threads on a scheduler of its own. -->
    <test.jvm>-Xms1g -Xmx1g ${computing.jvm} --add-opens java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false</test.jvm>
  </properties>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-runtime</artifactId></dependency>
    <!-- Only the front end needs Conscrypt. -->
    <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.helidon.webserver</groupId><artifactId>helidon-webserver</artifactId></dependency>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId>
      <exclusions>
        <!-- 2 MB for metrics in Protocol Buffers. Prometheus also reads the text formats. -->
        <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-client</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
