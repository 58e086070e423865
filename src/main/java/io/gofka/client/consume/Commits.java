package io.gofka.client.consume;

import io.gofka.client.consume.order.Consumption;
import io.gofka.client.consume.order.HandlerFailure;
import io.gofka.client.consume.order.HandlerTask;
import io.gofka.client.consume.order.PartitionStay;
import io.gofka.client.group.StartingPoint;
import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.common.WarningInterval;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Commits how far the partitions of a consumer are done, one request after the other, so that an
 * older offset never replaces a newer one. Confined to the client's event loop.
 */
final class Commits implements Committing {
  private static final Logger LOG = Loggers.of(Commits.class);
  private static final long WARN_EVERY_MS = 60_000;

  private final String group;
  private final Consumption consumption;
  private final ClusterAccess.Member member;
  private Future<Void> last = Future.succeededFuture();
  private final WarningInterval warnings = new WarningInterval(WARN_EVERY_MS);
  private boolean isFailing;
  private boolean isStopped;

  Commits(String group, Consumption consumption, ClusterAccess.Member member) {
    this.group = group;
    this.consumption = consumption;
    this.member = member;
  }

  /** A failure is made up for next time. */
  @Override
  public void maybeCommit(long nowMs) {
    if (last.isComplete()) {
      commit().onComplete(result -> onResult(result.cause(), nowMs));
    }
  }

  private void onResult(Throwable failure, long nowMs) {
    if (failure != null && (!isFailing || warnings.isOver(nowMs))) {
      warnings.begin(nowMs);
      LOG.warn(
          "group {}: offsets can't be committed now, which is tried again each second. After a"
              + " restart, records would come again. {}",
          group,
          failure.toString());
    }
    isFailing = failure != null;
  }

  @Override
  public Optional<HandlerFailure> onFailed(
      HandlerTask task, int done, Throwable cause, long nowMs) {
    return Optional.of(consumption.onFailed(task, done, cause, nowMs));
  }

  @Override
  public void stop() {
    isStopped = true;
  }

  @Override
  public Future<Void> commit() {
    last = last.otherwiseEmpty().compose(v -> send());
    return last;
  }

  private Future<Void> send() {
    Map<PartitionStay, Long> done = isStopped ? Map.of() : consumption.uncommitted();
    if (done.isEmpty()) {
      return Future.succeededFuture();
    }
    Map<TopicPartition, StartingPoint> offsets = new LinkedHashMap<>();
    done.forEach((stay, offset) -> offsets.put(stay.partition(), stay.pointAt(offset)));
    return member.commit(offsets).onSuccess(committed -> done.forEach(PartitionStay::onCommitted));
  }
}
