package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointBytes;
import io.gofka.backup.format.PointName;
import io.gofka.platform.bucket.Bucket;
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
   * The last complete point that is certainly so much older than the newest point.
   *
   * <p>A clock that has jumped forward looks like a pause between two rounds. So the longest pauses
   * don't count: {@link #TOLERATED_JUMPS}, and one more for each time that the clock has gone back.
   * The storage's clock must agree, too.
   */
  Optional<PointName> lastCompleteOlderThan(long ageMs) {
    PointName newest = points.lastKey();
    var longestPauses = new PriorityQueue<Long>();
    int uncounted = TOLERATED_JUMPS;
    long countedMs = 0;
    PointName later = newest;
    for (PointName name : names().headSet(newest, false).descendingSet()) {
      if (name.timestampMs() > later.timestampMs()) {
        uncounted++;
      } else {
        longestPauses.add(later.timestampMs() - name.timestampMs());
        countedMs += longestPauses.size() > uncounted ? longestPauses.remove() : 0;
      }
      if (name.isComplete()
          && Math.min(countedMs, storedAtMs(newest) - storedAtMs(name)) >= ageMs) {
        return Optional.of(name);
      }
      later = name;
    }
    return Optional.empty();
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
