<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>1.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-interleaving-tests</artifactId>
  <description>Searches for races with Fray, a scheduler for threads that shares no code with this project. Only the profile interleavings builds this module.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-raft</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-models</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.pastalab.fray</groupId>
      <artifactId>fray-core</artifactId>
      <version>${fray.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- The tests do not use the command line of Fray. -->
        <exclusion><groupId>com.github.ajalt.clikt</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- The plugin for jlink, the Java agent and the native agent; see the class FrayJdk. -->
    <dependency><groupId>org.pastalab.fray.instrumentation</groupId><artifactId>fray-instrumentation-jdk</artifactId><version>${fray.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.pastalab.fray.instrumentation</groupId><artifactId>fray-instrumentation-agent</artifactId><version>${fray.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.pastalab.fray</groupId><artifactId>fray-jvmti-linux-x8664</artifactId><version>${fray.version}</version><scope>test</scope></dependency>
  </dependencies>
</project>
