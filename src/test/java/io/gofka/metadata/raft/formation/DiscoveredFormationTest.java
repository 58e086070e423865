package io.gofka.metadata.raft.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.ReplicaKey;
import io.gofka.metadata.raft.formation.FormationEffect.AskAll;
import io.gofka.metadata.raft.formation.FormationEffect.AskPromise;
import io.gofka.metadata.raft.formation.FormationEffect.Form;
import io.gofka.metadata.raft.formation.FormationEffect.Join;
import io.gofka.metadata.raft.formation.FormationEffect.Waits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What one controller says and does; all others together are in {@code FormationSimulation}. */
class DiscoveredFormationTest {
  private static final HostPort HERE = new HostPort("a", 1);
  private static final UUID DIRECTORY = new UUID(1, 1);

  private final Map<HostPort, NodeStatus> others = new HashMap<>();
  private final List<Waits> waits = new ArrayList<>();
  private DiscoveredFormation core = a(3, "");
  private Optional<FormationEffect> decision = Optional.empty();
  private Optional<AskPromise> attempt = Optional.empty();
  private long nowMs = 1_000;

  private static DiscoveredFormation a(int controllers, String clusterId) {
    return new DiscoveredFormation(
        new DiscoveredFormation.Self(
            new ReplicaKey("a", DIRECTORY), new UUID(7, 1), HERE, clusterId, controllers),
        Standing.NEW,
        AcceptorState.INITIAL,
        new SplittableRandom(1));
  }

  private static NodeStatus node(String name, Standing standing, String clusterId) {
    UUID directory = UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    return new NodeStatus(
        clusterId,
        name,
        directory,
        directory,
        Set.of(Role.CONTROLLER),
        new HostPort(name, 1),
        standing,
        Collections.emptySortedMap(),
        Collections.emptySortedMap(),
        "");
  }

  private static NodeStatus formed(String name, SortedMap<String, UUID> formedWith) {
    SortedMap<String, HostPort> peers = new TreeMap<>();
    formedWith.keySet().forEach(one -> peers.put(one, new HostPort(one, 1)));
    return formed(name, formedWith, peers);
  }

  private static NodeStatus formed(
      String name, SortedMap<String, UUID> formedWith, SortedMap<String, HostPort> peers) {
    NodeStatus node = node(name, Standing.FORMED, "");
    return new NodeStatus(
        "",
        name,
        node.directoryId(),
        node.incarnationId(),
        node.roles(),
        node.address(),
        Standing.FORMED,
        formedWith,
        peers,
        "");
  }

  private void add(NodeStatus... nodes) {
    for (NodeStatus node : nodes) {
      others.put(node.address(), node);
    }
  }

  private void run(long ms) {
    core.onFound(others.keySet());
    for (long end = nowMs + ms; nowMs < end; nowMs += 50) {
      perform(core.onTick(nowMs));
    }
  }

  private void perform(List<FormationEffect> effects) {
    for (FormationEffect effect : effects) {
      switch (effect) {
        case AskAll ask ->
            ask.peers()
                .forEach(
                    (peer, address) ->
                        perform(
                            others.containsKey(address)
                                ? core.onAnswer(ask.round(), peer, others.get(address), nowMs)
                                : core.onNoAnswer(ask.round(), peer, "refused", nowMs)));
        case Waits wait -> waits.add(wait);
        case AskPromise ask -> attempt = Optional.of(ask);
        case Form _, Join _ -> decision = Optional.of(effect);
      }
    }
  }

  private void assertNeedsHelp(String... words) {
    assertEquals(Optional.empty(), attempt);
    assertEquals(Optional.empty(), decision);
    Waits last = waits.get(waits.size() - 1);
    assertTrue(last.needsHelp(), last.why());
    for (String word : words) {
      assertTrue(last.why().contains(word), last.why());
    }
  }

  @Test
  void oneOfThreeWaits() {
    run(60_000);
    assertEquals(Optional.empty(), attempt);
    assertEquals(1, waits.size(), waits::toString);
  }

  @Test
  void allOfThreeBeginAtOnceAndTwoAfterAWhile() {
    add(node("b", Standing.NEW, ""));
    run(Formation.PATIENCE_MS / 2);
    assertEquals(Optional.empty(), attempt);
    add(node("c", Standing.NEW, ""));
    run(2 * Formation.ROUND_MS);
    assertEquals(Set.of("a", "b", "c"), attempt.orElseThrow().controllers().keySet());
    attempt = Optional.empty();
    others.remove(new HostPort("c", 1));
    core = a(3, "");
    run(Formation.PATIENCE_MS + 2 * Formation.ROUND_MS);
    assertEquals(Set.of("a", "b"), attempt.orElseThrow().controllers().keySet());
  }

  @Test
  void singleControllerFirstLooksWhetherAClusterIsThere() {
    core = a(1, "");
    run(Formation.PATIENCE_MS - 100);
    assertEquals(Optional.empty(), attempt);
    run(500);
    assertEquals(Set.of("a"), attempt.orElseThrow().controllers().keySet());
  }

  @Test
  void nobodyBeginsBeforeDiscoveryHasSaidAnything() {
    core = a(1, "");
    for (; nowMs < 100_000; nowMs += 50) {
      perform(core.onTick(nowMs));
    }
    assertEquals(Optional.empty(), attempt);
  }

  @Test
  void moreControllersThanConfiguredFormNothing() {
    add(node("b", Standing.NEW, ""), node("c", Standing.NEW, ""), node("d", Standing.NEW, ""));
    run(10_000);
    assertNeedsHelp("4 controllers", "[a, b, c, d]", "server.cluster.controllers is 3");
    PromiseRequest request = new PromiseRequest(3, new Ballot(1, new UUID(2, 2)), Optional.empty());
    ApiException refused =
        assertThrows(ApiException.class, () -> core.onRequest(request, nowMs), "nor help others");
    assertTrue(refused.getMessage().contains("4 controllers"), refused.getMessage());
  }

