package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What was synced behind the recovery point is as safe as what lies before it. */
@ExtendWith(QuietRecovery.class)
class SyncedOffsetFileTest {
  private static final String SEGMENT = LogFiles.segment(DamagedLog.FOLDER, 0);
  private static final String MARK = LogFiles.in(DamagedLog.FOLDER, LogFiles.SYNCED_OFFSET);

  private final MemoryDisk disk = new MemoryDisk();

  /**
   * The recovery point stands at the first sync; then come synced records, and some that aren't.
   */
  private static DamagedLog logSyncedTwice(long seed) throws IOException {
    DamagedLog log = new DamagedLog(seed, 1 << 20);
    log.append(100);
    log.flush();
    log.append(100);
    log.append(100);
    log.append(100);
    log.flush();
    log.append(100);
    return log;
  }

  private boolean isOffline(DamagedLog log, SortedMap<String, byte[]> image) throws IOException {
    disk.restore(image);
    return log.check(disk, log.syncedOffset()).offline();
  }

  @Test
  void damageBehindTheRecoveryPointIsNoTornWriteWhereRecordsWereSynced() throws IOException {
    DamagedLog log = logSyncedTwice(1);
    int synced = log.sizeUpTo(log.syncedOffset());
    int size = log.image().get(SEGMENT).length;
    assertFalse(isOffline(log, log.image()));
    for (int at = 0; at < size; at++) {
      if (isEpoch(log, at)) {
        continue;
      }
      SortedMap<String, byte[]> image = log.image();
      byte[] flipped = image.get(SEGMENT).clone();
      flipped[at] ^= 3; // A single bit would cost at most its batch.
      image.put(SEGMENT, flipped);
      assertEquals(at < synced, isOffline(log, image), "byte " + at + " of " + synced);
    }
  }

  /** No CRC covers a batch's leader epoch, so that leaders can write it. */
  private static boolean isEpoch(DamagedLog log, int at) {
    int begin = 0;
    for (long next = 2; log.sizeUpTo(next) <= at; next += 2) {
      begin = log.sizeUpTo(next);
    }
    int within = at - begin - RecordBatch.PARTITION_LEADER_EPOCH_AT;
    return within >= 0 && within < Integer.BYTES;
  }

  @Test
  void logThatWasCutEndsWhereItWasCut() throws IOException {
    DamagedLog log = logSyncedTwice(2);
    SortedMap<String, byte[]> image = log.image();
    disk.restore(image);
    new LogTruncation(disk, DamagedLog.FOLDER, log.partition).truncateTo(4);
    assertEquals(4, log.endOf(disk));
    assertEquals(4, SyncedOffsetFile.read(disk, DamagedLog.FOLDER, log.partition));
    disk.restore(image);
    new LogTruncation(disk, DamagedLog.FOLDER, log.partition)
        .truncateFullyAndStartAt(50, Optional.empty(), 0);
    assertEquals(50, log.endOf(disk));
  }

  @Test
  void logIsOpenedWithoutIt() throws IOException {
    DamagedLog log = logSyncedTwice(3);
    SortedMap<String, byte[]> image = log.image();
    assertTrue(image.containsKey(MARK));
    image.remove(MARK);
    assertFalse(isOffline(log, image));
  }
}
