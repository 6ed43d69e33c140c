<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.1.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-packed-distribution</artifactId>
  <description>The archive of "toyctl build --archive" inside a jar without classes, where the JUnit extension finds it.</description>
  <dependencies>
    <!-- This only orders the build. The scope keeps the store's libraries away from a shop. -->
    <dependency><groupId>toystore</groupId><artifactId>toystore-distribution</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
  </dependencies>
  <properties>
    <uses.add-ons>true</uses.add-ons>
    <publish.skip>false</publish.skip>
  </properties>
  <build>
    <resources><resource><directory>../..</directory><includes><include>LICENSE</include></includes><targetPath>META-INF</targetPath></resource></resources>
    <plugins>
      <!-- Packing takes seconds and needs npm, so a build that ends before the phase install leaves it out. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>install</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>/bin/sh</executable>
              <arguments>
                <argument>-ec</argument>
                <argument>archive=$(../../bin/toyctl build --archive); cp "$archive" "$0/toystore-distribution.tar.gz"</argument>
                <argument>${project.build.outputDirectory}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>default-jar</id><phase>none</phase></execution>
          <execution>
            <id>archive</id>
            <phase>install</phase>
            <goals><goal>jar</goal></goals>
            <configuration><archive><compress>false</compress></archive></configuration>
          </execution>
        </executions>
      </plugin>
      <!-- This entry puts the plugins above before the parent's plugins of the same phase. -->
      <plugin><artifactId>maven-source-plugin</artifactId><configuration><skipSource>true</skipSource></configuration></plugin>
    </plugins>
  </build>
</project>
