package io.gofka.client.group;

import io.gofka.client.group.OwnAssignor.Share;
import io.gofka.client.group.assign.Assignor;
import io.gofka.client.group.assign.StickyUserData;
import io.gofka.client.group.assign.Subscriber;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.MessageReader;
import io.gofka.protocol.WireException;
import io.gofka.protocol.WireWriter;
import io.gofka.protocol.message.ConsumerProtocolAssignment;
import io.gofka.protocol.message.ConsumerProtocolSubscription;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What members of the protocol type {@code consumer} tell each other through the coordinator:
 * subscriptions to the leader, and its assignment to each member. Both begin with their version; a
 * reader that knows only older versions ignores what comes behind.
 */
final class ConsumerProtocol {
  /** The protocol type of Kafka's own consumers. */
  static final String TYPE = "consumer";

  /** All versions of an assignment have the same content, and every client reads the first. */
  private static final short ASSIGNMENT_VERSION = 0;

  /** Between the words of an assignment and the user data of an {@link OwnAssignor}. */
  private static final byte END_OF_WORDS = 0;

  private static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  /**
   * What a member tells about itself when it joins.
   *
   * @param owned partitions that it keeps while the group is rebalanced
   * @param previous partitions of the latest generation, whether it keeps them or not
   * @param generationId in which it got them; -1 for none
   * @param rack empty for none
   */
  record Subscribed(
      Set<String> topics,
      Set<TopicPartition> owned,
      Set<TopicPartition> previous,
      int generationId,
      String rack) {}

  /**
   * What a leader of this client adds to an assignment, as words in its user data. Other clients
   * ignore them.
   */
  enum Mark {
    /** It has left out what other members still have, whatever the assignor is. */
    GENTLE,
    /** For that reason, there are partitions without an owner. */
    UNFINISHED,
    /**
     * Partitions without an offset are to be read from their beginning, because the group began
     * before they were added.
     */
    BEGUN,
    /** The member leads the group. */
    LEADER
  }

  /**
   * What a member is told to have.
   *
   * @param topics the {@link TopicsChecksum} of the topics that it subscribes to; of all topics of
   *     the group for the leader
   * @param userData of an {@link OwnAssignor}
   */
  record Assignment(
      Set<TopicPartition> partitions, Set<Mark> marks, String topics, Optional<ByteBuf> userData) {
    static final Assignment NONE = new Assignment(Set.of(), Set.of());

    Assignment(Set<TopicPartition> partitions, Set<Mark> marks) {
      this(partitions, marks, TopicsChecksum.UNKNOWN);
    }

    Assignment(Set<TopicPartition> partitions, Set<Mark> marks, String topics) {
      this(partitions, marks, topics, Optional.empty());
    }

    boolean is(Mark mark) {
      return marks.contains(mark);
    }

    /** Without the partitions of other topics. */
    Assignment only(Set<String> subscribed) {
      Set<TopicPartition> own =
          partitions.stream()
              .filter(partition -> subscribed.contains(partition.topic()))
              .collect(Collectors.toUnmodifiableSet());
      return new Assignment(own, marks, topics, userData);
    }
  }

  private ConsumerProtocol() {}

  static ByteBuf subscription(Assignor assignor, Subscribed member) {
    return subscription(member, userData(assignor, member));
  }

  /**
   * @param userData null for none
   */
  static ByteBuf subscription(Subscribed member, ByteBuf userData) {
    ConsumerProtocolSubscription message =
        new ConsumerProtocolSubscription()
            .topics(member.topics.stream().sorted().toList())
            .generationId(member.generationId)
            .rackId(member.rack.isEmpty() ? null : member.rack)
            .userData(userData);
    byTopic(member.owned)
        .forEach(
            (topic, partitions) ->
                message
                    .ownedPartitions()
                    .add(
                        new ConsumerProtocolSubscription.TopicPartition()
                            .topic(topic)
                            .partitions(partitions)));
    return versioned(ConsumerProtocolSubscription.HIGHEST_VERSION, message);
  }

  /** Where Java members look for what subscriptions didn't contain from the start. */
  private static ByteBuf userData(Assignor assignor, Subscribed member) {
    return switch (assignor) {
      case COOPERATIVE_STICKY -> Unpooled.copyInt(member.generationId);
      case STICKY -> StickyUserData.write(byTopic(member.previous), member.generationId);
      case RANGE, ROUND_ROBIN -> null;
    };
  }

  /**
   * The subscription of any client's member. One that can't be read subscribes to nothing.
   *
   * @throws WireException when it can't be read
   */
  static Subscriber subscriber(
      Assignor assignor, String memberId, Optional<String> instanceId, ByteBuf bytes) {
    Subscriber told = subscriber(memberId, instanceId, bytes);
    Set<TopicPartition> previous = new HashSet<>(told.owned());
    int generationId = told.generationId();
    ByteBuf userData = told.userData();
    if (assignor == Assignor.STICKY && userData.isReadable()) {
      generationId = StickyUserData.read(userData, previous);
    } else if (assignor == Assignor.COOPERATIVE_STICKY
        && generationId < 0
        && userData.readableBytes() >= Integer.BYTES) {
      generationId = userData.readInt();
    }
    return new Subscriber(
        memberId, instanceId, told.topics(), told.owned(), previous, generationId);
  }

