package io.gofka.dashboard.area.node;

import io.gofka.dashboard.cluster.NodeState;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How a node is, as a broker or as a controller.
 *
 * @param word for people, such as {@code up}
 * @param silentSinceMs when it was last heard of, in milliseconds since 1970, while there is no
 *     news from it; {@code word} is how it was then
 * @param trouble continues a sentence that begins with the node's name; empty when all is well
 */
public record NodeCondition(
    Level level, String word, OptionalLong silentSinceMs, Optional<String> trouble) {
  /** Colour and shape. */
  public enum Level {
    OK,
    INFO,
    WARN,
    BAD,
    /** Made on purpose. */
    FAULT;

    /** For browsers. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A pause in the reports is no trouble before this time is over. */
  private static final long PATIENCE_MS = 3_000;

  private static final NodeCondition UP = new NodeCondition(Level.OK, "up");

  private NodeCondition(Level level, String word) {
    this(level, word, OptionalLong.empty(), Optional.empty());
  }

  private NodeCondition(Level level, String word, String trouble) {
    this(level, word, OptionalLong.empty(), Optional.of(trouble));
  }

  /**
   * @param onPurpose what has been done to it on purpose, such as {@code is killed}
   * @param behind copies on this broker that aren't in sync
   */
  public static NodeCondition ofBroker(
      NodeState node, ClusterImage image, Optional<String> onPurpose, int behind, long nowMs) {
    if (onPurpose.isPresent()) {
      return broken(onPurpose.get());
    }
    Optional<BrokerImage> broker = image.broker(node.id());
    Optional<NodeCondition> silence = silence(node, OptionalLong.empty(), nowMs);
    if (broker.isPresent() && broker.get().fenced()) {
      return silence
          .map(silent -> new NodeCondition(Level.BAD, "no answer", silent.trouble().orElseThrow()))
          .orElse(new NodeCondition(Level.BAD, "fenced", "is fenced"));
    }
    if (broker.isPresent() && broker.get().inControlledShutdown()) {
      return new NodeCondition(Level.WARN, "stopping", "is stopping");
    }
    return silence.orElseGet(
        () ->
            node.heardAtMs() == 0
                ? new NodeCondition(Level.INFO, "no report yet")
                : behind > 0 ? new NodeCondition(Level.WARN, "catching up") : UP);
  }

  /**
   * @param onPurpose what has been done to it on purpose, such as {@code is killed}
   * @param answeredMs how many milliseconds ago it answered the leading controller, if known
   */
  public static NodeCondition ofController(
      NodeState node, Optional<String> onPurpose, OptionalLong answeredMs, long nowMs) {
    return onPurpose
        .map(NodeCondition::broken)
        .or(() -> silence(node, answeredMs, nowMs))
        .orElseGet(
            () ->
                node.heardAtMs() == 0 && answeredMs.isEmpty()
                    ? new NodeCondition(Level.INFO, "no report yet")
                    : UP);
  }

  private static NodeCondition broken(String predicate) {
    return new NodeCondition(Level.FAULT, OnPurpose.stateOf(predicate), predicate);
  }

  private static Optional<NodeCondition> silence(
      NodeState node, OptionalLong answeredMs, long nowMs) {
    long aliveAtMs =
        Math.max(node.heardAtMs(), answeredMs.isEmpty() ? 0 : nowMs - answeredMs.getAsLong());
    if (node.lost().isEmpty() || aliveAtMs == 0 || nowMs - aliveAtMs <= PATIENCE_MS) {
      return Optional.empty();
    }
    return Optional.of(
        new NodeCondition(
            Level.WARN,
            "up",
            OptionalLong.of(aliveAtMs),
            Optional.of("has not answered for " + (nowMs - aliveAtMs) / 1_000 + "\u00a0s")));
  }
}
