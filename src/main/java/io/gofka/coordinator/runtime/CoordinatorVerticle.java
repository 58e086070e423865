package io.gofka.coordinator.runtime;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HeapShare;
import io.gofka.common.Loggers;
import io.gofka.common.MovableClock;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.internals.Contexts;
import io.gofka.coordinator.runtime.RuntimeAddresses.MemoryUsed;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.replica.LeadershipClaim;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;

/**
 * One kind of coordinator on this broker: serves the keys (groups, transactional ids) whose
 * partitions of the coordinator's topic this broker leads. Runs on a control loop. It passes each
 * request to the {@link PartitionCoordinatorShell} of its key, and creates and closes these when
 * the leadership of a partition begins and ends. A subclass defines the topic, the format of its
 * records, and the requests.
 *
 * <p>Requests fail with NOT_COORDINATOR if another broker leads the partition of their key, and
 * with COORDINATOR_LOAD_IN_PROGRESS while the partition is being loaded.
 *
 * <p>A partition whose leader epoch has changed is loaded anew even if this broker leads it again:
 * another broker may have written to it in between.
 *
 * @param <R> the records of the topic
 * @param <M> what is loaded for each partition
 */
public abstract class CoordinatorVerticle<R, M extends StateMachine<R>> extends ImageVerticle {
  private static final Logger LOG = Loggers.of(CoordinatorVerticle.class);

  /** How long a stop waits for an append, whose replicas may not answer. */
  private static final long MAX_APPEND_WAIT_MS = 1_000;

  /** Pause before a partition is loaded again; doubled up to {@link #MAX_RELOAD_PAUSE_MS}. */
  private static final int FIRST_RELOAD_PAUSE_MS = 10;

  private static final int MAX_RELOAD_PAUSE_MS = 1_000;

  /** After this time without a fault, the next pause is the shortest again. */
  private static final int FAULTLESS_MS = 10_000;

  private final int brokerId;
  private final LogShards shards;
  private final CoordinatorSettings settings;
  private final RecordCodec<R> codec;
  private final Clock clock;
  private final LeadershipCheckShell leadership;
  private final Map<Integer, Led<R, M>> led = new TreeMap<>();
  private final CoordinatorMemory memory =
      new CoordinatorMemory(
          HeapShare.COORDINATOR.of(HeapShare.HEAP_BYTES),
          () ->
              led.values().stream()
                  .map(one -> one.coordinator.heapUse())
                  .reduce(HeapUse.NONE, HeapUse::plus),
          this::announceMemory,
          bytes -> context.runOnContext(later -> dropSpare(bytes)));
  private final List<Future<Void>> registrations = new ArrayList<>();
  private int numPartitions;

  private record Led<R, M extends StateMachine<R>>(
      TopicIdPartition partition, int leaderEpoch, PartitionCoordinatorShell<R, M> coordinator) {
    LeadershipClaim claim() {
      return new LeadershipClaim(partition, leaderEpoch);
    }
  }

  /** The method of a state machine that handles one kind of request. */
  protected interface RequestHandler<R, M, Q> {
    /**
     * @param requestId to answer it with, in this step or a later one
     * @throws ApiException when the request is refused; see {@link CoordinatorCore.Request#on}
     */
    void on(M machine, Step<R> step, long requestId, Q request);
  }

  /**
   * @param brokerId numeric id of this broker
   */
  protected CoordinatorVerticle(
      Bus bus,
      int brokerId,
      LogShards shards,
      CoordinatorSettings settings,
      RecordCodec<R> codec,
      Clock clock) {
    super(bus);
    this.brokerId = brokerId;
    this.shards = shards;
    this.settings = settings;
    this.codec = codec;
    this.clock = clock;
    this.leadership = new LeadershipCheckShell(bus, clock);
  }

  // ---- for each kind of coordinator

  /**
   * A state machine without any records.
   *
   * @param coordinatorEpoch the leader epoch of its partition
   */
  protected abstract M newStateMachine(TopicIdPartition partition, int coordinatorEpoch);

  /** Calls {@link #serve} and its like for each kind of request. */
  protected abstract void serveRequests();

