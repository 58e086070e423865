package io.gofka.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.cli.CommandLineCalls;
import io.gofka.cli.ScriptedPartitions;
import io.gofka.common.ErrorCode;
import io.gofka.node.TestVertx;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The state of a topic whose first partition is being moved to broker 3, which is behind. */
class TopicsCommandTest {
  private final Vertx vertx = TestVertx.forTest();
  private ScriptedPartitions cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new ScriptedPartitions(vertx);
    cluster.replicas.put(0, List.of(1, 2, 3));
    cluster.moving.put(0, List.of(1, 3));
    cluster.pollsUntilDone = Integer.MAX_VALUE;
    cluster.adding = List.of(3);
    cluster.outOfSync = Set.of(3);
  }

  private String state() {
    CommandLineCalls command = new CommandLineCalls();
    String address = cluster.node.address().toString();
    assertEquals(0, command.run(List.of("topics", "--bootstrap", address)), command.err::toString);
    String table = command.out.toString().strip();
    return table.substring(table.lastIndexOf("  ")).strip();
  }

  @Test
  void newReplicaOfAReassignmentIsNoTrouble() {
    assertEquals("ok", state());
  }

  @Test
  void oldReplicaIsMissedDuringAReassignmentToo() {
    cluster.outOfSync = Set.of(2);
    assertEquals("1 partition with replicas out of sync", state());
  }

  @Test
  void partitionThatIsNotMovedCountsBesideIt() {
    cluster.replicas.put(1, List.of(2, 3));
    assertEquals("1 partition with replicas out of sync", state());
  }

  @Test
  void userWhoMayNotListReassignmentsGetsTheListAllTheSame() {
    cluster.listingOfMoves = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
    assertEquals("1 partition with replicas out of sync", state());
  }
}
