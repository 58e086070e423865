package io.gofka.metadata.controller;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Loggers;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.controller.BrokerLiveness.Effect;
import io.gofka.metadata.controller.BrokerLiveness.Predecessor;
import io.gofka.metadata.controller.BrokerLiveness.ProbeWanted;
import io.gofka.metadata.controller.BrokerLiveness.StateWanted;
import io.gofka.metadata.decision.BrokerDecisions;
import io.gofka.metadata.decision.MetadataDecisions;
import io.gofka.metadata.decision.Steps;
import io.gofka.metadata.decision.Steps.Step;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.raft.ReplicatedLog;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionReply;
import io.gofka.protocol.message.MetadataRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * Shell of {@link BrokerLiveness}: registers brokers, answers heartbeats, probes silent brokers,
 * and proposes changes of their states. Runs on the controller's event loop.
 */
final class BrokerLivenessShell {
  private static final Logger LOG = Loggers.of(BrokerLivenessShell.class);

  /** The controller's functions that it uses. */
  interface ControllerAccess {
    boolean leading();

    /**
     * Fails when this node isn't the active controller.
     *
     * @throws ApiException NOT_CONTROLLER
     */
    void checkLeading();

    long term();

    /**
     * Completes when a majority has confirmed that this node was still the leader after this call.
     */
    Future<?> provedToLead();

    /** Whether all partitions have been updated after the last change of a broker's state. */
    boolean partitionsInOrder();

    <R> Future<CommandResult<R>> perform(Steps<R> steps);
  }

  private final Bus bus;
  private final ReplicatedLog log;
  private final ControllerSettings settings;
  private final MetadataStateMachine machine;
  private final MetadataDecisions decisions;
  private final ControllerAccess controller;
  private final BrokerLiveness liveness;
  private final DiskFencing disks;

  /** Registrations that wait until the previous process is fenced, by broker id. */
  private final Map<Integer, Promise<Void>> awaitingFencing = new TreeMap<>();

  private long lastTickMs;

  BrokerLivenessShell(
      Bus bus,
      ReplicatedLog log,
      ControllerSettings settings,
      MetadataStateMachine machine,
      MetadataDecisions decisions,
      ControllerAccess controller) {
    this.bus = bus;
    this.log = log;
    this.settings = settings;
    this.machine = machine;
    this.decisions = decisions;
    this.controller = controller;
    this.liveness = new BrokerLiveness(settings.sessionTimeoutMs(), settings.gracePeriodMs());
    this.disks = new DiskFencing(settings.sessionTimeoutMs(), decisions::minIsr);
  }

  /** This controller has become the active one. */
  void onActive() {
    carryOut(liveness.onActive(machine.decided(), log.nowMs()));
  }

  /**
   * Registers a broker. While its registered process is alive, other processes with the same name
   * are refused.
   */
  Future<CommandResult<RegisterBroker.Registration>> register(RegisterBroker command) {
    Optional<BrokerImage> known = known(command.nodeId());
    boolean thisProcess =
        command.incarnationId().isEmpty()
            || command.incarnationId().equals(settings.incarnationId());
    if (known.isEmpty() || thisProcess) {
      return replace(command, known);
    }
    BrokerImage former = known.get();
    Predecessor predecessor =
        liveness.predecessor(former, command.incarnationId().get(), log.nowMs());
    if (predecessor == Predecessor.GONE) {
      return replace(command, known);
    }
    if (predecessor == Predecessor.ALIVE) {
      return Future.failedFuture(duplicate(former));
    }
    return bus.request(
            CommandAddresses.PROBE_NODE, new ProbeNode(former.nodeId(), former.address().get()))
        .compose(
            result -> {
              controller.checkLeading();
              if (known(former.nodeId()).filter(now -> now.epoch() == former.epoch()).isEmpty()) {
                return register(command); // Another process has registered meanwhile.
              }
              return BrokerLiveness.isDead(former.incarnationId(), result)
                  ? replace(command, known)
                  : Future.failedFuture(duplicate(former));
            });
  }

