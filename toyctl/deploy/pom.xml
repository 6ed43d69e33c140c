<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-deploy</artifactId>
  <description>The add-on of toyctl for servers and hosts: services, certificates, members, upgrades and monitoring.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toyctl</artifactId></dependency>
    <!-- A service makes backups, and a recovery shares its steps with heal. -->
    <dependency><groupId>toystore</groupId><artifactId>toystore-backup</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <properties><uses.add-ons>true</uses.add-ons></properties>
  <profiles>
    <!-- The quick build makes no jars of tests. -->
    <profile>
      <id>with-tests</id>
      <activation><property><name>!quick</name></property></activation>
      <dependencies>
        <dependency><groupId>toystore</groupId><artifactId>toyctl</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>toystore</groupId><artifactId>toystore-backup</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <!-- A test of expired certificates also runs the commands for products. -->
        <dependency><groupId>toystore</groupId><artifactId>toystore-sell</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
