package io.gofka.node.listener;

import static io.gofka.platform.config.BrokerGroupKeys.CONTROLLER_QUOTA_WINDOW_NUM;
import static io.gofka.platform.config.BrokerGroupKeys.CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS;
import static io.gofka.platform.config.BrokerGroupKeys.QUOTA_WINDOW_NUM;
import static io.gofka.platform.config.BrokerGroupKeys.QUOTA_WINDOW_SIZE_SECONDS;
import static io.gofka.platform.config.BrokerNetworkKeys.MAX_CONNECTION_CREATION_RATE;

import io.gofka.common.Clock;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.quota.ClientQuotas;
import io.gofka.platform.quota.QuotaAddresses;
import io.gofka.platform.quota.QuotaRules;
import io.gofka.platform.quota.QuotaWindow;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps a node's {@link ClientQuotas} up to date with the metadata, and answers for metrics. */
public final class QuotaVerticle extends ImageVerticle {
  private static final long FORGET_INTERVAL_MS = 10_000;

  private final EffectiveConfigs configs;
  private final ClientQuotas quotas;
  private BrokerConfig config;
  private ClusterImage previous = ClusterImage.EMPTY;

  public QuotaVerticle(Bus bus, int nodeId, BrokerConfig configured, ClientQuotas quotas) {
    super(bus);
    this.configs = new EffectiveConfigs(configured, nodeId);
    this.config = configured;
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
    quotas.limitConnections(config.get(MAX_CONNECTION_CREATION_RATE));
    every(FORGET_INTERVAL_MS, () -> quotas.forgetIdle(Clock.SYSTEM.nowMs()));
    return followMetadata()
        .compose(
            first ->
                handlers.serve(
                    QuotaAddresses.QUOTA_MEASURE,
                    asked -> Future.succeededFuture(quotas.measure(asked, Clock.SYSTEM.nowMs()))));
  }

  @SuppressWarnings("ReferenceEquality") // Images share their unchanged parts.
  @Override
  protected void onImage(ClusterImage next) {
    if (next.clientQuotas() != previous.clientQuotas()) {
      Map<Map<String, Optional<String>>, Map<String, Double>> all = new HashMap<>();
      next.clientQuotas().forEach((entity, values) -> all.put(entity.names(), values));
      quotas.use(new QuotaRules(all));
    }
    BrokerConfig before = config;
    config = configs.broker(next);
    if (config != before) {
      quotas.limitConnections(config.get(MAX_CONNECTION_CREATION_RATE));
    }
    previous = next;
  }
}
