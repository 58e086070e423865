package io.gofka.metadata.raft.shell;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.QuorumState;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.ReplicatedLog.Leadership;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.core.RaftEnvelope;
import io.gofka.metadata.raft.core.RaftMessage;
import io.gofka.metadata.raft.shell.ShellNode.Network;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.StallingDisk;
import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shells on real event loops and real disks; messages travel in memory. */
class RaftShellTest {
  private static final List<String> NAMES = List.of("a", "b", "c");

  @TempDir Path scratch;
  private final Network network = new Network();
  private final List<ShellNode> nodes = new ArrayList<>();
  private UnaryOperator<Disk> disks = disk -> disk;

  @AfterEach
  void closeAll() throws Exception {
    for (ShellNode node : nodes) {
      node.kill();
    }
  }

  // ---- A quorum of one.

  private ShellNode alone() throws Exception {
    ShellNode node = ShellNode.alone(scratch);
    nodes.add(node);
    node.open();
    Await.until("it leads", node::leads);
    return node;
  }

  private void close(ShellNode node) throws Exception {
    nodes.remove(node);
    node.close();
  }

  @Test
  void everyStartLeadsInANewTermAfterAllThatWasCommittedBefore() throws Exception {
    ShellNode node = alone();
    assertEquals(List.of("TERM_START 1", new Leadership(1, "n1", true)), node.events);
    assertEquals(1, node.propose(42));
    node.awaitNumber(42);
    close(node);

    ShellNode again = alone();
    assertEquals(
        List.of("TERM_START 1", 42, "TERM_START 2", new Leadership(2, "n1", true)), again.events);
  }

  @Test
  void nothingIsDeliveredBeforeItsProposerKnowsItsIndex() throws Exception {
    ShellNode node = alone();
    for (int i = 1; i <= 300; i++) {
      int number = i;
      node.onLoop(
          () -> {
            int before = node.events.size();
            assertEquals(number, node.shell.propose(Unpooled.copyInt(number)));
            assertEquals(before, node.events.size());
            return Future.succeededFuture();
          });
      node.awaitNumber(number);
    }
  }

  @Test
  void closeFlushesAndDeliversWhatWasProposed() throws Exception {
    ShellNode node = alone();
    node.onLoop(
        () -> {
          for (int i = 0; i < 10; i++) {
            node.shell.propose(Unpooled.copyInt(i));
          }
          return Future.fromCompletionStage(node.shell.close());
        });
    ApiException refused = assertThrows(ApiException.class, () -> node.propose(11));
    assertEquals(ErrorCode.NOT_CONTROLLER, refused.errorCode());
    assertEquals(10, node.state().size());
    close(node);
    assertEquals(10, alone().state().size());
  }

  @Test
  void longLogIsReplayedInSlicesAndInOrder() throws Exception {
    ShellNode node = alone();
    node.onLoop(
        () -> {
          for (int i = 0; i < 40; i++) {
            byte[] large = new byte[RaftShell.DELIVERY_SLICE_BYTES / 4];
            node.shell.propose(Unpooled.wrappedBuffer(large).setInt(0, i));
          }
          return Future.succeededFuture();
        });
    node.awaitNumber(39);
    close(node);
    ShellNode again = alone();
    again.awaitNumber(39);
    List<Object> replayed = new ArrayList<>();
    replayed.add("TERM_START 1");
    for (int i = 0; i < 40; i++) {
      replayed.add(i);
    }
    replayed.add("TERM_START 2");
    replayed.add(new Leadership(2, "n1", true));
    assertEquals(replayed, again.events);
  }

  @Test
  void proposalsAreBoundedInNumberAndSize() throws Exception {
    ShellNode node = alone();
    ApiException tooLarge =
        assertThrows(
            ApiException.class,
            () ->
                node.onLoop(
                    () -> {
                      byte[] large = new byte[RaftStorage.MAX_PAYLOAD_BYTES + 1];
                      node.shell.propose(Unpooled.wrappedBuffer(large));
                      return Future.succeededFuture();
                    }));
    assertEquals(ErrorCode.RECORD_LIST_TOO_LARGE, tooLarge.errorCode());
    ApiException tooMany =
        assertThrows(
            ApiException.class,
            () ->
                node.onLoop(
                    () -> {
                      for (int i = 0; i <= 10_000; i++) {
                        node.shell.propose(Unpooled.copyInt(i));
                      }
                      return Future.succeededFuture();
                    }));
    assertEquals(ErrorCode.NOT_CONTROLLER, tooMany.errorCode());
  }

