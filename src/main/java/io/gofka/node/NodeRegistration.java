package io.gofka.node;

import static io.gofka.platform.config.BrokerClusterKeys.BROKER_RACK;
import static io.gofka.platform.config.BrokerLogKeys.CORDONED_LOG_DIRS;
import static io.gofka.platform.config.BrokerNetworkKeys.ADVERTISED_LISTENERS;

import io.gofka.common.ApiException;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterController;
import io.gofka.metadata.controller.OldNodesShell;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.BrokerSecurity;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.node.BrokerLifecycle;
import io.gofka.metadata.node.BrokerLifecycleVerticle;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.raft.RaftReport;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeKeys;
import io.gofka.platform.bucket.BucketAddress;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.CordonedDirs;
import io.gofka.platform.config.Listener;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.protocol.message.CreatePartitionsRequest;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Registers this node with the active controller. Waits as long as there is none: a node must also
 * start while its cluster has temporarily lost the majority of its controllers.
 */
final class NodeRegistration {
  private static final Logger LOG = Loggers.of(NodeRegistration.class);

  /** After refusals for this time, registration fails: another broker has the same name or id. */
  private static final long REGISTRATION_TIMEOUT_MS = 60_000;

  /** Well below the time that the process has for the whole stop. */
  private static final long SHUTDOWN_TIMEOUT_MS = 10_000;

  private final Bus bus;
  private final NodeConfig config;
  private final UUID incarnationId;
  private boolean registering;
  private ClusterImage image = ClusterImage.EMPTY;
  private volatile OptionalLong onlyBrokerEpoch = OptionalLong.empty();

  /** Whether this process has been a voter. */
  private volatile boolean hasVoted;

  /** Null before the first registration, and while the controller registers again. */
  private final AtomicReference<RegisteredController> registeredController =
      new AtomicReference<>();

  private record RegisteredController(int id, RegisterController command) {}

  NodeRegistration(Bus bus, NodeConfig config, UUID incarnationId) {
    this.bus = bus;
    this.config = config;
    this.incarnationId = incarnationId;
  }

  /**
   * Fails while nodes of a release before 0.5.0 run in the cluster. Comes before any registration,
   * so that the operator can start this node with its former release again.
   */
  Future<Void> requireNoOldNodes() {
    return currentImage()
        .compose(
            known ->
                Features.hasRequiredLevel(known)
                    ? Future.succeededFuture(known)
                    // An empty command is answered when this node's image is up to date.
                    : ask(Commands.CREATE_PARTITIONS, new CreatePartitionsRequest())
                        .compose(answered -> currentImage()))
        .compose(current -> OldNodesShell.running(bus, current))
        .compose(
            old ->
                old.isEmpty()
                    ? Future.succeededFuture()
                    : Future.failedFuture(
                        new StartException(
                            "Node %s can't join: the nodes %s run a release before 0.5.0. %s"
                                .formatted(
                                    config.server().nodeId(),
                                    String.join(", ", old),
                                    Features.UPGRADE_REMEDY))));
  }

  private Future<ClusterImage> currentImage() {
    return bus.request(ImageAddresses.METADATA_IMAGE, new ImageAddresses.CurrentImage());
  }

  /**
   * Registers the broker of a single-node cluster, which sends no heartbeats: its controller is in
   * the same process. Completes with the numeric id of this node.
   *
   * @param cleanEpoch epoch of its previous registration, if that ended with a clean shutdown
   */
  Future<Integer> registerOnlyBroker(List<Listener> listeners, OptionalLong cleanEpoch) {
    RegisterBroker start = onlyBroker(listeners);
    return registerOnlyBroker(cleanEpoch.isEmpty() ? start : start.after(cleanEpoch.getAsLong()));
  }

  /** Of that broker's latest registration. */
  OptionalLong onlyBrokerEpoch() {
    return onlyBrokerEpoch;
  }

  /** Registers that broker again while it runs. */
  Future<Integer> registerOnlyBroker(List<Listener> listeners) {
    return registerOnlyBroker(onlyBroker(listeners).whileRunning());
  }

  private Future<Integer> registerOnlyBroker(RegisterBroker command) {
    return ask(Commands.REGISTER_BROKER, command)
        .map(
            registered -> {
              onlyBrokerEpoch = OptionalLong.of(registered.brokerEpoch());
              return registered.brokerId();
            });
  }

