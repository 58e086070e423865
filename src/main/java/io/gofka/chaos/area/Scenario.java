package io.gofka.chaos.area;

import io.gofka.chaos.fault.Fault;
import io.gofka.common.Role;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Faults that are worth trying, each with the right victims of the cluster as it is. */
enum Scenario {
  LEADER_KILL(
      "leader-kill",
      "Kill the leader, acks=all",
      "Kills the broker that leads most partitions, for 10 s. Producers with acks=all lose"
          + " nothing."),
  CONTROLLERS_LOST(
      "controllers-lost",
      "Lose most controllers",
      "Takes the majority of the controllers away, for 10 s. Clients go on; metadata can't"
          + " change."),
  LEADER_ISOLATED(
      "leader-isolated",
      "Isolate a leader",
      "Cuts the links of the broker that leads most partitions, for 10 s. Others take over."),
  MIN_ISR(
      "min-isr",
      "Too few in-sync replicas",
      "Fences all brokers but one, for 15 s. Producers with acks=all wait for more replicas."),
  CONSUMER_CRASH(
      "consumer-crash",
      "A consumer crashes",
      "One member of a group stops sending heartbeats. The others take over its partitions."),
  SLOW_FOLLOWER(
      "slow-follower",
      "Slow follower",
      "Slows the links of the broker that leads fewest partitions, for 15 s."),
  ROLLING_RESTART(
      "rolling-restart",
      "Rolling restart",
      "Kills one broker after the other and starts it again, each when the last one is back."),
  DISK_FULL(
      "disk-full",
      "Disk full",
      "Fills the disk of the broker that leads most partitions, for 10 s. It still serves reads."),
  DISK_HUNG(
      "disk-hung",
      "Hang a disk",
      "Blocks the disk of the broker that leads most partitions, for 30 s. Others take over."),
  DISK_LOST(
      "disk-lost",
      "Lose a disk",
      "Kills a broker and deletes its files. It copies its replicas again. Only in the demo."),
  RECORD_DAMAGED(
      "record-damaged",
      "Damage a record",
      "Flips a bit on a broker's disk. It repairs the batch from a replica. Only in the demo.");

  private static final OptionalLong SHORT = OptionalLong.of(1);
  private static final OptionalLong USUAL = OptionalLong.of(10);
  private static final OptionalLong LONG = OptionalLong.of(15);
  private static final OptionalLong HANG = OptionalLong.of(FaultOrder.DEFAULT_HANG_SECONDS);

  private final String word;
  private final String title;
  private final String meaning;

  Scenario(String word, String title, String meaning) {
    this.word = word;
    this.title = title;
    this.meaning = meaning;
  }

  /** As on the command line. */
  String word() {
    return word;
  }

  String title() {
    return title;
  }

  /** {@code {scenarios: {word: {title, meaning}}}}. */
  static JsonObject all() {
    JsonObject all = new JsonObject();
    for (Scenario scenario : values()) {
      all.put(
          scenario.word,
          new JsonObject().put("title", scenario.title).put("meaning", scenario.meaning));
    }
    return new JsonObject().put("scenarios", all);
  }

  static Scenario of(String word) {
    return Arrays.stream(values())
        .filter(scenario -> scenario.word.equals(word))
        .findFirst()
        .orElseThrow(
            () ->
                new Refused(
                    "There is no scenario "
                        + word
                        + "; the scenarios are "
                        + Arrays.stream(values())
                            .map(Scenario::word)
                            .collect(Collectors.joining(", "))
                        + "."));
  }

  /**
   * A node that can be broken.
   *
   * @param leads number of partitions
   * @param processes whether it can be killed
   */
  record Target(String node, boolean broker, boolean controller, int leads, boolean processes) {}

  /**
   * What to break: faults that begin together, then those that begin when the cluster has recovered
   * from the first, and so on.
   *
   * @param targets all nodes that run, except the one whose page is used if that can't be spared
   * @throws Refused when the cluster is too small
   */
  List<List<FaultOrder>> steps(List<Target> targets, String by) {
    List<Target> brokers =
        targets.stream()
            .filter(Target::broker)
            .sorted((one, two) -> two.leads - one.leads)
            .toList();
    List<Target> controllers = targets.stream().filter(Target::controller).toList();
    return switch (this) {
      case LEADER_KILL -> onBusiest(brokers, FaultKind.KILL, USUAL, by);
      case LEADER_ISOLATED -> onBusiest(brokers, FaultKind.CUT_LINK, USUAL, by);
      case DISK_HUNG -> onBusiest(brokers, FaultKind.HANG_DISK, HANG, by);
      case DISK_LOST -> onBusiest(brokers, FaultKind.LOSE_DISK, SHORT, by);
      case RECORD_DAMAGED -> onBusiest(brokers, FaultKind.DAMAGE_RECORD, OptionalLong.empty(), by);
      case DISK_FULL ->
          List.of(List.of(order(FaultKind.FULL_DISK, first(brokers), Role.BROKER, USUAL, by)));
      case SLOW_FOLLOWER ->
          List.of(
              List.of(
                  order(
                      FaultKind.SLOW_LINK,
                      several(brokers).get(brokers.size() - 1),
                      Role.BROKER,
                      LONG,
                      by)));
      case MIN_ISR ->
          List.of(
              several(brokers).subList(1, brokers.size()).stream()
                  .map(broker -> order(FaultKind.FENCE, broker, Role.BROKER, LONG, by))
                  .toList());
      case ROLLING_RESTART -> {
        List<List<FaultOrder>> steps = new ArrayList<>();
        several(brokers)
            .forEach(
                broker ->
                    steps.add(List.of(order(FaultKind.KILL, broker, Role.BROKER, SHORT, by))));
        yield steps;
      }
      case CONTROLLERS_LOST -> {
        if (controllers.size() < 2) {
          throw new Refused(
              "Nothing was broken: with one controller there is no majority to lose. Start more.");
        }
        yield List.of(
            controllers.subList(0, controllers.size() / 2 + 1).stream()
                .map(
                    controller ->
                        order(
                            // Its broker would be gone with it.
                            controller.processes && !controller.broker
                                ? FaultKind.KILL
                                : FaultKind.FENCE,
                            controller,
                            Role.CONTROLLER,
                            USUAL,
                            by))
                .toList());
      }
      case CONSUMER_CRASH -> List.of(); // No node is broken.
    };
  }

  /** One fault on the broker that leads most partitions. */
  private static List<List<FaultOrder>> onBusiest(
      List<Target> brokers, FaultKind kind, OptionalLong seconds, String by) {
    return List.of(List.of(order(kind, several(brokers).get(0), Role.BROKER, seconds, by)));
  }

  private static Target first(List<Target> brokers) {
    if (brokers.isEmpty()) {
      throw new Refused("Nothing was broken: no broker runs.");
    }
    return brokers.get(0);
  }

  private static List<Target> several(List<Target> brokers) {
    if (brokers.size() < 2) {
      throw new Refused(
          "Nothing was broken: one broker alone has nobody to take over. Start a second one.");
    }
    return brokers;
  }

  private static FaultOrder order(
      FaultKind kind, Target target, Role role, OptionalLong seconds, String by) {
    return new FaultOrder(kind, target.node, role, Optional.empty(), Fault.Way.BOTH, seconds, by);
  }
}
