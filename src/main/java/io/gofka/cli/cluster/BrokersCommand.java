package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.Listing;
import io.gofka.cli.text.TextTable;
import io.gofka.client.GofkaException;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.Voters;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  private static final ErrorCode DENIED = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;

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
        ? ClusterCommand.showNodes(connection, this::showAsAllowed)
        : connection.administer(this::awaitInSync);
  }

  private void showAsAllowed(Tools tools, Partial<ClusterDescription> cluster) {
    if (isDenied(tools, cluster)) {
      connection.note(
          new Fault(
              DENIED,
              "names and cordons are unknown, because this user lacks Describe on the cluster;"
                  + " only the topics that the user may see are counted",
              Set.of()));
    }
    List<PartitionLayout> partitions = tools.partitions().list().await().indefinitely();
    List<Line> lines = linesOf(cluster.value(), partitions);
    noteUnlisted(unlisted(lines, partitions));
    show(lines, tools);
  }

  /** Before Kafka 4.0, a cluster lists only its running brokers. */
  private static List<Integer> unlisted(List<Line> lines, List<PartitionLayout> partitions) {
    return partitions.stream()
        .flatMap(partition -> partition.replicas().stream())
        .distinct()
        .filter(id -> lines.stream().noneMatch(line -> line.id == id))
        .sorted()
        .toList();
  }

  private void noteUnlisted(List<Integer> brokerIds) {
    for (int id : brokerIds) {
      connection.note(
          new Fault(
              ErrorCode.BROKER_NOT_AVAILABLE,
              "broker " + id + " has replicas, but is not running",
              Set.of()));
    }
  }

  /** Shows the last answer. While nodes restart, there may be none for a while. */
  private int awaitInSync(Tools tools) throws InterruptedException {
    long endMs = Clock.SYSTEM.nowMs() + TimeUnit.SECONDS.toMillis(waitSeconds);
    while (true) {
      boolean last = Clock.SYSTEM.nowMs() >= endMs;
      try {
        ClusterDescription cluster = nodesForWaiting(tools);
        List<PartitionLayout> partitions = tools.partitions().list().await().indefinitely();
        List<Line> lines = linesOf(cluster, partitions);
        List<Integer> unlisted = unlisted(lines, partitions);
        boolean inSync = unlisted.isEmpty() && lines.stream().allMatch(Line::isInSync);
        if (inSync || last) {
          noteUnlisted(unlisted);
          show(lines, tools);
          warnOfLostVotes(cluster);
          return inSync
              ? 0
              : connection.fail(
                  new CommandError(
                      "TIMED_OUT", "Not all replicas are in sync after " + waitSeconds + " s."));
        }
      } catch (GofkaException unanswered) {
        if (last || unanswered instanceof GofkaException.AccessDenied) {
          throw unanswered;
        }
      }
      Thread.sleep(PAUSE_MS);
    }
  }

  /** A user with few rights is refused: hidden topics could be out of sync. */
  private static ClusterDescription nodesForWaiting(Tools tools) {
    ClusterDescription cluster = tools.nodes().describeWithAnyController().await().indefinitely();
    if (!cluster.quorum().isKnown()) {
      requireDescribe(tools, cluster);
    }
    return cluster;
  }

  /** With ZooKeeper, the log directories tell whether the user may describe the cluster. */
  private static void requireDescribe(Tools tools, ClusterDescription cluster) {
    for (ClusterDescription.Node node : cluster.nodes().stream().limit(1).toList()) {
      tools.partitions().logDirectoriesWithoutReplicas(node.id()).await().indefinitely();
    }
  }

  private static boolean isDenied(Tools tools, Partial<ClusterDescription> cluster) {
    if (!has(cluster, ErrorCode.UNSUPPORTED_VERSION)) {
      return has(cluster, DENIED);
    }
    try {
      requireDescribe(tools, cluster.value());
      return false;
    } catch (GofkaException failure) {
      return failure instanceof GofkaException.AccessDenied;
    }
  }

  private static boolean has(Partial<?> answer, ErrorCode code) {
    return answer.faults().stream().anyMatch(fault -> fault.code() == code);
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
