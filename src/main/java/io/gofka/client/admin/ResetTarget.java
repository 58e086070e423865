package io.gofka.client.admin;

import io.gofka.client.Position;
import io.gofka.client.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * Where a group is to go on in a topic.
 *
 * @param partition empty for all
 */
public record ResetTarget(String topic, OptionalInt partition, Position to) {
  /**
   * One target for each chosen partition in which a group has an offset.
   *
   * @param records how far from that offset; less than 0 goes back
   */
  public static List<ResetTarget> shifted(
      Map<TopicPartition, Long> offsets, Predicate<TopicPartition> chosen, long records) {
    return offsets.keySet().stream()
        .filter(chosen)
        .map(
            partition ->
                new ResetTarget(
                    partition.topic(),
                    OptionalInt.of(partition.partition()),
                    Position.offset(Math.max(0, offsets.get(partition) + records))))
        .toList();
  }
}
