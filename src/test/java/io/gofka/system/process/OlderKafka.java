package io.gofka.system.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Brokers of an older Apache Kafka, from 2.1 on, whose jars Maven fetches. Before 3.0 they share a
 * ZooKeeper.
 */
public final class OlderKafka implements AutoCloseable {
  private static final String LOGGING = "ch.qos.logback:logback-classic:1.2.13";

  private final String classPath;
  private final int zooKeeperPort = Ports.free();
  private final Optional<ForkedProcess> zooKeeper;

  public OlderKafka(String version) throws IOException {
    classPath = classPathOf(version);
    zooKeeper = version.startsWith("2.") ? Optional.of(startZooKeeper()) : Optional.empty();
  }

  private static String classPathOf(String version) {
    // These releases have no build for Scala 2.13, and their ZooKeeper can't connect on Java 17.
    return version.matches("2\\.[0-3]\\..*")
        ? MavenJars.classPath(
            "org.apache.kafka:kafka_2.12:" + version,
            LOGGING,
            "org.apache.zookeeper:zookeeper:3.5.9")
        : MavenJars.classPath("org.apache.kafka:kafka_2.13:" + version, LOGGING);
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
