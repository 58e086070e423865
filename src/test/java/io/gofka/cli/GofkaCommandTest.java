package io.gofka.cli;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.node.NodeStarter;
import io.gofka.node.RunningNode;
import io.gofka.node.StartException;
import io.gofka.node.config.NodeConfig;
import io.gofka.platform.config.BrokerNetworkKeys;
import io.gofka.support.InCi;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@InCi
class GofkaCommandTest {
  @TempDir private Path folder;

  private final BlockingQueue<Integer> exits = new LinkedBlockingQueue<>();
  private final List<NodeConfig> started = new ArrayList<>();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final ByteArrayOutputStream runnerErrors = new ByteArrayOutputStream();
  private NodeStarter starter =
      config -> {
        started.add(config);
        return Future.succeededFuture(new Node());
      };

  @Test
  void withoutArgumentsAServerWithDefaultsRuns() {
    assertEquals(GofkaCommand.RUNNING, run(Map.of()));
    assertEquals("gofka-1", started.get(0).server().nodeId());
  }

  @Test
  void serverTakesItsFileFromTheOptionOrElseFromTheEnvironment() throws IOException {
    String first = Files.writeString(folder.resolve("a.yaml"), "server.id: 1").toString();
    String second = Files.writeString(folder.resolve("b.yaml"), "server.id: 2").toString();
    Map<String, String> environment = Map.of(ServerRunner.CONFIG_PATH_VARIABLE, second);
    assertEquals(GofkaCommand.RUNNING, run(environment, "server", "--config", first));
    assertEquals(GofkaCommand.RUNNING, run(environment, "server", "--config=" + first));
    assertEquals(GofkaCommand.RUNNING, run(environment, "server"));
    assertEquals(GofkaCommand.RUNNING, run(environment));
    assertEquals(
        List.of(1, 1, 2, 2),
        started.stream().map(config -> config.server().id().orElseThrow()).toList());
  }

  @Test
  void portAndDataTakePrecedenceOverOtherSettings() {
    Path data = folder.resolve("my ${data}");
    Map<String, String> environment =
        Map.of("KAFKA_LISTENERS", "PLAINTEXT://localhost:7", "SERVER_DATA_DIR", "other");
    assertEquals(GofkaCommand.RUNNING, run(Map.of(), "server", "--port", "19092"));
    assertEquals(
        GofkaCommand.RUNNING, run(environment, "server", "--port=29092", "--data=" + data));
    assertEquals(
        List.of("[PLAINTEXT://127.0.0.1:19092]", "[PLAINTEXT://localhost:29092]"),
        started.stream()
            .map(it -> it.kafka().get(BrokerNetworkKeys.LISTENERS).toString())
            .toList());
    assertEquals(data, started.get(1).server().dataDir());
    assertEquals(List.of(data), started.get(1).server().logDirs());
  }

