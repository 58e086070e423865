package io.gofka.cli.transaction;

import io.gofka.cli.text.Ages;
import io.gofka.cli.text.TextTable;
import io.gofka.client.OpenTransaction;
import io.gofka.client.OpenTransaction.Partition;
import io.gofka.client.OpenTransaction.State;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An open transaction, for people and for programs.
 *
 * @param readers all groups
 * @param unknown the partitions that couldn't be asked
 */
record TransactionReport(OpenTransaction open, List<Reader> readers, Set<TopicPartition> unknown) {
  private static final String NONE = "-";
  private static final String UNKNOWN = "?";

  /** A group and its offsets. */
  record Reader(String group, Map<io.gofka.client.TopicPartition, Long> offsets) {
    /** Whether it reads the partition and has not passed the transaction's first record. */
    boolean isBefore(Partition part) {
      return offsets.getOrDefault(part.partition(), Long.MAX_VALUE)
          <= part.firstOffset().orElse(-1);
    }
  }

  private boolean isKnown(Partition part) {
    return !unknown.contains(
        new TopicPartition(part.partition().topic(), part.partition().partition()));
  }

  private Optional<Long> heldBack(Partition part) {
    return isKnown(part) ? Optional.of(part.heldBack()) : Optional.empty();
  }

  private Optional<Long> heldBack() {
    return open.partitions().stream().allMatch(this::isKnown)
        ? Optional.of(open.heldBack())
        : Optional.empty();
  }

  static void printList(List<TransactionReport> all, PrintWriter out) {
    TextTable table =
        new TextTable("TRANSACTION", "PRODUCER ID", "STATE", "OPEN FOR", "PARTITIONS", "HOLDS BACK")
            .numbers("PRODUCER ID", "OPEN FOR", "PARTITIONS", "HOLDS BACK");
    for (TransactionReport report : all) {
      OpenTransaction open = report.open;
      table.add(
          open.transactionalId().orElse(NONE),
          open.producerId(),
          words(open),
          open.began().isPresent() ? Ages.text(open.age()) : NONE,
          Counts.text(open.partitions().size()),
          report.heldBack().map(Counts::text).orElse(UNKNOWN));
    }
    table.print(out);
  }

  private static String word(State state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private static String words(OpenTransaction open) {
    return (open.isHanging() ? "hanging, " : "") + word(open.state());
  }

  void print(PrintWriter out) {
    out.println(
        open.name()
            + ": "
            + words(open)
            + ", holds back "
            + heldBack()
                .map(count -> Counts.recordsIn(count))
                .orElse("an unknown number of records"));
    out.println(
        "Producer id " + open.producerId() + ", epoch " + open.producerEpoch() + ". " + outlook());
    out.println();
    TextTable table =
        new TextTable("TOPIC", "PARTITION", "FIRST OFFSET", "HOLDS BACK", "GROUPS BEFORE IT")
            .numbers("PARTITION", "FIRST OFFSET", "HOLDS BACK");
    for (Partition part : open.partitions()) {
      List<String> groups = groupsBefore(part);
      String missing = isKnown(part) ? NONE : UNKNOWN;
      table.add(
          part.partition().topic(),
          part.partition().partition(),
          part.firstOffset().isPresent() ? part.firstOffset().getAsLong() : missing,
          heldBack(part).map(Counts::text).orElse(UNKNOWN),
          groups.isEmpty() ? missing : String.join(", ", groups));
    }
    table.print(out);
  }

  private String outlook() {
    return switch (open.state()) {
      case ONGOING ->
          "Open for "
              + Ages.text(open.age())
              + "; its coordinator aborts it after "
              + Ages.text(open.timeout().orElseThrow())
              + ".";
      case COMMITTING, ABORTING -> "It ends as soon as these partitions take its markers.";
      case ORPHANED ->
          "No coordinator knows it, so it never ends by itself: "
              + ShellCommand.of("gofka transactions end --producer-id %s", open.producerId());
      case UNKNOWN -> "Not all coordinators could be asked for it.";
    };
  }

  private List<String> groupsBefore(Partition part) {
    return readers.stream().filter(each -> each.isBefore(part)).map(Reader::group).toList();
  }

  JsonObject jsonDetailed() {
    JsonObject json = json();
    List<Partition> parts = open.partitions();
    for (int i = 0; i < parts.size(); i++) {
      json.getJsonArray("partitions")
          .getJsonObject(i)
          .put("groups", isKnown(parts.get(i)) ? new JsonArray(groupsBefore(parts.get(i))) : null);
    }
    return json;
  }

  JsonObject json() {
    JsonArray partitions = new JsonArray();
    for (Partition part : open.partitions()) {
      partitions.add(
          new JsonObject()
              .put("topic", part.partition().topic())
              .put("partition", part.partition().partition())
              .put("firstOffset", part.firstOffset().stream().boxed().findFirst().orElse(null))
              .put("heldBack", heldBack(part).orElse(null))
              .put("lastWrite", part.lastWrite().map(Instant::toString).orElse(null)));
    }
    return new JsonObject()
        .put("transactionalId", open.transactionalId().orElse(null))
        .put("producerId", open.producerId())
        .put("producerEpoch", open.producerEpoch())
        .put("state", word(open.state()))
        .put("hanging", open.isHanging())
        .put("ageMs", open.age().toMillis())
        .put("timeoutMs", open.timeout().map(Duration::toMillis).orElse(null))
        .put("heldBack", heldBack().orElse(null))
        .put("partitions", partitions);
  }
}
