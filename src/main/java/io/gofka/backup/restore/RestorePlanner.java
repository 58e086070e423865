package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedPartition;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.restore.RestoreTarget.Created;
import io.gofka.backup.restore.RestoreTarget.Unfinished;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.ChainReader;
import io.gofka.common.Counts;
import io.gofka.common.SettingValues;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.common.Words;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.GroupView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Plans one restore. It changes nothing. */
public final class RestorePlanner {
  private static final long MINUTE_MS = 60_000;
  private static final long DAY_MS = 24 * 60 * MINUTE_MS;
  private static final int MAX_NAMED = 5;

  private final Backup backup;
  private final ChainReader chains;
  private final RestoreTarget target;
  private final Selection selection;
  private final List<String> notes = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();

  public RestorePlanner(
      Backup backup, ChainReader chains, RestoreTarget target, Selection selection) {
    this.backup = backup;
    this.chains = chains;
    this.target = target;
    this.selection = selection;
  }

  /**
   * @throws BackupException if the backup lacks something, or the cluster is in the way
   */
  public RestorePlan plan() {
    PointName name = new PointChoice(backup, selection, notes::add).choose();
    Point point = backup.read(name);
    String restore = selection.restoreName(point.clusterId());
    Optional<Unfinished> begun =
        selection.isOnlyOffsets() ? Optional.empty() : target.find(restore);
    if (begun.isPresent() && !begun.get().point().equals(name.toString())) {
      name = pointOf(begun.get(), restore);
      point = backup.read(name);
      notes.clear();
    }
    Map<String, Created> created = begun.map(Unfinished::topics).orElse(Map.of());
    Map<String, UUID> present = target.topics();
    long ageMs = Math.max(0, target.timestampMs() - point.beganMs());
    List<RestorePlan.Topic> topics =
        permitted(
            completeTopics(point).stream().map(saved -> topic(saved, ageMs)).toList(), created);
    if (topics.isEmpty() && !selection.isOnlyOffsets()) {
      throw new BackupException(
          Kind.BACKUP_NOT_FOUND,
          "The point "
              + name
              + " has no topic to restore."
              + skipped.stream().limit(3).map(it -> " " + it).collect(Collectors.joining()));
    }
    requireFree(topics.stream().filter(it -> !created.containsKey(it.name())).toList(), present);
    Set<String> withOffsets =
        selection.isOnlyOffsets() ? sameTopics(point, present) : unpromoted(topics, created);
    var groups = groups(point.groups(), withOffsets);
    var shareGroups = groups(point.shareGroups(), withOffsets);
    requireNoMembers(List.of(groups, shareGroups));
    if (selection.isEverything()) {
      notes.addAll(MomentNotes.leftOut(point, backup));
    }
    if (begun.isEmpty()) {
      List<SavedTopic> saved = topics.stream().map(RestorePlan.Topic::saved).toList();
      notes.addAll(new EarlierPoints(backup, name).notes(saved));
      notes.addAll(new EarlyLosses(backup, chains, name).notes(saved));
    }
    if (name.isInTheFutureAt(target.timestampMs())) {
      notes.add(
          "The point is dated in the future, so its age is unknown. The topics' retention may delete restored records at once.");
    }
    warnOfFewerReplicas(topics);
    warn(point, topics);
    return new RestorePlan(
        restore,
        begun.isPresent(),
        name,
        point.clusterId(),
        point.guarantee(),
        topics,
        groups,
        shareGroups,
        skipped,
        notes);
  }

  private List<RestorePlan.Topic> permitted(
      List<RestorePlan.Topic> topics, Map<String, Created> created) {
    if (topics.isEmpty()) {
      return topics;
    }
    Set<String> forbidden =
        target.forbiddenTopics(topics.stream().map(RestorePlan.Topic::name).toList());
    for (String name : new TreeSet<>(forbidden)) {
      String cause = "The user needs Read on topic '" + name + "'.";
      if (created.containsKey(name)) {
        throw new BackupException(Kind.REFUSED, cause + " Its restore has begun.");
      }
      skipped.add(cause);
    }
    return topics.stream().filter(topic -> !forbidden.contains(topic.name())).toList();
  }

  /** Only a restore of everything can have a point that lacks something. */
  private List<SavedTopic> completeTopics(Point point) {
    List<SavedTopic> wanted = selection.topicsOf(point);
    wanted.stream()
        .filter(topic -> !topic.isComplete())
        .forEach(
            topic ->
                skipped.add(
                    "Topic '%s' is incomplete in the point. %s"
                        .formatted(topic.name(), topic.problem())));
    if (selection.isEverything() && selection.hasGroups() && !point.groupsProblem().isEmpty()) {
      skipped.add("The point lacks group offsets: " + point.groupsProblem());
    }
    return wanted.stream().filter(SavedTopic::isComplete).toList();
  }

