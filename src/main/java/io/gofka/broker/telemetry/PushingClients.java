package io.gofka.broker.telemetry;

import io.gofka.broker.telemetry.ListPushed.Client;
import io.gofka.broker.telemetry.ListPushed.Pushed;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.protocol.record.compression.Codec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The clients that push metrics to one broker: what they are to send, whether a request is allowed
 * now (KIP-714), and their latest values. Nothing is kept of a client that is to send nothing.
 *
 * <p>Confined to one thread, without I/O or clock. Times are monotonic.
 */
final class PushingClients {
  static final int MAX_CLIENTS = 2_000;

  /** Of all clients together. */
  static final int MAX_SERIES = 20_000;

  /** A client is forgotten after three intervals of silence, but not before this time. */
  static final long MIN_RETENTION_MS = 60_000;

  private static final class Instance {
    private final ClientTraits traits;
    private RequestedMetrics requested;
    private List<Series> series = List.of();

    /** Of the last request that was allowed. */
    private long lastMs;

    private boolean mayAskNow = true;
    private boolean mayPushNow = true;
    private boolean terminated;

    private Instance(ClientTraits traits, RequestedMetrics requested, long nowMs) {
      this.traits = traits;
      this.requested = requested;
      this.lastMs = nowMs;
    }

    private boolean isDue(long nowMs) {
      return nowMs - lastMs >= requested.intervalMs();
    }
  }

  private final int maxBytes;
  private final Map<UUID, Instance> instances = new LinkedHashMap<>();
  private List<Subscription> subscriptions = List.of();
  private int storedSeries;
  private long pushes;
  private long refusals;
  private long droppedSeries;

  /**
   * @param maxBytes {@code telemetry.max.bytes}
   */
  PushingClients(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Clients learn of the change when their next push is refused. */
  void onSubscriptions(List<Subscription> next) {
    subscriptions = List.copyOf(next);
    for (Instance instance : List.copyOf(instances.values())) {
      RequestedMetrics requested = RequestedMetrics.of(subscriptions, instance.traits);
      if (requested.prefixes().isEmpty()) {
        forget(instance);
      } else if (!requested.equals(instance.requested)) {
        instance.requested = requested;
        instance.mayAskNow = true;
        instance.mayPushNow = true;
        keep(instance, instance.series.stream().filter(s -> requested.includes(s.name())).toList());
      }
    }
  }

  /**
   * What a client is to send.
   *
   * @throws ApiException THROTTLING_QUOTA_EXCEEDED when it asks again within the interval
   */
  RequestedMetrics onAsked(ClientTraits client, long nowMs) {
    Instance instance = instance(client, nowMs);
    if (!instances.containsKey(client.instanceId())) {
      return instance.requested;
    }
    if (!instance.mayAskNow && !instance.isDue(nowMs)) {
      throw tooEarly(instance);
    }
    instance.lastMs = nowMs;
    instance.mayAskNow = false;
    instance.mayPushNow = true; // Clients spread their first push over the interval.
    return instance.requested;
  }

  /** Checks a push before its metrics are read; returns which of them are wanted. */
  RequestedMetrics onPush(MetricsPush push, long nowMs) {
    if (List.of(Uuids.ZERO, Uuids.ONE).contains(push.client().instanceId())) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, "a push needs a client instance id");
    }
    Instance instance = instance(push.client(), nowMs);
    if (instance.terminated) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, "the client has sent its last push");
    }
    if (!instance.mayPushNow && !instance.isDue(nowMs) && !push.terminating()) {
      throw tooEarly(instance);
    }
    instance.lastMs = nowMs;
    instance.mayPushNow = false;
    instance.terminated = push.terminating();
    instance.mayAskNow = true; // The next two errors make a client ask at once.
    if (push.subscriptionId() != instance.requested.subscriptionId()) {
      throw new ApiException(ErrorCode.UNKNOWN_SUBSCRIPTION_ID, "the subscription has changed");
    }
    if (Codec.ofId(push.compressionType()).filter(OtlpMetrics::canInflate).isEmpty()) {
      throw new ApiException(
          ErrorCode.UNSUPPORTED_COMPRESSION_TYPE, "compression type " + push.compressionType());
    }
    instance.mayAskNow = false;
    if (push.metrics().remaining() > maxBytes) {
      throw OtlpMetrics.tooLarge(maxBytes);
    }
    return instance.requested;
  }

  /** The known instance, or a new one, which is only kept if it is to send something. */
  private Instance instance(ClientTraits client, long nowMs) {
    Instance known = instances.get(client.instanceId());
    if (known != null) {
      if (!known.traits.principal().withoutGroups().equals(client.principal().withoutGroups())) {
        throw new ApiException(
            ErrorCode.INVALID_REQUEST, "the client instance id belongs to another user");
      }
      return known;
    }
    RequestedMetrics requested =
        instances.size() < MAX_CLIENTS
            ? RequestedMetrics.of(subscriptions, client)
            : RequestedMetrics.NOTHING;
    Instance created = new Instance(client, requested, nowMs);
    if (!requested.prefixes().isEmpty()) {
      instances.put(client.instanceId(), created);
    }
    return created;
  }

  private static ApiException tooEarly(Instance instance) {
    return new ApiException(
        ErrorCode.THROTTLING_QUOTA_EXCEEDED,
        "the interval is " + instance.requested.intervalMs() + " ms");
  }

  /** The metrics of an accepted push replace those of the one before. */
  void onRead(UUID instanceId, OtlpMetrics.Read read) {
    pushes++;
    droppedSeries += read.dropped();
    Instance instance = instances.get(instanceId);
    if (instance != null) {
      int room = MAX_SERIES - storedSeries + instance.series.size();
      int kept = Math.min(room, read.series().size());
      droppedSeries += read.series().size() - kept;
      keep(instance, List.copyOf(read.series().subList(0, kept)));
    }
  }

  void onRefused() {
    refusals++;
  }

  void onTick(long nowMs) {
    for (Instance instance : List.copyOf(instances.values())) {
      long silenceMs = instance.terminated ? 0 : 3L * instance.requested.intervalMs();
      if (nowMs - instance.lastMs >= Math.max(MIN_RETENTION_MS, silenceMs)) {
        forget(instance);
      }
    }
  }

  private void keep(Instance instance, List<Series> series) {
    storedSeries += series.size() - instance.series.size();
    instance.series = series;
  }

  private void forget(Instance instance) {
    keep(instance, List.of());
    instances.remove(instance.traits.instanceId());
  }

  Pushed pushed() {
    List<Client> clients =
        instances.values().stream().map(each -> new Client(each.traits, each.series)).toList();
    return new Pushed(clients, pushes, refusals, droppedSeries);
  }
}
