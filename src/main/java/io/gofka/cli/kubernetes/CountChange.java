package io.gofka.cli.kubernetes;

import io.gofka.cli.kubernetes.BrokerPods.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives a cluster a number of brokers without losing a replica: {@link #before} runs before the
 * StatefulSet changes, and {@link #after} when it has changed.
 *
 * <p>Either step may be killed or refused at any point, and the next change may have any count. So
 * the number of members is lowered before a broker is touched, and raised only when the brokers
 * below it can take replicas. Cordons below that number are an operator's, and stay.
 */
record CountChange(BrokerPods pods, Brokers brokers, int count, Consumer<String> log) {
  private static final int NAMED_TOPICS = 5;

  /** Asks the cluster only if brokers leave: the same upgrade may be meant to repair it. */
  void before(String layout) {
    Optional<State> found = pods.read();
    if (found.isEmpty()) {
      requireAllClaims();
      return;
    }
    State set = found.get();
    requireRollingChange(new Layout(set.layout()), new Layout(layout));
    int members = set.members().orElse(set.replicas());
    int present = Math.max(members, set.replicas());
    if (count < present) {
      requireRoomForReplicas();
      requirePlaces(present);
    }
    pods.setMembers(Math.min(members, count));
    // After an abandoned change, removed brokers still run. They register again only at a start.
    // Their pods can't be told by readiness, which Kubernetes notices seconds later.
    for (int id = members; id < Math.min(count, set.replicas()); id++) {
      pods.restart(id);
      log.accept("Broker " + id + " restarts, because an unfinished change may have removed it.");
    }
    if (count < present) {
      removeDownTo(present);
      pods.allowReplicas(count, set.generation());
    }
    log.accept("The StatefulSet may have " + count + " replicas.");
  }

  private void requireRollingChange(Layout from, Layout to) {
    if (!from.withoutTls().equals(to.withoutTls())) {
      throw new StepFailed(
          "The cluster runs with \"%s\", and can't change to \"%s\". Keep these values. For larger disks, see docs/kubernetes.md."
              .formatted(from.text(), to.text()));
    }
    if (!from.tls().talksTo(to.tls())) {
      throw new StepFailed(
          "Nodes with and without TLS can't talk to each other. First upgrade with a certificate and tls.required: false. See docs/kubernetes.md.");
    }
    if (from.tls() != to.tls()) {
      requirePodsThatTalkTo(to);
    }
  }

  /** The pods decide, and not the end of the rollout, so that a failed step can be rolled back. */
  private void requirePodsThatTalkTo(Layout next) {
    List<String> behind =
        Stream.concat(
                IntStream.range(0, count).mapToObj(id -> pods.name() + "-" + id),
                IntStream.range(0, next.separateControllers())
                    .mapToObj(id -> pods.name() + "-controller-" + id))
            .filter(pod -> !pods.tlsOf(pod).map(next.tls()::talksTo).orElse(true))
            .toList();
    if (!behind.isEmpty()) {
      throw new StepFailed(
          "The pods %s don't run with tls.required: false yet. Wait until they are replaced, and upgrade again."
              .formatted(behind));
    }
  }

  /** No broker runs before an install, so no replica can be moved. */
  private void requireAllClaims() {
    int claims = pods.claimsInUse();
    if (count < claims) {
      throw new StepFailed(
          "Nothing is installed: the claims of %1$s brokers may have replicas. Install with %1$s brokers, then lower brokers.count. To delete all data instead, see docs/kubernetes.md."
              .formatted(claims));
    }
    log.accept(claims == 0 ? "The cluster is new." : "The cluster starts from its claims.");
  }

  /** Otherwise some brokers would be removed before another broker's removal is refused. */
  private void requireRoomForReplicas() {
    List<String> topics =
        brokers.replicationFactors().entrySet().stream()
            .filter(topic -> topic.getValue() > count)
            .map(Map.Entry::getKey)
            .limit(NAMED_TOPICS)
            .toList();
    if (!topics.isEmpty()) {
      throw new StepFailed(
          "Nothing is changed: topics such as %s have more than %s replicas. Keep more brokers, or run 'gofka topics set-replicas' first."
              .formatted(topics, count));
    }
  }

  private void requirePlaces(int present) {
    Optional<String> why = brokers.whyNoPlace(Set.copyOf(leaving(present)));
    if (why.isPresent()) {
      throw new StepFailed(
          "Nothing is changed: %s brokers can't take all replicas, because %s."
              .formatted(count, why.get()));
    }
  }

  /**
   * A node outside the StatefulSet may have the id of a pod that could therefore never register.
   */
  private List<Integer> leaving(int present) {
    Map<Integer, String> names = brokers.registered();
    return IntStream.iterate(present - 1, id -> id >= count, id -> id - 1)
        .filter(id -> !names.containsKey(id) || mayBeOfAPod(id, names.get(id)))
        .boxed()
        .toList();
  }

  private void removeDownTo(int present) {
    List<Integer> leaving = leaving(present);
    // With all cordons first, no replica moves to a broker that leaves next.
    brokers
        .cordons()
        .forEach(
            (id, cordoned) -> {
              if (leaving.contains(id) && !cordoned) {
                brokers.cordon(id);
              }
            });
    leaving.forEach(brokers::remove);
  }

  /** A broker whose name the cluster doesn't tell counts as a pod's, so that no replica stays. */
  private boolean mayBeOfAPod(int id, String name) {
    return name.isEmpty() || name.equals(pods.name() + "-" + id);
  }

  /**
   * Call it after {@link #before} until it returns true. A removed broker may register again, so
   * the admission policy keeps all pods while too many are ready.
   */
  boolean settleRemoval() {
    if (pods.read().filter(set -> set.replicas() > count && set.ready() > count).isEmpty()) {
      return true;
    }
    removeBrokersBeyondCount();
    return false;
  }

  boolean isRolledOut() {
    State set = existing();
    return set.replicas() == count && set.rolledOut();
  }

  void after() {
    if (existing().replicas() != count) {
      throw new StepFailed(
          "The StatefulSet doesn't have " + count + " replicas. Upgrade the release again.");
    }
    Map<Integer, Boolean> cordons = brokers.cordons();
    for (int id = existing().members().orElse(0); id < count; id++) {
      if (!cordons.containsKey(id)) {
        throw new StepFailed("Broker " + id + " doesn't answer. See the log of its pod.");
      }
      if (cordons.get(id)) {
        brokers.liftCordon(id);
      }
    }
    pods.setMembers(count);
    removeBrokersBeyondCount();
    pods.setClaimsInUse(count);
    log.accept("The cluster has the brokers 0 to " + (count - 1) + ".");
  }

  /** A removed broker registers again if it restarts before its pod is deleted. */
  private void removeBrokersBeyondCount() {
    brokers
        .registered()
        .tailMap(count)
        .forEach(
            (id, name) -> {
              if (name.equals(pods.name() + "-" + id)) {
                brokers.remove(id);
              }
            });
  }

  private State existing() {
    return pods.read()
        .orElseThrow(() -> new StepFailed("The StatefulSet " + pods.name() + " doesn't exist."));
  }
}
