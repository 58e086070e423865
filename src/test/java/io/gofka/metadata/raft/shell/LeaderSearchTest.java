package io.gofka.metadata.raft.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import io.gofka.metadata.raft.HardState;
import io.gofka.metadata.raft.LogEntry;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.core.RaftEffect.Persist;
import io.gofka.metadata.raft.shell.ShellNode.Network;
import io.gofka.metadata.raft.storage.RaftStorage;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.system.process.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller looks for the leader, which its log doesn't name. Node x leads; a to c are gone. */
class LeaderSearchTest {
  private static final String CLUSTER_ID = "cluster";
  private static final HostPort ADDRESS = new HostPort("localhost", 1);
  private static final VoterSet GONE = voters("a", "b", "c");
  private static final VoterSet GONE_AND_D = voters("a", "b", "d");
  private static final VoterSet NEW = voters("x");

  private final Network network = new Network();
  private final List<ShellNode> nodes = new ArrayList<>();

  @BeforeEach
  void loseMessagesWithoutAddress() {
    network.needsAddresses = true;
  }

  @AfterEach
  void killAll() throws Exception {
    for (ShellNode node : nodes) {
      node.kill();
    }
  }

  private static UUID directoryId(String name) {
    return new UUID(1, name.charAt(0));
  }

  private static VoterSet voters(String... names) {
    return VoterSet.of(
        Stream.of(names)
            .map(name -> new Voter(name, Optional.of(directoryId(name)), ADDRESS))
            .toArray(Voter[]::new));
  }

  /** Starts a controller whose log has these configurations. */
  private ShellNode start(String name, String clusterId, Set<String> contacts, VoterSet... log)
      throws Exception {
    var identity = ReplicaIdentity.of(directoryId(name)).joined().of(clusterId);
    var metadata = new FileMetadataDirectory(new MemoryDisk(), identity);
    List<LogEntry> entries = new ArrayList<>();
    for (VoterSet voters : log) {
      entries.add(new LogEntry(1, entries.size(), LogEntry.Kind.CONFIG, voters.encode()));
    }
    var hard = Optional.of(new HardState(1, Optional.empty()));
    try (var storage = RaftStorage.open(metadata.disk())) {
      storage.persist(
          List.of(new Persist(1, hard, OptionalLong.empty(), entries, Optional.empty())));
    }
    network.contacts = contacts;
    ShellNode node = new ShellNode(network, metadata, name, 1);
    nodes.add(node);
    return node.open();
  }

  private void startLeader(VoterSet earlier) throws Exception {
    start("x", CLUSTER_ID, Set.of(), earlier, NEW).propose(1);
  }

  private static void assertFollows(ShellNode node) throws Exception {
    node.awaitNumber(1);
    assertEquals(NEW, node.quorum().voters());
  }

  @Test
  void observerAsksItsContactsWhenAllVotersWereReplacedWhileItWasDown() throws Exception {
    startLeader(GONE);

    assertFollows(start("d", CLUSTER_ID, Set.of("x"), GONE));
  }

  @Test
  void voterAsksItsContactsWhenItWasRemovedAndTheOthersWereReplacedWhileItWasDown()
      throws Exception {
    startLeader(GONE_AND_D);

    assertFollows(start("d", CLUSTER_ID, Set.of("x"), GONE_AND_D));
  }

  @Test
  void newControllerLearnsTheLeaderFromAFollowerThatHasNeverHeardOfIt() throws Exception {
    startLeader(GONE);
    assertFollows(start("y", CLUSTER_ID, Set.of("x")));

    assertFollows(start("d", "", Set.of("y")));
  }

  /** Without the id, nothing would keep this voter from following the leader of another cluster. */
  @Test
  void voterWithoutAClusterIdAsksOnlyTheOtherVoters() throws Exception {
    var toVoter = new AtomicInteger();
    var toContact = new AtomicInteger();
    network.onUndeliverable =
        send -> {
          switch (send.toNodeId()) {
            case "a" -> toVoter.incrementAndGet();
            case "x" -> toContact.incrementAndGet();
            default -> {}
          }
        };

    start("d", "", Set.of("x"), GONE_AND_D);

    // An election asks each voter at most eleven times.
    Await.until("two elections have failed", () -> toVoter.get() > 22);
    assertEquals(0, toContact.get());
  }
}
