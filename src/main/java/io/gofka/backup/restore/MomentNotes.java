package io.gofka.backup.restore;

import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.Guarantee.Level;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.store.Backup;
import io.gofka.common.Words;
import io.gofka.mirror.plan.TopicRoles;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** Tells what a point lacks of the cluster, and what its guarantee means for the applications. */
final class MomentNotes {
  private MomentNotes() {}

  /** The topics and groups that only earlier points have. */
  static List<String> leftOut(Point point, Backup backup) {
    List<String> notes = new ArrayList<>();
    addLeftOut(
        "topic", point.leftOut().topics(), backup, (it, name) -> it.topic(name).isPresent(), notes);
    addLeftOut(
        "group",
        point.leftOut().groups(),
        backup,
        (it, name) -> it.allGroups().containsKey(name),
        notes);
    return notes;
  }

  /**
   * @param has whether a point still has a name; {@code forget} may have erased it
   */
  private static void addLeftOut(
      String kind,
      Map<String, Long> times,
      Backup backup,
      BiPredicate<Point, String> has,
      List<String> notes) {
    SortedMap<Long, List<String>> byTime = new TreeMap<>(Comparator.reverseOrder());
    times.forEach((name, time) -> byTime.computeIfAbsent(time, any -> new ArrayList<>()).add(name));
    byTime.forEach(
        (time, names) -> {
          Optional<PointName> last =
              backup.names().stream().filter(name -> name.timestampMs() == time).findAny();
          last.flatMap(name -> EarlierPoints.read(backup, name))
              .ifPresent(point -> names.removeIf(name -> !has.test(point, name)));
          if (!names.isEmpty()) {
            String kinds = kind + (names.size() == 1 ? "" : "s");
            String these = (names.size() == 1 ? "this " : "these ") + kinds;
            notes.add(
                "This point lacks %s %s, because the options of `gofka backup run` were narrowed. %s"
                    .formatted(
                        kinds,
                        String.join(", ", names),
                        last.map(EarlierPoints::option)
                            .map(at -> "For the last point with " + these + ", use " + at + ".")
                            .orElse("The last point with " + these + " has expired.")));
          }
        });
  }

  /**
   * @param topics the names of the topics that are restored
   * @param isWhole whether all topics and groups of the point are restored
   */
  static List<String> guarantee(Point point, Set<String> topics, boolean isWhole) {
    Guarantee guarantee = point.guarantee();
    List<String> notes = new ArrayList<>();
    String meaning =
        switch (guarantee.level()) {
          case EXACTLY_ONCE ->
              "Groups, Streams and Kafka Connect skip nothing. Only programs without transactions, and share groups, may repeat records.";
          case AT_LEAST_ONCE ->
              "Groups, Streams and Kafka Connect skip nothing, but may repeat records, also with transactions.";
          case NONE -> "Programs may skip or repeat records.";
        };
    notes.add(
        "Guarantee: %s. %s %s"
            .formatted(guarantee.level().text(), meaning, guarantee.cause())
            .strip());
    if (guarantee.level() != Level.EXACTLY_ONCE) {
      addApplications(point, topics, notes);
    }
    notes.addAll(guarantee.exceptions());
    if (!isWhole && guarantee.level() != Level.NONE) {
      notes.add(
          "Only a part of the point is restored. Programs that also use other topics or groups may skip or repeat records.");
    }
    return notes;
  }

  private static void addApplications(Point point, Set<String> topics, List<String> notes) {
    String risk = point.guarantee().level() == Level.NONE ? "skip records, or " : "";
    Set<String> applications = TopicRoles.applications(point.groups().keySet(), topics);
    if (!applications.isEmpty()) {
      notes.add(
          "These Streams applications may %scount records twice: %s. For exact results, reset them and let them process their input again."
              .formatted(risk, String.join(", ", applications)));
    }
    List<String> positions =
        topics.stream()
            .filter(
                it ->
                    point.positionTopics().contains(it)
                        || (TopicRoles.isNamedForPositions(it) && point.positionTopics().isEmpty()))
            .sorted()
            .toList();
    if (!positions.isEmpty()) {
      notes.add(
          "Programs that keep their positions in %s may %swrite their last records again."
              .formatted(Words.named("topic", positions), risk));
    }
  }
}
