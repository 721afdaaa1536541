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

  <!-- Without a profile, Failsafe runs a short simulation. Each profile below selects another suite; use one at a time. -->
  <properties>
    <it.groups>seeded</it.groups>
    <simulation.seeds>100</simulation.seeds>
    <it.plain.skip>${maven.test.skip}</it.plain.skip>
    <it.engines.skip>true</it.engines.skip>
    <it.pairs.skip>${it.engines.skip}</it.pairs.skip>
    <it.options/>
    <!-- The reconciler has no hot spot, but many calls with several targets. So the compiler inlines less deeply, and also inlines targets that are merely the most frequent. -->
    <it.simulation>-XX:MaxInlineLevel=9 -XX:FreqInlineSize=75 -XX:InlineSmallCode=1000 -XX:TypeProfileWidth=4 -XX:TypeProfileMajorReceiverPercent=25 -XX:+UseCompactObjectHeaders -Djunit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer$OrderAnnotation</it.simulation>
    <it.threads>2</it.threads>
    <it.concurrent>-XX:TieredStopAtLevel=1 -Djunit.jupiter.execution.parallel.enabled=true -Djunit.jupiter.execution.parallel.mode.default=concurrent -Djunit.jupiter.execution.parallel.config.strategy=fixed -Djunit.jupiter.execution.parallel.config.fixed.parallelism=${it.threads} -Djunit.jupiter.execution.parallel.config.fixed.max-pool-size=${it.threads}</it.concurrent>
    <!-- The daemons of a test are too short-lived to gain from the optimizing compiler, or from compiling what their cache has profiled.
         They share the cores, so a manager can be without CPU for longer than the usual election timeout; this is the timeout of a cluster with 100 nodes. -->
    <it.daemon.options>-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining -Dstackctl.election-millis=1200</it.daemon.options>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- The caches halve the startup time of the CLI and the daemon, which the tests start hundreds of times. -->
            <id>aot-caches</id>
            <phase>pre-integration-test</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${it.engines.skip}</skip>
              <executable>${project.basedir}/../packaging/train</executable>
              <arguments><argument>--quick</argument></arguments>
              <environmentVariables><JAVA_HOME>${java.home}</JAVA_HOME></environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <argLine>${stackctl.test.argLine} ${it.options}</argLine>
          <systemPropertyVariables><simulation.seeds>${simulation.seeds}</simulation.seeds></systemPropertyVariables>
          <environmentVariables>
            <JAVA_HOME>${java.home}</JAVA_HOME>
            <!-- No Java update happens during these tests, so their daemons start child processes in the faster way of a bundled runtime. -->
            <STACKD_JAVA_OPTIONS>${it.daemon.options} -Djdk.lang.Process.launchMechanism=POSIX_SPAWN</STACKD_JAVA_OPTIONS>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>tests</id>
            <configuration><skip>${it.plain.skip}</skip><groups>${it.groups}</groups></configuration>
          </execution>
          <execution>
            <!-- Each process has its own network namespace and runs one class at a time. -->
            <id>on-engines</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <skip>${it.pairs.skip}</skip>
              <groups>(${it.groups}) &amp; !exclusive &amp; !shared-lab</groups>
              <jvm>${project.basedir}/isolated/bin/java</jvm>
              <forkCount>2</forkCount>
              <!-- The data plane tests can leave pooled threads in their own namespaces, so they run after those that start daemons. -->
              <runOrder>alphabetical</runOrder>
            </configuration>
          </execution>
          <execution>
            <!-- Large clusters and load tests need both cores. -->
            <id>on-engines-alone</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <skip>${it.engines.skip}</skip>
              <groups>(${it.groups}) &amp; (exclusive | shared-lab)</groups>
              <jvm>${project.basedir}/isolated/bin/java</jvm>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Each class uses its own number of seeds. -->
      <id>sim</id>
      <properties><it.groups>simulation</it.groups><simulation.seeds/><it.options>${it.simulation}</it.options></properties>
    </profile>
    <profile>
      <id>operator</id>
      <properties><it.test>OperatorTest,EditOperatorTest</it.test><simulation.seeds/><it.options>${it.simulation}</it.options></properties>
    </profile>
    <profile>
      <id>corpus</id>
      <properties><it.groups>corpus</it.groups><it.options>${it.concurrent}</it.options></properties>
    </profile>
    <profile>
      <id>hostile</id>
      <properties><it.groups>hostile</it.groups><it.options>${it.concurrent}</it.options></properties>
    </profile>
    <profile>
      <id>pipelines</id>
      <properties><it.groups>pipelines</it.groups><it.options>-XX:TieredStopAtLevel=1</it.options></properties>
    </profile>
    <profile>
      <id>browser</id>
      <properties><it.groups>browser</it.groups><it.options>-XX:TieredStopAtLevel=1</it.options></properties>
    </profile>
    <profile>
      <!-- Two cases of a parameterized test at a time. The third thread only waits for them. -->
      <id>kernels</id>
      <properties><it.groups>kernels</it.groups><it.options>${it.concurrent}</it.options><it.threads>3</it.threads></properties>
    </profile>
    <profile>
      <id>smoke</id>
      <properties>
        <it.groups>smoke</it.groups>
        <it.pairs.skip>true</it.pairs.skip>
        <it.plain.skip>true</it.plain.skip>
        <it.engines.skip>false</it.engines.skip>
        <it.options>-XX:TieredStopAtLevel=1</it.options>
      </properties>
    </profile>
    <profile>
      <id>e2e</id>
      <properties>
        <it.groups>e2e</it.groups>
        <it.plain.skip>true</it.plain.skip>
        <it.engines.skip>false</it.engines.skip>
        <it.options>-XX:TieredStopAtLevel=1</it.options>
      </properties>
    </profile>
    <profile>
      <id>like-29</id>
      <properties><it.groups>smoke | e2e | like-29</it.groups><it.plain.skip>true</it.plain.skip><it.engines.skip>false</it.engines.skip></properties>
    </profile>
    <profile>
      <id>clients</id>
      <properties>
        <it.groups>clients</it.groups>
        <it.plain.skip>true</it.plain.skip>
        <it.engines.skip>false</it.engines.skip>
        <it.options>-XX:TieredStopAtLevel=1</it.options>
      </properties>
    </profile>
    <profile>
      <id>cluster</id>
      <properties>
        <it.groups>cluster</it.groups>
        <it.plain.skip>true</it.plain.skip>
        <it.engines.skip>false</it.engines.skip>
        <it.options>-XX:TieredStopAtLevel=1</it.options>
      </properties>
    </profile>
    <profile>
      <!-- STACKCTL_TEST_ENGINE names the directory with the programs of another engine. -->
      <id>engines</id>
      <properties>
        <it.groups>e2e | cluster</it.groups>
        <it.plain.skip>true</it.plain.skip>
        <it.engines.skip>false</it.engines.skip>
        <it.options>-XX:TieredStopAtLevel=1</it.options>
        <it.test>
          SingleNodeTest, ImageStoresTest, ServiceWalkthroughTest, WorkerOnEngineTest, DockerCommandsTest, ClusterTest, ClusterNetworkTest,
          ClusterTrafficTest, EngineInferenceTest, ClusterIpv6Test, ClusterDnsTest, ClusterHeldConnectionsTest, EncryptedClusterTest,
          AttachableNetworkTest, EngineFirewallTest, DataHandoverTest, AnonymousVolumeTest, BoundDirectoriesTest
        </it.test>
      </properties>
    </profile>
    <profile>
      <!-- With the election timeout that users have. -->
      <id>soak</id>
      <properties>
        <it.groups>soak</it.groups>
        <it.plain.skip>true</it.plain.skip>
        <it.engines.skip>false</it.engines.skip>
        <it.options>-XX:TieredStopAtLevel=1</it.options>
        <it.daemon.options>-XX:TieredStopAtLevel=1</it.daemon.options>
      </properties>
    </profile>
  </profiles>
</project>
