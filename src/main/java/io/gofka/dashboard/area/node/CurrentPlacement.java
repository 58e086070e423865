package io.gofka.dashboard.area.node;

import io.gofka.dashboard.cluster.Cluster;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfigs;

/** Counts the partitions again when the metadata has changed. */
public final class CurrentPlacement {
  /** Counting takes some milliseconds when there are very many partitions. */
  private static final int PARTITIONS_PER_MS = 50;

  private final Cluster cluster;
  private Placement placement = Placement.of(ClusterImage.EMPTY);
  private long countedAtMs;

  public CurrentPlacement(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The same object while nothing has changed. */
  public Placement get() {
    ClusterImage image = cluster.image();
    long nowMs = cluster.nowMs();
    if (image.metadataOffset() != placement.image().metadataOffset()
        && nowMs - countedAtMs >= placement.allPartitions() / PARTITIONS_PER_MS) {
      placement = Placement.of(image, this::polledMinIsr);
      countedAtMs = nowMs;
    }
    return placement;
  }

  private int polledMinIsr(String topic) {
    String name = TopicConfigs.MIN_INSYNC_REPLICAS.name();
    return cluster
        .topicDefaults()
        .filter(defaults -> cluster.knowsSettings(topic))
        .map(
            defaults ->
                cluster
                    .image()
                    .overrides(ConfigResource.topic(topic))
                    .getOrDefault(name, defaults.get(name)))
        .filter(value -> value.matches("\\d{1,9}"))
        .map(Integer::parseInt)
        .orElse(0);
  }
}
