package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.client.connection.Fault;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Refused;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;

/**
 * Finds partitions whose leaders are offline or silent. Readers and producers would wait for these
 * leaders.
 */
record MissingLeaders(DashboardContext context, Caller caller, String topic) {
  /** A quicker read needs no check. */
  private static final long SLOW_MS = 1_000;

  private static final String UNSHOWN = "The record can't be shown.";

  /** Never fails: a failure without a fault is left to the request that follows. */
  Future<List<Fault>> among(List<Integer> partitions) {
    int count = context.cluster().image().topic(topic).map(it -> it.partitions().size()).orElse(0);
    // The client would wait for a partition that doesn't exist.
    var named =
        partitions.stream()
            .filter(each -> each >= 0 && each < count)
            .map(each -> new TopicPartition(topic, each))
            .toList();
    return context
        .client()
        .apply(caller)
        .compose(client -> Gofka.toFuture(Tools.of(client).topics().missingLeaders(named)))
        .otherwise(List.of());
  }

  /**
   * @param undone a sentence about what doesn't happen without the leader
   */
  Future<Void> require(int partition, String undone) {
    return among(List.of(partition))
        .compose(
            faults ->
                faults.isEmpty()
                    ? Future.succeededFuture()
                    : Future.failedFuture(Failures.explained(undone, faults.get(0).failure())));
  }

  /** Fails with the fault if a read waits for a missing leader. It doesn't cancel the read. */
  <T> Future<T> limit(int partition, Future<T> read) {
    Promise<T> answer = Promise.promise();
    long timer =
        context
            .vertx()
            .setTimer(SLOW_MS, due -> require(partition, UNSHOWN).onFailure(answer::tryFail));
    read.recover(
            cause ->
                // The read's own error for a leader that doesn't answer names neither the fault nor
                // a remedy.
                cause instanceof Refused refused && refused.kind() == Refused.Kind.CONFLICT
                    ? require(partition, UNSHOWN).compose(answers -> Future.failedFuture(cause))
                    : Future.failedFuture(cause))
        .onComplete(answer::tryComplete, answer::tryFail);
    return answer.future().andThen(done -> context.vertx().cancelTimer(timer));
  }
}
