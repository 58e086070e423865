package io.gofka.metadata.controller;

import io.gofka.metadata.command.AskToStop;
import io.gofka.metadata.command.AskToStop.Answer;
import io.gofka.metadata.decision.StopRules;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.raft.QuorumState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which nodes may stop; used by the active controller. Nodes ask again and again until they
 * may. A permission lasts until the node's absence is visible to all, so that no second node gets
 * one that adds to the harm.
 *
 * <p>Permissions are not in the metadata log. A new active controller therefore gives none until
 * those of its predecessor have ended.
 *
 * <p>If every node that runs has been asking for a while, the whole cluster is being stopped. Then
 * waiting would help nobody, and all may stop.
 *
 * <p>Anybody can make a node ask for advice, so such a question has no effect on permissions.
 *
 * <p>Confined to one thread, without I/O or clock; {@code nowMs} is monotonic.
 */
final class StopPermits {
  /** Longer than it takes from the permission to the beginning of the stop. */
  static final long PERMIT_MS = 10_000;

  /** A node that has not asked for this time no longer wants to stop. */
  static final long INTEREST_MS = 5_000;

  /** Time after which nobody expects another node to come back. */
  static final long ALL_STOP_MS = 15_000;

  /**
   * A permission.
   *
   * @param brokerEpoch of the broker that got it, -1 for a node without broker: the next process
   *     has another one
   */
  private record Permit(long endMs, long brokerEpoch) {}

  /** When a node began to ask, and when it last did. */
  private record Wish(long sinceMs, long lastMs) {}

  private final Map<String, Permit> permits = new HashMap<>();
  private final Map<String, Wish> wishes = new HashMap<>();

  /** Like {@link #wishes}, but also of those who ask for advice. */
  private final Map<String, Wish> questions = new HashMap<>();

  private long activeSinceMs;

  /** This controller has become the active one. */
  void onActive(long nowMs) {
    permits.clear();
    wishes.clear();
    questions.clear();
    activeSinceMs = nowMs;
  }

  /**
   * A node asks whether it may stop.
   *
   * @param image of the committed metadata
   */
  Answer onAsked(AskToStop asked, ClusterImage image, QuorumState quorum, long nowMs) {
    String nodeId = asked.nodeId();
    boolean wantsPermit = asked.kind() == AskToStop.Kind.PERMIT;
    permits.entrySet().removeIf(permit -> isOver(permit.getKey(), permit.getValue(), image, nowMs));
    note(questions, nodeId, nowMs);
    if (wantsPermit) {
      note(wishes, nodeId, nowMs);
    }
    Set<String> others = running(image, quorum, nowMs);
    others.remove(nodeId);
    Optional<String> obstacle =
        others.isEmpty() || allStop(wantsPermit ? wishes : questions, others, nodeId, nowMs)
            ? Optional.empty()
            : obstacle(nodeId, image, quorum, nowMs);
    if (obstacle.isEmpty() && wantsPermit) {
      permits.put(nodeId, new Permit(nowMs + PERMIT_MS, epoch(nodeId, image)));
    }
    return obstacle.map(Answer::new).orElse(Answer.GO);
  }

  private static void note(Map<String, Wish> wishes, String nodeId, long nowMs) {
    wishes.values().removeIf(wish -> nowMs - wish.lastMs >= INTEREST_MS);
    wishes.merge(nodeId, new Wish(nowMs, nowMs), (old, now) -> new Wish(old.sinceMs, nowMs));
  }

  private static boolean isOver(String nodeId, Permit permit, ClusterImage image, long nowMs) {
    return nowMs >= permit.endMs || epoch(nodeId, image) != permit.brokerEpoch;
  }

  private static long epoch(String nodeId, ClusterImage image) {
    return broker(nodeId, image).map(BrokerImage::epoch).orElse(-1L);
  }

  private static Optional<BrokerImage> broker(String nodeId, ClusterImage image) {
    OptionalInt id = image.numericId(nodeId);
    return id.isPresent() ? image.broker(id.getAsInt()) : Optional.empty();
  }

  /** The names of all nodes that run, as far as this controller knows. */
  private static Set<String> running(ClusterImage image, QuorumState quorum, long nowMs) {
    Set<String> running = RunningVoters.of(quorum, nowMs);
    image.brokers().values().stream()
        .filter(BrokerImage::isActive)
        .forEach(broker -> running.add(broker.nodeId()));
    return running;
  }

  private static boolean allStop(
      Map<String, Wish> wishes, Set<String> others, String nodeId, long nowMs) {
    return wishes.keySet().containsAll(others)
        && nowMs - wishes.get(nodeId).sinceMs >= ALL_STOP_MS
        && others.stream().allMatch(other -> nowMs - wishes.get(other).sinceMs >= ALL_STOP_MS);
  }

  private Optional<String> obstacle(
      String nodeId, ClusterImage image, QuorumState quorum, long nowMs) {
    boolean votes = quorum.voters().voters().containsKey(nodeId);
    Optional<BrokerImage> broker = broker(nodeId, image).filter(BrokerImage::isActive);
    if (!votes && broker.isEmpty()) {
      return Optional.empty();
    }
    if (nowMs - activeSinceMs < PERMIT_MS) {
      return Optional.of(
          "the active controller has just changed, and another node may be stopping");
    }
    Set<String> leaving = new HashSet<>(permits.keySet());
    leaving.remove(nodeId);
    Set<String> votersLeft = RunningVoters.of(quorum, nowMs);
    votersLeft.removeAll(leaving);
    votersLeft.remove(nodeId);
    int voters = quorum.voters().voters().size();
    if (votes && votersLeft.size() < Math.min(quorum.voters().majority(), voters - 1)) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "of %d controllers, too few would remain: %s",
              voters,
              votersLeft.isEmpty() ? "none" : String.join(", ", new TreeSet<>(votersLeft))));
    }
    Set<Integer> brokersLeaving =
        leaving.stream()
            .flatMap(other -> broker(other, image).stream())
            .map(BrokerImage::id)
            .collect(Collectors.toSet());
    return broker.flatMap(own -> StopRules.obstacle(image, own.id(), brokersLeaving));
  }
}
