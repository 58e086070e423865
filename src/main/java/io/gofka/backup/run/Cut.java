package io.gofka.backup.run;

import io.gofka.client.connection.TopicLayout;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.TopicRoles;
import io.gofka.tools.admin.TopicListing;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One try to fix the ends of all partitions, so that the point is one moment.
 *
 * <p>A position is read before the records that it stands for, and each step ends before the next
 * begins: first the offsets of groups, then the ends of topics in the order of {@link Step}. Plain
 * commits go on during a hold, so the order matters there too.
 *
 * <p>Ends are high watermarks, because a committed transaction may lie behind an open transaction.
 * Under a hold, each transaction is whole or open. Without a hold, a position's marker may arrive
 * before the markers of its records, so each step first waits for the open transactions.
 *
 * <p>Streams purges its repartition topics after a commit, and the cut's offsets still need these
 * records. So the cut copies these topics at once, if possible before commits go on.
 */
final class Cut {
  private static final long MAX_TRANSACTION_WAIT_MS = 30_000;
  private static final long TRANSACTION_POLL_MS = 50;
  private static final long COPY_ALL_EVERY_MS = 1_000;
  private static final long MAX_COPY_IN_HOLD_MS = 100;

  private enum Step {
    POSITIONS,
    /** A changelog of {@code suppress} that is ahead of its output loses a result. */
    CHANGELOGS,
    RECORDS
  }

  /** How the round copies during a cut. */
  interface Copying {
    /** Copies up to the present ends, or up to the fixed ends. */
    void pass(List<TopicCopy> some);

    /** Copies up to the fixed ends, for at most this time. */
    void copyFor(List<TopicCopy> some, long limitMs);
  }

  private final BackupSource source;
  private final TopicCopies topics;
  private final Copying copying;
  private final Consumer<String> onWarning;
  private final Set<String> positionTopics;

  /** The round copies {@code _schemas} last, so that it has the schemas of all records. */
  private final List<TopicCopy> cutTopics;

  private final List<TopicCopy> purged;
  private Optional<GroupOffsets> groups = Optional.empty();
  private String obstacle = "";
  private boolean hasWaitedInVain;

  Cut(BackupSource source, TopicCopies topics, Copying copying, Consumer<String> onWarning) {
    this.source = source;
    this.topics = topics;
    this.copying = copying;
    this.onWarning = onWarning;
    this.positionTopics = topics.positionTopics();
    this.cutTopics = topics.working().stream().filter(topic -> !topic.hasSchemas()).toList();
    this.purged =
        cutTopics.stream().filter(it -> TopicRoles.isEmptiedByItsApplication(it.name())).toList();
  }

  /** Returns false if a hold has failed. The ends then mean nothing. */
  boolean take(Holds holds) {
    List<TopicListing> before = source.topicsOfEachBroker();
    cutTopics.forEach(topic -> topic.partitions().forEach(PartitionCopy::fixStart));
    var sharing = source.shareGroups();
    boolean isHeld = holds.begin();
    if (!isHeld && holds.areTried()) {
      return false;
    }
    Listing<Map<String, GroupView>> committing;
    boolean hasAllEnds;
    boolean hasLasted;
    try {
      committing = source.groups();
      allowPurges(committing);
      hasAllEnds = fixEnds(!isHeld);
      copying.copyFor(purged, MAX_COPY_IN_HOLD_MS);
    } finally {
      hasLasted = !isHeld || holds.release();
    }
    if (!hasLasted) {
      return false;
    }
    List<TopicListing> after = source.topicsOfEachBroker();
    List<TopicListing> listings = Stream.concat(before.stream(), after.stream()).toList();
    if (hasAllEnds) {
      groups =
          Optional.of(new GroupOffsets(committing, sharing, GroupOffsets.topicIdsIn(listings)));
    }
    if (obstacle.isEmpty()) {
      obstacle =
          after.stream().map(topics::shapesIn).distinct().count() > 1
              ? "The brokers disagreed on the list of topics."
              : changeIn(listings);
    }
    return true;
  }

  /** No program needs the records of a repartition topic that all its groups have processed. */
  private void allowPurges(Listing<Map<String, GroupView>> committing) {
    Map<TopicPartition, Long> lowest = new HashMap<>();
    for (GroupView group : committing.value().orElse(Map.of()).values()) {
      group.offsets().forEach((at, offset) -> lowest.merge(at, offset.offset(), Math::min));
    }
    for (TopicCopy topic : purged) {
      topic.partitions().forEach(it -> it.allowStartUpTo(lowest.getOrDefault(it.name(), 0L)));
    }
  }

  private boolean fixEnds(boolean waits) {
    Map<Step, List<PartitionCopy>> steps = new EnumMap<>(Step.class);
    for (TopicCopy topic : cutTopics) {
      steps.computeIfAbsent(stepOf(topic), any -> new ArrayList<>()).addAll(topic.partitions());
    }
    long deadlineMs = source.nowMs() + MAX_TRANSACTION_WAIT_MS;
    for (List<PartitionCopy> partitions : steps.values()) {
      List<TopicPartition> names = partitions.stream().map(PartitionCopy::name).toList();
      var ends = source.highWatermarks(names);
      if (waits && ends.value().isPresent()) {
        ends = afterTransactions(ends.value().get(), deadlineMs);
      }
      if (ends.value().isEmpty()) {
        obstacle = "The ends of the partitions can't be read: " + ends.failure() + ".";
        return false;
      }
      Map<TopicPartition, Long> found = ends.value().get();
      partitions.forEach(partition -> partition.fixEnd(found.get(partition.name())));
    }
    return true;
  }