  /**
   * Serves requests that are harmless on a former leader, because all they change is in the log,
   * which accepts no records from a former leader. They are handled without delay even while no
   * controller answers.
   *
   * @param key returns the key that the request is about, or throws an {@link ApiException} with
   *     which the request fails before anything else is checked
   */
  protected final <Q, A> void serve(
      Address<Q, A> address, Function<Q, String> key, RequestHandler<R, M, Q> handler) {
    register(address, request -> handle(unconfirmed(key.apply(request)), handler, request));
  }

  /**
   * @param needsProof whether a request gets the guarantee of {@link #serveProven}
   */
  protected final <Q, A> void serve(
      Address<Q, A> address,
      Function<Q, String> key,
      Predicate<Q> needsProof,
      RequestHandler<R, M, Q> handler) {
    register(
        address,
        request ->
            needsProof.test(request)
                ? proven(of(key.apply(request)), handler, request, this::confirm)
                : handle(unconfirmed(key.apply(request)), handler, request));
  }

  /**
   * Serves requests that only the current coordinator may answer, because the answer contains
   * committed state, or says that there is nothing to do. If another broker may have become the
   * leader, the leadership is confirmed first.
   *
   * @param key as for {@link #serve}
   */
  protected final <Q, A> void serveConfirmed(
      Address<Q, A> address, Function<Q, String> key, RequestHandler<R, M, Q> handler) {
    register(
        address,
        request ->
            confirmed(key.apply(request))
                .compose(coordinator -> handle(coordinator, handler, request)));
  }

  /**
   * Like {@link #serveConfirmed}, but doesn't rely on the lease: the controllers may move the
   * leadership away from a healthy broker, which learns of that only with its next image. An answer
   * that has waited for a new record to be committed needs nothing more. Before any other answer,
   * the brokers that could have been elected are asked.
   *
   * @param key as for {@link #serve}
   */
  protected final <Q, A> void serveProven(
      Address<Q, A> address, Function<Q, String> key, RequestHandler<R, M, Q> handler) {
    register(address, request -> proven(of(key.apply(request)), handler, request, this::confirm));
  }

  /**
   * Serves requests with several questions, each about a key of its own. They are confirmed as with
   * {@link #serveConfirmed}; the answers have the order of the questions.
   *
   * @param refused the answer to a question whose coordinator refuses it, or isn't here
   */
  protected final <Q, P, A> void serveEach(
      Address<Q, List<A>> address,
      Function<Q, List<P>> questions,
      Function<P, String> key,
      RequestHandler<R, M, P> handler,
      BiFunction<P, ApiException, A> refused) {
    serveEach(address, questions, key, question -> false, handler, refused);
  }

  /**
   * Like {@link #serveEach}, with the guarantee of {@link #serveProven}. The leadership of each
   * partition is confirmed at most once for a request.
   */
  protected final <Q, P, A> void serveEachProven(
      Address<Q, List<A>> address,
      Function<Q, List<P>> questions,
      Function<P, String> key,
      RequestHandler<R, M, P> handler,
      BiFunction<P, ApiException, A> refused) {
    serveEach(address, questions, key, question -> true, handler, refused);
  }

  /**
   * @param needsProof whether a question gets the guarantee of {@link #serveProven}
   */
  protected final <Q, P, A> void serveEach(
      Address<Q, List<A>> address,
      Function<Q, List<P>> questions,
      Function<P, String> key,
      Predicate<P> needsProof,
      RequestHandler<R, M, P> handler,
      BiFunction<P, ApiException, A> refused) {
    register(
        address,
        request -> {
          Map<Led<R, M>, Future<Void>> confirmations = new HashMap<>();
          Function<Led<R, M>, Future<Void>> once =
              one -> confirmations.computeIfAbsent(one, this::confirm);
          return each(
              questions.apply(request),
              question ->
                  needsProof.test(question)
                      ? proven(of(key.apply(question)), handler, question, once)
                      : confirmed(key.apply(question))
                          .compose(coordinator -> handle(coordinator, handler, question)),
              refused);
        });
  }

