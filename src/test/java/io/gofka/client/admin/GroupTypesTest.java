package io.gofka.client.admin;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDescription;
import io.gofka.client.GroupDetails;
import io.gofka.client.GroupDetails.Task;
import io.gofka.client.Plan;
import io.gofka.client.TopicPartition;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ConsumerGroupDescribeRequest;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse;
import io.gofka.protocol.message.DeleteShareGroupOffsetsResponse;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import io.gofka.protocol.message.ListGroupsResponse;
import io.gofka.protocol.message.ListGroupsResponse.ListedGroup;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.protocol.message.ShareGroupDescribeRequest;
import io.gofka.protocol.message.ShareGroupDescribeResponse;
import io.gofka.protocol.message.StreamsGroupDescribeRequest;
import io.gofka.protocol.message.StreamsGroupDescribeResponse;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.Subtopology;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.TaskIds;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.Topology;
import io.vertx.core.Vertx;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The node has one group of each type, with the name of the type. */
class GroupTypesTest {

  private final Vertx vertx = Vertx.vertx();
  private ScriptedCluster nodes;
  private Gofka kafka;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(vertx, 1, this::answer);
    kafka = Gofka.connect(nodes.addresses().get(0).toString());
  }

  @AfterEach
  void stop() {
    kafka.close();
    vertx.close().await();
  }

  private ApiMessage answer(int nodeId, Asked asked) {
    return switch (asked.key()) {
      case FIND_COORDINATOR -> nodes.coordinator(1, asked);
      case LIST_GROUPS ->
          new ListGroupsResponse()
              .groups(
                  Stream.of("streams", "share", "consumer", "classic")
                      .map(
                          type ->
                              new ListedGroup().groupId(type).groupType(type).groupState("Empty"))
                      .toList());
      case DESCRIBE_GROUPS -> classic(((DescribeGroupsRequest) asked.request()).groups().get(0));
      case CONSUMER_GROUP_DESCRIBE ->
          consumer(((ConsumerGroupDescribeRequest) asked.request()).groupIds().get(0));
      case SHARE_GROUP_DESCRIBE ->
          share(((ShareGroupDescribeRequest) asked.request()).groupIds().get(0));
      case STREAMS_GROUP_DESCRIBE ->
          streams(((StreamsGroupDescribeRequest) asked.request()).groupIds().get(0));
      case OFFSET_FETCH -> new OffsetFetchResponse();
      case DESCRIBE_SHARE_GROUP_OFFSETS -> startOffsets();
      case DELETE_SHARE_GROUP_OFFSETS ->
          new DeleteShareGroupOffsetsResponse().errorCode(ErrorCode.NON_EMPTY_GROUP.code());
      default -> null;
    };
  }

  private static short found(String name, String type) {
    return (name.equals(type) ? ErrorCode.NONE : ErrorCode.GROUP_ID_NOT_FOUND).code();
  }

  private static ApiMessage classic(String name) {
    var group = new DescribeGroupsResponse.DescribedGroup().groupId(name).groupState("Empty");
    return new DescribeGroupsResponse().groups(List.of(group.errorCode(found(name, "classic"))));
  }

  private static ApiMessage consumer(String name) {
    var group = new ConsumerGroupDescribeResponse.DescribedGroup().groupId(name).groupEpoch(5);
    group.groupState("Reconciling").errorCode(found(name, "consumer"));
    var member = new ConsumerGroupDescribeResponse.Member().memberEpoch(4);
    group.members().add(member.assignment(orders(0, 1)).targetAssignment(orders(1)));
    return new ConsumerGroupDescribeResponse().groups(List.of(group));
  }

  private static ConsumerGroupDescribeResponse.Assignment orders(Integer... partitions) {
    var topic = new ConsumerGroupDescribeResponse.TopicPartitions().topicName("orders");
    return new ConsumerGroupDescribeResponse.Assignment()
        .topicPartitions(List.of(topic.partitions(List.of(partitions))));
  }

  private static ApiMessage share(String name) {
    var group = new ShareGroupDescribeResponse.DescribedGroup().groupId(name).groupState("Stable");
    return new ShareGroupDescribeResponse().groups(List.of(group.errorCode(found(name, "share"))));
  }

  private static ApiMessage streams(String name) {
    var tasks =
        new StreamsGroupDescribeResponse.Assignment()
            .activeTasks(List.of(new TaskIds().subtopologyId("0").partitions(List.of(2))))
            .standbyTasks(List.of(new TaskIds().subtopologyId("0").partitions(List.of(3))));
    var input = new Subtopology().subtopologyId("0").sourceTopics(List.of("orders"));
    var group = new StreamsGroupDescribeResponse.DescribedGroup().groupId(name);
    group.topology(new Topology().subtopologies(List.of(input))).groupState("Stable");
    group.members().add(new StreamsGroupDescribeResponse.Member().assignment(tasks));
    return new StreamsGroupDescribeResponse()
        .groups(List.of(group.errorCode(found(name, "streams"))));
  }

  private static ApiMessage startOffsets() {
    var topic = new DescribeShareGroupOffsetsResponseTopic().topicName("jobs");
    topic.partitions().add(new DescribeShareGroupOffsetsResponsePartition().startOffset(7));
    var notBegun = new DescribeShareGroupOffsetsResponsePartition().partitionIndex(1);
    topic.partitions().add(notBegun.startOffset(-1));
    return new DescribeShareGroupOffsetsResponse()
        .groups(List.of(new DescribeShareGroupOffsetsResponseGroup().topics(List.of(topic))));
  }

  @Test
  void groupsOfAllTypesAreListedAndFoundByName() {
    List<GroupDetails> all = await(kafka.admin().groupDetails());

    assertEquals(
        List.of(GroupDetails.Type.values()), all.stream().map(GroupDetails::type).toList());
    for (GroupDetails group : all) {
      assertEquals(group, await(kafka.admin().groupDetails(group.name())));
    }
    assertThrows(GofkaException.Refused.class, () -> await(kafka.admin().group("other")));

    GroupDetails.Member moving = all.get(1).members().get(0);
    assertEquals(2, moving.assignment().partitions().size());
    assertEquals(Set.of(new TopicPartition("orders", 1)), moving.target().partitions());
    assertEquals(GroupDescription.State.REBALANCING, all.get(1).description().state());

    GroupDetails.Assignment tasks = all.get(3).members().get(0).assignment();
    assertEquals(Set.of(new Task("0", 3)), tasks.standbyTasks());
    assertEquals(Set.of(new TopicPartition("orders", 2)), tasks.partitions());
  }

  @Test
  void groupsOfTypesThatAreSwitchedOffAreStillListedAndFoundByName() {
    nodes.offerOnly(
        EnumSet.complementOf(
            EnumSet.of(
                ApiKey.CONSUMER_GROUP_DESCRIBE,
                ApiKey.SHARE_GROUP_DESCRIBE,
                ApiKey.STREAMS_GROUP_DESCRIBE)));
    kafka.close();
    kafka = Gofka.connect(nodes.addresses().get(0).toString());

    List<GroupDetails> all = await(kafka.admin().groupDetails());

    assertEquals(
        List.of(GroupDetails.Type.values()), all.stream().map(GroupDetails::type).toList());
    for (GroupDetails group : all) {
      assertEquals("Empty", group.state());
      assertEquals(group.type() != GroupDetails.Type.CLASSIC, group.switchedOff());
      assertEquals(group, await(kafka.admin().groupDetails(group.name())));
    }
    assertThrows(GofkaException.Refused.class, () -> await(kafka.admin().group("other")));
    assertEquals(
        "deletes group share with all its offsets",
        await(kafka.admin().planDeleteGroup("share")).toString());
  }

  @Test
  void offsetsOfShareGroupAreReadAndDeletedWithItsOwnRequests() {
    Plan plan = await(kafka.admin().planDeleteOffsets("share", "jobs"));

    assertEquals("deletes the offsets of share in jobs, of 1 partition", plan.toString());
    var refused = assertThrows(GofkaException.Refused.class, () -> await(plan.apply()));
    assertEquals("group share has running members; stop its consumers first", refused.getMessage());
  }
}
