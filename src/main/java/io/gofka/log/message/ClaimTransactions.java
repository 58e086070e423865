package io.gofka.log.message;

import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Asks coordinators what they know of transactions that are open in partitions. A partition doesn't
 * know transactional ids, so every partition of {@code __transaction_state} has to be asked.
 * Answered with one {@link Claim} for each writer, in the same order, when the coordinators' state
 * is committed.
 *
 * @param statePartitions those of {@code __transaction_state} that the receiver leads
 */
public record ClaimTransactions(List<Integer> statePartitions, List<Writer> writers, Mode mode) {
  /** In one request. */
  public static final int MAX_WRITERS = 1_000;

  public enum Mode {
    /** Changes nothing. */
    ASK,
    /**
     * The answer {@link Claim#NONE} is a promise, too: no transaction of the writer's epoch or an
     * earlier one will be committed. A producer that could still do so is fenced.
     */
    FENCE
  }

  /** Of several coordinators' answers, the last in this order counts. */
  public enum Claim {
    /** No marker is going to be written for it. */
    NONE,
    /** It was committed, and the partition has confirmed a marker that it has lost since. */
    COMMITTED,
    /** Ask again later. */
    UNSURE,
    /** It is ongoing or ending, and the partition will get its marker. */
    OWNED
  }

  public ClaimTransactions {
    statePartitions = List.copyOf(statePartitions);
    writers = List.copyOf(writers);
  }

  /** One answer in place of those of several coordinators to the same question. */
  public static List<Claim> together(List<List<Claim>> answers, int numWriters) {
    return IntStream.range(0, numWriters)
        .mapToObj(
            i ->
                answers.stream()
                    .map(claims -> claims.get(i))
                    .max(Comparator.naturalOrder())
                    .orElse(Claim.UNSURE))
        .toList();
  }
}
