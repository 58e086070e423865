package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.PointName;
import io.gofka.platform.bucket.Bucket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The storage of one round. It knows the round's packs that no point can name yet, and keeps no
 * point after a forced {@code forget}, which may have deleted the point's packs.
 */
final class RoundStorage implements Storage {
  private final Storage storage;
  private final Set<String> marksAtStart;
  private final Set<String> unnamedPacks = ConcurrentHashMap.newKeySet();
  private volatile boolean hasFailedToWrite;

  RoundStorage(Storage storage) {
    this.storage = storage;
    this.marksAtStart = marks();
  }

  boolean hasFailedToWrite() {
    return hasFailedToWrite;
  }

  /**
   * For a round that has failed. No other round knows of these packs, so their age is no matter.
   */
  void deleteUnnamedPacks() {
    unnamedPacks.forEach(storage::delete);
  }

  @Override
  public void put(String key, byte[] bytes) {
    if (PointName.of(key).isPresent()) {
      putPoint(key, bytes);
    } else {
      unnamedPacks.add(key);
      write(key, bytes);
    }
  }

  /**
   * Either the second check sees the mark, or {@code forget} sees the point and deletes nothing.
   */
  private void putPoint(String key, byte[] bytes) {
    if (hasNewMark()) {
      throw forgotten();
    }
    List<String> named = List.copyOf(unnamedPacks);
    unnamedPacks.clear(); // A put that fails may still take effect.
    try {
      write(key, bytes);
    } catch (DiskFullException notWritten) {
      unnamedPacks.addAll(named);
      throw notWritten;
    }
    if (hasNewMark()) {
      storage.delete(key);
      throw forgotten();
    }
  }

  private void write(String key, byte[] bytes) {
    try {
      storage.put(key, bytes);
    } catch (BackupException failure) {
      hasFailedToWrite = true;
      throw failure;
    }
  }

  private Set<String> marks() {
    return storage.objects(Cleanup.MARKS).stream()
        .map(Bucket.Entry::key)
        .collect(Collectors.toSet());
  }

  private boolean hasNewMark() {
    return !marksAtStart.containsAll(marks());
  }

  private static BackupException forgotten() {
    return new BackupException(
        Kind.UNFINISHED,
        "`gofka backup forget` has erased a topic during the round. Run it again.");
  }

  @Override
  public Optional<byte[]> get(Bucket.Entry object) {
    return storage.get(object);
  }

  @Override
  public List<Bucket.Entry> objects(String folder) {
    return storage.objects(folder);
  }

  @Override
  public List<String> folders(String folder) {
    return storage.folders(folder);
  }

  @Override
  public void delete(String key) {
    storage.delete(key);
  }

  @Override
  public boolean isArchived(Bucket.Entry object) {
    return storage.isArchived(object);
  }

  @Override
  public Bucket.Versioning versioning() {
    return storage.versioning();
  }
}
