package io.gofka.coordinator.transaction;

import io.gofka.common.Backoff;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.runtime.Deadlines;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.WriteTransactionMarkers;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Writes the markers of decided transactions to their partitions, and tries again until each
 * partition has one or is deleted. Part of {@link TransactionCoordinator}.
 *
 * <p>Only the answer to the latest attempt for a partition counts. The partition refuses earlier
 * attempts once it has seen that one, so no marker that is still on its way can end the next
 * transaction of a producer that keeps its epoch.
 */
final class MarkerDelivery {
  static final int FIRST_RETRY_MS = 10;
  static final int MAX_RETRY_MS = 1_000;

  /** With the longest pause, this is about once a minute. */
  private static final int RETRIES_PER_REPORT = 60;

  private static final class Delivery {
    private final String transactionalId;
    private final TransactionMetadata decided;
    private final SortedSet<TopicPartition> unmarked;
    private final Map<TopicPartition, PartitionMarker> inFlight = new HashMap<>();
    private final Backoff pauses = Backoff.withoutJitter(FIRST_RETRY_MS, MAX_RETRY_MS);
    private final Consumer<Step<TransactionRecord>> whenDone;
    private boolean retryDue;

    Delivery(
        String transactionalId,
        TransactionMetadata decided,
        Consumer<Step<TransactionRecord>> whenDone) {
      this.transactionalId = transactionalId;
      this.decided = decided;
      this.unmarked = new TreeSet<>(decided.partitions());
      this.whenDone = whenDone;
    }
  }

  private final CoordinatorHost host;
  private final int coordinatorEpoch;
  private final SortedMap<String, Delivery> deliveries = new TreeMap<>();
  private final Deadlines<String> retries = new Deadlines<>();

  MarkerDelivery(CoordinatorHost host, int coordinatorEpoch) {
    this.host = host;
    this.coordinatorEpoch = coordinatorEpoch;
  }

  /**
   * @param decided its record must be committed
   * @param whenDone called when all markers are committed, possibly before this returns
   */
  void begin(
      Step<TransactionRecord> step,
      String id,
      TransactionMetadata decided,
      Consumer<Step<TransactionRecord>> whenDone) {
    Delivery delivery = new Delivery(id, decided, whenDone);
    deliveries.put(id, delivery);
    send(step, delivery);
  }

  /** The partitions without their marker; empty when no markers are being written for this id. */
  Optional<SortedSet<TopicPartition>> unmarked(String id) {
    return Optional.ofNullable(deliveries.get(id)).map(delivery -> delivery.unmarked);
  }

  /** Partitions may have new leaders, or be gone. */
  void onMetadataChanged(Step<TransactionRecord> step) {
    List.copyOf(deliveries.values()).forEach(delivery -> send(step, delivery));
  }

  OptionalLong nextDeadlineMs() {
    return retries.next();
  }

  void onTick(Step<TransactionRecord> step) {
    for (String id : retries.pollAllDue(step.nowMs())) {
      Delivery delivery = deliveries.get(id);
      delivery.retryDue = false;
      send(step, delivery);
    }
  }

  private void send(Step<TransactionRecord> step, Delivery delivery) {
    ClusterImage image = host.image();
    SortedMap<Integer, List<PartitionMarker>> byLeader = new TreeMap<>();
    for (TopicPartition partition : List.copyOf(delivery.unmarked)) {
      Optional<TopicImage> topic =
          image
              .topic(partition.topic())
              .filter(found -> partition.partition() < found.partitions().size());
      if (topic.isEmpty()) {
        // It was in a coordinator's image when it was added, so it has been deleted since.
        delivery.unmarked.remove(partition);
        delivery.inFlight.remove(partition);
        continue;
      }
      TopicIdPartition id = topic.get().partition(partition.partition());
      PartitionImage state = topic.get().partitions().get(partition.partition());
      PartitionMarker sent = delivery.inFlight.get(partition);
      if (sent != null
          && sent.partition().equals(id)
          && sent.leaderEpoch() == state.leaderEpoch()) {
        continue;
      }
      if (state.leader() == PartitionImage.NO_LEADER) {
        delivery.inFlight.remove(partition);
        retryLater(step, delivery, partition + " has no leader");
      } else {
        PartitionMarker marker = marker(delivery.decided, id, state.leaderEpoch());
        delivery.inFlight.put(partition, marker);
        byLeader.computeIfAbsent(state.leader(), leader -> new ArrayList<>()).add(marker);
      }
    }
    byLeader.forEach((leader, markers) -> ask(step, delivery, leader, markers));
    maybeFinish(step, delivery);
  }

