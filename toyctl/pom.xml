<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../pom.xml</relativePath></parent>
  <artifactId>toyctl</artifactId>
  <description>The core of toyctl: its commands (cli), and the library that runs a store (cluster).</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-runtime</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-productfile</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-client</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-internal</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>no-web-server</id>
            <goals><goal>enforce</goal></goals>
            <configuration><rules><bannedDependencies>
              <message>toyctl needs no web server. What it shares with nodes belongs in services/lib/runtime.</message>
              <excludes><exclude>toystore:toystore-node</exclude><exclude>io.helidon.*</exclude></excludes>
            </bannedDependencies></rules></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fakes-for-the-tests-of-add-ons</id>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
