package io.gofka.broker.api.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.support.WireClient;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Requests to a consumer group that Kafka's clients don't send get Kafka's answers, too. */
@InCi
class GroupNearMissesTest {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory()
          .with("kafka.offsets.topic.num.partitions", 1)
          .with("kafka.group.consumer.max.session.timeout.ms", 600_000)
          .with("kafka.group.consumer.session.timeout.ms", 600_000);

  private static Uuid topicId;
  private static int memberEpoch;

  private static <R> R ask(ApiMessage request, int version, Class<R> answer) throws Exception {
    try (WireClient client = new WireClient(NODE.address())) {
      return client.ask(request, version, answer);
    }
  }

  @BeforeAll
  static void join() throws Exception {
    topicId =
        NODE.admin().createTopics(List.of(new NewTopic("t", 1, (short) 1))).topicId("t").get();
    NODE.admin().listConsumerGroupOffsets("g").all().get(); // Waits for the coordinator.
    var join =
        new ConsumerGroupHeartbeatRequestData()
            .setGroupId("g")
            .setMemberId("m")
            .setRebalanceTimeoutMs(60_000)
            .setSubscribedTopicNames(List.of("t"))
            .setTopicPartitions(List.of());
    memberEpoch = ask(join, 1, ConsumerGroupHeartbeatResponseData.class).memberEpoch();
  }

  private static ErrorCode commit(int version) throws Exception {
    var topic =
        new OffsetCommitRequestData.OffsetCommitRequestTopic()
            .setName("t")
            .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()));
    var request =
        new OffsetCommitRequestData()
            .setGroupId("g")
            .setMemberId("m")
            .setGenerationIdOrMemberEpoch(memberEpoch)
            .setTopics(List.of(topic));
    return ErrorCode.of(
        ask(request, version, OffsetCommitResponseData.class)
            .topics()
            .get(0)
            .partitions()
            .get(0)
            .errorCode());
  }

  @Test
  void commitNeedsVersion9AndFromVersion10ATopicId() throws Exception {
    assertEquals(ErrorCode.UNSUPPORTED_VERSION, commit(8));
    assertEquals(ErrorCode.NONE, commit(9));
    assertEquals(ErrorCode.UNKNOWN_TOPIC_ID, commit(10));
  }

  @Test
  void unknownTopicIsAnsweredLast() throws Exception {
    var group = new OffsetFetchRequestData.OffsetFetchRequestGroup().setGroupId("g");
    for (Uuid id : List.of(new Uuid(7, 7), topicId)) {
      group
          .topics()
          .add(
              new OffsetFetchRequestData.OffsetFetchRequestTopics()
                  .setTopicId(id)
                  .setPartitionIndexes(List.of(0)));
    }
    var answer =
        ask(
            new OffsetFetchRequestData().setGroups(List.of(group)),
            10,
            OffsetFetchResponseData.class);
    assertEquals(
        List.of(topicId, new Uuid(7, 7)),
        answer.groups().get(0).topics().stream().map(topic -> topic.topicId()).toList());
  }

  @Test
  void subscriptionIsReadAtTheSecondJoinAndGivesTheAssignmentItsVersion() throws Exception {
    var protocol = new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range");
    var join =
        new JoinGroupRequestData()
            .setGroupId("g")
            .setProtocolType("consumer")
            .setSessionTimeoutMs(600_000)
            .setRebalanceTimeoutMs(600_000);
    join.protocols().add(protocol);
    var first = ask(join, 9, JoinGroupResponseData.class);
    assertEquals(ErrorCode.MEMBER_ID_REQUIRED.code(), first.errorCode());
    var second = ask(join.setMemberId(first.memberId()), 9, JoinGroupResponseData.class);
    assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL.code(), second.errorCode());
    assertEquals("", second.memberId());

    protocol.setMetadata(
        Utils.toArray(
            ConsumerProtocol.serializeSubscription(new Subscription(List.of("t")), (short) 2)));
    int generation = ask(join, 9, JoinGroupResponseData.class).generationId();
    var sync =
        new SyncGroupRequestData()
            .setGroupId("g")
            .setMemberId(first.memberId())
            .setGenerationId(generation);
    assertEquals(
        2, ByteBuffer.wrap(ask(sync, 4, SyncGroupResponseData.class).assignment()).getShort());
  }
}
