package io.gofka.backup.run;

import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.TopicPartition;
import io.gofka.metadata.image.TopicImage;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.TopicRoles;
import io.gofka.tools.admin.TopicListing;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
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
 */
final class Cut {
  private static final long MAX_TRANSACTION_WAIT_MS = 30_000;
  private static final long TRANSACTION_POLL_MS = 50;
  private static final long COPY_EVERY_MS = 1_000;

  private enum Step {
    POSITIONS,
    /** A changelog of {@code suppress} that is ahead of its output loses a result. */
    CHANGELOGS,
    RECORDS,
    /** Last, so that the point has the schemas of all its records. */
    SCHEMAS
  }

  private final BackupSource source;
  private final TopicCopies topics;
  private final Runnable pass;
  private final Consumer<String> onWarning;
  private final Set<String> positionTopics;
  private Optional<GroupOffsets> groups = Optional.empty();
  private String obstacle = "";
  private boolean isObstacleLasting;

  /**
   * @param pass copies the new records during a long wait, before the cluster deletes or compacts
   *     them
   */
  Cut(BackupSource source, TopicCopies topics, Runnable pass, Consumer<String> onWarning) {
    this.source = source;
    this.topics = topics;
    this.pass = pass;
    this.onWarning = onWarning;
    this.positionTopics = topics.positionTopics();
  }

  /** Returns false if a hold has failed. The ends then mean nothing. */
  boolean take(Holds holds) {
    List<TopicListing> listings = new ArrayList<>(source.topicsOfEachBroker());
    topics.partitions().forEach(PartitionCopy::fixStart);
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
      hasAllEnds = fixEnds(!isHeld);
    } finally {
      hasLasted = !isHeld || holds.release();
    }
    if (!hasLasted) {
      return false;
    }
    listings.addAll(source.topicsOfEachBroker());
    if (hasAllEnds) {
      groups =
          Optional.of(new GroupOffsets(committing, sharing, GroupOffsets.topicIdsIn(listings)));
    }
    check(listings);
    return true;
  }

  private boolean fixEnds(boolean waits) {
    Map<Step, List<PartitionCopy>> steps = new EnumMap<>(Step.class);
    for (TopicCopy topic : topics.working()) {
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
        isObstacleLasting = true;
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
    if (TopicRoles.isChangelog(topic.name())) {
      return Step.CHANGELOGS;
    }
    return topic.name().equals(TopicImage.SCHEMAS) ? Step.SCHEMAS : Step.RECORDS;
  }

  /** The high watermarks when each transaction that began before these offsets has its marker. */
  private Listing<Map<TopicPartition, Long>> afterTransactions(
      Map<TopicPartition, Long> first, long deadlineMs) {
    SortedMap<TopicPartition, Long> open = new TreeMap<>(first);
    long nextPassMs = source.nowMs() + COPY_EVERY_MS;
    long endMs = Math.max(deadlineMs, nextPassMs); // An earlier step may have used up the time.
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
      if (source.nowMs() >= nextPassMs) {
        pass.run();
        nextPassMs = source.nowMs() + COPY_EVERY_MS;
      } else {
        var unused = source.await(() -> source.pause(TRANSACTION_POLL_MS));
      }
    }
    open.forEach(
        (name, offset) -> {
          onWarning.accept(
              "A transaction in %s, from offset %s, was still open after 30 s. A restore may abort it."
                  .formatted(name, offset));
          obstacle = "A transaction stayed open, and may be committed in another partition.";
          isObstacleLasting = true;
        });
    return source.highWatermarks(List.copyOf(first.keySet()));
  }

  /** A leader that hasn't heard of its successor tells an old end. */
  private void check(List<TopicListing> listings) {
    if (!listings.stream().allMatch(topics::areAsIn)) {
      obstacle = "Topics were created, deleted or got more partitions while their ends were read.";
      isObstacleLasting = false;
    } else if (obstacle.isEmpty()) {
      topics.working().stream()
          .map(TopicCopy::name)
          .filter(
              name -> listings.stream().map(it -> leaderEpochs(it, name)).distinct().count() > 1)
          .findFirst()
          .ifPresent(
              name -> obstacle = "Topic '" + name + "' got a new leader while its end was read.");
    }
  }

  private static List<Integer> leaderEpochs(TopicListing listing, String topic) {
    return listing.topics().get(topic).partitions().stream()
        .map(PartitionLayout::leaderEpoch)
        .toList();
  }

  /** Empty unless all ends are fixed. */
  Optional<GroupOffsets> groups() {
    return groups;
  }

  /** Why the copies aren't one moment; empty if they are, as far as they are copied. */
  String obstacle() {
    Stream<String> newPositions =
        topics.positionTopics().stream()
            .filter(name -> !positionTopics.contains(name))
            .map(name -> "Topic '" + name + "' got its first positions too late in the round.");
    Stream<String> disturbances =
        topics.working().stream()
            .flatMap(topic -> topic.partitions().stream())
            .map(PartitionCopy::disturbance);
    return Stream.of(Stream.of(obstacle), newPositions, disturbances)
        .flatMap(causes -> causes)
        .filter(cause -> !cause.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Whether the obstacle has already cost a long wait. */
  boolean isObstacleLasting() {
    return isObstacleLasting;
  }
}
