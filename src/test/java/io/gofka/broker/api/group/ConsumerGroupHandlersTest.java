package io.gofka.broker.api.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.ConsumerGroupDescribeRequest;
import io.gofka.protocol.message.ConsumerGroupDescribeResponse;
import io.gofka.protocol.message.ConsumerGroupHeartbeatRequest;
import io.gofka.protocol.message.ConsumerGroupHeartbeatResponse;
import io.gofka.protocol.message.ListGroupsRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsumerGroupHandlersTest extends GroupBroker {
  private static ConsumerGroupHeartbeatRequest joining() {
    return new ConsumerGroupHeartbeatRequest()
        .groupId("g")
        .memberId("m")
        .rebalanceTimeoutMs(1_000)
        .subscribedTopicNames(List.of("topic"))
        .topicPartitions(List.of());
  }

  private ConsumerGroupHeartbeatResponse send(ConsumerGroupHeartbeatRequest request, int version)
      throws Exception {
    return ask(
        ConsumerGroupHeartbeatHandler::new, request, version, ConsumerGroupHeartbeatResponse::read);
  }

  @Test
  void memberGetsItsAssignmentWhenItChangesOrTheMemberTellsEverything() throws Exception {
    var joined = send(joining().memberId(""), 0);
    assertFalse(joined.memberId().isEmpty());
    assertEquals(topicId, joined.assignment().topicPartitions().get(0).topicId());
    assertEquals(List.of(0, 1), joined.assignment().topicPartitions().get(0).partitions());

    var brief =
        new ConsumerGroupHeartbeatRequest()
            .groupId("g")
            .memberId(joined.memberId())
            .memberEpoch(joined.memberEpoch());
    assertNull(send(brief, 0).assignment());
    assertEquals(
        joined.assignment(),
        send(joining().memberId(joined.memberId()).memberEpoch(joined.memberEpoch()), 1)
            .assignment());

    var described =
        ask(
                ConsumerGroupDescribeHandler::new,
                new ConsumerGroupDescribeRequest().groupIds(List.of("g", "none", "")),
                1,
                ConsumerGroupDescribeResponse::read)
            .groups();
    assertEquals(
        List.of(ErrorCode.NONE, ErrorCode.GROUP_ID_NOT_FOUND, ErrorCode.INVALID_GROUP_ID),
        described.stream().map(group -> ErrorCode.of(group.errorCode())).toList());
    assertEquals(List.of("topic"), described.get(0).members().get(0).subscribedTopicNames());
    assertEquals(
        "topic",
        described.get(0).members().get(0).assignment().topicPartitions().get(0).topicName());
    assertEquals("consumer", list(new ListGroupsRequest(), 5).groups().get(0).groupType());
    assertEquals(-1, send(brief.memberEpoch(-1), 1).memberEpoch());
  }

  @Test
  void wrongHeartbeatsAreRefusedWithTheirReasonAndCreateNoGroup() throws Exception {
    for (var wrong :
        List.of(
            joining().groupId(" "),
            joining().memberId(""),
            joining().instanceId(""),
            joining().rackId(""),
            joining().memberEpoch(-3),
            joining().memberEpoch(-2),
            joining().rebalanceTimeoutMs(-1),
            joining().topicPartitions(null),
            joining().subscribedTopicNames(null))) {
      var answer = send(wrong, 1);
      assertEquals(ErrorCode.INVALID_REQUEST.code(), answer.errorCode(), wrong.toString());
      assertNotNull(answer.errorMessage());
    }
    assertEquals(
        ErrorCode.INVALID_REGULAR_EXPRESSION.code(),
        send(joining().subscribedTopicRegex("(?=x)"), 1).errorCode());
    assertEquals(
        ErrorCode.UNSUPPORTED_ASSIGNOR.code(),
        send(joining().serverAssignor("sticky"), 1).errorCode());
    assertEquals(ErrorCode.UNKNOWN_MEMBER_ID.code(), send(joining().memberEpoch(3), 1).errorCode());
    assertEquals(List.of(), list(new ListGroupsRequest(), 5).groups());
  }
}
