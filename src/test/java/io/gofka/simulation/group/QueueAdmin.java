package io.gofka.simulation.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.message.DeleteGroups;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.AlterShareOffsets;
import io.gofka.coordinator.group.share.DeleteShareOffsets;
import io.gofka.coordinator.group.share.DescribeShareOffsets;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stops the share group's members now and then, and alters or deletes its offsets or the group. */
final class QueueAdmin extends Client {
  private static final int BREAK_MS = 1_500;

  private final QueueGroup group;
  private List<DescribeShareOffsets.Offset> described = List.of();

  QueueAdmin(QueueGroup group) {
    super(group.world, "admin");
    this.group = group;
  }

  @Override
  void start() {
    after(
        world.between(2_000, 7_000),
        () -> {
          if (!world.isHealed()) {
            if (world.chance(0.8)) {
              group.instances.stopAllFor(BREAK_MS);
            }
            after(world.between(0, BREAK_MS / 2), this::change);
            after(world.between(0, 2 * BREAK_MS), this::change);
            start();
          }
        });
  }

  private void change() {
    if (world.isHealed()) {
      return;
    }
    UUID topicId = world.topic(AllGroups.QUEUE).id();
    switch (world.between(0, 3)) {
      case 0 -> deleteOffsets(topicId);
      case 1 -> deleteGroup();
      default ->
          alterOffset(new PartitionId(topicId, world.between(0, AllGroups.QUEUE_PARTITIONS - 1)));
    }
  }

  private void alterOffset(PartitionId partition) {
    long offset = world.between(0, (int) world.endOffset(AllGroups.QUEUE, partition.partition()));
    var alter = new AlterShareOffsets(QueueGroup.ID, Map.of(partition, offset));
    reset(
        alter,
        List.of(group.history(partition.partition())),
        offset,
        bus ->
            bus.request(GroupAddresses.SHARE_GROUP_ALTER_OFFSETS, alter)
                .map(result -> result.failed().getOrDefault(partition, result.error())));
  }

  private void deleteOffsets(UUID topicId) {
    var delete = new DeleteShareOffsets(QueueGroup.ID, Set.of(topicId));
    reset(
        delete,
        group.histories(),
        ShareState.NOT_SET,
        bus ->
            bus.request(GroupAddresses.SHARE_GROUP_DELETE_OFFSETS, delete)
                .map(result -> result.failed().getOrDefault(topicId, result.error())));
  }

  private void deleteGroup() {
    var delete = new DeleteGroups(List.of(QueueGroup.ID));
    reset(
        delete,
        group.histories(),
        ShareState.NOT_SET,
        bus -> bus.request(GroupAddresses.GROUP_DELETE, delete).map(errors -> errors.get(0)));
  }

  private void reset(
      Object request,
      List<QueueHistory> partitions,
      long startOffset,
      Function<Bus, Future<ErrorCode>> send) {
    ask(
        coordinator,
        broker -> {
          world.trace(() -> "broker " + broker.id() + " gets " + request);
          List<Consumer<ErrorCode>> outcomes =
              partitions.stream().map(history -> history.onReset(startOffset)).toList();
          return send.apply(broker.bus())
              .recover(
                  cause ->
                      cause instanceof ApiException refused
                          ? Future.succeededFuture(refused.errorCode())
                          : Future.failedFuture(cause))
              .onSuccess(
                  error -> {
                    world.trace(
                        () -> "broker %d answers %s: %s".formatted(broker.id(), request, error));
                    outcomes.forEach(outcome -> outcome.accept(error));
                  });
        },
        this::onAnswer,
        this::onAnswer);
  }

  private void onAnswer(ErrorCode error) {
    expect(coordinator, error, ErrorCode.NON_EMPTY_GROUP, ErrorCode.GROUP_ID_NOT_FOUND);
    if (error == ErrorCode.NONE) {
      world.count(Tally.SHARE_OFFSETS_CHANGED);
    }
  }

  /** Asks for the group's offsets again and again. */
  void watchOffsets() {
    var describe = DescribeShareOffsets.of(QueueGroup.ID);
    ask(
        coordinator,
        broker -> broker.bus().request(GroupAddresses.SHARE_GROUP_OFFSETS, describe),
        results -> {
          described = results.get(0).offsets();
          watchAgain(results.get(0).error());
        },
        this::watchAgain);
  }

  private void watchAgain(ErrorCode error) {
    expect(coordinator, error);
    after(AllGroups.HEARTBEAT_MS, this::watchOffsets);
  }

  /** The offsets that it has seen last, unless they are at the ends of all partitions. */
  Optional<String> backlog() {
    long drained =
        described.stream()
            .filter(offset -> offset.error() == ErrorCode.NONE && offset.lag() == 0)
            .filter(
                offset ->
                    offset.startOffset()
                        == world.endOffset(AllGroups.QUEUE, offset.partition().partition()))
            .count();
    return drained == AllGroups.QUEUE_PARTITIONS
        ? Optional.empty()
        : Optional.of(described.toString());
  }
}
