package io.gofka.metadata.image;

import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A topic with tiered storage.
 *
 * @param folder {@code <cluster id>/<topic>-<random>} below the brokers' prefix, without a slash at
 *     its end; new each time that tiered storage is enabled
 * @param pointers by partition, without the empty ones
 */
public record TieredTopicImage(String folder, PSortedMap<Integer, TierPointer> pointers) {
  public TieredTopicImage(String folder) {
    this(folder, TreePMap.empty());
  }

  public TierPointer pointer(int partition) {
    return pointers.getOrDefault(partition, TierPointer.EMPTY);
  }

  public TieredTopicImage with(int partition, TierPointer pointer) {
    return new TieredTopicImage(folder, pointers.plus(partition, pointer));
  }
}
