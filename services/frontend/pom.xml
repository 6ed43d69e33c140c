<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-frontend</artifactId>
  <description>The front end: the public API, cached product queries, and forwarding of purchases to the order leader.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-internal</artifactId></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-trace</artifactId></dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <exclusions>
        <!-- The HTTP client of the JDK sends the spans. OkHttp would add the library of Kotlin. -->
        <exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-okhttp</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <properties><jar.lists.libraries>true</jar.lists.libraries></properties>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <!-- The add-ons are on the class path of the nodes, but no code of this module can import them. -->
        <configuration><archive><manifestEntries><Class-Path>toystore-sales-${project.version}.jar toystore-pages-${project.version}.jar toystore-rehearsal-${project.version}.jar</Class-Path></manifestEntries></archive></configuration>
        <executions>
          <execution>
            <id>fixtures-for-the-tests-of-add-ons</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>toystore/**/*.class</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
