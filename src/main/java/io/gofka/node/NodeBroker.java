package io.gofka.node;

import static io.gofka.platform.config.BrokerClusterKeys.CONTROLLED_SHUTDOWN_ENABLE;
import static io.gofka.platform.config.BrokerNetworkKeys.TELEMETRY_MAX_BYTES;

import io.gofka.backup.api.RestoreApis;
import io.gofka.balancing.BalancingVerticle;
import io.gofka.broker.api.BrokerApis;
import io.gofka.broker.telemetry.TelemetryVerticle;
import io.gofka.broker.validation.ValidationVerticle;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.Loggers;
import io.gofka.coordinator.group.GroupCoordinatorVerticle;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.schema.NodeRegistry;
import io.gofka.coordinator.schema.RegistryVerticle;
import io.gofka.coordinator.schema.SchemaWriterVerticle;
import io.gofka.coordinator.share.deadletter.DeadLetterVerticle;
import io.gofka.coordinator.share.partition.SharePartitionCount;
import io.gofka.coordinator.share.partition.SharePartitionsVerticle;
import io.gofka.coordinator.share.session.ShareSessionVerticle;
import io.gofka.coordinator.share.state.ShareCoordinatorVerticle;
import io.gofka.coordinator.share.state.ShareStateRouterVerticle;
import io.gofka.coordinator.transaction.OrphanVerticle;
import io.gofka.coordinator.transaction.TransactionCoordinatorVerticle;
import io.gofka.coordinator.transaction.TransactionRouterVerticle;
import io.gofka.coordinator.transaction.TransactionSettings;
import io.gofka.log.aside.SetAsideVerticle;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirs;
import io.gofka.log.message.LogShards;
import io.gofka.log.replica.FailedReplicasVerticle;
import io.gofka.log.replica.IsrVerticle;
import io.gofka.log.replica.LeadershipVerticle;
import io.gofka.log.shard.LogShardVerticle;
import io.gofka.log.shard.cleaning.LogCleanerVerticle;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.tier.LazyBucket;
import io.gofka.log.tier.TierVerticle;
import io.gofka.log.tier.read.RemoteReadsVerticle;
import io.gofka.log.tier.restore.RestoreVerticle;
import io.gofka.log.tier.verify.VerifyVerticle;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.BrokerSecurity;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.TopicImage;
import io.gofka.metadata.node.BrokerLifecycleVerticle;
import io.gofka.metadata.node.InternalTopicGrowthVerticle;
import io.gofka.metadata.node.InternalTopicShell;
import io.gofka.metadata.node.ProducerIdVerticle;
import io.gofka.mirror.MirrorsVerticle;
import io.gofka.mirror.api.MirrorApis;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.listener.NodeListeners;
import io.gofka.node.metrics.InitialSync;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.schema.Registry;
import io.gofka.schema.language.Languages;
import io.gofka.tools.clusterfile.ClusterFile;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** The broker of a node: its registration, log shards, coordinators and listeners. */
final class NodeBroker {
  private static final Logger LOG = Loggers.of(NodeBroker.class);

  /** A broker that is the only node needs no epoch: no other process can register under its id. */
  private static final long NO_BROKER_EPOCH = 0;

  /**
   * From this level on, a broker notes in the metadata what its cluster file has declared, and a
   * controller accepts the note.
   */
  private static final short FIRST_GOFKA_VERSION_WITH_FILE_NOTES = 4;

  private final NodeContext node;
  private final NodeConfig config;
  private final NodeDirectories directories;
  private final NodeRegistration registration;
  private final NodeClients clients;
  private final OtherNodes others;
  private final NodeListeners listeners;
  private final NodeRollbackGuard rollbackGuard;
  private volatile Optional<BrokerLifecycleVerticle> lifecycle = Optional.empty();
  private volatile Optional<Registry> registry = Optional.empty();
  private volatile Optional<ClusterFile> clusterFile = Optional.empty();
  private volatile boolean upgrades;
  private volatile boolean servesAlone;

  NodeBroker(
      NodeContext node,
      NodeDirectories directories,
      NodeRegistration registration,
      NodeClients clients,
      OtherNodes others) {
    this.node = node;
    this.config = node.config();
    this.directories = directories;
    this.registration = registration;
    this.clients = clients;
    this.others = others;
    this.listeners = clients.configured();
    this.rollbackGuard = new NodeRollbackGuard(node, directories);
  }

