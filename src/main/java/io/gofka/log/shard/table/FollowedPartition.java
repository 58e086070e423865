package io.gofka.log.shard.table;

import io.gofka.log.replica.FollowerReplica;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.metadata.image.TierPointer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A partition that this broker follows, during one leader epoch, with the steps that are still to
 * be done with its log.
 */
public final class FollowedPartition {
  /** No further push joins a write of this size: checking the records occupies the event loop. */
  private static final int WRITE_BYTES = 2 << 20;

  private final int leaderId;
  private final int leaderEpoch;
  private final FollowerReplica replica;
  private final Deque<Step> steps = new ArrayDeque<>(0);
  private boolean underWay;
  private boolean proceeding;
  private long timerDueMs = Long.MAX_VALUE;

  /** A step that changes or syncs the log; one is done at a time. */
  public sealed interface Step {}

  /** Append these records; they are retained until then. */
  public record Append(Pushed pushed) implements Step {}

  public record TruncateTo(long offset, boolean belowHighWatermark) implements Step {}

  public record TruncateFullyAndStartAt(long offset) implements Step {}

  public record ReplicateAgain() implements Step {}

  public record Adopt(TierPointer pointer) implements Step {}

  public FollowedPartition(int leaderId, int leaderEpoch, FollowerReplica replica) {
    this.leaderId = leaderId;
    this.leaderEpoch = leaderEpoch;
    this.replica = replica;
  }

  public int leaderId() {
    return leaderId;
  }

  public int leaderEpoch() {
    return leaderEpoch;
  }

  public FollowerReplica replica() {
    return replica;
  }

  public Deque<Step> steps() {
    return steps;
  }

  /**
   * Removes the next pushes from the steps, as far as they can share a write and a sync with {@code
   * first}. The result begins with {@code first}.
   */
  public List<Pushed> takePushesWith(Pushed first) {
    List<Pushed> pushes = new ArrayList<>(1);
    pushes.add(first);
    long bytes = first.records().readableBytes();
    while (bytes < WRITE_BYTES
        && steps.peek() instanceof Append next
        && next.pushed().areGapsGivenUp() == first.areGapsGivenUp()) {
      steps.remove();
      pushes.add(next.pushed());
      bytes += next.pushed().records().readableBytes();
    }
    return pushes;
  }

  /** Whether a step is in progress. */
  public boolean isUnderWay() {
    return underWay;
  }

  public void underWay(boolean now) {
    underWay = now;
  }

  /** Whether a caller further up the stack is already working through the steps. */
  public boolean isProceeding() {
    return proceeding;
  }

  public void proceeding(boolean now) {
    proceeding = now;
  }

  /**
   * Whether the caller has to set a timer for this time (monotonic), because no earlier one is set.
   */
  public boolean takeTimer(long dueMs) {
    boolean take = dueMs < timerDueMs;
    timerDueMs = Math.min(timerDueMs, dueMs);
    return take;
  }

  public void timerFired(long dueMs) {
    if (timerDueMs == dueMs) {
      timerDueMs = Long.MAX_VALUE;
    }
  }
}
