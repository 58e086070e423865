package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.Listing;
import io.gofka.cli.text.TextTable;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.Clock;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.Voters;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka brokers}: addresses, states and numbers of partitions of all brokers. */
@Command(name = "brokers", description = BrokersCommand.SUMMARY)
public final class BrokersCommand implements Callable<Integer> {
  public static final String SUMMARY =
      "Show the brokers of a cluster and their numbers of partitions.";

  /** Time between two requests of {@code --wait}. */
  private static final int PAUSE_MS = 1_000;

  @Mixin private ClientConnection connection;

  private record Line(int id, Optional<String> name, Broker broker, BrokerLoad load) {
    /** A broker without replicas doesn't matter: it may have left for good. */
    boolean isInSync() {
      return load.replicas().all() == 0 || (load.outOfSync().all() == 0 && !broker.fenced());
    }
  }

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description =
          "Wait until all replicas are in sync, as between the steps of a rolling restart. If that takes longer than SECONDS, the exit code is 1.")
  private int waitSeconds;

  @Override
  public Integer call() {
    if (waitSeconds < 0) {
      throw connection.mistake("--wait takes a number of seconds");
    }
    return waitSeconds == 0
        ? ClusterCommand.showNodes(
            connection,
            (tools, cluster) ->
                show(linesOf(cluster, tools.partitions().list().await().indefinitely()), tools))
        : connection.administer(this::awaitInSync);
  }

  /** Shows the last answer. While nodes restart, there may be none for a while. */
  private int awaitInSync(Tools tools) throws InterruptedException {
    long endMs = Clock.SYSTEM.nowMs() + TimeUnit.SECONDS.toMillis(waitSeconds);
    while (true) {
      boolean last = Clock.SYSTEM.nowMs() >= endMs;
      try {
        ClusterDescription cluster = tools.nodes().describe().await().indefinitely();
        List<Line> lines = linesOf(cluster, tools.partitions().list().await().indefinitely());
        boolean inSync = lines.stream().allMatch(Line::isInSync);
        if (inSync || last) {
          show(lines, tools);
          warnOfLostVotes(cluster);
          return inSync
              ? 0
              : connection.fail(
                  new CommandError(
                      "TIMED_OUT", "Not all replicas are in sync after " + waitSeconds + " s."));
        }
      } catch (GofkaException unanswered) {
        if (last || Failures.isDenied(unanswered.getCause())) {
          throw unanswered;
        }
      }
      Thread.sleep(PAUSE_MS);
    }
  }

  /** Replicas in sync suggest that the next node can be stopped, which may stop the quorum. */
  private void warnOfLostVotes(ClusterDescription cluster) {
    for (ClusterDescription.Node node : cluster.nodes()) {
      if (node.controller().flatMap(ClusterDescription.Controller::lostVote).isPresent()) {
        connection.noteProblem();
        connection.out().flush();
        connection
            .err()
            .println(
                "Warning: The vote of node %s is lost, so stopping another controller can stop the quorum. %s"
                    .formatted(node.id(), Voters.remedyForLostVote(node.id())));
      }
    }
  }

  private static List<Line> linesOf(ClusterDescription cluster, List<PartitionLayout> partitions) {
    return cluster.nodes().stream()
        .filter(node -> node.broker().isPresent())
        .map(
            node ->
                new Line(
                    node.id(),
                    node.name(),
                    node.broker().get(),
                    BrokerLoad.of(node.id(), partitions)))
        .toList();
  }

  private void show(List<Line> lines, Tools tools) {
    Map<Integer, Boolean> cordoned = tools.partitions().cordons().await().indefinitely();
    new Listing<>("brokers", lines, line -> json(line).put("cordoned", cordoned.get(line.id)))
        .print(connection, (all, out) -> print(all, cordoned, out));
  }

  private static void print(List<Line> lines, Map<Integer, Boolean> cordoned, PrintWriter out) {
    TextTable table =
        new TextTable(
            "BROKER", "NAME", "ADDRESS", "RACK", "STATE", "LEADERS", "REPLICAS", "OUT OF SYNC");
    for (Line line : lines) {
      table.add(
          line.id,
          line.name.orElse("-"),
          line.broker.address(),
          line.broker.rack().orElse("-"),
          line.broker.fenced()
              ? "fenced"
              : cordoned.getOrDefault(line.id, false) ? "cordoned" : "active",
          line.load.leaders().cell(),
          line.load.replicas().cell(),
          line.load.outOfSync().cell());
    }
    table.print(out);
    if (lines.stream().anyMatch(line -> line.load.replicas().internal() > 0)) {
      out.println("After a +: partitions of internal topics.");
    }
  }

  private static JsonObject json(Line line) {
    return new JsonObject()
        .put("id", line.id)
        .put("name", line.name.orElse(null))
        .put("host", line.broker.address().host())
        .put("port", line.broker.address().port())
        .put("rack", line.broker.rack().orElse(null))
        .put("fenced", line.broker.fenced())
        .put("leaders", line.load.leaders().all())
        .put("replicas", line.load.replicas().all())
        .put("outOfSync", line.load.outOfSync().all());
  }
}
