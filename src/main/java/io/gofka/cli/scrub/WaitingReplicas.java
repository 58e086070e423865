package io.gofka.cli.scrub;

import io.gofka.client.admin.Partial;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.BrokerSurvey;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.BrokerDamage.UnscrubbedReplica;
import io.gofka.tools.scrub.LostRecords;
import io.vertx.core.json.JsonArray;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * The part of {@code gofka scrub --give-up} for replicas that wait unopened at damage. All of a
 * partition's waiting replicas give up, so the election can compare their logs as usual.
 *
 * @param offsets what each replica would give up
 */
record WaitingReplicas(ScrubRun run, List<LostRecords> offsets) {
  /** Asks the replicas, and changes nothing. */
  static Partial<List<LostRecords>> find(ScrubRun run, List<BrokerDamage> reports) {
    List<Partial<List<LostRecords>>> answers = new ArrayList<>();
    for (Node broker : run.brokers()) {
      new ScrubReport(reports)
          .waitingAtDamage().stream()
              .filter(replica -> replica.brokerId() == broker.id())
              .map(replica -> LostRecords.find(run.admin().tools(), broker, replica.partition()))
              .forEach(answer -> answers.add(run.connection().await(answer)));
    }
    return BrokerSurvey.joined(answers);
  }

  void print(PrintWriter out) {
    List<LostRecords> missing = offsets.stream().filter(LostRecords::areMissing).toList();
    List<LostRecords> damaged = offsets.stream().filter(each -> !each.areMissing()).toList();
    if (!missing.isEmpty()) {
      printMissing(missing, out);
    }
    if (!damaged.isEmpty()) {
      printDamaged(damaged, out);
    }
  }

  private static void printMissing(List<LostRecords> missing, PrintWriter out) {
    out.println("These replicas can't be opened, because their files lack synced records:");
    missing.forEach(each -> out.println("  " + place(each)));
    out.println(
        "Each log keeps its other records. Giving these offsets up can't be undone. "
            + GiveUp.consequences(missing)
            + " A transaction that is open before these offsets may be aborted in that partition,"
            + " even if its producer commits it.");
  }

  private static void printDamaged(List<LostRecords> damaged, PrintWriter out) {
    out.println("These replicas can't be opened, and no copy fits their damage:");
    damaged.forEach(each -> out.println("  " + place(each)));
    out.println(
        "Each log then ends before these offsets, and 'gofka set-aside' has its later records."
            + " The best remaining log leads, and new records get the offsets behind its end:"
            + " check the offsets of the consumer groups. An only replica may instead lose just"
            + " the records of an unreadable sector, which are named next.");
  }

  private static String place(LostRecords replica) {
    return "broker " + replica.brokerId() + ": " + String.join("; ", replica.places());
  }

  /** The longest logs go first: an unclean election takes the first log that is opened. */
  void giveUp() throws InterruptedException {
    Map<TopicPartition, LostRecords> longest = new LinkedHashMap<>();
    var byKeptRecords =
        Comparator.comparingLong((LostRecords it) -> it.ranges().get(0).startOffset());
    offsets.forEach(
        each -> longest.merge(each.partition(), each, BinaryOperator.maxBy(byKeptRecords)));
    List<UnscrubbedReplica> waiting = giveUp(longest.values());
    giveUp(
        offsets.stream()
            .filter(each -> !longest.containsValue(each) && isAmong(each, waiting))
            .toList());
  }

  /** Returns the replicas that still wait. */
  private List<UnscrubbedReplica> giveUp(Collection<LostRecords> replicas)
      throws InterruptedException {
    replicas.forEach(each -> run.connection().await(each.giveUp(run.admin().tools())));
    return new ScrubReport(run.connection().known(run.awaitRepairs())).waitingAtDamage();
  }

  private static boolean isAmong(LostRecords replica, List<UnscrubbedReplica> waiting) {
    return waiting.stream()
        .anyMatch(
            it ->
                it.brokerId() == replica.brokerId() && it.partition().equals(replica.partition()));
  }

  void printOutcome(ScrubReport report, PrintWriter out) {
    offsets.stream()
        .filter(each -> !isAmong(each, report.waitingAtDamage()))
        .forEach(
            each ->
                out.println(
                    each.areMissing()
                        ? "Gave up " + String.join("; ", each.places()) + "."
                        : "%s on broker %s no longer waits."
                            .formatted(each.partition(), each.brokerId())));
  }

  JsonArray json() {
    var all = new JsonArray();
    for (LostRecords each : offsets) {
      each.ranges()
          .forEach(
              it ->
                  all.add(
                      ScrubReport.offsets(each.partition(), it.startOffset(), it.endOffset())
                          .put("broker", each.brokerId())));
    }
    return all;
  }
}
