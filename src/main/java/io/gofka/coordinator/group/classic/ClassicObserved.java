package io.gofka.coordinator.group.classic;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.story.Observed;
import io.gofka.protocol.WireException;
import io.gofka.protocol.message.ConsumerProtocolAssignment;
import io.gofka.protocol.message.ConsumerProtocolSubscription;
import io.netty.buffer.ByteBuf;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A classic group for its story. Subscriptions and assignments are bytes that the members send each
 * other; they can be read if the protocol type is {@code consumer}.
 */
record ClassicObserved(ClassicGroup group) implements Observed {
  @Override
  public GroupType groupType() {
    return GroupType.CLASSIC;
  }

  @Override
  public int epoch() {
    return group.generationId();
  }

  @Override
  public boolean knowsAssignments() {
    return group.usesConsumerProtocol();
  }

  @Override
  public List<Member> members() {
    return group.members().stream().map(this::member).toList();
  }

  private Member member(ClassicMember member) {
    boolean preparing = group.is(GroupState.PREPARING_REBALANCE);
    boolean completing = group.is(GroupState.COMPLETING_REBALANCE);
    Assigned owned;
    if (!knowsAssignments()) {
      owned = Assigned.NOTHING;
    } else if (completing || (preparing && member.awaitsJoin())) {
      owned = new Kept(subscription(member));
    } else {
      owned = new Given(member.assignment());
    }
    return new Member(member.who(), group.generationId(), owned, owned, group.waitsFor(member));
  }

  @Override
  public Set<String> topics() {
    Set<String> topics = new HashSet<>();
    if (knowsAssignments()) {
      for (ClassicMember member : group.members()) {
        ConsumerSubscription.topics(subscription(member)).ifPresent(topics::addAll);
      }
    }
    return topics;
  }

  /** Before the first generation, no protocol is elected; all of them name the same topics. */
  private Bytes subscription(ClassicMember member) {
    return group
        .protocolName()
        .filter(member::supports)
        .map(member::metadata)
        .orElseGet(() -> member.protocols().get(0).metadata());
  }

  /** What the leader has assigned to a member. */
  private record Given(Bytes assignment) implements Assigned {
    @Override
    public Map<String, List<Integer>> numbers() {
      return read(
          assignment,
          ConsumerProtocolAssignment.HIGHEST_VERSION,
          (bytes, version, topics) ->
              ConsumerProtocolAssignment.read(bytes, version)
                  .assignedPartitions()
                  .forEach(topic -> topics.put(topic.topic(), topic.partitions())));
    }
  }

  /** What a member has kept when it joined again: nothing, unless it rebalances cooperatively. */
  private record Kept(Bytes subscription) implements Assigned {
    @Override
    public Map<String, List<Integer>> numbers() {
      return read(
          subscription,
          ConsumerProtocolSubscription.HIGHEST_VERSION,
          (bytes, version, topics) ->
              ConsumerProtocolSubscription.read(bytes, version)
                  .ownedPartitions()
                  .forEach(topic -> topics.put(topic.topic(), topic.partitions())));
    }
  }

  private interface Reader {
    void read(ByteBuf bytes, short version, Map<String, List<Integer>> topics);
  }

  /** Nothing if the bytes don't have the format of Kafka's consumers. */
  private static Map<String, List<Integer>> read(Bytes sent, int highestVersion, Reader reader) {
    ByteBuf bytes = sent.toByteBuf();
    if (bytes.readableBytes() < Short.BYTES) {
      return Map.of();
    }
    Map<String, List<Integer>> topics = new TreeMap<>();
    try {
      reader.read(bytes, (short) Math.max(0, Math.min(bytes.readShort(), highestVersion)), topics);
      return topics;
    } catch (WireException | IndexOutOfBoundsException unreadable) {
      return Map.of();
    }
  }
}
