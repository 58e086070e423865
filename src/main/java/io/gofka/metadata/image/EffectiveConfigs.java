package io.gofka.metadata.image;

import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.GroupConfig;
import java.util.Map;

/** The settings of one broker and of groups under an image. Confined to one thread. */
public final class EffectiveConfigs {
  private final BrokerConfig configured;
  private final ConfigResource self;
  private Map<String, String> ofAll = Map.of();
  private Map<String, String> own = Map.of();
  private BrokerConfig effective;

  /**
   * @param configured the broker's static settings
   */
  public EffectiveConfigs(BrokerConfig configured, int brokerId) {
    this.configured = configured;
    this.self = ConfigResource.broker(brokerId);
    this.effective = configured;
  }

  /** Returns the same object until the dynamic settings change. */
  public BrokerConfig broker(ClusterImage image) {
    Map<String, String> ofAllNow = image.overrides(ConfigResource.ALL_BROKERS);
    Map<String, String> ownNow = image.overrides(self);
    if (!ofAllNow.equals(ofAll) || !ownNow.equals(own)) {
      ofAll = ofAllNow;
      own = ownNow;
      effective = configured.withDynamic(ofAll, own);
    }
    return effective;
  }

  public GroupConfig group(ClusterImage image, String groupId) {
    return new GroupConfig(image.overrides(ConfigResource.group(groupId)), broker(image));
  }
}
