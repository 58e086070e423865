package io.gofka.metadata.raft.shell;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that is started under the name of another one that is alive. */
class NamesakeTest {
  private static final HostPort HERE = new HostPort("localhost", 42_079);
  private static final HostPort ITS_PLACE = new HostPort("localhost", 42_069);
  private static final HostPort OF_PEER = new HostPort("localhost", 42_070);
  private static final UUID PROCESS = new UUID(7, 7);

  @TempDir Path directory;

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final Promise<ReplicatedLog.LogBroken> ended = Promise.promise();
  private final Promise<Void> asked = Promise.promise();
  private volatile Future<NodeStatus> inItsPlace;
  private FormationVerticle formation;
  private Context loop;

  @BeforeEach
  void startAController() throws Exception {
    FileMetadataDirectory metadata = FileMetadataDirectory.open(directory, "n1", HERE, false);
    formation =
        new FormationVerticle(
            bus,
            metadata.disk(),
            new FormationVerticle.Start(
                "n1",
                PROCESS,
                Set.of(Role.CONTROLLER),
                HERE,
                new TreeMap<>(Map.of("n1", HERE, "n2", OF_PEER))),
            metadata.identity());
    loop = TestVertx.deploy(vertx, formation);
    onLoop(
        () ->
            bus.serve(RaftAddresses.HELLO, this::answer)
                .compose(
                    served -> bus.listen(RaftAddresses.METADATA_LOG_BROKEN, ended::tryComplete)));
  }

  private Future<NodeStatus> answer(Hello hello) {
    if (hello.address().equals(ITS_PLACE)) {
      // What follows from the answer happens before what waits for this.
      return inItsPlace.onComplete(answered -> vertx.setTimer(1, soon -> asked.tryComplete()));
    }
    return Future.succeededFuture(status("n2", new UUID(2, 2), OF_PEER));
  }

  private static NodeStatus status(String nodeId, UUID process, HostPort address) {
    var directories = new TreeMap<>(Map.of("n1", new UUID(1, 1), "n2", new UUID(1, 2)));
    return new NodeStatus(
        "cluster",
        nodeId,
        directories.get(nodeId),
        process,
        Set.of(Role.CONTROLLER),
        address,
        Standing.FORMED,
        directories,
        new TreeMap<>(Map.of("n1", ITS_PLACE, "n2", OF_PEER)),
        "n2");
  }

  private <T> T onLoop(Supplier<Future<T>> action) throws Exception {
    Promise<T> done = Promise.promise();
    loop.runOnContext(v -> action.get().onComplete(done));
    return await(done.future());
  }

  private ReplicaIdentity settle() throws Exception {
    return onLoop(formation::settle);
  }

  @Test
  void itGivesWayAndSaysWhereTheOtherOneIs() throws Exception {
    inItsPlace = Future.succeededFuture(status("n1", new UUID(1, 1), ITS_PLACE));
    loop.runOnContext(v -> formation.settle());
    assertEquals(
        "another node n1 is running at localhost:42069, according to n2; this one, at"
            + " localhost:42079, needs another server.node_id",
        await(ended.future()).why());
  }

  @Test
  void itStaysWhenNobodyIsThereAnyMore() throws Exception {
    inItsPlace = Future.failedFuture(new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "refused"));
    assertEquals(Standing.JOINED, settle().standing());
    await(asked.future());
    assertEquals(
        "n1",
        onLoop(() -> bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked())).nodeId());
    assertFalse(ended.future().isComplete());
  }

  @Test
  void itStaysWhenAnotherNodeIsThereByNow() throws Exception {
    inItsPlace = Future.succeededFuture(status("n2", new UUID(1, 1), ITS_PLACE));
    assertEquals(Standing.JOINED, settle().standing());
    assertTrue(settle().firstVoters().isEmpty());
    await(asked.future());
    assertEquals(
        "n1",
        onLoop(() -> bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked())).nodeId());
    assertFalse(ended.future().isComplete());
  }
}
