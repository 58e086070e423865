package io.gofka.coordinator.share.state;

import io.gofka.common.OffsetAndEpoch;
import java.util.List;
import java.util.Optional;

/**
 * The leader epochs of a partition's log, or the latest of them. A share partition's state is
 * stored with those of the log that it is about, so that the next leader can tell from which offset
 * on its own log has other records. The last epoch alone can't tell that: after unclean elections,
 * the next leader may never have seen it. Source: KIP-101, KIP-279.
 *
 * @param starts the first offset of each epoch, ascending
 */
public record LogEpochs(List<OffsetAndEpoch> starts) {
  public static final LogEpochs UNKNOWN = new LogEpochs(List.of());

  /** In a snapshot. */
  static final int MAX_STORED = 32;

  /** In a read. */
  public static final int MAX_SENT = 1_000;

  private static final long NO_END = Long.MAX_VALUE;

  public LogEpochs {
    starts = List.copyOf(starts);
  }

  /** For a state that begins at an offset which was committed in this epoch or before. */
  public static LogEpochs from(long offset, int leaderEpoch) {
    return new LogEpochs(List.of(new OffsetAndEpoch(offset, leaderEpoch)));
  }

  boolean isKnown() {
    return !starts.isEmpty();
  }

  /** {@link ShareState#NOT_SET} when unknown. */
  int lastEpoch() {
    return isKnown() ? starts.get(starts.size() - 1).leaderEpoch() : ShareState.NOT_SET;
  }

  public LogEpochs latest(int count) {
    return new LogEpochs(starts.subList(Math.max(0, starts.size() - count), starts.size()));
  }

  /** The first offset of a later epoch than this one; empty when there is none. */
  public Optional<Long> endOf(int leaderEpoch) {
    return starts.stream()
        .filter(start -> start.leaderEpoch() > leaderEpoch)
        .findFirst()
        .map(OffsetAndEpoch::offset);
  }

  /** The offset below which a later leader's log has the same records. Both must be known. */
  long sharedWith(LogEpochs later) {
    for (int i = starts.size() - 1; i >= 0; i--) {
      int epoch = starts.get(i).leaderEpoch();
      if (later.starts.stream().anyMatch(start -> start.leaderEpoch() == epoch)) {
        return Math.min(endOf(epoch).orElse(NO_END), later.endOf(epoch).orElse(NO_END));
      }
    }
    OffsetAndEpoch first = later.starts.get(0);
    // Either retention has deleted all these epochs, or the logs part before the oldest of them.
    if (first.leaderEpoch() > lastEpoch() || starts.size() >= MAX_STORED) {
      return first.offset();
    }
    OffsetAndEpoch oldest = starts.get(0);
    return Math.min(oldest.offset(), later.endOf(oldest.leaderEpoch()).orElse(NO_END));
  }
}
