package io.gofka.coordinator.transaction;

import io.gofka.common.ErrorCode;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.platform.bus.Address;
import java.util.List;

/** The addresses of the transaction coordinator, and of the way between it and the partitions. */
public final class TransactionAddresses {
  /**
   * Gives a transactional id its next producer epoch, and aborts the transaction of the earlier
   * one. Answered by TransactionCoordinatorVerticle, like the next seven. Errors of all of them:
   * NOT_COORDINATOR when another broker leads the id's partition of {@code __transaction_state};
   * COORDINATOR_LOAD_IN_PROGRESS while that partition is being loaded; COORDINATOR_NOT_AVAILABLE
   * when it is unknown whether the change was written to the log.
   */
  public static final Address<InitProducer, ProducerResult> TRANSACTION_INIT_PRODUCER =
      new Address<>("transaction.init-producer");

  /**
   * Adds partitions to a transaction that this broker coordinates, or verifies them. Errors as for
   * {@link #TRANSACTION_INIT_PRODUCER}, and one in the result for each partition.
   */
  public static final Address<PartitionsInTransaction, List<ErrorCode>> TRANSACTION_PARTITIONS =
      new Address<>("transaction.partitions");

  /** Commits or aborts a transaction. Errors as for {@link #TRANSACTION_INIT_PRODUCER}. */
  public static final Address<EndTransaction, ProducerResult> TRANSACTION_END =
      new Address<>("transaction.end");

  /**
   * Asks this broker's coordinators whether they know transactions that are open in partitions.
   * Errors as for {@link #TRANSACTION_INIT_PRODUCER}.
   */
  public static final Address<ClaimTransactions, List<ClaimTransactions.Claim>> TRANSACTION_CLAIM =
      new Address<>("transaction.claim");

  /**
   * Begins or releases a hold in all coordinators of this broker. Answered with the partitions of
   * {@code __transaction_state} that hold, or that have held until the release. No errors.
   */
  public static final Address<HoldCommits, List<Integer>> TRANSACTION_HOLD =
      new Address<>("transaction.hold");

  /** Describes several transactional ids. Errors in the results, for each id. */
  public static final Address<DescribeTransactions, List<DescribeTransactions.Result>>
      TRANSACTION_DESCRIBE = new Address<>("transaction.describe");

  /**
   * Lists the transactional ids that this broker coordinates. Error: COORDINATOR_LOAD_IN_PROGRESS.
   */
  public static final Address<ListTransactions, List<TransactionDescription>> TRANSACTION_LIST =
      new Address<>("transaction.list");

  /**
   * The transactions of this broker that are open or have just ended, for metrics and dashboard.
   * Error: COORDINATOR_LOAD_IN_PROGRESS.
   */
  public static final Address<MeasureTransactions, MeasureTransactions.Measures>
      TRANSACTION_MEASURE = new Address<>("transaction.measure");

  /**
   * Writes markers to any partitions that this broker leads, also those of {@code
   * __consumer_offsets}. Answered by TransactionRouterVerticle. Errors in the results only, as for
   * {@code LogAddresses.LOG_WRITE_MARKERS} and {@code GroupAddresses.GROUP_END_TRANSACTION}.
   */
  public static final Address<WriteTransactionMarkers, List<WriteTransactionMarkers.Written>>
      TRANSACTION_WRITE_MARKERS = new Address<>("transaction.write-markers");

  private TransactionAddresses() {}
}
