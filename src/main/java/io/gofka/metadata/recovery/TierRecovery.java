package io.gofka.metadata.recovery;

import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.ManifestHistory;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.record.TierRecords;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings the pointers of tiered partitions up to date. Brokers may have removed records from their
 * disks that only a later manifest lists.
 */
public final class TierRecovery {
  /** Reads the bucket. */
  @FunctionalInterface
  public interface Uploads {
    /** The last uploads of a partition. Blocks. */
    Found latest(String topicFolder, int partition);
  }

  /**
   * @param pointer {@link TierPointer#EMPTY} without uploads
   * @param notes sentences about what is missing or in doubt
   */
  public record Found(TierPointer pointer, List<String> notes) {}

  private TierRecovery() {}

  /**
   * @param image with the recovered topics
   */
  static List<MetadataRecord> records(
      ClusterImage image, Uploads uploads, TopicRecovery topics, Findings findings) {
    List<MetadataRecord> records = new ArrayList<>();
    BucketOwnership ownership = image.tiers().ownership();
    DeleteDelay delay = DeleteDelay.of(image);
    for (var entry : image.tiers().topics().entrySet()) {
      TopicImage topic = image.topic(entry.getKey()).orElseThrow();
      TieredTopicImage tiered = entry.getValue();
      for (int i = 0; i < topic.partitions().size(); i++) {
        TopicIdPartition partition = topic.partition(i);
        Optional<InspectedLog> log = topics.chosenLog(partition);
        Found found = uploads.latest(tiered.folder(), i);
        found.notes().forEach(note -> findings.add(Finding.BUCKET_NOTES, partition + ": " + note));
        TierPointer pointer = tiered.pointer(i);
        if (follows(found.pointer(), pointer)
            && log.stream().allMatch(it -> fits(found.pointer(), it))) {
          pointer = found.pointer().withStartAtLeast(pointer.startOffset());
          ManifestHistory history =
              tiered.history(i).withCommit(pointer.manifest(), ownership, delay);
          records.add(TierRecords.pointer(topic.id(), i, pointer, history));
        }
        long localStart = log.map(InspectedLog::startOffset).orElse(0L);
        if (localStart > pointer.nextOffset()) {
          findings.add(
              Finding.BUCKET_NOTES,
              partition + ": Offsets before " + localStart + " can't be read.");
        }
      }
    }
    if (ownership.lastMark().isPresent() || image.tiers().usesBucket()) {
      // The lost controllers may have committed uploads, or taken back a deleted folder.
      records.add(TierRecords.ownership(ownership.paused("before a recovery")));
      findings.add(
          Finding.BUCKET_PAUSED,
          ownership.location().isEmpty() ? "folder " + image.clusterId() : ownership.location());
    }
    return records;
  }

  private static boolean follows(TierPointer found, TierPointer known) {
    return found.generation() > known.generation() && found.endOffset() >= known.endOffset();
  }

  /** A leader gives up a log whose history differs from the pointer's. */
  private static boolean fits(TierPointer pointer, InspectedLog log) {
    int epoch = log.epochAt(pointer.endOffset() - 1);
    return epoch < 0 || epoch == pointer.lastEpoch();
  }
}
