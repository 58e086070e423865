package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerGroupKeys.CONTROLLER_QUOTA_WINDOW_NUM;
import static io.gofka.platform.config.BrokerGroupKeys.CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS;
import static io.gofka.platform.config.BrokerGroupKeys.QUOTA_WINDOW_NUM;
import static io.gofka.platform.config.BrokerGroupKeys.QUOTA_WINDOW_SIZE_SECONDS;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTION_CREATION_RATE;

import io.gofka.common.Clock;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.quota.ClientQuotas;
import io.gofka.platform.quota.QuotaAddresses;
import io.gofka.platform.quota.QuotaRules;
import io.gofka.platform.quota.QuotaWindow;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps a node's {@link ClientQuotas} up to date with the metadata, and answers for metrics. */
public final class QuotaVerticle extends VerticleBase {
  private static final long FORGET_INTERVAL_MS = 10_000;

  private final Bus bus;
  private final int nodeId;
  private final BrokerConfig configured;
  private final ClientQuotas quotas;
  private ClusterImage image = ClusterImage.EMPTY;

  public QuotaVerticle(Bus bus, int nodeId, BrokerConfig configured, ClientQuotas quotas) {
    this.bus = bus;
    this.nodeId = nodeId;
    this.configured = configured;
    this.quotas = quotas;
  }

  /** Quotas with the windows of this configuration. */
  public static ClientQuotas quotas(BrokerConfig config) {
    return new ClientQuotas(
        QuotaWindow.ofSeconds(config.get(QUOTA_WINDOW_NUM), config.get(QUOTA_WINDOW_SIZE_SECONDS)),
        QuotaWindow.ofSeconds(
            config.get(CONTROLLER_QUOTA_WINDOW_NUM),
            config.get(CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS)),
        Clock.SYSTEM.nowMs());
  }

  @Override
  public Future<?> start() {
    quotas.limitConnections(configured.get(MAX_CONNECTION_CREATION_RATE));
    vertx.setPeriodic(FORGET_INTERVAL_MS, timer -> quotas.forgetIdle(Clock.SYSTEM.nowMs()));
    return bus.listen(ImageAddresses.METADATA_CHANGED, change -> use(change.image()))
        .compose(
            listening ->
                bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
        .compose(
            current -> {
              if (current.metadataOffset() >= image.metadataOffset()) {
                use(current);
              }
              return bus.serve(
                  QuotaAddresses.QUOTA_MEASURE,
                  asked -> Future.succeededFuture(quotas.measure(asked, Clock.SYSTEM.nowMs())));
            });
  }

  @SuppressWarnings("ReferenceEquality") // Images share their unchanged parts.
  private void use(ClusterImage next) {
    if (next.clientQuotas() != image.clientQuotas()) {
      Map<Map<String, Optional<String>>, Map<String, Double>> all = new HashMap<>();
      next.clientQuotas().forEach((entity, values) -> all.put(entity.names(), values));
      quotas.use(new QuotaRules(all));
    }
    Map<String, String> ofAll = next.overrides(ConfigResource.ALL_BROKERS);
    Map<String, String> own = next.overrides(ConfigResource.broker(nodeId));
    if (!ofAll.equals(image.overrides(ConfigResource.ALL_BROKERS))
        || !own.equals(image.overrides(ConfigResource.broker(nodeId)))) {
      quotas.limitConnections(configured.withDynamic(ofAll, own).get(MAX_CONNECTION_CREATION_RATE));
    }
    image = next;
  }
}
