package io.gofka.metadata.raft.shell;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.FoundNode;
import io.gofka.common.FoundNodes;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.Hello;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.formation.Ballot;
import io.gofka.metadata.raft.formation.PromiseReply;
import io.gofka.metadata.raft.formation.PromiseRequest;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.PromiseFile;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.node.TestVertx;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.Disk;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controllers that discovery finds, on real disks; what they say to each other stays in memory. */
class DiscoveredFormationVerticleTest {
  private static final Map<String, HostPort> PLACES =
      Map.of(
          "a", new HostPort("a", 1000), "b", new HostPort("b", 1000), "c", new HostPort("c", 1000));

  @TempDir Path directory;

  private final Map<HostPort, Node> nodes = new ConcurrentHashMap<>();

  private final class Node {
    final Vertx vertx = TestVertx.create();
    final Bus bus = new Bus(vertx);
    final Context loop;
    final HostPort place;
    final Path path;
    final Disk disk;
    final FormationVerticle formation;

    final Promise<String> broken = Promise.promise();

    Node(String name) throws Exception {
      this(name, PLACES.get(name), directory.resolve(name));
    }

    Node(String name, HostPort place, Path path) throws Exception {
      this.place = place;
      this.path = path;
      FileMetadataDirectory metadata = FileMetadataDirectory.open(path, name, place, false);
      disk = metadata.disk();
      formation =
          new FormationVerticle(
              bus,
              disk,
              new FormationVerticle.Start(
                  name,
                  OptionalInt.empty(),
                  UUID.randomUUID(),
                  Set.of(Role.CONTROLLER),
                  place,
                  new TreeMap<>(Map.of(name, place)),
                  OptionalInt.of(3),
                  Optional.empty()),
              metadata.identity());
      loop = TestVertx.deploy(vertx, formation);
      onLoop(
          () ->
              bus.serve(
                      RaftAddresses.HELLO,
                      hello ->
                          ask(hello.address(), RaftAddresses.NODE_STATUS, new NodeStatus.Asked()))
                  .compose(
                      served ->
                          bus.serve(
                              RaftAddresses.ASK_PROMISE,
                              call -> ask(call.address(), RaftAddresses.PROMISE, call.request())))
                  .compose(
                      served ->
                          bus.listen(
                              RaftAddresses.METADATA_LOG_BROKEN,
                              log -> broken.complete(log.why()))));
      nodes.put(place, this);
    }

    private <Q, R> Future<R> ask(
        HostPort address, io.gofka.platform.bus.Address<Q, R> what, Q question) {
      Node other = nodes.get(address);
      return other == null
          ? Future.failedFuture(new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "refused"))
          : other.bus.request(what, question);
    }

    <T> Future<T> begin(Supplier<Future<T>> action) {
      Promise<T> done = Promise.promise();
      loop.runOnContext(v -> action.get().onComplete(done));
      return done.future();
    }

    <T> T onLoop(Supplier<Future<T>> action) throws Exception {
      return await(begin(action));
    }

    /** Discovery finds all, also those that don't run. */
    Future<ReplicaIdentity> settle() {
      List<FoundNode> all =
          PLACES.entrySet().stream()
              .filter(one -> !one.getValue().equals(place))
              .map(one -> new FoundNode(one.getKey(), Set.of(Role.CONTROLLER), one.getValue()))
              .toList();
      bus.announce(PlatformAddresses.NODES_FOUND, new FoundNodes(all));
      return begin(formation::settle);
    }