  @Test
  void snapshotTakesThePlaceOfWhatLedToItAtTheNextStart() throws Exception {
    ShellNode node = alone();
    for (int i = 0; i < 50; i++) {
      node.propose(i);
    }
    node.awaitNumber(49);
    node.takeSnapshot();
    node.propose(50);
    node.awaitNumber(50);
    SortedMap<Long, Integer> state = node.state();
    close(node);

    ShellNode again = alone();
    assertEquals(50, again.snapshotIndex());
    assertEquals(state, again.state());
    assertEquals("snapshot 50", again.events.get(0));
  }

  @Test
  void readIsAnsweredWithWhatWasDelivered() throws Exception {
    ShellNode node = alone();
    node.propose(7);
    node.awaitNumber(7);
    long index = node.onLoop(() -> Future.fromCompletionStage(node.shell.readIndex()));
    assertTrue(index >= 1, "index " + index);
  }

  // ---- Three controllers.

  private ReplicaIdentity formed(UUID directoryId) {
    SortedMap<String, Voter> voters = new TreeMap<>();
    SortedMap<String, UUID> directories = new TreeMap<>();
    for (String name : NAMES) {
      voters.put(name, new Voter(name, Optional.empty(), new HostPort(name, 1)));
      directories.put(name, directoryId);
    }
    return ReplicaIdentity.of(directoryId).formed(new VoterSet(voters), directories);
  }

  private ShellNode start(String name) throws Exception {
    return start(name, scratch.resolve(name), true);
  }

  private ShellNode start(String name, Path directory, boolean forms) throws Exception {
    return create(name, directory, forms).open();
  }

  private ShellNode create(String name, Path directory, boolean forms) throws Exception {
    FileMetadataDirectory made =
        FileMetadataDirectory.open(directory, name, new HostPort(name, 1), false);
    if (made.identity().standing() == Standing.NEW) {
      UUID id = made.identity().directoryId();
      ReplicaIdentity decided = forms ? formed(id) : made.identity().joined();
      IdentityFile.write(made.disk(), decided);
      made = new FileMetadataDirectory(made.disk(), decided);
    }
    FileMetadataDirectory wrapped =
        new FileMetadataDirectory(disks.apply(made.disk()), made.identity());
    ShellNode node = new ShellNode(network, wrapped, name, 1);
    nodes.add(node);
    return node;
  }

  private void kill(ShellNode node) throws Exception {
    nodes.remove(node);
    node.kill();
  }

  private ShellNode leader() {
    List<ShellNode> leaders = new ArrayList<>();
    Await.until(
        "a node leads", () -> leaders.addAll(nodes.stream().filter(ShellNode::leads).toList()));
    return leaders.get(0);
  }

  private void startAll() throws Exception {
    for (String name : NAMES) {
      start(name);
    }
  }

  /**
   * Starts a quorum in which no election timeout expires, so that a busy machine changes no leader.
   * Node a wins the first election with a short timeout, hands over to b, and restarts without it.
   */
  private void startAllWithALastingLeader() throws Exception {
    ShellNode first = start("a");
    network.electionTimeoutMs = Hang.NEVER_MS;
    ShellNode lasting = start("b");
    start("c");
    network.onSent =
        send -> {
          if (send.envelope().message() instanceof RaftMessage.TransferNow) {
            first.cut(true); // It must not stand against b, which has only this election.
          }
        };
    Await.until(
        "b leads",
        () -> {
          first.onLoop(
              () -> {
                if (first.leads()) {
                  first.shell.transferLeadership(Optional.of("b"));
                }
                return Future.succeededFuture();
              });
          return lasting.leads();
        });
    close(first);
    ShellNode restarted = start("a");
    Await.until("a follows b", () -> restarted.leaderNodeId().equals("b"));
    network.electionTimeoutMs = ShellNode.ELECTION_TIMEOUT_MS;
  }

  /** Proposes where the leader is, until one takes it. */
  private void propose(int number) {
    Await.until(
        number + " is proposed",
        () -> {
          for (ShellNode node : nodes) {
            if (node.leads()) {
              return node.commit(number);
            }
          }
          return false;
        });
  }

