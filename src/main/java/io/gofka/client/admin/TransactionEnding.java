package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.OpenTransaction;
import io.gofka.client.OpenTransaction.State;
import io.gofka.client.admin.TransactionCalls.AtCoordinator;
import io.gofka.client.admin.TransactionCalls.InPartition;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Aborts an open transaction. One that its coordinator knows is left to the coordinator, by fencing
 * its producer. An orphaned one gets an abort marker in each partition.
 *
 * <p>Such a marker must never hit records that a coordinator commits. So right before it is
 * written, all coordinators are asked again, and then the partition. A producer that could still
 * add the partition to a transaction with the marker's epoch is fenced first; with any later epoch,
 * the partition refuses the marker once the producer has written there.
 */
final class TransactionEnding {
  private static final int MAX_NAMED_PARTITIONS = 5;

  private final TransactionCalls calls;

  TransactionEnding(TransactionCalls calls) {
    this.calls = calls;
  }

  /**
   * What {@link #end} would do, as a sentence.
   *
   * @throws GofkaException.Refused when the transaction can't be ended from outside
   */
  static String sentence(OpenTransaction open) {
    String subject = "the transaction of " + open.name();
    return switch (open.state()) {
      case ONGOING -> "aborts " + subject + " in " + places(open) + ", and fences its producer";
      case ORPHANED ->
          "aborts "
              + subject
              + " in "
              + places(open)
              + ", which no coordinator knows, and fences its producer if that could still write";
      case COMMITTING, ABORTING ->
          throw new GofkaException.Refused(
              subject
                  + " is "
                  + (open.state() == State.COMMITTING ? "committed" : "aborted")
                  + " already, and ends as soon as its markers can be written to "
                  + places(open),
              ErrorCode.CONCURRENT_TRANSACTIONS.toString());
      case UNKNOWN ->
          throw new GofkaException.Refused(
              subject
                  + " may be committed already: not all coordinators answer, or this user may not"
                  + " describe all transactional ids",
              ErrorCode.COORDINATOR_NOT_AVAILABLE.toString());
    };
  }

  private static String places(OpenTransaction open) {
    return names(open.partitions().stream().map(TransactionEnding::place).toList());
  }

  private static String names(List<TopicPartition> partitions) {
    int count = partitions.size();
    return count == 0 || count > MAX_NAMED_PARTITIONS
        ? Counts.of(count, "partition")
        : partitions.stream()
            .sorted()
            .map(TopicPartition::toString)
            .collect(Collectors.joining(", "));
  }

  /** For a transaction of which {@link #sentence} says what happens. */
  Future<Void> end(OpenTransaction open) {
    return open.state() == State.ONGOING ? fence(open) : abortOrphan(open);
  }

  private Future<Void> fence(OpenTransaction open) {
    long beganMs = open.began().map(Instant::toEpochMilli).orElse(-1L);
    return calls
        .atCoordinators(OptionalLong.of(open.producerId()))
        .compose(
            ids ->
                calls.fence(
                    ids.stream()
                        .filter(id -> id.state().equals(Optional.of(State.ONGOING)))
                        .filter(id -> id.epoch() == open.producerEpoch())
                        .filter(id -> id.startTimestampMs() == beganMs)
                        .findFirst()
                        .orElseThrow(() -> changed(open, "is no longer ongoing"))));
  }

  private Future<Void> abortOrphan(OpenTransaction open) {
    return stillOpen(open)
        .compose(
            before ->
                withoutOwner(open, before)
                    .compose(ids -> fenceIfAble(ids, before))
                    .compose(checked -> stillOpen(open))
                    .compose(after -> abortUnchanged(open, before, after)));
  }

  private Future<Void> abortUnchanged(
      OpenTransaction open, List<InPartition> before, List<InPartition> after) {
    if (!after.stream().allMatch(each -> before.stream().anyMatch(each::isSame))) {
      throw changed(open, "has just been continued by its producer");
    }
    return inOrder(after, calls::abort).compose(written -> requireEnded(open, after));
  }

