package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Guarantee.Level;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.store.Backup;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Chooses the last point that has all that is wanted. A restore of everything takes a later point
 * if that point lacks only what the earlier point lacks too, such as a topic that no round can
 * read.
 */
final class PointChoice {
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
    String lack = "";
    Optional<Candidate> lastWithACut = Optional.empty();
    for (PointName name : backup.until(selection.atMs())) {
      Point point = read(name);
      Optional<String> missing = selection.lackOf(point);
      if (missing.isEmpty()) {
        if (lastWithACut.filter(later -> !hasMore(point, later.point)).isPresent()) {
          break;
        }
        if (!lack.isEmpty()) {
          onNote.accept("Later points are passed over. " + lack);
        }
        return noted(name);
      }
      lack = lack.isEmpty() ? "The point " + name + " doesn't suffice: " + missing.get() : lack;
      if (lastWithACut.isEmpty()
          && selection.isEverything()
          && point.guarantee().level() != Level.NONE) {
        lastWithACut = Optional.of(new Candidate(name, point));
      }
    }
    if (lastWithACut.isPresent()) {
      return noted(lastWithACut.get().name);
    }
    throw new BackupException(
        Kind.BACKUP_NOT_FOUND,
        lack.isEmpty()
            ? "The backup has no point of that time or before; `gofka backup list` shows the times."
            : "No point has what you ask for. " + lack);
  }

  /** Whether the earlier point has a topic or a group that the later point has failed to save. */
  private boolean hasMore(Point earlier, Point later) {
    return selection.topicsOf(later).stream()
            .anyMatch(it -> !it.isComplete() && earlier.topic(it.name()).isPresent())
        || (selection.hasGroups()
            && !later.groupsProblem().isEmpty()
            && !later.allGroups().keySet().containsAll(earlier.allGroups().keySet()));
  }

  private PointName noted(PointName chosen) {
    selection.atMs().ifPresent(atMs -> noteRepeatedTime(chosen, atMs));
    return chosen;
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
