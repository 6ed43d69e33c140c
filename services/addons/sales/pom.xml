<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../../pom.xml</relativePath></parent>
  <artifactId>toystore-sales</artifactId>
  <description>Add-on: checkouts, queues, tickets, call-offs, reports and the feed, with one side for the order service and one for the front end.</description>
  <dependencies>
    <!-- A node has only one of these two, and loads only that side. -->
    <dependency><groupId>toystore</groupId><artifactId>toystore-order</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-frontend</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <properties><uses.add-ons>true</uses.add-ons><test.jvm>-Xmx512m ${computing.jvm}</test.jvm></properties>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>journal-for-the-models</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>**/MemoryJournal.class</include></includes></configuration>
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
        <dependency><groupId>toystore</groupId><artifactId>toystore-order</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>toystore</groupId><artifactId>toystore-frontend</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <!-- FeedRoutesTest reads the feed as a stream. -->
        <dependency><groupId>toystore</groupId><artifactId>toystore-pages</artifactId><scope>test</scope></dependency>
        <dependency><groupId>toystore</groupId><artifactId>toystore-pages</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