  @Test
  void portKeepsTheNoteOnADefaultListenerThatOtherMachinesCannotReach() {
    String address = "node7.example";
    run(Map.of("SERVER_ADDRESS", address), "server", "--port=19092");
    run(
        Map.of("SERVER_ADDRESS", address, "KAFKA_LISTENERS", "PLAINTEXT://127.0.0.1:7"),
        "server",
        "--port=19092");
    assertEquals(
        List.of(
            "Other nodes reach this one at node7.example, but Kafka clients only from this machine,"
                + " because listeners isn't set. To accept others, set"
                + " KAFKA_LISTENERS=PLAINTEXT://0.0.0.0:19092."),
        started.get(0).notes());
    assertEquals(List.of(), started.get(1).notes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --port=1     | KAFKA_ADVERTISED_LISTENERS | PLAINTEXT://host:9092   | option --port: advertised.listeners (environment variable KAFKA_ADVERTISED_LISTENERS) tells
          --port=1     | KAFKA_LISTENERS            | PLAINTEXT://:2,SSL://:3 | has 2 listeners for clients
          --port=1     | SERVER_ROLES               | controller              | option --port: the port is for Kafka's clients, but this node is no broker
          --port=1     | KAFKA_PROCESS_ROLES        | controller              | option --port: the port is for Kafka's clients, but this node is no broker
          --port=1     | SERVER_ROLES               | visualizer              | option --port: the port is for Kafka's clients, but this node is no broker
          --port=65536 | HOME                       | /                       | option --port: listeners is "PLAINTEXT://127.0.0.1:65536"
          --data=here  | KAFKA_LOG_DIRS             | there                   | option --data: log.dirs (environment variable KAFKA_LOG_DIRS) names
          """)
  void optionThatCannotHaveItsEffectIsRefused(
      String option, String variable, String value, String message) {
    assertEquals(1, run(Map.of(variable, value), "server", option));
    String told = runnerErrors.toString(StandardCharsets.UTF_8);
    assertTrue(told.contains(message), told);
    assertEquals(List.of(), started);
  }

  @Test
  void mistakesInTheConfigurationEndWithOneAndALineEach() throws IOException {
    Path file = Files.writeString(folder.resolve("bad.yaml"), "server.id: x\nserver.port: y");
    assertEquals(1, run(Map.of(), "server", "--config", file.toString()));
    assertEquals(
        List.of(
            "The configuration has 2 mistakes:",
            "  " + file + ":1: server.id is \"x\", but must be a whole number from 0 to 2147483647",
            "  " + file + ":2: server.port is \"y\", but must be a port, from 0 to 65535"),
        runnerErrors.toString(StandardCharsets.UTF_8).lines().toList());
    assertEquals(List.of(), started);
  }

  @Test
  void nodeThatCannotStartEndsWithOneAndItsSentence() {
    starter = config -> Future.failedFuture(new StartException("Port 9092 is in use."));
    assertEquals(1, run(Map.of(), "server"));
    assertEquals("Port 9092 is in use.\n", runnerErrors.toString(StandardCharsets.UTF_8));
  }

  @Test
  void bugAtTheStartIsToldWhoeverLogs() {
    starter = config -> Future.failedFuture(new ClassCastException("an unknown logger"));
    assertEquals(1, run(Map.of(), "server"));
    String told = runnerErrors.toString(StandardCharsets.UTF_8);
    assertTrue(told.contains("ClassCastException: an unknown logger"), told);
  }

  @Test
  void nodeThatCanNotGoOnEndsTheProcessWithOneAndItsSentence() throws InterruptedException {
    Promise<String> broken = Promise.promise();
    starter = config -> Future.succeededFuture(new Node(broken.future()));
    assertEquals(GofkaCommand.RUNNING, run(Map.of(), "server"));
    broken.complete("All log directories have been broken for 60 s");
    assertEquals(1, exits.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    assertEquals(
        "All log directories have been broken for 60 s. The node stops.\n",
        runnerErrors.toString(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          servr             | There is no command 'gofka servr'; did you mean 'gofka server'?
          Serv              | There is no command 'gofka Serv'; did you mean 'gofka server'?
          balance           | There is no command 'gofka balance'; did you mean 'gofka cluster balance'?
          foo               | There is no command 'gofka foo'
          produce           | Missing required parameter: 'TOPIC'
          reset             | There is no command 'gofka reset'; did you mean 'gofka groups reset' or 'gofka streams reset'?
          records delete t --before=soon | --before takes earliest, latest, an offset such as 4711, an age such as 1h, or a time such as 2026-01-01T09:14 or @1767258840000 (milliseconds since 1970); not 'soon'
          consume t --zookeeper=x | Unknown option: '--zookeeper'; write --bootstrap HOST:PORT instead
          consume t --csv --format=%s | --csv and --format don't go together: leave one out
          consume t -f %s   | '%s' is no topic; write --format before it
          consume t --pattern=t | Name topics or give --pattern, not both
          consume t -g g --last=1 | A group begins at its committed offsets: leave out --group, or --last
          consume t -g g --isolation-level=read_uncommitted | --group always reads with read_committed: leave out --group, or --isolation-level
          consume t --follow --to=5 | --follow has no end: leave out --to
          configs orders x  | 'orders' has no settings; write for instance 'gofka configs topic orders'
          cluster blance    | There is no command 'gofka cluster blance'; did you mean 'gofka cluster balance'?
          help servr        | There is no command 'gofka servr'; did you mean 'gofka server'?
          help cluster x    | There is no command 'gofka cluster x'; available are add-controller, remove-controller, remove, balance, elect-leaders, help
          a.yaml            | Unexpected argument: 'a.yaml'; did you mean 'gofka server --config a.yaml'?
          server a.properties | Unexpected argument: 'a.properties'; did you mean 'gofka server --config a.properties'?
          -b a:1            | Unknown option: '-b'; give a command too, as in 'gofka topics -b'
          --foo             | Unknown option: '--foo'
          --config=x        | Unknown option: '--config'; it belongs to 'gofka server'
          brokers --boot x  | Unknown option: '--boot'; did you mean '--bootstrap'?
          brokers --timout=1 | Unknown option: '--timout'; did you mean '--timeout'?
          brokers --timeout=x | Invalid value for option '--timeout': 'x' is not a whole number of seconds
          cluster remove gofka-3 | Invalid value for positional parameter at index 0 (NODE): 'gofka-3' is not a whole number; 'gofka cluster' shows each node's number beside its name
          cluster remove-controller gofka-3 | Invalid value for positional parameter at index 0 (NODE): 'gofka-3' is not a whole number; 'gofka cluster' shows each node's number beside its name
          server --config   | Missing required parameter for option '--config' (FILE)
          server --confg x  | Unknown option: '--confg'; did you mean '--config'?
          server extra      | Unmatched argument at index 1: 'extra'
          version extra     | Unmatched argument at index 1: 'extra'
          """)
  void wrongCommandLinesEndWithTwoALineAndTheUsage(String arguments, String told) {
    assertEquals(2, run(Map.of(), arguments.split(" ", -1)));
    List<String> lines = err.toString().lines().toList();
    assertEquals(3, lines.size(), lines.toString());
    assertEquals(told, lines.get(0));
    assertTrue(lines.get(1).startsWith("Usage: gofka"), lines.get(1));
    assertEquals(List.of(), started);
    assertEquals("", out.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "--help",
    "-h",
    "help",
    "server --help",
    "help server",
    "help cluster balance",
    "cluster help balance",
    "version --help",
    "help --help",
    "--version",
    "version",
    "-V"
  })
  void askingStartsNothingAndEndsWithZero(String arguments) {
    assertEquals(0, run(Map.of(), arguments.split(" ", -1)));
    assertEquals(List.of(), started);
    assertEquals("", err.toString());
    boolean version = Set.of("--version", "version", "-V").contains(arguments);
    assertTrue(out.toString().startsWith(version ? "gofka " : "Usage: gofka"), out.toString());
  }

  @Test
  void helpListsEachCommandOnceUnderItsTask() {
    run(Map.of(), "--help");
    assertTrue(out.toString().matches("(?s).*\\RStart a cluster:\\R  server .*"), out.toString());
    for (String name : CommandList.names()) {
      assertEquals(
          1, out.toString().lines().filter(it -> it.startsWith("  " + name + " ")).count(), name);
    }
  }

  @Test
  void helpOfACommandBelowAnotherIsItsOwn() {
    assertEquals(0, run(Map.of(), "help", "cluster", "balance"));
    assertTrue(out.toString().startsWith("Usage: gofka cluster balance "), out.toString());
  }

  @Test
  void configurationFileMayLieBelowTheHomeDirectory() {
    assertEquals(1, run(Map.of(), "server", "--config=~/gofka-none.yaml"));
    assertEquals(
        "  " + System.getProperty("user.home") + "/gofka-none.yaml: the file doesn't exist",
        runnerErrors.toString(StandardCharsets.UTF_8).lines().toList().get(1));
    assertEquals(1, run(Map.of(), "server", "--config=~nobody/a.yaml"));
    assertTrue(
        runnerErrors
            .toString(StandardCharsets.UTF_8)
            .contains("for a folder of that name, write ./~nobody/a.yaml"),
        runnerErrors::toString);
  }

  @Test
  void helpNamesEveryCommandAndOption() {
    run(Map.of(), "--help");
    run(Map.of(), "server", "--help");
    for (String named : List.of("server", "version", "help", "--config=FILE", "--version")) {
      assertTrue(out.toString().contains(named), named + " is missing in " + out);
    }
    assertTrue(out.toString().contains(ServerRunner.CONFIG_PATH_VARIABLE));
  }

  private int run(Map<String, String> environment, String... arguments) {
    PrintStream errors = new PrintStream(runnerErrors, true, StandardCharsets.UTF_8);
    ServerRunner runner =
        new ServerRunner(config -> starter.start(config), environment, errors, exits::add);
    return GofkaCommand.run(
        runner, new PrintWriter(out, true), new PrintWriter(err, true), arguments);
  }

  private static final class Node implements RunningNode {
    private final Future<String> broken;

    Node() {
      this(Promise.<String>promise().future());
    }

    Node(Future<String> broken) {
      this.broken = broken;
    }

    @Override
    public Future<String> broken() {
      return broken;
    }

    @Override
    public boolean isBroker() {
      return true;
    }

    @Override
    public List<String> bootstrapAddresses() {
      return List.of("127.0.0.1:9092");
    }

    @Override
    public Future<Void> stop() {
      return Future.succeededFuture();
    }
  }
}
