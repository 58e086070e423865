package io.gofka.backup.run;

import io.gofka.backup.format.PackName;
import io.gofka.backup.format.Piece;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.format.SavedTopic.Chain;
import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.SourceView;
import io.gofka.mirror.plan.TopicRoles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** One topic during a round: its partitions, and the end of its chain. Without I/O. */
final class TopicCopy {
  /** What the cluster's cleaner may have done since the earlier point. */
  record Cleaning(boolean isCompacted, long deleteRetentionMs) {
    static Cleaning of(SourceView.Settings settings) {
      Map<String, String> values = settings.effective();
      return new Cleaning(
          values.getOrDefault("cleanup.policy", "").contains("compact"),
          Long.parseLong(
              values.getOrDefault("delete.retention.ms", Long.toString(Long.MAX_VALUE))));
    }

    Cleaning or(Cleaning other) {
      return new Cleaning(
          isCompacted || other.isCompacted, Math.min(deleteRetentionMs, other.deleteRetentionMs));
    }
  }

  record Pack(PackName name, List<Piece> pieces, long sizeBytes) {}

  private final SavedTopic topic;
  private final List<PartitionCopy> partitions = new ArrayList<>();
  private final Cleaning cleaning;
  private final Clock clock;
  private final Consumer<String> onWarning;
  private Chain chain;

  /**
   * @param topic with the cluster's present settings and partitions, and the earlier records
   */
  TopicCopy(SavedTopic topic, Cleaning cleaning, Clock clock, Consumer<String> onWarning) {
    this.topic = topic;
    this.chain = topic.chain();
    this.cleaning = cleaning;
    this.clock = clock;
    this.onWarning = onWarning;
    topic.partitions().forEach(this::add);
  }

  private void add(SavedPartition earlier) {
    var id = new TopicIdPartition(topic.id(), topic.name(), partitions.size());
    partitions.add(new PartitionCopy(id, earlier, cleaning, clock, onWarning));
  }

  void growTo(int count) {
    while (partitions.size() < count) {
      add(SavedPartition.empty(0, clock.timestampMs()));
    }
  }

  UUID id() {
    return topic.id();
  }

  /** By its name, or by the records that this round has copied. */
  boolean holdsPositions() {
    return cleaning.isCompacted()
        && (TopicRoles.isNamedForPositions(name())
            || partitions.stream().anyMatch(PartitionCopy::hasConnectOffsets));
  }

  boolean hasSchemas() {
    return name().equals(TopicImage.SCHEMAS);
  }

  boolean hasFailed() {
    return partitions.stream().anyMatch(PartitionCopy::hasFailed);
  }

  String name() {
    return topic.name();
  }

  List<PartitionCopy> partitions() {
    return partitions;
  }

  boolean hasEnded() {
    return partitions.stream().allMatch(PartitionCopy::hasEnded);
  }

  boolean needsLastBatch() {
    return partitions.stream().anyMatch(PartitionCopy::needsLastBatch);
  }

  long unpackedBytes() {
    return partitions.stream().mapToLong(PartitionCopy::unpackedBytes).sum();
  }

  /** Adds a pack with the unpacked pieces to the chain. */
  Pack pack(long id) {
    long sizeBytes = unpackedBytes();
    var name =
        new PackName(
            PackName.folderOf(topic.name()),
            chain.id(),
            chain.lastNumber() + 1,
            id,
            chain.lastId());
    chain = new Chain(chain.id(), chain.beganMs(), name.number(), id);
    List<Piece> pieces = new ArrayList<>();
    partitions.forEach(partition -> pieces.addAll(partition.pack(name.number())));
    return new Pack(name, pieces, sizeBytes);
  }

  /** Its offsets are valid only while no piece is unpacked, and all packs are stored. */
  SavedTopic saved() {
    String problem =
        partitions.stream()
            .map(PartitionCopy::problem)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse("");
    return new SavedTopic(
        topic.name(),
        topic.id(),
        topic.replicas(),
        problem,
        topic.settings(),
        chain,
        partitions.stream().map(PartitionCopy::saved).toList());
  }
}
