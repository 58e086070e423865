package io.gofka.metadata.node;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.common.Principal;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.controller.LostLogs;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.BrokerSecurity;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageVerticle;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.node.BrokerLifecycle.Beat;
import io.gofka.metadata.node.BrokerLifecycle.Effect;
import io.gofka.metadata.node.BrokerLifecycle.Refused;
import io.gofka.metadata.node.BrokerLifecycle.Register;
import io.gofka.metadata.node.BrokerLifecycle.State;
import io.gofka.metadata.node.BrokerLifecycle.StateChanged;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.disk.watch.DiskAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/**
 * Registers this broker, sends its heartbeats and performs its controlled shutdown. Shell of {@link
 * BrokerLifecycle}, on the control loop.
 *
 * <p>Heartbeats go to the active controller, on this node or another.
 */
public final class BrokerLifecycleVerticle extends ImageVerticle {
  private static final Logger LOG = Loggers.of(BrokerLifecycleVerticle.class);

  private final BrokerLifecycle.Settings settings;
  private final RandomGenerator random;
  private final Clock clock;
  private final Promise<Registration> registered = Promise.promise();
  private final Promise<Void> active = Promise.promise();
  private final Promise<OptionalLong> stopped = Promise.promise();
  private final Promise<ApiException> refused = Promise.promise();
  private RegisterBroker command;
  private BrokerLifecycle lifecycle;
  private BrokerLease announcedLease = BrokerLease.ENDLESS;

  /** The last image with this broker's previous process; empty when it is no longer needed. */
  private Optional<ClusterImage> before = Optional.empty();

  /** Why the last heartbeat had no answer; empty when it had one. */
  private String silence = "";

  private boolean silent;
  private boolean letGo;
  private boolean over;
  private long timer = -1;
  private long timerDueMs = Long.MAX_VALUE;

  /**
   * @param command the registration to send, with an incarnation id
   */
  public BrokerLifecycleVerticle(
      Bus bus, RegisterBroker command, BrokerLifecycle.Settings settings) {
    this(bus, command, settings, new SplittableRandom(), Clock.SYSTEM);
  }

  public BrokerLifecycleVerticle(
      Bus bus,
      RegisterBroker command,
      BrokerLifecycle.Settings settings,
      RandomGenerator random,
      Clock clock) {
    super(bus);
    this.command = command;
    this.settings = settings;
    this.random = random;
    this.clock = clock;
  }

  /**
   * Completes when the broker is registered; fails with the error code of the refused registration.
   */
  @Override
  public Future<?> start() {
    lifecycle = new BrokerLifecycle(settings, random, nowMs());
    return handlers
        .listen(PlatformAddresses.FAULTS_CHANGED, faults -> silent = faults.brokerSilent())
        .compose(
            listening ->
                handlers.listen(
                    DiskAddresses.DISK_STATES_CHANGED, disks -> lifecycle.onDisk(disks.worst())))
        .compose(listening -> followMetadata())
        .compose(
            first -> {
              perform(lifecycle.onTick(nowMs()));
              return registered.future();
            });
  }

  /** Sends no more heartbeats. */
  @Override
  public Future<?> stop() {
    over = true;
    vertx.cancelTimer(timer);
    return super.stop();
  }

  /** The broker's current state. */
  public BrokerLifecycle.State state() {
    return lifecycle.state();
  }

  /** The broker's id, epoch and cluster; known after the start. */
  public Registration registration() {
    return registered.future().result();
  }

  /**
   * Announces that the broker serves clients at these endpoints; completes when the controller has
   * unfenced it. Called after the start.
   */
  public Future<Void> serve(List<Endpoint> endpoints, BrokerSecurity security) {
    return onLoop(
        () -> {
          // Whoever has started since the registration would take the broker for a lone one.
          bus.announce(ImageAddresses.BROKER_LEASE, announcedLease);
          if (change(endpoints, security)) {
            perform(lifecycle.onChanged(nowMs()));
          }
          perform(lifecycle.onReady(nowMs()));
          return active.future();
        });
  }

  /**
   * Changes the endpoints of the running broker. It keeps its epoch and its leaderships. Until a
   * controller accepts the change, clients get the previous endpoints.
   */
  public void announce(List<Endpoint> endpoints, BrokerSecurity security) {
    context.runOnContext(
        v -> {
          if (over || !change(endpoints, security)) {
            return;
          }
          if (lifecycle.state() == State.FENCED || lifecycle.state() == State.ACTIVE) {
            tellEndpoints();
          } else {
            perform(lifecycle.onChanged(nowMs())); // The pending one is outdated.
          }
        });
  }

