package io.gofka.client.admin;

import io.gofka.client.OpenTransaction.State;
import io.gofka.client.admin.TransactionCalls.AtCoordinator;
import io.gofka.client.admin.TransactionCalls.InPartition;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.DescribeProducersRequest;
import io.gofka.protocol.message.DescribeProducersRequest.TopicRequest;
import io.gofka.protocol.message.DescribeProducersResponse;
import io.gofka.protocol.message.DescribeTransactionsRequest;
import io.gofka.protocol.message.DescribeTransactionsResponse.TransactionState;
import io.gofka.protocol.message.FindCoordinatorRequest;
import io.gofka.protocol.message.InitProducerIdRequest;
import io.gofka.protocol.message.ListTransactionsRequest;
import io.gofka.protocol.message.WriteTxnMarkersRequest;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.gofka.protocol.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@link TransactionCalls} in Kafka's protocol, from Kafka 3.0 on. */
final class TransactionRequests implements TransactionCalls {
  private static final String STATE_TOPIC = "__transaction_state";
  private static final byte TRANSACTION_COORDINATOR = 1;
  private static final String UNEXAMINED = "some partitions weren't examined";

  /** Partitions in one request: each may answer with thousands of producers. */
  private static final int BATCH = 200;

  private static final Map<String, State> OPEN_STATES =
      Map.of(
          "Ongoing", State.ONGOING,
          "PrepareCommit", State.COMMITTING,
          "PrepareAbort", State.ABORTING,
          "PrepareEpochFence", State.ABORTING);

  private final AdminCalls calls;
  private final Optional<Consumer<Fault>> skipped;

  TransactionRequests(AdminCalls calls) {
    this(calls, Optional.empty());
  }

  /**
   * @param skipped present to go on without the partitions and coordinators that can't be asked;
   *     gets their faults
   */
  TransactionRequests(AdminCalls calls, Optional<Consumer<Fault>> skipped) {
    this.calls = calls;
    this.skipped = skipped;
  }

  /**
   * @param about words the fault of a silent broker
   */
  private <T> Future<List<T>> unlessSilent(Future<List<T>> answer, UnaryOperator<Fault> about) {
    return answer.recover(
        cause -> {
          Optional<Fault> fault = Fault.of(cause);
          if (fault.isEmpty() || skipped.isEmpty()) {
            return Future.failedFuture(cause);
          }
          skipped.get().accept(about.apply(fault.get()));
          return Future.succeededFuture(List.of());
        });
  }

  // ---- partitions

  @Override
  public Future<List<InPartition>> inAllPartitions() {
    return examineWhere(partition -> true).map(Examined::open);
  }

  @Override
  public Future<List<InPartition>> inPartitions(Set<TopicPartition> partitions) {
    return partitions.isEmpty()
        ? Future.succeededFuture(List.of())
        : examine(partitions).map(Examined::open);
  }

  @Override
  public Future<Examined> examine(Set<TopicPartition> partitions) {
    return examineWhere(partitions::contains);
  }

  private Future<Examined> examineWhere(Predicate<TopicPartition> wanted) {
    return calls.repeat(
        ApiKey.DESCRIBE_PRODUCERS,
        () ->
            calls
                .cluster()
                .allTopics()
                .map(
                    topics ->
                        topics.values().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .toList())
                .compose(partitions -> askLeaders(partitions, wanted)));
  }

  private Future<Examined> askLeaders(
      List<PartitionLayout> partitions, Predicate<TopicPartition> wanted) {
    List<TopicPartition> withoutLeader =
        partitions.stream()
            .filter(each -> !each.hasLeader())
            .map(PartitionLayout::partition)
            .toList();
    List<PartitionLayout> offline =
        partitions.stream()
            .filter(each -> !each.hasLeader() && wanted.test(each.partition()))
            .toList();
    if (!offline.isEmpty()) {
      skipped.ifPresent(faults -> faults.accept(Fault.noLeader(offline).causing(UNEXAMINED)));
    }
    var leaders =
        byLeader(
            partitions.stream().filter(each -> each.hasLeader() && wanted.test(each.partition())));
    return all(leaders.entrySet().stream().map(led -> openAt(led.getKey(), led.getValue())))
        .map(open -> new Examined(open, withoutLeader));
  }

  private static Map<Integer, List<TopicPartition>> byLeader(Stream<PartitionLayout> partitions) {
    return partitions.collect(
        Collectors.groupingBy(
            PartitionLayout::leaderId,
            Collectors.mapping(PartitionLayout::partition, Collectors.toList())));
  }