  @Test
  void threeElectALeaderAndDeliverTheSame() throws Exception {
    startAllWithALastingLeader();
    leader();
    for (int i = 0; i < 20; i++) {
      propose(i);
    }
    for (ShellNode node : nodes) {
      node.awaitNumber(19);
      assertEquals(
          java.util.stream.IntStream.range(0, 20).boxed().toList(),
          List.copyOf(node.state().values()),
          node.nodeId);
    }
    QuorumState quorum = leader().quorum();
    assertEquals(
        3,
        quorum.replicas().stream()
            .filter(replica -> replica.voter())
            .map(replica -> replica.key().nodeId())
            .collect(Collectors.toSet())
            .size(),
        quorum::toString);
  }

  @Test
  void killOfTheLeaderLosesNothingAndTheRestGoesOn() throws Exception {
    startAll();
    propose(1);
    ShellNode first = leader();
    kill(first);
    propose(2);
    start(first.nodeId).awaitNumber(2);
    for (ShellNode node : nodes) {
      node.awaitNumber(2);
      assertEquals(List.of(1, 2), List.copyOf(node.state().values()));
    }
  }

  @Test
  void leaderThatStopsHandsOverBeforeItGoes() throws Exception {
    startAllWithALastingLeader();
    propose(1);
    close(leader());
    propose(2);
  }

  /** The others have the first entry of its term before its own disk has it. */
  @Test
  void controllerThatBecomesTheLeaderWhileItStopsEndsAllTheSame() throws Exception {
    CountDownLatch appending = new CountDownLatch(1);
    CountDownLatch diskWorks = new CountDownLatch(1);
    AtomicReference<ShellNode> candidate = new AtomicReference<>();
    disks =
        disk ->
            new StallingDisk(
                disk,
                () -> {
                  if (isAppending() && appending.getCount() > 0) {
                    candidate.get().cut(true);
                    appending.countDown();
                    diskWorks.await();
                  }
                  return null;
                });
    network.electionTimeoutMs = 1_000;
    candidate.set(start("a"));
    disks = disk -> disk;
    network.electionTimeoutMs = Hang.NEVER_MS; // Only the first one stands for election.
    start("b");
    start("c");
    assertTrue(appending.await(LIMIT.toSeconds(), TimeUnit.SECONDS));

    ShellNode stopping = candidate.get();
    AtomicReference<Future<Void>> closed = new AtomicReference<>();
    stopping.onLoop(
        () -> {
          closed.set(Future.fromCompletionStage(stopping.shell.close()));
          return Future.succeededFuture();
        });
    stopping.cut(false);
    // On a slow machine it may have given up before; it has to end then, too.
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    while (!stopping.leads() && System.nanoTime() < deadline) {
      Thread.onSpinWait();
    }
    diskWorks.countDown();
    ShellNode.await(closed.get());
  }

  private static boolean isAppending() {
    return isCalledFrom("EntrySegments", "append");
  }

