package io.gofka.tools.balance;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.ReplicationThrottle.Cleared;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result of cancelling all moves of a cluster.
 *
 * @param moves number of partitions that were being moved
 * @param unreached brokers that didn't answer, and so keep their throttle rate if they have one
 * @param removed the throttles that no run had set, such as {@code broker 2 NAME=VALUE}
 */
public record Cancellation(int moves, Set<Integer> unreached, List<String> removed) {
  /**
   * Also removes the throttles of runs, because a run that was killed may have left some without
   * moves. If there are none, it removes all other throttles.
   *
   * @param endsRun whether a run is being stopped, which may have removed its throttle already
   */
  public static Uni<Cancellation> ofAll(Tools tools, boolean endsRun) {
    return tools
        .requireController()
        .chain(tools.partitions()::moving)
        .call(
            moving ->
                moving.isEmpty()
                    ? Uni.createFrom().voidItem()
                    : cancel(tools, moving).invoke(all -> all.forEach(Cancellation::requireEnded)))
        .chain(
            moving ->
                removeThrottles(tools, endsRun)
                    .map(it -> new Cancellation(moving.size(), it.unreached(), it.removed())));
  }

  /** Completes with the moves that the cluster has not cancelled, and the reasons. */
  static Uni<Map<TopicPartition, ApiException>> cancel(Tools tools, Set<TopicPartition> moving) {
    Map<TopicPartition, Optional<List<Integer>>> none = new HashMap<>();
    moving.forEach(partition -> none.put(partition, Optional.empty()));
    return tools.partitions().reassign(none);
  }

  private static void requireEnded(TopicPartition partition, ApiException refusal) {
    if (refusal.errorCode() != ErrorCode.NO_REASSIGNMENT_IN_PROGRESS) {
      throw new ApiException(refusal.errorCode(), partition + ": " + refusal.getMessage());
    }
  }

  private static Uni<Cleared> removeThrottles(Tools tools, boolean onlyOfRuns) {
    return tools
        .nodes()
        .describeWithAnyController()
        .chain(
            cluster ->
                tools
                    .partitions()
                    .list()
                    .map(all -> all.stream().map(it -> it.partition().topic()))
                    .chain(
                        topics ->
                            tools
                                .throttle()
                                .clear(
                                    topics.collect(Collectors.toSet()),
                                    Survey.brokers(cluster).keySet(),
                                    onlyOfRuns)));
  }
}
