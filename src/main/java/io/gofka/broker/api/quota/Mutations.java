package io.gofka.broker.api.quota;

import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.platform.quota.ClientQuotas;
import io.gofka.platform.quota.QuotaKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Counts the partitions that one request creates or deletes against {@code
 * controller_mutation_rate} (KIP-599). They are counted before the controller is asked, and given
 * back if it refuses.
 */
public final class Mutations {
  /** The error message of a topic that is refused. */
  public static final String EXCEEDED =
      "The throttling quota has been exceeded: the quota controller_mutation_rate is used up; try again after the throttle time";

  /** The controller refuses more partitions in one request. */
  private static final int MOST_PARTITIONS = 10_000;

  private final ClientQuotas quotas;
  private final RequestContext client;
  private final boolean refuses;
  private final Map<String, Integer> counted = new HashMap<>();
  private boolean throttled;

  /**
   * @param refuses whether the client knows THROTTLING_QUOTA_EXCEEDED. Otherwise its changes are
   *     made, and it is only muted
   */
  public Mutations(BrokerContext broker, RequestContext client, boolean refuses) {
    this.quotas = broker.quotas();
    this.client = client;
    this.refuses = refuses;
  }

  /**
   * Removes the changes that are above the quota from the list, and returns them.
   *
   * @param partitions 0 or less for a change that is only validated or can't succeed
   */
  public <T> List<T> removeRefused(
      List<T> changes, Function<T, String> topic, ToIntFunction<T> partitions) {
    if (!quotas.has(QuotaKind.MUTATION)) {
      return List.of();
    }
    List<T> all = List.copyOf(changes);
    List<T> refused = new ArrayList<>();
    changes.clear();
    for (T change : all) {
      int count = Math.min(partitions.applyAsInt(change), MOST_PARTITIONS);
      (admit(topic.apply(change), count) ? changes : refused).add(change);
    }
    return refused;
  }

  private boolean admit(String topic, int count) {
    // The controller must see both mentions of a topic to refuse them.
    if (count <= 0 || counted.containsKey(topic)) {
      return true;
    }
    long nowMs = Clock.SYSTEM.nowMs();
    if (!refuses) {
      throttled |= quotas.mutate(client.principal(), client.clientId(), count, nowMs) > 0;
    } else if (throttled
        || quotas.mutateIfAllowed(client.principal(), client.clientId(), count, nowMs) > 0) {
      throttled = true;
      return false;
    }
    counted.put(topic, count);
    return true;
  }

  /** The controller has answered for this topic. */
  public void answered(String topic, short errorCode) {
    Integer count = counted.remove(topic);
    if (count != null && errorCode != ErrorCode.NONE.code()) {
      refund(count);
    }
  }

  /** The request has failed as a whole. After a timeout, the changes may still be made. */
  public void failed(Throwable cause) {
    if (cause instanceof ApiException refused
        && refused.errorCode() != ErrorCode.REQUEST_TIMED_OUT) {
      counted.values().forEach(this::refund);
    }
  }

  private void refund(int partitions) {
    quotas.refund(client.principal(), client.clientId(), partitions, Clock.SYSTEM.nowMs());
  }

  /** For the response. */
  public int throttleMs() {
    return throttled
        ? quotas.mutationThrottleMs(client.principal(), client.clientId(), Clock.SYSTEM.nowMs())
        : 0;
  }
}
