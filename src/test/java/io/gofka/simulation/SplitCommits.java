package io.gofka.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The times in which a transaction had a committed COMMIT marker in only some of its partitions.
 */
final class SplitCommits {
  private static final class Split {
    private final ClientTransaction transaction;
    private final long fromMicros;
    private long untilMicros = Long.MAX_VALUE;

    Split(ClientTransaction transaction, long fromMicros) {
      this.transaction = transaction;
      this.fromMicros = fromMicros;
    }
  }

  private final World world;
  private final List<Split> all = new ArrayList<>();
  private final Map<Long, Split> currentByProducerId = new HashMap<>();

  SplitCommits(World world) {
    this.world = world;
  }

  /** A COMMIT marker has ended records, and other partitions still lack their marker. */
  void onSplit(long producerId, ClientTransaction transaction) {
    if (!currentByProducerId.containsKey(producerId)) {
      Split split = new Split(transaction, world.nowMicros());
      currentByProducerId.put(producerId, split);
      all.add(split);
    }
  }

  /** A COMMIT marker has ended the last open records of the producer. */
  void onWhole(long producerId) {
    Split split = currentByProducerId.remove(producerId);
    if (split != null) {
      split.untilMicros = world.nowMicros();
    }
  }

  boolean anyDuring(long fromMicros, long untilMicros) {
    return during(fromMicros, untilMicros).isPresent();
  }

  void requireNoneDuring(long fromMicros, long untilMicros, String hold) {
    Split split = during(fromMicros, untilMicros).orElse(null);
    if (split != null) {
      throw new Violation(
          "a confirmed hold has each transaction whole or open",
          "%s lasted from %d to %d us; %s was split from %d to %d us"
              .formatted(
                  hold,
                  fromMicros,
                  untilMicros,
                  split.transaction,
                  split.fromMicros,
                  split.untilMicros));
    }
  }

  private Optional<Split> during(long fromMicros, long untilMicros) {
    return all.stream()
        .filter(split -> split.fromMicros < untilMicros && split.untilMicros > fromMicros)
        .findFirst();
  }
}
