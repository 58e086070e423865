package io.gofka.cli.cluster;

import io.gofka.cli.CommandError;
import io.gofka.cli.ServerRunner;
import io.gofka.cli.balance.BalancePlan;
import io.gofka.cli.balance.BalancePlanner;
import io.gofka.cli.balance.ClusterLoad;
import io.gofka.cli.balance.ClusterLoad.Member;
import io.gofka.cli.balance.ClusterLoad.Participation;
import io.gofka.cli.balance.ClusterLoad.Placement;
import io.gofka.client.admin.ClusterAdmin;
import io.gofka.client.admin.ClusterDescription;
import io.gofka.client.admin.ClusterDescription.Broker;
import io.gofka.client.admin.ClusterDescription.Node;
import io.gofka.client.admin.PartitionState;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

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

  @Spec private CommandSpec spec;
  @Mixin private ClusterConnection connection;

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
      throw new ParameterException(
          spec.commandLine(), "--throttle takes MiB per second, or 0 for no limit");
    }
    if (batch < 1 || batch > MAX_BATCH) {
      throw new ParameterException(spec.commandLine(), "--batch takes 1 to " + MAX_BATCH);
    }
    if (connection.json() && !dryRun) {
      throw new ParameterException(spec.commandLine(), "--json requires --dry-run");
    }
    if (cancel) {
      PrintWriter out = spec.commandLine().getOut();
      return connection.ask(
          this::giveUpAll,
          count -> out.println("Cancelled the moves of " + count + " partitions."));
    }
    return dryRun ? show() : carryOut();
  }

  // ---- The plan

  private Integer show() {
    PrintWriter out = spec.commandLine().getOut();
    int[] impossible = {0};
    int code =
        connection.ask(
            this::find,
            found -> {
              BalancePlan plan = BalancePlanner.plan(found.load);
              BalanceReport report = found.report(plan);
              if (connection.json()) {
                out.println(report.json().encodePrettily());
              } else {
                report.print(out);
                if (found.moving > 0) {
                  out.println(
                      found.moving
                          + " partitions are already being moved and not part of the plan");
                }
              }
              impossible[0] = print(report.obstacles());
            });
    return code == 0 ? impossible[0] : code;
  }

  /** The exit code. */
  private int print(List<String> obstacles) {
    if (obstacles.isEmpty()) {
      return 0;
    }
    String separator = connection.json() ? "; " : System.lineSeparator();
    new CommandError("IMPOSSIBLE", String.join(separator, obstacles))
        .print(spec.commandLine().getErr(), connection.json());
    return ServerRunner.FAILURE;
  }

  private Future<Found> find(ClusterAdmin admin) {
    return admin
        .describe()
        .compose(
            cluster ->
                admin
                    .partitions()
                    .moving()
                    .compose(
                        moving ->
                            admin
                                .partitions()
                                .describe()
                                .compose(
                                    partitions ->
                                        admin
                                            .partitions()
                                            .sizes(reachable(cluster))
                                            .map(
                                                sizes ->
                                                    found(cluster, moving, partitions, sizes)))));
  }

  private static List<Integer> reachable(ClusterDescription cluster) {
    return cluster.nodes().stream()
        .filter(node -> node.broker().filter(broker -> !broker.fenced()).isPresent())
        .map(Node::id)
        .toList();
  }

  private Found found(
      ClusterDescription cluster,
      Set<TopicPartition> moving,
      List<PartitionState> partitions,
      Map<TopicPartition, Long> sizes) {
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
        .filter(PartitionState::hasLeader)
        .forEach(state -> leaders.put(state.partition(), state.leader()));
    return new Found(new ClusterLoad(members, placements), leaders, moving.size());
  }

  private Participation participation(int id, Broker broker) {
    if (drained.contains(id)) {
      return Participation.DRAINED;
    }
    return broker.fenced() ? Participation.FENCED : Participation.BALANCED;
  }

  // ---- Execution

  private Integer carryOut() {
    PrintWriter out = spec.commandLine().getOut();
    AtomicReference<BalanceRun> run = new AtomicReference<>();
    CountDownLatch over = new CountDownLatch(1);
    Thread atCtrlC =
        new Thread(
            () -> {
              Optional.ofNullable(run.get()).ifPresent(BalanceRun::stop);
              await(over);
            },
            "gofka-stop-balancing");
    Runtime.getRuntime().addShutdownHook(atCtrlC);
    try {
      int[] incomplete = {0};
      AtomicReference<List<String>> obstacles = new AtomicReference<>(List.of());
      int code =
          connection.ask(
              admin -> find(admin).compose(found -> begin(admin, found, run, obstacles, out)),
              outcome -> incomplete[0] = Math.max(print(outcome, out), print(obstacles.get())));
      return code == 0 ? incomplete[0] : code;
    } finally {
      over.countDown();
      removeQuietly(atCtrlC);
    }
  }

  private Future<BalanceRun.Outcome> begin(
      ClusterAdmin admin,
      Found found,
      AtomicReference<BalanceRun> run,
      AtomicReference<List<String>> obstacles,
      PrintWriter out) {
    if (found.moving > 0) {
      return Future.failedFuture(
          new ApiException(
              ErrorCode.REASSIGNMENT_IN_PROGRESS,
              found.moving
                  + " partitions are already being moved; wait for them, or cancel the moves with"
                  + " 'gofka cluster balance --cancel'"));
    }
    BalancePlan plan = BalancePlanner.plan(found.load);
    BalanceReport report = found.report(plan);
    obstacles.set(report.obstacles());
    report.print(out);
    out.flush();
    long rate = throttleMib == 0 ? BalanceRun.Settings.UNLIMITED : throttleMib * BYTES_PER_MIB;
    BalanceRun next =
        new BalanceRun(
            Vertx.currentContext().owner(),
            admin,
            new BalanceRun.Settings(batch, rate),
            line -> {
              out.println(line);
              out.flush();
            });
    run.set(next);
    return next.carryOut(plan);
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

  private Future<Integer> giveUpAll(ClusterAdmin admin) {
    return admin
        .partitions()
        .moving()
        .compose(
            moving -> {
              Map<TopicPartition, Optional<List<Integer>>> none = new HashMap<>();
              moving.forEach(partition -> none.put(partition, Optional.empty()));
              Future<Void> givenUp =
                  moving.isEmpty()
                      ? Future.succeededFuture()
                      : admin.partitions().reassign(none).compose(BalanceCommand::refusal);
              return givenUp.compose(done -> releaseAll(admin)).map(done -> moving.size());
            });
  }

  /** A run that was killed may have left throttles without moves. */
  private static Future<Void> releaseAll(ClusterAdmin admin) {
    return admin
        .describe()
        .compose(
            cluster ->
                admin
                    .partitions()
                    .describe()
                    .compose(
                        partitions -> {
                          Set<String> topics = new HashSet<>();
                          partitions.forEach(state -> topics.add(state.partition().topic()));
                          List<Integer> brokers =
                              cluster.nodes().stream()
                                  .filter(node -> node.broker().isPresent())
                                  .map(Node::id)
                                  .toList();
                          return admin.throttle().remove(topics, brokers);
                        }));
  }

  private static Future<Void> refusal(Map<TopicPartition, ApiException> refusals) {
    return refusals.entrySet().stream()
        .filter(one -> one.getValue().errorCode() != ErrorCode.NO_REASSIGNMENT_IN_PROGRESS)
        .findFirst()
        .<Future<Void>>map(
            one ->
                Future.failedFuture(
                    new ApiException(
                        one.getValue().errorCode(),
                        one.getKey() + ": " + one.getValue().getMessage())))
        .orElse(Future.succeededFuture());
  }
}
