package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.QuietRecovery;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.partition.LogState;
import io.gofka.platform.disk.FaultyDisk;
import io.gofka.platform.disk.FaultyDisk.Fault;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A partition's only replica has a journal, and its disk loses or damages a part of its segment.
 */
@ExtendWith(QuietRecovery.class)
class JournalRecoveryTest {
  private static final String LARGE = "x".repeat(70_000);
  private static final int SECTOR_BYTES = 512;

  private final MemoryDisk disk = new MemoryDisk();
  private final FaultyDisk faults = new FaultyDisk(disk, "faulty");
  private final ShardFixture fixture = new ShardFixture(faults);
  private final ManualShardHost host = fixture.host();
  private final TopicIdPartition orders =
      fixture.create("orders", Map.of("gofka.durability", "fsync"));
  private final String segment = LogFiles.segment(orders.toString(), 0);

  @BeforeEach
  void start() throws IOException {
    fixture.withJournals(ShardFixture.LARGE_JOURNAL);
    fixture.start();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2 * SECTOR_BYTES})
  void syncedBatchesBehindADamagedSectorAreKeptInAFile(int sectorAt) throws IOException {
    append(LARGE);
    append(LARGE);
    byte[] damaged = withSector(sectorAt, 0x5a);

    startBeforeAnySyncIsNoted(damaged);

    assertEquals(1, disk.files(LogFiles.DAMAGED).size());
    assertArrayEquals(damaged, disk.content(disk.files(LogFiles.DAMAGED).getFirst()));
  }

  @Test
  void syncedBatchesBehindADamagedJournaledBatchAreKeptInAFile() throws IOException {
    append("j".repeat(4 * SECTOR_BYTES));
    append(LARGE);

    startBeforeAnySyncIsNoted(withSector(SECTOR_BYTES, 0x5a));

    assertEquals(1, fixture.records(orders).size());
    assertEquals(1, disk.files(LogFiles.DAMAGED).size());
  }

  @Test
  void damageThatTheJournalMakesGoodLeavesNoFile() throws IOException {
    append("j".repeat(4 * SECTOR_BYTES));
    append("behind");

    startBeforeAnySyncIsNoted(withSector(SECTOR_BYTES, 0x5a));

    assertEquals(2, fixture.records(orders).size());
    assertEquals(List.of(), disk.files(LogFiles.DAMAGED));
  }

  @Test
  void sectorThatAPowerFailureHasNotWrittenLeavesNoFile() throws IOException {
    fixture.arrive(orders, LARGE);
    fixture.arrive(orders, LARGE);
    host.runAll();

    startBeforeAnySyncIsNoted(withSector(SECTOR_BYTES, 0));

    assertEquals(List.of(), disk.files(LogFiles.DAMAGED));
  }

  @Test
  void unfinishedWriteOfAValueThatHoldsABatchLeavesNoFile() throws IOException {
    fixture.arrive(orders, LARGE.repeat(2));
    fixture.arrive(orders, LARGE);
    host.runAll();
    ByteBuf both = Unpooled.wrappedBuffer(disk.content(segment));
    int second = new RecordBatch(both, 0).sizeInBytes();
    ByteBuf beginning = both.slice(0, SECTOR_BYTES);
    ByteBuf inValue = both.slice(second, both.writerIndex() - second);

    startBeforeAnySyncIsNoted(ByteBufUtil.getBytes(Unpooled.wrappedBuffer(beginning, inValue)));

    assertEquals(List.of(), disk.files(LogFiles.DAMAGED));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nextStartRestoresWhatAFailedSyncHasLost(boolean losesPower) throws IOException {
    append("j".repeat(4 * SECTOR_BYTES));
    append("behind");
    List<String> acknowledged = fixture.records(orders);
    passMinutes(29);
    host.advance(TimeUnit.MINUTES.toMillis(1));
    host.endTurn();
    faults.fail(Fault.EIO, 1, false);
    host.runWrite();
    host.runAll();
    assertTrue(fixture.partition(orders).hasSyncFailed());
    disk.put(segment, withSector(SECTOR_BYTES, 0)); // The kernel has dropped the page.
    passMinutes(70);
    assertEquals(LogState.OFFLINE, fixture.state(orders));

    if (losesPower) {
      faults.losePower(new Random(1));
    } else {
      assertTrue(fixture.stop());
    }
    fixture.start();

    assertEquals(acknowledged, fixture.records(orders));
  }

  private void passMinutes(int count) {
    for (int minute = 0; minute < count; minute++) {
      host.advance(TimeUnit.MINUTES.toMillis(1));
      host.runAll();
    }
  }

  private void append(String value) {
    assertEquals(ErrorCode.NONE, fixture.errorOfAppend(orders, value));
  }

  private byte[] withSector(int position, int value) {
    byte[] bytes = disk.content(segment).clone();
    Arrays.fill(bytes, position, position + SECTOR_BYTES, (byte) value);
    return bytes;
  }

  /** Neither the journal nor the synced offset knows of the segment's syncs. */
  private void startBeforeAnySyncIsNoted(byte[] content) throws IOException {
    SortedMap<String, byte[]> files = disk.image();
    files.remove(LogFiles.in(orders.toString(), LogFiles.SYNCED_OFFSET));
    files.put(segment, content);
    disk.restore(files);
    fixture.start();
  }
}
