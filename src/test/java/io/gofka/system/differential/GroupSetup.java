package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** Prepares share groups and streams groups as the administrator. No answer is compared. */
record GroupSetup(Session session) {
  <R> R ask(String groupId, ApiMessage request, Class<R> answer) {
    return session.cluster().ask(session.coordinator(groupId), request, answer);
  }

  int mostlyCoordinator(String groupId) {
    return session.draw().mostly(session.coordinator(groupId), session.anyNode());
  }

  void configure(String groupId, Map<String, ?> settings) {
    var resource =
        new AlterConfigsResource()
            .setResourceType(ConfigResource.Type.GROUP.id())
            .setResourceName(groupId);
    settings.forEach(
        (name, value) ->
            resource.configs().add(new AlterableConfig().setName(name).setValue(value.toString())));
    var request = new IncrementalAlterConfigsRequestData();
    request.resources().add(resource);
    var answer = ask(groupId, request, IncrementalAlterConfigsResponseData.class);
    assertEquals(0, answer.responses().get(0).errorCode(), answer::toString);
    session.awaitMetadata();
  }

  /** Gives a share group state in all partitions of the topics, unless the group has members. */
  void startShareGroupAt(String groupId, List<String> topics, long offset) {
    var request = new AlterShareGroupOffsetsRequestData().setGroupId(groupId);
    for (String name : topics) {
      var topic = new AlterShareGroupOffsetsRequestTopic().setTopicName(name);
      for (int index = 0; index < session.partitions(name).size(); index++) {
        topic
            .partitions()
            .add(
                new AlterShareGroupOffsetsRequestPartition()
                    .setPartitionIndex(index)
                    .setStartOffset(offset));
      }
      request.topics().add(topic);
    }
    var answer = ask(groupId, request, AlterShareGroupOffsetsResponseData.class);
    assertTrue(
        answer.errorCode() == 0 || answer.errorCode() == Errors.NON_EMPTY_GROUP.code(),
        answer::toString);
  }

  /** Creates an empty classic group by committing an offset. */
  void createClassicGroup(String groupId, String topic) {
    var offsets =
        new OffsetCommitRequestTopic()
            .setTopicId(session.topicId(topic))
            .setPartitions(List.of(new OffsetCommitRequestPartition()));
    var request = new OffsetCommitRequestData().setGroupId(groupId).setTopics(List.of(offsets));
    var answer = ask(groupId, request, OffsetCommitResponseData.class);
    assertEquals(0, answer.topics().get(0).partitions().get(0).errorCode(), answer::toString);
  }

  /** Appends one batch to partition 0. */
  void produce(String topic, int records) {
    var batch =
        IntStream.range(0, records)
            .mapToObj(index -> new SimpleRecord(1_000L, Utils.utf8("value " + index)))
            .toArray(SimpleRecord[]::new);
    var partition =
        new PartitionProduceData().setRecords(MemoryRecords.withRecords(Compression.NONE, batch));
    var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(Hang.LIMIT_MS);
    request
        .topicData()
        .add(
            new TopicProduceData()
                .setTopicId(session.topicId(topic))
                .setPartitionData(List.of(partition)));
    var answer =
        session.cluster().ask(session.leader(topic, 0), request, ProduceResponseData.class);
    assertEquals(
        0,
        answer.responses().iterator().next().partitionResponses().get(0).errorCode(),
        answer::toString);
  }

  void awaitCoordinators() {
    for (String suffix : List.of("a", "b", "c")) {
      String groupId = session.name(suffix);
      var request = new ShareGroupDescribeRequestData().setGroupIds(List.of(groupId));
      Await.until(
          "the coordinator of " + groupId + " has loaded",
          () ->
              ask(groupId, request, ShareGroupDescribeResponseData.class)
                      .groups()
                      .get(0)
                      .errorCode()
                  == Errors.GROUP_ID_NOT_FOUND.code());
    }
  }

  /** A group that has members stays. */
  void delete(String groupId) {
    ask(groupId, new DeleteGroupsRequestData().setGroupsNames(List.of(groupId)), ApiMessage.class);
  }
}
