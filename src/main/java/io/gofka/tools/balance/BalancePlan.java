package io.gofka.tools.balance;

import io.gofka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;

/**
 * The changes that reach a {@link Goal}.
 *
 * @param moves sorted by topic and partition; empty when nothing can be improved
 * @param before current load of each broker, by id
 * @param after load of each broker after all moves
 */
public record BalancePlan(
    List<Move> moves, SortedMap<Integer, Share> before, SortedMap<Integer, Share> after) {
  /** Maximum number of moves without copying in one batch, which has to fit into one request. */
  static final int MAX_FREE_MOVES = 1_000;

  /**
   * New replicas of one partition.
   *
   * @param bytes size that each new replica has to copy
   */
  public record Move(TopicPartition partition, List<Integer> from, List<Integer> to, long bytes) {
    public Move {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }

    /** Whether the replicas stay as they are, and only the first of them is elected. */
    public boolean isElection() {
      return from.equals(to);
    }

    /** The brokers that get a new replica. */
    public List<Integer> added() {
      return to.stream().filter(id -> !from.contains(id)).toList();
    }

    /** Total number of bytes to copy; 0 when only the preferred leader changes. */
    public long copiedBytes() {
      return bytes * added().size();
    }
  }

  /**
   * The load of a broker.
   *
   * @param leaders partitions whose preferred leader it is
   * @param bytes size of all its replicas
   */
  public record Share(int leaders, int replicas, long bytes) {}

  public BalancePlan {
    moves = List.copyOf(moves);
  }

  /** Total number of bytes to copy. */
  public long copiedBytes() {
    return moves.stream().mapToLong(Move::copiedBytes).sum();
  }

  /**
   * The moves in the order of execution, in batches: first those without copying, then the
   * smallest, so that most are complete if the execution is stopped.
   *
   * @param maxPartitions maximum number of partitions to copy in one batch
   */
  public List<List<Move>> batches(int maxPartitions) {
    List<Move> free = moves.stream().filter(move -> move.added().isEmpty()).toList();
    List<Move> copying =
        moves.stream()
            .filter(move -> !move.added().isEmpty())
            .sorted(Comparator.comparingLong(Move::copiedBytes)) // Stable.
            .toList();
    List<List<Move>> batches = new ArrayList<>();
    addBatches(free, MAX_FREE_MOVES, batches);
    addBatches(copying, maxPartitions, batches);
    return batches;
  }

  private static void addBatches(List<Move> moves, int size, List<List<Move>> batches) {
    for (int from = 0; from < moves.size(); from += size) {
      batches.add(List.copyOf(moves.subList(from, Math.min(moves.size(), from + size))));
    }
  }
}
