<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>1.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-benchmarks</artifactId>
  <description>JMH benchmarks of the performance-critical classes. Each benchmark is in the package of the class that it measures, because most of these classes are not public.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-order</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-cache</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-config</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-storage</artifactId></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
          <!-- The code that JMH generates violates these lint rules. -->
          <compilerArgs combine.children="append">
            <arg>-Xlint:-rawtypes,-unchecked,-cast,-static,-this-escape</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>jmh</id>
      <properties><jmh.options>-rf text</jmh.options></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>run</id>
                <phase>verify</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>java</executable>
                  <commandlineArgs>-XX:+UseSerialGC --sun-misc-unsafe-memory-access=allow -cp %classpath org.openjdk.jmh.Main ${jmh.options}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
