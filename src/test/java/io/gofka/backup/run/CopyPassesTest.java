package io.gofka.backup.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A source forms other batches in each pass. Its log lacks offset 2, which is doubted. */
class CopyPassesTest {
  private final CopyPasses passes = new CopyPasses();

  @BeforeEach
  void twoPassesWithOtherBatches() {
    assertFalse(isConfirmed(batch("v", 0, 1, 3, 4)));
    assertFalse(isConfirmed(batch("v", 0), batch("v", 1, 3, 4)));
  }

  @Test
  void sameRecordsConfirmThePass() {
    assertTrue(isConfirmed(batch("v", 0, 1), batch("v", 3), batch("v", 4, 5)));
  }

  @Test
  void recordThatCompactionHasRemovedMeanwhileLeavesTheDoubt() {
    assertFalse(isConfirmed(batch("v", 0), batch("v", 3, 4)));
  }

  @Test
  void otherValueAtTheSameOffsetLeavesTheDoubt() {
    assertFalse(isConfirmed(batch("v", 0, 1), batch("other", 3, 4)));
  }

  @Test
  void gapAfterTheEndOfThePassBeforeLeavesTheDoubt() {
    assertFalse(isConfirmed(batch("v", 0, 1), batch("v", 3, 4), batch("v", 6)));
  }

  private boolean isConfirmed(RecordBatch... pass) {
    passes.onNextPass();
    passes.onDoubted(0, List.of(pass));
    passes.onCopied(List.of(pass));
    return !passes.mayLackDeletions();
  }

  private static RecordBatch batch(String value, long... offsets) {
    try (var builder =
        MemoryRecords.builder(
            ByteBuffer.allocate(256), Compression.NONE, TimestampType.CREATE_TIME, offsets[0])) {
      for (long offset : offsets) {
        builder.appendWithOffset(offset, new SimpleRecord(offset, value.getBytes(UTF_8)));
      }
      return new RecordBatch(Unpooled.copiedBuffer(builder.build().buffer()), 0);
    }
  }
}
