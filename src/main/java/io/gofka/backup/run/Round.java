package io.gofka.backup.run;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.Progress;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.format.SavedTopic.Chain;
import io.gofka.backup.run.TopicCopy.Cleaning;
import io.gofka.backup.store.ArchivedPacks;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.ChainReader;
import io.gofka.backup.store.Cleanup;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.MirroredSettings;
import io.gofka.mirror.plan.PlannedPromotion.End;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One round of a backup, which continues the newest point. It runs on the command's thread.
 *
 * <p>The order keeps the point consistent. Group offsets are read first, so the records that a
 * group has read or written by then are copied. Then the round waits for the ends of open
 * transactions. {@code _schemas} is copied last, so it has the schemas of all copied records.
 */
public final class Round {
  /** A longer round writes incomplete points, from which it continues after a kill. */
  private static final long SAVE_EVERY_MS = 120_000;

  private static final long MAX_TRANSACTION_WAIT_MS = 30_000;
  private static final long TRANSACTION_POLL_MS = 200;
  private static final long MAX_CLOCK_STEP_BACK_MS = 60_000;
  private static final int MAX_WARNINGS = 100;
  private static final long DEFAULT_KEEP_MS = 7 * 86_400_000L;

  /** The first round in each such period lists the packs: one request or more for each topic. */
  private static final long CHECK_PACKS_EVERY_MS = 3_600_000;

  /**
   * @param selection the patterns, the throttle and the cluster's id, as a mirror has them
   * @param keepMs for how long points are kept; empty for the newest point's time. A compacted
   *     topic is copied again after this time, so that its old values expire.
   * @param isFull whether all records are copied again
   */
  public record Options(MirrorImage selection, OptionalLong keepMs, boolean isFull) {}

  /**
   * @param copiedBytes of the batches that this round has copied
   */
  public record Result(PointName name, Point point, long copiedBytes) {}

  private final Backup backup;
  private final BackupSource source;
  private final Options options;
  private final RandomGenerator random;
  private final Progress progress;
  private final long beganMs;
  private final List<TopicCopy> copies = new ArrayList<>();
  private final List<SavedTopic> incomplete = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Listing<Map<String, GroupView>> groups;
  private String clusterFile;
  private long keepMs;
  private boolean checksPacks;

  /** Wall clock: when the point that the round continues was known to be the newest. */
  private long continuedAtMs;

  private long continuedAtMonotonicMs;

  /**
   * @param backup opened just now
   */
  public Round(
      Backup backup,
      BackupSource source,
      Options options,
      RandomGenerator random,
      Progress progress) {
    this.backup = backup;
    this.source = source;
    this.options = options;
    this.random = random;
    this.progress = progress;
    this.beganMs = source.timestampMs();
    this.continuedAtMs = beganMs;
    this.continuedAtMonotonicMs = source.nowMs();
    this.keepMs = options.keepMs().orElse(DEFAULT_KEEP_MS);
  }

  /**
   * @throws BackupException if no final point could be written
   */
  public Result run() {
    readCluster(earlierTopics());
    awaitTransactions();
    Copier copier =
        source.await(
            () ->
                Future.succeededFuture(
                    new Copier(source, backup.storage(), options.selection(), random)));
    try {
      copy(copier, copies.stream().filter(it -> !it.name().equals(TopicImage.SCHEMAS)).toList());
      copy(copier, copies.stream().filter(it -> it.name().equals(TopicImage.SCHEMAS)).toList());
    } finally {
      var unused = source.await(() -> copier.close().otherwiseEmpty());
    }
    return save();
  }

