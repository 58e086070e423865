package io.gofka.cli.scrub;

import io.gofka.cli.ConnectionOptions;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.tools.scrub.BrokerDamage;
import io.gofka.tools.scrub.BrokerDamage.UnscrubbedReplica;
import io.gofka.tools.scrub.DamagedRange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The output of {@code gofka scrub}, for people and for programs. */
record ScrubReport(List<BrokerDamage> brokers) {
  int exitCode(ConnectionOptions options) {
    return options.isComplete() && !hasProblems() ? 0 : 1;
  }

  private boolean hasProblems() {
    return sum(it -> it.damagedReplicas() + it.unscrubbed().size()) > 0;
  }

  String progress() {
    return "Still to read: %s of %s. Being repaired: %s."
        .formatted(
            Bytes.text(sum(BrokerDamage::waitingBytes)),
            Counts.of(sum(BrokerDamage::waitingReplicas), "replica"),
            Counts.of(sum(BrokerDamage::repairingRanges), "range"));
  }

  private long sum(ToLongFunction<BrokerDamage> amount) {
    return brokers.stream().mapToLong(amount).sum();
  }

  void print(ConnectionOptions options) {
    PrintWriter out = options.out();
    if (brokers.isEmpty()) {
      out.println("No broker has reported.");
      return;
    }
    table().print(out);
    out.println();
    brokers.forEach(broker -> printProblems(broker, out));
    List<TopicPartition> unrepaired =
        Stream.concat(
                brokers.stream()
                    .flatMap(broker -> broker.ranges().stream())
                    .filter(range -> range.problem().isPresent())
                    .map(DamagedRange::partition),
                waitingAtDamage().stream().map(UnscrubbedReplica::partition))
            .toList();
    if (!unrepaired.isEmpty()) {
      out.println(options.withClusterOptions(DamagedRange.remedy(unrepaired)));
    }
    if (!hasProblems()) {
      out.println(
          options.isComplete()
              ? "No damage is known."
              : "The brokers in the table know of no damage.");
    }
  }

  List<UnscrubbedReplica> waitingAtDamage() {
    return brokers.stream().flatMap(broker -> broker.waitingAtDamage().stream()).toList();
  }

  private TextTable table() {
    var table =
        new TextTable("BROKER", "SCRUBBED", "TO READ", "FOUND", "REPAIRED", "DAMAGED REPLICAS")
            .numbers("SCRUBBED", "TO READ", "FOUND", "REPAIRED", "DAMAGED REPLICAS");
    for (BrokerDamage broker : brokers) {
      table.add(
          broker.brokerId(),
          Bytes.text(broker.counts().scrubbedBytes()),
          Bytes.text(broker.waitingBytes()),
          broker.counts().foundRanges(),
          broker.counts().repairedRanges(),
          broker.damagedReplicas());
    }
    return table;
  }

  private static void printProblems(BrokerDamage broker, PrintWriter out) {
    for (DamagedRange range : broker.ranges()) {
      String state = range.problem().orElse("The repair is under way.");
      out.println("Damaged: " + range.place() + ". " + state);
    }
    long listed = broker.ranges().stream().map(DamagedRange::partition).distinct().count();
    if (broker.damagedReplicas() > listed) {
      out.printf(
          "Damaged: %s on broker %s. Give a topic to list its ranges.%n",
          Counts.of(broker.damagedReplicas() - listed, "more replica"), broker.brokerId());
    }
    broker.unscrubbed().forEach(replica -> out.println(replica.sentence()));
  }

  JsonObject json() {
    return new JsonObject()
        .put("brokers", new JsonArray(brokers.stream().map(ScrubReport::broker).toList()));
  }

  static JsonObject broker(BrokerDamage broker) {
    return new JsonObject()
        .put("broker", broker.brokerId())
        .put("scrubbedBytes", broker.counts().scrubbedBytes())
        .put("foundRanges", broker.counts().foundRanges())
        .put("repairedRanges", broker.counts().repairedRanges())
        .put("waitingReplicas", broker.waitingReplicas())
        .put("waitingBytes", broker.waitingBytes())
        .put("damagedReplicas", broker.damagedReplicas())
        .put("damage", new JsonArray(broker.ranges().stream().map(ScrubReport::range).toList()))
        .put(
            "unscrubbed",
            new JsonArray(broker.unscrubbed().stream().map(ScrubReport::replica).toList()));
  }

  private static JsonObject range(DamagedRange range) {
    return offsets(range.partition(), range.startOffset(), range.endOffset())
        .put("problem", range.problem().orElse(null));
  }

  static JsonObject offsets(TopicPartition partition, long startOffset, long endOffset) {
    return partition(partition).put("startOffset", startOffset).put("endOffset", endOffset);
  }

  private static JsonObject replica(UnscrubbedReplica replica) {
    JsonObject json = partition(replica.partition()).put("problem", replica.problem());
    replica.damagedOffset().ifPresent(offset -> json.put("damagedOffset", offset));
    return json;
  }

  private static JsonObject partition(TopicPartition partition) {
    return new JsonObject().put("topic", partition.topic()).put("partition", partition.partition());
  }
}
