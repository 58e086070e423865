package io.gofka.system.process;

import static io.gofka.support.Hang.LIMIT;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * Apache Kafka from its Maven jars: a KRaft node, broker and controller in one when it is alone.
 */
public final class ApacheKafkaProcess extends BrokerProcess {
  private static final String QUORUM_SERVERS = "controller.quorum.bootstrap.servers";

  private final int controllerPort;
  private final Path config;
  private final String classPath;
  private Map<String, String> environment = Map.of();

  public ApacheKafkaProcess(BrokerSettings settings) {
    this(settings, Java.testClassPath());
  }

  /** Of another release. With {@code zookeeper.connect} among its settings, it is only a broker. */
  ApacheKafkaProcess(BrokerSettings settings, String classPath) {
    super(settings);
    this.classPath = classPath;
    this.controllerPort = settings.place().map(ClusterPlace::port).orElseGet(Ports::free);
    this.config = folder.resolve("server.properties");
  }

  static ApacheKafkaProcess withEnvironment(BrokerSettings settings, Map<String, String> added) {
    var kafka = new ApacheKafkaProcess(settings);
    kafka.environment = added;
    return kafka;
  }

  @Override
  Map<String, String> environment() {
    return environment;
  }

  /** A controller of a quorum whose voters can be changed, as Gofka's can. */
  public static ApacheKafkaProcess withDynamicQuorum(BrokerSettings settings) {
    ClusterPlace place = settings.place().orElseThrow();
    return new ApacheKafkaProcess(
        settings
            .with("controller.quorum.voters", "")
            .with(
                QUORUM_SERVERS,
                place.controllers().keySet().stream()
                    .map(place::controllerAddress)
                    .collect(Collectors.joining(","))));
  }

  /** A single node that tiers into a folder, with the plug-in of Kafka's own tests. */
  public static Broker withLocalTieredStorage(BrokerSettings settings) throws IOException {
    // Not a dependency of the tests: only the broker's class loader for plug-ins needs it.
    String artifact =
        "org.apache.kafka:kafka-storage:" + AppInfoParser.getVersion() + ":test-fixtures";
    String jar = MavenJars.classPath(artifact).split(File.pathSeparator)[0];
    return new ApacheKafkaProcess(
        settings
            .with("remote.log.storage.system.enable", "true")
            .with("remote.log.storage.manager.class.path", jar)
            .with(
                "remote.log.storage.manager.class.name",
                "org.apache.kafka.server.log.remote.storage.LocalTieredStorage")
            .with("rsm.config.dir", TestFolders.create("local-tiered-storage").toString())
            .with("log.initial.task.delay.ms", "100")
            .with("remote.log.manager.task.interval.ms", "200")
            .with("remote.log.metadata.manager.listener.name", "PLAINTEXT")
            .with("rlmm.config.remote.log.metadata.topic.num.partitions", "1")
            .with("rlmm.config.remote.log.metadata.topic.replication.factor", "1")
            .with("rlmm.config.remote.log.metadata.topic.min.isr", "1"));
  }

