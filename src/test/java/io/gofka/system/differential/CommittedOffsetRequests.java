package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.Hang;
import io.gofka.system.differential.ObservedGroup.Sender;
import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/** Members and administrators commit, fetch and delete offsets. */
final class CommittedOffsetRequests implements Requests {
  private static final int MAX_METADATA_LENGTH = 4096;

  private final Session session;
  private final Draw draw;
  private final ObservedGroup group;

  CommittedOffsetRequests(Session session, ObservedGroup group) {
    this.session = session;
    this.draw = session.draw();
    this.group = group;
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(7, this::commit),
        new Action(5, this::fetch),
        new Action(2, this::delete),
        new Action(1, this::commitInTransaction));
  }

  private String topic() {
    return draw.mostly(session.name(draw.oneOf("a", "a", "b")), session.name("unknown"), "");
  }

  private Uuid topicId(String topic) {
    return topic.isEmpty() ? Uuid.ZERO_UUID : session.topicId(topic);
  }

  private int partition() {
    return draw.mostly(draw.between(0, 2), -1, 9);
  }

  private Sender sender(String groupId) {
    boolean hasMembers = groupId.equals(group.id()) && !group.members().isEmpty();
    return hasMembers == draw.oneIn(6) ? new Sender("", null, -1) : group.anySender(any -> true);
  }

  private void commit() {
    int version = draw.version(ApiKeys.OFFSET_COMMIT);
    if (group.isConsumerGroup() && !draw.oneIn(4)) {
      version = Math.max(9, version);
    }
    String groupId = group.anyId();
    Sender sender = sender(groupId);
    var request =
        new OffsetCommitRequestData()
            .setGroupId(groupId)
            .setMemberId(sender.memberId())
            .setGroupInstanceId(version >= 7 ? sender.instanceId() : null)
            .setGenerationIdOrMemberEpoch(sender.epoch())
            .setRetentionTimeMs(draw.oneOf(-1L, Duration.ofDays(1).toMillis()));
    for (String topic : draw.some(this::topic)) {
      request
          .topics()
          .add(
              new OffsetCommitRequestTopic()
                  .setName(topic)
                  .setTopicId(topicId(topic))
                  .setPartitions(draw.some(this::offset)));
    }
    session.compare(group.mostlyCoordinator(groupId), request, version);
    group.refresh(groupId);
  }

  private OffsetCommitRequestPartition offset() {
    return new OffsetCommitRequestPartition()
        .setPartitionIndex(partition())
        .setCommittedOffset(draw.mostly((long) draw.between(0, 99), -1L, -2L, Long.MAX_VALUE))
        .setCommittedLeaderEpoch(draw.oneOf(-1, -1, 0, 7, -2))
        .setCommittedMetadata(
            draw.mostly(
                draw.oneOf("", "note", null),
                "ä".repeat(MAX_METADATA_LENGTH),
                "x".repeat(MAX_METADATA_LENGTH + 1)));
  }

  private void fetch() {
    int version = draw.version(ApiKeys.OFFSET_FETCH);
    var request = new OffsetFetchRequestData().setRequireStable(version >= 7 && draw.oneIn(2));
    String groupId = group.anyId();
    if (version >= 8) {
      List<String> ids = draw.some(() -> draw.oneOf(groupId, group.anyId()));
      // The answers for a repeated group can be paired only if they have no allowed differences.
      ids.forEach(id -> request.groups().add(query(id, Collections.frequency(ids, id) == 1)));
    } else {
      request
          .setGroupId(groupId)
          .setTopics(
              version >= 2 && draw.oneIn(2)
                  ? null
                  : draw.some(
                      () ->
                          new OffsetFetchRequestTopic()
                              .setName(topic())
                              .setPartitionIndexes(draw.some(this::partition))));
    }
    session.compare(group.mostlyCoordinator(groupId), request, version);
  }

  private OffsetFetchRequestGroup query(String groupId, boolean mayNameMember) {
    var query = new OffsetFetchRequestGroup().setGroupId(groupId);
    if (mayNameMember && draw.oneIn(2)) {
      Sender sender = sender(groupId);
      query.setMemberId(sender.memberId()).setMemberEpoch(sender.epoch());
      if (group.hasLaterEpoch(sender)) {
        session.expect(GroupDeviations.OLDER_EPOCH);
      }
    }
    for (String topic : draw.some(this::topic)) {
      query
          .topics()
          .add(
              new OffsetFetchRequestTopics()
                  .setName(topic)
                  .setTopicId(topicId(topic))
                  .setPartitionIndexes(draw.some(this::partition)));
    }
    return draw.oneIn(2) ? query.setTopics(null) : query;
  }

  private void delete() {
    if (group.is("PreparingRebalance") || group.hasReturnedStaticMember()) {
      Deviation.requireRow("subscriptions of the last generation");
      return;
    }
    var request = new OffsetDeleteRequestData().setGroupId(group.anyId());
    for (String topic : draw.some(this::topic)) {
      request
          .topics()
          .add(
              new OffsetDeleteRequestTopic()
                  .setName(topic)
                  .setPartitions(
                      draw.some(
                          () ->
                              new OffsetDeleteRequestPartition().setPartitionIndex(partition()))));
    }
    session.compare(
        group.mostlyCoordinator(request.groupId()), request, draw.version(ApiKeys.OFFSET_DELETE));
    group.refresh(request.groupId());
  }

  /** The transaction is valid, so that the answer depends on the member. */
  private void commitInTransaction() {
    int version = draw.between(3, ApiKeys.TXN_OFFSET_COMMIT.latestVersion(false));
    String id = session.name("transaction");
    var producer = initProducer(id);
    session.alias("producerId", producer.producerId());
    var add =
        new AddOffsetsToTxnRequestData()
            .setTransactionalId(id)
            .setGroupId(group.id())
            .setProducerId(producer.producerId())
            .setProducerEpoch(producer.producerEpoch());
    assertEquals(
        0,
        session
            .cluster()
            .ask(session.coordinator(id), add, AddOffsetsToTxnResponseData.class)
            .errorCode());
    Sender sender = sender(group.id());
    String topic = session.name("a");
    var offset =
        new TxnOffsetCommitRequestPartition()
            .setPartitionIndex(partition())
            .setCommittedOffset(draw.between(0, 99));
    session.compare(
        group.coordinator(),
        new TxnOffsetCommitRequestData()
            .setTransactionalId(id)
            .setGroupId(group.id())
            .setProducerId(producer.producerId())
            .setProducerEpoch(producer.producerEpoch())
            .setMemberId(sender.memberId())
            .setGroupInstanceId(sender.instanceId())
            .setGenerationIdOrMemberEpoch(sender.epoch())
            .setTopics(
                List.of(
                    new TxnOffsetCommitRequestTopic()
                        .setName(topic)
                        .setTopicId(topicId(topic))
                        .setPartitions(List.of(offset)))),
        version);
    var end =
        new EndTxnRequestData()
            .setTransactionalId(id)
            .setCommitted(!draw.oneIn(3))
            .setProducerId(producer.producerId())
            .setProducerEpoch(producer.producerEpoch());
    assertEquals(
        0,
        session.cluster().ask(session.coordinator(id), end, EndTxnResponseData.class).errorCode());
    initProducer(id);
    group.refresh();
  }

  /** Also waits until the markers of the last transaction are written. */
  private InitProducerIdResponseData initProducer(String id) {
    var request =
        new InitProducerIdRequestData()
            .setTransactionalId(id)
            .setTransactionTimeoutMs(Hang.LIMIT_MS);
    var answer = new AtomicReference<InitProducerIdResponseData>();
    Await.until(
        () -> "a producer id: " + answer,
        () -> {
          answer.set(
              session
                  .cluster()
                  .ask(session.coordinator(id), request, 5, InitProducerIdResponseData.class));
          return answer.get().errorCode() == 0;
        });
    return answer.get();
  }
}
