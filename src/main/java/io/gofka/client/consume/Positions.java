package io.gofka.client.consume;

import io.gofka.client.ConsumerEvent;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.consume.order.Consumption;
import io.gofka.client.consume.order.PartitionStay;
import io.gofka.client.group.StartingPoint;
import io.gofka.client.value.Place;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Where a consumer goes on in its partitions: where the group says, where the user wants, or, when
 * a log no longer has that offset, where it can. Confined to the client's event loop.
 */
final class Positions {
  private static final Logger LOG = Loggers.of(Positions.class);
  private static final int RETRY_MS = 1_000;

  private final ClientLoop loop;
  private final int retryMs;
  private final String group;
  private final Consumption consumption;
  private final ClusterAccess.Member member;
  private final ClusterAccess.Partitions partitions;
  private final ConsumerEvents events;
  private final Consumer<Throwable> onFailure;
  private boolean isClosed;

  /**
   * @param onFailure what trying again doesn't cure
   */
  Positions(
      ClientLoop loop,
      RetryBackoff backoff,
      String group,
      Consumption consumption,
      ClusterAccess.Member member,
      ClusterAccess.Partitions partitions,
      ConsumerEvents events,
      Consumer<Throwable> onFailure) {
    this.loop = loop;
    this.retryMs = backoff.constantMs(RETRY_MS);
    this.group = group;
    this.consumption = consumption;
    this.member = member;
    this.partitions = partitions;
    this.events = events;
    this.onFailure = onFailure;
  }

  /** The member has got a partition. */
  void begin(TopicPartition partition, StartingPoint point) {
    PartitionStay stay = newStay(partition);
    stay.continueAt(point);
    begin(stay, point.offset());
  }

  /** A partition is read from there, as a new stay: what was open of it no longer counts. */
  private void begin(TopicPartition partition, long offset) {
    begin(newStay(partition), offset);
  }

  private PartitionStay newStay(TopicPartition partition) {
    consumption.onMoved(consumption.onMoving(Set.of(partition)));
    return consumption.onAssigned(partition);
  }

  /** A new stay is read from this offset. */
  void begin(PartitionStay stay, long offset) {
    partitions.seek(stay.partition(), offset, stay.log());
    consumption.begin(stay);
  }

  /** Goes on from a place in those of the partitions that don't move. */
  void seek(Set<TopicPartition> named, Place place) {
    Set<TopicPartition> all = consumption.staying();
    all.retainAll(named);
    if (all.isEmpty()) {
      String reason = named.isEmpty() ? "has no partitions now" : "gives " + named + " away";
      LOG.warn("group {}: seek has no effect, since this member {}", group, reason);
      return;
    }
    consumption.onMoved(consumption.onMoving(all));
    all.forEach(partitions::remove);
    List<PartitionStay> stays = all.stream().map(consumption::onAssigned).toList();
    keepAsking(
        () -> stays.stream().anyMatch(consumption::isCurrent),
        () -> partitions.find(all, place),
        offsets ->
            stays.stream()
                .filter(consumption::isCurrent)
                .forEach(stay -> begin(stay, offsets.get(stay.partition()))));
  }

  /** The log has no such offset. */
  void onOutOfRange(TopicPartition partition, long offset) {
    consumption
        .stay(partition)
        .ifPresent(
            stay ->
                keepAsking(
                    () -> consumption.isCurrent(stay),
                    () -> member.findStart(partition),
                    start -> goOn(stay, offset, start)));
  }

  private void goOn(PartitionStay stay, long offset, long start) {
    TopicPartition partition = stay.partition();
    if (start < offset) {
      LOG.warn(
          "group {}: {} has no offset {}, and is read from {} on", group, partition, offset, start);
      begin(partition, start);
      return;
    }
    if (start > offset) {
      events.tell(new ConsumerEvent.Missed(ConsumerShell.publicName(partition), offset, start));
    }
    stay.log().onGap(offset);
    partitions.seek(partition, start, stay.log()); // What handlers have is still to be done.
  }

  /** The log has other records than those that were read, from {@code endOffset} on. */
  void onTruncated(TopicPartition partition, long offset, long endOffset) {
    LOG.warn(
        "group {}: {} has lost records that were read already: it has others from {} on, and was"
            + " read up to {}",
        group,
        partition,
        endOffset,
        offset);
    consumption
        .stay(partition)
        .ifPresent(stay -> begin(partition, Math.min(stay.committable(() -> offset), endOffset)));
  }

  /** Asks until there is an answer, or until nobody needs it. */
  <T> void keepAsking(
      BooleanSupplier isNeeded, Supplier<Future<? extends T>> question, Consumer<T> onAnswer) {
    if (isClosed || !isNeeded.getAsBoolean()) {
      return;
    }
    question
        .get()
        .onComplete(
            result -> {
              if (isClosed || !isNeeded.getAsBoolean()) {
                return;
              }
              if (result.succeeded()) {
                onAnswer.accept(result.result());
              } else if (Failures.toUser(result.cause()) instanceof GofkaException.Unavailable) {
                LOG.warn("group {}: {}; trying again", group, result.cause().getMessage());
                loop.pause(retryMs).onSuccess(v -> keepAsking(isNeeded, question, onAnswer));
              } else {
                onFailure.accept(result.cause());
              }
            });
  }

  /** No answer counts any more. */
  void close() {
    isClosed = true;
  }
}
