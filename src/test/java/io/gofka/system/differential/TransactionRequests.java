package io.gofka.system.differential;

import io.gofka.system.process.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Transactions of both protocols, and what consumers and administrators see of them. */
final class TransactionRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inState(
              "checks the transactional id only for",
              it ->
                  it.at(ApiKeys.TXN_OFFSET_COMMIT, "topics.partitions.errorCode")
                      && it.request().path("transactionalId").asText().matches("|~unknown")
                      && it.gofka()
                          .asText()
                          .matches("INVALID_REQUEST|INVALID_PRODUCER_ID_MAPPING")),
          Deviation.inState(
              "the epoch of its last markers",
              it ->
                  it.at(ApiKeys.INIT_PRODUCER_ID, "producerEpoch")
                      && it.request().path("producerEpoch").asInt() >= 0
                      && it.kafka().asInt() == it.request().path("producerEpoch").asInt() + 1
                      && it.gofka().asInt() == it.kafka().asInt() + 1),
          Deviation.inAnswer(
              "to a commit after",
              it ->
                  it.isError(ApiKeys.END_TXN, Errors.INVALID_TXN_STATE, Errors.PRODUCER_FENCED)
                      && it.exchange().version() >= 5
                      && it.request().path("committed").asBoolean()),
          Deviation.inAnswer(
              TransactionalProducer.FALSE_REPETITION,
              it ->
                  it.isExpected(TransactionalProducer.FALSE_REPETITION)
                      && it.at(ApiKeys.END_TXN, "errorCode")
                      && it.gofkaHas(Errors.PRODUCER_FENCED)),
          Deviation.inState(
              TransactionalProducer.FALSE_REPETITION,
              it ->
                  it.isExpected(TransactionalProducer.FALSE_REPETITION)
                      && it.at(ApiKeys.INIT_PRODUCER_ID, "errorCode")
                      && it.kafkaHas(Errors.NONE)
                      && it.gofka().asText().matches("PRODUCER_FENCED|INVALID_PRODUCER_EPOCH")),
          Deviation.inAnswer(
              "that begin after the returned records",
              it ->
                  it.at(ApiKeys.FETCH, "responses.partitions.abortedTransactions")
                      && it.gofka().isMissingNode()
                      && it.kafka().path("firstOffset").asLong()
                          > Long.parseLong(it.nearest("lastStableOffset"))),
          Deviation.inState(
              TransactionalProducer.AFTER_UNWRITTEN_BATCH,
              it ->
                  it.isExpected(TransactionalProducer.AFTER_UNWRITTEN_BATCH)
                      && it.isError(
                          ApiKeys.PRODUCE, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, Errors.NONE)),
          Deviation.inState(
              TransactionalProducer.UNKNOWN_AFTER_REFUSED_BATCH,
              it ->
                  it.isExpected(TransactionalProducer.UNKNOWN_AFTER_REFUSED_BATCH)
                      && RecordRequests.asksUnknownProducerToRetry(
                          it, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)),
          Deviation.inAnswer(
              "as often as the request names it",
              it ->
                  it.at(ApiKeys.DESCRIBE_TRANSACTIONS, "transactionStates")
                      && it.gofka().isMissingNode()
                      && it.parent()
                          .gofka()
                          .findValuesAsText("transactionalId")
                          .contains(it.nearest("transactionalId"))));

  private final Session session;
  private final Draw draw;
  private final List<TransactionalProducer> producers;

  TransactionRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
    this.producers =
        Stream.of("a", "b", "c")
            .map(id -> new TransactionalProducer(session, session.name(id)))
            .toList();
  }

  @Override
  public void prepare() {
    session.createTopic(session.name("a"), 2, Map.of());
    session.createTopic(session.name("b"), 1, Map.of());
    // Uses up the producer id 0, which can't be told from a field's default.
    var idempotent = new InitProducerIdRequestData().setTransactionalId(null);
    for (int node : session.cluster().nodes()) {
      Await.until(
          "node " + node + " has producer ids",
          () ->
              session.cluster().ask(node, idempotent, InitProducerIdResponseData.class).producerId()
                  > 0);
      Await.until(
          "node " + node + " has loaded its groups",
          () ->
              session
                      .cluster()
                      .ask(node, new ListGroupsRequestData(), ListGroupsResponseData.class)
                      .errorCode()
                  == 0);
    }
    Stream.of("a", "b").map(session::name).forEach(this::createGroup);
    producers.forEach(TransactionalProducer::awaitMarkers);
    producers.subList(0, 2).forEach(TransactionalProducer::start);
  }

  private void createGroup(String group) {
    var topic =
        new OffsetCommitRequestTopic()
            .setName(session.name("a"))
            .setPartitions(List.of(new OffsetCommitRequestPartition()));
    session.compare(
        session.coordinator(group),
        new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(topic)),
        8);
  }

  @Override
  public void cleanUp() {
    producers.forEach(TransactionalProducer::stop);
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(4, () -> producer().init()),
        new Action(3, () -> producer().addPartitions(draw.some(this::partition))),
        new Action(7, this::produce),
        new Action(5, this::commitOffsets),
        new Action(5, () -> producer().end()),
        new Action(2, this::writeMarker),
        new Action(2, this::describe),
        new Action(2, this::list),
        new Action(2, this::describeProducers),
        new Action(2, this::fetch),
        new Action(2, this::fetchOffsets));
  }

  private TransactionalProducer producer() {
    return producers.get(draw.mostly(draw.oneOf(0, 0, 1), 2));
  }

  private String group() {
    return session.name(draw.oneOf("a", "a", "b"));
  }

  private TopicPartition existingPartition() {
    return draw.oneIn(4)
        ? new TopicPartition(session.name("b"), 0)
        : new TopicPartition(session.name("a"), draw.oneOf(0, 0, 1));
  }

  private TopicPartition partition() {
    return draw.mostly(
        existingPartition(),
        new TopicPartition(session.name("a"), draw.oneOf(-1, 2)),
        new TopicPartition(session.name(draw.oneOf("unknown", "a b")), 0));
  }

  private int leader(TopicPartition partition) {
    return session.leader(partition.topic(), partition.partition());
  }

  private void produce() {
    TransactionalProducer producer = producer();
    TopicPartition partition = partition();
    if (draw.oneIn(2)) {
      producer.addPartitions(List.of(partition));
    }
    producer.produce(partition);
  }

  private void commitOffsets() {
    TransactionalProducer producer = producer();
    String group = group();
    if (!draw.oneIn(3)) {
      producer.addOffsets(group);
    }
    producer.commitOffsets(group, draw.some(this::partition));
  }

  /**
   * A higher epoch would fence the coordinator, so only an unknown producer id gets such a marker.
   */
  private void writeMarker() {
    TransactionalProducer producer = producer();
    TopicPartition partition = partition();
    int version = draw.version(ApiKeys.WRITE_TXN_MARKERS);
    var marker =
        new WritableTxnMarker()
            .setTransactionResult(draw.oneIn(4))
            .setTransactionVersion((byte) (version < 2 ? 0 : draw.between(0, 2)))
            .setTopics(
                List.of(
                    new WritableTxnMarkerTopic()
                        .setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()))));
    if (draw.oneIn(3)) {
      marker
          .setProducerId(TransactionalProducer.UNKNOWN_PRODUCER_ID + 1)
          .setProducerEpoch((short) draw.between(0, 2))
          .setCoordinatorEpoch(draw.between(-1, 2));
    } else {
      marker
          .setProducerId(producer.producerId())
          .setProducerEpoch((short) Math.max(0, producer.epoch() - draw.oneOf(0, 0, 1)))
          .setCoordinatorEpoch(draw.oneOf(0, 0, -1));
    }
    session.compare(
        draw.mostly(leader(partition), session.anyNode()),
        new WriteTxnMarkersRequestData().setMarkers(List.of(marker)),
        version);
  }

  private void describe() {
    List<String> ids = draw.some(() -> producer().drawTransactionalId());
    session.compare(
        ids.isEmpty() ? 1 : session.coordinator(ids.get(0)),
        new DescribeTransactionsRequestData().setTransactionalIds(ids),
        draw.version(ApiKeys.DESCRIBE_TRANSACTIONS));
  }

  private void list() {
    int version = draw.version(ApiKeys.LIST_TRANSACTIONS);
    var request = new ListTransactionsRequestData();
    if (draw.oneIn(2)) {
      request.setStateFilters(
          draw.some(
              () ->
                  draw.oneOf(
                      "Empty",
                      "Ongoing",
                      "CompleteCommit",
                      "CompleteAbort",
                      "PrepareEpochFence",
                      "Dead",
                      "ongoing",
                      "")));
    }
    if (draw.oneIn(3)) {
      request.setProducerIdFilters(draw.some(() -> producer().producerId()));
    }
    if (version >= 1) {
      request.setDurationFilter(
          draw.oneOf(-1L, -1L, -2L, Duration.ofDays(1).toMillis(), Long.MAX_VALUE));
    }
    if (version >= 2) {
      request.setTransactionalIdPattern(draw.oneOf(null, "", ".*-a", "a", ".*[bc]", "("));
    }
    session.compare(session.anyNode(), request, version);
  }

  private void describeProducers() {
    var request = new DescribeProducersRequestData();
    for (TopicPartition partition : draw.some(this::partition)) {
      request
          .topics()
          .add(
              new TopicRequest()
                  .setName(partition.topic())
                  .setPartitionIndexes(List.of(partition.partition())));
    }
    session.compare(session.anyNode(), request, draw.version(ApiKeys.DESCRIBE_PRODUCERS));
  }

  private void fetch() {
    TopicPartition partition = existingPartition();
    var wanted =
        new FetchPartition()
            .setPartition(partition.partition())
            .setFetchOffset(draw.oneOf(0, 0, 0, 1, 2))
            .setPartitionMaxBytes(1_000_000);
    var request =
        new FetchRequestData()
            .setIsolationLevel(
                draw.mostly(IsolationLevel.READ_COMMITTED, IsolationLevel.READ_UNCOMMITTED).id());
    request
        .topics()
        .add(
            new FetchTopic()
                .setTopic(partition.topic())
                .setTopicId(session.topicId(partition.topic()))
                .setPartitions(List.of(wanted)));
    session.compare(leader(partition), request, draw.version(ApiKeys.FETCH));
  }

  private void fetchOffsets() {
    String group = group();
    var topic =
        new OffsetFetchRequestTopic().setName(session.name("a")).setPartitionIndexes(List.of(0, 1));
    session.compare(
        session.coordinator(group),
        new OffsetFetchRequestData()
            .setGroupId(group)
            .setRequireStable(draw.oneIn(2))
            .setTopics(List.of(topic)),
        7);
  }
}
