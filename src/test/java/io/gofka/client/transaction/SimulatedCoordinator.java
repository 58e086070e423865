package io.gofka.client.transaction;

import io.gofka.client.send.ProducerIdentity;
import io.gofka.client.send.ProducerIdentity.TransactionVersion;
import io.gofka.client.transaction.Request.CommitOffsets;
import io.gofka.client.transaction.Request.End;
import io.gofka.client.transaction.Request.Init;
import io.gofka.common.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The coordinator of one transactional id, and the logs that its transactions write to. */
final class SimulatedCoordinator {
  private enum State {
    EMPTY,
    ONGOING,
    COMMITTED,
    ABORTED
  }

  private static final int NO_EPOCH = -1;

  /** What readers of committed records see. */
  final List<String> committed = new ArrayList<>();

  private final TransactionVersion version;
  private final List<String> open = new ArrayList<>();
  private State state = State.EMPTY;
  private int epoch = NO_EPOCH;

  /** A request with this epoch is the repetition of the one that began the current epoch. */
  private int previousEpoch = NO_EPOCH;

  SimulatedCoordinator(TransactionVersion version) {
    this.version = version;
  }

  boolean isOngoing() {
    return state == State.ONGOING;
  }

  /**
   * @param offset what a {@link CommitOffsets} stores
   */
  Answer handle(Request request, String offset) {
    return switch (request) {
      case Init init -> init(init.current());
      case End end -> end(end.identity().epoch(), end.commit());
      case CommitOffsets commit -> write(commit.identity(), offset);
      case Request.AddPartitions _, Request.AddOffsets _ -> {
        ProducerIdentity sender =
            request instanceof Request.AddPartitions add
                ? add.identity()
                : ((Request.AddOffsets) request).identity();
        if (version == TransactionVersion.V2) {
          throw new AssertionError("version 2 has no " + request);
        }
        if (sender.epoch() != epoch) {
          yield error(ErrorCode.PRODUCER_FENCED);
        }
        state = State.ONGOING;
        yield Answer.DONE;
      }
    };
  }

  /** A record or an offset. The second copy of one is recognised. */
  Answer write(ProducerIdentity sender, String value) {
    if (sender.epoch() != epoch) {
      return error(ErrorCode.INVALID_PRODUCER_EPOCH);
    }
    if (version == TransactionVersion.V1 && state != State.ONGOING) {
      return error(ErrorCode.INVALID_TXN_STATE);
    }
    state = State.ONGOING;
    if (!open.contains(value)) {
      open.add(value);
    }
    return Answer.DONE;
  }

  private Answer init(Optional<ProducerIdentity> current) {
    if (current.isPresent() && current.get().epoch() != epoch) {
      return current.get().epoch() == previousEpoch && state == State.EMPTY
          ? identity()
          : error(ErrorCode.PRODUCER_FENCED);
    }
    previousEpoch = current.isPresent() && !isOngoing() ? epoch : NO_EPOCH;
    epoch++;
    if (isOngoing()) {
      finish(State.ABORTED);
      return error(ErrorCode.CONCURRENT_TRANSACTIONS);
    }
    state = State.EMPTY;
    return identity();
  }

  private Answer end(int senderEpoch, boolean commit) {
    State wanted = commit ? State.COMMITTED : State.ABORTED;
    if (version == TransactionVersion.V1) {
      if (senderEpoch != epoch) {
        return error(ErrorCode.PRODUCER_FENCED);
      }
      if (isOngoing()) {
        finish(wanted);
      }
      return state == wanted ? Answer.DONE : error(ErrorCode.INVALID_TXN_STATE);
    }
    if (senderEpoch != epoch) {
      return senderEpoch == previousEpoch && state == wanted
          ? identity()
          : error(ErrorCode.PRODUCER_FENCED);
    }
    if (commit && !isOngoing()) {
      return error(ErrorCode.INVALID_TXN_STATE);
    }
    finish(wanted);
    previousEpoch = epoch++;
    return identity();
  }

  private void finish(State end) {
    if (end == State.COMMITTED) {
      committed.addAll(open);
    }
    open.clear();
    state = end;
  }

  private Answer identity() {
    return Answer.of(new ProducerIdentity("shop", 7, (short) epoch, version));
  }

  private static Answer error(ErrorCode code) {
    return Answer.failed(code, code.toString());
  }
}