  private Future<List<InPartition>> openAt(int leaderId, List<TopicPartition> partitions) {
    List<InPartition> found = new ArrayList<>();
    Future<Void> done = Future.succeededFuture();
    for (int from = 0; from < partitions.size(); from += BATCH) {
      List<TopicPartition> batch =
          partitions.subList(from, Math.min(partitions.size(), from + BATCH));
      done =
          done.compose(before -> calls.send(leaderId, describeProducers(batch)))
              .map(response -> found.addAll(open(response)))
              .mapEmpty();
    }
    return unlessSilent(done.map(found), fault -> fault.leading(partitions).causing(UNEXAMINED))
        .recover(cause -> Future.failedFuture(explained(cause)));
  }

  private static Call<DescribeProducersResponse> describeProducers(List<TopicPartition> batch) {
    Map<String, TopicRequest> topics = new TreeMap<>();
    for (TopicPartition each : batch) {
      topics
          .computeIfAbsent(each.topic(), name -> new TopicRequest().name(name))
          .partitionIndexes()
          .add(each.partition());
    }
    var request = new DescribeProducersRequest().topics(List.copyOf(topics.values()));
    request.unknownTaggedFields(Flag.ASKS_IF_MIRRORED.fields());
    return Call.of(request);
  }

  private static List<InPartition> open(DescribeProducersResponse response) {
    List<InPartition> open = new ArrayList<>();
    for (var topic : response.topics()) {
      if (Flag.IS_MIRRORED.isIn(topic.unknownTaggedFields())) {
        continue; // Its transactions are those of a mirror's source, which ends them.
      }
      for (var answer : topic.partitions()) {
        TopicPartition partition = new TopicPartition(topic.name(), answer.partitionIndex());
        if (answer.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
          AdminCalls.check(
              answer.errorCode(),
              "the producers of " + partition + " can't be described",
              answer.errorMessage());
        }
        for (var producer : answer.activeProducers()) {
          if (producer.currentTxnStartOffset() >= 0) {
            open.add(
                new InPartition(
                    partition,
                    producer.producerId(),
                    (short) producer.producerEpoch(),
                    producer.currentTxnStartOffset(),
                    producer.lastTimestamp(),
                    producer.coordinatorEpoch()));
          }
        }
      }
    }
    return open;
  }

  @Override
  public Future<Map<TopicPartition, Long>> highWatermarks(Set<TopicPartition> partitions) {
    return skipped
        .map(calls.offsets(false)::skipping)
        .orElseGet(() -> calls.offsets(false))
        .latest(partitions);
  }

  @Override
  public Future<Void> abort(InPartition open) {
    TopicPartition partition = open.partition();
    var topic =
        new WritableTxnMarkerTopic()
            .name(partition.topic())
            .partitionIndexes(List.of(partition.partition()));
    var marker =
        new WritableTxnMarker()
            .producerId(open.producerId())
            .producerEpoch(open.epoch())
            .transactionResult(false)
            .coordinatorEpoch(Math.max(0, open.coordinatorEpoch()))
            .topics(List.of(topic));
    var call = Call.of(new WriteTxnMarkersRequest().markers(List.of(marker)));
    return calls
        .topic(partition.topic())
        .compose(layout -> calls.send(leader(layout, partition.partition()), call))
        .map(
            response -> {
              var ofTopic = AdminCalls.single(AdminCalls.single(response.markers()).topics());
              AdminCalls.check(
                  AdminCalls.single(ofTopic.partitions()).errorCode(),
                  "the abort marker was not written to " + partition,
                  null);
              return null;
            });
  }

  private static int leader(TopicLayout topic, int partition) {
    if (partition >= topic.partitions().size() || !topic.partitions().get(partition).hasLeader()) {
      throw new ApiException(
          ErrorCode.LEADER_NOT_AVAILABLE, topic.name() + "-" + partition + " has no leader");
    }
    return topic.partitions().get(partition).leaderId();
  }

  // ---- coordinators

  @Override
  public Future<List<AtCoordinator>> atCoordinators(OptionalLong producerId) {
    ListTransactionsRequest request =
        producerId.isPresent()
            ? new ListTransactionsRequest().producerIdFilters(List.of(producerId.getAsLong()))
            : new ListTransactionsRequest().stateFilters(List.copyOf(OPEN_STATES.keySet()));
    return calls
        .repeat(
            ApiKey.LIST_TRANSACTIONS,
            () ->
                calls
                    .brokers()
                    .compose(
                        brokers ->
                            all(
                                brokers.stream()
                                    .map(
                                        each ->
                                            unlessSilent(
                                                listed(each.nodeId(), request),
                                                fault ->
                                                    fault.causing(
                                                        "transactions may be missing"))))))
        .recover(cause -> Future.failedFuture(explained(cause)));
  }

  private static Throwable explained(Throwable cause) {
    return cause instanceof ClientException failure && failure.kind() == Kind.UNSUPPORTED
        ? new ClientException(
            Kind.UNSUPPORTED, failure.getMessage() + ". Apache Kafka needs version 3.0 or later")
        : cause;
  }

