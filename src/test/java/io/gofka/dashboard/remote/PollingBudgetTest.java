package io.gofka.dashboard.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.report.ReportedGroup;
import io.gofka.protocol.ApiKey;
import io.gofka.support.InCi;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The requests that a cluster of 5,000 partitions and 10,000 groups gets from an open page. */
@InCi
class PollingBudgetTest {
  private ScriptedKafka kafka;

  @BeforeEach
  void start() throws Exception {
    kafka = new ScriptedKafka(500, 10_000);
    kafka.offerTransactions();
  }

  @AfterEach
  void stop() throws Exception {
    kafka.close();
  }

  @Test
  void firstViewHasAllOffsetsAndAllGroupsFollowWithinTwentySeconds() throws Exception {
    kafka.watch();

    assertEquals(Optional.empty(), kafka.get(() -> kafka.cluster.gap(Gap.Part.OFFSETS)));
    assertEquals(
        Gap.Kind.PARTIAL, kafka.get(() -> kafka.cluster.gap(Gap.Part.GROUPS)).orElseThrow().kind());
    assertRequestsAtMost(75, 10);

    kafka.pass(20);

    assertEquals(10_000, groups());
    assertEquals(Optional.empty(), kafka.get(() -> kafka.cluster.gap(Gap.Part.GROUPS)));
    assertRequestsAtMost(310, 16);
  }

  @Test
  void brokersThatTellTheOffsetsOfSingleGroupsAreAskedForFewerGroups() throws Exception {
    kafka.brokers.offer(ApiKey.OFFSET_FETCH, 1, 7);
    kafka.watch();
    kafka.pass(1);

    assertEquals(2 * 3 * (50 / 3), kafka.requests().get(ApiKey.OFFSET_FETCH));
  }

  private int groups() throws Exception {
    return kafka.get(
        () ->
            kafka.cluster.nodes().values().stream()
                .mapToInt(node -> node.section(ReportedGroup.SECTION).size())
                .sum());
  }

  /** The client repeats a Metadata request that is slow, so the bounds leave room for that. */
  private void assertRequestsAtMost(int all, int ofMetadata) {
    Map<ApiKey, Long> requests = kafka.requests();
    assertTrue(
        requests.values().stream().mapToLong(count -> count).sum() <= all
            && requests.get(ApiKey.METADATA) <= ofMetadata,
        requests::toString);
  }
}
