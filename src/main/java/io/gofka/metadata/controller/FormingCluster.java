package io.gofka.metadata.controller;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.decision.DefaultReplicas;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Holds back the creation of topics while the nodes of a new cluster start, because a topic keeps
 * the replicas that it gets at first.
 *
 * <p>A cluster forms from the election of a controller that finds a voter which has never
 * registered. It has formed when three brokers are active, when each voter is an active broker or
 * has registered as nothing but a controller, or after {@link #MAX_WAIT_MS}.
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic.
 */
final class FormingCluster {
  static final long MAX_WAIT_MS = 30_000;

  /** Limit of waiting requests. */
  static final int MAX_WAITING = 1_000;

  /** A request that waits; exactly one of the two functions is called. */
  record Waiting(long deadlineMs, Runnable perform, Consumer<ApiException> refuse) {}

  private final List<Waiting> waiting = new ArrayList<>();
  private Set<String> voters = Set.of();
  private long formedAtMs = Long.MIN_VALUE;

  /** This controller has become the active one. */
  void onActive(ClusterImage image, Set<String> voterNames, long nowMs) {
    voters = Set.copyOf(voterNames);
    boolean isNew = voters.size() > 1 && !image.nodeIds().keySet().containsAll(voters);
    formedAtMs = isNew ? nowMs + MAX_WAIT_MS : Long.MIN_VALUE;
  }

  /** Performs the request at once if the cluster has formed. */
  void await(Waiting request, ClusterImage image, long nowMs) {
    if (waiting.size() >= MAX_WAITING) {
      request.refuse.accept(
          new ApiException(
              ErrorCode.THROTTLING_QUOTA_EXCEEDED,
              MAX_WAITING + " requests already wait for the brokers of this new cluster"));
      return;
    }
    waiting.add(request);
    onTick(image, nowMs);
  }

  void onTick(ClusterImage image, long nowMs) {
    List<String> missing = nowMs < formedAtMs ? missing(image) : List.of();
    if (missing.isEmpty()) {
      formedAtMs = Long.MIN_VALUE;
    }
    List<Waiting> over =
        waiting.stream().filter(it -> missing.isEmpty() || nowMs >= it.deadlineMs).toList();
    waiting.removeAll(over);
    for (Waiting request : over) {
      if (missing.isEmpty()) {
        request.perform.run();
      } else {
        request.refuse.accept(
            new ApiException(
                ErrorCode.REQUEST_TIMED_OUT,
                "the new cluster waits up to %s s for the nodes %s, to give them replicas; try again"
                    .formatted(MAX_WAIT_MS / 1_000, String.join(", ", missing))));
      }
    }
  }

  void refuseWaiting(ApiException why) {
    List<Waiting> refused = List.copyOf(waiting);
    waiting.clear();
    refused.forEach(request -> request.refuse.accept(why));
  }

  private List<String> missing(ClusterImage image) {
    long active = image.brokers().values().stream().filter(BrokerImage::isActive).count();
    return active >= DefaultReplicas.FULL
        ? List.of()
        : voters.stream().filter(name -> !hasStarted(image, name)).sorted().toList();
  }

  /** A node with both roles registers its broker first. */
  private static boolean hasStarted(ClusterImage image, String nodeId) {
    Integer id = image.nodeIds().get(nodeId);
    return id != null && image.broker(id).map(BrokerImage::isActive).orElse(true);
  }
}