  private RegisterBroker onlyBroker(List<Listener> listeners) {
    return new RegisterBroker(
        config.server().nodeId(),
        config.server().id(),
        Optional.empty(),
        endpoints(listeners),
        Optional.empty(),
        rack(),
        List.of(),
        OptionalLong.empty(),
        brokerFeatures());
  }

  /**
   * Registers that broker again whenever it has been unregistered: no other broker could serve its
   * partitions.
   *
   * @param listeners returns those that are open at that time
   */
  Future<Void> keepOnlyBrokerRegistered(int brokerId, Supplier<List<Listener>> listeners) {
    return bus.listen(
        ImageAddresses.METADATA_CHANGED,
        change -> {
          image = change.image();
          maybeRegisterAgain(brokerId, listeners);
        });
  }

  private void maybeRegisterAgain(int brokerId, Supplier<List<Listener>> listeners) {
    // The epoch is the offset of the registration; an image before it says nothing about it.
    if (registering
        || image.brokers().containsKey(brokerId)
        || image.metadataOffset() < onlyBrokerEpoch.orElse(Long.MIN_VALUE)) {
      return;
    }
    registering = true;
    LOG.warn(
        "Broker {} was unregistered; it registers again, because it is the only broker", brokerId);
    registerOnlyBroker(listeners.get())
        .onComplete(registered -> registering = false)
        .onFailure(cause -> LOG.error("Broker {} can't register again", brokerId, cause))
        .onSuccess(registered -> maybeRegisterAgain(brokerId, listeners));
  }

  /**
   * The verticle that registers a broker of a cluster with several nodes and sends its heartbeats.
   *
   * @param logDirs ids of its log directories
   * @param cleanEpoch epoch of its previous registration, if that ended with a controlled shutdown
   */
  BrokerLifecycleVerticle broker(
      List<Listener> listeners, List<UUID> logDirs, OptionalLong cleanEpoch) {
    RegisterBroker command =
        new RegisterBroker(
            config.server().nodeId(),
            config.server().id(),
            Optional.of(incarnationId),
            endpoints(listeners),
            Optional.of(config.server().hostPort()),
            rack(),
            logDirs,
            cleanEpoch,
            BrokerFacts.withSecurity(brokerFeatures(), security(listeners, config.kafka())));
    return new BrokerLifecycleVerticle(
        bus,
        command,
        new BrokerLifecycle.Settings(
            config.get(NodeKeys.HEARTBEAT_INTERVAL),
            config.get(NodeKeys.KRAFT_TIMEOUT),
            REGISTRATION_TIMEOUT_MS,
            SHUTDOWN_TIMEOUT_MS));
  }

  /** Registers the controller; completes with the numeric id of this node. */
  Future<Integer> controller(List<Listener> listeners, OptionalInt numericId) {
    RegisterController command =
        new RegisterController(
            config.server().nodeId(),
            numericId,
            incarnationId,
            endpoints(listeners),
            Optional.of(config.server().hostPort()).filter(address -> config.opensNodePort()),
            new TreeMap<>(BrokerFacts.withMinIsr(Features.supported(), config.kafka())));
    return registerController(command);
  }

  private Future<Integer> registerController(RegisterController command) {
    return ask(Commands.REGISTER_CONTROLLER, command)
        .onSuccess(
            id -> {
              registeredController.set(new RegisteredController(id, command));
              maybeRegisterControllerAgain(); // The removal can overtake the reply.
            });
  }

  /**
   * Registers the controller again whenever it has been unregistered, as Kafka does: features may
   * only be raised to levels that all running controllers support. A controller that is being
   * removed stays unregistered.
   */
  Future<Void> keepControllerRegistered() {
    return bus.listen(ImageAddresses.METADATA_CHANGED, change -> maybeRegisterControllerAgain());
  }

  private void maybeRegisterControllerAgain() {
    RegisteredController last = registeredController.get();
    if (last == null) {
      return;
    }
    // An announced image can be older than the registration; the current image can't.
    currentImage()
        .compose(current -> needsRegistration(last.id(), current))
        .onSuccess(
            needed -> {
              if (needed && registeredController.compareAndSet(last, null)) {
                LOG.warn(
                    "Controller {} was unregistered while it runs, so it registers again."
                        + " To remove it, stop it first",
                    last.id());
                registerController(last.command())
                    .onFailure(
                        cause -> LOG.error("Controller {} can't register again", last.id(), cause));
              }
            });
  }

