package io.gofka.log.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.BrokerRun;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RunFileTest {
  private static final RunFile.Name NAME = new RunFile.Name(0, new LogShards(1));

  /** Release 0.5.0 reads six words of a line. It distrusts a CACHED log after a power failure. */
  @Test
  void releaseWithoutJournalReadsAJournaledReplicaAsCached() throws IOException {
    var disk = new MemoryDisk();
    var orders = new TopicIdPartition(new UUID(1, 1), "orders", 0);
    var replicas = Map.of(orders, new RunFile.Replica(RunFile.State.JOURNALED, 100, 5));
    var file = new RunFile(1, new BrokerRun(new UUID(2, 2), 20), Optional.of("boot"), 1, replicas);

    file.write(disk, NAME);

    String text = new String(disk.content(NAME.toString()), UTF_8);
    assertTrue(text.contains(" orders 0 CACHED 100 5 JOURNALED\n"), text);
    assertEquals(Map.of(NAME, file), RunFile.readAll(disk, NAME));
  }
}
