package io.gofka.coordinator.group.migration;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;

import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;

/** A member that sends JoinGroup, SyncGroup and Heartbeat. Kafka's client encodes their bytes. */
final class ClassicProtocolMember extends DrivenMember {
  enum Next {
    JOIN,
    SYNC,
    HEARTBEAT
  }

  private final boolean cooperative;
  Next next = Next.JOIN;
  ErrorCode error = ErrorCode.NONE;
  String protocolType = "consumer";
  String protocol = "dealing";
  String userData = "";
  private Map<String, Bytes> assignments = Map.of();

  /** Present in the leader: the partition count that its assignment was made for. */
  private OptionalInt assignedCount = OptionalInt.empty();

  ClassicProtocolMember(CoordinatorDriver world, boolean cooperative, Optional<String> instanceId) {
    super(world, instanceId);
    this.cooperative = cooperative;
  }

  @Override
  void send() {
    if (next == Next.HEARTBEAT && assignedCount.orElse(partitionCount()) != partitionCount()) {
      next = Next.JOIN;
    }
    switch (next) {
      case JOIN -> {
        owned = cooperative ? owned : Set.of();
        await(world.join(join()), id -> onJoined(world.joined(id)));
      }
      case SYNC -> await(world.sync(sync()), id -> onSynced(world.synced(id)));
      case HEARTBEAT -> onError(world.heartbeat(new Heartbeat(GROUP, epoch, memberId, instanceId)));
    }
  }

  @Override
  void leave() {
    owned = Set.of();
    if (instanceId.isEmpty()) {
      world.sendLeave(new LeaveGroup.Leaving(memberId, instanceId, Optional.empty()));
    }
  }

  JoinGroup join() {
    var subscription = new Subscription(List.of(TOPIC), null, partitions(owned.stream()));
    return join(bytes(ConsumerProtocol.serializeSubscription(subscription)));
  }

  JoinGroup join(Bytes subscription) {
    return join(List.of(new JoinGroup.Protocol(protocol, subscription)));
  }

  JoinGroup join(List<JoinGroup.Protocol> protocols) {
    return new JoinGroup(
        GROUP,
        memberId,
        instanceId,
        "classic",
        "/127.0.0.1",
        CoordinatorDriver.SESSION_MS,
        CoordinatorDriver.REBALANCE_MS,
        protocolType,
        protocols,
        true,
        true,
        Optional.empty());
  }

  SyncGroup sync() {
    return new SyncGroup(
        GROUP,
        epoch,
        memberId,
        instanceId,
        Optional.of(protocolType),
        Optional.of(protocol),
        assignments);
  }

  private void onJoined(JoinGroupResult result) {
    onError(result.error());
    if (error == ErrorCode.NONE || error == ErrorCode.MEMBER_ID_REQUIRED) {
      memberId = result.memberId();
    }
    if (error == ErrorCode.NONE) {
      epoch = result.generationId();
      next = Next.SYNC;
      assignments = deal(result.members());
      assignedCount =
          result.leaderId().equals(memberId)
              ? OptionalInt.of(result.skipAssignment() ? 0 : partitionCount())
              : OptionalInt.empty();
    }
  }

  /** Round-robin; a partition that another member still owns gets no owner in this generation. */
  private Map<String, Bytes> deal(List<JoinGroupResult.Member> members) {
    Map<Integer, Integer> owners = new HashMap<>();
    for (int i = 0; i < members.size(); i++) {
      ByteBuffer metadata = members.get(i).metadata().toByteBuf().nioBuffer();
      for (var partition : ConsumerProtocol.deserializeSubscription(metadata).ownedPartitions()) {
        owners.put(partition.partition(), i);
      }
    }
    Map<String, Bytes> result = new HashMap<>();
    for (int i = 0; i < members.size(); i++) {
      int member = i;
      Stream<Integer> own =
          IntStream.range(0, partitionCount())
              .filter(p -> p % members.size() == member && owners.getOrDefault(p, member) == member)
              .boxed();
      var assignment = new Assignment(partitions(own), StandardCharsets.UTF_8.encode(userData));
      result.put(
          members.get(i).memberId(), bytes(ConsumerProtocol.serializeAssignment(assignment)));
    }
    return result;
  }

  private void onSynced(SyncGroupResult result) {
    onError(result.error());
    if (error == ErrorCode.NONE) {
      Set<Integer> assigned = new TreeSet<>();
      if (result.assignment().size() > 0) {
        ConsumerProtocol.deserializeAssignment(result.assignment().toByteBuf().nioBuffer())
            .partitions()
            .forEach(partition -> assigned.add(partition.partition()));
      }
      next = assigned.containsAll(owned) ? Next.HEARTBEAT : Next.JOIN;
      owned = assigned;
    }
  }

  private void onError(ErrorCode answered) {
    error = answered;
    if (error != ErrorCode.NONE) {
      next = Next.JOIN;
    }
    if (error == ErrorCode.UNKNOWN_MEMBER_ID || error == ErrorCode.FENCED_INSTANCE_ID) {
      memberId = "";
    }
    if (memberId.isEmpty() || error == ErrorCode.ILLEGAL_GENERATION) {
      loseAll();
    }
  }

  private int partitionCount() {
    return world.image().topic(TOPIC).orElseThrow().partitions().size();
  }

  private static List<TopicPartition> partitions(Stream<Integer> numbers) {
    return numbers.sorted().map(number -> new TopicPartition(TOPIC, number)).toList();
  }

  private static Bytes bytes(ByteBuffer buffer) {
    return Bytes.copyOf(Unpooled.wrappedBuffer(buffer));
  }
}
