package io.gofka.tools.scrub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Fault;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeDamageResponse;
import io.gofka.protocol.message.DescribeDamageResponse.ListedRange;
import io.gofka.tools.scrub.BrokerDamage.Totals;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A scrub on brokers 1 and 2. */
class ScrubProgressTest {
  private static final long PATIENCE_MS = 30_000;

  private final ScrubProgress progress =
      new ScrubProgress(reports(idle(), idle()), Duration.ofMillis(PATIENCE_MS), 0);

  private static DescribeDamageResponse idle() {
    return new DescribeDamageResponse().scrubbedBytes(1_000).foundRanges(5).repairedRanges(4);
  }

  private static DescribeDamageResponse reading(long waitingBytes) {
    return idle().waitingReplicas(1).waitingBytes(waitingBytes);
  }

  private static DescribeDamageResponse damaged(String problem) {
    var range = new ListedRange().topic("orders").endOffset(1).problem(problem);
    return idle().damagedReplicas(1).damage(List.of(range));
  }

  private static Partial<List<BrokerDamage>> reports(
      DescribeDamageResponse first, DescribeDamageResponse second) {
    return new Partial<>(List.of(BrokerDamage.of(1, first), BrokerDamage.of(2, second)), List.of());
  }

  private void assertOnlyFault(String part) {
    List<Fault> faults = progress.reports().faults();
    assertEquals(1, faults.size(), faults::toString);
    assertTrue(faults.get(0).message().contains(part), faults::toString);
  }

  @Test
  void scrubIsOverWhenAllIsReadAndEachRepairHasAnOutcome() {
    assertFalse(progress.onReports(reports(idle(), reading(10)), 1));
    assertFalse(progress.onReports(reports(idle(), damaged(null)), 2));
    assertTrue(progress.onReports(reports(idle(), damaged("No other replica runs.")), 3));
    assertEquals(List.of(), progress.reports().faults());
  }

  @Test
  void countsBeginWithTheScrub() {
    progress.onReports(
        reports(idle(), idle().scrubbedBytes(1_300).foundRanges(7).repairedRanges(5)), 1);
    assertEquals(
        List.of(new Totals(0, 0, 0), new Totals(300, 2, 1)),
        progress.reports().value().stream().map(BrokerDamage::counts).toList());
  }

  @Test
  void restartedBrokerHasNotFinishedItsScrub() {
    assertTrue(progress.onReports(reports(idle(), idle().incarnationId(new UUID(1, 1))), 1));
    assertOnlyFault("broker 2 has damaged records: it has restarted");
    assertEquals(1, progress.reports().value().size());
  }

  @Test
  void brokerWithoutAnAnswerIsNotAskedAgain() {
    Fault silent = ScrubAdmin.SURVEY.fault(2, ErrorCode.BROKER_NOT_AVAILABLE, "no answer");
    assertFalse(
        progress.onReports(
            new Partial<>(List.of(BrokerDamage.of(1, reading(10))), List.of(silent)), 1));
    assertTrue(progress.follows(1));
    assertFalse(progress.follows(2));
    assertOnlyFault("no answer");
  }

  @Test
  void onlyABusyBrokerWithoutProgressRunsOutOfTime() {
    assertFalse(progress.onReports(reports(idle(), reading(20)), 0));
    assertFalse(progress.onReports(reports(idle(), reading(10)), 2 * PATIENCE_MS));
    assertFalse(progress.onReports(reports(idle(), reading(10)), 3 * PATIENCE_MS));
    assertTrue(
        progress.onReports(reports(idle(), reading(10).scrubbedBytes(9_000)), 3 * PATIENCE_MS + 1));
    assertOnlyFault("broker 2 has damaged records: its scrub has made no progress for 30 s");
    assertEquals(10, progress.reports().value().get(1).waitingBytes());
  }
}
