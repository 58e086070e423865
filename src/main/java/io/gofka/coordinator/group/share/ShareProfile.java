package io.gofka.coordinator.group.share;

import io.gofka.coordinator.group.epoch.Profile;
import io.gofka.coordinator.group.epoch.RecordSizes;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/** What a member of a share group has told about itself. It has no instance id. */
public record ShareProfile(Profile.Client client, SortedSet<String> topics) implements Profile {
  public ShareProfile {
    topics = Collections.unmodifiableSortedSet(new TreeSet<>(topics));
  }

  /** Never used: a member doesn't confirm that it has given up partitions. */
  @Override
  public int rebalanceTimeoutMs() {
    return 0;
  }

  @Override
  public long sizeBytes() {
    return RecordSizes.of(client) + RecordSizes.of(topics);
  }

  @Override
  public int numNames() {
    return topics.size();
  }
}
