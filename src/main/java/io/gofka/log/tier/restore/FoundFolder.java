package io.gofka.log.tier.restore;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.restore.FoundPartition.Pieces;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.protocol.message.RestoreTopicCommand.RestoredConfig;
import io.gofka.protocol.message.RestoreTopicResponse.RestorableFolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What one topic's folder has, and the topic that a restore makes of it. */
public final class FoundFolder {
  /** The command for the controller, and what its user is told. */
  public record Plan(RestoreTopicCommand command, RestorableFolder described) {}

  private static final int MAX_NAMED = 20;
  private static final String EXPIRED =
      "Records that are older than retention.ms=%s expire immediately. They stay in the old folder:"
          + " to read them, delete the topic, and restore it with a longer --config retention.ms.";
  private static final String TOO_LARGE =
      "A partition's oldest records beyond retention.bytes=%s expire immediately. They stay in the old"
          + " folder: to read them, delete the topic, and restore it with a larger --config retention.bytes.";
  private static final String FEWER_REPLICAS =
      "The replication factor is %s in place of %s, because this cluster has no more brokers.";

  /** The controller sets the first, and drops the others. */
  private static final Set<String> FIXED =
      Set.of(
          TopicConfigs.REMOTE_STORAGE_ENABLE.name(),
          TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
          TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());

  private final String folder;
  private final Optional<Topic> topic;
  private final List<FoundPartition> partitions = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Pieces pieces;

  public FoundFolder(String folder, List<FoundPartition> found) {
    this.folder = folder;
    List<FoundPartition> read = found.stream().filter(it -> it.topic().isPresent()).toList();
    topic =
        read.stream()
            .max(Comparator.comparingLong(FoundPartition::writtenMs))
            .flatMap(FoundPartition::topic);
    pieces = read.stream().map(FoundPartition::pieces).reduce(Pieces.NONE, Pieces::plus);
    int count = 0;
    for (FoundPartition it : found) {
      int least = it.problem().isEmpty() ? 0 : it.index() + 1; // An empty folder proves nothing.
      least = it.topic().map(its -> Math.max(its.partitionCount(), it.index() + 1)).orElse(least);
      count = Math.max(count, least);
    }
    // One above the limit, for the controller to refuse.
    while (partitions.size() < Math.min(count, BucketSearch.MAX_FOLDERS + 1)) {
      partitions.add(FoundPartition.none(partitions.size()));
    }
    found.stream()
        .filter(it -> it.index() < partitions.size())
        .forEach(it -> partitions.set(it.index(), it));
    found.stream().map(FoundPartition::problem).filter(it -> !it.isEmpty()).forEach(notes::add);
    List<String> empty =
        partitions.stream()
            .filter(it -> it.topic().isEmpty() && it.problem().isEmpty())
            .map(it -> Integer.toString(it.index()))
            .toList();
    if (!empty.isEmpty()) {
      String shown = String.join(", ", empty.subList(0, Math.min(empty.size(), MAX_NAMED)));
      String more = empty.size() > MAX_NAMED ? " and " + (empty.size() - MAX_NAMED) + " more" : "";
      notes.add(
          empty.size() == 1
              ? "Partition " + shown + " has no upload: it is empty, and begins at offset 0."
              : "Partitions "
                  + shown
                  + more
                  + " have no upload: they are empty, and begin at offset 0.");
    }
    if (read.stream().map(it -> it.topic().orElseThrow().settings()).distinct().count() > 1) {
      notes.add("The manifests have different settings; those of the newest one are used.");
    }
  }

  /** Whether it has nothing that a broker has written. */
  boolean isEmpty() {
    return partitions.isEmpty();
  }

  RestorableFolder described() {
    return new RestorableFolder()
        .folder(folder)
        .topic(topic.map(Topic::name).orElse(""))
        .partitionCount(partitions.size())
        .records(partitions.stream().mapToLong(FoundPartition::records).sum())
        .sizeBytes(pieces.sizeBytes())
        .latestMs(pieces.latestMs())
        .uploadedMs(pieces.uploadedMs())
        .borrowed(pieces.folders().stream().filter(it -> !it.equals(folder)).toList())
        .notes(new ArrayList<>(notes));
  }

  /**
   * @param own the folders that this cluster writes or is deleting
   * @throws ApiException KAFKA_STORAGE_ERROR without a manifest; POLICY_VIOLATION if pieces are in
   *     one of {@code own}; INVALID_REQUEST
   */
  public Plan plan(RestoreQuery query, Set<String> own, long timestampMs) {
    if (topic.isEmpty()) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "Folder " + folder + " has no manifest that can be read. " + notes.get(0));
    }
    RestorableFolder described = described();
    for (String borrowed : described.borrowed()) {
      if (own.contains(borrowed)) {
        throw new ApiException(
            ErrorCode.POLICY_VIOLATION,
            "Folder %s has records in %s, where this cluster deletes objects. Restore it in another cluster."
                .formatted(folder, borrowed));
      }
    }
    Map<String, String> settings = new TreeMap<>(topic.get().settings());
    settings.keySet().removeAll(FIXED);
    for (String given : query.settings().keySet()) {
      if (FIXED.contains(given)) {
        throw new ApiException(ErrorCode.INVALID_REQUEST, "A restore can't set " + given + ".");
      }
      settings.remove(given);
    }
    for (var refused : TopicConfigs.validate(settings, query.config())) {
      if (settings.remove(refused.key()) != null) {
        described.notes().add("A stored setting is left out. " + refused.message());
      }
    }
    settings.putAll(query.settings());
    if (TopicConfigs.validate(settings, query.config()).isEmpty()) {
      TopicConfig config = TopicConfig.of(query.config(), settings);
      long retentionMs = config.deletes() ? config.get(TopicConfigs.RETENTION_MS) : -1;
      if (retentionMs >= 0 && pieces.firstMs() < timestampMs - retentionMs) {
        described.notes().add(EXPIRED.formatted(retentionMs));
      }
      long retentionBytes = config.deletes() ? config.get(TopicConfigs.RETENTION_BYTES) : -1;
      if (retentionBytes >= 0 && pieces.laterBytes() >= retentionBytes) {
        described.notes().add(TOO_LARGE.formatted(retentionBytes));
      }
    }
    int replicas = query.replicationFactor();
    if (replicas == -1) {
      int stored = topic.get().replicationFactor();
      replicas = Math.min(stored, query.brokerCount());
      if (replicas < stored) {
        described.notes().add(FEWER_REPLICAS.formatted(replicas, stored));
      }
    }
    var command =
        new RestoreTopicCommand()
            .name(query.name().orElse(topic.get().name()))
            .folder(folder)
            .replicationFactor((short) replicas)
            .partitions(partitions.stream().map(FoundPartition::pointer).toList());
    settings.forEach(
        (key, value) -> command.configs().add(new RestoredConfig().key(key).value(value)));
    return new Plan(command, described.topic(command.name()));
  }
}