  private Future<List<AtCoordinator>> listed(int brokerId, ListTransactionsRequest request) {
    return calls
        .send(brokerId, Call.of(request))
        .compose(
            response -> {
              AdminCalls.check(response.errorCode(), "the transactions can't be listed", null);
              return described(
                  brokerId,
                  response.transactionStates().stream()
                      .map(each -> each.transactionalId())
                      .toList());
            });
  }

  /** Without the ids that don't exist. */
  private Future<List<AtCoordinator>> described(int brokerId, List<String> ids) {
    if (ids.isEmpty()) {
      return Future.succeededFuture(List.of());
    }
    return calls
        .send(brokerId, Call.of(new DescribeTransactionsRequest().transactionalIds(ids)))
        .map(
            response ->
                response.transactionStates().stream()
                    .filter(each -> each.errorCode() != ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code())
                    .map(each -> known(brokerId, each))
                    .toList());
  }

  private static AtCoordinator known(int brokerId, TransactionState answer) {
    AdminCalls.check(
        answer.errorCode(), "broker " + brokerId + " can't describe its transactions", null);
    Set<TopicPartition> partitions = new HashSet<>();
    for (var topic : answer.topics()) {
      topic.partitions().forEach(index -> partitions.add(new TopicPartition(topic.topic(), index)));
    }
    return new AtCoordinator(
        answer.transactionalId(),
        answer.producerId(),
        answer.producerEpoch(),
        Optional.ofNullable(OPEN_STATES.get(answer.transactionState())),
        answer.transactionStartTimeMs(),
        answer.transactionTimeoutMs(),
        partitions);
  }

  /**
   * A list doesn't say which partitions of the state topic it covers, nor whether ids are hidden
   * from this user. Describing one unused id of each partition shows both.
   */
  @Override
  public Future<Void> requireAllCoordinators() {
    return calls
        .existing(STATE_TOPIC)
        .compose(topic -> topic.map(this::probe).orElseGet(Future::succeededFuture))
        .compose(answered -> new HiddenTransactions(calls).requireNone());
  }

  private Future<Void> probe(TopicLayout stateTopic) {
    Map<Integer, List<String>> byLeader = new TreeMap<>();
    probeIds(stateTopic.partitions().size())
        .forEach(
            (partition, id) ->
                byLeader
                    .computeIfAbsent(leader(stateTopic, partition), first -> new ArrayList<>())
                    .add(id));
    return all(byLeader.entrySet().stream().map(led -> described(led.getKey(), led.getValue())))
        .mapEmpty();
  }

  /** An id for each partition of the state topic; Kafka chooses it by the id's hash code. */
  static Map<Integer, String> probeIds(int partitions) {
    Map<Integer, String> ids = new TreeMap<>();
    SplittableRandom random = new SplittableRandom(0); // Counting gives too similar hash codes.
    while (ids.size() < partitions) {
      String id = "gofka-probe-" + Long.toHexString(random.nextLong());
      ids.putIfAbsent(Math.abs(id.hashCode() % partitions), id);
    }
    return ids;
  }

  @Override
  public Future<Void> fence(AtCoordinator id) {
    // The broker's limit for the timeout may have been lowered since the producer began.
    var request =
        new InitProducerIdRequest()
            .transactionalId(id.transactionalId())
            .transactionTimeoutMs(Math.min(id.timeoutMs(), calls.timeoutMs()));
    var call = Call.of(request);
    String what = "the producer of " + id.transactionalId() + " can't be fenced";
    return calls.repeat(
        ApiKey.INIT_PRODUCER_ID,
        () ->
            coordinator(id.transactionalId(), what)
                .compose(brokerId -> calls.send(brokerId, call))
                .map(
                    response -> {
                      AdminCalls.check(response.errorCode(), what, null);
                      return null;
                    }));
  }

  private Future<Integer> coordinator(String transactionalId, String what) {
    var request =
        new FindCoordinatorRequest()
            .keyType(TRANSACTION_COORDINATOR)
            .coordinatorKeys(List.of(transactionalId));
    return calls
        .cluster()
        .ask(Call.of(request))
        .map(
            response -> {
              var found = AdminCalls.single(response.coordinators());
              AdminCalls.check(found.errorCode(), what, null);
              calls.cluster().onNode(found.nodeId(), new HostPort(found.host(), found.port()));
              return found.nodeId();
            });
  }

  private static <T> Future<List<T>> all(Stream<Future<List<T>>> asked) {
    List<Future<List<T>>> parts = asked.toList();
    return Future.all(parts)
        .map(done -> parts.stream().flatMap(part -> part.result().stream()).toList());
  }
}
