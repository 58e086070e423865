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
  void reportIsSentOnlyWithAllShards() {
    assertEquals(Optional.empty(), report.add(shardWith(2)));
    assertEquals(3, report.add(shardWith(1)).orElseThrow().logs().size());
  }

  @Test
  void tooManyLogsAreNotReportedInPart() {
    report.add(shardWith(StopReport.MAX_LOGS));
    assertTrue(report.add(shardWith(1)).isEmpty());
  }

  private static ShardStopped shardWith(int logs) {
    return new ShardStopped(2, Collections.nCopies(logs, new ReplicaLogReport()));
  }
}