  /** Returns whether the registration has changed. */
  private boolean change(List<Endpoint> endpoints, BrokerSecurity security) {
    RegisterBroker former = command;
    command =
        with(
            former,
            endpoints,
            BrokerFacts.withSecurity(former.features(), security),
            former.previousBrokerEpoch());
    return !command.equals(former);
  }

  private void tellEndpoints() {
    RegisterBroker told = command;
    ForwardingVerticle.ask(bus, Commands.REGISTER_BROKER, told, Principal.ANONYMOUS)
        .onFailure(
            cause -> {
              LOG.warn(
                  "The new endpoints of {} are not registered yet: {}",
                  told.nodeId(),
                  cause.toString());
              vertx.setTimer(
                  settings.heartbeatIntervalMs(),
                  later -> {
                    if (!over && command.equals(told)) {
                      tellEndpoints();
                    }
                  });
            });
  }

  /** Completes when the cluster refuses this broker permanently, at its start or later. */
  public Future<ApiException> refused() {
    return refused.future();
  }

  /**
   * Performs a controlled shutdown, within the configured time. Completes with the epoch of the
   * registration when the controller has confirmed it, and empty otherwise.
   */
  public Future<OptionalLong> shutDown() {
    return onLoop(
        () -> {
          perform(lifecycle.onShutdown(nowMs()));
          return stopped.future();
        });
  }

  private <T> Future<T> onLoop(Callable<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(
        v -> {
          try {
            action.call().onComplete(done);
          } catch (Exception bug) {
            done.fail(bug);
          }
        });
    return done.future();
  }

  @Override
  protected void onImage(ClusterImage image) {
    lookForLosses(image);
    Optional<Boolean> fenced =
        lifecycle
            .registration()
            .flatMap(
                own ->
                    Optional.ofNullable(image.brokers().get(own.brokerId()))
                        .filter(broker -> broker.epoch() == own.brokerEpoch()))
            .map(BrokerImage::fenced);
    perform(lifecycle.onImage(image.metadataOffset(), fenced, nowMs()));
    if (lifecycle.registration().filter(own -> isRemoved(own, image)).isPresent()) {
      perform(lifecycle.onRemoved());
    }
  }

  /** An image before the epoch, which is the offset of the registration, says nothing about it. */
  private static boolean isRemoved(Registration own, ClusterImage image) {
    return image.metadataOffset() >= own.brokerEpoch()
        && !image.brokers().containsKey(own.brokerId())
        && image.topicsByName().values().stream()
            .flatMap(topic -> topic.partitions().stream())
            .noneMatch(partition -> partition.replicas().contains(own.brokerId()));
  }

  /**
   * Logs the data that this broker has lost since its previous process. The controller logs it in
   * any case; this node may get the image with the previous process too late.
   */
  private void lookForLosses(ClusterImage image) {
    Optional<BrokerImage> known = known(image);
    boolean own =
        known.map(BrokerImage::incarnationId).equals(command.incarnationId()) && known.isPresent();
    if (own && before.isPresent()) {
      known(before.get())
          .flatMap(former -> LostLogs.of(before.get(), former, command.logDirs()))
          .ifPresent(lost -> LOG.atLevel(lost.level()).log("{}", lost));
      before = Optional.empty();
    } else if (!own && known.isPresent()) {
      before = Optional.of(image);
    }
  }

  private Optional<BrokerImage> known(ClusterImage image) {
    OptionalInt id = image.numericId(command.nodeId());
    return id.isPresent() ? image.broker(id.getAsInt()) : Optional.empty();
  }