  private Optional<BrokerImage> known(String nodeId) {
    OptionalInt id = machine.decided().numericId(nodeId);
    return id.isPresent() ? machine.decided().broker(id.getAsInt()) : Optional.empty();
  }

  private Future<CommandResult<RegisterBroker.Registration>> replace(
      RegisterBroker command, Optional<BrokerImage> known) {
    // The same process registers again, so its partitions need no update.
    Optional<BrokerImage> replaced =
        known.filter(
            former -> !command.incarnationId().equals(Optional.of(former.incarnationId())));
    if (known.filter(former -> liveness.isRegistering(former.id())).isPresent()) {
      return Future.failedFuture(duplicate(known.get())); // The other new process was first.
    }
    if (command.incarnationId().isPresent()
        && replaced
            .filter(former -> BrokerLiveness.isWatched(former) && !former.fenced())
            .isPresent()) {
      List<Effect> fencings = liveness.onReplaced(machine.decided(), replaced.get(), log.nowMs());
      if (fencings.isEmpty()) {
        return registerAfterFencing(command, replaced.get());
      }
      carryOut(fencings);
    }
    replaced.ifPresent(former -> liveness.onRegistering(former.id()));
    Optional<LostLogs> lost =
        known.flatMap(former -> LostLogs.of(machine.decided(), former, command.logDirs()));
    return controller
        .perform(decisions.register(command))
        .onComplete(done -> replaced.ifPresent(former -> liveness.onRegistrationEnded(former.id())))
        .onSuccess(
            result -> {
              int brokerId = result.reply().brokerId();
              long epoch = result.reply().brokerEpoch();
              liveness.onRegistered(brokerId, epoch, log.nowMs());
              LOG.info(
                  "Broker {} ({}) is registered with epoch {}", brokerId, command.nodeId(), epoch);
              lost.ifPresent(logs -> LOG.atLevel(logs.level()).log("{}", logs));
            });
  }

  private Future<CommandResult<RegisterBroker.Registration>> registerAfterFencing(
      RegisterBroker command, BrokerImage former) {
    LOG.info(
        "The registration of broker {} waits until it is known which other brokers have failed",
        former.id());
    Promise<Void> fenced = Promise.promise();
    Optional.ofNullable(awaitingFencing.put(former.id(), fenced))
        .ifPresent(earlier -> earlier.fail(duplicate(former)));
    return fenced
        .future()
        .compose(
            done -> {
              controller.checkLeading();
              return register(command);
            });
  }

  private void resumeRegistrations() {
    if (!controller.leading() || !liveness.isPostponing()) {
      List<Promise<Void>> waiting = List.copyOf(awaitingFencing.values());
      awaitingFencing.clear();
      waiting.forEach(Promise::complete);
    }
  }

  /** Fails the registrations that wait for a fencing; they have changed nothing yet. */
  void refuseWaiting(ApiException refusal) {
    List<Promise<Void>> waiting = List.copyOf(awaitingFencing.values());
    awaitingFencing.clear();
    waiting.forEach(registration -> registration.fail(refusal));
  }

  boolean isHeard(int brokerId) {
    return liveness.isHeard(brokerId, log.nowMs());
  }

  private static ApiException duplicate(BrokerImage former) {
    return new ApiException(
        ErrorCode.DUPLICATE_BROKER_REGISTRATION,
        String.format(
            Locale.ROOT,
            "node %s, broker %d, is already running in another process at %s",
            former.nodeId(),
            former.id(),
            former.address().map(Object::toString).orElse("an unknown address")));
  }