  @Test
  void brokersDoNotCount() {
    for (String name : List.of("b", "c", "x", "y")) {
      NodeStatus node = node(name, Standing.NEW, "");
      boolean broker = name.compareTo("d") > 0;
      add(
          new NodeStatus(
              "",
              name,
              node.directoryId(),
              node.incarnationId(),
              Set.of(broker ? Role.BROKER : Role.CONTROLLER),
              node.address(),
              Standing.NEW,
              node.formedWith(),
              node.peers(),
              ""));
    }
    run(2 * Formation.ROUND_MS);
    assertEquals(Set.of("a", "b", "c"), attempt.orElseThrow().controllers().keySet());
  }

  @Test
  void controllerWithAnotherNumberIsToldWhy() {
    PromiseRequest request = new PromiseRequest(5, new Ballot(1, new UUID(2, 2)), Optional.empty());
    ApiException refused = assertThrows(ApiException.class, () -> core.onRequest(request, nowMs));
    assertTrue(
        refused.getMessage().contains("server.cluster.controllers 3, not 5"), refused.getMessage());
  }

  @Test
  void saysWhyOthersDoNotAgree() {
    add(node("b", Standing.NEW, ""), node("c", Standing.NEW, ""));
    run(2 * Formation.ROUND_MS);
    PromiseRequest request = attempt.orElseThrow().request();
    perform(core.onReply(request, core.onRequest(request, nowMs), nowMs));
    perform(core.onNoReply(request, "b", "has another number", nowMs));
    run(2 * Formation.ANSWER_TIMEOUT_MS);
    assertEquals(
        "not enough controllers agree: b: has another number; c: doesn't answer",
        waits.get(waits.size() - 1).why());
  }

  @Test
  void controllersWithAndWithoutAListDoNotMix() {
    NodeStatus b = node("b", Standing.NEW, "");
    add(
        new NodeStatus(
            "",
            "b",
            b.directoryId(),
            b.incarnationId(),
            b.roles(),
            b.address(),
            Standing.NEW,
            b.formedWith(),
            new TreeMap<>(Map.of("a", HERE, "b", b.address())),
            ""));
    run(10_000);
    assertNeedsHelp("b", "server.cluster.peers");
  }

  @Test
  void controllerThatIsNotWhereItSaysToBeIsNotCounted() {
    NodeStatus b = node("b", Standing.NEW, "");
    others.put(new HostPort("10.0.0.2", 1), b); // It says b:1, where nobody answers.
    run(10_000);
    assertEquals(Optional.empty(), attempt);
    others.put(b.address(), b);
    run(10_000);
    assertEquals(b.address(), attempt.orElseThrow().controllers().get("b"));
  }

  @Test
  void anotherNodeOfItsNameIsReported() {
    add(node("a", Standing.NEW, ""));
    others.put(new HostPort("elsewhere", 1), others.remove(HERE));
    run(1_000);
    assertNeedsHelp("another node a", "server.node_id");
  }

  @Test
  void clusterThatIsThereIsJoined() {
    add(node("b", Standing.NEW, ""), node("c", Standing.NEW, "first"));
    run(1_000);
    assertEquals(Optional.of(new Join("c", Optional.empty())), decision);
  }

  @Test
  void emptiedControllerJoinsAndIsToldWhatItLost() {
    UUID lost = new UUID(9, 9);
    add(formed("b", new TreeMap<>(Map.of("a", lost, "b", new UUID(2, 2)))));
    run(1_000);
    assertEquals(Optional.of(new Join("b", Optional.of(lost))), decision);
  }

  @Test
  void controllerThatIsCountedOnFormsTheSameQuorum() {
    SortedMap<String, UUID> formedWith = new TreeMap<>(Map.of("a", DIRECTORY, "b", new UUID(2, 2)));
    add(formed("b", formedWith));
    run(1_000);
    Form form = (Form) decision.orElseThrow();
    assertEquals(formedWith, form.directories());
    assertEquals(formedWith.keySet(), form.voters().voters().keySet());
  }

  @Test
  void formerBrokerOfAClusterWaitsForItAndJoinsNoOther() {
    core = a(3, "first");
    add(node("b", Standing.NEW, ""), node("c", Standing.NEW, ""));
    run(10_000);
    assertNeedsHelp("belongs to cluster first");
    add(node("c", Standing.FORMED, "second"));
    run(1_000);
    assertNeedsHelp("first", "second");
    add(node("c", Standing.FORMED, "first"));
    run(1_000);
    assertEquals(Optional.of(new Join("c", Optional.empty())), decision);
  }

  @Test
  void numbersThatNoAttemptReachesAreRefused() {
    Ballot last = new Ballot(Long.MAX_VALUE, new UUID(9, 9));
    PromiseRequest request = new PromiseRequest(3, last, Optional.empty());
    assertThrows(ApiException.class, () -> core.onRequest(request, nowMs));
    AcceptorState nonsense = new AcceptorState(last, Ballot.NONE, Optional.empty());
    NodeStatus b = node("b", Standing.NEW, "");
    core.onReply(
        request,
        new PromiseReply(new ReplicaKey("b", b.directoryId()), b.address(), nonsense),
        nowMs);
    add(b, node("c", Standing.NEW, ""));
    run(2 * Formation.ROUND_MS);
    assertEquals(1, attempt.orElseThrow().request().ballot().number());
  }
}
