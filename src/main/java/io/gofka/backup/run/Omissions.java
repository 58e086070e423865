package io.gofka.backup.run;

import io.gofka.backup.format.LeftOut;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.common.Words;
import io.gofka.mirror.plan.MirrorSelection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Carries from point to point which topics and groups only earlier points have. */
final class Omissions {
  private Omissions() {}

  /**
   * @param name of the point before the new point
   * @param names of all points; what only expired points had is forgotten
   */
  static LeftOut after(
      PointName name, Point point, MirrorSelection selection, Set<PointName> names) {
    Set<Long> times = names.stream().map(PointName::timestampMs).collect(Collectors.toSet());
    SortedMap<String, Long> topics = new TreeMap<>(point.leftOut().topics());
    SortedMap<String, Long> groups = new TreeMap<>(point.leftOut().groups());
    point.topics().forEach(topic -> topics.put(topic.name(), name.timestampMs()));
    point.allGroups().keySet().forEach(group -> groups.put(group, name.timestampMs()));
    topics.keySet().removeIf(selection::hasTopic);
    groups.keySet().removeIf(selection::hasGroup);
    topics.values().retainAll(times);
    groups.values().retainAll(times);
    return new LeftOut(topics, groups);
  }

  /** For the first round that leaves out topics of the point before. */
  static Optional<String> warning(Point point, MirrorSelection selection) {
    List<String> dropped =
        point.topics().stream()
            .map(SavedTopic::name)
            .filter(it -> !selection.hasTopic(it))
            .toList();
    return dropped.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Unlike the round before, this round leaves out %s. Their records leave the backup when the earlier points expire."
                .formatted(Words.named("topic", dropped)));
  }
}
