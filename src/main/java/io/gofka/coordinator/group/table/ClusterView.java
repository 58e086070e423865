package io.gofka.coordinator.group.table;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import java.util.function.Supplier;

/**
 * What groups know of the cluster.
 *
 * @param image the latest one
 */
public record ClusterView(Supplier<ClusterImage> image, EffectiveConfigs configs) {
  /** 0 if the topic doesn't exist. */
  public int numPartitions(String topic) {
    return image.get().topic(topic).map(known -> known.partitions().size()).orElse(0);
  }
}
