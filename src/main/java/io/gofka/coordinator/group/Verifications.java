package io.gofka.coordinator.group;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Asks transaction coordinators whether this partition is part of a transaction, before offsets are
 * written in it. Part of {@link OffsetCommits}.
 *
 * <p>The answer is outdated if a marker of the transaction has arrived since the question: offsets
 * after that marker would open a transaction that no coordinator ends. The verifications of one
 * producer end in the order in which they began, so that its offsets are written in that order.
 * Source: KIP-890.
 */
final class Verifications {
  private final Map<Long, Deque<Verification>> byProducerId = new HashMap<>();

  /**
   * @param done gets NONE if offsets may be appended in that same step, otherwise one of the errors
   *     of {@link CommitInTransaction}
   */
  void begin(
      Step<GroupRecord> step,
      PartitionsInTransaction question,
      BiConsumer<Step<GroupRecord>, ErrorCode> done) {
    Verification verification = new Verification(question, done);
    byProducerId
        .computeIfAbsent(question.producer().producerId(), id -> new ArrayDeque<>())
        .add(verification);
    step.ask(LogAddresses.TRANSACTION_PARTITIONS_ANYWHERE, question, verification);
  }

  /** A marker has arrived, and is written before all offsets that are being verified. */
  void onMarker(PartitionMarker marker) {
    for (Verification open : byProducerId.getOrDefault(marker.producerId(), new ArrayDeque<>(0))) {
      open.outdated |= marker.mayEnd(open.question.producer().epoch());
    }
  }

  private void endAnswered(Step<GroupRecord> step, long producerId) {
    Deque<Verification> open = byProducerId.get(producerId);
    while (!open.isEmpty() && open.peek().answer.isPresent()) {
      Verification first = open.remove();
      first.done.accept(step, first.result());
    }
    if (open.isEmpty()) {
      byProducerId.remove(producerId);
    }
  }

  private final class Verification implements Step.Reply<GroupRecord, List<ErrorCode>> {
    private final PartitionsInTransaction question;
    private final BiConsumer<Step<GroupRecord>, ErrorCode> done;
    private Optional<ErrorCode> answer = Optional.empty();
    private boolean outdated;

    Verification(PartitionsInTransaction question, BiConsumer<Step<GroupRecord>, ErrorCode> done) {
      this.question = question;
      this.done = done;
    }

    @Override
    public void answered(Step<GroupRecord> step, List<ErrorCode> codes) {
      end(step, codes.get(0));
    }

    @Override
    public void failed(Step<GroupRecord> step, ErrorCode error) {
      end(step, ErrorCode.CONCURRENT_TRANSACTIONS);
    }

    private void end(Step<GroupRecord> step, ErrorCode error) {
      answer = Optional.of(error);
      endAnswered(step, question.producer().producerId());
    }

    /**
     * An outdated answer is a retriable error, because the marker may be a repeated one of the
     * producer's previous transaction. Other errors of the transaction's coordinator are replaced,
     * because a client would take them for errors of the group's coordinator.
     */
    private ErrorCode result() {
      ErrorCode error = answer.orElseThrow();
      return switch (error) {
        case NONE -> outdated ? ErrorCode.CONCURRENT_TRANSACTIONS : ErrorCode.NONE;
        case PRODUCER_FENCED, INVALID_PRODUCER_EPOCH -> ErrorCode.INVALID_PRODUCER_EPOCH;
        case TRANSACTION_ABORTABLE,
            INVALID_PRODUCER_ID_MAPPING,
            INVALID_REQUEST,
            POLICY_VIOLATION ->
            error;
        default -> ErrorCode.CONCURRENT_TRANSACTIONS;
      };
    }
  }
}
