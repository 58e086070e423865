package io.gofka.log.tier.restore;

import io.gofka.platform.bucket.Bucket;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Ends a search at its next call of the bucket.
 *
 * @param checkTime throws when the time is over
 */
record TimeLimitedBucket(Bucket bucket, Runnable checkTime) implements Bucket {
  @Override
  public void put(String key, Source source, long position, int length, byte[] md5)
      throws IOException {
    checkTime.run();
    bucket.put(key, source, position, length, md5);
  }

  @Override
  public long get(String key, long position, ByteBuffer target) {
    checkTime.run();
    return bucket.get(key, position, target);
  }

  @Override
  public Page list(String prefix, Depth depth, String token) {
    checkTime.run();
    return bucket.list(prefix, depth, token);
  }

  @Override
  public void delete(String key) {
    checkTime.run();
    bucket.delete(key);
  }

  @Override
  public void onDamaged() {
    bucket.onDamaged();
  }
}
