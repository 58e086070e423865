package io.gofka.dashboard.area.message;

import io.gofka.client.connection.Fault;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.call.Refused;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The partitions of a selection, with and without a leader. */
record SelectedPartitions(List<Integer> online, List<Integer> offline) {
  /**
   * @throws Refused when there is no such topic or partition
   */
  static SelectedPartitions of(ClusterImage image, Selection selection) {
    List<PartitionImage> all =
        image
            .topic(selection.topic())
            .orElseThrow(() -> Refused.notFound("There is no topic " + selection.topic() + "."))
            .partitions();
    OptionalInt only = selection.partition();
    if (only.orElse(0) >= all.size()) {
      throw Refused.notFound(
          "%s has no partition %s, only 0 to %s"
              .formatted(selection.topic(), only.getAsInt(), all.size() - 1));
    }
    Map<Boolean, List<Integer>> led =
        (only.isPresent() ? only.stream() : IntStream.range(0, all.size()))
            .boxed()
            .collect(Collectors.partitioningBy(partition -> all.get(partition).hasLeader()));
    return new SelectedPartitions(led.get(true), led.get(false));
  }

  /** The partitions of these faults count as offline. */
  SelectedPartitions without(List<Fault> faults) {
    List<Integer> missing =
        faults.stream()
            .flatMap(fault -> fault.partitions().stream())
            .map(TopicPartition::partition)
            .toList();
    return new SelectedPartitions(
        online.stream().filter(each -> !missing.contains(each)).toList(),
        Stream.concat(offline.stream(), missing.stream()).distinct().sorted().toList());
  }
}