  private Map<String, SavedTopic> earlierTopics() {
    for (PointName name : backup.names().descendingSet()) {
      try {
        Point newest = backup.read(name);
        requireCluster(newest.clusterId());
        keepMs = options.keepMs().orElse(newest.keepMs());
        checksPacks =
            newest.beganMs() / CHECK_PACKS_EVERY_MS != beganMs / CHECK_PACKS_EVERY_MS
                || ArchivedPacks.areNamedIn(newest.warnings());
        if (name.isInTheFutureAt(beganMs)) {
          warn(
              "The point "
                  + name
                  + " is dated in the future. This machine's clock is wrong, or that point's clock was wrong.");
        }
        return options.isFull()
            ? Map.of()
            : newest.topics().stream().collect(Collectors.toMap(SavedTopic::name, topic -> topic));
      } catch (BackupException unusable) {
        if (unusable.kind() != Kind.BACKUP_DAMAGED) {
          throw unusable;
        }
        if (!options.isFull()) {
          throw new BackupException(
              unusable.kind(), unusable.getMessage() + " Run a round with --full.");
        }
      }
    }
    return Map.of();
  }

  private void requireCluster(String id) {
    String own = options.selection().sourceClusterId();
    if (!id.equals(own)) {
      throw new BackupException(
          Kind.BACKUP_FOREIGN,
          "This is a backup of cluster %s, and the address leads to cluster %s. Give each cluster its own folder."
              .formatted(id, own));
    }
  }

  /**
   * Groups name their topics without ids. So a topic is copied only if it had its id, and was not
   * being restored, before the groups were read.
   */
  private void readCluster(Map<String, SavedTopic> earlier) {
    Map<String, UUID> idsBefore = source.topicIds();
    Set<String> restoring = restoringTopics();
    Listing<SourceView> answer =
        source.read(
            earlier.values().stream()
                .map(it -> new SourceReader.Copied(it.name(), it.id(), it.partitions().size()))
                .toList());
    SourceView view =
        answer
            .value()
            .orElseThrow(
                () ->
                    new BackupException(
                        Kind.UNFINISHED, "The cluster can't be read: " + answer.failure()));
    if (!view.clusterId().equals(options.selection().sourceClusterId())) {
      throw new BackupException(
          Kind.BACKUP_FOREIGN,
          "The address now leads to another cluster: " + view.clusterId() + ".");
    }
    groups = view.groups();
    new TreeMap<>(view.topics())
        .forEach(
            (name, topic) -> {
              Optional<SavedTopic> saved = Optional.ofNullable(earlier.get(name));
              if (restoring.contains(name)) {
                addIncomplete(name, saved, "Its restore is unfinished; see `gofka mirror`.");
              } else if (topic.value().stream()
                  .allMatch(it -> it.id().equals(idsBefore.get(name)))) {
                add(name, topic, saved);
              } else if (idsBefore.containsKey(name) || saved.isPresent()) {
                addIncomplete(name, saved, "It has changed during the round.");
              } else {
                warn("Topic '" + name + "' was created during the round. The next round saves it.");
              }
            });
    if (!view.leftOut().isEmpty()) {
      warn(
          "Without --topics, these topics are left out: "
              + String.join(", ", view.leftOut())
              + ".");
    }
    SavedAccess access = source.clusterFile();
    clusterFile = access.clusterFile();
    access.warnings().forEach(this::warn);
  }

  private Set<String> restoringTopics() {
    Listing<Set<String>> restoring = source.restoringTopics();
    if (restoring.value().isEmpty()) {
      warn("A half-restored topic would pass for complete: " + restoring.failure());
    }
    return restoring.value().orElse(Set.of());
  }

  private Chain newChain() {
    return new Chain(random.nextLong(), beganMs, 0, 0);
  }

  /** The point keeps the topic's earlier records. */
  private void addIncomplete(String name, Optional<SavedTopic> earlier, String problem) {
    var settings = new SourceView.Settings(Map.of(), Set.of());
    var none = new SavedTopic(name, Uuids.ZERO, 0, "", settings, newChain(), List.of());
    incomplete.add(earlier.orElse(none).with(problem));
  }

