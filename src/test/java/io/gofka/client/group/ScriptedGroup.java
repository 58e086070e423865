package io.gofka.client.group;

import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.ConsumerGroupHeartbeatResponse;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.HeartbeatResponse;
import io.gofka.protocol.message.JoinGroupRequest;
import io.gofka.protocol.message.JoinGroupResponse;
import io.gofka.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import io.gofka.protocol.message.LeaveGroupResponse;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitResponse;
import io.gofka.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.gofka.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchResponse;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import io.gofka.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import io.gofka.protocol.message.SyncGroupRequest;
import io.gofka.protocol.message.SyncGroupResponse;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The coordinator of a group that has one member, which leads it. Knows one topic: orders. */
final class ScriptedGroup {

  static final int LEADER_EPOCH = 4;

  final Map<TopicPartition, Long> committed = new ConcurrentHashMap<>();

  /** The node that coordinates the group. */
  volatile int nodeId = 1;

  volatile ErrorCode heartbeatError = ErrorCode.NONE;
  volatile ErrorCode fetchError = ErrorCode.NONE;
  volatile boolean parksJoins;

  private final ScriptedCluster nodes;
  private int generationId;
  private String memberId = "m1";
  private ByteBuf assignment;
  private UUID assignedId;

  ScriptedGroup(ScriptedCluster nodes) {
    this.nodes = nodes;
  }

  ApiMessage answer(int askedNode, Asked asked) {
    short moved = askedNode == nodeId ? 0 : ErrorCode.NOT_COORDINATOR.code();
    return switch (asked.key()) {
      case FIND_COORDINATOR -> nodes.coordinator(nodeId, asked);
      case JOIN_GROUP -> parksJoins ? null : join((JoinGroupRequest) asked.request(), asked);
      case SYNC_GROUP -> sync((SyncGroupRequest) asked.request());
      case HEARTBEAT ->
          new HeartbeatResponse().errorCode(moved == 0 ? heartbeatError.code() : moved);
      case CONSUMER_GROUP_HEARTBEAT -> assignBothPartitions();
      case OFFSET_COMMIT -> commit((OffsetCommitRequest) asked.request(), moved);
      case OFFSET_FETCH -> fetch((OffsetFetchRequest) asked.request(), asked.version());
      case DESCRIBE_GROUPS -> new DescribeGroupsResponse();
      case LEAVE_GROUP -> new LeaveGroupResponse();
      default -> throw new IllegalStateException("nobody answers " + asked.key());
    };
  }

  /** Always those of the topic that existed at the first heartbeat. */
  private ConsumerGroupHeartbeatResponse assignBothPartitions() {
    assignedId = assignedId == null ? nodes.topicId("orders") : assignedId;
    var partitions =
        new ConsumerGroupHeartbeatResponse.TopicPartitions()
            .topicId(assignedId)
            .partitions(List.of(0, 1));
    return new ConsumerGroupHeartbeatResponse()
        .memberEpoch(1)
        .heartbeatIntervalMs(200)
        .assignment(
            new ConsumerGroupHeartbeatResponse.Assignment().topicPartitions(List.of(partitions)));
  }

  private JoinGroupResponse join(JoinGroupRequest request, Asked asked) {
    boolean isStatic = request.groupInstanceId() != null;
    if (asked.version() >= 4 && request.memberId().isEmpty() && !isStatic) {
      return new JoinGroupResponse()
          .errorCode(ErrorCode.MEMBER_ID_REQUIRED.code())
          .memberId(memberId)
          .protocolName("");
    }
    var protocol = request.protocols().get(0);
    JoinGroupResponse response = new JoinGroupResponse().protocolName(protocol.name());
    List<JoinGroupResponseMember> members =
        List.of(
            new JoinGroupResponseMember()
                .memberId(memberId)
                .groupInstanceId(request.groupInstanceId())
                .metadata(protocol.metadata().copy()));
    if (isStatic && request.memberId().isEmpty() && generationId > 0) { // KIP-345: it is back.
      String before = memberId;
      memberId = "m" + (Integer.parseInt(before.substring(1)) + 1);
      response.generationId(generationId).memberId(memberId);
      return asked.version() < 9
          ? response.leader(before)
          : response
              .leader(memberId)
              .skipAssignment(true) // KIP-814
              .members(List.of(members.get(0).memberId(memberId)));
    }
    return response
        .generationId(++generationId)
        .leader(memberId)
        .memberId(memberId)
        .members(members);
  }

  private SyncGroupResponse sync(SyncGroupRequest request) {
    if (!request.assignments().isEmpty()) {
      assignment = request.assignments().get(0).assignment().copy();
    }
    return new SyncGroupResponse().assignment(assignment.copy());
  }

  private OffsetCommitResponse commit(OffsetCommitRequest request, short error) {
    OffsetCommitResponse response = new OffsetCommitResponse();
    for (var topic : request.topics()) {
      OffsetCommitResponseTopic answer =
          new OffsetCommitResponseTopic().name(topic.name()).topicId(topic.topicId());
      for (var each : topic.partitions()) {
        if (error == 0) {
          committed.put(
              new TopicPartition("orders", each.partitionIndex()), each.committedOffset());
        }
        answer
            .partitions()
            .add(
                new OffsetCommitResponsePartition()
                    .partitionIndex(each.partitionIndex())
                    .errorCode(error));
      }
      response.topics().add(answer);
    }
    return response;
  }

  private long offset(int partition) {
    return committed.getOrDefault(new TopicPartition("orders", partition), -1L);
  }

  private OffsetFetchResponse fetch(OffsetFetchRequest request, short version) {
    OffsetFetchResponse response = new OffsetFetchResponse();
    if (version < 8) {
      OffsetFetchResponseTopic topic = new OffsetFetchResponseTopic().name("orders");
      for (int index : request.topics().get(0).partitionIndexes()) {
        topic
            .partitions()
            .add(
                new OffsetFetchResponsePartition()
                    .partitionIndex(index)
                    .committedOffset(offset(index)));
      }
      response.topics().add(topic);
      return response;
    }
    var asked = request.groups().get(0).topics().get(0);
    OffsetFetchResponseTopics topic =
        new OffsetFetchResponseTopics().name(asked.name()).topicId(asked.topicId());
    for (int index : asked.partitionIndexes()) {
      topic
          .partitions()
          .add(
              new OffsetFetchResponsePartitions()
                  .committedLeaderEpoch(LEADER_EPOCH)
                  .partitionIndex(index)
                  .committedOffset(offset(index)));
    }
    response
        .groups()
        .add(
            new OffsetFetchResponseGroup()
                .errorCode(fetchError.code())
                .groupId(request.groups().get(0).groupId())
                .topics(List.of(topic)));
    return response;
  }
}
