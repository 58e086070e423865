package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.platform.bucket.Bucket;
import java.util.List;
import java.util.Optional;

/**
 * A folder or a bucket. Any thread may call it. Calls block, and fail with a {@link
 * BackupException}. Folders end with a slash.
 */
public interface Storage extends AutoCloseable {
  /** Stores the object durably, whole or not at all. */
  void put(String key, byte[] bytes);

  /** Empty if the object is missing. */
  Optional<byte[]> get(Bucket.Entry object);

  /** The size of the array for {@link #get}. Readers make a copy, so half the heap is the limit. */
  static int checkedSize(Bucket.Entry object) {
    if (object.sizeBytes() > Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 2)) {
      throw BackupException.tooLarge(object.key());
    }
    return (int) object.sizeBytes();
  }

  /** The objects directly in a folder; none if it is missing. */
  List<Bucket.Entry> objects(String folder);

  List<String> folders(String folder);

  /** Deletes the object durably. Also succeeds if the object is missing. */
  void delete(String key);

  /** Whether the object must be restored from a bucket's archive before it can be read. */
  default boolean isArchived(Bucket.Entry object) {
    return false;
  }

  /** Fails if the bucket doesn't tell. */
  default Bucket.Versioning versioning() {
    return Bucket.Versioning.OFF;
  }

  @Override
  default void close() {}
}
