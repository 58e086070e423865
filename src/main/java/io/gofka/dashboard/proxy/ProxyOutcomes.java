package io.gofka.dashboard.proxy;

import io.gofka.client.SentRecord;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Refused;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What has become of each record of a request, in a few bytes for a record. */
final class ProxyOutcomes {
  private static final int MAX_MESSAGES = 10_000;
  private static final int MAX_SUMMARY_ERRORS = 3;
  private static final int MAX_SUMMARY_MESSAGE_CHARS = 250;

  /** For a record that has failed, the negative error code. */
  private final int[] partitions;

  /** For a record that has failed, the index of its message. */
  private final long[] offsets;

  private final List<String> messages = new ArrayList<>();
  private int known;

  ProxyOutcomes(int records) {
    partitions = new int[records];
    offsets = new long[records];
  }

  /** The number of records without an outcome. */
  int missing() {
    return offsets.length - known;
  }

  /** Adds the outcome of the next record, as far as it is known now. */
  void add(Future<SentRecord> sent) {
    if (!sent.isComplete()) {
      fail(
          ProxyCodes.RETRIABLE_KAFKA_ERROR,
          "The cluster has not confirmed the record in time. It can still be written within two minutes.");
    } else if (sent.succeeded()) {
      partitions[known] = sent.result().partition();
      offsets[known++] = sent.result().offset();
    } else {
      Refused refused = Failures.refusal(sent.cause(), "The record was not written");
      switch (refused.kind()) {
        case NO_ANSWER, BUG ->
            fail(
                ProxyCodes.RETRIABLE_KAFKA_ERROR,
                "The record may have been written. " + refused.getMessage());
        case FORBIDDEN, UNAVAILABLE -> fail(ProxyCodes.of(refused), refused.getMessage());
        default -> fail(ProxyCodes.KAFKA_ERROR, String.valueOf(sent.cause().getMessage()));
      }
    }
  }

  /** The records without an outcome won't be sent. */
  void giveUp() {
    while (missing() > 0) {
      fail(
          ProxyCodes.RETRIABLE_KAFKA_ERROR,
          "The record was not sent, because the records before it took too long.");
    }
  }

  private void fail(int code, String message) {
    partitions[known] = -code;
    offsets[known++] = messages.size();
    if (messages.size() < MAX_MESSAGES) {
      messages.add(message);
    }
  }

  /** With an entry for each record. The entries exist only while the answer is encoded. */
  JsonObject answer() {
    return answer(
        new AbstractList<JsonObject>() {
          @Override
          public JsonObject get(int index) {
            return entry(index, Integer.MAX_VALUE);
          }

          @Override
          public int size() {
            return known;
          }
        });
  }

  /**
   * For a sender that reads only the status and 4 KiB: the first refused records, and the last
   * written record.
   *
   * @throws Refused if no record was written, or if sending the request again may help
   */
  JsonObject summary() {
    int[] failed = failed();
    for (int index : failed) {
      if (failed.length == known || -partitions[index] != ProxyCodes.KAFKA_ERROR) {
        throw ProxyCodes.refusal(-partitions[index], errors(failed.length, index));
      }
    }
    IntStream lastWritten =
        IntStream.range(0, known).filter(index -> partitions[index] >= 0).max().stream();
    return answer(
        IntStream.concat(IntStream.of(failed).limit(MAX_SUMMARY_ERRORS), lastWritten)
            .mapToObj(index -> entry(index, MAX_SUMMARY_MESSAGE_CHARS))
            .toList());
  }

  /** How many records have an error, and the first error; empty if all records were written. */
  Optional<String> errors() {
    int[] failed = failed();
    return failed.length == 0 ? Optional.empty() : Optional.of(errors(failed.length, failed[0]));
  }

  private String errors(int count, int example) {
    return "%s of %s records have an error. records[%s]: %s"
        .formatted(count, known, example, message(example, MAX_SUMMARY_MESSAGE_CHARS));
  }

  private int[] failed() {
    return IntStream.range(0, known).filter(index -> partitions[index] < 0).toArray();
  }

  private static JsonObject answer(List<JsonObject> entries) {
    return JsonObject.of("offsets", new JsonArray(entries))
        .putNull("key_schema_id")
        .putNull("value_schema_id");
  }

  private JsonObject entry(int index, int maxMessageChars) {
    boolean written = partitions[index] >= 0;
    return new JsonObject()
        .put("partition", written ? partitions[index] : null)
        .put("offset", written ? offsets[index] : null)
        .put("error_code", written ? null : -partitions[index])
        .put("error", written ? null : message(index, maxMessageChars));
  }

  private String message(int index, int maxChars) {
    String message =
        offsets[index] < messages.size() ? messages.get((int) offsets[index]) : "Too many errors.";
    return message.substring(0, Math.min(maxChars, message.length()));
  }
}
