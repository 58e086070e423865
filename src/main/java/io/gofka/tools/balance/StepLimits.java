package io.gofka.tools.balance;

import java.util.Map;

/**
 * Limits of the moves that a {@link StepPlanner} plans.
 *
 * @param maxMoves number of partitions that get a new replica
 * @param roomBytes how much each broker may get, by id; a broker that is missing gets no replica
 */
public record StepLimits(int maxMoves, Map<Integer, Long> roomBytes, RetentionGuard retention) {
  public StepLimits {
    roomBytes = Map.copyOf(roomBytes);
  }
}
