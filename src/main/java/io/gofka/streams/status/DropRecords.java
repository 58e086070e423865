package io.gofka.streams.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.Drops;
import io.gofka.streams.topology.InternalTopics;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Makes the records of {@code APP.dropcounts}, which tasks write in their transactions.
 *
 * <p>Each opening of a task has its own key, {@code IDENTITY/INPUT/OPENING}, and so needn't read
 * anything before it counts. The totals are the sum over all keys. The identity keeps out the
 * counts from before a reset that has left this topic.
 *
 * <p>The counts are not in {@code APP.streams}, because the open transaction of a dead instance
 * would hide all later reports there, and each reader would have to fetch a day of markers.
 */
public record DropRecords(String application, UUID identity) {
  private static final int MAX_OPERATORS = 10_000;

  public TopicPartition partition() {
    return new TopicPartition(InternalTopics.dropCounts(application), 0);
  }

  String prefix() {
    return identity + "/";
  }

  /**
   * @param opening begins with the name of one of the task's input partitions and a slash
   * @param drops by the names of the operators
   */
  public EncodedRecord counts(String opening, Map<String, Drops> drops, long timestampMs) {
    JsonObject json =
        new JsonObject()
            .put("format", StatusRecords.FORMAT)
            .put("operators", Fields.array(drops.entrySet(), DropRecords::json));
    return record(opening, json.toBuffer().getBytes(), timestampMs);
  }

  /** The tombstone of an opening whose counts a later opening has taken over. */
  public EncodedRecord takenOver(String opening, long timestampMs) {
    return record(opening, null, timestampMs);
  }

  private EncodedRecord record(String opening, byte[] value, long timestampMs) {
    byte[] key = (prefix() + opening).getBytes(UTF_8);
    return new EncodedRecord(
        partition().topic(), key, value, List.of(), 0, Optional.empty(), timestampMs);
  }

  private static JsonObject json(Map.Entry<String, Drops> operator) {
    Drops drops = operator.getValue();
    return new JsonObject()
        .put("name", operator.getKey())
        .put("late", drops.late())
        .put("skipped", drops.skipped())
        .put("deadLetters", drops.deadLetters())
        .put("lastMs", drops.lastMs())
        .put("enoughGraceMs", drops.enoughGraceMs());
  }

  static Map<String, Drops> read(Fields value) {
    return value.objects("operators", MAX_OPERATORS, DropRecords::operator).stream()
        .collect(
            Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Drops::plus, TreeMap::new));
  }

  private static Map.Entry<String, Drops> operator(Fields operator) {
    return Map.entry(
        operator.text("name"),
        new Drops(
            operator.count("late"),
            operator.count("skipped"),
            operator.optional("deadLetters", operator::count).orElse(0L),
            operator.count("lastMs"),
            operator.count("enoughGraceMs")));
  }
}
