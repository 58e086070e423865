package io.gofka.log.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.format.ObjectKey;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TierObjectsTest {
  @Test
  void damageOfSomethingElseIsNoLossOfAnObject() {
    var local = new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, "The log is damaged: no index");
    assertFalse(TierObjects.isLost(local));
  }

  @Test
  void emptyOrDeletedObjectIsLostButAnArchivedObjectIsNot() {
    var bucket = new MemoryBucket();
    var key = new ObjectKey("c/t-1/0", 1, 0, 7, ObjectKey.Kind.LOG);
    bucket.put(key.toString(), ByteBuffer.allocate(Long.BYTES).putLong(42).array());
    assertEquals(Optional.of(42L), firstOffsetUnlessLost(bucket, key));

    bucket.put(key.toString(), new byte[0]);
    assertEquals(Optional.empty(), firstOffsetUnlessLost(bucket, key));

    bucket.archive(key.toString());
    assertThrows(BucketException.class, () -> firstOffsetUnlessLost(bucket, key));

    bucket.delete(key.toString());
    assertEquals(Optional.empty(), firstOffsetUnlessLost(bucket, key));
  }

  private static Optional<Long> firstOffsetUnlessLost(MemoryBucket bucket, ObjectKey key) {
    return TierObjects.unlessLost(() -> TierObjects.firstBatchOffset(bucket, key));
  }
}
