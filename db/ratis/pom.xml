<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-ratis</artifactId>
  <description>The second engine of the replicated log: Apache Ratis. The only user of Ratis.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-raft</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-storage</artifactId><scope>test</scope></dependency>
    <!-- For the certificate authority. -->
    <dependency><groupId>toystore</groupId><artifactId>toystore-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>conformance</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>../../tests/support/src/conformance/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
