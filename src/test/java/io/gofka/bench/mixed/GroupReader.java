package io.gofka.bench.mixed;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/** The only member of a group. It commits after each turn, and checks that its commits stay. */
final class GroupReader implements Reader {
  private final Consumer<String, String> consumer;
  private final Written written;
  private final OrderCheck check;
  private Map<TopicPartition, Long> committed = Map.of();

  /**
   * The group has the name of the topic.
   *
   * @param protocol the consumer's {@code group.protocol}
   */
  GroupReader(Clients clients, String protocol, Written written) {
    this.written = written;
    this.check = new OrderCheck(written);
    this.consumer =
        clients.consumer(Map.of("group.id", written.topic(), "group.protocol", protocol));
    consumer.subscribe(List.of(written.topic()), new KeepPositions());
  }

  /** After a rebalance, a consumer would rightly get its uncommitted records again. */
  private final class KeepPositions implements ConsumerRebalanceListener {
    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
      Map<TopicPartition, Long> positions = check.positions();
      assigned.stream()
          .filter(positions::containsKey)
          .forEach(partition -> consumer.seek(partition, positions.get(partition)));
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> revoked) {}
  }

  @Override
  public void poll(Duration timeout) {
    consumer.poll(timeout).forEach(check::onRecord);
  }

  @Override
  public long missing() {
    return check.missing();
  }

  @Override
  public void endTurn() {
    check.requireAcknowledgedOffsets();
    requireCommitted();
    Clients.pollUntil(() -> "the group takes a commit", this::commit, () -> poll(POLL));
  }

  private boolean commit() {
    Map<TopicPartition, Long> positions = check.positions();
    try {
      consumer.commitSync(AdminCalls.mapValues(positions, offset -> new OffsetAndMetadata(offset)));
      committed = positions;
      return true;
    } catch (CommitFailedException | RebalanceInProgressException mustJoinAgain) {
      return false;
    }
  }

  private void requireCommitted() {
    if (committed.isEmpty()) {
      return;
    }
    Map<TopicPartition, OffsetAndMetadata> stored =
        consumer.committed(Set.copyOf(committed.keySet()));
    committed.forEach(
        (partition, offset) -> {
          OffsetAndMetadata found = stored.get(partition);
          if (found == null || found.offset() != offset) {
            throw new AssertionError(
                "offset " + offset + " was committed for " + partition + ", but it has " + found);
          }
        });
  }

  @Override
  public void finish() {
    requireCommitted();
    pollToEnd(consumer, written.partitions(), this);
  }

  /**
   * Lets the reader poll until its consumer has passed all records that the partitions have now.
   */
  static void pollToEnd(Consumer<?, ?> consumer, List<TopicPartition> partitions, Reader reader) {
    Map<TopicPartition, Long> ends = endOffsets(consumer, partitions);
    Clients.pollUntil(
        () -> "the consumer reaches " + ends,
        () ->
            consumer.assignment().containsAll(partitions)
                && partitions.stream().allMatch(it -> consumer.position(it) >= ends.get(it)),
        () -> reader.poll(POLL));
  }

  /**
   * With the consumer protocol, Kafka's consumer doesn't repeat this request when a leader's
   * connection breaks. It throws instead, also with Apache Kafka as the broker.
   */
  static Map<TopicPartition, Long> endOffsets(
      Consumer<?, ?> consumer, List<TopicPartition> partitions) {
    Map<TopicPartition, Long> ends = new HashMap<>();
    Clients.pollUntil(
        () -> "the leaders of " + partitions + " give their end offsets",
        () -> ends.keySet().containsAll(partitions),
        () -> {
          try {
            ends.putAll(consumer.endOffsets(partitions));
          } catch (DisconnectException leaderHasStopped) {
            // The consumer now refreshes its metadata, and a later attempt reaches the new leader.
          }
        });
    return ends;
  }

  @Override
  public void close() {
    consumer.close();
  }
}
