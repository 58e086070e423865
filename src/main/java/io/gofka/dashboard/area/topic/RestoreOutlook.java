package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.report.LeaderReports;
import io.gofka.dashboard.report.ReportedPartition;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TopicImage;
import java.util.Optional;

/**
 * What a restore could bring back if a tiered topic were deleted now.
 *
 * @param delayMs for how long
 * @param uploaded records, counted as offsets
 * @param notUploaded the same; -1 while a leader's report is missing
 */
public record RestoreOutlook(long delayMs, long uploaded, long notUploaded) {
  /** Empty if the topic is not tiered. */
  static Optional<RestoreOutlook> of(ClusterImage image, TopicImage topic, LeaderReports reports) {
    Optional<TieredTopicImage> tiered = image.tiers().topic(topic.id());
    if (tiered.isEmpty()) {
      return Optional.empty();
    }
    long uploaded = 0;
    long notUploaded = 0;
    boolean isKnown = true;
    for (int index = 0; index < topic.partitions().size(); index++) {
      TierPointer pointer = tiered.get().pointer(index);
      Optional<ReportedPartition> log = reports.of(topic, index);
      uploaded += pointer.nextOffset() - pointer.startOffset();
      notUploaded +=
          log.map(
                  it ->
                      Math.max(
                          0, it.endOffset() - Math.max(it.startOffset(), pointer.nextOffset())))
              .orElse(0L);
      isKnown &= log.isPresent();
    }
    return Optional.of(
        new RestoreOutlook(DeleteDelay.of(image).ms(), uploaded, isKnown ? notUploaded : -1));
  }
}
