package io.gofka.client.admin;

import io.gofka.client.value.Place;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What an offset reset would change.
 *
 * @param committed offsets of the group, by partition
 * @param starts first offsets that the partitions still have
 * @param targets where the group is to go on
 */
record ResetPreview(
    String group,
    String topic,
    Place to,
    Map<Integer, Long> committed,
    Map<Integer, Long> starts,
    Map<Integer, Long> targets) {

  /** By partition, those included that stay as they are. */
  Stream<PartitionReset> all() {
    return new TreeMap<>(targets)
        .entrySet().stream()
            .map(
                target ->
                    new PartitionReset(
                        new TopicPartition(topic, target.getKey()),
                        committed.getOrDefault(target.getKey(), starts.get(target.getKey())),
                        target.getValue(),
                        starts.get(target.getKey())));
  }

  Stream<PartitionReset> changes() {
    return all().filter(change -> change.from() != change.to());
  }

  long readAgain() {
    return changes().mapToLong(PartitionReset::readAgain).sum();
  }

  long skipped() {
    return changes().mapToLong(PartitionReset::skipped).sum();
  }

  /**
   * @param next when the first record was written that the group will read then; empty when there
   *     is none yet
   */
  String sentence(Optional<Instant> next) {
    String time = next.map(ResetPreview::minute).orElse("");
    if (committed.isEmpty()) {
      return group + " has no offsets in " + topic + " yet, and begins at " + beginning(time);
    }
    String skips = "skips " + Counts.recordsIn(skipped());
    if (readAgain() > 0) {
      return group
          + " reads "
          + Counts.recordsIn(readAgain())
          + " of "
          + topic
          + " again"
          + (time.isEmpty() ? "" : ", from " + time)
          + (skipped() > 0 ? ", and " + skips : "");
    }
    if (changes().findAny().isEmpty()) {
      return group + " stays where it is in " + topic;
    }
    return skipped() > 0
        ? group
            + " "
            + skips
            + " of "
            + topic
            + (time.isEmpty() ? ", and goes on with new ones" : ", and goes on at " + time)
        : group + " moves past deleted records of " + topic;
  }

  private String beginning(String time) {
    boolean isTime = to instanceof Place.At || to instanceof Place.Ago;
    return isTime ? (time.isEmpty() ? "the end" : time) : to.toString();
  }

  private static String minute(Instant time) {
    return time.atOffset(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES).toString();
  }
}
