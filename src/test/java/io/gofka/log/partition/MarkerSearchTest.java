package io.gofka.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.LogFiles;
import io.gofka.metadata.record.Images;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.protocol.record.EndTxnMarker;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MarkerSearchTest {
  @Test
  void damagedMarkerDoesNotCountAsMissing() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    ByteBuf marker =
        new EndTxnMarker(EndTxnMarker.Type.ABORT, 0)
            .batch(UnpooledByteBufAllocator.DEFAULT, 7, (short) 0, 0);
    var log = ClosedSegment.write(disk, new TopicIdPartition(Images.id("t"), "t", 0), marker);
    var search = new MarkerSearch(log, 0, Set.of(7L, 8L));
    assertEquals(Set.of(8L), search.producersWithoutMarker());

    disk.flip(LogFiles.segment("t-0", 0), RecordBatch.PRODUCER_ID_AT, 0);

    assertThrows(IOException.class, search::producersWithoutMarker);
    log.closeFiles();
  }
}
