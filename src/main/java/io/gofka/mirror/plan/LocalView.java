package io.gofka.mirror.plan;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.config.BrokerConfig;
import java.util.Map;
import java.util.OptionalLong;

/**
 * This cluster.
 *
 * @param image taken before the source is read. In a later one, another manager may have created a
 *     topic that the source's view lacks, which would then be stopped as deleted.
 * @param config the effective settings of this broker
 * @param progress of the mirrored partitions whose leaders have answered
 * @param groups read before the source, too. Otherwise, an offset that another manager has copied
 *     in between would be replaced with an older one.
 * @param shareGroups with their start offsets; also read before the source
 */
public record LocalView(
    ClusterImage image,
    BrokerConfig config,
    Map<TopicIdPartition, Progress> progress,
    Listing<Map<String, GroupView>> groups,
    Listing<Map<String, GroupView>> shareGroups) {
  /**
   * @param completeAtMs wall clock: all that the source had at this time is committed here; empty
   *     if this leader hasn't caught up yet
   */
  public record Progress(long highWatermark, OptionalLong completeAtMs) {}
}
