<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.gofka</groupId>
  <artifactId>gofka</artifactId>
  <version>0.5.0</version>
  <name>Gofka</name>
  <description>A Kafka for the JVM on Vert.x: one fat jar per node, any unmodified Kafka client.</description>
  <licenses>
    <license>
      <name>MIT</name>
      <url>https://opensource.org/license/mit</url>
    </license>
  </licenses>
  <url>${gofka.url}</url>
  <scm>
    <url>${gofka.url}</url>
    <connection>scm:git:${gofka.url}</connection>
  </scm>
  <developers>
    <developer>
      <name>The Gofka authors</name>
      <url>${gofka.url}</url>
    </developer>
  </developers>

  <properties>
    <!-- For deploy: the web address of the git repository, and where the artifacts go, as ID::URL. -->
    <gofka.url/>
    <altDeploymentRepository>folder::${project.baseUri}target/repository</altDeploymentRepository>

    <!-- With -Dgofka.edited, a build compiles only the edited files, and not the files that use them. -->
    <gofka.edited>false</gofka.edited>
    <compiler.strict>false</compiler.strict>
    <compiler.output>${project.build.directory}</compiler.output>

    <!-- The quick test run. The first profiles below make the other runs; docs/testing.md describes them all. -->
    <gofka.ci>false</gofka.ci>
    <test.excluded.tags>ci,long</test.excluded.tags>
    <test.system.classes>io/gofka/system/quick/*IT.java</test.system.classes>
    <test.leak.detection>simple</test.leak.detection>
    <test.forks>2</test.forks>
    <!-- When the library jars and the archives are packed. A run that tests them packs them earlier. -->
    <artifacts.phase>install</artifacts.phase>

    <!-- Unit tests run most code only briefly: with the optimizing compiler they take twice the processor time. -->
    <test.compiler.level>1</test.compiler.level>
    <!-- Every leak of a buffer is found with 0, too. With more, its report shows the last accesses. -->
    <gofka.leak.records>0</gofka.leak.records>
    <!-- Without the optimizing compiler, the code cache has only 48 MB by default. -->
    <test.jvm>-Xms512m -Xmx1g --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -XX:ReservedCodeCacheSize=128m -Dio.netty.leakDetection.level=${test.leak.detection} -Dio.netty.leakDetection.targetRecords=${gofka.leak.records}</test.jvm>
    <client.name>gofka-client-${project.version}</client.name>
    <!-- The JVMs of tests choose their collector, and a second one in these variables would stop them. -->
    <surefire.excludedEnvironmentVariables>JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS,MAVEN_OPTS</surefire.excludedEnvironmentVariables>
    <failsafe.excludedEnvironmentVariables>${surefire.excludedEnvironmentVariables}</failsafe.excludedEnvironmentVariables>
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>

    <!-- Libraries. The weekly workflow tries their newest patches. -->
    <!-- With 5.2.5, the build doesn't find the modules for gRPC and the event bus bridge. -->
    <vertx.version>5.2.3</vertx.version>
    <guava.version>33.8.0-jre</guava.version>
    <netty.version>4.2.22.Final</netty.version>
    <tcnative.version>2.0.87.Final</tcnative.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- Jackson 3 has other packages: programs with Streams or a schema codec bring version 2, and Avro needs it. -->
    <jackson.version>2.23.1</jackson.version>
    <logback.version>1.6.10</logback.version>
    <picocli.version>4.7.7</picocli.version>
    <mutiny.version>3.3.2</mutiny.version>
    <slf4j.version>2.0.20</slf4j.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <aws.version>2.61.10</aws.version>
    <msk-iam.version>2.4.0</msk-iam.version>
    <httpclient.version>5.7</httpclient.version>
    <httpcore.version>5.5.1</httpcore.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <lit.version>3.3.2</lit.version>
    <sockjs.version>1.6.1</sockjs.version>
    <pcollections.version>6.0.0</pcollections.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <re2j.version>1.9</re2j.version>
    <avro.version>1.12.2</avro.version>
    <wire.version>7.2.2</wire.version>
    <!-- Version 3 needs Jackson 3, and programs with a JsonSchemaCodec bring version 2. -->
    <json-schema.version>2.0.8</json-schema.version>
    <jackson3.version>3.3.1</jackson3.version>
    <lz4.version>1.17.1</lz4.version>
    <snappy.version>1.1.10.13</snappy.version>
    <zstd.version>1.6.0-3</zstd.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <micrometer.version>1.18.1</micrometer.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <asm.version>9.11.1</asm.version>
    <errorprone.version>2.54.0</errorprone.version>

    <!-- the Kafka whose wire schemas are generated from, and whose clients and tools test us -->
    <kafka.version>4.4.0</kafka.version>
    <junit.version>6.1.3</junit.version>
    <selenium.version>4.55.0</selenium.version>
    <axe.version>4.14.1</axe.version>
    <archunit.version>1.5.1</archunit.version>
    <japicmp.version>1.1.0</japicmp.version>
    <kubernetes-model.version>8.0.0</kubernetes-model.version>
    <surefire.plugin.version>3.7.0</surefire.plugin.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Before Vert.x, whose own list of versions has an older JUnit. -->
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson3.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- A later patch than Vert.x brings. Check it at each update of Vert.x. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-dependencies</artifactId>
        <version>${vertx.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- These classes must have the version of their native code. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-tcnative-classes</artifactId>
        <version>${tcnative.version}</version>
      </dependency>
      <!-- The version that gRPC's libraries bring has an advisory. -->
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <!-- Every service of the AWS SDK brings this client, which Gofka doesn't use. The scope keeps it out of the jars. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>netty-nio-client</artifactId>
        <version>${aws.version}</version>
        <scope>test</scope>
      </dependency>
      <!-- Later patches than the AWS SDK brings. Check them at each update of the SDK. -->
      <dependency>
        <groupId>org.apache.httpcomponents.client5</groupId>
        <artifactId>httpclient5</artifactId>
        <version>${httpclient.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5</artifactId>
        <version>${httpcore.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.httpcomponents.core5</groupId>
        <artifactId>httpcore5-h2</artifactId>
        <version>${httpcore.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- What the client needs: every program that uses it gets these. -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
      <exclusions>
        <!-- Vert.x works with either Jackson, and Gofka uses Jackson 2. -->
        <exclusion>
          <groupId>tools.jackson.core</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.smallrye.reactive</groupId>
      <artifactId>mutiny</artifactId>
      <version>${mutiny.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
      <version>${lz4.version}</version>
    </dependency>
    <dependency>
      <groupId>org.xerial.snappy</groupId>
      <artifactId>snappy-java</artifactId>
      <version>${snappy.version}</version>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
      <version>${zstd.version}</version>
    </dependency>

    <!-- For the client's JSON codec. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jsr310</artifactId>
      <optional>true</optional>
    </dependency>

    <!-- The languages of schemas, each loaded at its first use. -->
    <dependency>
      <groupId>org.apache.avro</groupId>
      <artifactId>avro</artifactId>
      <version>${avro.version}</version>
      <optional>true</optional>
      <exclusions>
        <!-- For Avro's files. -->
        <exclusion>
          <groupId>org.apache.commons</groupId>
          <artifactId>commons-compress</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Reads .proto files. -->
    <dependency>
      <groupId>com.squareup.wire</groupId>
      <artifactId>wire-schema-jvm</artifactId>
      <version>${wire.version}</version>
      <optional>true</optional>
      <exclusions>
        <!-- For generating code. -->
        <exclusion>
          <groupId>com.google.guava</groupId>
          <artifactId>guava</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.palantir.javapoet</groupId>
          <artifactId>javapoet</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.squareup</groupId>
          <artifactId>kotlinpoet-jvm</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <version>${json-schema.version}</version>
      <optional>true</optional>
    </dependency>

    <!-- What only a server or the command line needs. -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-web</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lit-html</artifactId>
      <version>${lit.version}</version>
      <optional>true</optional>
      <exclusions>
        <!-- Types for TypeScript. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>sockjs-client</artifactId>
      <version>${sockjs.version}</version>
      <optional>true</optional>
      <exclusions>
        <!-- Its file for browsers has everything. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-grpc-server</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-grpc-client</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <version>${protobuf.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
      <optional>true</optional>
    </dependency>
    <!-- For Kafka listeners with TLS. Each would bring the libraries for all other systems. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <version>${tcnative.version}</version>
      <classifier>linux-x86_64</classifier>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>netty-tcnative-boringssl-static</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-boringssl-static</artifactId>
      <version>${tcnative.version}</version>
      <classifier>linux-aarch_64</classifier>
      <optional>true</optional>
      <exclusions>
        <exclusion>
          <groupId>io.netty</groupId>
          <artifactId>netty-tcnative-boringssl-static</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <version>${logback.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
      <optional>true</optional>
    </dependency>
    <!-- Finds other nodes, if it is configured; loaded only then. -->
    <dependency>
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast</artifactId>
      <version>${hazelcast.version}</version>
      <optional>true</optional>
    </dependency>
    <!-- For tiered storage; loaded only with a bucket. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <version>${aws.version}</version>
      <optional>true</optional>
    </dependency>
    <!-- For the role of a pod. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <version>${aws.version}</version>
      <optional>true</optional>
    </dependency>
    <!-- For profiles from `aws sso login` and `aws login`. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sso</artifactId>
      <version>${aws.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>ssooidc</artifactId>
      <version>${aws.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>signin</artifactId>
      <version>${aws.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>apache5-client</artifactId>
      <version>${aws.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <version>${hdrhistogram.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
      <version>${pcollections.version}</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
      <version>${fastcsv.version}</version>
      <optional>true</optional>
    </dependency>
    <!-- Patterns that clients send: RE2 takes linear time for any of them. -->
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
      <version>${re2j.version}</version>
      <optional>true</optional>
    </dependency>

    <!-- In none of our jars. Users bring these for the JSON codec, the state of Streams in a folder, metrics and spans. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>${rocksdb.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <version>${micrometer.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- For io.gofka.node.packaging, a step of this build. -->
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-commons</artifactId>
      <version>${asm.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- For the extension in io.gofka.testing: a test that uses it has JUnit. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
      <version>${errorprone.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- For tests, and for KafkaCodec, whose users have it. -->
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <outputDirectory>${compiler.output}/classes</outputDirectory>
    <testOutputDirectory>${compiler.output}/test-classes</testOutputDirectory>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <directory>${project.basedir}</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
      <resource>
        <directory>webroot</directory>
        <targetPath>webroot</targetPath>
      </resource>
      <resource>
        <directory>docs</directory>
        <includes>
          <include>*.md</include>
          <include>images/*.svg</include>
        </includes>
        <targetPath>webroot/manual</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>tool-versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Gofka needs Maven 3.10 or later, and this is ${maven.version}. Run ./mvnw instead of mvn (Windows: .\mvnw.cmd); it downloads a Maven that fits.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>25</version>
                  <message>Gofka needs JDK 25 or later, and Maven runs on ${java.version} in ${java.home}. Set JAVA_HOME to a later JDK, and run ./mvnw again.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>project-address</id>
            <phase>deploy</phase>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <fail>false</fail>
              <rules>
                <requireProperty>
                  <property>gofka.url</property>
                  <regex>https?://.+</regex>
                  <regexMessage>Maven Central refuses these POMs, because they lack the web address of the git repository. Give it with -Dgofka.url=URL.</regexMessage>
                </requireProperty>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!--
        COMPILE. Maven runs these steps by phase, and within a phase in the order of this file:

          remove-stale-output   deletes what earlier builds made from other sources
          unpack-schemas        takes Kafka's message schemas, as data, out of its jars
          compile-codegen       compiles the generator
          generate-grpc         runs protoc
          generate-protocol     runs the generator
          default-compile       compiles the rest; with -Dtest, see the profile named-test
      -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>unpack-schemas</id>
            <phase>initialize</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/schemas</outputDirectory>
              <includes>common/message/*.json</includes>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-clients</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-group-coordinator</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-transaction-coordinator</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-share-coordinator</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <!-- The plugin's own detection misses changes that an earlier build has compiled without the tests. -->
          <useIncrementalCompilation>false</useIncrementalCompilation>
          <proc>none</proc>
          <compilerArgs>
            <!-- Each shape of a concatenation otherwise costs a millisecond or more at the start. -->
            <arg>-XDstringConcat=inline</arg>
            <!-- Without a new class file, an edited package-info.java is compiled by every later build. -->
            <arg>-Xpkginfo:always</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>compile-codegen</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <includes>
                <include>io/gofka/protocol/codegen/**</include>
                <include>**/NamedTestCompiler.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- The messages between nodes. The calls stand in NodeMethods. -->
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>5.1.14</version>
        <configuration>
          <protoc>${protobuf.version}</protoc>
          <sourceDirectories>
            <sourceDirectory>${project.basedir}/src/main/resources/proto</sourceDirectory>
          </sourceDirectories>
        </configuration>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>generate-grpc</id>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>remove-stale-output</id>
            <phase>validate</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-Xmx2g</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-Dedited=${gofka.edited}</argument>
                <argument>-Dstrict=${compiler.strict}</argument>
                <argument>src/main/java/io/gofka/node/packaging/StaleOutput.java</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <?m2e ignore?>
            <id>generate-protocol</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>io.gofka.protocol.codegen.GenerateProtocol</mainClass>
              <arguments>
                <argument>${project.build.directory}/schemas/common/message</argument>
                <argument>${project.basedir}/src/main/resources/schemas</argument>
                <argument>${project.build.directory}/generated-sources/protocol</argument>
              </arguments>
            </configuration>
          </execution>
          <!-- Gives the lambdas of a node class files, with which it starts faster. -->
          <execution>
            <id>jar-classes</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>io.gofka.node.packaging.JarClasses</mainClass>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${project.build.directory}/jar-classes</argument>
                <argument>io/gofka/platform</argument>
                <argument>io/gofka/metadata</argument>
                <argument>io/gofka/log</argument>
                <argument>io/gofka/coordinator</argument>
                <argument>io/gofka/broker</argument>
                <argument>io/gofka/cluster</argument>
                <argument>io/gofka/node</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <id>add-generated-sources</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${project.build.directory}/generated-sources/protocol</source>
                <!-- For IDEs, which don't run protoc. -->
                <source>${project.build.directory}/generated-sources/protobuf</source>
              </sources>
            </configuration>
          </execution>
          <!-- The goals that deploy a file take the two parts of ID::URL separately. Each setting removes the other part. -->
          <execution>
            <id>repository</id>
            <phase>deploy</phase>
            <goals>
              <goal>regex-properties</goal>
            </goals>
            <configuration>
              <regexPropertySettings>
                <regexPropertySetting>
                  <name>deploy.id</name>
                  <value>${altDeploymentRepository}</value>
                  <regex>::.*</regex>
                </regexPropertySetting>
                <regexPropertySetting>
                  <name>deploy.url</name>
                  <value>${altDeploymentRepository}</value>
                  <regex>^[^/]*::</regex>
                </regexPropertySetting>
              </regexPropertySettings>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire.plugin.version}</version>
        <configuration>
          <excludedGroups>${test.excluded.tags}</excludedGroups>
          <forkCount>${test.forks}</forkCount>
          <!-- Begins with ArchitectureTest: started last, a long test leaves the other processes idle. -->
          <runOrder>alphabetical</runOrder>
          <argLine>${test.jvm} -XX:TieredStopAtLevel=${test.compiler.level} -Dvertx.disableFileCPResolving=true -Dgofka.fork=${surefire.forkNumber} -Djdk.net.hosts.file=target/hosts-${surefire.forkNumber}</argLine>
          <!-- Leaves out two lines for each class. The tests print their own progress, and Maven the totals. -->
          <statelessTestsetInfoReporter>
            <disable>true</disable>
          </statelessTestsetInfoReporter>
          <systemPropertyVariables>
            <gofka.ci>${gofka.ci}</gofka.ci>
            <gofka.reports>${project.build.directory}/surefire-reports</gofka.reports>
            <gofka.started>${maven.build.timestamp}</gofka.started>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${surefire.plugin.version}</version>
        <configuration>
          <!-- Not the jar, which lacks io.gofka.testing. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
          <includes>
            <include>${test.system.classes}</include>
          </includes>
          <excludedGroups>${test.excluded.tags}</excludedGroups>
          <forkCount>${test.forks}</forkCount>
          <runOrder>reversealphabetical</runOrder> <!-- Begins with the upgrades, which build the last release. -->
          <argLine>${test.jvm} -XX:TieredStopAtLevel=1 -Dgofka.fork=${surefire.forkNumber} -Djdk.net.hosts.file=target/hosts-${surefire.forkNumber}</argLine>
          <statelessTestsetInfoReporter>
            <disable>true</disable>
          </statelessTestsetInfoReporter>
          <systemPropertyVariables>
            <gofka.ci>${gofka.ci}</gofka.ci>
            <gofka.reports>${project.build.directory}/failsafe-reports</gofka.reports>
            <gofka.started>${maven.build.timestamp}</gofka.started>
            <logback.configurationFile>${project.build.testOutputDirectory}/logback-test.xml</logback.configurationFile>
            <gofka.jar>${project.build.directory}/gofka.jar</gofka.jar>
            <gofka.it>${project.build.directory}/it</gofka.it>
            <gofka.repository>${settings.localRepository}</gofka.repository>
          </systemPropertyVariables>
          <environmentVariables>
            <!-- An example of the client's guide takes its name from there. -->
            <HOSTNAME>pod-1</HOSTNAME>
            <!-- Some tests run mvn, which a user of the wrapper hasn't installed. -->
            <PATH>${maven.home}/bin${path.separator}${env.PATH}</PATH>
          </environmentVariables>
          <properties>
            <configurationParameters>
              junit.jupiter.execution.timeout.thread.mode.default = SEPARATE_THREAD
            </configurationParameters>
          </properties>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- PACKAGE: target/gofka.jar, which is all that a node needs. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <classesDirectory>${project.build.directory}/jar-classes</classesDirectory>
          <excludes>
            <exclude>io/gofka/node/packaging/**</exclude>
            <exclude>io/gofka/protocol/codegen/**</exclude>
          </excludes>
          <!-- The step "plain" below takes classes out of this jar, which the steps before it need again. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>io.gofka.Main</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <!-- For all jars. Filters leave out whole artifacts, packages of Gofka, and resources, but no single classes. -->
        <configuration>
          <createDependencyReducedPom>false</createDependencyReducedPom>
          <filters>
            <filter>
              <artifact>*:*</artifact>
              <excludes>
                <!-- These files describe a library's own jar. -->
                <exclude>**/module-info.class</exclude>
                <exclude>META-INF/*.SF</exclude>
                <exclude>META-INF/*.?SA</exclude>
                <exclude>META-INF/DEPENDENCIES</exclude>
                <exclude>META-INF/MANIFEST.MF</exclude>
                <exclude>META-INF/jandex.idx</exclude>
                <!-- The messages of the JSON Schema validator are in English. -->
                <exclude>jsv-messages_*</exclude>
              </excludes>
            </filter>
          </filters>
          <transformers>
            <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
              <resource>META-INF/io.netty.versions.properties</resource>
            </transformer>
            <!-- Every library's licence is kept, below ours. -->
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
              <resource>META-INF/LICENSE</resource>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
              <resource>META-INF/LICENSE.txt</resource>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
              <resource>META-INF/NOTICE</resource>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
              <resource>META-INF/NOTICE.txt</resource>
            </transformer>
            <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
              <resource>THIRD-PARTY.txt</resource>
            </transformer>
          </transformers>
        </configuration>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/gofka.jar</outputFile>
              <filters combine.children="append">
                <filter>
                  <artifact>${project.groupId}:${project.artifactId}</artifact>
                  <excludes>
                    <exclude>io/gofka/testing/**</exclude>
                    <exclude>META-INF/services/io.gofka.testing.*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>com.hazelcast:hazelcast</artifact>
                  <excludes>
                    <!-- Services that can call other hosts. HazelcastConfig switches none of them on. -->
                    <exclude>META-INF/services/com.hazelcast.client.*</exclude>
                    <exclude>META-INF/services/com.hazelcast.dataconnection.*</exclude>
                    <exclude>META-INF/services/com.hazelcast.internal.util.phonehome.*</exclude>
                    <exclude>META-INF/services/com.hazelcast.spi.discovery.*</exclude>
                    <!-- Serializers for Jet, which nodes of earlier releases lack. -->
                    <exclude>META-INF/services/com.hazelcast.SerializerHook</exclude>
                    <!-- A program with an embedded node keeps its own provider of caches. -->
                    <exclude>META-INF/services/javax.cache.*</exclude>
                    <!-- Jackson has these files too. -->
                    <exclude>META-INF/FastDoubleParser-LICENSE</exclude>
                    <exclude>META-INF/maven/com.fasterxml.*/**</exclude>
                  </excludes>
                </filter>
                <!-- Files that another jar has too. The plugin warns of each such file. -->
                <filter>
                  <artifact>com.squareup.wire:wire-schema-jvm</artifact>
                  <excludes>
                    <exclude>**/*.proto</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>io.netty:*:*:linux-aarch_64</artifact>
                  <excludes>
                    <exclude>META-INF/license/**</exclude>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>io.netty:netty-common</artifact>
                  <excludes>
                    <exclude>META-INF/maven/org.jctools/jctools-core/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>software.amazon.awssdk:third-party-jackson-core</artifact>
                  <excludes>
                    <exclude>META-INF/FastDoubleParser*-LICENSE</exclude>
                    <exclude>META-INF/Schubfach-LICENSE</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <!-- Netty and the codecs load libraries of their own, of which later JDKs warn. -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>

          <!--
            THE LIBRARY JARS. These steps follow each other from here on, and Maven runs them in this order:

              step              makes, in target/                       test
              shade testing     gofka-VERSION-testing.jar               JarsIT
              shade client      relocated/gofka-client-VERSION.jar      ClientJarIT, FrameworkExamplesIT
              shade plain       gofka-VERSION.jar, in place             JarsIT
              moditect client   gofka-client-VERSION.jar, as a module   ClientJarIT
              resources poms    poms/                                   BillingExampleIT, DeployIT

            After a change: ./mvnw verify -Dit.test=JarsIT,ClientJarIT -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false
          -->
          <!--
            For users' tests: io.gofka.testing and all that it needs, moved to names that no project has. Not there: snappy and
            zstd, which each Kafka client brings (their native code knows its classes by name), and a back end for logging.
          -->
          <execution>
            <id>testing</id>
            <phase>${artifacts.phase}</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>testing</shadedClassifierName>
              <artifactSet>
                <excludes>
                  <exclude>org.xerial.snappy:snappy-java</exclude>
                  <exclude>com.github.luben:zstd-jni</exclude>
                  <exclude>ch.qos.logback:*</exclude>
                  <exclude>info.picocli:picocli</exclude>
                  <exclude>com.hazelcast:hazelcast</exclude>
                  <exclude>software.amazon.awssdk:*</exclude>
                  <exclude>software.amazon.eventstream:*</exclude>
                  <exclude>org.apache.httpcomponents.*:*</exclude>
                  <exclude>org.reactivestreams:*</exclude>
                  <exclude>org.webjars.npm:*</exclude>
                  <exclude>io.netty:netty-transport-native-epoll</exclude>
                  <!-- With these classes, Vert.x tries to load native code, and Java prints a warning. Test: JarsIT. -->
                  <exclude>io.netty:netty-transport-classes-epoll</exclude>
                  <exclude>io.netty:netty-tcnative-*</exclude>
                  <!-- For gRPC in JSON, which no node speaks. -->
                  <exclude>com.google.code.findbugs:jsr305</exclude>
                  <exclude>com.google.code.gson:gson</exclude>
                  <exclude>com.google.guava:*</exclude>
                  <exclude>com.google.j2objc:j2objc-annotations</exclude>
                  <exclude>com.google.protobuf:protobuf-java-util</exclude>
                  <!-- For the client's records in JSON; YAML is read with SnakeYAML alone. -->
                  <exclude>com.fasterxml.jackson.dataformat:*</exclude>
                  <exclude>com.fasterxml.jackson.datatype:*</exclude>
                  <!-- For compilers. -->
                  <exclude>org.jetbrains:annotations</exclude>
                  <exclude>org.jspecify:jspecify</exclude>
                </excludes>
              </artifactSet>
              <filters combine.children="append">
                <filter>
                  <artifact>${project.groupId}:${project.artifactId}</artifact>
                  <excludes>
                    <exclude>META-INF/services/ch.qos.logback.classic.spi.Configurator</exclude>
                    <exclude>io/gofka/cli/**</exclude>
                    <exclude>io/gofka/streams/**</exclude>
                    <exclude>io/gofka/tools/streams/**</exclude>
                    <exclude>proto/**</exclude>
                    <exclude>schemas/**</exclude>
                    <exclude>webroot/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.kotlin_module</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>THIRD-PARTY.txt</exclude>
                    <exclude>google/protobuf/**</exclude>
                    <exclude>kotlin/**/*.kotlin_builtins</exclude>
                    <exclude>net/jpountz/util/*/*/liblz4-java.*</exclude>
                    <exclude>wire/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <!--
                  For each use of a name, the plugin tries these rules until one matches. A rule with includes, excludes or rawString
                  is a hundred times slower than a plain rule, so those rules come late. The first two rules only end the search early.
                -->
                <relocation>
                  <pattern>java.</pattern>
                  <shadedPattern>java.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.gofka.protocol.</pattern>
                  <shadedPattern>io.gofka.testing.shaded.io.gofka.protocol.</shadedPattern>
                </relocation>
                <!-- JarsIT fails if the package of a library is missing here. -->
                <relocation><pattern>com.fasterxml.jackson.</pattern><shadedPattern>io.gofka.testing.shaded.com.fasterxml.jackson.</shadedPattern></relocation>
                <relocation><pattern>com.ethlo.</pattern><shadedPattern>io.gofka.testing.shaded.com.ethlo.</shadedPattern></relocation>
                <relocation><pattern>com.google.</pattern><shadedPattern>io.gofka.testing.shaded.com.google.</shadedPattern></relocation>
                <relocation><pattern>com.networknt.</pattern><shadedPattern>io.gofka.testing.shaded.com.networknt.</shadedPattern></relocation>
                <relocation><pattern>com.squareup.</pattern><shadedPattern>io.gofka.testing.shaded.com.squareup.</shadedPattern></relocation>
                <relocation><pattern>de.siegmar.</pattern><shadedPattern>io.gofka.testing.shaded.de.siegmar.</shadedPattern></relocation>
                <relocation><pattern>io.netty.</pattern><shadedPattern>io.gofka.testing.shaded.io.netty.</shadedPattern></relocation>
                <relocation><pattern>io.smallrye.</pattern><shadedPattern>io.gofka.testing.shaded.io.smallrye.</shadedPattern></relocation>
                <relocation><pattern>io.vertx.</pattern><shadedPattern>io.gofka.testing.shaded.io.vertx.</shadedPattern></relocation>
                <relocation><pattern>kotlin.</pattern><shadedPattern>io.gofka.testing.shaded.kotlin.</shadedPattern></relocation>
                <relocation><pattern>net.jpountz.</pattern><shadedPattern>io.gofka.testing.shaded.net.jpountz.</shadedPattern></relocation>
                <relocation><pattern>okio.</pattern><shadedPattern>io.gofka.testing.shaded.okio.</shadedPattern></relocation>
                <relocation><pattern>org.HdrHistogram.</pattern><shadedPattern>io.gofka.testing.shaded.org.HdrHistogram.</shadedPattern></relocation>
                <relocation><pattern>org.apache.avro.</pattern><shadedPattern>io.gofka.testing.shaded.org.apache.avro.</shadedPattern></relocation>
                <relocation><pattern>org.jctools.</pattern><shadedPattern>io.gofka.testing.shaded.org.jctools.</shadedPattern></relocation>
                <relocation><pattern>org.pcollections.</pattern><shadedPattern>io.gofka.testing.shaded.org.pcollections.</shadedPattern></relocation>
                <relocation><pattern>org.slf4j.</pattern><shadedPattern>io.gofka.testing.shaded.org.slf4j.</shadedPattern></relocation>
                <relocation><pattern>org.yaml.</pattern><shadedPattern>io.gofka.testing.shaded.org.yaml.</shadedPattern></relocation>
                <!-- Not the public package; all that is below it. Test: JarsIT. -->
                <relocation>
                  <pattern>io.gofka.</pattern>
                  <shadedPattern>io.gofka.testing.shaded.io.gofka.</shadedPattern>
                  <excludes>
                    <exclude>io.gofka.testing.*</exclude>
                    <exclude>io.gofka.testing.shaded.**</exclude>
                  </excludes>
                </relocation>
                <!-- Vert.x reads its version there. -->
                <relocation>
                  <pattern>META-INF/vertx/</pattern>
                  <shadedPattern>META-INF/gofka-testing/vertx/</shadedPattern>
                </relocation>
                <!-- Names of system properties, which a project sets for its own versions of these. -->
                <relocation>
                  <pattern>slf4j.</pattern>
                  <shadedPattern>gofka.testing.slf4j.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>vertx.</pattern>
                  <shadedPattern>gofka.testing.vertx.</shadedPattern>
                </relocation>
                <!-- The JSON Schema validator has files at the root of its jar, and finds some by "classpath:". Test: JarsIT. -->
                <relocation>
                  <rawString>true</rawString>
                  <pattern>^(classpath:|/(?=ucd/)|(?=draft.*/(schema$|meta/)|ucd/|jsv-messages|leap_second))</pattern>
                  <shadedPattern>$1io/gofka/testing/shaded/</shadedPattern>
                </relocation>
              </relocations>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>io.gofka.testing</Automatic-Module-Name>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
          <!--
            io.gofka:gofka-client, whose POM and module descriptor are in src/main/artifacts: the client and Streams, with
            Vert.x and Netty moved to names that no project has. So is the Java code of lz4-java: that library has two group
            ids, and Gradle and the module path refuse a project that has both.
          -->
          <execution>
            <id>client</id>
            <phase>${artifacts.phase}</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/relocated/${client.name}.jar</outputFile>
              <artifactSet>
                <includes>
                  <include>${project.groupId}:${project.artifactId}</include>
                  <include>at.yawk.lz4:lz4-java</include>
                  <include>com.fasterxml.jackson.core:jackson-core</include>
                  <include>io.netty:*</include>
                  <include>io.vertx:vertx-core</include>
                  <include>io.vertx:vertx-core-logging</include>
                </includes>
                <excludes>
                  <exclude>io.netty:*-epoll</exclude>
                  <exclude>io.netty:netty-tcnative-*</exclude>
                </excludes>
              </artifactSet>
              <filters combine.children="append">
                <filter>
                  <artifact>${project.groupId}:${project.artifactId}</artifact>
                  <includes>
                    <include>META-INF/LICENSE*</include>
                    <include>META-INF/NOTICE</include>
                    <include>io/gofka/client/**</include>
                    <include>io/gofka/common/**</include>
                    <include>io/gofka/protocol/**</include>
                    <include>io/gofka/schema/**</include>
                    <include>io/gofka/streams/**</include>
                  </includes>
                  <excludes>
                    <exclude>io/gofka/client/facade/marker/**</exclude>
                  </excludes>
                </filter>
                <!-- Only for the text of the Apache License, which the jars of Vert.x and Netty lack. -->
                <filter>
                  <artifact>com.fasterxml.jackson.core:jackson-core</artifact>
                  <includes>
                    <include>META-INF/LICENSE</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/services/**</exclude>
                    <!-- Without its classes for Java 21 and later, Vert.x never takes the project's Jackson 3. -->
                    <exclude>META-INF/versions/21/**</exclude>
                    <exclude>net/jpountz/util/*/*/liblz4-java.*</exclude>
                  </excludes>
                </filter>
              </filters>
              <relocations>
                <relocation>
                  <pattern>io.netty.</pattern>
                  <shadedPattern>io.gofka.shaded.io.netty.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.vertx.</pattern>
                  <shadedPattern>io.gofka.shaded.io.vertx.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>net.jpountz.</pattern>
                  <shadedPattern>io.gofka.shaded.net.jpountz.</shadedPattern>
                </relocation>
                <!-- With its code for Java 9, lz4 compares and copies eight bytes at a time. Test: ClientJarIT. -->
                <relocation>
                  <pattern>META-INF/versions/9/net/jpountz/</pattern>
                  <shadedPattern>META-INF/versions/9/io/gofka/shaded/net/jpountz/</shadedPattern>
                </relocation>
                <!-- Users can't call a method with a relocated type, so its marker becomes @Deprecated. Test: ClientJarIT. -->
                <relocation>
                  <pattern>io.gofka.client.facade.marker.NeedsSharedVertx</pattern>
                  <shadedPattern>java.lang.Deprecated</shadedPattern>
                </relocation>
                <!-- As above: the version of Vert.x, and its system properties. -->
                <relocation>
                  <pattern>META-INF/vertx/</pattern>
                  <shadedPattern>META-INF/gofka-client/vertx/</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>vertx.</pattern>
                  <shadedPattern>gofka.client.vertx.</shadedPattern>
                </relocation>
              </relocations>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <Main-Class/>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
          <!-- What others depend on has neither io.gofka.testing, nor our defaults for Logback. -->
          <execution>
            <id>plain</id>
            <phase>${artifacts.phase}</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>${project.groupId}:${project.artifactId}</include>
                </includes>
              </artifactSet>
              <transformers combine.self="override"/>
              <filters combine.self="override">
                <filter>
                  <artifact>${project.groupId}:${project.artifactId}</artifact>
                  <excludes>
                    <exclude>io/gofka/testing/**</exclude>
                    <exclude>META-INF/services/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.moditect</groupId>
        <artifactId>moditect-maven-plugin</artifactId>
        <version>1.3.0.Final</version>
        <executions>
          <execution>
            <id>client</id>
            <phase>${artifacts.phase}</phase>
            <goals>
              <goal>add-module-info</goal>
            </goals>
            <configuration>
              <modules>
                <module>
                  <file>${project.build.directory}/relocated/${client.name}.jar</file>
                  <version>${project.version}</version>
                  <moduleInfoFile>${project.basedir}/src/main/artifacts/gofka-client.module</moduleInfoFile>
                </module>
              </modules>
              <jvmVersion>base</jvmVersion>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <overwriteExistingFiles>true</overwriteExistingFiles>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A jar with a classifier would share this POM, and bring Vert.x and Netty into the projects that use it. -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <id>poms</id>
            <phase>${artifacts.phase}</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <resources>
                <resource>
                  <directory>src/main/artifacts</directory>
                  <includes>
                    <include>*.pom</include>
                  </includes>
                  <filtering>true</filtering>
                </resource>
              </resources>
              <outputDirectory>${project.build.directory}/poms</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- THE ARCHIVES: gofka.jar with scripts, settings and docs. Test: ArchiveIT. -->
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <id>archive</id>
            <phase>${artifacts.phase}</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/archive.xml</descriptor>
              </descriptors>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- INSTALL adds the sources, and DEPLOY the Javadoc. Test: DeployIT. -->
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
        <version>3.5.0</version>
        <executions>
          <execution>
            <id>sources</id>
            <phase>install</phase>
            <goals>
              <goal>jar-no-fork</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <version>3.12.0</version>
        <configuration>
          <!-- The public packages, and one class of another. -->
          <sourceFileIncludes>
            <include>io/gofka/EmbeddedNode.java</include>
            <include>io/gofka/client/*.java</include>
            <include>io/gofka/streams/*.java</include>
            <include>io/gofka/testing/*.java</include>
          </sourceFileIncludes>
          <doclint>all,-missing</doclint>
          <quiet>true</quiet>
        </configuration>
        <executions>
          <execution>
            <id>javadoc</id>
            <phase>deploy</phase>
            <goals>
              <goal>jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <configuration>
          <includeBomSerialNumber>false</includeBomSerialNumber>
          <includeProvidedScope>false</includeProvidedScope>
          <outputFormat>json</outputFormat>
          <outputName>${project.build.finalName}-cyclonedx</outputName>
        </configuration>
        <executions>
          <execution>
            <id>bill-of-materials</id>
            <phase>${artifacts.phase}</phase>
            <goals>
              <goal>makeBom</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Both plugins store the permissions of the files, and ModiTect local times: these depend on who builds. -->
      <plugin>
        <groupId>io.github.zlika</groupId>
        <artifactId>reproducible-build-maven-plugin</artifactId>
        <version>0.17</version>
        <configuration>
          <fixZipExternalFileAttributes>true</fixZipExternalFileAttributes>
          <zipDateTime>${project.build.outputTimestamp}</zipDateTime>
          <zipDateTimeFormatPattern>yyyy-MM-dd'T'HH:mm:ssX</zipDateTimeFormatPattern>
        </configuration>
        <executions>
          <execution>
            <id>same-permissions</id>
            <phase>install</phase>
            <goals>
              <goal>strip-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>.*-sources\.jar</include>
                <include>gofka-client-.*\.jar</include>
              </includes>
            </configuration>
          </execution>
          <execution>
            <id>same-permissions-in-javadoc</id>
            <phase>deploy</phase>
            <goals>
              <goal>strip-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>.*-javadoc\.jar</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <!-- Maven runs its own executions first in a phase, and the others in the order that they have here. -->
          <execution>
            <id>default-install</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>install-all</id>
            <goals>
              <goal>install</goal>
            </goals>
          </execution>
          <execution>
            <id>install-client</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <pomFile>${project.build.directory}/poms/gofka-client.pom</pomFile>
              <file>${project.build.directory}/${client.name}.jar</file>
              <sources>${project.build.directory}/${project.build.finalName}-sources.jar</sources>
            </configuration>
          </execution>
          <execution>
            <id>install-testing</id>
            <phase>install</phase>
            <goals>
              <goal>install-file</goal>
            </goals>
            <configuration>
              <pomFile>${project.build.directory}/poms/gofka-testing.pom</pomFile>
              <file>${project.build.directory}/${project.build.finalName}-testing.jar</file>
              <sources>${project.build.directory}/${project.build.finalName}-sources.jar</sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Maven would publish this file as it is, without the value of gofka.url. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <id>published-pom</id>
            <phase>deploy</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <outputDirectory>${project.build.directory}/poms</outputDirectory>
              <flattenedPomFilename>gofka.pom</flattenedPomFilename>
              <pomElements>
                <url>expand</url>
                <scm>expand</scm>
                <developers>expand</developers>
                <dependencies>keep</dependencies>
                <build>remove</build>
                <profiles>remove</profiles>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.2.0</version>
        <configuration>
          <repositoryId>${deploy.id}</repositoryId>
          <url>${deploy.url}</url>
          <sources>${project.build.directory}/${project.build.finalName}-sources.jar</sources>
          <javadoc>${project.build.directory}/${project.build.finalName}-javadoc.jar</javadoc>
        </configuration>
        <executions>
          <execution>
            <id>default-deploy</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>deploy-all</id>
            <goals>
              <goal>deploy</goal>
            </goals>
          </execution>
          <execution>
            <id>deploy-client</id>
            <phase>deploy</phase>
            <goals>
              <goal>deploy-file</goal>
            </goals>
            <configuration>
              <pomFile>${project.build.directory}/poms/gofka-client.pom</pomFile>
              <file>${project.build.directory}/${client.name}.jar</file>
            </configuration>
          </execution>
          <execution>
            <id>deploy-testing</id>
            <phase>deploy</phase>
            <goals>
              <goal>deploy-file</goal>
            </goals>
            <configuration>
              <pomFile>${project.build.directory}/poms/gofka-testing.pom</pomFile>
              <file>${project.build.directory}/${project.build.finalName}-testing.jar</file>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- A class that -Dtest or -Dit.test names runs even if it has @InCi. Of two active profiles, the later wins. -->
    <profile>
      <id>named-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.excluded.tags>long</test.excluded.tags>
        <!-- The named tests get only the classes that they need, and the rest waits for the jar. -->
        <full.compile.phase>prepare-package</full.compile.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-compile</id>
                <phase>${full.compile.phase}</phase>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <phase>${full.compile.phase}</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>compile-named-tests</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>java</goal>
                </goals>
                <configuration>
                  <mainClass>io.gofka.node.packaging.NamedTestCompiler</mainClass>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>"${project.basedir}" "${test}"</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>named-system-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <test.excluded.tags>long</test.excluded.tags>
        <artifacts.phase>pre-integration-test</artifacts.phase>
      </properties>
    </profile>
    <!-- All tests but those with @InLongRuns. They often wait for timers and sockets, so two cores serve three forks. -->
    <profile>
      <id>ci</id>
      <activation>
        <property>
          <name>gofka.ci</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <gofka.ci>true</gofka.ci>
        <test.excluded.tags>long</test.excluded.tags>
        <test.system.classes>**/*IT.java</test.system.classes>
        <test.leak.detection>paranoid</test.leak.detection>
        <test.forks>3</test.forks>
        <artifacts.phase>pre-integration-test</artifacts.phase>
      </properties>
    </profile>
    <!-- Every test. Maven lets no profile activate another, so this profile and the next repeat the values of ci. -->
    <profile>
      <id>all</id>
      <activation>
        <property>
          <name>gofka.all</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <gofka.ci>true</gofka.ci>
        <test.excluded.tags/>
        <test.system.classes>**/*IT.java</test.system.classes>
        <test.leak.detection>paranoid</test.leak.detection>
        <test.forks>3</test.forks>
        <artifacts.phase>pre-integration-test</artifacts.phase>
      </properties>
    </profile>
    <!-- Every test, with new seeds and larger amounts. -->
    <profile>
      <id>long</id>
      <activation>
        <property>
          <name>gofka.long</name>
          <value>true</value>
        </property>
      </activation>
      <properties>
        <gofka.ci>true</gofka.ci>
        <test.excluded.tags/>
        <test.system.classes>**/*IT.java</test.system.classes>
        <test.leak.detection>paranoid</test.leak.detection>
        <test.forks>3</test.forks>
        <artifacts.phase>pre-integration-test</artifacts.phase>
      </properties>
    </profile>
    <!-- For macOS and Windows: tests that need nothing of Linux. -->
    <profile>
      <id>portable</id>
      <properties>
        <surefire.includes>io/gofka/BuildFilesTest,io/gofka/chaos/demo/*Test,io/gofka/common/*Test,io/gofka/log/segment/*Test,io/gofka/protocol/record/*Test,io/gofka/testing/GofkaClusterTest</surefire.includes>
        <it.test>PortableIT</it.test>
        <test.excluded.tags>long</test.excluded.tags>
        <artifacts.phase>pre-integration-test</artifacts.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <excludedGroups combine.self="override"/>
              <systemPropertyVariables>
                <gofka.all>true</gofka.all>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The libraries of tests, which a build without tests doesn't download. MavenJars fetches older versions. -->
    <profile>
      <id>with-tests</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.vertx</groupId>
          <artifactId>vertx-junit5</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.micrometer</groupId>
          <artifactId>micrometer-registry-prometheus</artifactId>
          <version>${micrometer.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-sdk-testing</artifactId>
          <version>${opentelemetry.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- Drives a browser. -->
        <dependency>
          <groupId>org.seleniumhq.selenium</groupId>
          <artifactId>selenium-chrome-driver</artifactId>
          <version>${selenium.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- For its axe.min.js, which checks pages for accessibility. -->
        <dependency>
          <groupId>com.deque.html.axe-core</groupId>
          <artifactId>selenium</artifactId>
          <version>${axe.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit6</artifactId>
          <version>${archunit.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- Amazon's own login at MSK, whose signatures the mirror's must equal. It runs on Gofka's AWS SDK. -->
        <dependency>
          <groupId>software.amazon.msk</groupId>
          <artifactId>aws-msk-iam-auth</artifactId>
          <version>${msk-iam.version}</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- Compares the public types with those of the last release. -->
        <dependency>
          <groupId>com.github.siom79.japicmp</groupId>
          <artifactId>japicmp</artifactId>
          <version>${japicmp.version}</version>
          <scope>test</scope>
          <exclusions>
            <!-- Only its reports need them, and their versions would replace those of Kafka Connect. -->
            <exclusion>
              <groupId>jakarta.xml.bind</groupId>
              <artifactId>*</artifactId>
            </exclusion>
            <exclusion>
              <groupId>org.glassfish.jaxb</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <!-- The types of the manifests in k8s/. -->
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-apps</artifactId>
          <version>${kubernetes-model.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-policy</artifactId>
          <version>${kubernetes-model.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-model-networking</artifactId>
          <version>${kubernetes-model.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- Kafka's own tools, and Kafka itself as the peer of the benchmarks. -->
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-tools</artifactId>
          <version>${kafka.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka_2.13</artifactId>
          <version>${kafka.version}</version>
          <scope>test</scope>
        </dependency>
        <!-- Kafka Streams. Connect comes with kafka-tools. -->
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-streams</artifactId>
          <version>${kafka.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-streams-test-utils</artifactId>
          <version>${kafka.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Eclipse and VS Code compile while Maven runs, so their classes have their own folder. -->
    <profile>
      <id>eclipse</id>
      <activation>
        <property>
          <name>m2e.version</name>
        </property>
      </activation>
      <properties>
        <compiler.output>${project.build.directory}/eclipse</compiler.output>
      </properties>
    </profile>
    <!--
      What changes of Gofka have to pass: its format, and a compiler whose warnings are errors. Who only builds it needs
      neither, and a later JDK may know other warnings.
    -->
    <profile>
      <id>strict</id>
      <properties>
        <compiler.strict>true</compiler.strict>
        <full.compile.phase>test-compile</full.compile.phase>
        <!-- Names of Java files that Error Prone leaves out, without the suffix and separated by |. -->
        <lint.skipped/>
        <!-- An early return of List.of() is usual here. -->
        <errorprone>-Xplugin:ErrorProne -XepExcludedPaths:.*/target/generated-sources/.*|.*/(${lint.skipped})[.]java -Xep:MissingSummary:OFF -Xep:InlineFormatString:OFF -Xep:MixedMutabilityReturnType:OFF</errorprone>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <java>
                <includes>
                  <include>src/*/java/**/*.java</include>
                </includes>
                <googleJavaFormat>
                  <!-- Version 2 rejects the existing files' layout of lambdas, and 1.37 fails in this plugin. -->
                  <version>1.36.1</version>
                </googleJavaFormat>
              </java>
            </configuration>
            <executions>
              <execution>
                <id>format</id>
                <phase>process-sources</phase>
                <goals>
                  <goal>check</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <!-- The code from protoc falls through cases. Error Prone checks that for the other code. -->
                <arg>-Xlint:auxiliaryclass,cast,dep-ann,deprecation,divzero,empty,exports,finally,missing-explicit-ctor,module,opens,options,overloads,overrides,path,preview,rawtypes,removal,requires-automatic,requires-transitive-automatic,static,strictfp,synchronization,text-blocks,try,unchecked,varargs</arg>
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <!-- Nothing may depend on the machine's language, charset or time zone. -->
              <compilerArgument>${errorprone} -Xep:DefaultLocale:ERROR -Xep:StringCaseLocaleUsage:ERROR -Xep:DefaultCharset:ERROR -Xep:JavaTimeDefaultTimeZone:ERROR</compilerArgument>
              <!-- A test sees what it waits for by its effects; a client's send is often one of many. -->
              <testCompilerArgument>${errorprone} -Xep:FutureReturnValueIgnored:OFF -Xep:StringSplitter:OFF</testCompilerArgument>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- With -Dgpg.keyname=KEY, deploy signs every file. This plugin then deploys gofka-client and gofka-testing itself. -->
    <profile>
      <id>signed</id>
      <activation>
        <property>
          <name>gpg.keyname</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <configuration>
              <repositoryId>${deploy.id}</repositoryId>
              <url>${deploy.url}</url>
              <sources>${project.build.directory}/${project.build.finalName}-sources.jar</sources>
              <javadoc>${project.build.directory}/${project.build.finalName}-javadoc.jar</javadoc>
            </configuration>
            <executions>
              <execution>
                <id>sign</id>
                <phase>deploy</phase>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
              <execution>
                <id>deploy-client</id>
                <phase>deploy</phase>
                <goals>
                  <goal>sign-and-deploy-file</goal>
                </goals>
                <configuration>
                  <pomFile>${project.build.directory}/poms/gofka-client.pom</pomFile>
                  <file>${project.build.directory}/${client.name}.jar</file>
                </configuration>
              </execution>
              <execution>
                <id>deploy-testing</id>
                <phase>deploy</phase>
                <goals>
                  <goal>sign-and-deploy-file</goal>
                </goals>
                <configuration>
                  <pomFile>${project.build.directory}/poms/gofka-testing.pom</pomFile>
                  <file>${project.build.directory}/${project.build.finalName}-testing.jar</file>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-deploy-plugin</artifactId>
            <executions>
              <execution>
                <id>deploy-client</id>
                <phase>none</phase>
              </execution>
              <execution>
                <id>deploy-testing</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
