package io.gofka.metadata.controller;

import io.gofka.common.TopicPartition;
import io.gofka.common.Words;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.event.Level;

/**
 * The data that a broker has lost when it returns without some of its log directories: its data
 * directory was emptied, or a disk replaced. Records without another replica can't be restored, so
 * this is reported in the log and in the dashboard's events.
 *
 * @param brokerId of the broker
 * @param nodeId its name
 * @param missing number of its earlier log directories that are missing
 * @param known number of its earlier log directories
 * @param emptied partitions for which no other broker has all records; if only some directories are
 *     missing, they may be in the remaining ones
 */
public record LostLogs(
    int brokerId, String nodeId, int missing, int known, List<TopicPartition> emptied) {
  /** Further partitions are only counted, not named. */
  static final int MAX_NAMES = 20;

  public LostLogs {
    emptied = List.copyOf(emptied);
  }

  /**
   * The loss; empty when no directory is missing, or the earlier ones are unknown.
   *
   * @param image metadata from before the new registration
   * @param former the broker in that image
   * @param logDirs ids of its current log directories
   */
  public static Optional<LostLogs> of(ClusterImage image, BrokerImage former, List<UUID> logDirs) {
    int known = former.logDirs().size();
    int missing = (int) former.logDirs().stream().filter(id -> !logDirs.contains(id)).count();
    if (missing == 0 || logDirs.isEmpty()) {
      return Optional.empty();
    }
    List<TopicPartition> emptied = new ArrayList<>();
    image
        .topicsByName()
        .forEach(
            (name, topic) -> {
              for (int index = 0; index < topic.partitions().size(); index++) {
                if (restsOn(topic.partitions().get(index), former.id())) {
                  emptied.add(new TopicPartition(name, index));
                }
              }
            });
    return Optional.of(new LostLogs(former.id(), former.nodeId(), missing, known, emptied));
  }

  /** Whether only this broker had all committed records. */
  private static boolean restsOn(PartitionImage partition, int brokerId) {
    return partition.replicas().stream()
        .filter(partition::hadAllRecords)
        .toList()
        .equals(List.of(brokerId));
  }

  /** Whether records may be lost for good. */
  public boolean isLoss() {
    return !emptied.isEmpty();
  }

  /** The log level of the message. */
  public Level level() {
    return isLoss() ? Level.WARN : Level.INFO;
  }

  /** The log message. */
  @Override
  public String toString() {
    boolean all = missing == known;
    String who =
        String.format(
            Locale.ROOT,
            "Broker %d (%s) has restarted without %s",
            brokerId,
            nodeId,
            all ? "its data" : missing + " of its " + known + " log directories");
    if (!isLoss()) {
      return who + "; its replicas are copied from the leaders";
    }
    return String.format(
        Locale.ROOT,
        "%s. %s without another complete replica %s lost what only this broker had%s: %s",
        who,
        emptied.size() == 1 ? "1 partition" : emptied.size() + " partitions",
        emptied.size() == 1 ? "has" : "have",
        all ? "" : " if stored there",
        names());
  }

  private String names() {
    return Words.plainList(emptied, MAX_NAMES);
  }
}
