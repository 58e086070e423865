package io.gofka.log.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.protocol.message.ReportReplicasCommand.ReplicaLogReport;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StopReportTest {
  private final StopReport report = new StopReport();

  @Test
  void reportIsSentOnceAndOnlyWithAllShards() {
    report.add(shardWith(2));
    assertEquals(Optional.empty(), report.take());
    report.add(shardWith(1));
    assertEquals(3, report.take().orElseThrow().logs().size());
    assertEquals(Optional.empty(), report.take());
  }

  @Test
  void tooManyLogsAreNotReportedInPart() {
    report.add(shardWith(StopReport.MAX_LOGS));
    report.add(shardWith(1));
    assertTrue(report.take().isEmpty());
  }

  private static ShardStopped shardWith(int logs) {
    return new ShardStopped(2, Collections.nCopies(logs, new ReplicaLogReport()));
  }
}
