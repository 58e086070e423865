package io.gofka.log.tier;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.log.message.ReadRecords.Source;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bucket.Bucket.Depth;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.config.RemoteConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The one bucket of a broker. The first call opens it, so that the start doesn't wait for the SDK.
 * For any number of workers.
 */
public final class LazyBucket implements Bucket {
  private interface Call<T, E extends Exception> {
    T on(Bucket opened) throws E;
  }

  private final Supplier<Bucket> opener;
  private final AtomicLong failedCalls = new AtomicLong();
  private Bucket bucket;
  private boolean isClosed;
  private volatile Optional<String> whyUploadsWait = Optional.of("");

  public LazyBucket(Supplier<Bucket> opener) {
    this.opener = opener;
  }

  /** See {@link Bucket#open}. */
  public static LazyBucket of(RemoteConfig config, Map<String, String> environment) {
    return new LazyBucket(() -> Bucket.open(config, environment));
  }

  private synchronized Bucket opened() {
    if (isClosed) {
      throw new BucketException("The broker is stopping.");
    }
    if (bucket == null) {
      bucket = opener.get();
    }
    return bucket;
  }

  @CanIgnoreReturnValue
  private <T, E extends Exception> T call(Call<T, E> call) throws E {
    try {
      return call.on(opened());
    } catch (BucketException failed) {
      failedCalls.incrementAndGet();
      throw failed;
    }
  }

  @Override
  public void onDamaged() {
    failedCalls.incrementAndGet();
  }

  /** See {@link Uploader#whyUploadsWait}. */
  public Optional<String> whyUploadsWait() {
    return whyUploadsWait;
  }

  void whyUploadsWait(Optional<String> reason) {
    whyUploadsWait = reason;
  }

  /** Including those that have returned damaged bytes. */
  public long failedCalls() {
    return failedCalls.get();
  }

  @Override
  public void put(String key, Source source, long position, int length, byte[] md5)
      throws IOException {
    call(
        opened -> {
          opened.put(key, source, position, length, md5);
          return key;
        });
  }

  @Override
  public long get(String key, long position, ByteBuffer target) {
    return call(opened -> opened.get(key, position, target));
  }

  @Override
  public Page list(String prefix, Depth depth, String token) {
    return call(opened -> opened.list(prefix, depth, token));
  }

  @Override
  public void delete(String key) {
    call(
        opened -> {
          opened.delete(key);
          return key;
        });
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (bucket != null) {
      bucket.close();
    }
  }
}
