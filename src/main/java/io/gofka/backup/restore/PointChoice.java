package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Guarantee.Level;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.Backup;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Chooses the last point that has all that is wanted. A restore of everything also takes a point
 * that lacks only what earlier points lack too, such as a topic that no round can read.
 */
final class PointChoice {
  private static final int MAX_SEARCHED_POINTS = 20;

  private record Candidate(PointName name, Point point) {}

  private final Backup backup;
  private final Selection selection;
  private final Consumer<String> onNote;

  PointChoice(Backup backup, Selection selection, Consumer<String> onNote) {
    this.backup = backup;
    this.selection = selection;
    this.onNote = onNote;
  }

  /**
   * @throws BackupException if no point has what is wanted
   */
  PointName choose() {
    List<PointName> names = backup.until(selection.atMs());
    String firstLack = "";
    Optional<Candidate> best = Optional.empty();
    for (PointName name : names) {
      Point point = best.isEmpty() ? read(name) : EarlierPoints.read(backup, name).orElse(null);
      if (point == null) {
        continue;
      }
      Optional<String> lack = selection.lackOf(point);
      boolean isUsable =
          lack.isEmpty() || (selection.isEverything() && point.guarantee().level() != Level.NONE);
      if (isUsable && best.stream().allMatch(later -> hasMore(point, later.point))) {
        best = Optional.of(new Candidate(name, point));
      }
      if (lack.isEmpty()) {
        break;
      }
      if (firstLack.isEmpty()) {
        firstLack = "The point " + name + " doesn't suffice: " + lack.get();
      }
    }
    if (best.isEmpty()) {
      throw new BackupException(
          Kind.BACKUP_NOT_FOUND,
          firstLack.isEmpty()
              ? "The backup has no point of that time or before; `gofka backup list` shows the times."
              : "No point has what you ask for. " + firstLack);
    }
    PointName chosen = best.get().name;
    if (!chosen.equals(names.get(0))) {
      onNote.accept(
          "Later points are passed over. "
              + firstLack
              + (selection.isEverything()
                  ? " --exclude takes a later point without a topic."
                  : ""));
    }
    selection.atMs().ifPresent(atMs -> noteRepeatedTime(chosen, atMs));
    if (best.get().point.guarantee().level() == Level.NONE && !selection.isOnlyOffsets()) {
      noteGuaranteedPoint(names.subList(names.indexOf(chosen) + 1, names.size()));
    }
    return chosen;
  }

  /** Whether the earlier point has a topic or a group that the later point has failed to save. */
  private boolean hasMore(Point earlier, Point later) {
    if (selection.topicsOf(later).stream()
        .anyMatch(
            it ->
                !it.isComplete()
                    && earlier.topic(it.name()).filter(SavedTopic::isComplete).isPresent())) {
      return true;
    }
    if (!selection.hasGroups() || later.groupsProblem().isEmpty()) {
      return false;
    }
    Set<String> further = new HashSet<>(earlier.allGroups().keySet());
    further.removeAll(later.allGroups().keySet());
    return later.missingGroups().isEmpty()
        ? !further.isEmpty() && !earlier.groupsProblem().equals(later.groupsProblem())
        : !Collections.disjoint(further, later.missingGroups());
  }

  private void noteGuaranteedPoint(List<PointName> earlier) {
    for (PointName name : earlier.subList(0, Math.min(earlier.size(), MAX_SEARCHED_POINTS))) {
      Optional<Level> level =
          EarlierPoints.read(backup, name)
              .filter(point -> selection.lackOf(point).isEmpty())
              .map(point -> point.guarantee().level())
              .filter(it -> it != Level.NONE);
      if (level.isPresent()) {
        onNote.accept(
            "This point has no guarantee. For the last point with the guarantee %s, use %s."
                .formatted(level.get().text(), EarlierPoints.option(name)));
        return;
      }
    }
  }

  /** Only the user knows which clock was right. A point's own time names that point. */
  private void noteRepeatedTime(PointName chosen, long atMs) {
    List<PointName> candidates = backup.lastCompleteBefore(atMs);
    if (candidates.size() > 1 && chosen.timestampMs() != atMs) {
      candidates.stream()
          .filter(other -> other.clockEpoch() != chosen.clockEpoch())
          .findFirst()
          .ifPresent(
              other ->
                  onNote.accept(
                      "The backup's clock was set back, and has passed the time of --at more than once. For the point that was written %s, use %s."
                          .formatted(
                              other.compareTo(chosen) > 0 ? "later" : "earlier",
                              EarlierPoints.option(other))));
    }
  }

  private Point read(PointName name) {
    try {
      return backup.read(name);
    } catch (BackupException failure) {
      PointName before = backup.names().lower(name);
      throw failure.kind() == Kind.BACKUP_DAMAGED && before != null
          ? new BackupException(
              failure.kind(),
              failure.getMessage()
                  + " For the point before, use "
                  + EarlierPoints.option(before)
                  + ".")
          : failure;
    }
  }
}
