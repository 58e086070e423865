package io.gofka.simulation;

import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.schema.NodeRegistry;
import io.gofka.coordinator.schema.RegistryVerticle;
import io.gofka.coordinator.schema.SchemaAddresses;
import io.gofka.coordinator.schema.SchemaWriterVerticle;
import io.gofka.coordinator.schema.Words;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.LogShards;
import io.gofka.log.shard.SimulatedShard;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.record.RecordBatchBuilder;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.schema.RegistryException;
import io.gofka.schema.Schema;
import io.gofka.schema.Version;
import io.gofka.support.Requests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The schema registries of all brokers among the faults of {@link ReplicationWorkload}, with late
 * and repeated calls. Clients register, import, read and delete through any broker, while {@code
 * _schemas} is compacted and somebody else writes to it now and then. Some runs delete the topic
 * instead, and then restart all brokers.
 */
final class SchemaWorkload extends ReplicationWorkload {
  private final World world;
  private final LateCalls lateCalls;
  private final Map<SimulatedBroker, Registry> registries = new HashMap<>();
  private final TreeMap<Integer, String> meanings = new TreeMap<>();

  /** Acknowledged, and not being deleted. */
  private final List<Version> kept = new ArrayList<>();

  private final List<Version> deleted = new ArrayList<>();

  /** Each registry once for each call that it hasn't answered. */
  private final List<Registry> calling = new ArrayList<>();

  /**
   * Then only the meaning of ids is checked. Nothing is imported, since an import may choose the id
   * of a lost schema.
   */
  private final boolean deletesTopic;

  private List<SimulatedBroker> askedBrokers;
  private int nextName;
  private int numChecks;
  private boolean registeredAfterHealing;

  SchemaWorkload(Cluster cluster) {
    super(cluster);
    this.world = cluster.world();
    this.lateCalls = new LateCalls(this, world.chance(0.3) ? 0 : 0.05);
    this.deletesTopic = world.chance(0.3);
    this.askedBrokers = brokers();
    watchOnly(Map.of(TopicImage.SCHEMAS, List.of()));
  }

  int numChecks() {
    return numChecks;
  }

  @Override
  void startClients() {
    createTopic();
    new DataAdmin(dataClients(), Set.of(TopicImage.SCHEMAS)).start();
    actSoon();
  }

  private void createTopic() {
    // The registry would create it with segments that are too large to be compacted.
    Map<String, String> configs = new HashMap<>(topicConfigs());
    configs.put("cleanup.policy", "compact");
    configs.put("internal.segment.bytes", "1500");
    configs.put("min.cleanable.dirty.ratio", "0");
    configs.put("delete.retention.ms", String.valueOf(world.between(0, sessionTimeoutMs())));
    dataClients().createTopic(Requests.topic(TopicImage.SCHEMAS, 1, 3, configs));
  }

  @Override
  void onLogsOpened(SimulatedBroker broker) {
    var bus = new FarBus(broker.services().bus(), broker);
    int id = idOf(broker);
    lateCalls.forward(broker, SchemaAddresses.SCHEMAS_EXCHANGE);
    lateCalls.forward(broker, SchemaAddresses.SCHEMAS_KNOWN_IDS);
    var calls =
        new RegistryVerticle(
            bus, id, BrokerConfig.DEFAULTS, broker, world.random().split()::nextLong);
    broker.services().loop().start(new SchemaWriterVerticle(bus, id, new LogShards(1), broker));
    broker.services().loop().start(calls);
    registries.put(broker, new NodeRegistry(calls, Words::parse, broker));
  }

  private void actSoon() {
    world.after(
        world.about(sessionTimeoutMs() * World.MILLIS / 3),
        () -> {
          if (!dataClients().isStopped() || !registeredAfterHealing) {
            for (long left = world.between(1, 3); left > 0; left--) {
              topic(TopicImage.SCHEMAS)
                  .ifPresentOrElse(topic -> act(topic.partition(0)), this::createTopic);
            }
            actSoon();
          }
        });
  }

