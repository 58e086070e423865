package io.gofka.broker.api.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.message.GroupAddresses;
import io.gofka.coordinator.runtime.RuntimeNode;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.message.PartitionsInTransaction.Mode;
import io.gofka.log.message.WriteTransactionMarkers.MarkerEpoch;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.protocol.message.OffsetFetchRequest;
import io.gofka.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.gofka.protocol.message.TxnOffsetCommitRequest;
import io.gofka.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestPartition;
import io.gofka.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.gofka.protocol.message.TxnOffsetCommitResponse;
import io.gofka.protocol.record.EndTxnMarker;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every version over its wire format, down to the log. The transaction coordinator is a double. */
class TxnOffsetCommitHandlerTest extends GroupBroker {
  private final List<PartitionsInTransaction> questions = new CopyOnWriteArrayList<>();
  private volatile ErrorCode answer = ErrorCode.NONE;

  @BeforeEach
  void startTransactionCoordinator() throws Exception {
    deploy(
        context ->
            broker
                .context
                .bus()
                .serve(
                    LogAddresses.TRANSACTION_PARTITIONS_ANYWHERE,
                    question -> {
                      questions.add(question);
                      return Future.succeededFuture(question.forAll(answer));
                    }));
  }

  private static TxnOffsetCommitRequest request(long offset, int... partitions) {
    TxnOffsetCommitRequestTopic topic = new TxnOffsetCommitRequestTopic().name("topic");
    for (int index : partitions) {
      topic
          .partitions()
          .add(new TxnOffsetCommitRequestPartition().partitionIndex(index).committedOffset(offset));
    }
    return new TxnOffsetCommitRequest()
        .transactionalId("id")
        .groupId("g")
        .producerId(7)
        .topics(List.of(topic));
  }

  private List<ErrorCode> send(TxnOffsetCommitRequest request, int version) throws Exception {
    return ask(TxnOffsetCommitHandler::new, request, version, TxnOffsetCommitResponse::read)
        .topics()
        .get(0)
        .partitions()
        .stream()
        .map(partition -> ErrorCode.of(partition.errorCode()))
        .toList();
  }

  /** The only offset of the group and its error, asked with {@code require_stable}. */
  private String stable(int version) throws Exception {
    OffsetFetchRequest request = new OffsetFetchRequest().requireStable(true);
    if (version == 7) {
      var only = fetch(request.groupId("g").topics(null), 7).topics().get(0).partitions().get(0);
      return only.committedOffset() + " " + ErrorCode.of(only.errorCode());
    }
    request.groups().add(new OffsetFetchRequestGroup().groupId("g").topics(null));
    var only = fetch(request, version).groups().get(0).topics().get(0).partitions().get(0);
    return only.committedOffset() + " " + ErrorCode.of(only.errorCode());
  }

  @Test
  void offsetIsUnstableUntilItsMarkerInEveryVersion() throws Exception {
    for (int version = 0; version <= 5; version++) {
      assertEquals(
          List.of(ErrorCode.NONE, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
          send(request(version, 1, 2), version));
      PartitionsInTransaction question = questions.get(version);
      assertEquals(version == 5 ? Mode.ADD : Mode.VERIFY, question.mode());
      int fetchVersion = 7 + version % 4;
      assertEquals("-1 UNSTABLE_OFFSET_COMMIT", stable(fetchVersion));
      TopicIdPartition partition = question.partitions().get(0);
      RuntimeNode.await(
          broker
              .context
              .bus()
              .request(
                  GroupAddresses.GROUP_END_TRANSACTION,
                  new PartitionMarker(
                      partition, 7, (short) 0, MarkerEpoch.SAME, 0, EndTxnMarker.Type.COMMIT)));
      assertEquals(version + " NONE", stable(fetchVersion));
    }
  }

  @Test
  void version6NamesTopicsByTheirIds() throws Exception {
    TxnOffsetCommitRequest request = request(5, 1, 2);
    assertEquals(List.of(ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_TOPIC_ID), send(request, 6));

    request.topics().get(0).topicId(broker.context.image().get().topic("topic").orElseThrow().id());
    assertEquals(List.of(ErrorCode.NONE, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION), send(request, 6));
    assertEquals("-1 UNSTABLE_OFFSET_COMMIT", stable(9));

    request.groupId("unknown").memberId("m").generationIdOrMemberEpoch(1);
    assertEquals(ErrorCode.ILLEGAL_GENERATION, send(request, 5).get(0));
    assertEquals(ErrorCode.GROUP_ID_NOT_FOUND, send(request, 6).get(0));
  }

  @Test
  void clientsGetOnlyErrorsThatTheirVersionKnows() throws Exception {
    answer = ErrorCode.TRANSACTION_ABORTABLE;
    assertEquals(List.of(ErrorCode.INVALID_TXN_STATE), send(request(5, 0), 3));
    assertEquals(List.of(ErrorCode.TRANSACTION_ABORTABLE), send(request(5, 0), 4));
    answer = ErrorCode.CONCURRENT_TRANSACTIONS;
    assertEquals(List.of(ErrorCode.COORDINATOR_NOT_AVAILABLE), send(request(5, 0), 1));
    assertEquals(List.of(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS), send(request(5, 0), 4));
    assertEquals(List.of(ErrorCode.CONCURRENT_TRANSACTIONS), send(request(5, 0), 5));
  }

  @Test
  void requestWithoutProducerGroupOrCurrentMemberIsRefused() throws Exception {
    assertEquals(
        List.of(ErrorCode.INVALID_PRODUCER_ID_MAPPING), send(request(5, 0).producerId(-1), 4));
    assertEquals(List.of(ErrorCode.INVALID_GROUP_ID), send(request(5, 0).groupId(""), 4));
    TxnOffsetCommitRequest ofMember = request(5, 0).memberId(member("g").memberId());
    assertEquals(
        List.of(ErrorCode.ILLEGAL_GENERATION), send(ofMember.generationIdOrMemberEpoch(2), 3));
    assertEquals(List.of(ErrorCode.NONE), send(ofMember.generationIdOrMemberEpoch(1), 3));
    assertEquals(List.of(ErrorCode.UNKNOWN_MEMBER_ID), send(ofMember.groupInstanceId("none"), 3));
  }
}
