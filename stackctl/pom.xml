<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.stackctl</groupId>
    <artifactId>stackctl-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>stackctl</artifactId>
  <name>stackctl</name>
  <description>The stackctl CLI</description>

  <dependencies>
    <!-- The JVM searches the jars for resources in this order, so the project's own jars come first. -->
    <dependency><groupId>io.stackctl</groupId><artifactId>compose-model</artifactId></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>reconciler</artifactId></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>wire</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-inprocess</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.stackctl</groupId><artifactId>test-support</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <!-- bin/stackctl starts target/stackctl-launcher.jar, which holds the build information and a manifest that lists stackctl.jar and target/lib.
           It is separate from stackctl.jar so that dependent modules do not inherit that class path. -->
    <finalName>stackctl</finalName>
    <plugins>
      <plugin><groupId>io.github.git-commit-id</groupId><artifactId>git-commit-id-maven-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <!-- The JVM searches for a second logger finder after the first; see io.stackctl.cli.NoLogger for why both must be found at once. -->
          <execution>
            <id>finder-of-loggers-twice</id>
            <phase>process-resources</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/launcher</outputDirectory>
              <resources><resource><directory>src/main/resources</directory><includes><include>META-INF/services/*</include></includes></resource></resources>
            </configuration>
          </execution>
          <!-- The JVM searches the jars one by one for a file, and reads the whole index of each. -->
          <execution>
            <id>schema-in-the-first-jar</id>
            <phase>process-resources</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/launcher/io/stackctl/schemas/compose</outputDirectory>
              <resources><resource><directory>../schemas/compose</directory><includes><include>compose-v3.json</include></includes></resource></resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>launcher</id>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>launcher</classifier>
              <classesDirectory>${project.build.directory}/launcher</classesDirectory>
              <archive>
                <manifest>
                  <mainClass>io.stackctl.cli.Stackctl</mainClass>
                  <addClasspath>true</addClasspath>
                  <classpathPrefix>lib/</classpathPrefix>
                  <useUniqueVersions>false</useUniqueVersions>
                </manifest>
                <manifestEntries><Class-Path>stackctl.jar</Class-Path></manifestEntries>
              </archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jars-for-the-launcher</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeTypes>pom</excludeTypes>
              <silent>true</silent>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