  private void deleteTopic(SimulatedBroker broker) {
    broker
        .services()
        .ask(Commands.DELETE_TOPICS, Requests.delete(TopicImage.SCHEMAS), patienceMs())
        .onSuccess(
            done ->
                world.after(
                    0,
                    () -> {
                      if (!isHealed() && world.chance(0.7)) {
                        brokers().forEach(this::crash);
                      }
                    }));
  }

  private void act(TopicIdPartition partition) {
    if (deletesTopic) {
      register();
      if (!isHealed() && world.chance(0.05)) {
        anyOf(brokers())
            .filter(broker -> replicas(broker).isPresent())
            .ifPresent(this::deleteTopic);
      }
      return;
    }
    switch ((int) world.between(0, 9)) {
      case 0, 1, 2 -> register();
      case 3 -> importWithId((int) world.between(1, meanings.size() + 3L));
      case 4, 5 -> delete();
      case 6, 7 -> anyOf(deleted).ifPresent(this::expectDeleted);
      case 8 -> anyOf(kept).ifPresent(this::expectKept);
      default -> compact(partition);
    }
    if (!isHealed() && world.chance(0.02)) {
      anyOf(brokers()).flatMap(this::replicas).ifPresent(here -> produce(here.shard(), partition));
    }
  }

  /**
   * Tombstones expire within moments here, but a leader must keep them for as long as a load takes.
   */
  private void compact(TopicIdPartition partition) {
    boolean mayLoad =
        brokers().stream()
            .anyMatch(broker -> broker.isUp() && calling.contains(registries.get(broker)));
    for (SimulatedBroker broker : brokers()) {
      replicas(broker)
          .map(SimulatedReplicas::shard)
          .filter(shard -> !mayLoad || shard.leadsInEpoch(partition) < 0)
          .ifPresent(shard -> shard.clean(partition));
    }
  }

  private void produce(SimulatedShard shard, TopicIdPartition partition) {
    byte[] key = "{\"keytype\":\"NOOP\",\"magic\":0}".getBytes(StandardCharsets.UTF_8);
    ByteBuf built =
        new RecordBatchBuilder(UnpooledByteBufAllocator.DEFAULT)
            .add(0, Optional.of(Unpooled.wrappedBuffer(key)), Optional.empty())
            .build();
    var append = new AppendRecords.PartitionAppend(partition, Unpooled.copiedBuffer(built));
    built.release();
    shard.append(
        new AppendRecords(List.of(append), AppendRecords.Origin.CLIENT, (short) 1, 1_000),
        results -> {});
  }

  private void register() {
    String subject = "s" + nextName++;
    Schema schema = Words.schema(world.chance(0.3) ? "shared" + world.between(1, 3) : subject);
    boolean healed = isHealed();
    call(
        registry ->
            registry.register(subject, schema, false, OptionalInt.empty(), OptionalInt.empty()),
        version -> {
          registeredAfterHealing |= healed;
          onRegistered(version, schema);
        },
        refusal ->
            call(
                registry -> registry.setMode(Optional.empty(), Mode.READWRITE, true),
                done -> {},
                this::unexpected));
  }

  private void importWithId(int wanted) {
    String subject = "s" + nextName++;
    OptionalInt id = OptionalInt.of(wanted);
    call(
        registry ->
            registry
                .setMode(Optional.of(subject), Mode.IMPORT, false)
                .compose(
                    set ->
                        registry.register(
                            subject, Words.schema(subject), false, id, OptionalInt.empty())),
        version -> onRegistered(version, Words.schema(subject)),
        this::expectNotPermitted);
  }

  private void onRegistered(Version version, Schema schema) {
    expectMeaning(version.id(), schema);
    if (!deletesTopic) {
      kept.add(version);
      expectKept(version);
    }
  }

  private void delete() {
    anyOf(kept)
        .ifPresent(
            version -> {
              kept.remove(version);
              call(
                  registry ->
                      registry
                          .deleteSubject(version.subject(), false)
                          .compose(soft -> registry.deleteSubject(version.subject(), true)),
                  versions -> {
                    deleted.add(version);
                    expectDeleted(version);
                  },
                  this::expectNotPermitted);
            });
  }