  /**
   * Serves questions about all keys of this broker. Fails with COORDINATOR_LOAD_IN_PROGRESS while
   * any partition is being loaded. The answer may have changes in it that are not committed yet.
   *
   * @param query asked of each partition's state machine, in the order of the partitions
   */
  protected final <Q, P, A> void serveAll(
      Address<Q, A> address, BiFunction<M, Q, P> query, Function<List<P>, A> together) {
    register(address, request -> Future.succeededFuture(together.apply(all(query, request))));
  }

  /**
   * Serves requests that name partitions of the coordinator's topic instead of keys. Each of them
   * handles the request, with the guarantee of {@link #serveProven}; it fails if one of them does.
   */
  protected final <Q, P, A> void serveInPartitions(
      Address<Q, A> address,
      Function<Q, List<Integer>> partitions,
      RequestHandler<R, M, Q> handler,
      BiFunction<Q, List<P>, A> together) {
    register(
        address,
        request -> {
          List<Future<P>> answers = new ArrayList<>();
          for (Led<R, M> one : partitions.apply(request).stream().map(this::of).toList()) {
            answers.add(proven(one, handler, request, this::confirm));
          }
          return Future.all(answers)
              .map(done -> together.apply(request, answers.stream().map(Future::result).toList()));
        });
  }

  /**
   * Serves requests that each partition of this broker answers with true or false. The reply lists
   * the partitions that have answered true; a failure counts as false.
   *
   * @param needsProof whether a request gets the guarantee of {@link #serveProven}
   */
  protected final <Q> void serveInEachPartition(
      Address<Q, List<Integer>> address, Predicate<Q> needsProof, RequestHandler<R, M, Q> handler) {
    register(
        address,
        request -> {
          List<Led<R, M>> all = List.copyOf(led.values());
          Function<Led<R, M>, Future<Boolean>> ask =
              one ->
                  needsProof.test(request)
                      ? proven(one, handler, request, this::confirm)
                      : handle(one.coordinator, handler, request);
          return each(all, ask, (one, refused) -> false)
              .map(
                  answers ->
                      IntStream.range(0, all.size())
                          .filter(answers::get)
                          .mapToObj(index -> all.get(index).partition.partition())
                          .toList());
        });
  }

  /**
   * Serves transaction markers for partitions of the coordinator's topic. They fail with
   * NOT_COORDINATOR unless this broker leads the partition in the leader epoch that they name.
   */
  protected final <A> void serveMarkers(
      Address<PartitionMarker, A> address, RequestHandler<R, M, PartitionMarker> handler) {
    register(address, marker -> handle(of(marker).coordinator, handler, marker));
  }

  /**
   * The partition that has the records of this key.
   *
   * @throws ApiException NOT_COORDINATOR when another broker leads it
   */
  protected final TopicIdPartition partitionOf(String key) {
    return of(key).partition;
  }

  /** Serves requests that need no state machine, until the verticle stops. */
  protected final <Q, A> void register(Address<Q, A> address, Function<Q, Future<A>> handler) {
    registrations.add(handlers.serve(address, handler));
  }

  // ---- start and stop

  @Override
  public Future<?> start() {
    serveRequests();
    registrations.add(handlers.listen(ImageAddresses.BROKER_LEASE, leadership::onLease));
    registrations.add(handlers.listen(PlatformAddresses.CLOCK_MOVED, this::onClockMoved));
    registrations.add(handlers.listen(RuntimeAddresses.MEMORY_USED, this::onMemoryUsed));
    return Future.all(registrations).compose(done -> followMetadata());
  }

  /** Completes when the last appends have ended, or after {@link #MAX_APPEND_WAIT_MS}. */
  @Override
  public Future<?> stop() {
    led.values().forEach(one -> one.coordinator.close(ErrorCode.NOT_COORDINATOR));
    Future<?> appended =
        Contexts.waitFor(
            Future.join(led.values().stream().map(one -> one.coordinator.lastAppend()).toList()),
            MAX_APPEND_WAIT_MS);
    led.clear();
    return super.stop().eventually(() -> appended);
  }

  private void announceMemory(long bytes) {
    bus.announce(RuntimeAddresses.MEMORY_USED, new MemoryUsed(settings.topic(), bytes));
  }

