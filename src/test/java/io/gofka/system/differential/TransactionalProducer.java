package io.gofka.system.differential;

import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/** The requests of one transactional id, with the producer id and epoch that it was given last. */
final class TransactionalProducer {
  static final long UNKNOWN_PRODUCER_ID = 777_000_000;
  static final String AFTER_UNWRITTEN_BATCH =
      "if a transaction's first batch was refused or was a duplicate";
  static final String UNKNOWN_AFTER_REFUSED_BATCH = "from an unknown producer after one";
  static final String FALSE_REPETITION = "the previous epoch for a repetition";

  /** The default of {@code transaction.max.timeout.ms}. */
  private static final int MAX_TIMEOUT_MS = 900_000;

  private static final Set<Errors> PASSING =
      Set.of(Errors.CONCURRENT_TRANSACTIONS, Errors.COORDINATOR_LOAD_IN_PROGRESS);

  private final Session session;
  private final Draw draw;
  private final String transactionalId;
  private final Map<TopicPartition, Integer> nextSequences = new HashMap<>();
  private final Set<TopicPartition> withUnwrittenFirstBatch = new HashSet<>();
  private final Set<TopicPartition> withWrittenBatch = new HashSet<>();
  private long producerId = UNKNOWN_PRODUCER_ID;
  private short epoch;
  private boolean hasEndedInThisEpoch;

  TransactionalProducer(Session session, String transactionalId) {
    this.session = session;
    this.draw = session.draw();
    this.transactionalId = transactionalId;
  }

  long producerId() {
    return producerId;
  }

  short epoch() {
    return epoch;
  }

  String drawTransactionalId() {
    return draw.mostly(
        transactionalId, transactionalId, transactionalId, "", session.name("unknown"));
  }

  private long drawProducerId() {
    return draw.mostly(producerId, producerId, UNKNOWN_PRODUCER_ID);
  }

  private short drawEpoch() {
    return (short) Math.max(0, epoch + draw.mostly(0, -1, -1, -2, 1));
  }

  private int drawCoordinator(String key) {
    return draw.mostly(session.coordinator(key), session.anyNode());
  }

  void start() {
    init(
        session.coordinator(transactionalId),
        initRequest(),
        draw.version(ApiKeys.INIT_PRODUCER_ID));
  }

  private InitProducerIdRequestData initRequest() {
    return new InitProducerIdRequestData()
        .setTransactionalId(transactionalId)
        .setTransactionTimeoutMs(MAX_TIMEOUT_MS);
  }

  void init() {
    int version = draw.version(ApiKeys.INIT_PRODUCER_ID);
    var request =
        initRequest()
            .setTransactionalId(draw.oneIn(4) ? draw.oneOf(null, null, "") : transactionalId)
            .setTransactionTimeoutMs(
                draw.mostly(MAX_TIMEOUT_MS - draw.between(0, 1), 0, -1, MAX_TIMEOUT_MS + 1));
    if (version >= 3 && draw.oneIn(isOngoing() ? 8 : 2)) {
      Deviation.requireRow("lets a fenced producer that asks for a new epoch abort");
      short claimed = isOngoing() ? epoch : drawEpoch();
      request
          .setProducerId(draw.mostly(drawProducerId(), -1L))
          .setProducerEpoch(draw.mostly(claimed, (short) -1));
      if (hasEndedInThisEpoch && request.producerEpoch() == epoch - 1) {
        session.expect(FALSE_REPETITION);
      }
    }
    init(drawCoordinator(transactionalId), request, version);
  }

  private void init(int node, InitProducerIdRequestData request, int version) {
    var answer =
        session.compareWhen(
            node,
            request,
            version,
            InitProducerIdResponseData.class,
            it -> {
              awaitMarkers();
              return !PASSING.contains(Errors.forCode(it.errorCode()));
            });
    if (answer.errorCode() == 0) {
      session.alias("producerId", answer.producerId());
      if (request.transactionalId() != null) {
        become(answer.producerId(), answer.producerEpoch());
      }
    }
  }

