package io.gofka.simulation.group;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;

/** An eager or cooperative member of the classic protocol. Kafka's client encodes its bytes. */
final class ClassicMember extends OwningMember<Integer> {
  private static final String PROTOCOL = "modulo";

  private record Synced(long tick, SyncGroupResult result) {}

  private final boolean cooperative;
  private boolean stable;

  /** In the leader: whether a partition may have no owner in this generation. */
  private boolean incomplete;

  ClassicMember(OwningGroup group, String name, Optional<String> instanceId) {
    super(group, name, instanceId);
    this.cooperative = world.chance(0.5);
  }

  @Override
  boolean isStable() {
    return stable;
  }

  @Override
  void join() {
    stable = false;
    if (!cooperative) {
      keepOnly(Set.of());
    }
    Set<Integer> owned = used();
    var subscription = new Subscription(List.of(AllGroups.INPUT), null, partitions(owned));
    Bytes metadata = bytes(ConsumerProtocol.serializeSubscription(subscription));
    var join =
        new JoinGroup(
            group.id,
            memberId,
            instanceId,
            name,
            "/127.0.0.1",
            group.sessionMs,
            group.rebalanceTimeoutMs(),
            "consumer",
            List.of(new JoinGroup.Protocol(PROTOCOL, metadata)),
            true,
            true,
            Optional.empty());
    ask(
        coordinator,
        broker -> {
          world.trace(() -> "broker %d gets join of %s %s".formatted(broker.id(), name, owned));
          group.owners.onArrival(join.memberId(), claims(owned));
          return broker.bus().request(GroupAddresses.GROUP_JOIN, join);
        },
        this::onJoined,
        this::onError);
  }

  private void onJoined(JoinGroupResult joined) {
    if (joined.error() == ErrorCode.MEMBER_ID_REQUIRED) {
      memberId = joined.memberId();
      join();
    } else if (joined.error() == ErrorCode.NONE) {
      memberId = joined.memberId();
      incomplete = joined.skipAssignment();
      sync(joined.generationId(), assign(joined.members()));
    } else {
      onError(joined.error());
    }
  }

  /** A partition that another member still owns is left out until the next generation. */
  private Map<String, Bytes> assign(List<JoinGroupResult.Member> members) {
    Map<String, Bytes> assignments = new TreeMap<>();
    for (int i = 0; i < members.size(); i++) {
      Set<Integer> share = new TreeSet<>();
      for (int partition = i; partition < AllGroups.INPUT_PARTITIONS; partition += members.size()) {
        share.add(partition);
      }
      for (int other = 0; other < members.size(); other++) {
        incomplete |= other != i && share.removeAll(owned(members.get(other)));
      }
      var assignment = ConsumerProtocol.serializeAssignment(new Assignment(partitions(share)));
      assignments.put(members.get(i).memberId(), bytes(assignment));
    }
    return assignments;
  }

  private void sync(int generationId, Map<String, Bytes> assignments) {
    var sync =
        new SyncGroup(
            group.id,
            generationId,
            memberId,
            instanceId,
            Optional.of("consumer"),
            Optional.of(PROTOCOL),
            assignments);
    ask(
        coordinator,
        broker -> {
          world.trace(
              () -> "broker %d gets sync of %s in %d".formatted(broker.id(), name, generationId));
          long tick = group.owners.onArrival();
          return broker
              .bus()
              .request(GroupAddresses.GROUP_SYNC, sync)
              .map(result -> new Synced(tick, result));
        },
        synced -> onSynced(generationId, synced),
        this::onError);
  }

  /** Only now the generation counts: JoinGroup is answered before it is stored. */
  private void onSynced(int generationId, Synced synced) {
    if (synced.result.error() != ErrorCode.NONE) {
      onError(synced.result.error());
      return;
    }
    epoch = generationId;
    group.owners.onEpoch(memberId, epoch, synced.tick);
    Set<Integer> assigned = assigned(synced.result.assignment());
    stable = assigned.containsAll(used()) && !incomplete;
    keepOnly(assigned);
    take(assigned, synced.tick);
    soon(stable ? this::heartbeat : this::join);
  }

  private void heartbeat() {
    var heartbeat = new Heartbeat(group.id, epoch, memberId, instanceId);
    ask(
        coordinator,
        broker -> broker.bus().request(GroupAddresses.GROUP_HEARTBEAT, heartbeat),
        this::onHeartbeatAnswer,
        this::onHeartbeatAnswer);
  }

  private void onHeartbeatAnswer(ErrorCode error) {
    if (error == ErrorCode.NONE || isRetriable(error)) {
      expect(coordinator, error);
      after(AllGroups.HEARTBEAT_MS, this::heartbeat);
    } else {
      onError(error);
    }
  }

  private void onError(ErrorCode error) {
    expect(
        coordinator,
        error,
        ErrorCode.REBALANCE_IN_PROGRESS,
        ErrorCode.ILLEGAL_GENERATION,
        ErrorCode.UNKNOWN_MEMBER_ID,
        ErrorCode.FENCED_INSTANCE_ID,
        ErrorCode.UNRELEASED_INSTANCE_ID);
    stable = false;
    if (!isRetriable(error) && error != ErrorCode.REBALANCE_IN_PROGRESS) {
      onFenced();
      memberId = error == ErrorCode.ILLEGAL_GENERATION ? memberId : "";
    }
    soon(this::join);
  }

  @Override
  void sayGoodbye() {
    if (instanceId.isEmpty()) {
      var leaving = new LeaveGroup.Leaving(memberId, instanceId, Optional.empty());
      var leave = new LeaveGroup(group.id, List.of(leaving));
      coordinator.ask(broker -> broker.bus().request(GroupAddresses.GROUP_LEAVE, leave));
    }
  }

  @Override
  List<String> claims(Integer unit) {
    return List.of(input(unit).toString());
  }

  @Override
  OptionalInt partition(Integer unit) {
    return OptionalInt.of(unit);
  }

  @Override
  Tally taken(Integer unit) {
    return Tally.PARTITION_TAKEN;
  }

  private static Set<Integer> owned(JoinGroupResult.Member member) {
    ByteBuffer metadata = member.metadata().toByteBuf().nioBuffer();
    return numbers(ConsumerProtocol.deserializeSubscription(metadata).ownedPartitions());
  }

  private static Set<Integer> assigned(Bytes assignment) {
    return assignment.size() == 0
        ? Set.of()
        : numbers(
            ConsumerProtocol.deserializeAssignment(assignment.toByteBuf().nioBuffer())
                .partitions());
  }

  private static Set<Integer> numbers(List<TopicPartition> partitions) {
    return new TreeSet<>(partitions.stream().map(TopicPartition::partition).toList());
  }

  private static List<TopicPartition> partitions(Set<Integer> numbers) {
    return numbers.stream()
        .map(number -> new TopicPartition(AllGroups.INPUT, number))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static Bytes bytes(ByteBuffer buffer) {
    return Bytes.copyOf(Unpooled.wrappedBuffer(buffer));
  }
}