  NodeRollbackGuard rollbackGuard() {
    return rollbackGuard;
  }

  /** Completes when the broker serves clients. */
  Future<Void> start() {
    return clusterFile.isEmpty() ? register() : noticeUpgrade().compose(noticed -> register());
  }

  /** Until this broker registers, the metadata has the release of its previous run. */
  private Future<?> noticeUpgrade() {
    return node.permissions()
        .catchUp()
        .compose(
            current ->
                node.bus()
                    .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage()))
        .compose(
            image -> {
              upgrades = Features.anyNodeLacks(image, FIRST_GOFKA_VERSION_WITH_FILE_NOTES);
              Integer brokerId = image.nodeIds().get(config.server().nodeId());
              return upgrades && brokerId != null
                  ? ClusterFileVerticle.noteUpgrade(node, brokerId)
                  : Future.succeededFuture();
            });
  }

  private Future<Void> register() {
    if (!config.opensNodePort()) {
      return registration
          .registerOnlyBroker(listeners.brokers(), directories.takeCleanEpoch())
          .compose(this::startAlone)
          .onSuccess(started -> servesAlone = true);
    }
    OptionalLong cleanEpoch = directories.takeCleanEpoch();
    BrokerLifecycleVerticle broker =
        registration.broker(listeners.brokers(), directories.logDirIds(), cleanEpoch);
    return node.stages()
        .control(broker)
        .recover(
            cause -> {
              if (cause instanceof ApiException) {
                // A refused broker has opened no log, so its last stop is still clean.
                directories.storeCleanEpoch(cleanEpoch);
              }
              return Future.failedFuture(registration.asStartException(cause));
            })
        .compose(
            registered -> {
              int brokerId = broker.registration().brokerId();
              maybeRegisterController(brokerId);
              lifecycle = Optional.of(broker);
              broker
                  .refused()
                  .map(registration::asStartException)
                  .onSuccess(refusal -> node.broken().tryComplete(refusal.getMessage()));
              return startParts(brokerId, broker.registration().brokerEpoch())
                  .compose(opened -> clients.watchLeaderships().map(opened))
                  .compose(opened -> broker.serve(registration.endpoints(opened), security(opened)))
                  .onSuccess(serving -> warnOfMinIsr(brokerId))
                  .compose(serving -> applyClusterFile(brokerId));
            });
  }

  private void warnOfMinIsr(int brokerId) {
    node.bus()
        .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .onSuccess(image -> MinIsrWarning.of(config.kafka(), brokerId, image).ifPresent(LOG::warn));
  }

  private Future<Void> startAlone(int brokerId) {
    if (!listeners.controllers().isEmpty()) {
      maybeRegisterController(brokerId); // Kafka's tools look for controllers among those.
    }
    return startParts(brokerId, NO_BROKER_EPOCH)
        .compose(
            opened ->
                opened.equals(listeners.brokers())
                    ? Future.succeededFuture()
                    : registration.registerOnlyBroker(opened))
        .compose(registered -> registration.keepOnlyBrokerRegistered(brokerId, clients::ofBrokers));
  }

  /** Registers the listeners that clients can use from now on. */
  private void announce(List<Listener> opened) {
    if (lifecycle.isPresent()) {
      lifecycle.get().announce(registration.endpoints(opened), security(opened));
    } else {
      registration
          .registerOnlyBroker(opened)
          .onFailure(cause -> LOG.error("The new listeners could not be registered", cause));
    }
  }

  private BrokerSecurity security(List<Listener> opened) {
    return NodeRegistration.security(opened, clients.settings());
  }

  /** Runs in the background: the start doesn't depend on it. */
  private void maybeRegisterController(int brokerId) {
    if (config.server().isController()) {
      registration
          .controller(listeners.controllers(), OptionalInt.of(brokerId))
          .onFailure(cause -> LOG.error("This controller could not be registered", cause));
    }
  }

  /** Completes with the open listeners. */
  private Future<List<Listener>> startParts(int brokerId, long brokerEpoch) {
    Bus bus = node.bus();
    Stages stages = node.stages();
    LogShards shards = node.shards();
    BrokerConfig kafka = config.kafka();
    LogDirs dirs = directories.logDirs();
    SharePartitionCount sharePartitions = new SharePartitionCount();
    Optional<RemoteConfig> remote = RemoteConfig.of(kafka);
    Optional<LazyBucket> bucket =
        remote.isEmpty()
            ? Optional.empty()
            : Optional.of(LazyBucket.of(remote.get(), System.getenv()));
    List<Supplier<Future<?>>> parts =
        List.of(
            () -> rollbackGuard.onRegistered(registration.onlyBrokerEpoch().orElse(brokerEpoch)),
            () ->
                bus.listen(
                    LogAddresses.LOG_DIRECTORIES_BROKEN,
                    all -> node.broken().tryComplete(all.why())),
            () ->
                bucket.isEmpty()
                    ? Future.succeededFuture()
                    : startTier(brokerId, brokerEpoch, bucket.get()),
            () -> stages.control(new FailedReplicasVerticle(bus, brokerId, node.incarnationId())),
            () -> startShards(brokerId, brokerEpoch, dirs, bucket),
            () -> others.followLeaders(brokerId),
            () -> stages.control(new LogCleanerVerticle(bus, shards, brokerId, kafka)),
            () -> stages.control(new IsrVerticle(bus, brokerId, node.incarnationId())),
            () -> stages.control(new LeadershipVerticle(bus, shards, brokerEpoch)),
            () -> stages.control(new ProducerIdVerticle(bus, brokerId)),
            () ->
                stages.control(
                    new GroupCoordinatorVerticle(
                        bus, brokerId, shards, GroupSettings.of(kafka), node.clock())),
            () ->
                stages.control(
                    new ShareCoordinatorVerticle(bus, brokerId, shards, kafka, node.clock())),
            () ->
                stages.control(
                    new ShareStateRouterVerticle(
                        bus,
                        brokerId,
                        node.clock(),
                        image ->
                            InternalTopicShell.create(
                                bus, TopicImage.SHARE_GROUP_STATE, kafka, image))),
            () ->
                stages.control(
                    new DeadLetterVerticle(
                        bus,
                        brokerId,
                        shards,
                        kafka,
                        node.clock(),
                        topic -> InternalTopicShell.create(bus, topic))),
            () -> stages.control(new TransactionRouterVerticle(bus, brokerId, shards)),
            () ->
                stages.control(
                    new TransactionCoordinatorVerticle(
                        bus, brokerId, shards, TransactionSettings.of(kafka), node.clock())),
            () -> stages.control(new OrphanVerticle(bus, brokerId, shards, kafka, node.clock())),
            () ->
                stages.data(
                    shards.count(),
                    at ->
                        new SharePartitionsVerticle(
                            bus, at, shards, brokerId, kafka, node.clock(), sharePartitions)),
            () -> stages.control(new InternalTopicGrowthVerticle(bus, brokerId, kafka)),
            () -> stages.page(new SetAsideVerticle(bus, dirs)),
            () -> stages.page(new BalancingVerticle(bus, brokerId, shards, kafka, others.links())),
            () ->
                stages.data(1, only -> new TelemetryVerticle(bus, kafka.get(TELEMETRY_MAX_BYTES))),
            () -> stages.data(1, only -> new ShareSessionVerticle(bus, shards, kafka)),
            () ->
                stages.data(
                    1,
                    only ->
                        new MirrorsVerticle(
                            bus,
                            brokerId,
                            shards,
                            kafka,
                            Clock.SYSTEM,
                            MirrorsVerticle.clients(
                                kafka,
                                config.mirrorReferences(),
                                config.mirrorReferences()::pem,
                                config.mirrorReferences()::checkKerberosFile,
                                others.links()))));
    Future<?> started = Future.succeededFuture();
    for (Supplier<Future<?>> part : parts) {
      started = started.compose(previous -> part.get());
    }
    return started
        .compose(next -> startRegistry(brokerId))
        .compose(this::startValidation)
        .compose(validation -> clients.listenForTools(brokerId).map(validation))
        .compose(
            validation ->
                clients.listen(
                    brokerId,
                    broker ->
                        RestoreApis.addTo(
                            MirrorApis.addTo(
                                BrokerApis.create(
                                    broker, stages.loops().dataLoops(), dirs, validation),
                                broker),
                            broker),
                    this::announce,
                    // No client creates one of the file's topics first. Other nodes need this
                    // broker to serve before it can hold replicas.
                    () ->
                        config.opensNodePort()
                            ? Future.succeededFuture()
                            : applyClusterFile(brokerId)));
  }

  /** Mistakes in the file stop the start before the node joins its cluster. */
  Future<Void> readClusterFile() {
    if (config.find(NodeKeys.CLUSTER_FILE).isEmpty()) {
      return Future.succeededFuture();
    }
    if (!config.server().isBroker()) {
      LOG.info("server.cluster_file has no effect here, because only brokers apply it");
      return Future.succeededFuture();
    }
    return node.vertx()
        .executeBlocking(() -> ClusterFileVerticle.read(config), false)
        .onSuccess(read -> clusterFile = Optional.of(read))
        .mapEmpty();
  }

  private Future<Void> applyClusterFile(int brokerId) {
    return clusterFile.isEmpty()
        ? Future.succeededFuture()
        : ClusterFileVerticle.apply(
            node, clusterFile.get(), brokerId, registry.orElseThrow(), upgrades);
  }

  private Future<NodeRegistry> startRegistry(int brokerId) {
    RegistryVerticle calls =
        new RegistryVerticle(
            node.bus(),
            brokerId,
            config.kafka(),
            node.clock(),
            () -> ThreadLocalRandom.current().nextLong());
    return node.stages()
        .control(new SchemaWriterVerticle(node.bus(), brokerId, node.shards(), node.clock()))
        .compose(next -> node.stages().page(calls))
        .map(
            started -> new NodeRegistry(calls, Languages::parse, node.clock()).withLoggedWarnings())
        .onSuccess(started -> registry = Optional.of(started));
  }

  private Future<ValidationVerticle> startValidation(NodeRegistry schemas) {
    var validation = new ValidationVerticle(node.bus(), schemas, node.clock());
    return node.stages().control(validation).map(validation);
  }

  /** Empty until the broker has started. */
  Optional<Registry> registry() {
    return registry;
  }

  /** Before the shards, which use the bucket until they have stopped. */
  private Future<Void> startTier(int brokerId, long brokerEpoch, LazyBucket bucket) {
    Bus bus = node.bus();
    Stages stages = node.stages();
    return stages
        .control(
            new TierVerticle(
                bus,
                brokerId,
                brokerEpoch,
                node.shards(),
                bucket,
                node.clock(),
                new SecureRandom()))
        .compose(
            next ->
                stages.control(
                    new RemoteReadsVerticle(bus, brokerId, config.kafka(), bucket, node.clock())))
        .compose(next -> stages.control(new VerifyVerticle(bus, bucket, node.clock())))
        .compose(next -> stages.control(new RestoreVerticle(bus, bucket, node.clock())));
  }

  private Future<Void> startShards(
      int brokerId, long brokerEpoch, LogDirs dirs, Optional<LazyBucket> bucket) {
    TransferThrottles throttles = new TransferThrottles(config.kafka(), node.clock().nowMs());
    return node.stages()
        .data(
            node.shards().count(),
            shard ->
                new LogShardVerticle(
                    node.bus(),
                    shard,
                    node.shards(),
                    brokerId,
                    brokerEpoch,
                    dirs,
                    config.kafka(),
                    throttles,
                    bucket,
                    node.clock()));
  }

  /** Decides when its replicas are in sync again; empty when it is the only broker, or none. */
  Optional<InitialSync> initialSync() {
    return lifecycle.map(
        broker -> new InitialSync(broker.registration().brokerId(), node.incarnationId()));
  }

  /**
   * Controlled shutdown: other brokers take over the partitions that this one leads while it still
   * serves. Never fails; completes with the broker epoch if the controllers have let the broker
   * stop.
   */
  Future<OptionalLong> shutDown() {
    if (servesAlone) {
      return shutDownAlone();
    }
    return lifecycle
        .filter(broker -> config.kafka().get(CONTROLLED_SHUTDOWN_ENABLE))
        .map(BrokerLifecycleVerticle::shutDown)
        .orElse(Future.succeededFuture(OptionalLong.empty()))
        .onFailure(cause -> LOG.error("This broker stops without a controlled shutdown", cause))
        .otherwise(OptionalLong.empty());
  }

  /** A single node stores its clean stop only if it has transactions. */
  private Future<OptionalLong> shutDownAlone() {
    return node.bus()
        .request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage())
        .map(image -> image.topic(TopicImage.TRANSACTION_STATE).isPresent())
        .map(isUsed -> isUsed ? registration.onlyBrokerEpoch() : OptionalLong.empty())
        .otherwise(OptionalLong.empty());
  }
}
