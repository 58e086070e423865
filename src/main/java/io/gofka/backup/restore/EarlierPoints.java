package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.Backup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the signs that the chosen point already has the accident that the user wants to undo: a
 * topic that was created again, or a shorter retention. A backup has thousands of points, so the
 * search doubles its steps backwards, and then bisects.
 */
final class EarlierPoints {
  private static final int MAX_NOTES = 5;

  private final Backup backup;

  /** Newest first. */
  private final List<PointName> names;

  EarlierPoints(Backup backup, PointName chosen) {
    this.backup = backup;
    this.names = List.copyOf(backup.names().headSet(chosen, false).descendingSet());
  }

  /** The option that chooses the point. */
  static String option(PointName point) {
    return "--at " + Instant.ofEpochMilli(point.timestampMs());
  }

  /**
   * @param topics as the chosen point has them
   */
  List<String> notes(List<SavedTopic> topics) {
    List<String> notes = new ArrayList<>();
    Map<String, SavedTopic> unchanged = new LinkedHashMap<>();
    topics.forEach(topic -> unchanged.put(topic.name(), topic));
    int checked = -1;
    while (checked < names.size() - 1 && !unchanged.isEmpty() && notes.size() < MAX_NOTES) {
      int index = Math.min(names.size() - 1, 2 * checked + 2);
      for (SavedTopic earlier : read(index).map(Point::topics).orElse(List.of())) {
        SavedTopic chosen = unchanged.get(earlier.name());
        Optional<String> change = chosen == null ? Optional.empty() : change(earlier, chosen);
        if (change.isPresent() && notes.size() < MAX_NOTES) {
          unchanged.remove(earlier.name());
          notes.add(note(chosen, change.get(), checked, index));
        }
      }
      checked = index;
    }
    return notes;
  }

  /** Names the last point before the change, which lies between the two indexes. */
  private String note(SavedTopic chosen, String change, int after, int before) {
    if (before - after == 1) {
      return change + ", use " + option(names.get(before)) + ".";
    }
    int middle = (after + before) / 2;
    return read(middle)
        .flatMap(point -> point.topic(chosen.name()))
        .flatMap(earlier -> change(earlier, chosen))
        .map(later -> note(chosen, later, after, middle))
        .orElseGet(() -> note(chosen, change, middle, before));
  }

  /** The beginning of a note; empty if nothing has changed for the worse. */
  private static Optional<String> change(SavedTopic earlier, SavedTopic chosen) {
    if (!earlier.isComplete()) {
      return Optional.empty();
    }
    if (!earlier.id().equals(chosen.id())) {
      return Optional.of("'" + chosen.name() + "' was created again. For the earlier topic");
    }
    return Stream.of("retention.ms", "retention.bytes")
        .filter(key -> Long.compareUnsigned(limit(earlier, key), limit(chosen, key)) > 0)
        .findFirst()
        .map(
            key ->
                "'%s' had %s=%s before, and has %s in this point. For the earlier setting and records"
                    .formatted(chosen.name(), key, limit(earlier, key), limit(chosen, key)));
  }

  /** -1 for none, which is the largest unsigned number. */
  private static long limit(SavedTopic topic, String key) {
    return Long.parseLong(topic.settings().effective().getOrDefault(key, "-1"));
  }

  private Optional<Point> read(int index) {
    return read(backup, names.get(index));
  }

  /** The restore doesn't need earlier points, so it goes on if they are damaged or have expired. */
  static Optional<Point> read(Backup backup, PointName name) {
    try {
      return Optional.of(backup.read(name));
    } catch (BackupException unreadable) {
      return Optional.empty();
    }
  }
}
