package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointBytes;
import io.gofka.backup.format.PointName;
import io.gofka.platform.bucket.Bucket;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;

/** The points in a storage, as they were listed when it was opened. */
public final class Backup {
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

  /** Oldest first. */
  public NavigableSet<PointName> names() {
    return Collections.unmodifiableNavigableSet(points.navigableKeySet());
  }

  /** The names of the points that were written by then, newest first. */
  public List<PointName> until(long timestampMs) {
    return names().descendingSet().stream()
        .filter(name -> name.timestampMs() <= timestampMs)
        .toList();
  }

  public Optional<PointName> lastComplete(long timestampMs) {
    return until(timestampMs).stream().filter(PointName::isComplete).findFirst();
  }

  /** When the newest point was written, by the clock of the bucket or the file system. */
  long newestStoredAtMs() {
    return points.lastEntry().getValue().modifiedTimestampMs();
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
