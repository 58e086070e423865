package io.gofka.simulation;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.message.DeleteGroups;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.platform.bus.Address;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Sets, reads and deletes the offsets of a group without members, one after the other; and keeps an
 * eye on those of another that nobody touches any more.
 */
final class OffsetsAdmin {
  private static final String GROUP = "resets";
  private static final String KEPT = "kept";

  private final GroupClients group;
  private final World world;
  private boolean isKept;
  private long offset;

  OffsetsAdmin(GroupClients group) {
    this.group = group;
    this.world = group.world();
    group.offsets().mayBeDeleted(GROUP);
  }

  void start() {
    group
        .clients()
        .machine()
        .afterwards(world.about(group.clients().gapMicros()), this::doSomething);
  }

  private void doSomething() {
    if (!group.isStopped()) {
      something().onComplete(done -> start());
    }
  }

  private Future<?> something() {
    TopicPartition partition =
        new TopicPartition(ReplicationWorkload.TOPIC, (int) world.between(0, 1));
    if (!isKept) {
      return group
          .commit(KEPT, -1, "", new TopicPartition(ReplicationWorkload.TOPIC, 0), 1)
          .onSuccess(code -> isKept = code == ErrorCode.NONE);
    }
    return switch ((int) world.between(0, 9)) {
      case 0 -> deleteGroup();
      case 1, 2 -> delete(partition);
      case 3 -> group.fetch(KEPT, new TopicPartition(ReplicationWorkload.TOPIC, 0));
      case 4, 5, 6 -> group.fetch(GROUP, partition);
      default -> group.commit(GROUP, -1, "", partition, ++offset);
    };
  }

  private Future<?> delete(TopicPartition partition) {
    return ask(
        GroupAddresses.GROUP_DELETE_OFFSETS,
        new DeleteOffsets(GROUP, List.of(partition)),
        (asked, result) -> {
          if (result.error() == ErrorCode.NONE) {
            asked.onDeleted(partition);
          }
        });
  }

  private Future<?> deleteGroup() {
    return ask(
        GroupAddresses.GROUP_DELETE,
        new DeleteGroups(List.of(GROUP)),
        (asked, codes) -> {
          if (codes.get(0) == ErrorCode.NONE) {
            asked.told().keySet().forEach(asked::onDeleted);
          }
        });
  }

  /**
   * A coordinator when it is asked.
   *
   * @param told {@link CommittedOffsets#toldBy} then, by partition
   */
  private record Asked(
      GroupClients group,
      SimulatedBroker coordinator,
      boolean hadLease,
      Map<TopicPartition, Long> told) {
    private void onDeleted(TopicPartition partition) {
      group.onDeleted(coordinator, GROUP, partition, told.get(partition), hadLease);
    }
  }

  private Asked asked(SimulatedBroker coordinator) {
    Map<TopicPartition, Long> told = new LinkedHashMap<>();
    for (int i = 0; i < ReplicationWorkload.PARTITIONS; i++) {
      TopicPartition partition = new TopicPartition(ReplicationWorkload.TOPIC, i);
      told.put(partition, group.offsets().toldBy(GROUP, partition));
    }
    return new Asked(group, coordinator, coordinator.hasLease(), told);
  }

  /**
   * Asks the coordinator.
   *
   * @param answered told of the answer where it is given: it may be lost on its way
   */
  private <Q, R> Future<R> ask(Address<Q, R> address, Q request, BiConsumer<Asked, R> answered) {
    return group.ask(
        group.sessionTimeoutMs(),
        coordinator -> {
          Asked asked = asked(coordinator);
          return coordinator
              .services()
              .bus()
              .request(address, request)
              .map(
                  answer -> {
                    answered.accept(asked, answer);
                    return answer;
                  });
        });
  }
}
