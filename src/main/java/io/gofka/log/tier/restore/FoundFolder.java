package io.gofka.log.tier.restore;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Words;
import io.gofka.log.tier.format.Manifest.Topic;
import io.gofka.log.tier.restore.FoundPartition.Pieces;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.TieredTopicImage;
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
import java.util.function.Function;
import java.util.function.Predicate;

/** What one topic's folder has, and the topic that a restore makes of it. */
public final class FoundFolder {
  /** The command for the controller, and what its user is told. */
  public record Plan(RestoreTopicCommand command, RestorableFolder described) {}

  private static final int MAX_NAMED = 20;
  private static final String EXPIRED =
      "Records that are older than retention.ms=%s expire immediately.";
  private static final String TOO_LARGE =
      "A partition's oldest records beyond retention.bytes=%s expire immediately.";
  private static final Map<String, String> UNLIMITED =
      Map.of(TopicConfigs.RETENTION_MS.name(), "-1", TopicConfigs.RETENTION_BYTES.name(), "-1");
  private static final int USUAL_REPLICAS = 3;
  private static final String FEWER_REPLICAS =
      "The replication factor is %s in place of %s, because this cluster has no more brokers.";

  /** The controller sets the first, and drops the others. */
  private static final Set<String> FIXED =
      Set.of(
          TopicConfigs.REMOTE_STORAGE_ENABLE.name(),
          TopicConfigs.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
          TopicConfigs.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());

  private final String folder;
  private final Optional<DeletedFolder> deleted;
  private final Optional<Topic> topic;
  private final List<FoundPartition> partitions = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Pieces pieces;

  /** Another cluster's folder. */
  public FoundFolder(String folder, List<FoundPartition> found) {
    this(folder, found, Optional.empty());
  }

  /**
   * @param deleted what the controllers have kept, if the folder is this cluster's
   */
  FoundFolder(String folder, List<FoundPartition> found, Optional<DeletedFolder> deleted) {
    this.folder = folder;
    this.deleted = deleted;
    pieces = found.stream().map(FoundPartition::pieces).reduce(Pieces.NONE, Pieces::plus);
    addPartitions(found);
    found.forEach(it -> notes.addAll(it.notes()));
    notePartitions(
        FoundPartition::isManifestLost,
        "has lost its manifest, which is made again from the uploads.",
        "have lost their manifests, which are made again from the uploads.");
    if (deleted.isPresent()) {
      topic =
          deleted.map(
              it -> new Topic(it.topic(), found.size(), it.replicationFactor(), it.settings()));
      notePartitions(
          it -> !it.hasUploads(), "has no upload: it is empty.", "have no upload: they are empty.");
      return;
    }
    if (lacksManifest()) {
      notes.add("Records that were deleted since the last manifest that can be read may be back.");
    }
    notePartitions(
        it -> !it.hasUploads() && it.notes().isEmpty(),
        "has no upload: it is empty, and begins at offset 0.",
        "have no upload: they are empty, and begin at offset 0.");
    String others = " later uploads of another cluster with the same id, which are left out.";
    notePartitions(FoundPartition::hasOtherHistory, "has" + others, "have" + others);
    topic = storedTopic(found).or(this::assumedTopic);
  }

  private void addPartitions(List<FoundPartition> found) {
    int count = deleted.isPresent() ? found.size() : 0;
    for (FoundPartition it : found) {
      if (it.hasUploads() || !it.notes().isEmpty()) { // An empty folder proves nothing.
        count =
            Math.max(
                count, Math.max(it.index() + 1, it.topic().map(Topic::partitionCount).orElse(0)));
      }
    }
    // One above the limit, for the controller to refuse.
    while (partitions.size() < Math.min(count, BucketSearch.MAX_FOLDERS + 1)) {
      partitions.add(FoundPartition.none(partitions.size()));
    }
    found.stream()
        .filter(it -> it.index() < partitions.size())
        .forEach(it -> partitions.set(it.index(), it));
  }

  private void notePartitions(Predicate<FoundPartition> test, String singular, String plural) {
    List<String> named =
        partitions.stream().filter(test).map(it -> Integer.toString(it.index())).toList();
    if (!named.isEmpty()) {
      String shown = Words.plainList(named, MAX_NAMED);
      notes.add(
          named.size() == 1
              ? "Partition " + shown + " " + singular
              : "Partitions " + shown + " " + plural);
    }
  }

  private Optional<Topic> storedTopic(List<FoundPartition> found) {
    List<FoundPartition> read = found.stream().filter(it -> it.topic().isPresent()).toList();
    if (read.stream().map(it -> it.topic().orElseThrow().settings()).distinct().count() > 1) {
      notes.add("The manifests have different settings; those of the newest one are used.");
    }
    return read.stream()
        .max(Comparator.comparingLong(FoundPartition::writtenMs))
        .flatMap(FoundPartition::topic);
  }

  private Optional<Topic> assumedTopic() {
    if (!hasUploads()) {
      return Optional.empty();
    }
    notes.add(
        "The topic's settings are lost with its manifests: it gets unlimited retention unless --config sets a limit, and it may have had more partitions.");
    String name = TieredTopicImage.topicOf(folder);
    return Optional.of(new Topic(name, partitions.size(), USUAL_REPLICAS, UNLIMITED));
  }

