<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.stackctl</groupId>
  <artifactId>stackctl-parent</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>stackctl parent</name>
  <description>Deploys compose v3 stacks to a cluster of Docker Engines</description>

  <modules>
    <module>reconciler</module>
    <module>test-fixtures/support</module>
    <module>schemas/wire</module>
    <module>compose-model</module>
    <module>cluster-node/jraft-parent</module>
    <module>cluster-node</module>
    <module>stackctl</module>
    <module>test-fixtures</module>
  </modules>

  <properties>
    <!-- The version of all modules. -->
    <revision>3.0.0</revision>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.build.timestamp.format>yyyyMMdd-HHmmss-SSS</maven.build.timestamp.format>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>

    <archunit.version>1.5.1</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <docker-java.version>3.7.1</docker-java.version>
    <error-prone.version>2.54.0</error-prone.version>
    <grpc.version>1.86.0</grpc.version>
    <immutables.version>2.12.3</immutables.version>
    <jackson.version>3.3.1</jackson.version>
    <jackson2.version>2.23.1</jackson2.version>
    <prometheus.version>1.10.0</prometheus.version>
    <jraft.version>1.4.1</jraft.version>
    <jspecify.version>1.0.1</jspecify.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <junit.version>5.14.4</junit.version>
    <netty.version>4.2.22.Final</netty.version>
    <java-diff-utils.version>4.18</java-diff-utils.version>
    <nimbus-jose-jwt.version>10.11.2</nimbus-jose-jwt.version>
    <re2j.version>1.9</re2j.version>
    <nullaway.version>0.14.4</nullaway.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <picocli.version>4.7.7</picocli.version>
    <preact.version>10.28.0</preact.version>
    <protobuf.version>4.37.1</protobuf.version>
    <record-builder.version>53</record-builder.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>

    <maven.test.skip>false</maven.test.skip>
    <tests.compile.skip>${maven.test.skip}</tests.compile.skip>
    <stackctl.test.reports>surefire-reports</stackctl.test.reports>
    <!-- Huge pages avoid many page faults in virtual machines. The option exists only on Linux. -->
    <stackctl.test.argLine>-Dcom.google.protobuf.use_unsafe_pre22_gencode --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -Duser.language=en -Duser.country=US -Duser.timezone=UTC -Xss1m -Dstackctl.test.hang.minutes=${stackctl.test.hang.minutes}</stackctl.test.argLine>
    <!-- Seconds until a test process is killed. Before that, a test that hangs fails with a thread dump. -->
    <stackctl.test.limit>14400</stackctl.test.limit>
    <!-- The time limit of a test. Shorter limits against hangs scale with it; see HangLimits. -->
    <stackctl.test.hang.minutes>15</stackctl.test.hang.minutes>
    <stackctl.test.junit>
      junit.jupiter.execution.timeout.default = ${stackctl.test.hang.minutes} m
      junit.jupiter.execution.timeout.threaddump.enabled = true
    </stackctl.test.junit>

    <!-- Surefire runs the tests that have no tag, or only "slow". Failsafe runs the others, selected by the profiles of test-fixtures and cluster-node. -->
    <unit.groups>none() | slow</unit.groups>
    <!-- On a disk. On a tmpfs, which /tmp often is, the code that copies volumes takes other paths. -->
    <unit.tmpdir>/var/tmp</unit.tmpdir>
    <unit.skip>${maven.test.skip}</unit.skip>
    <unit.forks>2</unit.forks>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.stackctl</groupId><artifactId>reconciler</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.stackctl</groupId><artifactId>wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.stackctl</groupId><artifactId>compose-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.stackctl</groupId><artifactId>cluster-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.stackctl</groupId><artifactId>stackctl</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.stackctl</groupId><artifactId>test-support</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.stackctl</groupId><artifactId>cluster-node</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json-schema-validator.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus-jose-jwt.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>${preact.version}</version></dependency>
      <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version></dependency>
      <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><version>${java-diff-utils.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>com.github.docker-java</groupId><artifactId>docker-java-core</artifactId><version>${docker-java.version}</version>
        <exclusions><exclusion><groupId>org.bouncycastle</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.google.guava</groupId><artifactId>guava</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>com.github.docker-java</groupId><artifactId>docker-java-transport-zerodep</artifactId><version>${docker-java.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exporter-httpserver</artifactId><version>${prometheus.version}</version>
        <!-- Only the text formats are needed. -->
        <exclusions><exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus.version}</version></dependency>
      <!-- For docker-java's command classes, which only tests use. -->
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson2.version}</version></dependency>
      <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><version>${record-builder.version}</version><scope>provided</scope></dependency>
      <!-- Compile time only: annotations on docker-java's transport, without which javac warns. -->
      <dependency><groupId>org.immutables</groupId><artifactId>value-annotations</artifactId><version>${immutables.version}</version><scope>provided</scope></dependency>
      <dependency>
        <groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId><version>${jraft.version}</version>
        <exclusions>
          <!-- Raft uses stackctl's own transport, so bolt and its dependency hessian (CVE-2024-46983) are excluded. Logging uses only SLF4J. -->
          <exclusion><groupId>com.alipay.sofa</groupId><artifactId>bolt</artifactId></exclusion>
          <exclusion><groupId>com.alipay.sofa</groupId><artifactId>hessian</artifactId></exclusion>
          <exclusion><groupId>com.alipay.sofa.common</groupId><artifactId>sofa-common-tools</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-all</artifactId></exclusion>
          <exclusion><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></exclusion>
          <exclusion><groupId>org.apache.logging.log4j</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>com.alipay.sofa</groupId><artifactId>jraft-parent</artifactId><version>${jraft.version}</version><type>pom</type></dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs combine.children="append">
              <!-- "processing" warns that no processor claimed an annotation, "classfile" about annotations in libraries. Neither can be fixed here. -->
              <arg>-Xlint:all,-processing,-classfile</arg>
              <arg>-Werror</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/generated-(test-)?sources/.* -Xep:InlineMeSuggester:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</arg>
            </compilerArgs>
            <annotationProcessorPaths combine.children="append">
              <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${error-prone.version}</version></path>
              <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration><skip>${tests.compile.skip}</skip></configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- Unit tests run each line only a few times, so the optimizing compiler costs more than it saves. -->
            <argLine>${stackctl.test.argLine} -XX:TieredStopAtLevel=1 -Djava.io.tmpdir=${unit.tmpdir}</argLine>
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
              <LANGUAGE>C</LANGUAGE>
              <TZ>UTC</TZ>
              <!-- glibc would reuse a larger stack for a thread that asks for a small one. -->
              <GLIBC_TUNABLES>glibc.pthread.stack_cache_size=0</GLIBC_TUNABLES>
            </environmentVariables>
            <groups>${unit.groups}</groups>
            <skip>${unit.skip}</skip>
            <forkCount>${unit.forks}</forkCount>
            <reportsDirectory>${project.build.directory}/${stackctl.test.reports}</reportsDirectory>
            <trimStackTrace>false</trimStackTrace>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <excludedEnvironmentVariables>CI</excludedEnvironmentVariables>
            <useModulePath>false</useModulePath>
            <forkedProcessTimeoutInSeconds>${stackctl.test.limit}</forkedProcessTimeoutInSeconds>
            <properties><configurationParameters>${stackctl.test.junit}</configurationParameters></properties>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <includes><include>**/*Test.java</include></includes>
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
              <LANGUAGE>C</LANGUAGE>
              <TZ>UTC</TZ>
            </environmentVariables>
            <!-- Failsafe adds to an existing summary, so a failure in one run would also fail all later runs. -->
            <summaryFile>${project.build.directory}/failsafe-reports/summary-${maven.build.timestamp}.xml</summaryFile>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <reportsDirectory>${project.build.directory}/${stackctl.test.reports}</reportsDirectory>
            <trimStackTrace>false</trimStackTrace>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <excludedEnvironmentVariables>CI</excludedEnvironmentVariables>
            <useModulePath>false</useModulePath>
            <forkedProcessTimeoutInSeconds>${stackctl.test.limit}</forkedProcessTimeoutInSeconds>
            <properties><configurationParameters>${stackctl.test.junit}</configurationParameters></properties>
          </configuration>
          <executions>
            <execution><id>tests</id><goals><goal>integration-test</goal></goals></execution>
            <execution><id>results</id><goals><goal>verify</goal></goals><configuration><failIfNoTests>true</failIfNoTests></configuration></execution>
          </executions>
        </plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include></includes>
              <palantirJavaFormat><version>${palantir-java-format.version}</version></palantirJavaFormat>
              <removeUnusedImports/>
              <endWithNewline/>
              <trimTrailingWhitespace/>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <!-- Writes the build information into the launcher jar, where io.stackctl.wire.Build reads it. -->
          <groupId>io.github.git-commit-id</groupId>
          <artifactId>git-commit-id-maven-plugin</artifactId>
          <version>10.1.1</version>
          <executions><execution><id>which-build</id><phase>generate-resources</phase><goals><goal>revision</goal></goals></execution></executions>
          <configuration>
            <!-- JGit, because the git program may be missing, and refuses a clone that another user owns. -->
            <useNativeGit>false</useNativeGit>
            <failOnNoGitDirectory>false</failOnNoGitDirectory>
            <failOnUnableToExtractRepoInfo>false</failOnUnableToExtractRepoInfo>
            <generateGitPropertiesFile>true</generateGitPropertiesFile>
            <generateGitPropertiesFilename>${project.build.directory}/launcher/stackctl.properties</generateGitPropertiesFilename>
            <includeOnlyProperties>
              <includeOnlyProperty>^git.build.version$</includeOnlyProperty>
              <includeOnlyProperty>^git.commit.id.describe$</includeOnlyProperty>
            </includeOnlyProperties>
            <!-- The full commit ID and the dirty flag, without a tag. -->
            <gitDescribe><always>true</always><abbrev>40</abbrev><dirty>-dirty</dirty><tags>false</tags><match>none</match></gitDescribe>
          </configuration>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions><execution><id>build-tools</id><goals><goal>enforce</goal></goals></execution></executions>
        <configuration>
          <rules>
            <requireJavaVersion><version>${maven.compiler.release}</version></requireJavaVersion>
            <requireMavenVersion>
              <version>3.10</version>
              <message>The build needs Maven 3.10 or newer. Get it from https://maven.apache.org, or run ./verify compile, which downloads it.</message>
            </requireMavenVersion>
          </rules>
        </configuration>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions><execution><id>format-is-checked</id><phase>process-sources</phase><goals><goal>check</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- -Dtest=NAME runs that test whatever its tags are. -->
      <id>named-test</id>
      <activation><property><name>test</name></property></activation>
      <properties><unit.groups>any() | none()</unit.groups><unit.forks>1</unit.forks></properties>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><unit.skip>true</unit.skip></properties>
    </profile>
    <profile>
      <!-- Tests what the previous command built. -->
      <id>prebuilt</id>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
        <protobuf.skip>true</protobuf.skip>
        <maven.resources.skip>true</maven.resources.skip>
        <maven.main.skip>true</maven.main.skip>
        <tests.compile.skip>true</tests.compile.skip>
        <maven.gitcommitid.skip>true</maven.gitcommitid.skip>
      </properties>
    </profile>
    <profile>
      <!-- Without .git the plugin writes no build information, not even the version. -->
      <id>source-archive</id>
      <activation><file><missing>${maven.multiModuleProjectDirectory}/.git</missing></file></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>version-without-commit</id>
                <phase>generate-resources</phase>
                <goals><goal>copy-resources</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/launcher</outputDirectory>
                  <resources>
                    <resource><directory>${maven.multiModuleProjectDirectory}/packaging/source-archive</directory><filtering>true</filtering></resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Lists each module's libraries and their licenses in target/sbom.json, from which the packages get their SBOMs and license texts. -->
      <id>sbom</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <version>2.9.3</version>
            <executions><execution><phase>package</phase><goals><goal>makeBom</goal></goals></execution></executions>
            <configuration>
              <outputFormat>json</outputFormat>
              <outputName>sbom</outputName>
              <includeTestScope>false</includeTestScope>
              <includeProvidedScope>false</includeProvidedScope>
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <includeLicenseText>true</includeLicenseText>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- For the edit-compile loop: no Error Prone and no format check. Run ./verify build before merging. -->
      <id>quick</id>
      <properties><spotless.check.skip>true</spotless.check.skip></properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.self="override"><arg>-nowarn</arg></compilerArgs>
                <annotationProcessorPaths combine.self="override"/>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
