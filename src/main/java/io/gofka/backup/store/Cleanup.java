package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.PackName;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.common.Clock;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Deletes points and packs. Points go first, so no point ever lacks a pack. Each call lists the
 * points anew, because another run may have written points during a long round or a question.
 */
public final class Cleanup {
  /** A round continues a point that it has seen within half this time, so that point must stay. */
  public static final long MIN_KEEP_MS = 3_600_000;

  /** A younger pack may belong to a point that another run is about to write. */
  private static final long MIN_PACK_AGE_MS = 86_400_000;

  private record ChainKey(String folder, long id) {}

  /** What was deleted. */
  public record Deleted(int points, long bytes) {}

  private record Erasure(List<PointName> points, List<Bucket.Entry> packs) {}

  private final Storage storage;

  public Cleanup(Storage storage) {
    this.storage = storage;
  }

  /**
   * Keeps what is needed to restore any time within {@code keepMs}. It reads all remaining points,
   * so it waits until a point is overdue by a quarter of that time, or by a day.
   *
   * @throws BackupException before anything is deleted, if a remaining point can't be read
   */
  public Deleted expire(long keepMs, Clock clock) {
    var backup = new Backup(storage);
    long slackMs = Math.min(keepMs / 4, MIN_PACK_AGE_MS);
    if (backup.names().isEmpty()
        || backup
            .lastCompleteOlderThan(keepMs + Math.min(slackMs, Long.MAX_VALUE - keepMs))
            .map(backup.names()::lower)
            .isEmpty()) {
      return new Deleted(0, 0);
    }
    PointName oldest = backup.lastCompleteOlderThan(keepMs).orElseThrow();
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
        if (isUnneeded && !isRecent(object, backup, clock)) {
          storage.delete(object.key());
          bytes += object.sizeBytes();
        }
      }
    }
    return new Deleted(expired.size(), bytes);
  }

  /**
   * Whether a running round may have written the object. After a jump forward, such an object looks
   * old, but is younger than the oldest point. After a jump back, old objects are dated in the
   * future, and must not stay until then.
   */
  private static boolean isRecent(Bucket.Entry object, Backup backup, Clock clock) {
    long storedAtMs = object.modifiedTimestampMs();
    long newestMs = backup.storedAtMs(backup.names().last());
    long fromMs = Math.min(newestMs - MIN_PACK_AGE_MS, backup.storedAtMs(backup.names().first()));
    return (storedAtMs >= fromMs && storedAtMs <= newestMs + MIN_PACK_AGE_MS)
        || Math.abs(clock.timestampMs() - storedAtMs) <= MIN_PACK_AGE_MS;
  }

  private static boolean isHalfWritten(String key) {
    return FileStorage.finalKeyOf(key)
        .filter(whole -> PackName.of(whole).isPresent() || PointName.of(whole).isPresent())
        .isPresent();
  }

  /**
   * What {@link #forget} would change and delete.
   *
   * @throws BackupException if a round may need the topic's packs
   */
  public Deleted planToForget(String topic) {
    Erasure erasure = erasure(new Backup(storage), topic);
    return new Deleted(
        erasure.points.size(), erasure.packs.stream().mapToLong(Bucket.Entry::sizeBytes).sum());
  }

  /**
   * Takes a topic out of all points, and deletes its packs.
   *
   * @throws BackupException if a round may need the topic's packs
   */
  public void forget(String topic) {
    var backup = new Backup(storage);
    Erasure erasure = erasure(backup, topic);
    erasure.points.forEach(name -> backup.write(name, backup.read(name).without(topic)));
    // A command that forgets another topic may have written back a point that has this topic.
    var present = new Backup(storage);
    if (present.names().stream().anyMatch(name -> present.read(name).topic(topic).isPresent())) {
      throw new BackupException(
          Kind.UNFINISHED,
          "Another command has written a point with topic '%s' meanwhile. Run this command again."
              .formatted(topic));
    }
    erasure.packs.forEach(object -> storage.delete(object.key()));
  }

  private Erasure erasure(Backup backup, String topic) {
    List<PointName> points = new ArrayList<>();
    Set<Long> chains = new HashSet<>();
    for (PointName name : backup.names()) {
      Optional<SavedTopic> saved = backup.read(name).topic(topic);
      if (saved.isPresent()) {
        points.add(name);
        chains.add(saved.get().chain().id());
      }
    }
    if (points.contains(backup.names().last())) {
      throw new BackupException(
          Kind.REFUSED,
          "The newest point has topic '%s'. Delete the topic or leave it out with --exclude, and let a round finish first."
              .formatted(topic));
    }
    List<Bucket.Entry> packs = storage.objects(PackName.folderOf(topic));
    for (Bucket.Entry object : packs) {
      if (object.modifiedTimestampMs() > backup.storedAtMs(backup.names().last())
          && PackName.of(object.key()).filter(pack -> chains.contains(pack.chain())).isEmpty()) {
        throw new BackupException(
            Kind.REFUSED,
            "A round is copying topic '%s', or was interrupted in it. Let a round finish first."
                .formatted(topic));
      }
    }
    return new Erasure(points, packs);
  }
}
