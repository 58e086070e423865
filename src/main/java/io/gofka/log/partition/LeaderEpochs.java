package io.gofka.log.partition;

import io.gofka.common.OffsetAndEpoch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The start offset of each leader epoch in one log. Epochs and offsets only increase.
 *
 * <p>Stored in Kafka's format ({@code leader-epoch-checkpoint}): a version line, the number of
 * entries, then epoch and start offset of each. Source: KIP-101, KIP-279.
 */
public final class LeaderEpochs {
  /** "No epoch", "no offset". */
  public static final int NONE = -1;

  private static final String VERSION = "0";

  private final List<OffsetAndEpoch> entries = new ArrayList<>();
  private boolean changed;

  /** The current leader epoch, {@link #NONE} when none has begun. */
  int latest() {
    return entries.isEmpty() ? NONE : entries.get(entries.size() - 1).leaderEpoch();
  }

  /**
   * Records from {@code startOffset} on have this epoch. An epoch not above the latest one is
   * ignored.
   */
  void assign(int leaderEpoch, long startOffset) {
    if (leaderEpoch <= latest()) {
      return;
    }
    // An epoch without records is replaced by the next one with the same start offset.
    while (!entries.isEmpty() && entries.get(entries.size() - 1).offset() >= startOffset) {
      entries.remove(entries.size() - 1);
    }
    entries.add(new OffsetAndEpoch(startOffset, leaderEpoch));
    changed = true;
  }

  /**
   * The end of an epoch: the largest epoch not above {@code leaderEpoch}, and the first offset
   * after it; empty when the log has no such epoch.
   */
  Optional<OffsetAndEpoch> endOf(int leaderEpoch, long logEndOffset) {
    if (leaderEpoch == NONE || entries.isEmpty() || leaderEpoch > latest()) {
      return Optional.empty();
    }
    if (leaderEpoch == latest()) {
      return Optional.of(new OffsetAndEpoch(logEndOffset, leaderEpoch));
    }
    int above = 0;
    while (entries.get(above).leaderEpoch() <= leaderEpoch) {
      above++;
    }
    int epoch = above == 0 ? leaderEpoch : entries.get(above - 1).leaderEpoch();
    return Optional.of(new OffsetAndEpoch(entries.get(above).offset(), epoch));
  }

  /** Epoch of the record at an offset, {@link #NONE} when unknown. */
  int epochAt(long offset) {
    for (int i = entries.size() - 1; i >= 0; i--) {
      if (entries.get(i).offset() <= offset) {
        return entries.get(i).leaderEpoch();
      }
    }
    return NONE;
  }

  /** Start of the latest epoch; {@link #NONE} when none has begun. */
  long latestStartOffset() {
    return entries.isEmpty() ? NONE : entries.get(entries.size() - 1).offset();
  }

  /** The same as {@link #epochAt}, for an old copy that may lack later epochs. */
  int certainEpochAt(long offset) {
    return offset <= latestStartOffset() ? epochAt(offset) : NONE;
  }

  /** Writing the file may have failed: it has to be written again. */
  void notStored() {
    changed = !entries.isEmpty();
  }

  /** The log now begins at {@code startOffset}, and so does the epoch of that offset. */
  void truncateFromStart(long startOffset) {
    int keep = 0;
    while (keep + 1 < entries.size() && entries.get(keep + 1).offset() <= startOffset) {
      keep++;
    }
    if (keep > 0) {
      entries.subList(0, keep).clear();
      changed = true;
    }
    if (!entries.isEmpty() && entries.get(0).offset() < startOffset) {
      entries.set(0, new OffsetAndEpoch(startOffset, entries.get(0).leaderEpoch()));
      changed = true;
    }
  }

  /** The same, also when compaction has removed the first remaining records. */
  void beginAt(long startOffset) {
    truncateFromStart(startOffset);
    if (!entries.isEmpty() && entries.get(0).offset() > startOffset) {
      entries.set(0, new OffsetAndEpoch(startOffset, entries.get(0).leaderEpoch()));
      changed = true;
    }
  }

  /** Start of the first epoch, which is the log's start; 0 when there is none. */
  long firstOffset() {
    return entries.isEmpty() ? 0 : entries.get(0).offset();
  }

  /** The log now ends at {@code endOffset}: epochs that begin at or after it are removed. */
  void truncateFromEnd(long endOffset) {
    if (entries.removeIf(entry -> entry.offset() >= endOffset)) {
      changed = true;
    }
  }

  List<OffsetAndEpoch> entries() {
    return List.copyOf(entries);
  }

  /** Whether {@link #takeChanged} has a result. */
  boolean isChanged() {
    return changed;
  }

  /** The file's content if it has changed since the last call. */
  Optional<byte[]> takeChanged() {
    if (!changed) {
      return Optional.empty();
    }
    changed = false;
    return Optional.of(encode());
  }

  byte[] encode() {
    return encode(entries);
  }

  /**
   * The content without epochs that begin after {@code flushedOffset}: the file proves that
   * everything before its last epoch is durable.
   */
  byte[] encodeUpTo(long flushedOffset) {
    int count = Math.min(1, entries.size()); // The first one records where the log begins.
    while (count < entries.size() && entries.get(count).offset() <= flushedOffset) {
      count++;
    }
    return encode(entries.subList(0, count));
  }

  private static byte[] encode(List<OffsetAndEpoch> entries) {
    StringBuilder text = new StringBuilder(VERSION).append('\n').append(entries.size());
    for (OffsetAndEpoch entry : entries) {
      text.append('\n').append(entry.leaderEpoch()).append(' ').append(entry.offset());
    }
    return text.append('\n').toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Empty when the content is not a checkpoint. */
  static Optional<LeaderEpochs> decode(byte[] content) {
    List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
    try {
      if (lines.size() < 2
          || !lines.get(0).equals(VERSION)
          || Integer.parseInt(lines.get(1)) != lines.size() - 2) {
        return Optional.empty();
      }
      LeaderEpochs epochs = new LeaderEpochs();
      for (String line : lines.subList(2, lines.size())) {
        int space = line.indexOf(' ');
        epochs.assign(
            Integer.parseInt(line, 0, space, 10),
            Long.parseLong(line, space + 1, line.length(), 10));
      }
      epochs.changed = false;
      return Optional.of(epochs);
    } catch (NumberFormatException | IndexOutOfBoundsException damaged) {
      return Optional.empty();
    }
  }
}
