<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-order</artifactId>
  <description>The order service: purchases, the replicated order log, and the resolution of doubtful holds.</description>
  <properties>
    <jar.lists.libraries>true</jar.lists.libraries>
    <!-- PurchaseProtocolTest keeps many states of the protocol in memory. -->
    <test.jvm>-Xmx512m ${computing.jvm}</test.jvm>
  </properties>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-replica</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-internal</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-storage</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-raft</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <!-- The add-ons are on the class path of the nodes, but no code of this module can import them. -->
        <configuration><archive><manifestEntries><Class-Path>toystore-sales-${project.version}.jar</Class-Path></manifestEntries></archive></configuration>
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
  <profiles>
    <!-- The quick build makes no jars of tests. -->
    <profile>
      <id>with-tests</id>
      <activation><property><name>!quick</name></property></activation>
      <dependencies>
        <dependency><groupId>toystore</groupId><artifactId>toystore-raft</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
