package io.gofka.log.shard.append;

import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.DescribeProducers.ActiveProducer;
import io.gofka.log.message.FindDoubtfulTransactions;
import io.gofka.log.message.FindDoubtfulTransactions.Found;
import io.gofka.log.message.FindDoubtfulTransactions.Unended;
import io.gofka.log.message.FindDoubtfulTransactions.Writer;
import io.gofka.log.producer.ProducerState;
import io.gofka.log.shard.table.PartitionTable;
import io.gofka.log.shard.table.ShardPartition;
import io.gofka.metadata.image.TopicWriters;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers {@link FindDoubtfulTransactions}. */
public final class ShardDoubts {
  private static final int MOST_OF_A_PARTITION = 100;
  private static final int MOST_AHEAD = 1_000;
  private static final int MOST_BLOCKING = 1_000;

  private final PartitionTable table;
  private final Set<Writer> ahead = new LinkedHashSet<>();
  private final Set<Writer> blocking = new LinkedHashSet<>();

  /** Reported until their transactions end: an orphan is ended only if it is found twice. */
  private List<Writer> earlierBlocking = List.of();

  public ShardDoubts(PartitionTable table) {
    this.table = table;
  }

  /** A batch was refused because the log has a later epoch of its producer. */
  void onOutdated(ShardPartition partition, RecordBatch batch) {
    if (batch.isTransactional() && !batch.isControl() && ahead.size() < MOST_AHEAD) {
      partition
          .log()
          .producers()
          .describe(batch.producerId())
          .ifPresent(known -> ahead.add(writer(partition, known)));
    }
  }

  /**
   * A batch was refused because an earlier transaction of its producer is open. Only a marker
   * proves that the coordinator has moved on: a batch may have skipped verification.
   */
  void onBlocked(ShardPartition partition, RecordBatch batch) {
    if (batch.isControl() && blocking.size() < MOST_BLOCKING) {
      partition
          .log()
          .producers()
          .describe(batch.producerId())
          .ifPresent(known -> blocking.add(writer(partition, known)));
    }
  }

  public Found find() {
    Map<TopicIdPartition, List<Writer>> allBlocking =
        Stream.concat(earlierBlocking.stream(), blocking.stream())
            .distinct()
            .collect(Collectors.groupingBy(Writer::partition));
    Set<Unended> unended = new LinkedHashSet<>();
    Set<Unended> followed = new LinkedHashSet<>();
    List<Writer> stillBlocking = new ArrayList<>();
    for (ShardPartition partition : table.partitions()) {
      if (followsPromotedTopic(partition)) {
        addOldest(partition, followed);
      } else if (partition.isOpen()
          && partition.led().isPresent()
          // No coordinator here knows the transactions of a mirror's source.
          && partition.writers().areClients()
          && partition.log().producers().firstUnstableOffset().isPresent()) {
        addOldest(partition, unended);
        for (Writer writer : allBlocking.getOrDefault(partition.id(), List.of())) {
          openTransactionOf(partition, writer)
              .ifPresent(
                  open -> {
                    unended.add(open);
                    stillBlocking.add(writer);
                  });
        }
      }
    }
    earlierBlocking = stillBlocking.stream().limit(MOST_BLOCKING).toList();
    Found found =
        new Found(
            List.copyOf(unended), List.copyOf(ahead), List.copyOf(blocking), List.copyOf(followed));
    ahead.clear();
    blocking.clear();
    return found;
  }

  /** A follower outside the ISR may merely lack the transaction's marker. */
  private boolean followsPromotedTopic(ShardPartition partition) {
    return partition.isOpen()
        && partition.image().isr().contains(table.brokerId())
        && partition.writers() == TopicWriters.CLIENTS_AFTER_PROMOTION
        && partition.followed().isPresent()
        && partition.followed().get().replica().isFollowing()
        && partition.followed().get().leaderEpoch() == partition.leaderEpoch();
  }

  private static void addOldest(ShardPartition partition, Set<Unended> to) {
    ProducerState producers = partition.log().producers();
    for (var open : producers.oldestOpen(partition.id().topicPartition(), 0, MOST_OF_A_PARTITION)) {
      to.add(unended(partition, producers.describe(open.producerId()).orElseThrow()));
    }
  }

  private static Optional<Unended> openTransactionOf(ShardPartition partition, Writer writer) {
    return partition
        .log()
        .producers()
        .describe(writer.producer().producerId())
        .filter(producer -> producer.transactionFirstOffset() >= 0)
        .map(producer -> unended(partition, producer))
        .filter(open -> open.writer().equals(writer));
  }

  private static Unended unended(ShardPartition partition, ActiveProducer producer) {
    return new Unended(
        writer(partition, producer),
        producer.transactionFirstOffset(),
        producer.coordinatorEpoch(),
        isInherited(partition, producer));
  }

  /** Whether the producer's open transaction began before this broker's leadership. */
  static boolean isInherited(ShardPartition partition, ActiveProducer producer) {
    return partition
        .led()
        .filter(led -> producer.transactionFirstOffset() < led.replica().epochStartOffset())
        .isPresent();
  }

  private static Writer writer(ShardPartition partition, ActiveProducer producer) {
    return new Writer(
        partition.id(),
        partition.leaderEpoch(),
        new ProducerIdAndEpoch(producer.producerId(), producer.epoch()));
  }
}
