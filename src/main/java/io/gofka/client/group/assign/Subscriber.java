package io.gofka.client.group.assign;

import io.gofka.common.TopicPartition;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/**
 * A member as the leader of its group sees it.
 *
 * @param topics that it subscribes to
 * @param owned partitions that it has: nobody else may get them before it has given them away
 * @param previous partitions of its latest generation, whether it still has them or not
 * @param generationId that generation; -1 when it doesn't tell
 * @param userData empty unless the members have brought their own assignor
 */
public record Subscriber(
    String memberId,
    Optional<String> instanceId,
    Set<String> topics,
    Set<TopicPartition> owned,
    Set<TopicPartition> previous,
    int generationId,
    ByteBuf userData) {
  /**
   * An order that a restart of static members doesn't change, so that they get the same partitions
   * again.
   */
  static final Comparator<Subscriber> ORDER =
      Comparator.comparing((Subscriber member) -> member.instanceId.isEmpty())
          .thenComparing(member -> member.instanceId.orElse(member.memberId));

  public Subscriber(
      String memberId,
      Optional<String> instanceId,
      Set<String> topics,
      Set<TopicPartition> owned,
      Set<TopicPartition> previous,
      int generationId) {
    this(memberId, instanceId, topics, owned, previous, generationId, Unpooled.EMPTY_BUFFER);
  }

  public Subscriber {
    topics = Set.copyOf(topics);
    owned = Set.copyOf(owned);
    previous = Set.copyOf(previous);
  }
}