  // ---- what must hold

  private void expectMeaning(int id, Schema schema) {
    numChecks++;
    String first = meanings.computeIfAbsent(id, any -> schema.text());
    if (!first.equals(schema.text())) {
      throw new Violation(
          "an id never means two schemas", id + " is " + first + " and " + schema.text());
    }
  }

  private void expectKept(Version version) {
    Consumer<RegistryException> missing =
        refusal -> {
          if (kept.contains(version)) {
            throw new Violation(
                "every broker has an acknowledged version", version + ": " + refusal);
          }
        };
    call(
        registry -> registry.version(version.subject(), version.version(), false),
        found -> expectMeaning(version.id(), found.schema()),
        missing);
    call(
        registry -> registry.schema(version.id()),
        found -> expectMeaning(version.id(), found),
        missing);
  }

  private void expectDeleted(Version version) {
    call(
        registry -> registry.versions(version.subject(), true),
        found -> {
          throw new Violation(
              "no broker has a version whose deletion is acknowledged", version.toString());
        },
        refusal -> numChecks++);
  }

  private void expectNotPermitted(RegistryException refusal) {
    if (refusal.code() != RegistryException.NOT_PERMITTED) {
      unexpected(refusal);
    }
  }

  private void unexpected(Throwable cause) {
    throw new Violation("a call fails only for a reason", cause.toString(), cause);
  }

  /** Asks any broker that is up. A temporary failure says nothing. */
  private <T> void call(
      Function<Registry, Future<T>> call,
      Consumer<T> answered,
      Consumer<RegistryException> refused) {
    anyOf(askedBrokers)
        .filter(broker -> replicas(broker).isPresent())
        .ifPresent(
            broker -> {
              Registry registry = registries.get(broker);
              calling.add(registry);
              call.apply(registry)
                  .andThen(ended -> calling.remove(registry))
                  .onComplete(
                      answer -> world.after(0, () -> answered.accept(answer)),
                      cause -> world.after(0, () -> onFailure(cause, refused)));
            });
  }

  private void onFailure(Throwable cause, Consumer<RegistryException> refused) {
    if (!(cause instanceof RegistryException refusal)
        || refusal.code() == RegistryException.STORE_FAILED) {
      unexpected(cause);
    } else if (!refusal.isTemporary()) {
      refused.accept(refusal);
    }
  }

  private <T> Optional<T> anyOf(List<T> all) {
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(all.get((int) world.between(0, all.size() - 1)));
  }

  /**
   * Replicas compact at different times, so their batches differ; see {@link CompactionWorkload}.
   */
  @Override
  void checkLogs(SimulatedBroker broker, SimulatedShard shard) {}

  @Override
  public Optional<String> missing() {
    return registeredAfterHealing ? super.missing() : Optional.of("no schema can be registered");
  }

  /** When nothing is missing: all that was acknowledged is read once more. */
  @Override
  void requireEqualLogs() {
    kept.forEach(this::expectKept);
    deleted.forEach(this::expectDeleted);
    passSessions(1);
    if (!deletesTopic) {
      compactBehindIdleRegistries();
      importDeletedIdsAfterARestart();
    }
  }

  /** Only one broker is called, so the other registries miss tombstones that expire. */
  private void compactBehindIdleRegistries() {
    askedBrokers = brokers().subList(0, 1);
    for (int round = 0; round < 10; round++) {
      delete();
      register();
      passSessions(0.2);
      compact(topic(TopicImage.SCHEMAS).orElseThrow().partition(0));
      passSessions(0.2);
    }
    askedBrokers = brokers();
    deleted.forEach(this::expectDeleted);
    passSessions(1);
  }

  /** After the restart, only the compacted topic knows these ids. */
  private void importDeletedIdsAfterARestart() {
    brokers().forEach(this::crash);
    brokers().forEach(SimulatedBroker::start);
    passSessions(4);
    deleted.stream().limit(5).forEach(version -> importWithId(version.id()));
    passSessions(1);
  }
}
