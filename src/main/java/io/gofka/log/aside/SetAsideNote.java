package io.gofka.log.aside;

import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.disk.Stamp;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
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
 * @param leaderEpoch an unclean election after this epoch may have lost the records; -1 if unknown
 * @param timestampMs when the records were set aside; without a stored note, their last write
 */
public record SetAsideNote(
    TopicIdPartition partition,
    long startOffset,
    long endOffset,
    int leaderEpoch,
    SetAsideReason reason,
    long timestampMs) {
  /** The note's name in its folder. */
  public static final String FILE = "set-aside";

  static final int MAX_BYTES = 4096;

  public SetAsideNote with(SetAsideReason why, long whenMs) {
    return new SetAsideNote(partition, startOffset, endOffset, leaderEpoch, why, whenMs);
  }

  /** For a whole log, before its folder is renamed. Blocks on the disk. */
  public void tryWrite(Disk disk, String folder) {
    try {
      disk.write(LogFiles.in(folder, FILE), encode());
    } catch (IOException full) {
      // The log's own files tell everything but the reason.
    }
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
            "leader_epoch: " + leaderEpoch,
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
              Integer.parseInt(values.get("leader_epoch")),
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
