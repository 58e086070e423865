package io.gofka.coordinator.share.partition;

import io.gofka.common.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Decides when and how the log says that one group gives records up without dead letters. */
final class GivenUpWarning {
  static final long INTERVAL_MS = 60_000;

  private static final int MAX_NAMED_RANGES = 10;

  private final String groupId;
  private long nextMs = Long.MIN_VALUE;
  private long unreported;

  GivenUpWarning(String groupId) {
    this.groupId = groupId;
  }

  /**
   * @param runs ascending
   * @return the line to log; empty when the last one is too recent
   */
  Optional<String> onGivenUp(TopicIdPartition partition, List<Run> runs, int limit, long nowMs) {
    if (nowMs < nextMs) {
      unreported += runs.stream().mapToLong(Run::size).sum();
      return Optional.empty();
    }
    String earlier = unreported == 0 ? "" : ", and " + unreported + " more since the last warning";
    nextMs = nowMs + INTERVAL_MS;
    unreported = 0;
    return Optional.of(
        ("Share group %s has given up records at its delivery limit of %s: offsets %s of %s-%s%s."
                + " They are not delivered again. To keep such records, set the group's"
                + " errors.deadletterqueue.topic.name; for more attempts, raise its"
                + " share.delivery.count.limit")
            .formatted(
                groupId, limit, offsets(runs), partition.topic(), partition.partition(), earlier));
  }

  private static String offsets(List<Run> runs) {
    List<Run> ranges = new ArrayList<>();
    for (Run run : runs) {
      int last = ranges.size() - 1;
      if (last >= 0 && ranges.get(last).endOffset() == run.firstOffset()) {
        ranges.set(last, run.between(ranges.get(last).firstOffset(), run.endOffset()));
      } else {
        ranges.add(run);
      }
    }
    long unnamed = ranges.stream().skip(MAX_NAMED_RANGES).mapToLong(Run::size).sum();
    return ranges.stream()
        .limit(MAX_NAMED_RANGES)
        .map(run -> run.firstOffset() + (run.size() == 1 ? "" : "-" + (run.endOffset() - 1)))
        .collect(Collectors.joining(", ", "", unnamed == 0 ? "" : " and " + unnamed + " others"));
  }
}
