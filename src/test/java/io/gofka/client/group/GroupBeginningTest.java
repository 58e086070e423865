package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.group.BeginningAccess.Members;
import io.gofka.client.group.GroupOffsets.Committed;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.gofka.common.tls.LogLines;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Where members with {@code latest()} begin, when one of them has waited for the topic. */
class GroupBeginningTest {
  private static final TopicPartition FIRST = new TopicPartition("orders", 0);
  private static final TopicPartition SECOND = new TopicPartition("orders", 1);
  private static final UUID TOPIC_ID = new UUID(1, 1);
  private static final Identity MEMBER = new Identity("member", 1);
  private static final long END = 10;

  private final OneTopic cluster = new OneTopic();

  private GroupBeginning join() {
    var member =
        new GroupBeginning(new Place.Latest(), new Subscription.ToTopic("orders"), cluster);
    assertTrue(member.beginBeforeJoining().isComplete());
    cluster.members = cluster.exists ? Members.PRESENT : Members.WAITING;
    return member;
  }

  private static long start(GroupBeginning member, TopicPartition partition) {
    return member.find(MEMBER, List.of(partition), false).result().get(partition).offset();
  }

  @Test
  void laterMemberReadsAllOfATopicForWhichTheGroupHasWaited() {
    GroupBeginning waiting = join();
    cluster.exists = true;
    GroupBeginning later = join();

    assertEquals(0, start(later, SECOND));
    assertEquals(0, start(waiting, FIRST));
  }

  @Test
  void laterMemberSkipsWhatWasThereBeforeTheGroup() {
    cluster.exists = true;
    join();
    join();

    assertEquals(END, cluster.committed.get(FIRST).point().offset());
    assertEquals(END, cluster.committed.get(SECOND).point().offset());
  }

  @Test
  void topicIsSkippedBesideAMemberThatHasPartitionsAndCommitsNothing() {
    cluster.exists = true;
    cluster.members = Members.PRESENT;

    assertEquals(END, start(join(), SECOND));
  }

  /** The limit: nothing tells such a topic from one that was there before the group. */
  @Test
  void laterMemberSkipsANewTopicWhoseRecordsHaveOldTimestamps() {
    join();
    cluster.exists = true;
    cluster.oldRecords = END;

    try (var log = new LogLines(AddedPartitions.class)) {
      assertEquals(END, start(join(), SECOND));

      assertEquals(1, log.count("no offsets in [orders]"));
    }
  }

  /** Answers at once. Each of the topic's two partitions has {@link #END} records. */
  private static final class OneTopic implements BeginningAccess {
    final Map<TopicPartition, Committed> committed = new HashMap<>();
    boolean exists;
    Members members = Members.NEVER;
    long oldRecords;

    @Override
    public Future<Map<String, TopicLayout>> topics() {
      var topic =
          new TopicLayout("orders", TOPIC_ID, false, List.of(layout(FIRST), layout(SECOND)));
      return Future.succeededFuture(exists ? Map.of("orders", topic) : Map.of());
    }

    private static PartitionLayout layout(TopicPartition partition) {
      return new PartitionLayout(partition, 1, 0, List.of(1), List.of(1));
    }

    @Override
    public Future<Map<TopicPartition, Committed>> offsets(Collection<TopicPartition> partitions) {
      return Future.succeededFuture(Map.copyOf(committed));
    }

    @Override
    public Future<Boolean> hasOffsets() {
      return Future.succeededFuture(!committed.isEmpty());
    }

    @Override
    public Future<Void> commit(
        Identity member, Map<TopicPartition, StartingPoint> points, String metadata) {
      if (members != Members.NEVER && !member.equals(MEMBER)) {
        return Future.failedFuture("UNKNOWN_MEMBER_ID");
      }
      points.forEach((each, point) -> committed.put(each, new Committed(point, metadata)));
      return Future.succeededFuture();
    }

    @Override
    public Future<Map<TopicPartition, StartingPoint>> find(
        Collection<TopicPartition> partitions, Place place) {
      long offset =
          place instanceof Place.Latest ? END : place instanceof Place.Ago ? oldRecords : 0;
      var point = new StartingPoint(offset, -1, TOPIC_ID);
      return Future.succeededFuture(
          partitions.stream().collect(Collectors.toMap(each -> each, each -> point)));
    }

    @Override
    public Future<Map<TopicPartition, Long>> firstTimestampsMs(
        Collection<TopicPartition> partitions) {
      throw new AssertionError("nobody has left offsets as an earlier release does");
    }

    @Override
    public Future<Members> members() {
      return Future.succeededFuture(members);
    }
  }
}
