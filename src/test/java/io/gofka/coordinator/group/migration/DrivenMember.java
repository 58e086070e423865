package io.gofka.coordinator.group.migration;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.message.CommitOffsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** A consumer of topic {@code t} that acts like Kafka's, one request or answer at a time. */
abstract class DrivenMember {
  static final String TOPIC = "t";

  final CoordinatorDriver world;
  final Optional<String> instanceId;
  String memberId = "";
  int epoch;

  /** The partitions that it reads. */
  Set<Integer> owned = Set.of();

  /** How often it had to give up partitions without a commit. */
  int timesLost;

  private Optional<Runnable> onAnswer = Optional.empty();
  private long requestId;

  DrivenMember(CoordinatorDriver world, Optional<String> instanceId) {
    this.world = world;
    this.instanceId = instanceId;
  }

  /** Sends the request that is due, with {@link #await}. */
  abstract void send();

  abstract void leave();

  final void await(long request, LongConsumer handler) {
    requestId = request;
    onAnswer = Optional.of(() -> handler.accept(request));
  }

  /** Sends a request, or handles the answer to the last one if it has come. */
  final void act() {
    if (onAnswer.isEmpty()) {
      send();
    } else if (world.answered(requestId)) {
      Runnable handler = onAnswer.get();
      onAnswer = Optional.empty();
      handler.run();
    }
  }

  /** One request and, unless it is parked, its answer. */
  final void exchange() {
    if (onAnswer.isEmpty()) {
      send();
    }
    if (onAnswer.isPresent()) {
      act();
    }
  }

  final boolean isWaiting() {
    return onAnswer.isPresent() && !world.answered(requestId);
  }

  /** The answer to the last request never arrives. */
  final void disconnect() {
    onAnswer = Optional.empty();
  }

  final void loseAll() {
    timesLost += owned.isEmpty() ? 0 : 1;
    owned = Set.of();
  }

  final ErrorCode commit(int withEpoch, int partition) {
    var offset =
        new CommitOffsets.Offset(new TopicPartition(TOPIC, partition), topicId(), 7, -1, "");
    var commit =
        new CommitOffsets(
            CoordinatorDriver.GROUP,
            withEpoch,
            memberId,
            instanceId,
            OptionalLong.empty(),
            List.of(offset));
    return world.codes(world.commit(commit)).get(0);
  }

  final UUID topicId() {
    return world.image().topic(TOPIC).orElseThrow().id();
  }

  /** Enough requests for several rebalances. */
  static void settle(DrivenMember... members) {
    for (int round = 0; round < 14; round++) {
      Stream.of(members).forEach(DrivenMember::exchange);
    }
  }

  @Override
  public String toString() {
    return memberId + " in epoch " + epoch + " owns " + owned;
  }
}
