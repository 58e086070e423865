package io.gofka.streams.task;

import io.gofka.client.observe.Tracer;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.streams.state.Store;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Topology;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * What the tasks of an instance have in common.
 *
 * @param topics tells the shape of a topic, or nothing while that isn't known. It knows the
 *     internal topics and {@link Topology#userTopics} from the beginning.
 * @param hasPauses false for the test driver: another try comes at once, and marks go to all
 *     partitions at once
 */
public record TaskSetup(
    Layout layout,
    Store store,
    Function<String, Optional<TopicShape>> topics,
    HandlerPolicy policy,
    boolean hasPauses,
    Tracer tracer) {
  private static final long DRIVER_IDLE_AFTER_MS = 10_000;

  /** Whether a window, a timer or the reader of an output needs the time of a node. */
  boolean keepsTime(Node node) {
    return layout.topology().needsTime(node)
        || (hasPauses && layout.topology().outputs().follow(node));
  }

  /** Empty where quiet partitions follow {@link TopicTimes}, which the test driver doesn't have. */
  OptionalLong idleAfterMs() {
    OptionalLong chosen = layout.topology().time().idleAfterMs();
    return hasPauses ? chosen : OptionalLong.of(chosen.orElse(DRIVER_IDLE_AFTER_MS));
  }
}
