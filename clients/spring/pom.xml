<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>4.2.0</version><relativePath/></parent>
  <groupId>example</groupId>
  <artifactId>spring-shop</artifactId>
  <version>1</version>
  <description>A shop that sells a limited drop. docs/reference/java.md leads through it.</description>
  <properties>
    <java.version>25</java.version>
    <toystore.version>2.1.0</toystore.version>
    <!-- The repository that "mvn deploy" has filled. -->
    <toystore.repository>file://${project.basedir}/../../target/repository</toystore.repository>
  </properties>
  <repositories>
    <repository><id>company</id><url>${toystore.repository}</url></repository>
  </repositories>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-client</artifactId><version>${toystore.version}</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-junit</artifactId><version>${toystore.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
