package io.gofka.tools.scrub;

import io.gofka.common.OffsetRange;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Optional;

/**
 * Records that one replica can't serve.
 *
 * @param endOffset the offset after the last damaged record
 * @param problem why the last repair has failed, as a sentence; empty during the first attempt
 */
public record DamagedRange(
    int brokerId,
    TopicPartition partition,
    long startOffset,
    long endOffset,
    Optional<String> problem) {

  /** Such as {@code orders-0 on broker 1, offsets 10 to 19}. */
  public String place() {
    return partition + " on broker " + brokerId + ", " + new OffsetRange(startOffset, endOffset);
  }

  /** One command for the damage without a repair in all these partitions. */
  public static String remedy(List<TopicPartition> partitions) {
    List<String> topics = partitions.stream().map(TopicPartition::topic).distinct().toList();
    ShellCommand command =
        topics.size() == 1
            ? ShellCommand.of("gofka scrub %s --give-up", topics.get(0))
            : ShellCommand.of("gofka scrub --give-up");
    return "If a replica is down, start its broker; the repair is then automatic. If no replica has a good copy, %s names the lost offsets, and lets consumers go on without them."
        .formatted(command.inQuotes());
  }
}
