package io.gofka.simulation.group;

import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.epoch.Current;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.share.ShareHeartbeat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A member of the share group: sends heartbeats, and has a reader for each partition. */
final class QueueMember extends Client {
  private final QueueGroup group;
  private final List<QueueReader> readers = new ArrayList<>();
  private Set<Integer> assigned = Set.of();
  private int epoch = Current.JOINING;
  private boolean full = true;

  private record Ticked(long tick, MemberHeartbeat.Answer<PartitionId> answer) {}

  QueueMember(QueueGroup group, String name) {
    super(group.world, name);
    this.group = group;
    for (int partition = 0; partition < AllGroups.QUEUE_PARTITIONS; partition++) {
      readers.add(new QueueReader(group, this, partition));
    }
  }

  Set<Integer> assigned() {
    return assigned;
  }

  @Override
  void start() {
    heartbeat();
    readers.forEach(QueueReader::poll);
  }

  private ShareHeartbeat heartbeatWith(int memberEpoch) {
    return new ShareHeartbeat(
        QueueGroup.ID,
        name,
        memberEpoch,
        profile(Optional.empty()),
        Optional.of(List.of(AllGroups.QUEUE)).filter(topics -> full),
        false);
  }

  private void heartbeat() {
    ShareHeartbeat heartbeat = heartbeatWith(epoch);
    ask(
        coordinator,
        broker -> {
          long tick = group.epochs.onArrival();
          return broker
              .bus()
              .request(GroupAddresses.SHARE_GROUP_HEARTBEAT, heartbeat)
              .map(answer -> new Ticked(tick, answer));
        },
        ticked -> onAnswer(ticked.answer, ticked.tick),
        this::onError);
  }

  private void onAnswer(MemberHeartbeat.Answer<PartitionId> answer, long tick) {
    epoch = answer.memberEpoch();
    group.epochs.onEpoch(name, epoch, tick);
    if (full || answer.changed()) {
      assigned = new TreeSet<>(answer.assigned().stream().map(PartitionId::partition).toList());
      world.trace(() -> "%s has %s in epoch %d".formatted(name, assigned, epoch));
    }
    full = false;
    after(answer.heartbeatIntervalMs(), this::heartbeat);
  }

  private void onError(ErrorCode error) {
    expect(coordinator, error, ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.FENCED_MEMBER_EPOCH);
    if (!isRetriable(error)) {
      epoch = Current.JOINING;
      assigned = Set.of();
    }
    full = true;
    soon(this::heartbeat);
  }

  @Override
  void sayGoodbye() {
    readers.forEach(QueueReader::close);
    ShareHeartbeat heartbeat = heartbeatWith(Current.LEAVING);
    coordinator.ask(
        broker -> broker.bus().request(GroupAddresses.SHARE_GROUP_HEARTBEAT, heartbeat));
  }
}
