package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.ServerRunner;
import io.gofka.cli.balance.BalancePlan;
import io.gofka.cli.balance.BalancePlanner;
import io.gofka.cli.balance.ClusterLoad;
import io.gofka.cli.balance.ClusterLoad.Member;
import io.gofka.cli.balance.ClusterLoad.Participation;
import io.gofka.cli.balance.ClusterLoad.Placement;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.admin.ClusterDescription;
import io.gofka.client.admin.ClusterDescription.Broker;
import io.gofka.client.admin.ClusterDescription.Node;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka cluster balance}: distributes partitions evenly over the brokers. */
@Command(
    name = "balance",
    description = {
      "Distribute leaders, replicas and bytes evenly over the brokers, and replicas over racks.",
      "Ctrl-C cancels the moves under way; run the command again to continue.",
      "--json requires --dry-run and prints the plan."
    },
    optionListHeading = "%nOptions:%n")
final class BalanceCommand implements Callable<Integer> {
  private static final long BYTES_PER_MIB = 1 << 20;
  private static final int MAX_BATCH = 1_000;

  /** Maximum time after Ctrl-C to cancel the moves under way. */
  private static final long STOP_TIMEOUT_MS = 30_000;

  @Mixin private ClientConnection connection;

  @Option(names = "--dry-run", description = "Show the plan without moving anything.")
  private boolean dryRun;

  @Option(
      names = "--throttle",
      paramLabel = "MIB",
      defaultValue = "50",
      description =
          "Maximum copy rate of each broker in MiB per second; 0 for no limit. Default:"
              + " ${DEFAULT-VALUE}.")
  private long throttleMib;

  @Option(
      names = "--batch",
      paramLabel = "COUNT",
      defaultValue = "20",
      description = "Number of partitions copied at the same time. Default: ${DEFAULT-VALUE}.")
  private int batch;

  @Option(
      names = "--drain",
      paramLabel = "BROKER",
      split = ",",
      description = "Ids of brokers to remove all partitions from, separated by commas.")
  private Set<Integer> drained = Set.of();

  @Option(
      names = "--cancel",
      description = "Cancel all moves under way in the cluster, and remove their throttles.")
  private boolean cancel;

  /** The current state of the cluster. */
  private record Found(ClusterLoad load, Map<TopicPartition, Integer> leaders, int moving) {
    BalanceReport report(BalancePlan plan) {
      return new BalanceReport(load, leaders, plan);
    }
  }

  @Override
  public Integer call() {
    if (throttleMib < 0 || throttleMib > Long.MAX_VALUE / BYTES_PER_MIB) {
      throw connection.mistake("--throttle takes MiB per second, or 0 for no limit");
    }
    if (batch < 1 || batch > MAX_BATCH) {
      throw connection.mistake("--batch takes 1 to " + MAX_BATCH);
    }
    if (connection.json() && !dryRun) {
      throw connection.mistake("--json requires --dry-run");
    }
    return connection.administer(cancel ? this::cancelAll : dryRun ? this::show : this::carryOut);
  }

  // ---- The plan

  private int show(ClientAdmin admin) {
    PrintWriter out = connection.out();
    Found found = find(admin);
    BalanceReport report = found.report(BalancePlanner.plan(found.load));
    if (connection.json()) {
      out.println(report.json().encodePrettily());
    } else {
      report.print(out);
      if (found.moving > 0) {
        out.println(found.moving + " partitions are already being moved and not part of the plan");
      }
    }
    return print(report.obstacles());
  }

  /** The exit code. */
  private int print(List<String> obstacles) {
    if (obstacles.isEmpty()) {
      return 0;
    }
    String separator = connection.json() ? "; " : System.lineSeparator();
    return connection.fail(new CommandError("IMPOSSIBLE", String.join(separator, obstacles)));
  }

