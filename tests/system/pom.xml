<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>toystore</groupId><artifactId>toystore</artifactId><version>2.0.0</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>toystore-system-tests</artifactId>
  <description>Tests with real processes that are killed, paused, restarted and compared. Also the rules that all modules must follow.</description>
  <dependencies>
    <dependency><groupId>toystore</groupId><artifactId>toystore-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-protocol</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toyctl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-deploy</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-lab</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-distribution</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-catalog</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-order</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-frontend</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-pages</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-sales</artifactId><scope>test</scope></dependency>
    <dependency><groupId>toystore</groupId><artifactId>toystore-test-support</artifactId><scope>test</scope></dependency>
    <!-- LogMoveTest needs both engines. In services/lib/replica, it would make that module wait for their tests. -->
    <dependency><groupId>toystore</groupId><artifactId>toystore-ratis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <properties>
    <uses.add-ons>true</uses.add-ons>
    <skipTests>false</skipTests>
    <!-- The formatter uses internal classes of javac. -->
    <test.jvm>-Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED --add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</test.jvm>
  </properties>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>jmh</id>
            <goals><goal>add-test-source</goal></goals>
            <configuration><sources><source>src/jmh/java</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><configuration>
        <!-- The nodes live for seconds only. Without the slower one of the two compilers, they need a fifth less CPU time. -->
        <environmentVariables><TOYSTORE_JVM_COMMON>-XX:TieredStopAtLevel=1 ${unverified.jvm}</TOYSTORE_JVM_COMMON></environmentVariables>
      </configuration></plugin>
      <!-- Creates the AOT caches of the distribution, which are valid only for its jars and this JDK. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>start-up-caches</id>
            <phase>process-test-classes</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${train.skip}</skip>
              <executable>${java.command}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-Dtoyctl.home=${maven.multiModuleProjectDirectory}</argument>
                <argument>-cp</argument>
                <argument>${maven.multiModuleProjectDirectory}/toyctl/target/dist/lib/*</argument>
                <argument>toystore.toyctl.cli.ToyctlMain</argument>
                <argument>-q</argument>
                <argument>train</argument>
                <argument>--short=${train.short}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>what-was-skipped</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>${java.command}</executable>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-cp</argument>
                <argument>${maven.multiModuleProjectDirectory}/tests/support/target/classes</argument>
                <argument>toystore.tests.support.skips.SkipSummary</argument>
                <argument>${maven.multiModuleProjectDirectory}</argument>
                <argument>${maven.build.timestamp}</argument>
                <argument>${train.skip}</argument>
                <argument>excluded:${excluded.tests}</argument>
              </arguments>
            </configuration>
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
        <dependency><groupId>toystore</groupId><artifactId>toystore-catalog</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>toystore</groupId><artifactId>toystore-sales</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>slow</id>
      <dependencies><dependency><groupId>com.microsoft.playwright</groupId><artifactId>driver-bundle</artifactId><version>${playwright.version}</version><scope>test</scope></dependency></dependencies>
    </profile>
    <profile>
      <id>long</id>
      <dependencies><dependency><groupId>com.microsoft.playwright</groupId><artifactId>driver-bundle</artifactId><version>${playwright.version}</version><scope>test</scope></dependency></dependencies>
      <!-- Otherwise a test's "up" would train, and replace the caches while other stores use them. -->
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>trained-caches</id>
                <phase>process-test-classes</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <skip>${train.skip}</skip>
                  <executable>${java.command}</executable>
                  <commandlineArgs>-XX:TieredStopAtLevel=1 "-Dtoyctl.home=${maven.multiModuleProjectDirectory}" -cp "${maven.multiModuleProjectDirectory}/toyctl/target/dist/lib/*:target/test-classes" toystore.tests.system.TrainedCaches -q --config src/test/resources/ratis.yaml train</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Runs the JMH benchmarks. Every build compiles them. Each benchmark is in the package of the
         class that it measures, because most of these classes are not public. -->
    <profile>
      <id>jmh</id>
      <properties><jmh.options>-rf text</jmh.options></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
              </annotationProcessorPaths>
              <!-- The code that JMH generates violates these lint rules. -->
              <compilerArgs combine.children="append">
                <arg>-Xlint:-rawtypes,-unchecked,-cast,-static,-this-escape</arg>
              </compilerArgs>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>run</id>
                <phase>verify</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.command}</executable>
                  <classpathScope>test</classpathScope>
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