  private static boolean isCalledFrom(String className, String methodName) {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames.anyMatch(
                    frame ->
                        frame.getClassName().endsWith("." + className)
                            && frame.getMethodName().equals(methodName)));
  }

  @Test
  void restartOfAllKeepsWhatWasCommitted() throws Exception {
    startAll();
    for (int i = 0; i < 10; i++) {
      propose(i);
    }
    for (ShellNode node : List.copyOf(nodes)) {
      kill(node);
    }
    startAll();
    propose(10);
    for (ShellNode node : nodes) {
      node.awaitNumber(10);
      assertEquals(11, node.state().size());
    }
  }

  @Test
  void leaderWithoutAMajorityGivesUpAndItsProposalsWait() throws Exception {
    startAll();
    propose(1);
    ShellNode old = leader();
    old.cut(true);
    Await.until("another leads", () -> nodes.stream().anyMatch(n -> n != old && n.leads()));
    Await.until("the old one gives up", () -> !old.leads());
    propose(2);
    old.cut(false);
    old.awaitNumber(2);
    assertEquals(List.of(1, 2), List.copyOf(old.state().values()));
  }

  @Test
  void emptiedControllerFollowsBySnapshotWithoutAVote() throws Exception {
    startAllWithALastingLeader();
    for (int i = 0; i < 30; i++) {
      propose(i);
    }
    for (ShellNode node : nodes) {
      node.awaitNumber(29);
      node.takeSnapshot();
    }
    ShellNode lost = nodes.stream().filter(node -> !node.leads()).findFirst().orElseThrow();
    kill(lost);
    propose(30);
    ShellNode again = start(lost.nodeId, scratch.resolve("emptied"), false);
    again.awaitNumber(30);
    assertEquals(31, again.state().size());
    QuorumState quorum = leader().quorum();
    UUID directory = again.metadata.identity().directoryId();
    assertTrue(
        quorum.replicas().stream()
            .anyMatch(replica -> replica.key().directoryId().equals(directory) && !replica.voter()),
        quorum::toString);
  }

  @Test
  void controllerIsAddedAndRemovedWhileEntriesAreCommitted() throws Exception {
    startAllWithALastingLeader();
    propose(1);
    ShellNode fourth = start("d", scratch.resolve("d"), false);
    ReplicaKey key = new ReplicaKey("d", fourth.metadata.identity().directoryId());
    fourth.awaitNumber(1);
    ShellNode leader = leader();
    leader.onLoop(() -> Future.fromCompletionStage(leader.shell.addVoter(key)));
    propose(2);
    assertEquals(4, leader().quorum().voters().voters().size());
    leader.onLoop(
        () -> Future.fromCompletionStage(leader.shell.removeVoter("d", Optional.empty())));
    propose(3);
    assertEquals(3, leader().quorum().voters().voters().size());
  }

  // ---- A log that names this node as the only voter, in a quorum that has changed since.

  private static final Voter A_WITH_LOST_DIRECTORY = voter("a", new UUID(1, 1));

  private static Voter voter(String name, UUID directoryId) {
    return new Voter(name, Optional.of(directoryId), new HostPort(name, 1));
  }

  private static Voter voter(ShellNode node) {
    return voter(node.nodeId, node.metadata.identity().directoryId());
  }

  /** Writes a log of term 1 in which each entry makes the next voter the only voter. */
  private void writeLog(ShellNode node, Voter... onlyVoters) throws Exception {
    List<LogEntry> entries = new ArrayList<>();
    for (Voter voter : onlyVoters) {
      entries.add(
          new LogEntry(1, entries.size(), LogEntry.Kind.CONFIG, VoterSet.of(voter).encode()));
    }
    var hard = Optional.of(new HardState(1, Optional.empty()));
    try (var storage = RaftStorage.open(node.metadata.disk())) {
      storage.persist(
          List.of(new Persist(1, hard, OptionalLong.empty(), entries, Optional.empty())));
    }
  }

  @Test
  void logOpensWithoutALeaderWhenItsOnlyVoterIsTheLostDirectoryOfThisNode() throws Exception {
    ShellNode emptied = create("a", scratch.resolve("a"), false);
    writeLog(emptied, A_WITH_LOST_DIRECTORY);

    emptied.open();

    assertEquals(QuorumState.Role.FOLLOWER, emptied.quorum().role());
    assertEquals(VoterSet.of(A_WITH_LOST_DIRECTORY), emptied.quorum().voters());
  }

  @Test
  void nodeAsksItsContactsForTheLeaderWhenItsOnlyVoterIsItsLostDirectory() throws Exception {
    ShellNode leader = create("b", scratch.resolve("b"), false);
    writeLog(leader, A_WITH_LOST_DIRECTORY, voter(leader));
    leader.open();
    propose(1);
    ShellNode emptied = create("a", scratch.resolve("a"), false);
    writeLog(emptied, A_WITH_LOST_DIRECTORY);

    emptied.beginOpening();

    emptied.awaitNumber(1);
    assertEquals(leader.state(), emptied.state());
  }

  /** Node b has the entry that makes b a voter; node a has lost that entry in a crash. */
  @Test
  void logOfTheOnlyVoterOpensWhenAnotherNodeBecomesTheLeaderFirst() throws Exception {
    network.electionTimeoutMs = Hang.NEVER_MS;
    AtomicBoolean stalls = new AtomicBoolean();
    CountDownLatch diskWorks = new CountDownLatch(1);
    disks =
        disk ->
            new StallingDisk(
                disk,
                () -> {
                  if (stalls.get() && isCalledFrom("RaftStorage", "persist")) {
                    diskWorks.await();
                  }
                  return null;
                });
    ShellNode slow = create("a", scratch.resolve("a"), false);
    writeLog(slow, voter(slow));
    stalls.set(true); // Its vote for itself doesn't become durable.
    var heartbeat =
        new RaftEnvelope(
            new ReplicaKey("b", new UUID(2, 2)),
            new RaftMessage.AppendRequest(3, 0, 1, List.of(), -1, 1));
    try {
      Future<Void> opened = slow.beginOpening();
      Await.until(
          "a follows b",
          () -> {
            slow.receive(heartbeat);
            return slow.leaderNodeId().equals("b");
          });

      ShellNode.await(opened);

      assertEquals(QuorumState.Role.FOLLOWER, slow.quorum().role());
    } finally {
      diskWorks.countDown();
    }
  }
}
