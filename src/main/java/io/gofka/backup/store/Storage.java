package io.gofka.backup.store;

import io.gofka.platform.bucket.Bucket;
import java.util.List;
import java.util.Optional;

/**
 * A folder or a bucket. Any thread may call it. Calls block, and fail with a {@link
 * io.gofka.backup.BackupException}. Folders end with a slash.
 */
public interface Storage extends AutoCloseable {
  /** Stores the object durably, whole or not at all. */
  void put(String key, byte[] bytes);

  /** Empty if the object is missing. */
  Optional<byte[]> get(Bucket.Entry object);

  /** The objects directly in a folder; none if it is missing. */
  List<Bucket.Entry> objects(String folder);

  List<String> folders(String folder);

  /** Also succeeds if the object is missing. */
  void delete(String key);

  @Override
  default void close() {}
}
