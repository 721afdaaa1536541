<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.stackctl</groupId>
    <artifactId>stackctl-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>test-fixtures</artifactId>
  <name>stackctl test-fixtures</name>
  <description>The simulator, real test engines, and the tests that need an engine or several modules</description>

  <dependencies>
    <dependency><groupId>io.stackctl</groupId><artifactId>reconciler</artifactId></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>wire</artifactId></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>compose-model</artifactId></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>cluster-node</artifactId></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>cluster-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>test-support</artifactId></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>stackctl</artifactId>
      <!-- The CLI and the daemon each have a logging backend. Tests use the daemon's. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId></exclusion></exclusions></dependency>
    <!-- Inspects engines independently of the daemon, which uses only the transport. -->
    <dependency><groupId>com.github.docker-java</groupId><artifactId>docker-java-core</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId><scope>test</scope></dependency>
    <!-- Runs tests in an emulated machine. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skip>false</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
