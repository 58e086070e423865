package io.gofka.cli.mirror;

import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.TopicRoles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What applications may repeat or skip after a promotion. Each partition is copied separately, so a
 * forced promotion ends the partitions at different moments of the source.
 *
 * @param ends the high watermarks of the partitions that are promoted; -1 where it isn't known
 * @param staying the mirror's topics that are still copied afterwards
 * @param groups the offsets of the groups that the mirror copies
 * @param shareGroups the same for start offsets
 */
record PromotionRisks(
    Map<TopicPartition, Long> ends,
    Set<String> staying,
    Map<String, Map<TopicPartition, Long>> groups,
    Map<String, Map<TopicPartition, Long>> shareGroups) {

  /** The most serious kind comes first. */
  enum Kind {
    /** A part of this cluster couldn't be read, so risks may be missing. */
    UNKNOWN,
    POSITIONS,
    APPLICATION,
    TRANSACTIONS,
    SPLIT_APPLICATION,
    NO_START_OFFSET,
    GROUP,
    SHARE_GROUP,
    /** Only the source knows whether it has share groups that weren't copied. */
    UNCOPIED_SHARE_GROUPS
  }

  /**
   * @param group empty if the risk concerns no single group
   */
  record Risk(Kind kind, String group, List<String> topics, String message) {
    /**
     * @param format gets the group and the topics
     */
    static Risk of(Kind kind, String group, Collection<String> topics, String format) {
      String message = format.formatted(group, PromotionWarnings.names(topics));
      return new Risk(kind, group, topics.stream().sorted().toList(), message);
    }
  }

  /** All records are here, and the source was quiet. */
  List<Risk> ofPlanned() {
    List<Risk> risks = new ArrayList<>(splitApplications());
    risks.addAll(ofShareGroups(false));
    return risks;
  }

  /**
   * @param positions the promoted topics in which programs keep their positions
   * @param transactional the promoted topics to which transactions have written
   * @param completeAt all records that the source had at this time are here
   */
  List<Risk> ofForced(
      Set<String> positions, Set<String> transactional, Optional<Instant> completeAt) {
    List<Risk> risks = new ArrayList<>();
    if (!positions.isEmpty()) {
      String format =
          "The positions in %2$s may be ahead of the copied records, so connectors may skip records."
              + " Set their offsets back before they start"
              + completeAt.map(time -> ": all records up to " + time + " are here.").orElse(".");
      risks.add(Risk.of(Kind.POSITIONS, "", positions, format));
    }
    Set<String> applications = new TreeSet<>();
    for (String topic : promoted()) {
      applications.addAll(applicationsOf(topic));
    }
    for (String name : applications) {
      Set<String> topics = promotedOf(groups.get(name));
      promoted().stream().filter(it -> applicationsOf(it).contains(name)).forEach(topics::add);
      String format =
          "Streams application %s may count records twice or lose results, also with exactly-once:"
              + " its offsets, its output and its topics (%s) were copied separately. Delete its"
              + " state folders. For exact results, reset it and process its input again.";
      risks.add(Risk.of(Kind.APPLICATION, name, topics, format));
    }
    if (!transactional.isEmpty()) {
      String format =
          "A transaction in %2$s may be committed in one partition, and aborted or missing in another.";
      risks.add(Risk.of(Kind.TRANSACTIONS, "", transactional, format));
    }
    risks.addAll(splitApplications());
    for (var group : new TreeMap<>(groups).entrySet()) {
      Set<String> topics = promotedOf(group.getValue());
      if (!topics.isEmpty() && !applications.contains(group.getKey())) {
        String format =
            "Group %s may read records of %s again. If it writes to mirrored topics, its last"
                + " results may be missing there.";
        risks.add(Risk.of(Kind.GROUP, group.getKey(), topics, format));
      }
    }
    risks.addAll(ofShareGroups(true));
    String uncopied =
        "With Kafka's clients, a share group without start offsets here begins at the end of a"
            + " topic, unless its share.auto.offset.reset is earliest.";
    risks.add(new Risk(Kind.UNCOPIED_SHARE_GROUPS, "", List.copyOf(promoted()), uncopied));
    return risks;
  }

  /** An application can't run here while it can't write to one of its internal topics. */
  private List<Risk> splitApplications() {
    Map<String, Set<String>> readOnly = new TreeMap<>();
    for (String topic : staying) {
      for (String name : applicationsOf(topic)) {
        readOnly.computeIfAbsent(name, any -> new TreeSet<>()).add(topic);
      }
    }
    Set<String> moving = new TreeSet<>();
    promoted().forEach(topic -> moving.addAll(applicationsOf(topic)));
    String format =
        "Streams application %s can't run here yet: it also writes to %s, which this command doesn't promote.";
    return readOnly.entrySet().stream()
        .filter(
            it -> moving.contains(it.getKey()) || !promotedOf(groups.get(it.getKey())).isEmpty())
        .map(it -> Risk.of(Kind.SPLIT_APPLICATION, it.getKey(), it.getValue(), format))
        .toList();
  }

  /**
   * Without force, a group that has finished all records repeats nothing. A group without any start
   * offset in the promoted topics may read each of them.
   */
  private List<Risk> ofShareGroups(boolean isForced) {
    List<Risk> skips = new ArrayList<>();
    List<Risk> repeats = new ArrayList<>();
    for (var group : new TreeMap<>(shareGroups).entrySet()) {
      Map<TopicPartition, Long> starts = group.getValue();
      Set<String> read = promotedOf(starts);
      Set<String> unfinished = new TreeSet<>();
      List<TopicPartition> unstarted = new ArrayList<>();
      ends.forEach(
          (partition, end) -> {
            if (!starts.containsKey(partition)) {
              if (end != 0 && read.isEmpty()) {
                unstarted.add(partition);
              } else if (end != 0 && read.contains(partition.topic())) {
                unfinished.add(partition.topic()); // It starts at the first record.
              }
            } else if (end < 0 || starts.get(partition) < end) {
              unfinished.add(partition.topic());
            }
          });
      if (isForced && !unstarted.isEmpty()) {
        String format =
            "Share group %s has no start offset in "
                + Counts.of(unstarted.size(), "partition")
                + " of %s. If Kafka's clients read there, it skips the records, unless its share.auto.offset.reset is earliest.";
        skips.add(Risk.of(Kind.NO_START_OFFSET, group.getKey(), topicsOf(unstarted), format));
      }
      if (!unfinished.isEmpty()) {
        String format =
            "Share group %s gets all records of %s from its start offsets on, also those that it has finished.";
        repeats.add(Risk.of(Kind.SHARE_GROUP, group.getKey(), unfinished, format));
      }
    }
    skips.addAll(repeats);
    return skips;
  }

  private Set<String> applicationsOf(String topic) {
    return TopicRoles.applications(groups.keySet(), List.of(topic));
  }

  private SortedSet<String> promoted() {
    return topicsOf(ends.keySet());
  }

  private SortedSet<String> promotedOf(Map<TopicPartition, Long> offsets) {
    return topicsOf(offsets.keySet().stream().filter(ends::containsKey).toList());
  }

  private static SortedSet<String> topicsOf(Collection<TopicPartition> partitions) {
    SortedSet<String> topics = new TreeSet<>();
    partitions.forEach(partition -> topics.add(partition.topic()));
    return topics;
  }
}