  private PointName pointOf(Unfinished begun, String restore) {
    Optional<PointName> name =
        backup.names().stream().filter(it -> it.toString().equals(begun.point())).findAny();
    if (name.isEmpty() || selection.atMs().isPresent()) {
      throw new BackupException(
          Kind.REFUSED,
          "A restore of the point %s is unfinished. %s Or give it up with `%s`."
              .formatted(
                  begun.point(),
                  name.isEmpty()
                      ? "Name the backup that has this point."
                      : "Leave out --at to finish it.",
                  ShellCommand.of("gofka mirror remove %s --delete-topics", restore)));
    }
    return name.get();
  }

  private RestorePlan.Topic topic(SavedTopic saved, long ageMs) {
    List<ChainReader.Found> packs = packsOf(saved);
    String name = selection.newName().orElse(saved.name());
    return new RestorePlan.Topic(
        name,
        saved,
        packs.stream().mapToLong(pack -> pack.object().sizeBytes()).sum(),
        name.equals(saved.name())
            ? RestoredRetention.of(saved, packs, chains, target.timestampMs(), ageMs)
            : RestoredRetention.UNLIMITED);
  }

  private List<ChainReader.Found> packsOf(SavedTopic saved) {
    try {
      return chains.findReadable(saved);
    } catch (BackupException failure) {
      throw failure.kind() == Kind.BACKUP_DAMAGED
          ? new BackupException(
              failure.kind(),
              failure.getMessage()
                  + " Restore the other topics with --exclude, or an earlier point with --at.")
          : failure;
    }
  }

  private static void requireFree(List<RestorePlan.Topic> topics, Map<String, UUID> present) {
    List<String> taken =
        topics.stream()
            .filter(it -> present.containsKey(it.name()))
            .map(
                it ->
                    "'%s' (id %s here, %s in the backup)"
                        .formatted(
                            it.name(),
                            Uuids.toBase64(present.get(it.name())),
                            Uuids.toBase64(it.saved().id())))
            .toList();
    if (!taken.isEmpty()) {
      throw new BackupException(
          Kind.REFUSED,
          "A restore writes only to topics that it creates, and the cluster has "
              + named(taken)
              + ". Delete such a topic, leave it out with --exclude, or restore it under another name with --topic and --as.");
    }
  }

  /** Groups may have moved on in a topic that an earlier command has promoted. */
  private static Set<String> unpromoted(
      List<RestorePlan.Topic> topics, Map<String, Created> created) {
    return topics.stream()
        .map(RestorePlan.Topic::name)
        .filter(name -> !created.containsKey(name) || created.get(name).state() == State.COPYING)
        .collect(Collectors.toSet());
  }

  /** In another topic of the same name, the offsets may mean other records. */
  private Set<String> sameTopics(Point point, Map<String, UUID> present) {
    Map<Boolean, List<String>> bySameness =
        selection.groups().stream()
            .flatMap(group -> point.allGroups().get(group).keySet().stream())
            .map(TopicPartition::topic)
            .distinct()
            .sorted()
            .collect(
                Collectors.partitioningBy(
                    name ->
                        present.containsKey(name)
                            && fits(point, point.topic(name).orElseThrow(), present.get(name))));
    String changed =
        "These topics were deleted, or created again and lack the point's last records, so the point's offsets may not fit: "
            + named(bySameness.get(false))
            + ".";
    String ways =
        " If a topic was restored from another point, name that point with --at. Restoring a deleted topic also restores the offsets in it. Or read the offsets with `gofka backup list LOCATION --at TIME --json`, and set them with `gofka groups reset`.";
    if (bySameness.get(true).isEmpty()) {
      throw new BackupException(Kind.REFUSED, changed + ways);
    }
    if (!bySameness.get(false).isEmpty()) {
      notes.add(changed + " They are left out." + ways);
    }
    return Set.copyOf(bySameness.get(true));
  }

  /**
   * A restored topic has another id. Like a mirror, the plan takes a log for the same if it has the
   * same last batch. In a partition without records, the same start shows that nothing is skipped.
   */
  private boolean fits(Point point, SavedTopic saved, UUID presentId) {
    if (saved.id().equals(presentId)) {
      return true;
    }
    Map<Integer, Long> starts = target.logStartOffsets(saved.name());
    return selection.groups().stream()
        .flatMap(group -> point.allGroups().get(group).keySet().stream())
        .filter(it -> it.topic().equals(saved.name()))
        .map(TopicPartition::partition)
        .distinct()
        .allMatch(
            index -> {
              if (!starts.containsKey(index) || index >= saved.partitions().size()) {
                return false;
              }
              SavedPartition log = saved.partitions().get(index);
              var partition = new TopicIdPartition(presentId, saved.name(), index);
              return log.startOffset() == log.endOffset()
                  ? starts.get(index) == log.endOffset()
                  : log.lastBatch().isPresent()
                      && log.lastBatch().equals(target.batchAt(partition, log.endOffset() - 1));
            });
  }