  /** A controller is being removed if its vote was taken, or its broker was unregistered. */
  private Future<Boolean> needsRegistration(int id, ClusterImage current) {
    boolean registered = current.controllers().containsKey(id);
    if (registered && hasVoted) {
      return Future.succeededFuture(false);
    }
    boolean brokerGone = config.server().isBroker() && !current.brokers().containsKey(id);
    return bus.request(RaftAddresses.RAFT_REPORT, new RaftReport.Asked())
        .map(
            report -> {
              boolean votes =
                  report.quorum().voters().voters().containsKey(config.server().nodeId());
              if (votes) {
                hasVoted = true;
              }
              return !registered && (votes || !(hasVoted || brokerGone));
            });
  }

  private <Q, R> Future<R> ask(Command<Q, R> command, Q asked) {
    return ForwardingVerticle.ask(bus, command, asked, Principal.ANONYMOUS)
        .recover(
            cause -> {
              if (cause instanceof ApiException refused
                  && BrokerLifecycle.NO_CONTROLLER.contains(refused.errorCode())) {
                LOG.info(
                    "Node {} waits for the active controller: {}",
                    config.server().nodeId(),
                    refused.getMessage());
                return ask(command, asked);
              }
              return Future.failedFuture(asStartException(cause));
            });
  }

  Throwable asStartException(Throwable cause) {
    return cause instanceof ApiException refused
        ? new StartException(
            "The cluster refuses node %s: %s (%s)"
                .formatted(config.server().nodeId(), refused.getMessage(), refused.errorCode()))
        : cause;
  }

  /**
   * A listener that isn't advertised is registered with its own host, as in Kafka. One on all
   * interfaces has none: clients are given the address at which they have connected.
   */
  List<Endpoint> endpoints(List<Listener> listeners) {
    List<Listener> advertised = config.kafka().find(ADVERTISED_LISTENERS).orElse(List.of());
    return listeners.stream()
        .map(
            listener ->
                advertised.stream()
                    .filter(entry -> entry.name().equals(listener.name()))
                    .map(
                        entry ->
                            new Endpoint(
                                entry.name(),
                                Optional.of(entry.host()),
                                entry.port() == 0 ? listener.port() : entry.port()))
                    .findFirst()
                    .orElseGet(() -> unadvertised(listener)))
        .toList();
  }

  /**
   * @param kafka with the dynamic settings, which may name the protocol of an added listener
   */
  static BrokerSecurity security(List<Listener> listeners, BrokerConfig kafka) {
    return new BrokerSecurity(
        kafka.hasAuthorizer(),
        listeners.stream()
            .map(Listener::name)
            .filter(kafka::needsLogin)
            .collect(Collectors.toSet()));
  }

  private Map<String, VersionRange> brokerFeatures() {
    List<String> directories =
        config.server().logDirs().stream()
            .map(path -> path.toAbsolutePath().normalize().toString())
            .toList();
    CordonedDirs cordoned = config.kafka().get(CORDONED_LOG_DIRS);
    cordoned
        .mistake(directories)
        .ifPresent(
            mistake -> {
              throw new StartException(mistake);
            });
    Map<String, VersionRange> features =
        BrokerFacts.withMinIsr(featuresWithBucket().orElse(Features.supported()), config.kafka());
    return BrokerFacts.withDirectories(
        BrokerFacts.withRetention(features, config.kafka()), directories, cordoned);
  }

  /** Empty for a broker without a bucket. */
  private Optional<Map<String, VersionRange>> featuresWithBucket() {
    var delay = new DeleteDelay(RemoteConfig.deleteDelayMs(config.kafka()));
    return RemoteConfig.of(config.kafka())
        .map(remote -> new BucketAddress(remote, System.getenv()))
        .map(
            at ->
                BrokerFacts.withBucket(
                    Features.supported(), at.configuredLocation(), at.resolvedLocation()))
        .map(features -> BrokerFacts.withDeleteDelay(features, delay));
  }

  private static Endpoint unadvertised(Listener listener) {
    // The zone of a link-local address means nothing on other machines.
    boolean hasName = !listener.anyInterface() && !listener.host().contains("%");
    return new Endpoint(
        listener.name(), Optional.of(listener.host()).filter(host -> hasName), listener.port());
  }

  /** The file that names the rack is empty if the broker's machine is in no zone. */
  private Optional<String> rack() {
    return config.kafka().find(BROKER_RACK).filter(name -> !name.isEmpty());
  }
}