  private Step stepOf(TopicCopy topic) {
    if (positionTopics.contains(topic.name())) {
      return Step.POSITIONS;
    }
    return TopicRoles.isChangelog(topic.name()) ? Step.CHANGELOGS : Step.RECORDS;
  }

  /**
   * The high watermarks when each transaction that began before these offsets has its marker. The
   * copy goes on meanwhile, before the cluster deletes or compacts the new records.
   */
  private Listing<Map<TopicPartition, Long>> afterTransactions(
      Map<TopicPartition, Long> first, long deadlineMs) {
    SortedMap<TopicPartition, Long> open = new TreeMap<>(first);
    long copiesAllAtMs = source.nowMs() + COPY_ALL_EVERY_MS;
    long endMs = Math.max(deadlineMs, copiesAllAtMs); // An earlier step may have used up the time.
    while (true) {
      var stable = source.lastStableOffsets(List.copyOf(open.keySet()));
      if (stable.value().isEmpty()) {
        return stable;
      }
      open.putAll(stable.value().get());
      open.entrySet().removeIf(it -> it.getValue() >= first.get(it.getKey()));
      if (open.isEmpty() || source.nowMs() >= endMs) {
        break;
      }
      if (source.nowMs() >= copiesAllAtMs) {
        copying.pass(cutTopics);
        copiesAllAtMs = source.nowMs() + COPY_ALL_EVERY_MS;
      } else {
        copying.pass(purged);
        var _ = source.await(() -> source.pause(TRANSACTION_POLL_MS));
      }
    }
    open.forEach(
        (name, offset) -> {
          onWarning.accept(
              "A transaction in %s, from offset %s, was still open when the round had waited for 30 s. A restore may abort it."
                  .formatted(name, offset));
          obstacle = "A transaction stayed open, and may be committed in another partition.";
          hasWaitedInVain = true;
        });
    return source.highWatermarks(List.copyOf(first.keySet()));
  }

  /**
   * An end or a group's offset may be outdated if it came from a leader that had been replaced, or
   * from an earlier topic of the same name. Some broker's listing then shows the change.
   */
  private String changeIn(List<TopicListing> listings) {
    Set<String> names = new TreeSet<>(Set.of(TopicImage.CONSUMER_OFFSETS));
    cutTopics.forEach(topic -> names.add(topic.name()));
    for (String name : names) {
      List<TopicLayout> layouts =
          listings.stream().map(it -> it.topics().get(name)).filter(Objects::nonNull).toList();
      if (layouts.stream().anyMatch(it -> !haveSameLeaders(it, layouts.get(0)))) {
        return "Topic '" + name + "' got a new leader while the ends were read.";
      }
    }
    return "";
  }

  private static boolean haveSameLeaders(TopicLayout one, TopicLayout other) {
    return one.id().equals(other.id())
        && IntStream.range(0, Math.min(one.partitions().size(), other.partitions().size()))
            .allMatch(
                i ->
                    one.partitions().get(i).leaderEpoch()
                        == other.partitions().get(i).leaderEpoch());
  }

  /** Empty unless all ends are fixed. */
  Optional<GroupOffsets> groups() {
    return groups;
  }

  /** Why the copies aren't one moment; empty if they are, as far as they are copied. */
  String obstacle() {
    Set<String> positionsNow = topics.positionTopics();
    Stream<String> ofPartitions =
        topics.working().stream()
            .filter(topic -> !topic.hasSchemas())
            .flatMap(
                topic ->
                    topic.partitions().stream()
                        .map(it -> obstacleIn(it, positionsNow.contains(topic.name()))));
    Set<TopicCopy> present = Set.copyOf(topics.all());
    Stream<String> deletions =
        cutTopics.stream()
            .filter(topic -> !present.contains(topic))
            .map(topic -> "Topic '" + topic.name() + "' was deleted right after its end was read.");
    return Stream.of(Stream.of(obstacle), deletions, ofPartitions)
        .flatMap(causes -> causes)
        .filter(cause -> !cause.isEmpty())
        .findFirst()
        .orElse("");
  }

  /**
   * A partition that is younger than the cut may end later, if it has all its records, and only
   * plain records.
   */
  private String obstacleIn(PartitionCopy partition, boolean holdsPositions) {
    String topic = partition.name().topic();
    if (!partition.disturbance().isEmpty()) {
      return partition.disturbance();
    }
    if (partition.hasFixedEnd()) {
      return holdsPositions && !positionTopics.contains(topic)
          ? "The round found out only after reading the ends that topic '%s' holds positions."
              .formatted(topic)
          : "";
    }
    boolean mayBeAhead =
        partition.hasTransactions() || holdsPositions || TopicRoles.isChangelog(topic);
    return (mayBeAhead && partition.copiedBytes() > 0) || partition.saved().startOffset() > 0
        ? partition.name() + " was created while the ends were read."
        : "";
  }

  /** Whether another try would probably wait as long. */
  boolean hasWaitedInVain() {
    return hasWaitedInVain;
  }
}
