package io.gofka.mirror.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.Gofka;
import io.gofka.client.admin.GroupWithOffsets;
import io.gofka.client.value.StoredRecord;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.verify.MissingRecords.Rules;
import io.gofka.mirror.verify.Verification.Side;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.gofka.tools.admin.Tools;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Brings to promoted topics what only their source has: the {@link MissingRecords}, and the offsets
 * of groups that have none here. It writes nothing to the source, and may be repeated after any
 * failure. For one thread, which it blocks.
 */
public final class Recovery implements AutoCloseable {
  /** Says why, and what to do. */
  public static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Stopped(String sentences) {
      super(sentences);
    }
  }

  /** Records to send, by their offsets at the source. Not every offset in between is missing. */
  public record Gap(TopicPartition partition, long firstOffset, long lastOffset, long records) {}

  /**
   * A topic that both clusters have.
   *
   * @param id here
   * @param completeAtMs monotonic: the copy had all of the source's tombstones then, and wasn't
   *     promoted yet; empty if no such time is known
   */
  public record Promoted(UUID id, OptionalLong completeAtMs) {}

  /** What to do where the logs don't tell what is right. */
  public enum Action {
    REFUSE,
    /** Follows the source. */
    APPEND,
    /** Leaves the records out. */
    SKIP
  }

  /**
   * @param tombstones how many unsure keys the source has had, and lacks now
   * @param notes sentences on the records that are left out, or may be outdated
   */
  public record Plan(
      List<Gap> gaps,
      Map<TopicPartition, Long> tombstones,
      Map<String, Map<TopicPartition, Long>> groups,
      List<String> notes) {
    public boolean isEmpty() {
      return gaps.isEmpty() && tombstones.isEmpty() && groups.isEmpty();
    }
  }

  /** What {@link #carryOut} has done. */
  public record Done(long records, int groups) {}

  /** About 25 MB. */
  private static final int MAX_KEYS = 200_000;

  private static final int MAX_LISTED_KEYS = 10_000;
  private static final int MAX_KEYS_IN_REFUSAL = 5;
  private static final int MAX_SHOWN_KEY_BYTES = 100;
  private static final long PAUSE_MS = 50;

  private final Gofka sourceClient;
  private final Gofka hereClient;
  private final ClusterSide source;
  private final ClusterSide here;
  private final long maxWaitMs;
  private final RecoveryWriter writer;
  private final Map<String, Promoted> topics = new TreeMap<>();
  private final Set<String> compacted = new TreeSet<>();
  private final Map<TopicPartition, MissingRecords> found = new TreeMap<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * The clients stay the caller's, who closes them after this.
   *
   * @param maxWaitMs for the end of a partition's open transactions
   */
  public Recovery(Gofka source, Gofka here, long maxWaitMs) {
    this.sourceClient = source;
    this.hereClient = here;
    this.source = new ClusterSide(Side.SOURCE, source);
    this.here = new ClusterSide(Side.HERE, here);
    this.maxWaitMs = maxWaitMs;
    this.writer = new RecoveryWriter(here, this.here);
  }

  /**
   * Makes this the only run that can append, until a later run does the same. Call it before {@link
   * #plan}, unless the plan is only shown: records of an earlier run could arrive after the
   * comparison.
   */
  public void fenceEarlierRuns() {
    writer.fenceEarlierRuns();
  }

  /** Reads all records of both sides, and changes nothing. Call it once. */
  public Plan plan(Map<String, Promoted> chosen, Action unsureKeys, Action oldRecords) {
    topics.putAll(chosen);
    return reporting(
        () -> {
          if (topics.containsKey(TopicImage.SCHEMAS)) {
            requireAllSchemas();
          }
          topics.keySet().stream()
              .filter(topic -> !topic.equals(TopicImage.SCHEMAS))
              .forEach(topic -> compare(topic, oldRecords));
          settleUnsureKeys(unsureKeys);
          List<Gap> gaps = new ArrayList<>();
          Map<TopicPartition, Long> tombstones = new TreeMap<>();
          found.forEach(
              (partition, missing) -> {
                LongSummaryStatistics all = missing.offsets();
                if (all.getCount() > 0) {
                  gaps.add(new Gap(partition, all.getMin(), all.getMax(), all.getCount()));
                }
                if (missing.tombstoneCount() > 0) {
                  tombstones.put(partition, missing.tombstoneCount());
                }
              });
          return new Plan(gaps, tombstones, missingOffsets(), List.copyOf(notes));
        });
  }

  /** Both registries may have given the same id to different schemas. */
  private void requireAllSchemas() {
    MissingRecords missing =
        find(
            new TopicPartition(TopicImage.SCHEMAS, 0),
            new Rules(false, false, Long.MIN_VALUE, MAX_KEYS, any -> false));
    long schemas = 0;
    long others = 0;
    for (StoredRecord record : missing.records()) {
      String key = record.key() == null ? "" : new String(record.key(), UTF_8);
      if (key.contains("\"SCHEMA\"") && record.value() != null) {
        schemas++;
      } else if (!key.contains("\"NOOP\"")) {
        others++;
      }
    }
    if (others > 0) {
      notes.add(
          "_schemas: left out %s with settings or deletions, from offset %s on. Repeat these changes in this cluster's registry."
              .formatted(Counts.of(others, "record"), missing.offsets().getMin()));
    }
    if (schemas > 0) {
      throw new Stopped(
          "The source's _schemas has %s that this cluster lacks, from offset %s on. So the missing records may have schema ids that are unknown here, or mean other schemas. Register these schemas here with their ids, and add --exclude _schemas. If an id is taken, also exclude the topics that use it."
              .formatted(Counts.of(schemas, "schema"), missing.offsets().getMin()));
    }
  }

  private void compare(String topic, Action oldRecords) {
    int partitions = source.partitions(topic);
    int partitionsHere = here.partitions(topic);
    if (partitions > partitionsHere) {
      throw new Stopped(
          "%s has %s partitions at the source. Add the others here with `gofka topics add-partitions`."
              .formatted(topic, partitions));
    }
    String policy = here.setting(topic, "cleanup.policy").orElse("");
    boolean compacts = policy.contains("compact");
    if (compacts) {
      compacted.add(topic);
    }
    var rules =
        new Rules(
            compacts,
            policy.contains("delete") || !compacts,
            policy.contains("delete") ? keptFromMs(topic) : Long.MIN_VALUE,
            MAX_KEYS,
            compacts ? outlivesTombstones(topic) : any -> false);
    List<MissingRecords> all = new ArrayList<>();
    long replaced = 0;
    for (int i = 0; i < partitions; i++) {
      var partition = new TopicPartition(topic, i);
      MissingRecords missing = find(partition, rules);
      if (compacts && partitionsHere > partitions && changes(missing) > 0) {
        throw new Stopped(
            "The compacted %s has %s partitions here, and %s at the source, so a key's newer value may be in another partition. Leave the topic out with --exclude, and copy the values that you need with `gofka consume --json` and `gofka produce --json`."
                .formatted(topic, partitionsHere, partitions));
      }
      found.put(partition, missing);
      all.add(missing);
      replaced += missing.replaced();
    }
    if (replaced > 0) {
      notes.add(
          "%s: left out %s with a newer value here.".formatted(topic, Counts.of(replaced, "key")));
    }
    settleOldRecords(topic, all, oldRecords);
  }

  private long keptFromMs(String topic) {
    long retentionMs = Long.parseLong(here.setting(topic, "retention.ms").orElse("-1"));
    return retentionMs < 0 ? Long.MIN_VALUE : Clock.SYSTEM.timestampMs() - retentionMs;
  }

  private void settleOldRecords(String topic, List<MissingRecords> partitions, Action choice) {
    long old = partitions.stream().mapToLong(MissingRecords::oldCount).sum();
    long maybeRecovered = partitions.stream().mapToLong(MissingRecords::maybeRecoveredCount).sum();
    List<String> refusals = new ArrayList<>();
    if (old > 0) {
      String records =
          Counts.of(old, "record") + " that retention has passed here, whether copied or not";
      notes.add(
          "%s: %s %s.".formatted(topic, choice == Action.SKIP ? "left out" : "appending", records));
      refusals.add(
          "The source's %s has %s. `--old-records skip` leaves these records out. To keep them, raise retention.ms here, and add `--old-records append`."
              .formatted(topic, records));
    }
    if (maybeRecovered > 0) {
      String doubt =
          "%s: an earlier run may have appended %s, which this cluster may have deleted since."
              .formatted(topic, Counts.of(maybeRecovered, "missing record"));
      notes.add(doubt);
      refusals.add(
          doubt
              + " If so, leave the topic out with --exclude. Each `--old-records` action but refuse appends these records.");
    }
    if (choice == Action.REFUSE && !refusals.isEmpty()) {
      throw new Stopped(String.join(" ", refusals));
    }
    if (choice == Action.SKIP) {
      partitions.forEach(MissingRecords::skipOld);
    }
  }

  private static long changes(MissingRecords missing) {
    return missing.offsets().getCount() + missing.tombstoneCount();
  }

  /** The records' timestamps can't tell that, because producers choose them. */
  private Predicate<Side> outlivesTombstones(String topic) {
    OptionalLong completeAtMs = topics.get(topic).completeAtMs;
    long atSourceMs = deleteRetentionMs(source, topic);
    long hereMs = deleteRetentionMs(here, topic);
    return side ->
        completeAtMs.isEmpty()
            || Clock.SYSTEM.nowMs() - completeAtMs.getAsLong()
                >= (side == Side.SOURCE ? atSourceMs : hereMs);
  }

  private static long deleteRetentionMs(ClusterSide side, String topic) {
    return Long.parseLong(side.setting(topic, "delete.retention.ms").orElse("0"));
  }

  private void settleUnsureKeys(Action choice) {
    long count = found.values().stream().mapToLong(MissingRecords::unsureCount).sum();
    if (count == 0) {
      return;
    }
    String keys = Counts.of(count, "key");
    if (choice == Action.REFUSE) {
      throw new Stopped(
          "The logs don't tell the last value of %s, because compaction has removed records or tombstones: %s%s. `--unsure-keys skip` lists these keys, and leaves them as they are here. `--unsure-keys append` follows the source, also with tombstones; before that, write the right value or a tombstone here for each key that must not follow the source."
              .formatted(
                  keys,
                  String.join("; ", unsureKeys(MAX_KEYS_IN_REFUSAL)),
                  count > MAX_KEYS_IN_REFUSAL ? "; and more" : ""));
    }
    if (choice == Action.SKIP) {
      found.values().forEach(MissingRecords::skipUnsure);
    }
    notes.add(
        "%s %s whose last value the logs don't tell%s:"
            .formatted(
                choice == Action.SKIP ? "Skipping" : "Accepting",
                keys,
                count > MAX_LISTED_KEYS ? "; the first " + Counts.text(MAX_LISTED_KEYS) : ""));
    unsureKeys(MAX_LISTED_KEYS).forEach(key -> notes.add("  " + key));
  }

  private List<String> unsureKeys(int limit) {
    List<String> keys = new ArrayList<>();
    for (MissingRecords missing : found.values()) {
      for (Side side : List.of(Side.SOURCE, Side.HERE)) {
        for (StoredRecord record : missing.unsure(side)) {
          byte[] key = record.key() == null ? new byte[0] : record.key();
          keys.add(
              "\"%s\" in %s-%s, offset %s %s"
                  .formatted(
                      new String(key, 0, Math.min(key.length, MAX_SHOWN_KEY_BYTES), UTF_8),
                      record.topic(),
                      record.partition(),
                      record.offset(),
                      place(missing, side, record.offset())));
          if (keys.size() == limit) {
            return keys;
          }
        }
      }
    }
    return keys;
  }

  private static String place(MissingRecords missing, Side side, long offset) {
    if (side == Side.SOURCE) {
      return "at the source";
    }
    return missing.getsTombstone(offset) ? "here, deleted or lost at the source" : "here";
  }

  private MissingRecords find(TopicPartition partition, Rules rules) {
    return new MissingRecords(
        log(source, partition, "at the source"), log(here, partition, "here"), rules);
  }

  /** An open transaction would hide the records behind it, also those of an earlier recovery. */
  private CommittedLog log(ClusterSide side, TopicPartition partition, String where) {
    long highWatermark = side.end(partition, false);
    long deadlineMs = Clock.SYSTEM.nowMs() + maxWaitMs;
    while (side.end(partition, true) < highWatermark) {
      if (Clock.SYSTEM.nowMs() >= deadlineMs) {
        throw new Stopped(
            "%s has an open transaction %s. Wait for its end, or see `gofka transactions` there."
                .formatted(partition, where));
      }
      side.pause(PAUSE_MS);
    }
    long end = side.end(partition, true); // With the markers that this has waited for.
    return new CommittedLog(side.start(partition), end, from -> side.entries(partition, from, end));
  }

  private Map<String, Map<TopicPartition, Long>> missingOffsets() {
    Map<String, GroupWithOffsets> own = groups(hereClient);
    Map<String, Map<TopicPartition, Long>> groups = new TreeMap<>();
    groups(sourceClient)
        .forEach(
            (name, there) -> {
              GroupWithOffsets known = own.get(name);
              if (known != null && !known.group().members().isEmpty()) {
                return;
              }
              there
                  .offsets()
                  .forEach(
                      (partition, offset) -> {
                        if (found.containsKey(partition)
                            && (known == null || !known.offsets().containsKey(partition))) {
                          groups
                              .computeIfAbsent(name, any -> new TreeMap<>())
                              .put(partition, Math.min(offset, found.get(partition).commonEnd()));
                        }
                      });
            });
    return groups;
  }

  private Map<String, GroupWithOffsets> groups(Gofka cluster) {
    Set<String> refused = new TreeSet<>();
    Map<String, GroupWithOffsets> all = new HashMap<>();
    Tools.of(cluster)
        .groups()
        .listWithOffsets(any -> true, false, (name, why) -> refused.add(name), (id, why) -> false)
        .await()
        .indefinitely()
        .forEach(it -> all.put(it.group().name(), it));
    if (!refused.isEmpty()) {
      throw new Stopped(
          "Group %s can't be read. Give your user Describe on the groups of both clusters."
              .formatted(refused.iterator().next()));
    }
    return all;
  }

  /** Appends the records, and commits the offsets. */
  public Done carryOut(Plan plan) {
    return reporting(
        () -> {
          long records = found.keySet().stream().mapToLong(this::append).sum();
          // A group may have begun to consume since the plan was made.
          Map<String, Map<TopicPartition, Long>> groups = missingOffsets();
          groups.keySet().retainAll(plan.groups.keySet());
          groups.forEach(this::commit);
          found.keySet().forEach(this::requireUnchangedSource);
          return new Done(records, groups.size());
        });
  }

  private long append(TopicPartition partition) {
    MissingRecords missing = found.get(partition);
    if (missing.tombstoneCount() > 0) {
      requireUnchangedSource(partition); // A key also vanishes if its new value is beyond the end.
    }
    Iterator<StoredRecord> records =
        new Flattened<>(
            List.of(missing.tombstones(), missing.records()).iterator(), Iterable::iterator);
    long appended =
        compacted.contains(partition.topic())
            ? writer.appendAt(partition, missing.end(Side.HERE), records)
            : writer.append(records);
    if (appended != changes(missing)) {
      throw new Stopped(
          "%s was compacted after the comparison. Run the command again.".formatted(partition));
    }
    return appended;
  }

  private void requireUnchangedSource(TopicPartition partition) {
    if (source.end(partition, false) > found.get(partition).end(Side.SOURCE)) {
      throw new Stopped(
          "%s has new records at the source. Stop its producers there, and run the command again."
              .formatted(partition));
    }
  }

  private void commit(String group, Map<TopicPartition, Long> offsets) {
    Map<String, OffsetCommitRequestTopic> byName = new TreeMap<>();
    offsets.forEach(
        (at, offset) ->
            byName
                .computeIfAbsent(
                    at.topic(),
                    name -> new OffsetCommitRequestTopic().topicId(topics.get(name).id).name(name))
                .partitions()
                .add(
                    new OffsetCommitRequestPartition()
                        .partitionIndex(at.partition())
                        .committedOffset(offset)));
    var request = new OffsetCommitRequest().groupId(group).topics(List.copyOf(byName.values()));
    Tools.of(hereClient).groups().commitOffsets(request).await().indefinitely();
  }

  private static <T> T reporting(Supplier<T> task) {
    try {
      return task.get();
    } catch (ClusterSide.Failure failure) {
      throw failure.side == Side.HERE
          ? failure.reason
          : new Stopped("The source can't be read: %s".formatted(failure.reason.getMessage()));
    }
  }

  @Override
  public void close() {
    try {
      source.close();
    } finally {
      here.close();
    }
  }
}
