package io.gofka.client.group;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Sends what {@link CommitQueue} decides, whenever the member is in a generation. */
final class Commits {
  private static final int RETRY_MS = 50;
  private static final int MAX_RETRY_MS = 1_000;

  private final ClientLoop loop;
  private final GroupOffsets offsets;
  private final Supplier<Optional<Identity>> committer;
  private final Supplier<String> metadata;
  private final BiConsumer<Identity, ErrorCode> onRefused;
  private final CommitQueue<StartingPoint> queue = new CommitQueue<>();
  private final Map<Long, Promise<Void>> promises = new HashMap<>();
  private final Backoff pauses;
  private boolean pausing;

  /**
   * @param committer who the member is now; empty while it can't commit
   * @param metadata what is stored with offsets now
   * @param onRefused told why the coordinator refuses the whole member
   */
  Commits(
      Cluster cluster,
      GroupOffsets offsets,
      Supplier<Optional<Identity>> committer,
      Supplier<String> metadata,
      BiConsumer<Identity, ErrorCode> onRefused) {
    this.loop = cluster.loop();
    this.pauses = cluster.retryPauses(RETRY_MS, MAX_RETRY_MS);
    this.offsets = offsets;
    this.committer = committer;
    this.metadata = metadata;
    this.onRefused = onRefused;
  }

  Future<Void> commit(Map<TopicPartition, StartingPoint> wanted) {
    if (wanted.isEmpty()) {
      return Future.succeededFuture();
    }
    Promise<Void> promise = Promise.promise();
    promises.put(queue.add(wanted, nowMs()), promise);
    sendNext();
    return promise.future();
  }

  /** Fails what waits for partitions that the member has no longer. */
  void drop(Collection<TopicPartition> partitions) {
    complete(queue.drop(partitions, nowMs()));
  }

  /** Sends what waits, if that is possible now. */
  void sendNext() {
    Optional<Identity> identity = committer.get();
    if (pausing || identity.isEmpty()) {
      return;
    }
    Map<TopicPartition, StartingPoint> next = queue.next();
    if (!next.isEmpty()) {
      offsets
          .commit(identity.get(), next, metadata.get())
          .otherwise(Map.of())
          .onSuccess(errors -> onAnswer(identity.get(), errors));
    }
  }

  private void onAnswer(Identity identity, Map<TopicPartition, ErrorCode> errors) {
    complete(queue.onAnswer(errors, nowMs()));
    errors.values().stream()
        .filter(GroupOffsets::concernsMember)
        .findFirst()
        .ifPresent(error -> onRefused.accept(identity, error));
    if (!errors.isEmpty() && Set.of(ErrorCode.NONE).containsAll(errors.values())) {
      pauses.reset();
      sendNext();
      return;
    }
    pausing = true;
    loop.pause(pauses.nextMs())
        .onSuccess(
            over -> {
              pausing = false;
              sendNext();
            });
  }

  private void complete(List<CommitQueue.Done> done) {
    for (CommitQueue.Done each : done) {
      Promise<Void> promise = promises.remove(each.number());
      each.failure().ifPresentOrElse(promise::fail, promise::complete);
    }
  }

  private static long nowMs() {
    return Clock.SYSTEM.nowMs();
  }
}
