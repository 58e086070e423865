package io.gofka.backup.store;

import io.gofka.backup.BackupException;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.BucketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A backup below the prefix of a bucket. */
public record BucketStorage(Bucket bucket) implements Storage {
  @Override
  public void put(String key, byte[] bytes) {
    run(() -> bucket.put(key, bytes));
  }

  @Override
  public Optional<byte[]> get(Bucket.Entry object) {
    if (object.sizeBytes() == 0) {
      return Optional.of(new byte[0]);
    }
    byte[] bytes = new byte[Storage.checkedSize(object)];
    try {
      bucket.get(object.key(), 0, ByteBuffer.wrap(bytes));
      return Optional.of(bytes);
    } catch (BucketException failure) {
      if (failure.isMissingObject()) {
        return Optional.empty();
      }
      throw unavailable(failure);
    }
  }

  @Override
  public List<Bucket.Entry> objects(String folder) {
    return list(folder, Bucket.Page::objects);
  }

  @Override
  public List<String> folders(String folder) {
    return list(folder, Bucket.Page::folders);
  }

  private <T> List<T> list(String folder, Function<Bucket.Page, List<T>> content) {
    List<T> all = new ArrayList<>();
    run(
        () -> {
          String token = Bucket.NO_TOKEN;
          do {
            Bucket.Page page = bucket.list(folder, Bucket.Depth.ONE_LEVEL, token);
            all.addAll(content.apply(page));
            token = page.nextToken();
          } while (!token.equals(Bucket.NO_TOKEN));
        });
    return all;
  }

  @Override
  public void delete(String key) {
    run(() -> bucket.delete(key));
  }

  @Override
  public boolean isArchived(Bucket.Entry object) {
    return ask(() -> bucket.isArchived(object));
  }

  @Override
  public Bucket.Versioning versioning() {
    return ask(bucket::versioning);
  }

  @Override
  public void close() {
    bucket.close();
  }

  private static void run(Runnable call) {
    try {
      call.run();
    } catch (BucketException failure) {
      throw unavailable(failure);
    }
  }

  private static <T> T ask(Supplier<T> call) {
    try {
      return call.get();
    } catch (BucketException failure) {
      throw unavailable(failure);
    }
  }

  public static BackupException unavailable(BucketException failure) {
    return new BackupException(
        failure.isArchivedObject()
            ? BackupException.Kind.BACKUP_ARCHIVED
            : BackupException.Kind.BACKUP_UNAVAILABLE,
        failure.getMessage());
  }
}
