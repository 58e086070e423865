package io.gofka.node.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.partition.LogWithTrailingGap;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.record.Images;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileLogInspectionTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void gapBeforeALostBatchDoesNotCountAsRecords(int records) throws IOException {
    MemoryDisk disk = new MemoryDisk();
    LogWithTrailingGap.write(disk, new TopicIdPartition(Images.id("orders"), "orders", 0), records);

    InspectedLog log = FileLogInspection.of(List.of(disk), 0).logs().get(0);

    assertTrue(log.isPrefixOf(log), "a log equals itself");
    assertEquals(records, log.endOffset());
  }
}
