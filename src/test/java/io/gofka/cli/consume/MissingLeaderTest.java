package io.gofka.cli.consume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.TopicPartition;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ListOffsetsRequest;
import io.gofka.protocol.message.ListOffsetsResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.gofka.protocol.message.ListOffsetsResponse.ListOffsetsTopicResponse;
import io.gofka.support.InLongRuns;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Brokers 1 and 2 lead t-0 and t-1. They tell offsets, and never answer a fetch. */
class MissingLeaderTest {
  private final Vertx vertx = TestVertx.forTest();
  private final CommandLineCalls calls = new CommandLineCalls();
  private volatile long endOffset;
  private ScriptedCluster nodes;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 2, this::answer);
    nodes.create("t", 2);
  }

  private ApiMessage answer(int nodeId, Asked asked) {
    if (!(asked.request() instanceof ListOffsetsRequest request)) {
      return null;
    }
    var wanted = request.topics().get(0).partitions().get(0);
    var found =
        new ListOffsetsPartitionResponse()
            .partitionIndex(wanted.partitionIndex())
            .offset(wanted.timestamp() == -1 ? endOffset : 0);
    return new ListOffsetsResponse()
        .topics(List.of(new ListOffsetsTopicResponse().name("t").partitions(List.of(found))));
  }

  private void assertFailsWith(String begin, String... options) {
    String address = nodes.node(1).address().toString();
    List<String> line = new ArrayList<>(List.of("consume", "t", "--bootstrap", address));
    line.addAll(List.of(options));
    assertEquals(1, calls.run(line));
    assertTrue(calls.err.toString().startsWith(begin), calls.err.toString());
  }

  @Test
  void groupIsWarnedThatItCommitsWhatASearchHides() {
    nodes.lead(new TopicPartition("t", 0), -1);
    nodes.lead(new TopicPartition("t", 1), -1);
    assertFailsWith(
        "Warning: group 'g' also commits the records that don't match",
        "--group=g",
        "--end",
        "--search=ann",
        "--timeout=600");
  }

  @Test
  void offlinePartitionIsNamedAndNotWaitedFor() {
    nodes.lead(new TopicPartition("t", 1), -1);
    assertFailsWith("Offline and not read: t-1. ", "--timeout=600");
  }

  @InLongRuns
  @Test
  void silentLeaderIsNamedWithItsAddressAfterTheTimeout() {
    nodes.silence(2);
    assertFailsWith(
        "No answer in time from broker 2 at " + nodes.node(2).address() + ", so not read: t-1. ",
        "--timeout=10");
    assertFalse(calls.err.toString().contains("'gofka tiered'"), calls.err.toString());
  }

  @InLongRuns
  @Test
  void unansweredSearchByTimeMayWaitForTheBucket() {
    nodes.silence(2);
    assertFailsWith("No answer in time from broker 2 ", "--timeout=10", "--from=1h");
    assertTrue(calls.err.toString().contains("'gofka tiered'"), calls.err.toString());
  }

  @InLongRuns
  @Test
  void recordsThatDoNotComeEndTheCommandAfterTheTimeout() {
    endOffset = 5;
    assertFailsWith("No record within 10 s, and not read to the end: t-0, t-1. ", "--timeout=10");
    assertTrue(calls.err.toString().contains("'gofka tiered'"), calls.err.toString());
  }
}
