package io.gofka.coordinator.runtime;

import io.gofka.metadata.image.ImageChange;
import io.gofka.protocol.record.EndTxnMarker;
import java.util.List;
import java.util.OptionalLong;

/**
 * The state and the decisions of one kind of coordinator for one partition of its internal topic;
 * for example the groups whose records are in one partition of {@code __consumer_offsets}.
 *
 * <p>Confined to one thread, without I/O, clock or randomness. The runtime first calls {@link
 * #replay} for each record of the partition, then {@link #onLoaded}, then the methods that the
 * verticle has registered for requests, and {@link #onTick} when that is due. Each of them gets a
 * {@link Step}, to which it adds its answers, records and questions.
 *
 * <p>The runtime drops the state machine and loads a new one from the log in three cases: it is
 * unknown whether records are in the log; the log has refused records that were applied here; or a
 * method has thrown an exception other than an expected {@link io.gofka.common.ApiException}. All
 * requests without an answer then fail with a retriable error, although their records may be in the
 * log. So a client may repeat a request that has taken effect, and the state machine has to
 * recognise that where it matters.
 *
 * @param <R> the records of the topic
 */
public interface StateMachine<R> {
  /**
   * Applies a record of the partition. They come in the order of the log; a later record of a key
   * replaces the earlier one. Must not throw an exception: the partition could not be loaded.
   */
  void replay(R record);

  /** While the log is loaded: the offset of the next record, which may be the end of the log. */
  default void onReplayOffset(long nextOffset) {}

  /**
   * Like {@link #replay}, for a record of this producer's transaction. It must not take effect
   * before a commit marker of the producer, and that may not be in the log yet.
   */
  default void replayInTransaction(long producerId, R record) {}

  /** Applies a marker of the partition. The producer may have no open transaction here. */
  default void replayMarker(long producerId, EndTxnMarker.Type type) {}

  /** All records have been replayed. After this, requests arrive. */
  default void onLoaded(Step<R> step) {}

  /**
   * Topics, partitions or brokers have changed. Changes that came before {@link #onLoaded} aren't
   * reported later; a state machine that needs them asks for {@code ImageAddresses.METADATA_IMAGE}
   * there.
   */
  default void onMetadataChanged(Step<R> step, ImageChange change) {}

  /**
   * A test has moved the wall clock on, to see what happens after that time. The monotonic clock
   * hasn't moved: the state machine brings its deadlines forward. Clients that are alive must be
   * able to go on.
   */
  default void onTimeSkipped(Step<R> step, long byMs) {}

  /** An estimate of the state's memory, for {@link Step#admit}. May look at all keys. */
  default HeapUse heapUse() {
    return HeapUse.NONE;
  }

  /** The state that {@link HeapUse#spareBytes} counts. May look at all keys. */
  default List<Spare> spare() {
    return List.of();
  }

  /** The memory of the spare state that was last used at this time or earlier is needed. */
  default void dropSpare(Step<R> step, long untilTimestampMs) {}

  /** When {@link #onTick} is due next, in monotonic ms; empty when there is nothing to wait for. */
  default OptionalLong nextDeadlineMs() {
    return OptionalLong.empty();
  }

  /** A deadline may have passed; {@link Deadlines} knows which ones. May be called too early. */
  default void onTick(Step<R> step) {}
}
