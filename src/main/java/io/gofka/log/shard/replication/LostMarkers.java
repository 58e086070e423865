package io.gofka.log.shard.replication;

import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.message.FindOpenTransactions.Open;
import io.gofka.log.partition.MarkerSearch;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.log.tier.format.PieceMeta;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.TierPointer;
import io.gofka.protocol.record.EndTxnMarker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the transaction markers that a new leader of a tiered partition has to write again. A
 * transaction with records in the bucket was decided, and the last meta has its outcome.
 *
 * <p>The log usually knows such a transaction as open. A <em>forgotten</em> transaction began
 * before a first segment that has no complete producer snapshot, so only the meta knows it.
 */
final class LostMarkers {
  record Marker(long producerId, short producerEpoch, int coordinatorEpoch, boolean aborts) {
    ByteBuf batch(long timestampMs) {
      var type = aborts ? EndTxnMarker.Type.ABORT : EndTxnMarker.Type.COMMIT;
      return new EndTxnMarker(type, Math.max(0, coordinatorEpoch))
          .batch(UnpooledByteBufAllocator.DEFAULT, producerId, producerEpoch, timestampMs);
    }
  }

  private final ShardPartition partition;
  private final PieceMeta lastMeta;
  private final Map<Long, ActiveProducer> openInBucket = new TreeMap<>();

  /**
   * @param timestampMs wall clock
   */
  LostMarkers(ShardPartition partition, PieceMeta lastMeta, long timestampMs) {
    this.partition = partition;
    this.lastMeta = lastMeta;
    ProducerState.decode(
            lastMeta.producers(), timestampMs, partition.log().producers().memory().forWorker())
        .stream()
        .flatMap(stored -> stored.describe().stream())
        .filter(producer -> producer.transactionFirstOffset() >= 0)
        .forEach(producer -> openInBucket.put(producer.producerId(), producer));
  }

  /** The log's open transactions that began before the bucket's end. */
  static List<Open> decidedTransactions(ShardPartition partition) {
    if (!writesMarkers(partition)) {
      return List.of();
    }
    long endOffset = pointer(partition).endOffset();
    return partition
        .log()
        .producers()
        .oldestOpen(partition.id().topicPartition(), 0, Integer.MAX_VALUE)
        .stream()
        .filter(open -> open.firstOffset() < endOffset)
        .toList();
  }

  /** Only an unclean election takes a committed marker from a log. */
  static boolean mayLackForgottenMarker(ShardPartition partition) {
    return partition.image().leaderRecoveryState() == LeaderRecoveryState.RECOVERING
        && writesMarkers(partition)
        && firstLocalOffset(partition) > pointer(partition).startOffset()
        && !partition.log().tier().beginsWithCompleteSnapshot();
  }

  private static long firstLocalOffset(ShardPartition partition) {
    return partition.log().segments().get(0).baseOffset();
  }

  /** A mirror gets the markers from its source. */
  private static boolean writesMarkers(ShardPartition partition) {
    TierPointer pointer = pointer(partition);
    return pointer.endOffset() > pointer.startOffset() && partition.writers().areClients();
  }

  private static TierPointer pointer(ShardPartition partition) {
    return partition.log().tier().pointer().orElse(TierPointer.EMPTY);
  }

  /** The search for the markers of forgotten transactions; empty if the meta has none. */
  Optional<MarkerSearch> searchForForgotten() {
    Set<Long> producerIds =
        forgotten(stored -> openInLog(stored).allMatch(open -> continuesAborted(open, stored)));
    return producerIds.isEmpty()
        ? Optional.empty()
        : Optional.of(new MarkerSearch(partition.log(), lastMeta.endOffset(), producerIds));
  }

  /**
   * For a log whose search has failed. A second marker changes nothing for a producer without an
   * open transaction.
   */
  List<Marker> markersWithoutSearch() {
    return markers(forgotten(stored -> openInLog(stored).findAny().isEmpty()));
  }

  /** The ids of the producers whose transaction the log may have forgotten. */
  private Set<Long> forgotten(Predicate<ActiveProducer> filter) {
    if (!mayLackForgottenMarker(partition)) {
      return Set.of();
    }
    return openInBucket.values().stream()
        .filter(stored -> stored.transactionFirstOffset() < firstLocalOffset(partition))
        .filter(filter)
        .map(ActiveProducer::producerId)
        .collect(Collectors.toSet());
  }

  /**
   * @param withoutMarker the result of {@link #searchForForgotten}
   */
  List<Marker> markers(Set<Long> withoutMarker) {
    ProducerState producers = partition.log().producers();
    List<Marker> markers = new ArrayList<>();
    for (Open open : decidedTransactions(partition)) {
      // A transaction whose records were deleted may still be open: a leader that has never had
      // them uploads past it.
      if (lastMeta.abortsLater(open.producerId()) || openInBucket.containsKey(open.producerId())) {
        markers.add(marker(producers.describe(open.producerId()).orElseThrow()));
      }
    }
    for (ActiveProducer stored : openInBucket.values()) {
      if (withoutMarker.contains(stored.producerId())) {
        Optional<ActiveProducer> local = producers.describe(stored.producerId());
        markers.add(marker(local.filter(known -> known.epoch() >= stored.epoch()).orElse(stored)));
      }
    }
    return markers;
  }

  private Stream<ActiveProducer> openInLog(ActiveProducer stored) {
    return partition.log().producers().describe(stored.producerId()).stream()
        .filter(producer -> producer.transactionFirstOffset() >= 0);
  }

  /**
   * Whether the log's open transaction has the later records of the meta's aborted transaction,
   * unless the log has a marker between them. The {@link #decidedTransactions} don't count here.
   *
   * <p>Records of a leader epoch after the manifest's belong to another transaction. Earlier
   * records can belong to another transaction only if an earlier leader has lost the marker without
   * notice. So a commit is left to the coordinator: an unclean election may lose records, but must
   * not commit aborted records.
   */
  private boolean continuesAborted(ActiveProducer open, ActiveProducer stored) {
    TierPointer pointer = pointer(partition);
    int manifestEpoch = ObjectKey.parse(pointer.manifest()).orElseThrow().leaderEpoch();
    return lastMeta.abortsLater(stored.producerId())
        && open.epoch() == stored.epoch()
        && firstLocalOffset(partition) <= pointer.endOffset() // Otherwise the search has a gap.
        && open.transactionFirstOffset() >= pointer.endOffset()
        && partition.log().epochAt(open.transactionFirstOffset()) <= manifestEpoch;
  }

  private Marker marker(ActiveProducer producer) {
    long producerId = producer.producerId();
    return new Marker(
        producerId,
        producer.epoch(),
        producer.coordinatorEpoch(),
        lastMeta.abortsLater(producerId));
  }
}
