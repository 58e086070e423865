package io.gofka.simulation.balancing;

import io.gofka.balancing.Balancer;
import io.gofka.balancing.Readings;
import io.gofka.metadata.image.BalancingImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.platform.config.BalancingKeys;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.BalanceStepCommand;
import io.gofka.tools.admin.Retention;
import io.gofka.tools.balance.DiskUsage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** One process of a broker: it runs a real {@link Balancer} as the verticle and its shell do. */
public final class ModelBroker {
  /** A command, and what it was decided from. */
  public record Decided(BalanceStepCommand step, ClusterImage view, Optional<DiskUsage> disks) {}

  private final int id;
  private final EffectiveConfigs configs;
  private Optional<Balancer> balancer = Optional.empty();

  public ModelBroker(int id) {
    this.id = id;
    this.configs = new EffectiveConfigs(BrokerConfig.DEFAULTS, id);
  }

  /**
   * @param view this broker's image, which may be behind
   */
  public Optional<Decided> round(ClusterImage view, Supplier<DiskUsage> disks, long nowMs) {
    BrokerConfig config = configs.broker(view);
    boolean isNeeded =
        config.get(BalancingKeys.ENABLE)
            || view.overrides(ConfigResource.topic(BalancingImage.NAME))
                .containsKey(BalancingImage.IN_USE);
    if (!isNeeded || !BalancingImage.acts(id, view)) {
      balancer = Optional.empty();
      return Optional.empty();
    }
    balancer = balancer.or(() -> Optional.of(new Balancer(id, nowMs)));
    Optional<DiskUsage> usage = Optional.empty();
    Balancer.Action action = balancer.get().onRound(view, config, Optional.empty(), nowMs);
    if (action instanceof Balancer.ReadDisks) {
      usage = Optional.of(disks.get());
      Map<Integer, Retention> defaults = new HashMap<>();
      for (int other : usage.get().brokers().keySet()) {
        defaults.put(
            other,
            Retention.ofBroker(
                new EffectiveConfigs(BrokerConfig.DEFAULTS, other).broker(view)::text));
      }
      Readings readings = new Readings(usage.get(), defaults);
      action = balancer.get().onRound(view, config, Optional.of(readings), nowMs);
    }
    return action instanceof Balancer.Send send
        ? Optional.of(new Decided(send.step(), view, usage))
        : Optional.empty();
  }

  void onFailed() {
    balancer.ifPresent(Balancer::onFailed);
  }

  boolean acts() {
    return balancer.isPresent();
  }
}
