package io.gofka.dashboard.area.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Batches;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MarkerScanTest {
  private final MarkerScan scan = new MarkerScan(0);

  /** Producer 7 commits at offset 2, producer 8 aborts at offset 3. */
  private static ByteBuf log() {
    ByteBuf[] batches = {
      Batches.transactional(7, 0, 0, 1, "a"),
      Batches.transactional(8, 0, 0, 1, "b"),
      Batches.marker(EndTxnMarker.Type.COMMIT, 7, 0, 0, 1),
      Batches.marker(EndTxnMarker.Type.ABORT, 8, 0, 0, 1)
    };
    for (int offset = 0; offset < batches.length; offset++) {
      new RecordBatch(batches[offset], batches[offset].readerIndex()).assign(offset, 0);
    }
    return Unpooled.wrappedBuffer(batches);
  }

  private void read(int missingBytes) {
    ByteBuf log = log();
    scan.onRead(log.slice(0, log.readableBytes() - missingBytes), 4);
    log.release();
  }

  private Optional<String> whyHidden(long producerId, boolean stable) {
    JsonObject batch =
        new JsonObject()
            .put("producerId", producerId)
            .put("stable", stable)
            .put("transaction", scan.transactionOf(producerId));
    return RecordQuestions.whyHidden(batch, 1);
  }

  @Test
  void nextMarkerOfItsProducerDecidesOnARecord() {
    read(0);
    assertFalse(scan.canGoOn());
    assertEquals(Optional.empty(), whyHidden(7, true));
    assertTrue(whyHidden(7, false).orElseThrow().contains("is held back"));
    assertTrue(whyHidden(8, true).orElseThrow().endsWith("producer 8 was aborted at offset 3."));
    assertTrue(whyHidden(9, false).orElseThrow().endsWith("producer 9 is still open."));
  }

  @Test
  void batchThatIsCutOffIsLeftForTheNextRead() {
    read(1);
    assertTrue(scan.canGoOn());
    assertEquals(3, scan.nextOffset());
    assertEquals("unknown", scan.transactionOf(8).getString("outcome"));
  }
}
