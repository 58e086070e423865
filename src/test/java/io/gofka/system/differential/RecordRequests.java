package io.gofka.system.differential;

import com.fasterxml.jackson.databind.JsonNode;
import io.gofka.support.Hang;
import io.gofka.system.differential.RecordTopics.Part;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Writes, searches and deletes records. {@link FetchRequests} reads them. */
final class RecordRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      Stream.concat(
              FetchRequests.DEVIATIONS.stream(),
              Stream.of(
                  Deviation.inState(
                      "drops all but the last batch",
                      it -> it.isOf(ApiKeys.PRODUCE) && repeatsPartition(it.request())),
                  Deviation.inState(
                      "a batch that is marked with `LogAppendTime`",
                      it ->
                          it.isOf(ApiKeys.PRODUCE)
                              && it.request().toString().contains("LogAppendTime")
                              && (it.kafkaHas(Errors.INVALID_TIMESTAMP)
                                  || it.gofkaHas(Errors.INVALID_TIMESTAMP))),
                  Deviation.inState(
                      "takes any first sequence number from an unknown producer",
                      it -> asksUnknownProducerToRetry(it, Errors.NONE)),
                  Deviation.inAnswer(
                      "refuses an old batch that an idempotent producer repeats",
                      it ->
                          it.isError(
                              ApiKeys.PRODUCE,
                              Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
                              Errors.DUPLICATE_SEQUENCE_NUMBER)),
                  Deviation.inAnswer(
                      "as the append time of a repeated batch",
                      it ->
                          it.at(ApiKeys.PRODUCE, "responses.partitionResponses.logAppendTimeMs")
                              && it.kafka().isNumber()
                              && it.gofka().asLong() == -1),
                  Deviation.inAnswer(
                      "parses batches before",
                      it ->
                          it.isError(
                              ApiKeys.PRODUCE,
                              Errors.CORRUPT_MESSAGE,
                              Errors.TOPIC_AUTHORIZATION_FAILED)),
                  Deviation.inAnswer(
                      "names no record if a record can't be parsed",
                      it ->
                          it.at(ApiKeys.PRODUCE, "responses.partitionResponses.recordErrors")
                              && it.gofkaMessage().contains("can't be read"))))
          .toList();

  /** Brokers don't check whether a producer id was handed out. */
  private static final long PRODUCER_ID = 1_000_000_000;

  private record Position(int epoch, int sequence) {}

  private final Session session;
  private final Draw draw;
  private final RecordTopics topics;
  private final Batches batches;
  private final FetchRequests fetches;
  private final Map<TopicPartition, Position> nextPositions = new HashMap<>();

  RecordRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
    this.topics = new RecordTopics(session);
    this.batches = new Batches(draw);
    this.fetches = new FetchRequests(session, topics);
  }

  /** Whether Gofka asks an unknown producer to send its batch again, where Kafka has this code. */
  static boolean asksUnknownProducerToRetry(Difference difference, Errors ofKafka) {
    return difference.isError(ApiKeys.PRODUCE, ofKafka, Errors.NOT_ENOUGH_REPLICAS)
        // Versions before 8 have no message.
        && (difference.exchange().version() < 8
            || difference.gofkaSays("is unknown to this leader"));
  }

  @Override
  public void prepare() {
    topics.create();
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(12, () -> produce(topics.parts(), batches::plain)),
        new Action(4, () -> produce(only(topics.existing()), batches::defective)),
        new Action(10, this::produceIdempotently),
        new Action(1, this::produceWithoutAnswer),
        new Action(12, fetches::fetch),
        new Action(8, fetches::fetchInSession),
        new Action(12, this::listOffsets),
        new Action(3, this::deleteRecords),
        new Action(3, this::offsetForLeaderEpoch),
        new Action(2, topics::moveLeader),
        new Action(1, topics::recreate));
  }

  @Override
  public void cleanUp() {
    fetches.closeSession();
  }

  private static boolean repeatsPartition(JsonNode request) {
    List<String> named = new ArrayList<>();
    request
        .path("topicData")
        .forEach(
            topic ->
                topic
                    .findValuesAsText("index")
                    .forEach(index -> named.add(topic.get("name") + index)));
    return Set.copyOf(named).size() < named.size();
  }

  private List<Part> only(TopicPartition partition) {
    return List.of(
        new Part(
            partition.topic(), session.topicId(partition.topic()), List.of(partition.partition())));
  }

  private static ProduceRequestData produceRequest(
      List<Part> parts, Supplier<MemoryRecords> records, int acks) {
    var request = new ProduceRequestData().setAcks((short) acks).setTimeoutMs(Hang.LIMIT_MS);
    for (Part part : parts) {
      request
          .topicData()
          .add(
              new TopicProduceData()
                  .setName(part.topic())
                  .setTopicId(part.topicId())
                  .setPartitionData(
                      part.partitions().stream()
                          .map(
                              it ->
                                  new PartitionProduceData().setIndex(it).setRecords(records.get()))
                          .toList()));
    }
    return request;
  }

  private ProduceResponseData produce(List<Part> parts, Supplier<MemoryRecords> records) {
    var request =
        produceRequest(parts, records, draw.oneIn(30) ? draw.oneOf(2, -2) : draw.oneOf(-1, 1));
    var answer =
        session.compare(
            topics.nodeFor(parts),
            request,
            draw.version(ApiKeys.PRODUCE),
            ProduceResponseData.class);
    topics.awaitReplicas(parts);
    return answer;
  }

  private void produceIdempotently() {
    TopicPartition partition = topics.existing();
    Position next = nextPositions.getOrDefault(partition, new Position(1, 0));
    int count = draw.mostly(2, 1);
    Position sent =
        !draw.oneIn(3)
            ? next
            : draw.oneOf(
                new Position(
                    next.epoch(), Math.max(0, next.sequence() - count * draw.oneOf(1, 1, 2, 6))),
                new Position(next.epoch(), next.sequence() + 1),
                new Position(next.epoch() + 1, draw.oneOf(0, next.sequence())),
                new Position(Math.max(0, next.epoch() - 1), next.sequence()));
    var answer =
        produce(
            only(partition),
            () -> batches.idempotent(PRODUCER_ID, sent.epoch(), sent.sequence(), count));
    boolean isRepetition = sent.epoch() == next.epoch() && sent.sequence() < next.sequence();
    if (!isRepetition
        && answer.responses().iterator().next().partitionResponses().get(0).errorCode() == 0) {
      nextPositions.put(partition, new Position(sent.epoch(), sent.sequence() + count));
    }
  }

  /**
   * With acks=0, a broker reports an error by closing the connection. The next request shows that.
   */
  private void produceWithoutAnswer() {
    List<Part> parts = only(topics.existing());
    int node = topics.nodeFor(parts);
    var _ =
        session
            .connection(node)
            .send(
                produceRequest(parts, batches::plain, 0),
                draw.version(ApiKeys.PRODUCE),
                ApiMessage.class);
    session.compare(node, new MetadataRequestData(), 1);
    topics.awaitReplicas(parts);
  }

  private void listOffsets() {
    int version = draw.version(ApiKeys.LIST_OFFSETS);
    var request =
        new ListOffsetsRequestData()
            .setReplicaId(
                draw.mostly(
                    ListOffsetsRequest.CONSUMER_REPLICA_ID,
                    ListOffsetsRequest.DEBUGGING_REPLICA_ID))
            .setTimeoutMs(Hang.LIMIT_MS)
            .setIsolationLevel((byte) (version >= 2 ? draw.between(0, 1) : 0));
    List<Part> parts = topics.parts();
    for (Part part : parts) {
      var topic = new ListOffsetsTopic().setName(part.topic());
      for (int partition : part.partitions()) {
        long timestampMs =
            draw.oneIn(2) ? draw.between(-7, 0) : Batches.BASE_TIMESTAMP_MS + draw.between(0, 22);
        if (timestampMs == ListOffsetsRequest.MAX_TIMESTAMP
            && !topics.hasComparableMaxTimestamp(part.topic(), partition)) {
          timestampMs = ListOffsetsRequest.LATEST_TIMESTAMP;
        }
        topic
            .partitions()
            .add(
                new ListOffsetsPartition()
                    .setPartitionIndex(partition)
                    .setTimestamp(timestampMs)
                    .setCurrentLeaderEpoch(topics.drawLeaderEpoch(part.topic(), partition)));
      }
      request.topics().add(topic);
    }
    session.compare(topics.nodeFor(parts), request, version);
  }

  private void deleteRecords() {
    var request = new DeleteRecordsRequestData().setTimeoutMs(Hang.LIMIT_MS);
    List<Part> parts = topics.parts();
    for (Part part : parts) {
      request
          .topics()
          .add(
              new DeleteRecordsTopic()
                  .setName(part.topic())
                  .setPartitions(
                      part.partitions().stream()
                          .map(
                              it ->
                                  new DeleteRecordsPartition()
                                      .setPartitionIndex(it)
                                      .setOffset(topics.drawOffset(part.topic(), it)))
                          .toList()));
    }
    session.compare(topics.nodeFor(parts), request, draw.version(ApiKeys.DELETE_RECORDS));
  }

  private void offsetForLeaderEpoch() {
    var request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
    List<Part> parts = topics.parts();
    for (Part part : parts) {
      request
          .topics()
          .add(
              new OffsetForLeaderTopic()
                  .setTopic(part.topic())
                  .setPartitions(
                      part.partitions().stream()
                          .map(
                              it ->
                                  new OffsetForLeaderPartition()
                                      .setPartition(it)
                                      .setLeaderEpoch(draw.between(-1, 2))
                                      .setCurrentLeaderEpoch(
                                          topics.drawLeaderEpoch(part.topic(), it)))
                          .toList()));
    }
    session.compare(topics.nodeFor(parts), request, draw.version(ApiKeys.OFFSET_FOR_LEADER_EPOCH));
  }
}
