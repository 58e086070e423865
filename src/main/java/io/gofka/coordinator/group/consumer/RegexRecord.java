package io.gofka.coordinator.group.consumer;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochRecord;
import java.util.Optional;
import java.util.SortedSet;

/** The topics that match a regular expression to which members subscribe. */
record RegexRecord(String groupId, String regex, Optional<Matches> value) implements EpochRecord {
  /**
   * @param metadataOffset of the image in which they were looked for
   * @param timestampMs wall clock
   */
  record Matches(SortedSet<String> topics, long metadataOffset, long timestampMs) {}

  @Override
  public GroupType type() {
    return GroupType.CONSUMER;
  }

  @Override
  public String subject() {
    return regex;
  }

  @Override
  public String text() {
    return value
        .map(matches -> "pattern, matching topics: " + matches.topics().size())
        .orElse("pattern deleted");
  }
}
