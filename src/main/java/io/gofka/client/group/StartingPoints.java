package io.gofka.client.group;

import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.MemberEffect.Start;
import io.gofka.common.Backoff;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds out where to go on in the partitions that a member gets, and hands them to its listener as
 * soon as that is known. One that can't be found out doesn't hold back the others.
 */
final class StartingPoints {
  private static final int RETRY_MS = 50;
  private static final int MAX_RETRY_MS = 1_000;

  private final Cluster cluster;
  private final Ownership ownership;
  private final Supplier<Optional<Identity>> committer;
  private final GroupOffsets offsets;
  private final GroupBeginning beginning;
  private final MemberListener listener;
  private final Consumer<Throwable> onFailed;

  /**
   * @param onFailed told when trying again wouldn't help
   */
  StartingPoints(
      Cluster cluster,
      Ownership ownership,
      Supplier<Optional<Identity>> committer,
      GroupOffsets offsets,
      GroupBeginning beginning,
      MemberListener listener,
      Consumer<Throwable> onFailed) {
    this.cluster = cluster;
    this.ownership = ownership;
    this.committer = committer;
    this.offsets = offsets;
    this.beginning = beginning;
    this.listener = listener;
    this.onFailed = onFailed;
  }

  void find(Start start) {
    find(start, cluster.retryPauses(RETRY_MS, MAX_RETRY_MS));
  }

  private void find(Start start, Backoff pauses) {
    Set<TopicPartition> open = new HashSet<>(start.partitions());
    open.removeIf(partition -> !ownership.isStarting(start.number(), partition));
    if (open.isEmpty()) {
      return; // All are found, or have moved.
    }
    Optional<Identity> member = committer.get();
    Future<Void> attempt =
        member.isEmpty() ? Future.succeededFuture() : attempt(start, open, member.get());
    attempt.onComplete(
        result -> {
          if (result.failed() && !MemberRequests.isTemporary(result.cause())) {
            onFailed.accept(result.cause());
          } else if (result.failed() || member.isEmpty() || !open.isEmpty()) {
            cluster.pause(pauses.nextMs()).onSuccess(over -> find(start, pauses));
          }
        });
  }

  /** Takes out of the open partitions what it finds. */
  private Future<Void> attempt(Start start, Set<TopicPartition> open, Identity member) {
    return offsets
        .fetch(open)
        .compose(
            committed -> {
              beginning.onCommitted(committed.values());
              Map<TopicPartition, StartingPoint> known = new HashMap<>();
              committed.forEach((partition, each) -> known.put(partition, each.point()));
              handOver(start, known);
              open.removeAll(known.keySet());
              return beginning.find(member, withLeader(open), start.begun());
            })
        .map(
            found -> {
              handOver(start, found);
              open.removeAll(found.keySet());
              return null;
            });
  }

  /** The others are looked for again; their leaders may be known next time. */
  private Set<TopicPartition> withLeader(Collection<TopicPartition> partitions) {
    Set<TopicPartition> found = new HashSet<>();
    for (TopicPartition partition : partitions) {
      if (cluster.partition(partition).map(PartitionLayout::hasLeader).orElse(true)) {
        found.add(partition);
      } else {
        cluster.refresh(partition.topic()).onFailure(unknown -> {}); // Asked for again later.
      }
    }
    return found;
  }

  private void handOver(Start start, Map<TopicPartition, StartingPoint> found) {
    Map<TopicPartition, StartingPoint> points = new HashMap<>(found);
    points.keySet().retainAll(ownership.onStarted(start.number(), found.keySet()));
    if (!points.isEmpty()) {
      listener.onAssigned(Map.copyOf(points));
    }
  }
}