  private void add(String name, Listing<SourceView.Topic> listed, Optional<SavedTopic> earlier) {
    String failure =
        listed.value().map(topic -> topic.settings().failure()).orElse(listed.failure());
    if (!failure.isEmpty()) {
      addIncomplete(name, earlier, "It can't be read: " + failure + ".");
      return;
    }
    Chain newChain = newChain();
    SourceView.Topic topic = listed.value().orElseThrow();
    SourceView.Settings settings = restorable(topic.settings().value().orElseThrow());
    Cleaning cleaning = Cleaning.of(settings);
    Optional<SavedTopic> continued =
        earlier
            .filter(it -> topic.recreation(it.id(), it.partitions().size()).isEmpty())
            .filter(it -> !cleaning.isCompacted() || isYoung(it.chain()))
            .filter(it -> !checksPacks || hasItsPacks(it));
    List<SavedPartition> partitions =
        new ArrayList<>(continued.map(SavedTopic::partitions).orElse(List.of()));
    while (partitions.size() < topic.partitions()) {
      partitions.add(SavedPartition.empty(0, beganMs));
    }
    copies.add(
        new TopicCopy(
            new SavedTopic(
                name,
                topic.id(),
                topic.replicas(),
                "",
                settings,
                continued.map(SavedTopic::chain).orElse(newChain),
                partitions),
            continued.map(it -> cleaning.or(Cleaning.of(it.settings()))).orElse(cleaning),
            source,
            this::warn));
  }

  /** A chain that is dated in the future may have any age. */
  private boolean isYoung(Chain chain) {
    return chain.beganMs() <= beganMs && beganMs - chain.beganMs() < keepMs;
  }

  /** Otherwise every later point would pass for complete, and none could be restored. */
  private boolean hasItsPacks(SavedTopic topic) {
    try {
      var packs = new ChainReader(backup.storage(), Runnable::run).find(topic);
      if (!ArchivedPacks.areNamedIn(warnings)) {
        ArchivedPacks.warning(backup.storage(), topic, packs).ifPresent(this::warn);
      }
      return true;
    } catch (BackupException failure) {
      if (failure.kind() != Kind.BACKUP_DAMAGED) {
        throw failure;
      }
      warn(failure.getMessage() + " It was copied again.");
      return false;
    }
  }

  private static SourceView.Settings restorable(SourceView.Settings all) {
    Map<String, String> values = new HashMap<>(all.effective());
    values
        .keySet()
        .removeIf(name -> !all.overridden().contains(name) && !MirroredSettings.takesDefault(name));
    return new SourceView.Settings(Map.copyOf(values), all.overridden());
  }

  /** A group's offsets in a transaction may be visible before the markers of its records. */
  private void awaitTransactions() {
    List<PartitionCopy> all = partitions().toList();
    List<TopicPartition> names = all.stream().map(PartitionCopy::name).toList();
    long deadlineMs = source.nowMs() + MAX_TRANSACTION_WAIT_MS;
    Map<TopicPartition, End> first = ends(names);
    Map<TopicPartition, End> open = new TreeMap<>(first);
    while (true) {
      open.entrySet()
          .removeIf(
              it -> it.getValue().lastStableOffset() >= first.get(it.getKey()).highWatermark());
      if (open.isEmpty() || source.nowMs() >= deadlineMs) {
        break;
      }
      var unused = source.await(() -> source.pause(TRANSACTION_POLL_MS));
      open.putAll(source.ends(List.copyOf(open.keySet())).value().orElse(Map.of()));
    }
    open.forEach(
        (name, end) ->
            warn(
                "A transaction in %s, from offset %s, was still open after 30 s. A restore may abort it."
                    .formatted(name, end.lastStableOffset())));
    // The markers lie before these high watermarks.
    Map<TopicPartition, End> last = first.isEmpty() ? first : ends(names);
    all.stream()
        .filter(it -> last.containsKey(it.name()))
        .forEach(it -> it.mustReach(last.get(it.name()).highWatermark()));
  }

  /** None after a failure: one offline partition must not keep the others from being copied. */
  private Map<TopicPartition, End> ends(List<TopicPartition> names) {
    Listing<Map<TopicPartition, End>> ends =
        names.isEmpty() ? Listing.of(Map.of()) : source.ends(names);
    if (ends.value().isEmpty()) {
      warn(
          "The latest transactions may be partial, because the partitions' ends can't be read: "
              + ends.failure());
    }
    return ends.value().orElse(Map.of());
  }