  /** The oldest parts, whichever partitions have them. */
  private void dropSpare(long bytes) {
    List<Led<R, M>> all = List.copyOf(led.values());
    long untilMs =
        Spare.dropUntil(
            all.stream().flatMap(one -> one.coordinator.spare().stream()).toList(), bytes);
    all.forEach(one -> one.coordinator.tell((machine, step) -> machine.dropSpare(step, untilMs)));
  }

  private void onMemoryUsed(MemoryUsed used) {
    if (!used.topic().equals(settings.topic())) {
      memory.onOtherKind(used.topic(), used.bytes(), clock.nowMs());
    }
  }

  private void onClockMoved(MovableClock.Moved moved) {
    for (Led<R, M> one : led.values()) {
      one.coordinator.tell((machine, step) -> machine.onTimeSkipped(step, moved.byMs()));
    }
  }

  // ---- leadership

  @Override
  protected final void onChange(ImageChange change) {
    onImage(change.image());
    for (Led<R, M> one : led.values()) {
      one.coordinator.tell((machine, step) -> machine.onMetadataChanged(step, change));
    }
  }

  @Override
  protected final void onImage(ClusterImage image) {
    Optional<TopicImage> topic = image.topic(settings.topic());
    numPartitions = topic.map(known -> known.partitions().size()).orElse(0);
    for (Led<R, M> one : List.copyOf(led.values())) {
      if (topic.isEmpty() || !stillLed(topic.get(), one)) {
        LOG.info("Coordinator of {} resigns", one.partition);
        led.remove(one.partition.partition());
        one.coordinator.close(ErrorCode.NOT_COORDINATOR);
      }
    }
    for (int index = 0; index < numPartitions; index++) {
      PartitionImage partition = topic.orElseThrow().partitions().get(index);
      if (partition.leader() == brokerId && !led.containsKey(index)) {
        begin(topic.orElseThrow().partition(index), partition.leaderEpoch());
      }
    }
  }

  private boolean stillLed(TopicImage topic, Led<R, M> one) {
    int index = one.partition.partition();
    if (!topic.id().equals(one.partition.topicId()) || index >= topic.partitions().size()) {
      return false;
    }
    PartitionImage partition = topic.partitions().get(index);
    return partition.leader() == brokerId && partition.leaderEpoch() == one.leaderEpoch;
  }

  private void begin(TopicIdPartition partition, int leaderEpoch) {
    Backoff pauses = Backoff.withoutJitter(FIRST_RELOAD_PAUSE_MS, MAX_RELOAD_PAUSE_MS);
    newCoordinator(partition, leaderEpoch, pauses).load();
  }

  private PartitionCoordinatorShell<R, M> newCoordinator(
      TopicIdPartition partition, int leaderEpoch, Backoff pauses) {
    long beganMs = clock.nowMs();
    PartitionCoordinatorShell<R, M> coordinator =
        new PartitionCoordinatorShell<>(
            vertx,
            bus,
            brokerId,
            clock,
            new CoordinatorLogShell<>(bus, shards, partition, leaderEpoch, settings, codec),
            () ->
                new CoordinatorCore<>(
                    newStateMachine(partition, leaderEpoch), settings.commitTimeoutMs(), memory),
            lastAppend -> {
              LOG.warn("Coordinator of {} may differ from its log and loads it again", partition);
              if (clock.nowMs() - beganMs > FAULTLESS_MS) {
                pauses.reset();
              }
              loadAgain(newCoordinator(partition, leaderEpoch, pauses), lastAppend, pauses);
            });
    led.put(partition.partition(), new Led<>(partition, leaderEpoch, coordinator));
    return coordinator;
  }

  /**
   * Loads the log after the last append to it has ended; a load before that could miss its records.
   * The pause leaves time for other work on this event loop if each load ends with the same bug.
   */
  private void loadAgain(
      PartitionCoordinatorShell<R, M> coordinator, Future<?> lastAppend, Backoff pauses) {
    lastAppend.onComplete(ended -> vertx.setTimer(pauses.nextMs(), id -> coordinator.load()));
  }

