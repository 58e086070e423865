package io.gofka.cli.kubernetes;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The Kafka cluster in the pods. Each method throws {@link StepFailed} if it can't be done. */
interface Brokers {
  /** The names of the registered brokers, by id. */
  SortedMap<Integer, String> registered();

  /** By topic. A partition that is being moved counts with the replicas that it had before. */
  SortedMap<String, Integer> replicationFactors();

  /**
   * Why the other brokers can't take the replicas of these brokers without harm; empty if they can.
   */
  Optional<String> whyNoPlace(Set<Integer> leaving);

  /** Whether a broker is cordoned, by the ids of the brokers that answer. */
  Map<Integer, Boolean> cordons();

  void cordon(int id);

  void liftCordon(int id);

  /** Succeeds also if the node is not in the cluster. */
  void remove(int id);
}