  private void become(long nextId, short nextEpoch) {
    if (nextId != producerId || nextEpoch != epoch) {
      nextSequences.clear();
      hasEndedInThisEpoch = false;
    }
    producerId = nextId;
    epoch = nextEpoch;
  }

  void addPartitions(List<TopicPartition> partitions) {
    var topics = new AddPartitionsToTxnTopicCollection();
    // Kafka merges repeated topics and partitions only in some of its answers.
    partitions.stream()
        .distinct()
        .collect(
            Collectors.groupingBy(
                TopicPartition::topic,
                Collectors.mapping(TopicPartition::partition, Collectors.toList())))
        .forEach(
            (name, indexes) ->
                topics.add(new AddPartitionsToTxnTopic().setName(name).setPartitions(indexes)));
    int version = draw.version(ApiKeys.ADD_PARTITIONS_TO_TXN);
    var request = new AddPartitionsToTxnRequestData();
    if (version < 4) {
      request
          .setV3AndBelowTransactionalId(drawTransactionalId())
          .setV3AndBelowProducerId(drawProducerId())
          .setV3AndBelowProducerEpoch(drawEpoch())
          .setV3AndBelowTopics(topics);
    } else {
      request
          .transactions()
          .add(
              new AddPartitionsToTxnTransaction()
                  .setTransactionalId(drawTransactionalId())
                  .setProducerId(drawProducerId())
                  .setProducerEpoch(drawEpoch())
                  .setVerifyOnly(draw.oneIn(3))
                  .setTopics(topics));
    }
    session.compare(drawCoordinator(transactionalId), request, version);
  }

  void produce(TopicPartition partition) {
    int expected = nextSequences.getOrDefault(partition, 0);
    int sequence = Math.max(0, draw.mostly(expected, expected - 1, expected + 1, 0));
    var record = new SimpleRecord(draw.between(1, 100), Utils.utf8("value " + sequence));
    MemoryRecords batch =
        draw.oneIn(20)
            ? MemoryRecords.withIdempotentRecords(
                Compression.NONE, producerId, epoch, sequence, record)
            : MemoryRecords.withTransactionalRecords(
                Compression.NONE, drawProducerId(), drawEpoch(), sequence, record);
    var request =
        new ProduceRequestData()
            .setAcks((short) -1)
            .setTimeoutMs(Hang.LIMIT_MS)
            .setTransactionalId(draw.oneIn(30) ? null : drawTransactionalId());
    request
        .topicData()
        .add(
            new TopicProduceData()
                .setName(partition.topic())
                .setTopicId(session.topicId(partition.topic()))
                .setPartitionData(
                    List.of(
                        new PartitionProduceData()
                            .setIndex(partition.partition())
                            .setRecords(batch))));
    int leader = session.leader(partition.topic(), partition.partition());
    int version = draw.version(ApiKeys.PRODUCE);
    var answer = session.compare(leader, request, version, ProduceResponseData.class);
    if (sequence > 0 && withUnwrittenFirstBatch.contains(partition)) {
      session.expect(AFTER_UNWRITTEN_BATCH);
      boolean mustBeginAtZero = version >= 12 && batch.firstBatch().isTransactional();
      if (!withWrittenBatch.contains(partition) && !mustBeginAtZero) {
        session.expect(UNKNOWN_AFTER_REFUSED_BATCH);
      }
    }
    var result = answer.responses().iterator().next().partitionResponses().get(0);
    if (result.errorCode() == 0) {
      nextSequences.merge(partition, sequence + 1, Math::max);
      withWrittenBatch.add(partition);
    }
    if (batch.firstBatch().isTransactional()) {
      boolean isUnverified = result.logStartOffset() < 0;
      if (result.errorCode() == 0 && sequence >= expected) {
        withUnwrittenFirstBatch.remove(partition);
      } else if (expected == 0 || sequence < expected || isUnverified) {
        withUnwrittenFirstBatch.add(partition);
      }
    }
  }

