<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>1.2.0</version><relativePath>../pom.xml</relativePath></parent>
  <artifactId>toyctl</artifactId>
  <description>The command line (cli), the library that runs a store (cluster), and the distribution with all services.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-log</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-client</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-catalog</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-order</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-frontend</artifactId><scope>runtime</scope></dependency>
    <!-- The second engine. Its libraries are in a directory of their own, and only nodes that use this
         engine load them. -->
    <dependency><groupId>toystore</groupId><artifactId>toystore-ratis</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- Jars of an earlier build would stay on the class path. Also, a running node can continue to
           read a deleted jar, but not an overwritten one. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>default-clean</id>
            <!-- The distribution of release c94a95a4, which bin/toyctl runs if there is no other. -->
            <configuration><filesets><fileset><directory>cli/target</directory></fileset></filesets></configuration>
          </execution>
          <execution>
            <id>earlier-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.directory}/dist/lib</directory></fileset>
                <fileset><directory>${project.build.directory}/dist/ratis</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The distribution, which bin/toyctl runs. The services are runtime dependencies, so that
           the command line cannot import them. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>engine-ratis</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>provided</includeScope>
              <outputDirectory>${project.build.directory}/dist/ratis</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution-jar</id>
            <phase>package</phase>
            <goals><goal>jar</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
              <classifier>cli</classifier>
            </configuration>
          </execution>
          <execution>
            <id>fakes-for-the-tests-of-the-laboratory</id>
            <goals><goal>test-jar</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- Writes the list of all libraries of the distribution (CycloneDX) to dist/bom.json. It takes
         about 12 s of CPU time, so the quick build of bin/toyctl does it only for an archive. -->
    <profile>
      <id>sbom</id>
      <activation><property><name>!quick</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions>
              <execution>
                <id>software-bill-of-materials</id>
                <phase>package</phase>
                <goals><goal>makeBom</goal></goals>
                <configuration>
                  <projectType>application</projectType>
                  <includeTestScope>false</includeTestScope>
                  <includeBomSerialNumber>false</includeBomSerialNumber>
                  <outputFormat>json</outputFormat>
                  <outputDirectory>${project.build.directory}/dist</outputDirectory>
                  <outputName>bom</outputName>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
