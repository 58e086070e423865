package io.gofka.metadata.raft.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three new controllers form their quorum although every answer is slow. Each question needs a new
 * connection: a lookup of the name, a handshake and a greeting, whose delays add up.
 */
class SlowAnswersTest {
  private static final long STEP_MS = 50;
  private static final long TWO_MINUTES_MS = 120_000;
  private static final SortedMap<String, HostPort> PEERS =
      new TreeMap<>(Map.of("a", address("a"), "b", address("b"), "c", address("c")));

  private final SortedMap<String, Formation> controllers = new TreeMap<>();
  private final SortedMap<String, Form> formed = new TreeMap<>();
  private final Set<String> decided = new TreeSet<>();
  private final SortedMap<Long, List<Runnable>> deliveries = new TreeMap<>();
  private SortedMap<String, HostPort> configuredPeers = Collections.emptySortedMap();
  private long statusDelayMs;
  private long promiseDelayMs;
  private long nowMs;

  @ParameterizedTest
  @ValueSource(longs = {100, 1_100, 3_000, 7_000})
  void withAListOfPeers(long delayMs) {
    statusDelayMs = delayMs;
    configuredPeers = PEERS;
    for (String name : PEERS.keySet()) {
      controllers.put(
          name, new QuorumFormation(new QuorumFormation.Self(name, directory(name), "", PEERS)));
    }

    assertAllFormOrJoinOneQuorum();
  }

  @ParameterizedTest
  @CsvSource({"100, 100", "900, 1100", "1100, 900", "3000, 4000", "6000, 7000"})
  void withDiscovery(long statusDelayMs, long promiseDelayMs) {
    this.statusDelayMs = statusDelayMs;
    this.promiseDelayMs = promiseDelayMs;
    for (String name : PEERS.keySet()) {
      UUID id = directory(name);
      var self = new DiscoveredFormation.Self(new ReplicaKey(name, id), id, address(name), "", 3);
      var random = new SplittableRandom(name.hashCode());
      var controller = new DiscoveredFormation(self, Standing.NEW, AcceptorState.INITIAL, random);
      controller.onFound(PEERS.values());
      controllers.put(name, controller);
    }

    assertAllFormOrJoinOneQuorum();
  }

  private void assertAllFormOrJoinOneQuorum() {
    for (; nowMs < TWO_MINUTES_MS; nowMs += STEP_MS) {
      while (!deliveries.isEmpty() && deliveries.firstKey() <= nowMs) {
        deliveries.remove(deliveries.firstKey()).forEach(Runnable::run);
      }
      controllers.forEach((name, controller) -> perform(name, controller.onTick(nowMs)));
    }
    assertEquals(PEERS.keySet(), decided);
    formed.values().forEach(form -> assertEquals(formed.keySet(), addresses(form).keySet()));
  }

  private void perform(String name, List<FormationEffect> effects) {
    for (FormationEffect effect : effects) {
      switch (effect) {
        case AskAll ask ->
            ask.peers()
                .forEach((peer, address) -> askStatus(name, ask.round(), peer, address.host()));
        case AskPromise ask ->
            ask.controllers().keySet().forEach(peer -> askPromise(name, ask.request(), peer));
        case Form form -> {
          formed.put(name, form);
          decided.add(name);
        }
        case Join _ -> decided.add(name);
        case Waits _ -> {}
      }
    }
  }

  private void askStatus(String asker, int round, String key, String peer) {
    Formation asking = controllers.get(asker);
    NodeStatus whenAsked = status(peer);
    after(statusDelayMs, () -> perform(asker, asking.onAnswer(round, key, whenAsked, nowMs)));
  }

  private void askPromise(String asker, PromiseRequest request, String peer) {
    var asking = (DiscoveredFormation) controllers.get(asker);
    var asked = (DiscoveredFormation) controllers.get(peer);
    after(
        peer.equals(asker) ? 0 : promiseDelayMs,
        () -> {
          try {
            perform(asker, asking.onReply(request, asked.onRequest(request, nowMs), nowMs));
          } catch (ApiException refused) {
            perform(asker, asking.onNoReply(request, peer, refused.getMessage(), nowMs));
          }
        });
  }

  private void after(long delayMs, Runnable delivery) {
    deliveries.computeIfAbsent(nowMs + delayMs, due -> new ArrayList<>()).add(delivery);
  }

  private NodeStatus status(String name) {
    Form form = formed.get(name);
    return new NodeStatus(
        "",
        name,
        directory(name),
        directory(name),
        Set.of(Role.CONTROLLER),
        address(name),
        form == null ? Standing.NEW : Standing.FORMED,
        form == null ? Collections.emptySortedMap() : form.directories(),
        form == null ? configuredPeers : addresses(form),
        "");
  }

  private static SortedMap<String, HostPort> addresses(Form form) {
    SortedMap<String, HostPort> addresses = new TreeMap<>(PEERS);
    addresses.keySet().retainAll(form.voters().voters().keySet());
    return addresses;
  }

  private static HostPort address(String name) {
    return new HostPort(name, 42069);
  }

  private static UUID directory(String name) {
    return new UUID(1, name.hashCode());
  }
}
