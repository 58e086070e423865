package io.gofka.cli.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountChangeTest {
  private static final String LAYOUT = "3 combined controllers";

  /** Pods and brokers as the real ones behave, with the rule of the chart's admission policy. */
  private static final class Cluster implements BrokerPods, Brokers {
    final NavigableSet<Integer> registered = new TreeSet<>();
    final Set<Integer> cordoned = new TreeSet<>();
    final Map<String, Layout.Tls> tls = new HashMap<>();
    String layout = LAYOUT;
    int replicas;
    long generation;
    OptionalInt members = OptionalInt.empty();
    String allowed = "";
    int claimsInUse;
    int factor = 3;
    int leastBrokers;
    int stranger = 100;
    int stepsUntilKill = Integer.MAX_VALUE;

    Cluster(int count) {
      change(count);
    }

    void change(int count) {
      CountChange change = new CountChange(this, this, count, line -> {});
      change.before(LAYOUT);
      step();
      scale(count);
      change.after();
    }

    void scale(int count) {
      if (count < replicas) {
        assertEquals(count + "@" + generation, allowed);
        assertEquals(Set.of(), registered.tailSet(count), "brokers whose pods go");
      }
      IntStream.range(replicas, count).forEach(registered::add);
      generation += count == replicas ? 0 : 1;
      replicas = count;
    }

    /** Returns whether the change has ended before the kill. */
    boolean changeUntilKilled(int count, int steps) {
      stepsUntilKill = steps;
      try {
        change(count);
        return true;
      } catch (StepFailed killed) {
        assertEquals("killed", killed.getMessage());
        return false;
      } finally {
        stepsUntilKill = Integer.MAX_VALUE;
      }
    }

    private void step() {
      if (stepsUntilKill-- == 0) {
        throw new StepFailed("killed");
      }
    }

    @Override
    public String name() {
      return "gofka";
    }

    @Override
    public Optional<State> read() {
      return generation == 0
          ? Optional.empty()
          : Optional.of(
              new State(
                  generation,
                  replicas,
                  registered.headSet(replicas).size(),
                  true,
                  layout,
                  members));
    }

    @Override
    public Optional<Layout.Tls> tlsOf(String pod) {
      return Optional.ofNullable(tls.get(pod));
    }

    @Override
    public void setMembers(int count) {
      step();
      members = OptionalInt.of(count);
      allowed = "";
    }

    @Override
    public void allowReplicas(int count, long generation) {
      step();
      allowed = count + "@" + generation;
    }

    @Override
    public int claimsInUse() {
      return claimsInUse;
    }

    @Override
    public void setClaimsInUse(int count) {
      step();
      claimsInUse = count;
    }

    @Override
    public void restart(int id) {
      step();
      registered.add(id);
    }

    @Override
    public SortedMap<Integer, String> registered() {
      SortedMap<Integer, String> names = new TreeMap<>();
      registered.forEach(id -> names.put(id, id == stranger ? "elsewhere" : "gofka-" + id));
      return names;
    }

    @Override
    public SortedMap<String, Integer> replicationFactors() {
      return new TreeMap<>(Map.of("orders", factor));
    }

    @Override
    public Optional<String> whyNoPlace(Set<Integer> leaving) {
      return Optional.of("the disks would be full")
          .filter(
              why ->
                  registered.stream().filter(id -> !leaving.contains(id)).count() < leastBrokers);
    }

    @Override
    public Map<Integer, Boolean> cordons() {
      Map<Integer, Boolean> cordons = new HashMap<>();
      registered.forEach(id -> cordons.put(id, cordoned.contains(id)));
      return cordons;
    }

    @Override
    public void cordon(int id) {
      step();
      cordoned.add(id);
    }

    @Override
    public void liftCordon(int id) {
      step();
      cordoned.remove(id);
    }

    @Override
    public void remove(int id) {
      step();
      registered.remove(id);
    }

    void uninstall() {
      generation = 0;
      replicas = 0;
      members = OptionalInt.empty();
    }

    List<Integer> takingReplicas() {
      return registered.stream().filter(id -> !cordoned.contains(id)).toList();
    }
  }

  @Test
  void afterTwoChangesThatAreKilledAnywhereTheNextChangeGivesItsCount() {
    List<Integer> counts = List.of(3, 4, 5, 6);
    for (int first : counts) {
      for (int second : counts) {
        for (int last : counts) {
          for (int kills = 0; kills < 15 * 15; kills++) {
            Cluster cluster = new Cluster(5);
            cluster.cordoned.add(0); // By an operator.
            cluster.changeUntilKilled(first, kills / 15);
            cluster.changeUntilKilled(second, kills % 15);
            assertTrue(cluster.changeUntilKilled(last, 14));

            assertEquals(
                IntStream.range(1, last).boxed().toList(),
                cluster.takingReplicas(),
                List.of(first, second, last, kills)::toString);
            assertEquals(last, cluster.registered.size());
          }
        }
      }
    }
  }

  @Test
  void topicWithMoreReplicasThanBrokersRefusesTheChangeBeforeItsFirstStep() {
    Cluster cluster = new Cluster(5);
    cluster.factor = 4;

    var refused = assertThrows(StepFailed.class, () -> cluster.change(3));

    assertTrue(refused.getMessage().contains("[orders] have more than 3"), refused::getMessage);
    assertEquals(List.of(0, 1, 2, 3, 4), cluster.takingReplicas());
    assertEquals(OptionalInt.of(5), cluster.members);
  }

  @Test
  void nodeOfAnotherNameStaysWhenThePodWithItsIdGoes() {
    Cluster cluster = new Cluster(3);
    cluster.stranger = 3;
    cluster.scale(5);

    new CountChange(cluster, cluster, 3, line -> {}).before(LAYOUT);

    assertEquals(List.of(0, 1, 2, 3), cluster.takingReplicas());
    assertEquals(Set.of(0, 1, 2, 3), cluster.registered);
  }

  @Test
  void reinstallNeedsTheBrokersThatWereNotRemoved() {
    Cluster cluster = new Cluster(5);
    cluster.change(4);
    cluster.uninstall();

    var refused = assertThrows(StepFailed.class, () -> cluster.change(3));

    assertTrue(refused.getMessage().contains("Install with 4 brokers"), refused::getMessage);
    assertEquals(0, cluster.replicas);
    cluster.change(4);
    assertEquals(List.of(0, 1, 2, 3), cluster.takingReplicas());
  }

  @Test
  void brokerThatReturnsAfterItsRemovalIsRemovedAgain() {
    Cluster cluster = new Cluster(4);
    CountChange change = new CountChange(cluster, cluster, 3, line -> {});
    cluster.registered.remove(3);
    change.before(LAYOUT);
    cluster.registered.add(3);

    assertFalse(change.settleRemoval());

    assertEquals(Set.of(0, 1, 2), cluster.registered);
    assertTrue(change.settleRemoval());
  }

  @ParameterizedTest
  @CsvSource({"off, on, gofka-2", "on, off, gofka-controller-4"})
  void tlsChangesOnlyWhenItIsOptionalInAllPods(String from, String to, String latePod) {
    UnaryOperator<String> layout =
        tls -> "5 separate controllers, TLS " + tls + ", brokers.storage 1Gi";
    Cluster cluster = new Cluster(3);
    CountChange change = new CountChange(cluster, cluster, 3, line -> {});
    cluster.layout = layout.apply(from);
    assertThrows(StepFailed.class, () -> change.before(layout.apply(to)));
    cluster.tls.put(latePod, new Layout(cluster.layout).tls());
    change.before(layout.apply("optional"));

    cluster.layout = layout.apply("optional");
    var refused = assertThrows(StepFailed.class, () -> change.before(layout.apply(to)));
    assertTrue(refused.getMessage().contains(latePod), refused::getMessage);
    change.before(layout.apply(from));

    cluster.tls.put(latePod, Layout.Tls.OPTIONAL);
    change.before(layout.apply(to));
  }

  @Test
  void otherControllersAreRefused() {
    Cluster cluster = new Cluster(5);
    CountChange change = new CountChange(cluster, cluster, 5, line -> {});

    assertThrows(StepFailed.class, () -> change.before("5 combined controllers"));
  }

  @Test
  void brokerWithoutAPodIsRemovedUnlessItIsNotOfThisRelease() {
    Cluster cluster = new Cluster(3);
    cluster.registered.addAll(List.of(3, 100));

    cluster.change(3);

    assertEquals(Set.of(0, 1, 2, 100), cluster.registered);
  }

  @Test
  void disksThatCannotTakeAllReplicasRefuseTheChangeBeforeItsFirstStep() {
    Cluster cluster = new Cluster(5);
    cluster.leastBrokers = 4;

    var refused = assertThrows(StepFailed.class, () -> cluster.change(3));

    assertTrue(refused.getMessage().contains("the disks would be full"), refused::getMessage);
    assertEquals(List.of(0, 1, 2, 3, 4), cluster.takingReplicas());
  }
}
