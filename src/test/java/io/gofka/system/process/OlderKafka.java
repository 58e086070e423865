package io.gofka.system.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brokers of an older Apache Kafka, whose jars Maven fetches. Before 3.0 they share a ZooKeeper.
 */
public final class OlderKafka implements AutoCloseable {
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>io.gofka</groupId><artifactId>older-kafka</artifactId><version>1</version>
        <dependencies>
          <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>%s</version></dependency>
          <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.2.13</version></dependency>
        </dependencies>
      </project>
      """;

  private final String classPath;
  private final int zooKeeperPort = Ports.free();
  private final Optional<ForkedProcess> zooKeeper;

  public OlderKafka(String version) throws IOException {
    Path file = GofkaProcess.jar().resolveSibling("kafka-" + version + ".classpath");
    SharedFile.makeOnce(file, Optional.empty(), folder -> resolve(version, folder));
    classPath = Files.readString(file);
    zooKeeper = version.startsWith("2.") ? Optional.of(startZooKeeper()) : Optional.empty();
  }

  private static Path resolve(String version, Path folder) throws IOException {
    Path pom = Files.writeString(folder.resolve("pom.xml"), POM.formatted(version));
    Path file = folder.resolve("classpath");
    var maven = new ArrayList<>(List.of("mvn", "-B", "-q", "-f", pom.toString()));
    maven.add("-Dmaven.repo.local=" + System.getProperty("gofka.repository"));
    maven.add("org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath");
    maven.add("-Dmdep.outputFile=" + file);
    EarlierRelease.run(maven, Duration.ofMinutes(5));
    return file;
  }

  private ForkedProcess startZooKeeper() throws IOException {
    Path folder = TestFolders.create("zookeeper");
    String settings =
        "dataDir=%s\nclientPortAddress=127.0.0.1\nclientPort=%s\nadmin.enableServer=false\n";
    Path config =
        Files.writeString(folder.resolve("zoo.cfg"), settings.formatted(folder, zooKeeperPort));
    String main = "org.apache.zookeeper.server.ZooKeeperServerMain";
    return ForkedProcess.start(
        Java.onClassPath(classPath, "128m", main, List.of(config.toString())));
  }

  /** Not started. */
  public Broker broker(BrokerSettings settings) {
    return new ApacheKafkaProcess(
        zooKeeper.isEmpty()
            ? settings
            : settings
                .with("zookeeper.connect", "127.0.0.1:" + zooKeeperPort)
                .with("zookeeper.connection.timeout.ms", "120000"),
        classPath);
  }

  @Override
  public void close() {
    zooKeeper.ifPresent(ForkedProcess::close);
  }
}