  /** The same with its user data, which is left to an {@link OwnAssignor}. */
  static Subscriber subscriber(String memberId, Optional<String> instanceId, ByteBuf bytes) {
    ConsumerProtocolSubscription message =
        read(
            bytes,
            ConsumerProtocolSubscription.HIGHEST_VERSION,
            ConsumerProtocolSubscription::read);
    Set<TopicPartition> owned = new HashSet<>();
    for (ConsumerProtocolSubscription.TopicPartition topic : message.ownedPartitions()) {
      topic.partitions().forEach(each -> owned.add(new TopicPartition(topic.topic(), each)));
    }
    return new Subscriber(
        memberId,
        instanceId,
        Set.copyOf(message.topics()),
        owned,
        owned,
        message.generationId(),
        orEmpty(message.userData()));
  }

  private static ByteBuf orEmpty(ByteBuf userData) {
    return userData == null ? Unpooled.EMPTY_BUFFER : userData;
  }

  static ByteBuf assignment(Assignment assignment) {
    String words =
        Stream.concat(
                assignment.marks.stream().map(Mark::name).sorted(), Stream.of(assignment.topics))
            .collect(Collectors.joining(" "));
    ByteBuf userData = Unpooled.buffer().writeBytes(words.getBytes(StandardCharsets.US_ASCII));
    assignment.userData.ifPresent(
        own -> userData.writeByte(END_OF_WORDS).writeBytes(own.duplicate()));
    ConsumerProtocolAssignment message = new ConsumerProtocolAssignment().userData(userData);
    byTopic(assignment.partitions)
        .forEach(
            (topic, indexes) ->
                message
                    .assignedPartitions()
                    .add(
                        new ConsumerProtocolAssignment.TopicPartition()
                            .topic(topic)
                            .partitions(indexes)));
    return versioned(ASSIGNMENT_VERSION, message);
  }

  /**
   * @param bytes empty for a member that gets nothing
   * @throws WireException when they can't be read
   */
  static Assignment assignment(ByteBuf bytes) {
    Share share = share(bytes);
    return assignment(share.partitions(), share.userData(), Optional.empty());
  }

  /** The same from an {@link OwnAssignor}. Its user data is empty when another one has assigned. */
  static Assignment ownAssignment(ByteBuf bytes) {
    Share share = share(bytes);
    ByteBuf rest = share.userData().duplicate();
    int length = rest.bytesBefore(END_OF_WORDS);
    ByteBuf words = rest.readSlice(length + 1).slice(0, Math.max(0, length));
    return assignment(
        share.partitions(), words, Optional.of(length < 0 ? Unpooled.EMPTY_BUFFER : rest));
  }

  private static Assignment assignment(
      Set<TopicPartition> partitions, ByteBuf text, Optional<ByteBuf> userData) {
    List<String> words = List.of(text.toString(StandardCharsets.US_ASCII).split(" ", -1));
    Set<Mark> marks =
        Arrays.stream(Mark.values())
            .filter(mark -> words.contains(mark.name()))
            .collect(Collectors.toUnmodifiableSet());
    return new Assignment(partitions, marks, TopicsChecksum.in(words), userData);
  }

  private static Share share(ByteBuf bytes) {
    if (!bytes.isReadable()) {
      return new Share(Set.of(), Unpooled.EMPTY_BUFFER);
    }
    ConsumerProtocolAssignment message =
        read(bytes, ConsumerProtocolAssignment.HIGHEST_VERSION, ConsumerProtocolAssignment::read);
    Set<TopicPartition> partitions = new HashSet<>();
    for (ConsumerProtocolAssignment.TopicPartition topic : message.assignedPartitions()) {
      topic.partitions().forEach(each -> partitions.add(new TopicPartition(topic.topic(), each)));
    }
    return new Share(Set.copyOf(partitions), orEmpty(message.userData()));
  }

  private static ByteBuf versioned(short version, ApiMessage message) {
    WireWriter out = WireWriter.allocate(HEAP, Short.BYTES + message.size(version));
    out.int16(version);
    message.write(out, version);
    return out.toByteBuf();
  }

  private static <T extends ApiMessage> T read(
      ByteBuf bytes, short highest, MessageReader<T> reader) {
    ByteBuf in = bytes.duplicate();
    if (in.readableBytes() < Short.BYTES) {
      throw new WireException("a member's metadata has no version");
    }
    short version = in.readShort();
    if (version < 0) {
      throw new WireException("a member's metadata has version " + version);
    }
    return reader.read(in, (short) Math.min(version, highest));
  }

  private static SortedMap<String, List<Integer>> byTopic(Collection<TopicPartition> partitions) {
    SortedMap<String, List<Integer>> topics = new TreeMap<>();
    partitions.stream()
        .sorted()
        .forEach(
            each ->
                topics
                    .computeIfAbsent(each.topic(), name -> new ArrayList<>())
                    .add(each.partition()));
    return topics;
  }
}
