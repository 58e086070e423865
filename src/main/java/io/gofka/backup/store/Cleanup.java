package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.PackName;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.common.Clock;
import io.gofka.platform.bucket.Bucket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Deletes points and packs. Points go first, so no point ever lacks a pack. Each call lists the
 * points anew, because another run may have written points during a long round or a question.
 */
public final class Cleanup {
  /** A round continues a point that it has seen within half this time, so that point must stay. */
  public static final long MIN_KEEP_MS = 3_600_000;

  /** A younger pack may belong to a point that another run is about to write. */
  private static final long MIN_PACK_AGE_MS = 86_400_000;

  /** Has an empty object for the last forced {@link #forget}, which ends the running rounds. */
  static final String MARKS = "forgotten/";

  private static final String CLOCK_PROBE = PointName.FOLDER + "clock.tmp";

  /** What was deleted. */
  public record Deleted(int points, long bytes) {
    public static final Deleted NOTHING = new Deleted(0, 0);

    public Deleted plus(Deleted more) {
      return new Deleted(points + more.points, bytes + more.bytes);
    }
  }

  /** What {@link #forget} does about a topic that a round may be copying. */
  public enum IfInUse {
    REFUSE,
    /** For a full disk, where no round can finish. A running round fails. */
    FORCE
  }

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
      return Deleted.NOTHING;
    }
    return delete(
        backup,
        backup.lastCompleteOlderThan(keepMs).orElseThrow(),
        object -> !isRecent(object, backup, clock));
  }

  /**
   * The same after a round that couldn't write. It doesn't wait for a point to be overdue, and also
   * deletes the packs of killed rounds if no point expires.
   *
   * @param keepMs empty for the newest point's time
   */
  public Deleted makeRoom(OptionalLong keepMs, Clock clock) {
    return deleteBetweenRounds(
        backup ->
            backup
                .lastCompleteOlderThan(
                    keepMs.orElseGet(() -> backup.read(backup.names().last()).keepMs()))
                .orElse(backup.names().first()),
        clock);
  }

  /**
   * The first points in the order of writing, as far as they are dated before a time. The last
   * complete point that is an hour old stays with all later points: a round may be continuing it.
   *
   * @param isForced whether an incomplete point may take that place, as when no round can read a
   *     topic
   */
  public static List<PointName> pointsBefore(
      Backup backup, long timestampMs, boolean isForced, Clock clock) {
    long hourAgoMs = clock.timestampMs() - MIN_KEEP_MS;
    Stream<PointName> oldEnough =
        isForced
            ? backup.names().descendingSet().stream().filter(it -> it.timestampMs() <= hourAgoMs)
            : backup.lastCompleteBefore(hourAgoMs).stream();
    return backup
        .names()
        .headSet(oldEnough.findFirst().orElse(backup.names().first()), false)
        .stream()
        .takeWhile(name -> name.timestampMs() < timestampMs)
        .toList();
  }

  /**
   * Deletes old points whatever {@code --keep} says, for a user who has seen that their dates are
   * right.
   *
   * @param kept the point after the {@link #pointsBefore}
   */
  public Deleted forgetBefore(PointName kept, Clock clock) {
    return deleteBetweenRounds(
        backup -> backup.names().contains(kept) ? kept : backup.names().first(), clock);
  }

  /**
   * The newest point may be old, so it doesn't tell the storage's time, and an empty object does.
   * That time is read before the points and this machine's time after them, so that a jump of the
   * clock in between makes no pack old.
   */
  private Deleted deleteBetweenRounds(Function<Backup, PointName> oldestKept, Clock clock) {
    Optional<Long> storageMs = storageTimestampMs();
    var backup = new Backup(storage);
    if (backup.names().isEmpty()) {
      return Deleted.NOTHING;
    }
    PointName oldest = oldestKept.apply(backup);
    long oldBeforeMs =
        storageMs.map(it -> it - MIN_PACK_AGE_MS).orElseGet(() -> recentFromMs(backup, oldest));
    return delete(
        backup,
        oldest,
        object ->
            object.modifiedTimestampMs()
                < Math.min(oldBeforeMs, clock.timestampMs() - MIN_PACK_AGE_MS));
  }

  /** Empty if the storage doesn't even take an empty object. */
  private Optional<Long> storageTimestampMs() {
    try {
      storage.put(CLOCK_PROBE, new byte[0]);
    } catch (BackupException refused) {
      return Optional.empty();
    }
    Optional<Long> timestampMs =
        storage.objects(PointName.FOLDER).stream()
            .filter(object -> object.key().equals(CLOCK_PROBE))
            .map(Bucket.Entry::modifiedTimestampMs)
            .findAny();
    storage.delete(CLOCK_PROBE);
    return timestampMs;
  }

  /** Deletes the points before the oldest kept point, and then each old object that none needs. */
  private Deleted delete(Backup backup, PointName oldest, Predicate<Bucket.Entry> isOld) {
    var needed = new NeededPacks();
    backup.names().tailSet(oldest, true).forEach(name -> needed.add(backup.read(name)));
    List<PointName> expired = List.copyOf(backup.names().headSet(oldest, false));
    expired.forEach(backup::delete);
    List<String> folders = new ArrayList<>(storage.folders(PackName.FOLDER));
    folders.add(PointName.FOLDER);
    long bytes = 0;
    for (String folder : folders) {
      List<Bucket.Entry> objects = storage.objects(folder);
      Predicate<PackName> isNeeded =
          needed.among(
              folder, objects.stream().flatMap(it -> PackName.of(it.key()).stream()).toList());
      for (Bucket.Entry object : objects) {
        boolean isUnneeded =
            isHalfWritten(object.key())
                || PackName.of(object.key()).filter(isNeeded.negate()).isPresent();
        if (isUnneeded && isOld.test(object)) {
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
    long fromMs = recentFromMs(backup, backup.names().first());
    return (storedAtMs >= fromMs && storedAtMs <= newestMs + MIN_PACK_AGE_MS)
        || Math.abs(clock.timestampMs() - storedAtMs) <= MIN_PACK_AGE_MS;
  }

  private static long recentFromMs(Backup backup, PointName oldest) {
    return Math.min(
        backup.storedAtMs(backup.names().last()) - MIN_PACK_AGE_MS, backup.storedAtMs(oldest));
  }

  private static boolean isHalfWritten(String key) {
    return FileStorage.finalKeyOf(key)
        .filter(whole -> PackName.of(whole).isPresent() || PointName.of(whole).isPresent())
        .isPresent();
  }

  public Deleted planToForget(String topic) {
    return planToForget(topic, IfInUse.REFUSE);
  }

  /**
   * What {@link #forget} would change and delete.
   *
   * @throws BackupException if a round may need the topic's packs
   */
  public Deleted planToForget(String topic, IfInUse ifInUse) {
    Erasure erasure = erasure(new Backup(storage), topic, ifInUse);
    return new Deleted(
        erasure.points.size(), erasure.packs.stream().mapToLong(Bucket.Entry::sizeBytes).sum());
  }

  public void forget(String topic) {
    forget(topic, IfInUse.REFUSE);
  }

  /**
   * Takes a topic out of all points, and deletes its packs.
   *
   * @throws BackupException if a round may need the topic's packs
   */
  public void forget(String topic, IfInUse ifInUse) {
    var backup = new Backup(storage);
    Erasure erasure = erasure(backup, topic, ifInUse);
    Deque<Bucket.Entry> packs = new ArrayDeque<>(erasure.packs);
    // Packs that can't make room for a point would only leave the points damaged.
    Deque<Bucket.Entry> spare =
        packs.stream().mapToLong(Bucket.Entry::sizeBytes).sum() >= 2 * largestPointBytes()
            ? packs
            : new ArrayDeque<>();
    List<PointName> newestFirst = new ArrayList<>(erasure.points);
    Collections.reverse(newestFirst);
    for (PointName name : newestFirst) {
      Point rest = backup.read(name).without(topic);
      writeInPlaceOf(spare, () -> backup.write(name, rest));
    }
    if (ifInUse == IfInUse.FORCE) {
      List<Bucket.Entry> earlier = storage.objects(MARKS);
      writeInPlaceOf(packs, () -> storage.put(MARKS + UUID.randomUUID(), new byte[0]));
      earlier.forEach(mark -> storage.delete(mark.key()));
    }
    // A command that forgets another topic may have written back a point that has this topic.
    var present = new Backup(storage);
    if (present.names().stream().anyMatch(name -> present.read(name).topic(topic).isPresent())) {
      throw new BackupException(
          Kind.UNFINISHED,
          "Another command has written a point with topic '%s' meanwhile. Run this command again."
              .formatted(topic));
    }
    packs.forEach(object -> storage.delete(object.key()));
  }

  private long largestPointBytes() {
    return storage.objects(PointName.FOLDER).stream()
        .mapToLong(Bucket.Entry::sizeBytes)
        .max()
        .orElse(0);
  }

  /**
   * On a full disk, only the topic's own packs can make room for the points without it. If the
   * command is killed then, some points have a damaged topic until the command is repeated.
   */
  private void writeInPlaceOf(Deque<Bucket.Entry> packs, Runnable write) {
    while (true) {
      try {
        write.run();
        return;
      } catch (DiskFullException full) {
        if (packs.isEmpty()) {
          throw full;
        }
        storage.delete(packs.remove().key());
      }
    }
  }

  private Erasure erasure(Backup backup, String topic, IfInUse ifInUse) {
    List<PointName> points = new ArrayList<>();
    Set<Long> chains = new HashSet<>();
    for (PointName name : backup.names()) {
      Optional<SavedTopic> saved = backup.read(name).topic(topic);
      if (saved.isPresent()) {
        points.add(name);
        chains.add(saved.get().chain().id());
      }
    }
    List<Bucket.Entry> packs = storage.objects(PackName.folderOf(topic));
    if (ifInUse == IfInUse.FORCE) {
      return new Erasure(points, packs);
    }
    if (points.contains(backup.names().last())) {
      throw new BackupException(
          Kind.REFUSED,
          "The newest point has topic '%s'. Delete the topic or leave it out with --exclude, and let a round finish first. If the disk is too full for a round, add --force."
              .formatted(topic));
    }
    for (Bucket.Entry object : packs) {
      if (object.modifiedTimestampMs() > backup.storedAtMs(backup.names().last())
          && PackName.of(object.key()).filter(pack -> chains.contains(pack.chain())).isEmpty()) {
        throw new BackupException(
            Kind.REFUSED,
            "A round is copying topic '%s', or was interrupted in it. Let a round finish first. If the disk is too full for a round, add --force."
                .formatted(topic));
      }
    }
    return new Erasure(points, packs);
  }
}
