package io.gofka.coordinator.schema;

import io.gofka.common.ApiException;
import io.gofka.common.Backoff;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HeapShare;
import io.gofka.common.Loggers;
import io.gofka.coordinator.schema.LoadedTopic.Progress;
import io.gofka.coordinator.schema.SchemaAddresses.Entry;
import io.gofka.coordinator.schema.SchemaAddresses.Excerpt;
import io.gofka.coordinator.schema.SchemaAddresses.Exchange;
import io.gofka.metadata.decision.InternalTopics;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.HighestSchemaId;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.InternalTopicShell;
import io.gofka.platform.bus.BrokerBus;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.bus.BusVerticle;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.config.TopicConfig;
import io.gofka.platform.config.TopicConfigs;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Carries out the calls of this broker's registry, one at a time. A call is decided after the topic
 * has been read to its end by a request that was sent after the call's arrival; calls that wait
 * together share that request. Reading records and deciding happen on a worker thread.
 */
public final class RegistryVerticle extends BusVerticle {
  private static final Logger LOG = Loggers.of(RegistryVerticle.class);

  static final int MAX_EXCHANGE_MS = 5_000;

  /** How long a call is tried again, for example while the topic gets another leader. */
  private static final int MAX_CALL_MS = 15_000;

  private static final int MAX_WAITING_CALLS = 2_000;
  private static final int FIRST_PAUSE_MS = 2;
  private static final int MAX_PAUSE_MS = 200;

  private final BrokerBus brokers;
  private final int brokerId;
  private final Clock clock;
  private final BrokerConfig config;
  private final EffectiveConfigs configs;
  private final LongSupplier changeIds;
  private final HighestIdShell highestId;
  private final KnownIds known = new KnownIds();
  private final Deque<Call<?>> calls = new ArrayDeque<>();
  private volatile Optional<LoadedTopic> loaded = Optional.empty();
  private volatile Runnable afterTakeOver = () -> {};
  private long numRequests;
  private Optional<Future<Void>> loadForIds = Optional.empty();

  /** Tried once for each promoted topic; if that fails, the next change takes it over. */
  private UUID takenOver = LoadedTopic.NO_TOPIC;

  /** The number of the latest request that has read the topic to its end. */
  private long lastComplete;

  /** Why the latest step has failed, if it has. */
  private Optional<String> trouble = Optional.empty();

  private final class Call<T> {
    final Function<LoadedTopic, Decision<T>> rule;
    final Promise<T> answer;
    final Backoff pauses = Backoff.withoutJitter(FIRST_PAUSE_MS, MAX_PAUSE_MS);
    final long arrivedAfter = numRequests;
    long deadlineMs = clock.nowMs() + MAX_CALL_MS;
    long furthestOffset;
    int tries;
    boolean hasAskedBrokers;
    Optional<Proposal<T>> proposal = Optional.empty();

    Call(Function<LoadedTopic, Decision<T>> rule, Promise<T> answer) {
      this.rule = rule;
      this.answer = answer;
    }
  }

  /** A change that is sent until the log has it, or something else, at its offset. */
  private record Proposal<T>(LoadedTopic topic, long offset, List<Entry> entries, T answer) {}

  /**
   * @param changeIds random numbers
   */
  public RegistryVerticle(
      Bus bus, int brokerId, BrokerConfig config, Clock clock, LongSupplier changeIds) {
    super(bus);
    this.brokers = new BrokerBus(bus, brokerId);
    this.brokerId = brokerId;
    this.clock = clock;
    this.config = config;
    this.configs = new EffectiveConfigs(config, brokerId);
    this.changeIds = changeIds;
    this.highestId = new HighestIdShell(bus);
  }

  @Override
  public Future<?> start() {
    return Future.all(
        handlers.listen(ImageAddresses.METADATA_CHANGED, this::onChange),
        handlers.serve(
            SchemaAddresses.SCHEMAS_KNOWN_IDS, id -> image().map(image -> known.tell(id))));
  }