  private void perform(List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Register _ -> register();
        case Beat beat -> send(beat);
        case StateChanged(State state) -> onState(state);
        case Refused(ApiException why) -> {
          registered.tryFail(why);
          active.tryFail(why);
          refused.tryComplete(why);
        }
      }
    }
    announceLease();
    armTimer();
  }

  private void announceLease() {
    BrokerLease lease = lifecycle.lease();
    if (!lease.equals(announcedLease)) {
      announcedLease = lease;
      bus.announce(ImageAddresses.BROKER_LEASE, lease);
    }
  }

  private void onState(State state) {
    String who =
        lifecycle
            .registration()
            .map(own -> String.format(Locale.ROOT, "%d (%s)", own.brokerId(), command.nodeId()))
            .orElse(command.nodeId());
    if (state == State.FENCED && !lifecycle.lease().isRefused()) {
      LOG.warn(
          "No active controller has answered in time{}; broker {} continues to lead its partitions",
          silence.isEmpty() ? "" : " (" + silence + ")",
          who);
    } else if (state == State.UNREGISTERED) {
      LOG.warn(
          "Broker {} was removed from the cluster. Stop this node; if it starts again, it registers again",
          who);
    } else {
      LOG.info("Broker {} is {}", who, state.name().toLowerCase(Locale.ROOT));
    }
    switch (state) {
      case ACTIVE -> active.tryComplete();
      case STOPPED -> {
        OptionalLong epoch =
            letGo
                ? OptionalLong.of(lifecycle.registration().orElseThrow().brokerEpoch())
                : OptionalLong.empty();
        epoch.ifPresent(confirmed -> bus.announce(ImageAddresses.BROKER_MAY_STOP, confirmed));
        stopped.tryComplete(epoch);
      }
      case FAILED -> stopped.tryComplete(OptionalLong.empty());
      case REGISTERING, FENCED, UNREGISTERED, STOPPING -> {}
    }
  }

  private void register() {
    ForwardingVerticle.ask(bus, Commands.REGISTER_BROKER, command, Principal.ANONYMOUS)
        .compose(this::checkCluster)
        .onComplete(
            registration ->
                unlessOver(
                    () -> {
                      // Later registrations come from the same process, which has lost nothing.
                      command =
                          with(
                              command,
                              command.endpoints(),
                              command.features(),
                              OptionalLong.of(registration.brokerEpoch()));
                      silence = "";
                      perform(lifecycle.onRegistered(registration, nowMs()));
                      registered.tryComplete(registration);
                    }),
            cause ->
                unlessOver(
                    () -> {
                      LOG.warn(
                          "Broker {} is not registered: {}", command.nodeId(), cause.getMessage());
                      perform(lifecycle.onRegistrationFailed(asApiException(cause), nowMs()));
                    }));
  }

  /**
   * Checks the controller's cluster, since the connection may be older than this node's cluster id.
   */
  private Future<Registration> checkCluster(Registration registration) {
    return bus.request(RaftAddresses.NODE_STATUS, new NodeStatus.Asked())
        .compose(
            self ->
                self.clusterId().isEmpty() || self.clusterId().equals(registration.clusterId())
                    ? Future.succeededFuture(registration)
                    : Future.failedFuture(
                        new ApiException(
                            ErrorCode.INCONSISTENT_CLUSTER_ID,
                            "node %s belongs to cluster %s, but its controller to cluster %s"
                                .formatted(
                                    self.nodeId(), self.clusterId(), registration.clusterId()))));
  }

  private void send(Beat beat) {
    if (silent) {
      return; // As if it had got lost: the next one replaces it.
    }
    bus.request(CommandAddresses.BROKER_HEARTBEAT, beat.heartbeat())
        .recover(
            cause ->
                isElsewhere(asApiException(cause).errorCode())
                    ? bus.request(CommandAddresses.FORWARD_HEARTBEAT, beat.heartbeat())
                    : Future.failedFuture(cause))
        .onComplete(
            reply ->
                unlessOver(
                    () -> {
                      silence = "";
                      letGo |= reply.shouldShutDown();
                      perform(lifecycle.onAnswer(beat.number(), reply, nowMs()));
                    }),
            cause ->
                unlessOver(
                    () -> {
                      silence = String.valueOf(cause.getMessage());
                      ErrorCode code = asApiException(cause).errorCode();
                      perform(lifecycle.onNoAnswer(beat.number(), code, nowMs()));
                    }));
  }

  /** Whether this node has no controller, or not the active one. */
  private static boolean isElsewhere(ErrorCode code) {
    return code == ErrorCode.NOT_CONTROLLER || code == ErrorCode.COORDINATOR_NOT_AVAILABLE;
  }

  /**
   * Runs an action in a later turn of the loop, since replies may arrive within the requesting
   * call.
   */
  private void unlessOver(Runnable action) {
    context.runOnContext(
        v -> {
          if (!over) {
            action.run();
          }
        });
  }

  private static ApiException asApiException(Throwable cause) {
    return cause instanceof ApiException refused
        ? refused
        : new ApiException(ErrorCode.UNKNOWN_SERVER_ERROR, String.valueOf(cause));
  }

  private static RegisterBroker with(
      RegisterBroker command,
      List<Endpoint> endpoints,
      Map<String, VersionRange> features,
      OptionalLong previousBrokerEpoch) {
    return new RegisterBroker(
        command.nodeId(),
        command.brokerId(),
        command.incarnationId(),
        endpoints,
        command.address(),
        command.rack(),
        command.logDirs(),
        previousBrokerEpoch,
        features);
  }

  private void armTimer() {
    long dueMs = lifecycle.nextDeadlineMs();
    if (over || dueMs >= timerDueMs) {
      return; // The current timer fires earlier and then sets the next one.
    }
    vertx.cancelTimer(timer);
    timerDueMs = dueMs;
    timer =
        vertx.setTimer(
            Math.max(1, dueMs - nowMs()),
            due -> {
              timerDueMs = Long.MAX_VALUE;
              perform(lifecycle.onTick(nowMs()));
            });
  }

  private long nowMs() {
    return clock.nowMs();
  }
}
