package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointBytes;
import io.gofka.backup.format.PointName;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.TreeMap;

/** The points in a storage, as they were listed when it was opened. */
public final class Backup {
  private static final int TOLERATED_JUMPS = 3;

  private final Storage storage;
  private final NavigableMap<PointName, Bucket.Entry> points = new TreeMap<>();

  public Backup(Storage storage) {
    this.storage = storage;
    for (Bucket.Entry object : storage.objects(PointName.FOLDER)) {
      PointName.of(object.key()).ifPresent(name -> points.put(name, object));
    }
  }

  public Storage storage() {
    return storage;
  }

  /** In the order of writing. */
  public NavigableSet<PointName> names() {
    return Collections.unmodifiableNavigableSet(points.navigableKeySet());
  }

  /**
   * The names of the points that are dated at this time or before, the latest date first.
   *
   * @param timestampMs empty for all points, the last written first
   */
  public List<PointName> until(OptionalLong timestampMs) {
    if (timestampMs.isEmpty()) {
      return List.copyOf(names().descendingSet());
    }
    return names().descendingSet().stream()
        .filter(name -> name.timestampMs() <= timestampMs.getAsLong())
        .sorted(Comparator.comparingLong(PointName::timestampMs).reversed())
        .toList();
  }

  /**
   * Each complete point after which the clock has passed this time, the last written first. A clock
   * that was set back passes a time more than once.
   */
  public List<PointName> lastCompleteBefore(long timestampMs) {
    List<PointName> found = new ArrayList<>();
    boolean isNextLater = true;
    for (PointName name : names().descendingSet()) {
      if (name.isComplete()) {
        boolean isLater = name.timestampMs() > timestampMs;
        if (isNextLater && !isLater) {
          found.add(name);
        }
        isNextLater = isLater;
      }
    }
    return found;
  }

  /**
   * The last complete point that is certainly so much older than the newest point.
   *
   * <p>A clock that has jumped forward looks like a pause between two rounds. So the {@link
   * #TOLERATED_JUMPS} longest pauses don't count. A step back may have corrected a further jump, so
   * it is subtracted from a pause that is at least as long. The storage's clock must agree, too.
   */
  Optional<PointName> lastCompleteOlderThan(long ageMs) {
    PointName newest = points.lastKey();
    var longestPauses = new PriorityQueue<Long>();
    List<Long> stepsBack = new ArrayList<>();
    long countedMs = 0;
    PointName later = newest;
    for (PointName name : names().headSet(newest, false).descendingSet()) {
      if (name.timestampMs() > later.timestampMs()) {
        stepsBack.add(name.timestampMs() - later.timestampMs());
      } else {
        longestPauses.add(later.timestampMs() - name.timestampMs());
      }
      if (longestPauses.size() > TOLERATED_JUMPS) {
        countedMs += subtractFrom(longestPauses.remove(), stepsBack);
      }
      if (name.isComplete()
          && Math.min(countedMs, storedAtMs(newest) - storedAtMs(name)) >= ageMs) {
        return Optional.of(name);
      }
      later = name;
    }
    return Optional.empty();
  }

  /** Removes the steps that fit into the pause, the longest first, and returns the pause's rest. */
  private static long subtractFrom(long pauseMs, List<Long> stepsBack) {
    long restMs = pauseMs;
    stepsBack.sort(Comparator.reverseOrder());
    for (var steps = stepsBack.iterator(); steps.hasNext(); ) {
      long stepMs = steps.next();
      if (stepMs <= restMs) {
        restMs -= stepMs;
        steps.remove();
      }
    }
    return restMs;
  }

  /** When the point was written, by the clock of the bucket or the file system. */
  long storedAtMs(PointName name) {
    return points.get(name).modifiedTimestampMs();
  }

  /**
   * @throws BackupException if the point is gone, damaged or newer
   */
  public Point read(PointName name) {
    byte[] bytes =
        storage
            .get(points.get(name))
            .orElseThrow(
                () ->
                    new BackupException(
                        Kind.UNFINISHED, name.key() + " has just been deleted. Try again."));
    return PointBytes.read(name, bytes);
  }

  public void write(PointName name, Point point) {
    byte[] bytes = PointBytes.write(name, point);
    storage.put(name.key(), bytes);
    points.put(name, new Bucket.Entry(name.key(), bytes.length, name.timestampMs()));
  }

  void delete(PointName name) {
    storage.delete(name.key());
    points.remove(name);
  }
}