  private void copy(Copier copier, List<TopicCopy> topics) {
    while (!topics.stream().allMatch(TopicCopy::hasEnded)) {
      var unused =
          source.await(() -> copier.copy(topics, source.nowMs() + SAVE_EVERY_MS, this::report));
      if (!topics.stream().allMatch(TopicCopy::hasEnded)) {
        save();
      }
    }
  }

  private void report() {
    long copied = sum(PartitionCopy::copiedOffsets);
    progress.onProgress(
        sum(PartitionCopy::copiedBytes), copied, copied + sum(PartitionCopy::missingOffsets));
  }

  private Result save() {
    var present = new Backup(backup.storage()); // Another run may have written points.
    long timestampMs = source.timestampMs();
    long nowMs = source.nowMs();
    requireSteadyClock(timestampMs - continuedAtMs, nowMs - continuedAtMonotonicMs);
    List<SavedTopic> topics =
        Stream.concat(copies.stream().map(TopicCopy::saved), incomplete.stream())
            .sorted(Comparator.comparing(SavedTopic::name))
            .toList();
    var point =
        new Point(
            options.selection().sourceClusterId(),
            beganMs,
            keepMs,
            topics,
            groupsProblem(),
            offsets(topics),
            clusterFile,
            List.copyOf(warnings));
    boolean isComplete = point.problems().isEmpty();
    PointName name =
        present.names().isEmpty()
            ? new PointName(0, timestampMs, random.nextLong(), isComplete)
            : present.names().last().next(timestampMs, random.nextLong(), isComplete);
    present.write(name, point);
    continuedAtMs = timestampMs;
    continuedAtMonotonicMs = nowMs;
    return new Result(name, point, sum(PartitionCopy::copiedBytes));
  }

  /** Only the wall clock counts the time for which the machine was suspended. */
  private static void requireSteadyClock(long wallClockMs, long monotonicMs) {
    if (wallClockMs > Cleanup.MIN_KEEP_MS / 2) {
      throw new BackupException(
          Kind.UNFINISHED,
          "The clock has jumped, or the round stood still for so long that another run may have deleted its packs. Run it again.");
    }
    if (wallClockMs < monotonicMs - MAX_CLOCK_STEP_BACK_MS) {
      throw new BackupException(
          Kind.UNFINISHED, "The clock was set back during the round. Run it again.");
    }
  }

  private String groupsProblem() {
    return new TreeMap<>(groups.value().orElse(Map.of()))
        .entrySet().stream()
            .filter(group -> !group.getValue().failure().isEmpty())
            .map(
                group ->
                    "group '" + group.getKey() + "' can't be read: " + group.getValue().failure())
            .findFirst()
            .orElse(groups.failure());
  }

  /** Capped at the partitions' ends: a group beyond the end would skip new records. */
  private Map<String, Map<TopicPartition, GroupView.Offset>> offsets(List<SavedTopic> topics) {
    Map<String, List<SavedPartition>> byTopic =
        topics.stream().collect(Collectors.toMap(SavedTopic::name, SavedTopic::partitions));
    Map<String, Map<TopicPartition, GroupView.Offset>> saved = new TreeMap<>();
    for (var group : groups.value().orElse(Map.of()).entrySet()) {
      group
          .getValue()
          .offsets()
          .forEach(
              (at, offset) -> {
                List<SavedPartition> partitions = byTopic.getOrDefault(at.topic(), List.of());
                if (at.partition() < partitions.size()) {
                  long capped =
                      Math.min(offset.offset(), partitions.get(at.partition()).endOffset());
                  saved
                      .computeIfAbsent(group.getKey(), name -> new TreeMap<>())
                      .put(at, new GroupView.Offset(capped, offset.metadata()));
                }
              });
    }
    return saved;
  }

  private void warn(String sentences) {
    if (warnings.size() <= MAX_WARNINGS) {
      warnings.add(warnings.size() < MAX_WARNINGS ? sentences : "Further warnings are left out.");
    }
  }

  private Stream<PartitionCopy> partitions() {
    return copies.stream().flatMap(topic -> topic.partitions().stream());
  }

  private long sum(ToLongFunction<PartitionCopy> figure) {
    return partitions().mapToLong(figure).sum();
  }
}
