package io.gofka.cli.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.CommandError;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.LogStream;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.launch.ClassDataArchive;
import io.gofka.client.value.TopicNames;
import io.gofka.local.HeldPort;
import io.gofka.local.LocalCluster;
import io.gofka.local.LocalClusterBuilder;
import io.gofka.protocol.record.compression.CodecFiles;
import io.gofka.tools.clusterfile.ClusterFileException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka dev}: a cluster in the memory of this process. */
@Command(
    name = "dev",
    description = {
      DevCommand.SUMMARY,
      "It has the dashboard and the schema registry, and keeps nothing: its records are in memory."
          + " Only programs on this machine can connect. It reads no settings from variables."
    },
    footer = {
      "",
      "With --json, it takes free ports, and prints one line when it is ready:",
      "  {\"bootstrap\":\"127.0.0.1:40001\",\"dashboard\":\"http://127.0.0.1:40002/\",",
      "  \"schemaRegistry\":\"http://127.0.0.1:40002/registry\",",
      "  \"nodes\":[{\"id\":1,\"bootstrap\":\"127.0.0.1:40001\"}]}",
      "",
      "With --until-input-ends, each line of the standard input is a command:",
      "  kill ID     End a node as kill -9 does.",
      "  stop ID     Let a node hand over its partitions, and end it.",
      "  start ID    Start a node that has ended, with its port and its records.",
      "  restart ID  Kill a node, and start it.",
      "When a command is done, its answer is a line on the standard output:",
      "  {\"ok\":true} or {\"ok\":false,\"error\":\"...\"}"
    })
public final class DevCommand implements Callable<Integer> {
  public static final String SUMMARY = "Start a throwaway cluster, for development or a test.";

  private static final int USUAL_PORT = 9092;
  private static final int USUAL_HTTP_PORT = 8080;
  private static final int ANY_PORT = 0;

  @Mixin private CommandOutput output;

  @Option(
      names = "--nodes",
      paramLabel = "NUMBER",
      defaultValue = "1",
      description =
          "Number of nodes, 1 to 9. Topics have as many replicas, up to 3. Default:"
              + " ${DEFAULT-VALUE}.")
  private int nodes;

  @Option(
      names = "--topic",
      paramLabel = "NAME[:PARTITIONS]",
      description = "Create this topic, by default with one partition. May be repeated.")
  private List<String> topics = List.of();

  @Option(
      names = {"-c", "--config"},
      paramLabel = "NAME=VALUE",
      description = "A setting of all brokers, by its Kafka name. May be repeated.")
  private List<String> settings = List.of();

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Apply this cluster file. Its topics get at most one replica for each node.")
  private Optional<Path> clusterFile;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Port of node 1 for Kafka's clients. Further nodes count up; 0 takes free ports."
              + " Default: 9092, but free ports with --json or if a port is in use.")
  private Optional<Integer> port;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      description =
          "Port of the dashboard and the schema registry; 0 takes a free port. Default: 8080, but"
              + " a free port with --json or if 8080 is in use.")
  private Optional<Integer> httpPort;

  @Option(
      names = "--until-input-ends",
      description =
          "Read commands from the standard input, and end when it closes, as it does when the"
              + " parent process ends. Default: run until Ctrl-C.")
  private boolean untilInputEnds;

  @Override
  public Integer call() throws InterruptedException {
    LogStream.showWarnings();
    avoidTemporaryFiles();
    LocalClusterBuilder builder = output.checked(this::builder);
    LocalCluster started;
    try {
      started = builder.start();
    } catch (RuntimeException | AssertionError failure) {
      return output.fail(new CommandError("START_FAILED", lines(failure)));
    }
    Caller caller = new Caller();
    try (LocalCluster cluster = started) {
      cluster.notes().forEach(output::warn);
      printAddresses(cluster);
      ClassDataArchive.maybeMake();
      if (untilInputEnds) {
        new NodeCommands(cluster)
            .serve(new InputStreamReader(StandardStreams.in(), UTF_8), output.out());
      } else {
        new CountDownLatch(1).await();
      }
    }
    // A caller that has ended during the start has left no reader for the addresses.
    if (caller.hasEnded() || output.out().checkError()) {
      ClassDataArchive.cancel();
    }
    return 0;
  }

  /** Only a cluster file has a line for each mistake. Other line breaks come from a given value. */
  private static List<String> lines(Throwable failure) {
    return failure.getCause() instanceof ClusterFileException
        ? sentence(failure).lines().toList()
        : List.of(sentence(failure));
  }

  /** Native libraries are unpacked into files, which a killed process can't delete. */
  private static void avoidTemporaryFiles() {
    System.getProperties().putIfAbsent("io.netty.transport.noNative", "true");
    CodecFiles.avoid();
  }

  private LocalClusterBuilder builder() {
    LocalClusterBuilder builder = new LocalClusterBuilder().nodes(nodes);
    topics.forEach(topic -> addTopic(builder, topic));
    settings.forEach(setting -> addSetting(builder, setting));
    clusterFile.ifPresent(builder::clusterFile);
    int first = port.orElseGet(() -> usualIfFree(USUAL_PORT, nodes));
    if (first != ANY_PORT) {
      builder.port(first);
    }
    return builder.httpPort(httpPort.orElseGet(() -> usualIfFree(USUAL_HTTP_PORT, 1)));
  }

  private static void addTopic(LocalClusterBuilder builder, String topic) {
    String[] parts = topic.split(":", 2);
    if (parts.length == 2 && !parts[1].matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          "--topic must be NAME or NAME:PARTITIONS, as in orders:3, but is '" + topic + "'.");
    }
    builder.topic(TopicNames.check(parts[0]), parts.length == 2 ? Integer.parseInt(parts[1]) : 1);
  }

  private static void addSetting(LocalClusterBuilder builder, String setting) {
    int equals = setting.indexOf('=');
    if (equals < 1) {
      throw new IllegalArgumentException(
          "--config must be NAME=VALUE, as in num.partitions=3, but is '" + setting + "'.");
    }
    builder.setting(setting.substring(0, equals), setting.substring(equals + 1));
  }

  private int usualIfFree(int first, int count) {
    if (output.json()) {
      return ANY_PORT;
    }
    for (int wanted : IntStream.range(first, first + count).toArray()) {
      if (!HeldPort.isFree(wanted)) {
        output.warn("Port " + wanted + " is in use, so this cluster takes another port.");
        return ANY_PORT;
      }
    }
    return first;
  }

  private void printAddresses(LocalCluster cluster) {
    URI dashboard = cluster.dashboard().orElseThrow();
    URI registry = dashboard.resolve("registry");
    if (output.json()) {
      JsonArray all = new JsonArray();
      cluster.addresses().forEach((id, at) -> all.add(JsonObject.of("id", id, "bootstrap", at)));
      JsonObject ready =
          new JsonObject()
              .put("bootstrap", cluster.bootstrap())
              .put("dashboard", dashboard.toString())
              .put("schemaRegistry", registry.toString())
              .put("nodes", all);
      output.out().println(ready.encode());
    } else {
      output.out().println("Kafka clients:    " + cluster.bootstrap());
      output.out().println("Dashboard:        " + dashboard);
      output.out().println("Schema registry:  " + registry);
      output.out().println("The records are in memory. Ctrl-C ends the cluster, and deletes them.");
    }
    output.out().flush();
  }

  static String sentence(Throwable failure) {
    String message = failure.getMessage() == null ? failure.toString() : failure.getMessage();
    return message.endsWith(".") ? message : message + ".";
  }
}
