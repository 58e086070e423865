package io.gofka.coordinator.transaction;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.runtime.CoordinatorSettings;
import io.gofka.coordinator.runtime.CoordinatorVerticle;
import io.gofka.log.message.ClaimTransactions;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.record.compression.Codec;
import io.netty.buffer.ByteBufUtil;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Coordinates the transactional ids whose partitions of {@code __transaction_state} this broker
 * leads.
 *
 * <p>All requests about an id are answered only if no other broker was its coordinator at the time.
 * A former coordinator would otherwise verify partitions of a transaction that has ended, or refuse
 * a producer whose epoch it has not seen.
 */
public final class TransactionCoordinatorVerticle
    extends CoordinatorVerticle<TransactionRecord, TransactionCoordinator> {
  /** After this time without a commit of the log, clients are told to try again. */
  private static final int COMMIT_TIMEOUT_MS = 5_000;

  private final TransactionSettings settings;
  private final Clock clock;
  private final EndedTransactions ended = new EndedTransactions();
  private final Host host = new Host();
  private final Map<Integer, BegunHolds> begunHolds = new HashMap<>();

  /**
   * @param brokerId numeric id of this broker
   */
  public TransactionCoordinatorVerticle(
      Bus bus, int brokerId, LogShards shards, TransactionSettings settings, Clock clock) {
    super(
        bus,
        brokerId,
        shards,
        new CoordinatorSettings(
            TopicImage.TRANSACTION_STATE, COMMIT_TIMEOUT_MS, settings.loadBufferSize(), Codec.NONE),
        new TransactionRecordCodec(),
        clock);
    this.settings = settings;
    this.clock = clock;
  }

  @Override
  protected TransactionCoordinator newStateMachine(
      TopicIdPartition partition, int coordinatorEpoch) {
    BegunHolds begun = begunHolds.computeIfAbsent(partition.partition(), any -> new BegunHolds());
    return new TransactionCoordinator(settings, host, coordinatorEpoch, begun);
  }

  @Override
  protected void serveRequests() {
    serveProven(
        TransactionAddresses.TRANSACTION_INIT_PRODUCER,
        init -> checked(init.transactionalId()),
        TransactionCoordinator::initProducer);
    serveProven(
        TransactionAddresses.TRANSACTION_PARTITIONS,
        asked -> checked(asked.transactionalId()),
        TransactionCoordinator::partitions);
    serveProven(
        TransactionAddresses.TRANSACTION_END,
        end -> checked(end.transactionalId()),
        TransactionCoordinator::end);
    serveInPartitions(
        TransactionAddresses.TRANSACTION_CLAIM,
        ClaimTransactions::statePartitions,
        TransactionCoordinator::claim,
        (ClaimTransactions asked, List<List<ClaimTransactions.Claim>> answers) ->
            ClaimTransactions.together(answers, asked.writers().size()));
    serveInEachPartition(
        TransactionAddresses.TRANSACTION_HOLD, HoldCommits::releases, TransactionCoordinator::hold);
    serveEach(
        TransactionAddresses.TRANSACTION_DESCRIBE,
        DescribeTransactions::transactionalIds,
        TransactionCoordinatorVerticle::checked,
        TransactionCoordinator::describe,
        (id, refused) -> DescribeTransactions.Result.refused(refused.errorCode()));
    serveAll(
        TransactionAddresses.TRANSACTION_LIST,
        (coordinator, filter) -> coordinator.list(filter, clock.timestampMs()),
        parts -> parts.stream().flatMap(List::stream).toList());
    serveAll(
        TransactionAddresses.TRANSACTION_MEASURE,
        (coordinator, asked) -> coordinator,
        this::measure);
  }

  /**
   * @throws ApiException INVALID_REQUEST for an id that is empty, or too long for a record's key
   */
  private static String checked(String transactionalId) {
    if (transactionalId.isEmpty() || ByteBufUtil.utf8Bytes(transactionalId) > Short.MAX_VALUE) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST, "a transactional id has 1 to " + Short.MAX_VALUE + " bytes");
    }
    return transactionalId;
  }

  private MeasureTransactions.Measures measure(List<TransactionCoordinator> coordinators) {
    return new MeasureTransactions.Measures(
        coordinators.stream().mapToInt(TransactionCoordinator::numTransactionalIds).sum(),
        coordinators.stream().flatMap(coordinator -> coordinator.open().stream()).toList(),
        ended.latest(),
        ended.totals());
  }

  private final class Host implements CoordinatorHost {
    private long attempts;

    @Override
    public ClusterImage image() {
      return TransactionCoordinatorVerticle.this.image();
    }

    @Override
    public long nextAttempt() {
      return ++attempts;
    }

    @Override
    public void onEnded(MeasureTransactions.Ended transaction) {
      ended.add(transaction);
    }
  }
}
