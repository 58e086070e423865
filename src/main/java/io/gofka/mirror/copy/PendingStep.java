package io.gofka.mirror.copy;

import io.gofka.common.Clock;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A step that a partition has asked for, until it is answered.
 *
 * @param id in this cluster
 * @param leaderEpoch in this cluster
 */
public record PendingStep(
    TopicIdPartition id, int leaderEpoch, MirroredPartition rules, CopyStep step, Clock clock) {
  static List<PendingStep> ofKind(Class<? extends CopyStep> kind, List<PendingStep> steps) {
    return steps.stream().filter(pending -> kind.isInstance(pending.step)).toList();
  }

  static <K> Map<K, List<PendingStep>> groups(
      List<PendingStep> steps, Function<PendingStep, K> key) {
    return steps.stream().collect(Collectors.groupingBy(key));
  }

  /** Topics keep their names. */
  TopicPartition atSource() {
    return new TopicPartition(id.topic(), id.partition());
  }

  void fail(String cause) {
    rules.onFailed(step, cause, clock.nowMs());
  }

  void fail(Throwable cause) {
    fail(cause.getMessage() == null ? cause.toString() : cause.getMessage());
  }
}
