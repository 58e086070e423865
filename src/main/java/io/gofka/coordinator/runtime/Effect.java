package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.platform.bus.Address;
import java.util.List;

/**
 * What the owner of a {@link CoordinatorCore} has to do, in the order given.
 *
 * @param <R> the records of the coordinator's topic
 */
public sealed interface Effect<R> {
  /**
   * The request with this id is answered.
   *
   * @param reply of the type that the request's address promises
   */
  record Answer<R>(long requestId, Object reply) implements Effect<R> {}

  /** The request with this id fails. */
  record Refusal<R>(long requestId, ApiException reason) implements Effect<R> {}

  /** Something to append to the log, after all earlier writes. */
  sealed interface Write<R> extends Effect<R> {
    long writeId();
  }

  /**
   * These records have to be appended to the log, after those of earlier appends and all in one
   * batch. The outcome is passed to {@link CoordinatorCore#onAppended} or {@link
   * CoordinatorCore#onAppendRefused}, in the order of the write ids.
   *
   * @param applied whether the state machine has applied the records already. Then they are tried
   *     again while too few replicas are in sync: after a refusal, the whole partition would have
   *     to be loaded.
   */
  record Append<R>(long writeId, List<R> records, boolean applied) implements Write<R> {
    public Append {
      records = List.copyOf(records);
    }
  }

  /** Like {@link Append}, but in a batch of its own that is part of the producer's transaction. */
  record AppendInTransaction<R>(long writeId, ProducerIdAndEpoch producer, List<R> records)
      implements Write<R> {
    public AppendInTransaction {
      records = List.copyOf(records);
    }
  }

  /** Like {@link Append}, but in a batch of its own, which must get this offset. */
  record AppendAt<R>(long writeId, long offset, List<R> records) implements Write<R> {}

  /** A transaction marker. Its outcome is passed to {@link CoordinatorCore#onMarkerOutcome}. */
  record AppendMarker<R>(long writeId, PartitionMarker marker) implements Write<R> {}

  /**
   * A request to another part of the node. Its outcome is passed to {@link CoordinatorCore#onReply}
   * or {@link CoordinatorCore#onNoReply}.
   */
  record Ask<R, Q, A>(Address<Q, A> address, Q message, Step.Reply<R, A> reply)
      implements Effect<R> {}

  /** Like {@link Ask}, on any broker: this one or another. */
  record AskBroker<R, Q, A>(int brokerId, Address<Q, A> address, Q message, Step.Reply<R, A> reply)
      implements Effect<R> {}

  /**
   * The state has records that the log has refused. It must be dropped and loaded from the log.
   *
   * @param error the error for all requests that wait
   */
  record Reload<R>(ErrorCode error) implements Effect<R> {}

  /** A line for the node's log file, for administrators. */
  record Report<R>(String line, boolean warning) implements Effect<R> {
    public Report(String line) {
      this(line, false);
    }
  }
}
