package io.gofka.client.consume.order;

import java.util.Optional;

/**
 * How records are handed over.
 *
 * @param handlers how many may run at once; for {@link Order#NONE} what is asked for at the
 *     beginning
 * @param lists empty for single records
 * @param maxAhead how many records may be taken behind the first one of a partition that isn't done
 */
public record HandlingRules(Order order, long handlers, Optional<Lists> lists, int maxAhead) {
  /** As many as there are partitions, keys or subscribers' wishes. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** Which records are handled one after the other. */
  public enum Order {
    /** Those of a partition. */
    PARTITION,
    /** Those with the same key; records without one in any order. */
    KEY,
    /**
     * None: a subscriber gets them in the order of their partitions, as many as it asks for, and
     * acknowledges them as it likes.
     */
    NONE
  }

  /**
   * @param maxWaitMs how long the first record of a list waits for others
   */
  public record Lists(int maxRecords, long maxWaitMs) {}

  public HandlingRules(Order order, long handlers, Optional<Lists> lists) {
    this(
        order,
        handlers,
        lists,
        Math.max(PartitionStay.MAX_AHEAD, oneRound(order, handlers, lists)));
  }

  /** Records of one partition that it takes to give each handler a full list; 0 without lists. */
  private static int oneRound(Order order, long handlers, Optional<Lists> lists) {
    long busy = order == Order.KEY ? Math.min(handlers, Integer.MAX_VALUE) : 1;
    return (int) Math.min(Integer.MAX_VALUE, busy * lists.map(Lists::maxRecords).orElse(0));
  }

  /** The same with so many handlers, unless their number is limited already. */
  public HandlingRules ifUnlimited(int limit) {
    return handlers == UNLIMITED ? new HandlingRules(order, limit, lists, maxAhead) : this;
  }

  /**
   * The same for transactions. A commit waits for all records before the last one that is handled,
   * so handlers of other keys may not run far ahead.
   */
  public HandlingRules inTransactions() {
    if (order != Order.KEY) {
      return this;
    }
    long twoRounds = 2 * handlers * lists.map(Lists::maxRecords).orElse(1);
    return new HandlingRules(order, handlers, lists, (int) Math.min(maxAhead, twoRounds));
  }
}
