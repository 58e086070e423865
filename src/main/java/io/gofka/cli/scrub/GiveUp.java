package io.gofka.cli.scrub;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Gofka;
import io.gofka.client.TopicDescription;
import io.gofka.client.admin.Partial;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.tools.admin.BrokerSurvey;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.DamagedRange;
import io.gofka.tools.scrub.LostRecords;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** {@code gofka scrub --give-up}: scrubs, names the lost offsets, asks, and gives them up. */
record GiveUp(ClientConnection connection, PlanOptions plan, ScrubRun run, Gofka kafka) {
  /** Returns the exit code. */
  int carryOut() throws InterruptedException {
    Partial<List<BrokerDamage>> reports = run.scrub();
    List<LostRecords> named = new ArrayList<>();
    boolean hasEndedWaits = false;
    // A log may wait again at later offsets, and a report lists only so many logs.
    for (var waiting = findWaiting(reports, named);
        !waiting.offsets().isEmpty() && plan.confirms(connection, waiting::print);
        waiting = findWaiting(reports, named)) {
      hasEndedWaits = true;
      waiting.giveUp();
      reports = run.scrub();
      if (!connection.json()) {
        waiting.printOutcome(new ScrubReport(reports.value()), connection.out());
      }
    }
    Partial<List<LostRecords>> lost = findLost(reports.value());
    boolean isConfirmed =
        !lost.value().isEmpty() && plan.confirms(connection, out -> print(lost.value(), out));
    if (isConfirmed) {
      lost.value().forEach(each -> connection.await(each.giveUp(run.admin().tools())));
      connection.known(run.awaitRepairs());
      reports = run.scrub(); // The followers repair from their leader at once.
    }
    connection.known(lost);
    var report = new ScrubReport(connection.known(reports));
    if (connection.json()) {
      JsonObject json = report.json().put("lost", json(lost.value())).put("confirmed", isConfirmed);
      json.put("waiting", new WaitingReplicas(run, named).json())
          .put("waitingConfirmed", hasEndedWaits);
      connection.out().println(connection.marked(json).encodePrettily());
    } else if (isConfirmed || hasEndedWaits) {
      report.print(connection);
      printOutcome(isConfirmed ? lost.value() : List.of(), report);
    } else if (lost.value().isEmpty() && lost.faults().isEmpty()) {
      report.print(connection);
      connection.out().println("Nothing was given up.");
    } else {
      connection.out().println("Nothing was given up.");
    }
    return report.exitCode(connection);
  }

  /** The offsets of waiting replicas that aren't {@code named} yet, and are added there. */
  private WaitingReplicas findWaiting(
      Partial<List<BrokerDamage>> reports, List<LostRecords> named) {
    List<LostRecords> found =
        connection.known(WaitingReplicas.find(run, reports.value())).stream()
            .filter(each -> !named.contains(each))
            .toList();
    named.addAll(found);
    return new WaitingReplicas(run, found);
  }

  private Partial<List<LostRecords>> findLost(List<BrokerDamage> reports) {
    Map<String, TopicDescription> topics = new HashMap<>();
    List<Partial<List<LostRecords>>> answers = new ArrayList<>();
    for (Node broker : run.brokers()) {
      reports.stream()
          .filter(report -> report.brokerId() == broker.id())
          .flatMap(report -> report.ranges().stream())
          .map(DamagedRange::partition)
          .distinct()
          .filter(partition -> leads(broker, partition, topics))
          .map(partition -> LostRecords.find(run.admin().tools(), broker, partition))
          .forEach(answer -> answers.add(connection.await(answer)));
    }
    return BrokerSurvey.joined(answers);
  }

  private boolean leads(
      Node broker, TopicPartition partition, Map<String, TopicDescription> topics) {
    TopicDescription topic =
        topics.computeIfAbsent(
            partition.topic(), name -> TopicLookup.find(connection, kafka, name));
    return topic.partitions().stream()
        .anyMatch(
            it -> it.number() == partition.partition() && it.leader().orElse(-1) == broker.id());
  }

  static void print(List<LostRecords> lost, PrintWriter out) {
    List<String> gaps = lost.stream().flatMap(each -> each.places().stream()).toList();
    if (!gaps.isEmpty()) {
      out.println("No replica has a good copy of:");
      gaps.forEach(place -> out.println("  " + place));
      out.println("Giving these offsets up can't be undone. " + consequences(lost));
    }
    if (!unfitting(lost).isEmpty()) {
      out.println("Only replicas that have compacted differently have a copy of:");
      unfitting(lost).forEach(place -> out.println("  " + place));
      out.println(
          "Taking these copies can't be undone. No key loses its value, but a deleted key that had"
              + " a record at these offsets may come back. Delete such keys again.");
    }
    out.println("If 'gofka set-aside' lists a folder of the partition, it may have the records.");
  }

  private static List<String> unfitting(List<LostRecords> lost) {
    return lost.stream().flatMap(each -> each.placesWithUnfittingCopy().stream()).toList();
  }

  /** In a compacted topic, the report counts a follower's copy of the gap as a repair. */
  private void printOutcome(List<LostRecords> lost, ScrubReport report) {
    if (report.exitCode(connection) == 0) {
      lost.stream()
          .flatMap(each -> each.places().stream())
          .forEach(place -> connection.out().println("Gave up " + place + "."));
      unfitting(lost).forEach(place -> connection.out().println("Took a copy of " + place + "."));
    }
  }

  static String consequences(List<LostRecords> lost) {
    return lost.stream()
        .map(each -> consequence(each.partition().topic()))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static String consequence(String topic) {
    return switch (topic) {
      case TopicImage.CONSUMER_OFFSETS ->
          "Groups may get older offsets, or none. Check their offsets before their consumers start.";
      case TopicImage.TRANSACTION_STATE ->
          "A transaction that was under way may end as committed in some partitions only.";
      case TopicImage.SHARE_GROUP_STATE ->
          "Share groups may deliver records again, or lose their position.";
      case TopicImage.SCHEMAS ->
          "Schemas may be missing, and deleted schemas may be back. Running brokers may still know"
              + " the lost schemas: save these with 'gofka schemas show' before a restart."
              + " If the registry then refuses changes, run 'gofka schemas take-over'.";
      default ->
          "Consumers will skip them. The other records of their transactions stay,"
              + " and in a compacted topic their keys may get older values.";
    };
  }

  private static JsonArray json(List<LostRecords> lost) {
    var all = new JsonArray();
    for (LostRecords each : lost) {
      each.ranges()
          .forEach(
              it ->
                  all.add(
                      ScrubReport.offsets(each.partition(), it.startOffset(), it.endOffset())
                          .put("hasUnfittingCopy", it.hasUnfittingCopy())));
    }
    return all;
  }
}