  /** No coordinator lists the partitions of an orphan, so it may be in any that has no leader. */
  private Future<Void> requireEnded(OpenTransaction open, List<InPartition> aborted) {
    return calls
        .examine(partitionsOf(open))
        .map(
            now -> {
              List<InPartition> left =
                  now.open().stream().filter(each -> isPart(each, open)).toList();
              if (!left.isEmpty()) {
                throw partlyEnded(
                    open, aborted, "is still open in " + namesOf(left) + "; end it again");
              }
              if (!now.withoutLeader().isEmpty()) {
                throw partlyEnded(
                    open,
                    aborted,
                    "may still be open in "
                        + names(now.withoutLeader())
                        + " without a leader; list the transactions again when all partitions have one");
              }
              return null;
            });
  }

  private static GofkaException partlyEnded(
      OpenTransaction open, List<InPartition> aborted, String rest) {
    return new GofkaException.Unavailable(
        "the transaction of "
            + open.name()
            + " is aborted in "
            + namesOf(aborted)
            + ", but "
            + rest,
        ErrorCode.LEADER_NOT_AVAILABLE.toString(),
        true);
  }

  private static String namesOf(List<InPartition> parts) {
    return names(parts.stream().map(InPartition::partition).toList());
  }

  private static Set<TopicPartition> partitionsOf(OpenTransaction open) {
    return open.partitions().stream().map(TransactionEnding::place).collect(Collectors.toSet());
  }

  /** The parts of the transaction that are open as they were seen; fails when there is none. */
  private Future<List<InPartition>> stillOpen(OpenTransaction open) {
    return calls
        .inPartitions(partitionsOf(open))
        .map(
            all -> {
              List<InPartition> same = all.stream().filter(each -> isPart(each, open)).toList();
              if (same.isEmpty()) {
                throw changed(open, "has ended, or its partitions have no leader");
              }
              return same;
            });
  }

  private static boolean isPart(InPartition found, OpenTransaction open) {
    return found.producerId() == open.producerId()
        && open.partitions().stream()
            .anyMatch(
                each ->
                    place(each).equals(found.partition())
                        && each.firstOffset().equals(OptionalLong.of(found.firstOffset())));
  }

  private static TopicPartition place(OpenTransaction.Partition part) {
    return new TopicPartition(part.partition().topic(), part.partition().partition());
  }

  /** The ids of the producer; fails unless it is certain that none of them owns a part. */
  private Future<List<AtCoordinator>> withoutOwner(OpenTransaction open, List<InPartition> parts) {
    return calls
        .requireAllCoordinators()
        .compose(all -> calls.atCoordinators(OptionalLong.of(open.producerId())))
        .compose(ids -> calls.requireAllCoordinators().map(ids))
        .map(
            ids -> {
              if (ids.stream().anyMatch(id -> parts.stream().anyMatch(id::owns))) {
                throw changed(open, "belongs to a coordinator now");
              }
              return ids;
            });
  }

  /**
   * Fencing completes only after the producer's transaction has ended. If that included one of the
   * partitions after all, the next look no longer finds it open there.
   */
  private Future<Void> fenceIfAble(List<AtCoordinator> ids, List<InPartition> parts) {
    return inOrder(
        ids.stream()
            .filter(id -> parts.stream().anyMatch(part -> id.epoch() <= part.epoch()))
            .toList(),
        calls::fence);
  }

  private static <T> Future<Void> inOrder(List<T> all, Function<T, Future<Void>> step) {
    Future<Void> done = Future.succeededFuture();
    for (T each : all) {
      done = done.compose(before -> step.apply(each));
    }
    return done;
  }

  private static GofkaException changed(OpenTransaction open, String how) {
    return new GofkaException.Refused(
        "the transaction of " + open.name() + " " + how, ErrorCode.INVALID_TXN_STATE.toString());
  }
}
