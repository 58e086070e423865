package io.gofka.broker.telemetry;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.record.compression.Codec;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/** Shell of {@link PushingClients}. Pushes are decompressed and read on a worker thread. */
public final class TelemetryVerticle extends ImageVerticle {
  private static final long TICK_MS = 10_000;

  private final int maxBytes;
  private final PushingClients clients;

  /**
   * @param maxBytes {@code telemetry.max.bytes}
   */
  public TelemetryVerticle(Bus bus, int maxBytes) {
    super(bus);
    this.maxBytes = maxBytes;
    this.clients = new PushingClients(maxBytes);
  }

  @Override
  public Future<?> start() {
    every(TICK_MS, () -> clients.onTick(Clock.SYSTEM.nowMs()));
    return followMetadata()
        .compose(
            first ->
                Future.all(
                    handlers.serve(TelemetryAddresses.TELEMETRY_SUBSCRIPTION, this::onAsked),
                    handlers.serve(TelemetryAddresses.TELEMETRY_PUSH, this::onPush),
                    handlers.serve(
                        TelemetryAddresses.TELEMETRY_LIST,
                        all -> Future.succeededFuture(clients.pushed()))));
  }

  @Override
  protected void onChange(ImageChange change) {
    if (change.changedConfigs().stream().anyMatch(TelemetryVerticle::isSubscription)) {
      onImage(change.image());
    }
  }

  private static boolean isSubscription(ConfigResource resource) {
    return resource.type() == ConfigResource.Type.CLIENT_METRICS;
  }

  /** Whether the cluster has any subscription. */
  public static boolean hasSubscriptions(ClusterImage image) {
    ConfigResource first =
        image.configs().ceilingKey(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, ""));
    return first != null && isSubscription(first);
  }

  @Override
  protected void onImage(ClusterImage image) {
    List<Subscription> subscriptions = new ArrayList<>();
    image
        .configs()
        .forEach(
            (resource, settings) -> {
              if (isSubscription(resource)) {
                subscriptions.add(new Subscription(settings));
              }
            });
    clients.onSubscriptions(subscriptions);
  }

  private Future<RequestedMetrics> onAsked(ClientTraits client) {
    return Future.succeededFuture(clients.onAsked(client, Clock.SYSTEM.nowMs()));
  }

  private Future<Void> onPush(MetricsPush push) {
    RequestedMetrics requested;
    try {
      requested = clients.onPush(push, Clock.SYSTEM.nowMs());
    } catch (ApiException refused) {
      clients.onRefused();
      return Future.failedFuture(refused);
    }
    if (requested.prefixes().isEmpty()) {
      return Future.succeededFuture();
    }
    Codec codec = Codec.ofId(push.compressionType()).orElseThrow();
    return context
        .executeBlocking(() -> OtlpMetrics.read(push.metrics(), codec, maxBytes, requested))
        .onSuccess(read -> clients.onRead(push.client().instanceId(), read))
        .onFailure(unreadable -> clients.onRefused())
        .mapEmpty();
  }
}