  @Override
  public void prepare() {
    try {
      format();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the configuration and formats the data folder, once. Start does it when need be. */
  private void format() throws IOException {
    if (Files.exists(config)) {
      return;
    }
    try (var out = Files.newBufferedWriter(config)) {
      properties().store(out, null);
    }
    if (usesZooKeeper()) {
      return;
    }
    var arguments = new ArrayList<>(List.of("format", "-t", CLUSTER_ID, "-c", config.toString()));
    if (settings.place().isEmpty()) {
      arguments.add("--standalone");
    } else if (settings.kafka().containsKey(QUORUM_SERVERS)) {
      ClusterPlace place = settings.place().get();
      arguments.add("--initial-controllers");
      arguments.add(
          place.controllers().keySet().stream()
              .map(voter -> voter + "@" + place.controllerAddress(voter) + ":" + new Uuid(1, voter))
              .collect(Collectors.joining(",")));
    }
    List<String> tool = Java.onClassPath(classPath, "256m", "kafka.tools.StorageTool", arguments);
    var format = ForkedProcess.run(withLauncher(tool), LIMIT);
    if (format.exitCode() != 0) {
      throw new IllegalStateException("Kafka's data folder was not formatted: " + format.all());
    }
  }

  private static final String CLUSTER_ID = "R29ma2FTeXN0ZW1UZXN0cw";

  @Override
  List<String> command() throws IOException {
    format();
    Path logging = folder.resolve("logback.xml");
    Files.writeString(logging, LOGGING);
    var options = new ArrayList<String>(settings.jvmOptions());
    options.add("-Dlogback.configurationFile=" + logging);
    options.addAll(List.of("-cp", classPath, "kafka.Kafka", config.toString()));
    List<String> command = Java.command(settings.heap(), options);
    return usesZooKeeper() ? Java.withJava17(command) : command;
  }

  private static final String LOGGING =
      """
      <configuration>
        <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%d %level %logger{0} %msg%n</pattern></encoder>
        </appender>
        <logger name="kafka.server.KafkaRaftServer" level="INFO"/>
        <root level="${kafka.log.level:-INFO}"><appender-ref ref="console"/></root>
      </configuration>
      """;

  @Override
  String readyText() {
    return usesZooKeeper()
        ? "KafkaServer [KafkaServer id=" + id() + "] started"
        : "Kafka Server started";
  }

  private boolean usesZooKeeper() {
    return settings.kafka().containsKey("zookeeper.connect");
  }

  private int id() {
    return settings.place().map(ClusterPlace::id).orElse(1);
  }

  /** Kafka's log is Kafka's affair: only its data goes. */
  @Override
  public void close() {
    if (isRunning()) {
      kill();
    }
    TestFolders.delete(dataDir());
  }

  private Properties properties() {
    var properties = new Properties();
    if (usesZooKeeper()) {
      properties.put("broker.id", Integer.toString(id()));
      properties.put("listeners", "PLAINTEXT://" + bootstrap());
    } else {
      settings
          .place()
          .ifPresentOrElse(place -> putPlace(properties, place), () -> putAlone(properties));
      putListeners(properties);
    }
    if (settings.place().isEmpty()) {
      putOneReplica(properties);
    }
    properties.put("log.dirs", dataDir().toString());
    properties.putAll(settings.kafka());
    return properties;
  }

  /** A controller that is no broker has two listeners: for other nodes, and for Kafka's tools. */
  private void putListeners(Properties properties) {
    boolean broker = settings.place().map(ClusterPlace::isBroker).orElse(true);
    boolean controller = settings.place().map(ClusterPlace::isController).orElse(true);
    var listeners = new ArrayList<String>();
    if (controller) {
      listeners.add("CONTROLLER://" + host() + ":" + controllerPort);
    }
    listeners.add((broker ? "PLAINTEXT://" : "TOOLS://") + bootstrap());
    properties.put("listeners", String.join(",", listeners));
    properties.put("controller.listener.names", broker ? "CONTROLLER" : "CONTROLLER,TOOLS");
    properties.put(
        "listener.security.protocol.map",
        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,TOOLS:PLAINTEXT");
  }

  private void putAlone(Properties properties) {
    properties.put("process.roles", "broker,controller");
    properties.put("node.id", "1");
    properties.put(QUORUM_SERVERS, "127.0.0.1:" + controllerPort);
  }

  /** What a single node needs; its defaults are meant for three. */
  private static void putOneReplica(Properties properties) {
    properties.put("offsets.topic.replication.factor", "1");
    properties.put("transaction.state.log.replication.factor", "1");
    properties.put("transaction.state.log.min.isr", "1");
    properties.put("share.coordinator.state.topic.replication.factor", "1");
    properties.put("share.coordinator.state.topic.min.isr", "1");
  }

  private static void putPlace(Properties properties, ClusterPlace place) {
    properties.put("process.roles", String.join(",", place.roles()));
    properties.put("node.id", Integer.toString(place.id()));
    properties.put(
        "controller.quorum.voters",
        place.controllers().keySet().stream()
            .map(voter -> voter + "@" + place.controllerAddress(voter))
            .collect(Collectors.joining(",")));
  }
}
