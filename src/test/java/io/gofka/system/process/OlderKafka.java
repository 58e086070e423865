package io.gofka.system.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Brokers of an older Apache Kafka, whose jars Maven fetches. Before 3.0 they share a ZooKeeper.
 */
public final class OlderKafka implements AutoCloseable {
  private final String classPath;
  private final int zooKeeperPort = Ports.free();
  private final Optional<ForkedProcess> zooKeeper;

  public OlderKafka(String version) throws IOException {
    classPath =
        MavenJars.classPath(
            "org.apache.kafka:kafka_2.13:" + version, "ch.qos.logback:logback-classic:1.2.13");
    zooKeeper = version.startsWith("2.") ? Optional.of(startZooKeeper()) : Optional.empty();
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
