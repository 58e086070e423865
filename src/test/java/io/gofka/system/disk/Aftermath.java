package io.gofka.system.disk;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogDirectory;
import io.gofka.system.KafkaClients;
import io.gofka.system.LastingAlerts;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.Machine;
import io.gofka.tools.doctor.Cause;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;

/**
 * What an operator finds once the nodes run again after a loss of unsynced writes. Errors in a
 * node's log fail the test when the node is closed.
 */
public final class Aftermath {
  /** The doctor warns of a single node, and of a busy machine, with or without a failure. */
  private static final Set<Cause> UNRELATED =
      EnumSet.of(
          Cause.FEW_CONTROLLERS, Cause.SINGLE_REPLICA, Cause.MIN_ISR_TOO_LOW, Cause.DISK_TOO_SLOW);

  /** Busy processors raise this alert too. */
  private static final String OF_SPEED = "GofkaDiskSlow";

  private Aftermath() {}

  /**
   * @param machines of all nodes, each of which has a replica of each partition
   */
  public static void assertNeedsNoOperator(List<Machine> machines) throws Exception {
    List<Broker> nodes = machines.stream().map(Machine::node).toList();
    awaitAllReplicasInSync(nodes);
    assertNoFileIsLeft(machines);
    awaitNone("findings of the doctor", () -> findings(nodes.getFirst()));
    awaitNone(
        "alerts",
        () -> LastingAlerts.of(nodes).stream().filter(it -> !it.contains(OF_SPEED)).toList());
  }

  public static void awaitAllReplicasInSync(List<Broker> nodes) throws Exception {
    try (Admin admin = KafkaClients.admin(nodes.getFirst().bootstrap())) {
      var all = new ListTopicsOptions().listInternal(true);
      Set<String> topics = get(admin.listTopics(all).names());
      Await.slowlyUntil(
          () -> "all partitions have a leader, and all replicas are in sync",
          () ->
              get(admin.describeTopics(topics).allTopicNames()).values().stream()
                  .flatMap(topic -> topic.partitions().stream())
                  .allMatch(each -> each.leader() != null && each.isr().size() == nodes.size()));
    }
  }

  static void assertNoFileIsLeft(List<Machine> machines) throws IOException {
    for (Machine machine : machines) {
      assertEquals(List.of(), filesEndingIn(LogFiles.DAMAGED, machine));
      assertEquals(List.of(), filesEndingIn(LogDirectory.STRAY_SUFFIX, machine));
      Await.until(
          "the controller knows of every cut",
          () -> filesEndingIn(LogFiles.UNREPORTED_CUT, machine).isEmpty());
      // As after a kill, a former leader sets its uncommitted end aside, and deletes it later.
      for (Path path : filesEndingIn(LogDirectory.ASIDE_SUFFIX, machine)) {
        Path note = path.resolve(SetAsideNote.FILE);
        Await.until(
            path + " has only uncommitted records",
            () -> !Files.isDirectory(path) || Files.readString(note).contains("reason: DIVERGED"));
      }
    }
  }

  private static List<Path> filesEndingIn(String suffix, Machine machine) throws IOException {
    return machine.files().stream().filter(file -> file.toString().endsWith(suffix)).toList();
  }

  /** Warnings, failures, and checks that the doctor couldn't make. No node has a rack. */
  private static List<JsonObject> findings(Broker node) {
    String diagnosis = DamageCommands.run(node, "doctor --json").out();
    return new JsonObject(diagnosis)
        .getJsonArray("findings").stream()
            .map(JsonObject.class::cast)
            .filter(finding -> !finding.getString("status").equals("ok"))
            .filter(finding -> !finding.getString("check").equals("racks"))
            .filter(
                finding ->
                    !finding.containsKey("cause")
                        || !UNRELATED.contains(Cause.valueOf(finding.getString("cause"))))
            .toList();
  }

  /** The nodes' metadata and metrics follow the controller with a delay. */
  private static void awaitNone(String what, Callable<List<?>> search) {
    var found = new AtomicReference<List<?>>();
    Await.slowlyUntil(
        () -> "no " + what + ", but there are " + found.get(),
        () -> {
          found.set(search.call());
          return found.get().isEmpty();
        });
  }
}
