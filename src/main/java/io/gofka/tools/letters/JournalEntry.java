package io.gofka.tools.letters;

import io.gofka.common.TopicPartition;
import io.gofka.tools.letters.LetterBatch.Span;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A claim, or the results of a claim, as JSON in the journal.
 *
 * @param topicId of the dead-letter topic
 * @param claimOffset where the claim must be in the journal, or it doesn't count
 */
record JournalEntry(
    UUID topicId,
    long claimOffset,
    List<LetterBatch> claimed,
    List<LetterBatch> written,
    List<LetterBatch> refused) {
  Stream<LetterBatch> batches() {
    return Stream.of(claimed, written, refused).flatMap(List::stream);
  }

  byte[] encode() {
    return new JsonObject()
        .put("topicId", topicId.toString())
        .put("claimOffset", claimOffset)
        .put("claimed", json(claimed))
        .put("written", json(written))
        .put("refused", json(refused))
        .toBuffer()
        .getBytes();
  }

  private static JsonArray json(List<LetterBatch> batches) {
    JsonArray all = new JsonArray();
    for (LetterBatch batch : batches) {
      JsonArray spans = new JsonArray();
      batch.spans().forEach(span -> spans.add(span.first()).add(span.end()));
      all.add(
          new JsonObject()
              .put("topic", batch.destination().topic())
              .put("partition", batch.destination().partition())
              .put("producerId", batch.producerId())
              .put("timestampMs", batch.timestampMs())
              .put("letterPartition", batch.letterPartition())
              .put("newestLetterMs", batch.newestLetterMs())
              .put("spans", spans));
    }
    return all;
  }

  /** Empty for a record that another program has written. */
  static Optional<JournalEntry> decode(byte[] value) {
    try {
      JsonObject json = new JsonObject(Buffer.buffer(value));
      return Optional.of(
          new JournalEntry(
              UUID.fromString(json.getString("topicId")),
              json.getLong("claimOffset"),
              batchesIn(json, "claimed"),
              batchesIn(json, "written"),
              batchesIn(json, "refused")));
    } catch (RuntimeException noEntry) {
      return Optional.empty();
    }
  }

  private static List<LetterBatch> batchesIn(JsonObject entry, String name) {
    return entry.getJsonArray(name).stream().map(each -> batch((JsonObject) each)).toList();
  }

  private static LetterBatch batch(JsonObject json) {
    JsonArray offsets = json.getJsonArray("spans");
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < offsets.size(); i += 2) {
      spans.add(new Span(offsets.getLong(i), offsets.getLong(i + 1)));
    }
    if (spans.isEmpty() || spans.stream().anyMatch(span -> span.first() >= span.end())) {
      throw new IllegalArgumentException("a batch has no letters");
    }
    return new LetterBatch(
        new TopicPartition(json.getString("topic"), json.getInteger("partition")),
        json.getLong("producerId"),
        json.getLong("timestampMs"),
        json.getInteger("letterPartition"),
        json.getLong("newestLetterMs"),
        spans);
  }
}