  boolean hasUploads() {
    return partitions.stream().anyMatch(FoundPartition::hasUploads);
  }

  /** The keys of the partitions' manifests. */
  List<String> manifests() {
    return partitions.stream().map(it -> it.pointer().manifest()).toList();
  }

  private boolean lacksManifest() {
    return partitions.stream().anyMatch(FoundPartition::isManifestLost);
  }

  /**
   * For the list. It warns of retention, because records that expire in a folder that was taken
   * back are lost.
   */
  RestorableFolder listed(RestoreQuery query, long timestampMs) {
    RestorableFolder listed = described();
    if (deleted.isPresent()) {
      listed.remainingMs(
          query.tiers().ownership().remainingMs(deleted.get().sinceQuietMs(), query.deleteDelay()));
      listed
          .notes()
          .addAll(
              0,
              retentionNotes(
                  deleted.get().settings(),
                  query,
                  timestampMs,
                  setting -> "To keep them, restore with --config " + setting + "=-1."));
    }
    return listed;
  }

  /**
   * @param remedy from the setting's name
   */
  private List<String> retentionNotes(
      Map<String, String> settings,
      RestoreQuery query,
      long timestampMs,
      Function<String, String> remedy) {
    List<String> sentences = new ArrayList<>();
    if (TopicConfigs.validate(settings, query.config()).isEmpty()) {
      TopicConfig config = TopicConfig.of(query.config(), settings);
      long retentionMs = retentionMs(config);
      if (retentionMs >= 0 && pieces.firstMs() < timestampMs - retentionMs) {
        sentences.add(
            EXPIRED.formatted(retentionMs) + " " + remedy.apply(TopicConfigs.RETENTION_MS.name()));
      }
      long retentionBytes = config.deletes() ? config.get(TopicConfigs.RETENTION_BYTES) : -1;
      if (retentionBytes >= 0 && pieces.laterBytes() >= retentionBytes) {
        sentences.add(
            TOO_LARGE.formatted(retentionBytes)
                + " "
                + remedy.apply(TopicConfigs.RETENTION_BYTES.name()));
      }
    }
    return sentences;
  }

  /** Such a restore would give an empty topic, and end the chance for another restore. */
  private void refuseIfAllExpire(
      Map<String, String> settings, RestoreQuery query, long timestampMs) {
    if (pieces.latestMs() < 0 || !TopicConfigs.validate(settings, query.config()).isEmpty()) {
      return;
    }
    long retentionMs = retentionMs(TopicConfig.of(query.config(), settings));
    if (retentionMs >= 0 && pieces.latestMs() < timestampMs - retentionMs) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          ("All records of %s are older than retention.ms=%s, so a restore would delete them for"
                  + " good. Give the topic a retention, such as with --config retention.ms=-1.")
              .formatted(topic.orElseThrow().name(), retentionMs));
    }
  }

  private static long retentionMs(TopicConfig config) {
    return config.deletes() ? config.get(TopicConfigs.RETENTION_MS) : -1;
  }

  private String remedyAfterRestore(String setting) {
    return deleted.isPresent()
        ? "Retention deletes them, and no restore brings them back."
        : "They stay in the old folder: to read them, delete the topic, and restore %s with --config %s=-1."
            .formatted(folder, setting);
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
        .settingsLost(deleted.isEmpty() && partitions.stream().allMatch(it -> it.topic().isEmpty()))
        .notes(new ArrayList<>(notes));
  }

  /**
   * @param own the folders that this cluster writes or is deleting
   * @throws ApiException KAFKA_STORAGE_ERROR without a manifest; POLICY_VIOLATION if pieces are in
   *     one of {@code own}, or all records of a deleted topic would expire; INVALID_REQUEST
   */
  public Plan plan(RestoreQuery query, Set<String> own, long timestampMs) {
    if (topic.isEmpty()) {
      throw new ApiException(
          ErrorCode.KAFKA_STORAGE_ERROR,
          "Folder " + folder + " has no manifest that can be read. " + notes.get(0));
    }
    RestorableFolder described = described();
    for (String borrowed : described.borrowed()) {
      if (deleted.isEmpty() && own.contains(borrowed)) {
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
    if (deleted.isPresent() && !query.settings().containsKey(TopicConfigs.RETENTION_MS.name())) {
      refuseIfAllExpire(settings, query, timestampMs);
    }
    described
        .notes()
        .addAll(retentionNotes(settings, query, timestampMs, this::remedyAfterRestore));
    if (deleted.isPresent()) {
      described.notes().add("Restart the topic's producers. Its groups' offsets are not restored.");
    }
    int replicas = query.replicationFactor();
    if (replicas == -1) {
      int stored = topic.get().replicationFactor();
      replicas = Math.min(stored, query.brokerCount());
      if (replicas < stored && !described.settingsLost()) {
        described.notes().add(FEWER_REPLICAS.formatted(replicas, stored));
      }
    }
    var command =
        new RestoreTopicCommand()
            .name(query.name().orElse(topic.get().name()))
            .folder(folder)
            .takesBack(deleted.isPresent())
            .borrowedFolders(described.borrowed())
            .replicationFactor((short) replicas)
            .partitions(partitions.stream().map(FoundPartition::pointer).toList());
    settings.forEach(
        (key, value) -> command.configs().add(new RestoredConfig().key(key).value(value)));
    return new Plan(command, described.topic(command.name()));
  }
}
