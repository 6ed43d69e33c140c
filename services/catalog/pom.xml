<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-catalog</artifactId>
  <description>The catalog service: products, holds on stock, and restocking.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-replica</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-productfile</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-internal</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-storage</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-raft</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <properties><jar.lists.libraries>true</jar.lists.libraries></properties>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The products that a first start imports if the option catalog names no other file. -->
      <resource><directory>${project.basedir}/../../config</directory><includes><include>catalog.csv</include></includes><targetPath>toystore/catalog</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>inventory-for-the-models</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>**/MapInventory.class</include></includes></configuration>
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