    void stop() throws Exception {
      nodes.remove(place);
      await(vertx.close());
    }
  }

  @AfterEach
  void stopAll() throws Exception {
    for (Node node : List.copyOf(nodes.values())) {
      node.stop();
    }
  }

  @Test
  void threeThatFindEachOtherFormOneQuorum() throws Exception {
    List<Node> all = List.of(new Node("a"), new Node("b"), new Node("c"));
    List<Future<ReplicaIdentity>> settling = all.stream().map(Node::settle).toList();
    ReplicaIdentity first = await(settling.get(0));
    assertEquals(PLACES.keySet(), first.firstVoters().orElseThrow().voters().keySet());
    for (int i = 0; i < 3; i++) {
      ReplicaIdentity identity = await(settling.get(i));
      assertEquals(first.firstVoters(), identity.firstVoters());
      assertEquals(first.formedWith(), identity.formedWith());
      assertEquals(Optional.of(identity), IdentityFile.read(all.get(i).disk));
    }
  }

  /** Both would vote in the name of one. */
  @Test
  void copyOfARunningControllerGivesWay() throws Exception {
    List<Node> all = List.of(new Node("a"), new Node("b"), new Node("c"));
    for (Future<ReplicaIdentity> settling : all.stream().map(Node::settle).toList()) {
      await(settling);
    }
    Path copied = Files.createDirectory(directory.resolve("copy"));
    Files.copy(directory.resolve("a/identity"), copied.resolve("identity"));
    HostPort elsewhere = new HostPort("d", 1000);
    Node copy = new Node("a", elsewhere, copied);
    Node first = all.get(0);
    first.bus.announce(
        PlatformAddresses.NODES_FOUND,
        new FoundNodes(List.of(new FoundNode("a", Set.of(Role.CONTROLLER), elsewhere))));
    first.onLoop(() -> first.bus.request(RaftAddresses.HELLO, new Hello(elsewhere)));
    assertFalse(first.broken.future().isComplete(), "the one that was there first stays");
    copy.settle();
    assertEquals(
        "another node a is running at a:1000, according to discovery; this one, at d:1000, needs"
            + " another server.node_id",
        await(copy.broken.future()));
  }

  @Test
  void promiseOutlivesTheProcess() throws Exception {
    PromiseRequest request = new PromiseRequest(3, new Ballot(7, new UUID(1, 1)), Optional.empty());
    Node before = new Node("a");
    PromiseReply reply = before.onLoop(() -> before.bus.request(RaftAddresses.PROMISE, request));
    assertEquals(request.ballot(), reply.state().promised());
    before.stop();
    Node after = new Node("a");
    PromiseRequest earlier = new PromiseRequest(3, new Ballot(6, new UUID(1, 1)), Optional.empty());
    reply = after.onLoop(() -> after.bus.request(RaftAddresses.PROMISE, earlier));
    assertEquals(request.ballot(), reply.state().promised(), "it doesn't go back");
  }

  @Test
  void promiseThatCannotBeStoredIsNotGiven() throws Exception {
    Node node = new Node("a");
    Path inTheWay = Files.createDirectory(node.path.resolve(PromiseFile.NAME + Disk.TEMPORARY));
    PromiseRequest request = new PromiseRequest(3, new Ballot(7, new UUID(1, 1)), Optional.empty());
    assertThrows(
        ExecutionException.class,
        () -> node.onLoop(() -> node.bus.request(RaftAddresses.PROMISE, request)));
    Files.delete(inTheWay);
    node.onLoop(() -> node.bus.request(RaftAddresses.PROMISE, request));
    assertEquals(request.ballot(), PromiseFile.read(node.disk).promised());
  }

  @Test
  void directoryWithPromisesButWithoutItsIdentityIsRefused() throws Exception {
    Node node = new Node("a");
    PromiseRequest request = new PromiseRequest(3, new Ballot(7, new UUID(1, 1)), Optional.empty());
    node.onLoop(() -> node.bus.request(RaftAddresses.PROMISE, request));
    node.stop();
    Files.delete(node.path.resolve("identity"));
    IOException refused =
        assertThrows(
            IOException.class,
            () -> FileMetadataDirectory.open(node.path, "a", PLACES.get("a"), false));
    assertTrue(refused.getMessage().contains("identity"), refused.getMessage());
  }
}