  /**
   * Answers a heartbeat, after confirming that this node is still the active controller: the answer
   * allows the broker to remain leader for a while.
   */
  Future<BrokerHeartbeat.Reply> onHeartbeat(BrokerHeartbeat heartbeat) {
    controller.checkLeading();
    carryOut(
        liveness.onHeartbeat(
            machine.decided(),
            machine.committed(),
            heartbeat,
            controller.partitionsInOrder(),
            log.nowMs()));
    carryOut(liveness.maybeEndPostponement(machine.decided(), log.nowMs()));
    return controller
        .provedToLead()
        .map(
            proved -> {
              controller.checkLeading();
              return liveness
                  .answer(machine.decided(), machine.committed(), heartbeat, log.nowMs())
                  .withShouldFence(disks.onHeartbeat(machine.decided(), heartbeat, log.nowMs()));
            });
  }

  Future<CommandResult<AlterPartitionReply>> alterIsrs(AlterPartitionCommand command) {
    return controller.perform(
        decisions.alterIsrs(
            command,
            follower ->
                disks.keepsInIsr(machine.decided(), command.brokerId(), follower, log.nowMs())));
  }

  Future<Void> onStreamBroken(BrokerHeartbeat.StreamBroken broken) {
    if (controller.leading()) {
      carryOut(
          liveness.onStreamBroken(
              machine.decided(), broken.brokerId(), broken.brokerEpoch(), log.nowMs()));
    }
    return Future.succeededFuture();
  }

  /** See {@link BrokerLiveness#followers}. */
  List<BrokerLiveness.Follower> followers() {
    return liveness.followers(machine.committed(), log.nowMs());
  }

  void onTick() {
    long nowMs = log.nowMs();
    if (nowMs - lastTickMs >= standstillMs()) {
      liveness.onStandstill(nowMs);
    }
    lastTickMs = nowMs;
    if (controller.leading()) {
      carryOut(liveness.onTick(machine.decided(), nowMs));
    }
    resumeRegistrations();
  }

  /**
   * Time between ticks from which on this process counts as paused; never so short that regular
   * ticks reach it.
   */
  private long standstillMs() {
    return Math.max(settings.sessionTimeoutMs() / 4, 4 * ControllerVerticle.TICK_MS);
  }

  private void carryOut(List<Effect> effects) {
    List<StateWanted> changes = new ArrayList<>();
    List<ProbeWanted> probes = new ArrayList<>();
    for (Effect effect : effects) {
      switch (effect) {
        case StateWanted wanted -> changes.add(wanted);
        case ProbeWanted probe -> probes.add(probe);
      }
    }
    if (!changes.isEmpty()) {
      change(changes);
    }
    probes.forEach(this::probe);
  }

  /** In one entry, so that no partition is updated in between. */
  private void change(List<StateWanted> changes) {
    Steps<Void> steps =
        (image, index) -> {
          List<MetadataRecord> records = new ArrayList<>();
          for (StateWanted wanted : changes) {
            LOG.info(
                "Broker {} with epoch {} becomes {}: {}",
                wanted.brokerId(),
                wanted.epoch(),
                wanted.fenced() ? "fenced" : wanted.inControlledShutdown() ? "stopping" : "active",
                wanted.why());
            records.addAll(
                BrokerDecisions.change(
                        image,
                        wanted.brokerId(),
                        wanted.epoch(),
                        wanted.fenced(),
                        wanted.inControlledShutdown())
                    .records());
          }
          return Step.last(records, null);
        };
    // After a failure, the next heartbeat or tick tries again.
    controller
        .perform(steps)
        .onFailure(
            cause ->
                changes.forEach(
                    wanted ->
                        LOG.warn(
                            "The state of broker {} could not be changed: {}",
                            wanted.brokerId(),
                            cause.getMessage())));
  }

  private void probe(ProbeWanted probe) {
    long inTerm = controller.term();
    bus.request(CommandAddresses.PROBE_NODE, new ProbeNode(probe.nodeId(), probe.address()))
        .otherwise(new ProbeNode.Result(ProbeNode.Outcome.SILENT, Optional.empty()))
        .onSuccess(
            result -> {
              if (controller.leading() && controller.term() == inTerm) {
                carryOut(
                    liveness.onProbed(
                        machine.decided(), probe.brokerId(), probe.epoch(), result, log.nowMs()));
              }
            });
  }
}
