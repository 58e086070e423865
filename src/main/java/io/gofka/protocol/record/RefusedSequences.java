package io.gofka.protocol.record;

import io.gofka.common.HeapShare;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Producers whose batch was refused with a retriable error.
 *
 * <p>A producer that the log doesn't know may begin with any sequence number, because its first
 * batches may have been deleted long ago (KIP-360). But when the first of several batches in flight
 * is refused, the second must not be accepted before the first is sent again. Kafka accepts it.
 * After OUT_OF_ORDER_SEQUENCE_NUMBER for a batch that isn't its next one, a client sends all of
 * them again, in order. A shard also refuses such a producer's batch once if it doesn't begin with
 * 0, because an earlier batch may never have reached the shard. For one thread.
 *
 * @param <P> says to which partition a batch was sent
 */
public final class RefusedSequences<P> {
  /** Of one refusal in memory. */
  private static final int REFUSAL_BYTES = 160;

  /** After this many later batches, the refused one is not expected any more. */
  public static final int MAX_TURNED_AWAY = 30;

  // Above this number, the one refused first is removed.
  private final int limit;
  private final long keptMs;
  private final LongSupplier clockMs;
  private final Map<Key<P>, Refused> byProducer = new LinkedHashMap<>();

  /**
   * @param heapBytes its owner's part of the heap
   * @param keptMs after this time the producer has sent the batch to another broker, or given it up
   */
  public RefusedSequences(long heapBytes, long keptMs, LongSupplier clockMs) {
    this.keptMs = keptMs;
    this.clockMs = clockMs;
    this.limit = HeapShare.REFUSED_SEQUENCES.count(heapBytes, REFUSAL_BYTES);
  }

  private record Key<P>(P partition, long producerId) {}

  private static final class Refused {
    private final short epoch;
    private final int sequence;
    private final long atMs;
    private int turnedAway;

    Refused(short epoch, int sequence, long atMs) {
      this.atMs = atMs;
      this.epoch = epoch;
      this.sequence = sequence;
    }
  }

  /** The batch was refused, and is expected to be sent again. */
  public void refused(P partition, RecordBatch batch) {
    Refused before = byProducer.get(new Key<>(partition, batch.producerId()));
    if (before != null
        && !isOld(before)
        && before.epoch == batch.producerEpoch()
        && before.sequence < batch.baseSequence()) {
      return; // The earliest refused batch is the one to wait for.
    }
    byProducer.put(
        new Key<>(partition, batch.producerId()),
        new Refused(batch.producerEpoch(), batch.baseSequence(), clockMs.getAsLong()));
    if (byProducer.size() > limit) {
      byProducer.remove(byProducer.keySet().iterator().next());
    }
  }

  /** Whether a batch of an unknown producer follows a refused one. */
  public boolean mustWait(P partition, RecordBatch batch) {
    Refused refused = byProducer.get(new Key<>(partition, batch.producerId()));
    if (refused == null
        || refused.epoch != batch.producerEpoch()
        || batch.baseSequence() <= refused.sequence) {
      return false;
    }
    if (refused.turnedAway == MAX_TURNED_AWAY || isOld(refused)) {
      forget(partition, batch);
      return false;
    }
    refused.turnedAway++;
    return true;
  }

  /** The sequence number of the producer's earliest refused batch in this epoch, or -1. */
  public int awaitedSequence(P partition, RecordBatch batch) {
    Refused refused = byProducer.get(new Key<>(partition, batch.producerId()));
    return refused != null && refused.epoch == batch.producerEpoch() ? refused.sequence : -1;
  }

  private boolean isOld(Refused refused) {
    return clockMs.getAsLong() - refused.atMs > keptMs;
  }

  /** The refused batch has come again. */
  public void forget(P partition, RecordBatch batch) {
    if (!byProducer.isEmpty()) {
      byProducer.remove(new Key<>(partition, batch.producerId()));
    }
  }
}
