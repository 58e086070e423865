package io.gofka.metadata.image;

import java.util.HexFormat;
import java.util.List;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A topic with tiered storage.
 *
 * @param folder {@code <cluster id>/<topic>-<random>} below the brokers' prefix, without a slash at
 *     its end; new each time that tiered storage is enabled
 * @param pointers by partition, without the empty ones
 * @param histories by partition, without the empty histories
 */
public record TieredTopicImage(
    String folder,
    PSortedMap<Integer, TierPointer> pointers,
    PSortedMap<Integer, ManifestHistory> histories) {
  public TieredTopicImage(String folder) {
    this(folder, TreePMap.empty(), TreePMap.empty());
  }

  public static String folderOf(String clusterId, String topic, int random) {
    return clusterId + "/" + topic + "-" + HexFormat.of().toHexDigits(random);
  }

  /** The name of the topic for which a folder was made. */
  public static String topicOf(String folder) {
    return folder.substring(folder.lastIndexOf('/') + 1).replaceFirst("-[0-9a-f]{8}$", "");
  }

  public ManifestHistory history(int partition) {
    return histories.getOrDefault(partition, ManifestHistory.EMPTY);
  }

  /** The other topics' folders that any partition uses, sorted. */
  public List<String> borrowedFolders() {
    return histories.values().stream()
        .flatMap(history -> history.borrowedFolders().stream())
        .distinct()
        .sorted()
        .toList();
  }

  public TierPointer pointer(int partition) {
    return pointers.getOrDefault(partition, TierPointer.EMPTY);
  }

  public TieredTopicImage with(int partition, TierPointer pointer) {
    return new TieredTopicImage(folder, pointers.plus(partition, pointer), histories);
  }

  public TieredTopicImage with(int partition, ManifestHistory history) {
    boolean isEmpty = history.equals(ManifestHistory.EMPTY);
    return new TieredTopicImage(
        folder,
        pointers,
        isEmpty ? histories.minus(partition) : histories.plus(partition, history));
  }
}