  void addOffsets(String group) {
    var request =
        new AddOffsetsToTxnRequestData()
            .setTransactionalId(drawTransactionalId())
            .setProducerId(drawProducerId())
            .setProducerEpoch(drawEpoch())
            .setGroupId(group);
    session.compare(
        drawCoordinator(transactionalId), request, draw.version(ApiKeys.ADD_OFFSETS_TO_TXN));
  }

  void commitOffsets(String group, List<TopicPartition> partitions) {
    int version = draw.version(ApiKeys.TXN_OFFSET_COMMIT);
    var request =
        new TxnOffsetCommitRequestData()
            .setTransactionalId(drawTransactionalId())
            .setProducerId(drawProducerId())
            .setProducerEpoch(drawEpoch())
            .setGroupId(group);
    if (version >= 3 && draw.oneIn(6)) {
      request
          .setGenerationIdOrMemberEpoch(draw.between(-1, 1))
          .setMemberId(draw.oneOf("", "member"))
          .setGroupInstanceId(draw.oneOf(null, null, "instance"));
    }
    for (TopicPartition partition : partitions) {
      var offset =
          new TxnOffsetCommitRequestPartition()
              .setPartitionIndex(partition.partition())
              .setCommittedOffset(draw.between(-1, 20))
              .setCommittedLeaderEpoch(draw.between(-1, 1))
              .setCommittedMetadata(draw.mostly("note", "", null, "x".repeat(4097)));
      request
          .topics()
          .add(
              new TxnOffsetCommitRequestTopic()
                  .setName(partition.topic())
                  .setTopicId(session.topicId(partition.topic()))
                  .setPartitions(List.of(offset)));
    }
    session.compare(drawCoordinator(group), request, version);
  }

  /** Sometimes ends twice with the same epoch, as after a lost answer. */
  void end() {
    int version = draw.version(ApiKeys.END_TXN);
    var request =
        new EndTxnRequestData()
            .setTransactionalId(drawTransactionalId())
            .setProducerId(drawProducerId())
            .setProducerEpoch(drawEpoch());
    if (hasEndedInThisEpoch && version >= 5 && request.producerEpoch() == epoch - 1) {
      session.expect(FALSE_REPETITION);
    }
    for (boolean commits : draw.times(draw.oneOf(1, 1, 2), () -> !draw.oneIn(3))) {
      var answer =
          session.compare(
              drawCoordinator(transactionalId),
              request.duplicate().setCommitted(commits),
              version,
              EndTxnResponseData.class);
      hasEndedInThisEpoch |= answer.errorCode() == 0 && version < 5;
      if (answer.errorCode() == 0 && version >= 5) {
        become(answer.producerId(), answer.producerEpoch());
      }
      awaitMarkers();
    }
  }

  /** Aborts an open transaction, which would otherwise time out during another sequence. */
  void stop() {
    session.cluster().ask(session.coordinator(transactionalId), initRequest(), ApiMessage.class);
    awaitMarkers();
  }

  private boolean isOngoing() {
    return describe().transactionState().equals("Ongoing");
  }

  private DescribeTransactionsResponseData.TransactionState describe() {
    var request =
        new DescribeTransactionsRequestData().setTransactionalIds(List.of(transactionalId));
    return session
        .cluster()
        .ask(session.coordinator(transactionalId), request, DescribeTransactionsResponseData.class)
        .transactionStates()
        .get(0);
  }

  /** Also waits until the coordinator has loaded its partition. */
  void awaitMarkers() {
    Deviation.requireRow("answers before the markers are written");

    Await.until(
        transactionalId + " has all its markers",
        () -> {
          var state = describe();
          return state.errorCode() == Errors.TRANSACTIONAL_ID_NOT_FOUND.code()
              || (state.errorCode() == 0 && !state.transactionState().startsWith("Prepare"));
        });
  }
}
