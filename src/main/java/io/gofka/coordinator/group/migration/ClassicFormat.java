package io.gofka.coordinator.group.migration;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.MessageReader;
import io.gofka.protocol.WireException;
import io.gofka.protocol.WireWriter;
import io.gofka.protocol.message.ConsumerProtocolAssignment;
import io.gofka.protocol.message.ConsumerProtocolSubscription;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The subscriptions and assignments of classic members with the protocol type {@code consumer}.
 * Both begin with their version; a reader ignores the fields that later versions have added.
 * Partitions that don't exist are left out in both directions.
 */
final class ClassicFormat {
  static final String PROTOCOL_TYPE = "consumer";

  /**
   * The user data that Gofka's client adds to an assignment. Its members work without it, as they
   * do under the leader of any other client.
   */
  private static final Pattern OPTIONAL_USER_DATA =
      Pattern.compile("((BEGUN|GENTLE|LEADER|UNFINISHED) ){0,4}(TOPICS-[0-9a-f]{8})?");

  /**
   * @param owned what the member kept when it joined; nothing if it rebalances eagerly
   */
  record Subscription(SortedSet<String> topics, Optional<String> rackId, Set<PartitionId> owned) {}

  /**
   * @param needsUserData whether a custom assignor has sent data that the broker can't produce
   */
  record Assignment(Set<PartitionId> partitions, boolean needsUserData) {}

  private ClassicFormat() {}

  /**
   * Reads the first of a member's protocols; they differ only in their user data.
   *
   * @throws ApiException INCONSISTENT_GROUP_PROTOCOL when it isn't a consumer's subscription
   */
  static Subscription subscription(List<JoinGroup.Protocol> protocols, ClusterImage image) {
    var message = read(protocols.get(0).metadata(), ConsumerProtocolSubscription::read);
    Set<PartitionId> owned = new TreeSet<>();
    message.ownedPartitions().forEach(each -> add(each.topic(), each.partitions(), image, owned));
    Optional<String> rackId = Optional.ofNullable(message.rackId()).filter(id -> !id.isEmpty());
    return new Subscription(new TreeSet<>(message.topics()), rackId, owned);
  }

  /**
   * @throws ApiException INCONSISTENT_GROUP_PROTOCOL when it isn't a consumer's assignment
   */
  static Assignment assignment(Bytes bytes, ClusterImage image) {
    if (bytes.size() == 0) {
      return new Assignment(Set.of(), false);
    }
    var message = read(bytes, ConsumerProtocolAssignment::read);
    Set<PartitionId> all = new TreeSet<>();
    message.assignedPartitions().forEach(each -> add(each.topic(), each.partitions(), image, all));
    ByteBuf data = message.userData();
    return new Assignment(
        all,
        data != null
            && !OPTIONAL_USER_DATA.matcher(data.toString(StandardCharsets.US_ASCII)).matches());
  }

  /** In the version of the member's subscription, which is in its protocols. */
  static Bytes assignment(
      Set<PartitionId> partitions, List<JoinGroup.Protocol> protocols, ClusterImage image) {
    Map<UUID, List<Integer>> byTopic = new TreeMap<>();
    for (PartitionId each : new TreeSet<>(partitions)) {
      byTopic.computeIfAbsent(each.topicId(), id -> new ArrayList<>()).add(each.partition());
    }
    var message = new ConsumerProtocolAssignment();
    byTopic.forEach(
        (topicId, numbers) ->
            image
                .topic(topicId)
                .map(topic -> new ConsumerProtocolAssignment.TopicPartition().topic(topic.name()))
                .ifPresent(topic -> message.assignedPartitions().add(topic.partitions(numbers))));
    short version =
        (short)
            Math.min(
                protocols.get(0).metadata().toByteBuf().readShort(),
                ConsumerProtocolAssignment.HIGHEST_VERSION);
    WireWriter out =
        WireWriter.allocate(
            new UnpooledByteBufAllocator(false, true), Short.BYTES + message.size(version));
    out.int16(version);
    message.write(out, version);
    ByteBuf written = out.toByteBuf();
    try {
      return Bytes.copyOf(written);
    } finally {
      written.release();
    }
  }

  private static void add(
      String name, List<Integer> numbers, ClusterImage image, Set<PartitionId> result) {
    Optional<TopicImage> topic = image.topic(name);
    for (int number : numbers) {
      if (topic.isPresent() && number >= 0 && number < topic.get().partitions().size()) {
        result.add(new PartitionId(topic.get().id(), number));
      }
    }
  }

  private static <T extends ApiMessage> T read(Bytes bytes, MessageReader<T> reader) {
    ByteBuf in = bytes.toByteBuf();
    try {
      short version = in.readShort();
      if (version >= 0) {
        return reader.read(
            in, (short) Math.min(version, ConsumerProtocolSubscription.HIGHEST_VERSION));
      }
    } catch (WireException | IndexOutOfBoundsException unreadable) {
      throw unreadable();
    }
    throw unreadable();
  }

  private static ApiException unreadable() {
    return new ApiException(
        ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
        "a subscription or an assignment doesn't have the format of Kafka's consumers");
  }
}
