package io.gofka.backup.restore;

import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.GroupView;
import java.util.List;
import java.util.Map;

/**
 * What a restore will do.
 *
 * @param restore the name of its mirror
 * @param isContinued whether an earlier command has begun it
 * @param topics none if only offsets are restored
 * @param groups their offsets, with the topics' names in this cluster
 * @param shareGroups their start offsets, likewise
 * @param skipped sentences on the wanted topics and groups that can't be restored
 * @param notes sentences that the user should read first
 */
public record RestorePlan(
    String restore,
    boolean isContinued,
    PointName point,
    String backupClusterId,
    Guarantee guarantee,
    List<Topic> topics,
    Map<String, Map<TopicPartition, GroupView.Offset>> groups,
    Map<String, Map<TopicPartition, GroupView.Offset>> shareGroups,
    List<String> skipped,
    List<String> notes) {

  /**
   * @param name in this cluster
   * @param sizeBytes of its packs
   */
  public record Topic(String name, SavedTopic saved, long sizeBytes, RestoredRetention retention) {}
}