  private PartitionMarker marker(
      TransactionMetadata decided, TopicIdPartition partition, int leaderEpoch) {
    return new PartitionMarker(
        partition,
        decided.producer().producerId(),
        decided.producer().epoch(),
        decided.markerEpoch(),
        coordinatorEpoch,
        decided.outcome().orElseThrow(),
        leaderEpoch,
        host.nextAttempt());
  }

  private void ask(
      Step<TransactionRecord> step, Delivery delivery, int leader, List<PartitionMarker> markers) {
    Step.Reply<TransactionRecord, List<Written>> reply =
        new Step.Reply<>() {
          @Override
          public void answered(Step<TransactionRecord> later, List<Written> written) {
            for (int i = 0; i < markers.size(); i++) {
              onAnswer(later, delivery, markers.get(i), written.get(i).error());
            }
            maybeFinish(later, delivery);
          }

          @Override
          public void failed(Step<TransactionRecord> later, ErrorCode error) {
            // Whatever the error, it says nothing about a partition.
            for (PartitionMarker marker : markers) {
              if (delivery.inFlight.remove(marker.partition().topicPartition(), marker)) {
                retryLater(later, delivery, "broker " + leader + " has failed with " + error);
              }
            }
          }
        };
    step.askBroker(
        leader,
        TransactionAddresses.TRANSACTION_WRITE_MARKERS,
        new WriteTransactionMarkers(markers),
        reply);
  }

  private void onAnswer(
      Step<TransactionRecord> step, Delivery delivery, PartitionMarker marker, ErrorCode error) {
    TopicPartition partition = marker.partition().topicPartition();
    if (!delivery.inFlight.remove(partition, marker)) {
      return;
    }
    // A read-only mirrored topic refuses the marker, but has refused the records, too.
    if (error == ErrorCode.NONE || error == ErrorCode.POLICY_VIOLATION) {
      delivery.unmarked.remove(partition);
    } else if (error == ErrorCode.INVALID_PRODUCER_EPOCH) {
      // The partition will never accept this marker; waiting would block the id for ever.
      delivery.unmarked.remove(partition);
      step.report(
          "Transaction %s: %s gets no marker, because it has a later epoch than %s, or has given up offsets during the transaction"
              .formatted(delivery.transactionalId, partition, delivery.decided.producer()));
    } else {
      retryLater(step, delivery, partition + " has answered " + error);
    }
  }

  private void retryLater(Step<TransactionRecord> step, Delivery delivery, String why) {
    if (delivery.retryDue) {
      return;
    }
    delivery.retryDue = true;
    retries.arm(delivery.transactionalId, step.nowMs() + delivery.pauses.nextMs());
    if (delivery.pauses.tries() % RETRIES_PER_REPORT == 0) {
      step.report(
          "Transaction " + delivery.transactionalId + " can't write all its markers yet: " + why);
    }
  }

  private void maybeFinish(Step<TransactionRecord> step, Delivery delivery) {
    if (delivery.unmarked.isEmpty() && deliveries.remove(delivery.transactionalId, delivery)) {
      retries.cancel(delivery.transactionalId);
      delivery.whenDone.accept(step);
    }
  }
}
