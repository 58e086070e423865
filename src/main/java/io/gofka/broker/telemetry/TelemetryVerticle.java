package io.gofka.broker.telemetry;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.record.compression.Codec;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;

/** Shell of {@link PushingClients}. Pushes are decompressed and read on a worker thread. */
public final class TelemetryVerticle extends VerticleBase {
  private static final long TICK_MS = 10_000;

  private final Bus bus;
  private final int maxBytes;
  private final PushingClients clients;
  private long metadataOffset = -1;

  /**
   * @param maxBytes {@code telemetry.max.bytes}
   */
  public TelemetryVerticle(Bus bus, int maxBytes) {
    this.bus = bus;
    this.maxBytes = maxBytes;
    this.clients = new PushingClients(maxBytes);
  }

  @Override
  public Future<?> start() {
    vertx.setPeriodic(TICK_MS, timer -> clients.onTick(Clock.SYSTEM.nowMs()));
    return bus.listen(ImageAddresses.METADATA_CHANGED, this::onChange)
        .compose(
            listening ->
                bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
        .compose(
            current -> {
              use(current);
              return Future.all(
                  bus.serve(TelemetryAddresses.TELEMETRY_SUBSCRIPTION, this::onAsked),
                  bus.serve(TelemetryAddresses.TELEMETRY_PUSH, this::onPush),
                  bus.serve(
                      TelemetryAddresses.TELEMETRY_LIST,
                      all -> Future.succeededFuture(clients.pushed())));
            });
  }

  private void onChange(ImageChange change) {
    if (change.changedConfigs().stream().anyMatch(TelemetryVerticle::isSubscription)) {
      use(change.image());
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

  private void use(ClusterImage image) {
    if (image.metadataOffset() >= metadataOffset) {
      metadataOffset = image.metadataOffset();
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