  /** Also learns the highest id of deleted topics. */
  private Future<ClusterImage> image() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .map(
            image -> {
              known.raiseTo(HighestSchemaId.ofDeletedTopics(image));
              return image;
            });
  }

  /** The ids of a topic that release 0.2.0 has written are not in the metadata yet. */
  private void recordIdsAfterUpgrade(TopicImage topic, ClusterImage image) {
    if (HighestSchemaId.in(image).id() > 0
        || topic.partitions().get(0).leader() != brokerId
        || !InternalTopics.hasOwnSchemasTopic(image)) {
      return;
    }
    if (loadForIds.map(Future::failed).orElse(true)) {
      Promise<Void> load = Promise.promise();
      loadForIds = Optional.of(load.future());
      submit(read -> Decision.unchanged(null), load);
    }
    highestId.catchUp(image, known.highest());
  }

  private void onChange(ImageChange change) {
    ClusterImage image = change.image();
    if (change.deletedTopics().stream()
        .anyMatch(deleted -> deleted.name().equals(TopicImage.SCHEMAS))) {
      LOG.warn(
          "The topic _schemas was deleted with all schemas. New ids will be above {}.",
          Math.max(known.highest(), HighestSchemaId.in(image).id()));
    }
    TopicImage topic = image.topic(TopicImage.SCHEMAS).orElse(null);
    if (topic != null) {
      recordIdsAfterUpgrade(topic, image);
    }
    if (topic == null || image.mirrors().topic(topic.id()).isEmpty()) {
      return;
    }
    // The ids of a topic that was here before mean other schemas at the source.
    loaded = loaded.filter(old -> old.topicId().equals(topic.id()));
    if (!image.mirrors().isReadOnly(topic.id())
        && topic.partitions().get(0).leader() == brokerId
        && !topic.id().equals(takenOver)) {
      takenOver = topic.id();
      Promise<Void> done = Promise.promise();
      done.future().onFailure(cause -> LOG.warn("The promoted _schemas: {}", cause.getMessage()));
      submit(promoted -> new Changes(promoted).maybeTakeOver(), done);
    }
  }

  @Override
  public Future<?> stop() {
    calls.forEach(call -> call.answer.tryFail(unavailable("the broker stops")));
    return super.stop();
  }

  /** For any thread. */
  void afterTakeOver(Runnable action) {
    afterTakeOver = action;
  }

  /** For any thread. */
  Optional<Schema> loadedSchema(int id) {
    return loaded.flatMap(topic -> topic.subjects().schema(id));
  }

  /** For any thread. */
  <T> void submit(Function<LoadedTopic, Decision<T>> rule, Promise<T> answer) {
    context.runOnContext(
        now -> {
          if (calls.size() >= MAX_WAITING_CALLS) {
            answer.fail(unavailable(MAX_WAITING_CALLS + " calls are waiting"));
            return;
          }
          calls.add(new Call<>(rule, answer));
          if (calls.size() == 1) {
            proceed();
          }
        });
  }

  private void proceed() {
    while (!calls.isEmpty() && isOver(calls.peek())) {
      calls.remove();
    }
    Call<?> call = calls.peek();
    if (call != null) {
      image()
          .compose(image -> step(call, image))
          .onComplete(
              done -> {
                trouble = Optional.empty();
                context.runOnContext(next -> proceed());
              },
              cause -> onFailure(call, cause));
    }
  }

  private boolean isOver(Call<?> call) {
    if (clock.nowMs() >= call.deadlineMs && (trouble.isPresent() || call.tries > 0)) {
      String why = trouble.orElse("other changes keep overtaking this one");
      call.answer.tryFail(call.tries == 0 ? unavailable(why) : unknownOutcome(why));
    }
    return call.answer.future().isComplete();
  }

  private void onFailure(Call<?> call, Throwable cause) {
    if (cause instanceof RegistryException) {
      call.answer.tryFail(cause);

    } else if (cause instanceof ApiException refused) {
      trouble = Optional.of(refused.getMessage());
      // A load skips what compaction has removed, so it can't be continued later.
      boolean diverged = refused.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE;
      loaded = loaded.filter(topic -> topic.isLoaded() && !diverged);
      vertx.setTimer(call.pauses.nextMs(), timer -> proceed());
      return;
    } else {
      LOG.error("A call of the schema registry failed because of a bug", cause);
      call.answer.tryFail(new RegistryException(RegistryException.STORE_FAILED, cause.toString()));
    }
    context.runOnContext(next -> proceed());
  }

  private static RegistryException unavailable(String why) {
    return Queries.refusal(
        RegistryException.UNREACHABLE,
        "The topic _schemas is not available: %s. Try again later.",
        why);
  }

  private static RegistryException unknownOutcome(String why) {
    return Queries.refusal(
        RegistryException.TIMED_OUT,
        "It is unknown whether the change was written to _schemas: %s. Check that before you try again.",
        why);
  }

  private <T> Future<?> step(Call<T> call, ClusterImage image) {
    UUID topicId = image.topic(TopicImage.SCHEMAS).map(TopicImage::id).orElse(LoadedTopic.NO_TOPIC);
    Optional<MirroredTopicImage> mirrored = image.mirrors().topic(topicId);
    if (loaded.filter(topic -> topic.topicId().equals(topicId)).isEmpty()) {
      long maxBytes = HeapShare.SCHEMAS.of(HeapShare.HEAP_BYTES);
      loaded = Optional.of(new LoadedTopic(topicId, known, maxBytes, LOG::warn));
      if (mirrored.isPresent()
          || (!topicId.equals(LoadedTopic.NO_TOPIC) && !InternalTopics.hasOwnSchemasTopic(image))) {
        loaded.get().onCreatedByOthers();
      }
      lastComplete = 0;
    }
    LoadedTopic topic = loaded.orElseThrow();
    mirrored.ifPresent(topic::onMirrored);
    if (call.tries > 0 && call.proposal.orElseThrow().topic != topic) {
      // The change may be in the log. Decided again, "the latest version" would be another one.
      throw unknownOutcome("the topic was compacted or replaced meanwhile");
    }
    if (call.proposal
        .filter(sent -> sent.topic == topic && sent.offset == topic.offset())
        .isPresent()) {
      return propose(call, call.proposal.get(), image);
    }
    if (lastComplete <= call.arrivedAfter) {
      return topicId.equals(LoadedTopic.NO_TOPIC)
          ? confirmAbsence(image)
          : exchange(call, topic, topic.exchange(List.of(), 0), image);
    }
    if (topic.isWrittenByOthers()) {
      // The log may end in a gap, because the change with the highest id was damaged and given up.
      known.raiseTo(HighestSchemaId.in(image).id());
    }
    return vertx
        .executeBlocking(() -> call.rule.apply(topic), false)
        .compose(decision -> carryOut(call, decision, topic, image));
  }

  /** Another broker may have created the topic and acknowledged a change a moment ago. */
  private Future<Void> confirmAbsence(ClusterImage image) {
    long number = ++numRequests;
    return InternalTopicShell.exists(bus, InternalTopics.schemasTopic(config, image))
        .map(
            exists -> {
              if (exists) {
                throw new ApiException(
                    ErrorCode.LEADER_NOT_AVAILABLE, "this broker's metadata is behind");
              }
              lastComplete = number;
              return null;
            });
  }

  private <T> Future<?> carryOut(
      Call<T> call, Decision<T> decision, LoadedTopic topic, ClusterImage image) {
    if (decision.records().isEmpty()) {
      call.answer.tryComplete(decision.answer());
      return Future.succeededFuture();
    }
    if (topic.topicId().equals(LoadedTopic.NO_TOPIC)) {
      lastComplete = 0;
      return InternalTopicShell.create(bus, InternalTopics.schemasTopic(config, image));
    }
    TopicConfig settings =
        TopicConfig.of(
            configs.broker(image), image.overrides(ConfigResource.topic(TopicImage.SCHEMAS)));
    if (settings.get(TopicConfigs.CLEANUP_POLICY).contains("delete")) {
      throw Queries.refusal(
          RegistryException.NOT_PERMITTED,
          "The topic _schemas would lose old schemas. Set its cleanup.policy to compact.");
    }
    boolean takesOver = topic.offset() == 0 || topic.isWrittenByOthers();
    int numPartitions = image.topic(TopicImage.SCHEMAS).orElseThrow().partitions().size();
    if (takesOver && numPartitions > 1) {
      throw Queries.refusal(
          RegistryException.NOT_PERMITTED,
          "The topic _schemas has %d partitions. Only the first is read, so an id could be given"
              + " twice. Create the topic again with one partition, and copy its records there.",
          numPartitions);
    }
    // Other brokers may have read ids in a topic that was deleted.
    int id =
        decision.records().get(0) instanceof SchemaRecord.VersionSet set ? set.version().id() : 0;
    boolean mayBeFormerId = id > 0 && id <= known.highest() && known.of(id).isEmpty();
    if (!call.hasAskedBrokers && (takesOver || mayBeFormerId)) {
      call.hasAskedBrokers = true;
      return askBrokers(id, image);
    }
    long changeId = changeIds.getAsLong();
    int newId = topic.subjects().schema(id).isPresent() ? 0 : id;
    return highestId
        .raise(image, topic.topicId(), newId)
        .compose(
            recorded ->
                vertx.executeBlocking(() -> topic.entries(decision.records(), changeId), false))
        .onSuccess(
            entries ->
                call.proposal =
                    Optional.of(new Proposal<>(topic, topic.offset(), entries, decision.answer())));
  }

  /** A broker that doesn't answer can't stop the registry. */
  private Future<?> askBrokers(int id, ClusterImage image) {
    return Future.join(
            image.brokers().values().stream()
                .filter(broker -> broker.id() != brokerId && broker.isActive())
                .map(
                    broker ->
                        brokers
                            .request(broker.id(), SchemaAddresses.SCHEMAS_KNOWN_IDS, id)
                            .onSuccess(known::learn))
                .toList())
        .otherwiseEmpty();
  }

  private <T> Future<?> propose(Call<T> call, Proposal<T> proposal, ClusterImage image) {
    LoadedTopic topic = proposal.topic;
    boolean takesOver = topic.isWrittenByOthers();
    if (call.tries == 0) {
      call.deadlineMs = clock.nowMs() + MAX_CALL_MS; // The calls before it may have taken long.
    }
    return exchange(call, topic, topic.exchange(proposal.entries, call.tries++), image)
        .map(
            read -> {
              if (topic.hasChange()) {
                call.answer.tryComplete(proposal.answer);
                if (takesOver) {
                  afterTakeOver.run();
                }
              } else if (topic.offset() == proposal.offset) {
                throw new ApiException(
                    ErrorCode.REQUEST_TIMED_OUT, "an earlier change is not committed yet");
              }
              call.pauses.reset();
              return null;
            });
  }

  private Future<?> exchange(Call<?> call, LoadedTopic topic, Exchange asked, ClusterImage image) {
    int leader = image.topic(TopicImage.SCHEMAS).orElseThrow().partitions().get(0).leader();
    if (leader == PartitionImage.NO_LEADER) {
      throw new ApiException(ErrorCode.LEADER_NOT_AVAILABLE, "it has no leader");
    }
    long number = ++numRequests;
    Promise<Excerpt> reply = Promise.promise();
    long timer =
        vertx.setTimer(
            MAX_EXCHANGE_MS,
            late ->
                reply.tryFail(
                    new ApiException(
                        ErrorCode.REQUEST_TIMED_OUT, "its leader or a replica doesn't answer")));
    brokers
        .request(leader, SchemaAddresses.SCHEMAS_EXCHANGE, asked)
        .onComplete(reply::tryComplete, reply::tryFail);
    return reply
        .future()
        .andThen(ended -> vertx.cancelTimer(timer))
        .compose(
            excerpt ->
                excerpt.batches().isReadable()
                    ? vertx.executeBlocking(() -> topic.read(excerpt), false)
                    : Future.succeededFuture(topic.read(excerpt)))
        .map(
            progress -> {
              if (progress == Progress.GAP) {
                loaded = Optional.empty();
              } else if (progress == Progress.AT_END) {
                lastComplete = number;
                if (asked.entries().isEmpty()) {
                  highestId.catchUp(image, known.highest());
                }
              } else if (topic.offset() == asked.offset()) {
                throw new ApiException(
                    ErrorCode.OFFSET_NOT_AVAILABLE, "its leader sends no records");
              } else if (!topic.isLoaded() && topic.offset() > call.furthestOffset) {
                call.furthestOffset = topic.offset();
                call.deadlineMs = clock.nowMs() + MAX_CALL_MS;
              }
              return null;
            });
  }
}
