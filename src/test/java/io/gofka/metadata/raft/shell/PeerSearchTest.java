package io.gofka.metadata.raft.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.PeerAddresses;
import io.gofka.metadata.raft.Voter;
import io.gofka.metadata.raft.VoterSet;
import io.gofka.metadata.raft.shell.PeerSearch.Ask;
import io.gofka.metadata.raft.shell.PeerSearch.Effect;
import io.gofka.metadata.raft.shell.PeerSearch.Moved;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerSearchTest {
  private static final HostPort OLD = new HostPort("old", 1);
  private static final HostPort NEW = new HostPort("new", 1);
  private static final HostPort WRONG = new HostPort("wrong", 1);
  private static final UUID DIRECTORY = new UUID(1, 1);
  private static final UUID EMPTIED = new UUID(2, 2);

  private final KnownPeers known = new KnownPeers("a", Collections.emptySortedMap());
  private final VoterSet voters = VoterSet.of(new Voter("b", Optional.of(DIRECTORY), OLD));
  private final PeerSearch search = new PeerSearch();
  private final Map<HostPort, NodeStatus> there = new HashMap<>();
  private final List<HostPort> asked = new ArrayList<>();
  private HostPort inUse;
  private long nowMs = 1_000;

  @BeforeEach
  void useTheConfiguration() {
    useLatest(voters);
  }

  private void useLatest(VoterSet current) {
    known
        .news(current)
        .ifPresent(
            news -> {
              inUse = news.addresses().get("b");
              search.onAddresses(new PeerAddresses(news.addresses()), current);
            });
  }

  private static NodeStatus node(String name, UUID directory) {
    return node(name, directory, new UUID(5, 5));
  }

  private static NodeStatus node(String name, UUID directory, UUID incarnation) {
    return new NodeStatus(
        "",
        name,
        directory,
        incarnation,
        Set.of(Role.CONTROLLER),
        NEW,
        Standing.FORMED,
        new TreeMap<>(),
        new TreeMap<>(),
        "");
  }

  private void hint(HostPort address) {
    search.onHint("b", address);
    perform(search.onTick(nowMs));
  }

  private void pass(long ms) {
    nowMs += ms;
    perform(search.onTick(nowMs));
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Ask ask) {
        asked.add(ask.address());
        perform(search.onResult(ask, Optional.ofNullable(there.get(ask.address())), nowMs));
      } else if (effect instanceof Moved moved) {
        known.onMoved(moved.nodeId(), moved.to(), voters);
        useLatest(voters);
      }
    }
  }

  @Test
  void nobodyIsAskedWhileAllHintsAgree() {
    hint(OLD);
    pass(100_000);
    assertEquals(List.of(), asked);
    assertEquals(Long.MAX_VALUE, search.nextDeadlineMs());
  }

  @Test
  void controllerThatAnswersIsNeverLookedForElsewhere() {
    there.put(OLD, node("b", DIRECTORY));
    there.put(NEW, node("b", DIRECTORY));
    hint(NEW);
    assertEquals(List.of(OLD), asked);
    assertEquals(OLD, inUse);
    pass(PeerSearch.RETRY_MS);
    assertEquals(List.of(OLD), asked, "not so soon again");
  }

  @Test
  void controllerThatMovedIsFollowedUntilTheConfigurationKnows() {
    there.put(NEW, node("b", DIRECTORY));
    hint(WRONG);
    hint(NEW);
    assertEquals(NEW, inUse);
    HostPort last = new HostPort("last", 1);
    useLatest(VoterSet.of(voters.voters().get("b").at(last)));
    assertEquals(last, inUse);
  }

  @Test
  void controllerThatMovesTwiceAndBackIsFollowed() {
    there.put(NEW, node("b", DIRECTORY));
    hint(NEW);
    there.clear();
    HostPort last = new HostPort("last", 1);
    there.put(last, node("b", DIRECTORY));
    hint(last);
    assertEquals(last, inUse);
    there.clear();
    there.put(OLD, node("b", DIRECTORY));
    hint(OLD);
    assertEquals(OLD, inUse);
  }

  @Test
  void anotherNodeAtTheNewAddressIsNotFollowed() {
    there.put(NEW, node("c", new UUID(3, 3)));
    hint(NEW);
    assertEquals(OLD, inUse);
    there.put(NEW, node("b", DIRECTORY));
    pass(PeerSearch.RETRY_MS);
    assertEquals(NEW, inUse, "it is looked for again");
  }

  @Test
  void emptiedControllerIsFollowedOnlyAsLongAsTheVoterAnswersNowhere() {
    there.put(WRONG, node("b", EMPTIED));
    hint(WRONG);
    assertEquals(WRONG, inUse, "it needs the log");
    there.put(NEW, node("b", DIRECTORY));
    hint(NEW);
    assertEquals(NEW, inUse);
    pass(PeerSearch.RECHECK_MS);
    assertEquals(NEW, inUse);
  }

  /** Each question is a connection to the other node, which would ask in return. */
  @Test
  void connectionsOfTheSameProcessLeadToOneQuestion() {
    NodeStatus b = node("b", DIRECTORY);
    there.put(OLD, b);
    for (int i = 0; i < 5; i++) {
      search.onConnected(b);
      pass(PeerSearch.RETRY_MS);
    }
    assertEquals(List.of(OLD), asked);
    search.onConnected(node("b", DIRECTORY, new UUID(6, 6)));
    pass(1);
    assertEquals(List.of(OLD, OLD), asked, "it was started again");
  }

  @Test
  void controllerThatCanNoLongerBeReachedIsLookedForAtOnce() {
    there.put(OLD, node("b", DIRECTORY));
    hint(NEW);
    there.clear();
    there.put(NEW, node("b", DIRECTORY));
    pass(PeerSearch.RETRY_MS);
    assertEquals(OLD, inUse);
    search.onUnreachable("b");
    pass(1);
    assertEquals(NEW, inUse);
  }

  @Test
  void hintsAreBounded() {
    for (int i = 0; i < 10; i++) {
      hint(new HostPort("x" + i, 1));
    }
    asked.clear();
    pass(PeerSearch.RETRY_MS);
    assertEquals(1 + PeerSearch.MAX_HINTS, asked.size());
  }
}