  /**
   * @throws ApiException NOT_COORDINATOR when another broker leads the key's partition
   */
  private Led<R, M> of(String key) {
    Led<R, M> one =
        numPartitions == 0 ? null : led.get(CoordinatorPartitions.of(key, numPartitions));
    if (one == null) {
      throw new ApiException(
          ErrorCode.NOT_COORDINATOR,
          "broker "
              + brokerId
              + " doesn't lead the partition of "
              + settings.topic()
              + " for "
              + key);
    }
    return one;
  }

  private Led<R, M> of(int partition) {
    Led<R, M> one = led.get(partition);
    if (one == null) {
      throw new ApiException(
          ErrorCode.NOT_COORDINATOR,
          "broker %s doesn't lead %s-%s".formatted(brokerId, settings.topic(), partition));
    }
    return one;
  }

  private Led<R, M> of(PartitionMarker marker) {
    Led<R, M> one = led.get(marker.partition().partition());
    if (one == null
        || !one.partition.equals(marker.partition())
        || (marker.leaderEpoch() >= 0 && marker.leaderEpoch() != one.leaderEpoch)) {
      throw new ApiException(
          ErrorCode.NOT_COORDINATOR,
          "broker %s doesn't lead %s in leader epoch %s"
              .formatted(brokerId, marker.partition(), marker.leaderEpoch()));
    }
    return one;
  }

  private PartitionCoordinatorShell<R, M> unconfirmed(String key) {
    Led<R, M> one = of(key);
    if (leadership.isLeaseOver()) {
      leadership.confirmInBackground(one.claim(), () -> onSuperseded(one));
    }
    return one.coordinator;
  }

  /**
   * Fails with NOT_COORDINATOR when there may be another coordinator: the client then looks for it.
   */
  private Future<PartitionCoordinatorShell<R, M>> confirmed(String key) {
    Led<R, M> one = of(key);
    return leadership.isLeaseOver()
        ? confirm(one).map(one.coordinator)
        : Future.succeededFuture(one.coordinator);
  }

  private Future<Void> confirm(Led<R, M> one) {
    return leadership.confirm(one.claim(), () -> onSuperseded(one));
  }

  private void onSuperseded(Led<R, M> one) {
    if (!one.coordinator.closed()) {
      LOG.info("Coordinator of {} resigns: another broker leads the partition", one.partition);
      one.coordinator.close(ErrorCode.NOT_COORDINATOR); // Until an image with the new leader comes.
    }
  }

  // ---- requests

  private <Q, A> Future<A> handle(
      PartitionCoordinatorShell<R, M> coordinator, RequestHandler<R, M, Q> handler, Q request) {
    return coordinator.request((machine, step, id) -> handler.on(machine, step, id, request));
  }

  private <Q, A> Future<A> proven(
      Led<R, M> one,
      RequestHandler<R, M, Q> handler,
      Q request,
      Function<Led<R, M>, Future<Void>> confirm) {
    if (leadership.isLeaseOver()) {
      return confirm.apply(one).compose(done -> handle(one.coordinator, handler, request));
    }
    BooleanSupplier proven = one.coordinator.laterCommit();
    return this.<Q, A>handle(one.coordinator, handler, request)
        .compose(
            answer ->
                proven.getAsBoolean()
                    ? Future.succeededFuture(answer)
                    : confirm.apply(one).map(answer));
  }

  private static <P, A> Future<List<A>> each(
      List<P> questions, Function<P, Future<A>> answer, BiFunction<P, ApiException, A> refused) {
    List<Future<A>> answers = new ArrayList<>(questions.size());
    for (P question : questions) {
      answers.add(
          Future.succeededFuture()
              .compose(begun -> answer.apply(question))
              .recover(
                  cause ->
                      cause instanceof ApiException refusal
                          ? Future.succeededFuture(refused.apply(question, refusal))
                          : Future.failedFuture(cause)));
    }
    return Future.join(answers).map(done -> answers.stream().map(Future::result).toList());
  }

  private <Q, P> List<P> all(BiFunction<M, Q, P> query, Q request) {
    if (led.values().stream().anyMatch(one -> one.coordinator.loading())) {
      throw new ApiException(
          ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, "not all partitions have been loaded");
    }
    return led.values().stream()
        .filter(one -> !one.coordinator.closed())
        .map(one -> one.coordinator.query(machine -> query.apply(machine, request)))
        .toList();
  }
}