  private Map<String, Map<TopicPartition, GroupView.Offset>> groups(
      Map<String, Map<TopicPartition, GroupView.Offset>> saved, Set<String> topics) {
    Map<String, Map<TopicPartition, GroupView.Offset>> groups = new TreeMap<>();
    for (var group : saved.entrySet()) {
      var offsets = new TreeMap<>(group.getValue());
      offsets.keySet().removeIf(partition -> !topics.contains(partition.topic()));
      if (selection.hasGroups()
          && !offsets.isEmpty()
          && (selection.groups().isEmpty() || selection.groups().contains(group.getKey()))) {
        groups.put(group.getKey(), offsets);
      }
    }
    return groups;
  }

  /** Takes out the groups about which the cluster refuses to tell. */
  private void requireNoMembers(
      List<Map<String, Map<TopicPartition, GroupView.Offset>>> groupsOfEachType) {
    List<String> active = new ArrayList<>();
    for (var groups : groupsOfEachType) {
      for (String group : List.copyOf(groups.keySet())) {
        try {
          if (target.hasMembers(group)) {
            active.add(group);
          }
        } catch (RestoreTarget.Refusal refusal) {
          groups.remove(group);
          skipped.add(refusal.about("Group", group));
        }
      }
    }
    if (!active.isEmpty()) {
      throw new BackupException(
          Kind.REFUSED,
          "These groups have members: "
              + named(active)
              + ". Stop their consumers"
              + (selection.groups().isEmpty() ? ", or add --no-groups." : "."));
    }
  }

  private void warnOfFewerReplicas(List<RestorePlan.Topic> topics) {
    int brokers = target.brokerCount();
    List<String> reduced =
        topics.stream()
            .filter(it -> it.saved().replicas() > brokers)
            .map(RestorePlan.Topic::name)
            .toList();
    if (!reduced.isEmpty()) {
      notes.add(
          "The cluster has only %s, so these topics get fewer replicas than they had: %s."
              .formatted(Counts.of(brokers, "broker"), named(reduced)));
    }
  }

  private void warn(Point point, List<RestorePlan.Topic> topics) {
    notes.addAll(point.warnings());
    for (RestorePlan.Topic topic : topics) {
      Map<String, String> changed = topic.retention().changed();
      if (topic.retention().equals(RestoredRetention.UNLIMITED)) {
        notes.add(
            "'%s' gets retention.ms=-1 and retention.bytes=-1, so that the copy's records don't expire."
                .formatted(topic.name()));
      } else if (!changed.isEmpty()) {
        notes.add(
            "'%s' gets retention.ms=%s instead of %s, because its records have aged. Set it back when you no longer need them."
                .formatted(
                    topic.name(),
                    changed.get("retention.ms"),
                    topic.saved().settings().effective().get("retention.ms")));
      }
    }
    warnOfExpiry(topics);
    boolean restoresSchemas = topics.stream().anyMatch(it -> it.name().equals(TopicImage.SCHEMAS));
    if (!topics.isEmpty()
        && !restoresSchemas
        && point.topic(TopicImage.SCHEMAS).isPresent()
        && !point.clusterId().equals(target.clusterId())) {
      notes.add(
          "_schemas is not restored. The schema ids in the records may mean other schemas in this cluster.");
    }
    if (!topics.isEmpty() && selection.newName().isEmpty()) {
      boolean isWhole =
          topics.size() == point.topics().size()
              && skipped.isEmpty()
              && selection.hasGroups()
              && selection.groups().isEmpty();
      Set<String> names = topics.stream().map(RestorePlan.Topic::name).collect(Collectors.toSet());
      notes.addAll(MomentNotes.guarantee(point, names, isWhole));
      notes.add(
          "New records will reuse the offsets after the point. Restart the topics' clients afterwards, and set back offsets that programs store themselves.");
    }
  }

  private void warnOfExpiry(List<RestorePlan.Topic> topics) {
    ToLongFunction<RestorePlan.Topic> inMs = it -> it.retention().firstDeletionInMs().orElseThrow();
    List<RestorePlan.Topic> expiring =
        topics.stream()
            .filter(it -> it.retention().firstDeletionInMs().isPresent())
            .sorted(Comparator.comparingLong(inMs))
            .toList();
    if (expiring.isEmpty()) {
      return;
    }
    RestorePlan.Topic first = expiring.get(0);
    long wholeMinutesMs = inMs.applyAsLong(first) / MINUTE_MS * MINUTE_MS;
    List<String> soon =
        expiring.stream()
            .skip(1)
            .filter(it -> inMs.applyAsLong(it) < DAY_MS)
            .map(RestorePlan.Topic::name)
            .toList();
    notes.add(
        "Retention may delete the first restored records of '%s' %s.%s To keep a topic's records, restore a copy with --topic and --as, or run after the restore: %s"
            .formatted(
                first.name(),
                wholeMinutesMs == 0
                    ? "at once"
                    : "in " + SettingValues.inWords("retention.ms", "" + wholeMinutesMs),
                soon.isEmpty()
                    ? ""
                    : " Within a day, records may also expire in " + named(soon) + ".",
                ShellCommand.of(
                        "gofka configs set topic %s retention.ms=-1 retention.bytes=-1",
                        first.name())
                    .inQuotes()));
  }

  private static String named(List<String> names) {
    return Words.plainList(names, MAX_NAMED);
  }
}
