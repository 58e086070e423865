package io.gofka.streams.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

class RocksBatchesTest {
  private static final byte[] KEY = {1};

  @BeforeAll
  static void loadLibrary() {
    RocksDB.loadLibrary();
  }

  @Test
  void batchIsReusedWithoutItsEntriesAndNeverShared() throws RocksDBException {
    WriteBatch first;
    try (var batches = new RocksBatches()) {
      first = batches.take();
      first.put(KEY, new byte[1 << 20]);
      batches.giveBack(first);

      assertSame(first, batches.take());
      assertEquals(0, first.count());
      WriteBatch second = batches.take();
      assertNotSame(first, second);

      batches.giveBack(first);
      batches.giveBack(second);
    }
    assertFalse(first.isOwningHandle());
  }

  @Test
  void memoryOfAVeryLargeBatchIsFreed() throws RocksDBException {
    try (var batches = new RocksBatches()) {
      WriteBatch large = batches.take();
      large.put(KEY, new byte[17 << 20]);
      batches.giveBack(large);

      assertFalse(large.isOwningHandle());
    }
  }
}
