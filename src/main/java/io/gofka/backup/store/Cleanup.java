package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.PackName;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.disk.Disk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Deletes points and packs. Points go first, so no point ever lacks a pack. */
public final class Cleanup {
  /** A round continues a point that it has seen within half this time, so that point must stay. */
  public static final long MIN_KEEP_MS = 3_600_000;

  /** A younger pack may belong to a point that another run is about to write. */
  private static final long MIN_PACK_AGE_MS = 86_400_000;

  private record ChainKey(String folder, long id) {}

  /** What was deleted. */
  public record Deleted(int points, long bytes) {}

  private final Backup backup;
  private final Storage storage;

  public Cleanup(Backup backup) {
    this.backup = backup;
    this.storage = backup.storage();
  }

  /**
   * Keeps what is needed to restore any time within {@code keepMs}. It reads all remaining points,
   * so it waits until a point is overdue by a quarter of that time, or by a day.
   *
   * @throws BackupException before anything is deleted, if a remaining point can't be read
   */
  public Deleted expire(long keepMs, long timestampMs) {
    long slackMs = Math.min(keepMs / 4, MIN_PACK_AGE_MS);
    if (backup.lastComplete(timestampMs - keepMs - slackMs).map(backup.names()::lower).isEmpty()) {
      return new Deleted(0, 0);
    }
    PointName oldest = backup.lastComplete(timestampMs - keepMs).orElseThrow();
    Map<ChainKey, Long> firstNeeded = new HashMap<>();
    for (PointName name : backup.names().tailSet(oldest, true)) {
      for (SavedTopic topic : backup.read(name).topics()) {
        firstNeeded.merge(
            new ChainKey(PackName.folderOf(topic.name()), topic.chain().id()),
            topic.firstNumber(),
            Math::min);
      }
    }
    List<PointName> expired = List.copyOf(backup.names().headSet(oldest, false));
    expired.forEach(backup::delete);
    List<String> folders = new ArrayList<>(storage.folders(PackName.FOLDER));
    folders.add(PointName.FOLDER);
    long bytes = 0;
    for (String folder : folders) {
      for (Bucket.Entry object : storage.objects(folder)) {
        boolean isUnneeded =
            isHalfWritten(object.key())
                || PackName.of(object.key())
                    .filter(
                        pack ->
                            pack.number()
                                < firstNeeded.getOrDefault(
                                    new ChainKey(folder, pack.chain()), Long.MAX_VALUE))
                    .isPresent();
        if (isUnneeded && object.modifiedTimestampMs() < timestampMs - MIN_PACK_AGE_MS) {
          storage.delete(object.key());
          bytes += object.sizeBytes();
        }
      }
    }
    return new Deleted(expired.size(), bytes);
  }

  private static boolean isHalfWritten(String key) {
    String whole = key.substring(0, Math.max(0, key.length() - Disk.TEMPORARY.length()));
    return key.endsWith(Disk.TEMPORARY)
        && (PackName.of(whole).isPresent() || PointName.of(whole).isPresent());
  }

  /**
   * What {@link #forget} would change and delete.
   *
   * @throws BackupException if the newest point has the topic, so that a round may need its packs
   */
  public Deleted planToForget(String topic) {
    List<PointName> having = pointsWith(topic);
    if (having.contains(backup.names().last())) {
      throw new BackupException(
          Kind.REFUSED,
          "The newest point has topic '%s'. Delete the topic or leave it out with --exclude, and let a round finish first."
              .formatted(topic));
    }
    return new Deleted(
        having.size(),
        storage.objects(PackName.folderOf(topic)).stream()
            .mapToLong(Bucket.Entry::sizeBytes)
            .sum());
  }

  /** Takes a topic out of all points, and deletes its packs. */
  public void forget(String topic) {
    pointsWith(topic).forEach(name -> backup.write(name, backup.read(name).without(topic)));
    storage.objects(PackName.folderOf(topic)).forEach(object -> storage.delete(object.key()));
  }

  private List<PointName> pointsWith(String topic) {
    return backup.names().stream()
        .filter(name -> backup.read(name).topic(topic).isPresent())
        .toList();
  }
}