  private Found find(ClientAdmin admin) {
    ClusterDescription cluster = admin.cluster().await().indefinitely();
    Set<TopicPartition> moving = admin.moving().await().indefinitely();
    List<PartitionLayout> partitions = admin.partitions().await().indefinitely();
    Map<TopicPartition, Long> sizes = admin.partitionSizes().await().indefinitely();
    List<Member> members = new ArrayList<>();
    Set<Integer> unknown = new TreeSet<>(drained);
    for (Node node : cluster.nodes()) {
      node.broker()
          .ifPresent(
              broker -> {
                unknown.remove(node.id());
                members.add(new Member(node.id(), broker.rack(), participation(node.id(), broker)));
              });
    }
    if (!unknown.isEmpty()) {
      throw new ApiException(
          ErrorCode.BROKER_ID_NOT_REGISTERED,
          "--drain: there is no broker "
              + unknown.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }
    List<Placement> placements =
        partitions.stream()
            .map(
                state ->
                    new Placement(
                        state.partition(),
                        state.replicas(),
                        sizes.getOrDefault(state.partition(), 0L),
                        moving.contains(state.partition()) || !state.hasLeader()))
            .toList();
    Map<TopicPartition, Integer> leaders = new HashMap<>();
    partitions.stream()
        .filter(PartitionLayout::hasLeader)
        .forEach(state -> leaders.put(state.partition(), state.leaderId()));
    return new Found(new ClusterLoad(members, placements), leaders, moving.size());
  }

  private Participation participation(int id, Broker broker) {
    if (drained.contains(id)) {
      return Participation.DRAINED;
    }
    return broker.fenced() ? Participation.FENCED : Participation.BALANCED;
  }

  // ---- Execution

  private int carryOut(ClientAdmin admin) throws InterruptedException {
    PrintWriter out = connection.out();
    Found found = find(admin);
    if (found.moving > 0) {
      throw new ApiException(
          ErrorCode.REASSIGNMENT_IN_PROGRESS,
          found.moving
              + " partitions are already being moved; wait for them, or cancel the moves with"
              + " 'gofka cluster balance --cancel'");
    }
    BalancePlan plan = BalancePlanner.plan(found.load);
    BalanceReport report = found.report(plan);
    report.print(out);
    out.flush();
    long rate = throttleMib == 0 ? BalanceRun.Settings.UNLIMITED : throttleMib * BYTES_PER_MIB;
    BalanceRun run =
        new BalanceRun(
            admin,
            new BalanceRun.Settings(batch, rate),
            line -> {
              out.println(line);
              out.flush();
            },
            Clock.SYSTEM);
    CountDownLatch over = new CountDownLatch(1);
    Thread atCtrlC =
        new Thread(
            () -> {
              run.stop();
              await(over);
            },
            "gofka-stop-balancing");
    Runtime.getRuntime().addShutdownHook(atCtrlC);
    try {
      return Math.max(print(run.carryOut(plan), out), print(report.obstacles()));
    } catch (ApiException | ClientException failure) {
      return connection.fail(connection.error(failure)); // Before Ctrl-C may end the process.
    } finally {
      over.countDown();
      removeQuietly(atCtrlC);
    }
  }

  /** The exit code. */
  private static int print(BalanceRun.Outcome outcome, PrintWriter out) {
    outcome.refused().forEach((partition, why) -> out.println(partition + ": " + why));
    if (outcome.stopped()) {
      out.println("Stopped; " + outcome.moved() + " partitions have changed.");
    } else if (outcome.moved() > 0 || !outcome.refused().isEmpty()) {
      out.println(outcome.moved() + " partitions have changed.");
    }
    out.flush();
    return outcome.refused().isEmpty() ? 0 : ServerRunner.FAILURE;
  }

  private static void await(CountDownLatch over) {
    try {
      if (!over.await(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
        System.err.println("Some moves may still be under way; --cancel cancels them.");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static void removeQuietly(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The process is ending and waits for this hook.
    }
  }

  /** Removes all throttles, because a run that was killed may have left some without moves. */
  private int cancelAll(ClientAdmin admin) {
    admin.connect().await().indefinitely();
    Set<TopicPartition> moving = admin.moving().await().indefinitely();
    if (!moving.isEmpty()) {
      BalanceRun.cancel(admin, moving).forEach(BalanceCommand::requireEnded);
    }
    List<Integer> brokers =
        admin.cluster().await().indefinitely().nodes().stream()
            .filter(node -> node.broker().isPresent())
            .map(Node::id)
            .toList();
    Set<String> topics =
        admin.partitions().await().indefinitely().stream()
            .map(each -> each.partition().topic())
            .collect(Collectors.toSet());
    admin.removeThrottle(topics, brokers).await().indefinitely();
    connection.out().println("Cancelled the moves of " + moving.size() + " partitions.");
    return 0;
  }

  private static void requireEnded(TopicPartition partition, ApiException refusal) {
    if (refusal.errorCode() != ErrorCode.NO_REASSIGNMENT_IN_PROGRESS) {
      throw new ApiException(refusal.errorCode(), partition + ": " + refusal.getMessage());
    }
  }
}
