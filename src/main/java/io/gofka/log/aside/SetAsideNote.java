package io.gofka.log.aside;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.Stamp;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What a {@link SetAsideFolder} has. It is stored as lines of {@code key: value} with a stamp.
 *
 * @param partition its topic id is {@link Uuids#ZERO} if the log has lost that id
 * @param startOffset records below it were deleted; the first segment may still have them
 * @param endOffset the offset after the last record
 * @param firstEpoch leader epoch of the first batch, -1 if it is unknown
 * @param timestampMs when the records were set aside; without a stored note, their last write
 */
public record SetAsideNote(
    TopicIdPartition partition,
    long startOffset,
    long endOffset,
    int firstEpoch,
    SetAsideReason reason,
    long timestampMs) {
  /** The note's name in its folder. */
  public static final String FILE = "set-aside";

  static final int MAX_BYTES = 4096;

  public SetAsideNote with(SetAsideReason why, long whenMs) {
    return new SetAsideNote(partition, startOffset, endOffset, firstEpoch, why, whenMs);
  }

  public byte[] encode() {
    String lines =
        String.join(
            "\n",
            "topic: " + partition.topic(),
            "topic_id: " + Uuids.toBase64(partition.topicId()),
            "partition: " + partition.partition(),
            "start_offset: " + startOffset,
            "end_offset: " + endOffset,
            "first_epoch: " + firstEpoch,
            "reason: " + reason.name(),
            "timestamp_ms: " + timestampMs,
            "");
    return Stamp.text(partition, FILE, lines.getBytes(StandardCharsets.UTF_8));
  }

  /** Empty when the note is damaged. A later release may add keys and reasons. */
  static Optional<SetAsideNote> decode(byte[] content) {
    Map<String, String> values = new HashMap<>();
    new String(content, StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split(": ", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> values.put(pair[0], pair[1]));
    try {
      var note =
          new SetAsideNote(
              new TopicIdPartition(
                  Uuids.fromBase64(values.getOrDefault("topic_id", "")),
                  values.getOrDefault("topic", ""),
                  Integer.parseInt(values.get("partition"))),
              Long.parseLong(values.get("start_offset")),
              Long.parseLong(values.get("end_offset")),
              Integer.parseInt(values.get("first_epoch")),
              Arrays.stream(SetAsideReason.values())
                  .filter(reason -> reason.name().equals(values.get("reason")))
                  .findFirst()
                  .orElse(SetAsideReason.UNKNOWN),
              Long.parseLong(values.get("timestamp_ms")));
      return Stamp.fromText(note.partition(), FILE, content).map(lines -> note);
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }
}
