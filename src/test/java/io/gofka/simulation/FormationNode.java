package io.gofka.simulation;

import io.gofka.common.FoundNode;
import io.gofka.common.FoundNodes;
import io.gofka.common.HostPort;
import io.gofka.common.Role;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.NodeStatus.Standing;
import io.gofka.metadata.raft.formation.AcceptorState;
import io.gofka.metadata.raft.formation.PromiseReply;
import io.gofka.metadata.raft.shell.FormationVerticle;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.metadata.raft.storage.IdentityFile;
import io.gofka.metadata.raft.storage.PromiseFile;
import io.gofka.metadata.raft.storage.ReplicaIdentity;
import io.gofka.platform.PlatformAddresses;
import io.gofka.platform.bus.Address;
import io.gofka.platform.disk.MemoryDisk;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * A controller without a list of the others: its disk, and the real {@link FormationVerticle} while
 * the node runs. What is written reaches the disk later and in order, or never.
 */
final class FormationNode extends SimulatedProcess {
  private static final long DISK_MICROS = 3 * World.MILLIS;

  private final World world;
  private final FormationNetwork network;
  private final MemoryDisk disk = new MemoryDisk();
  private final int controllers;
  private HostPort address;
  private ReplicaIdentity identity;
  private AcceptorState promises = AcceptorState.INITIAL;

  private boolean up;
  private long diskFreeMicros;
  private SimulatedBus bus;
  private FormationVerticle verticle;
  private Future<?> started;

  FormationNode(FormationNetwork network, World world, String name, int controllers, int port) {
    super(world, network.nodes().size(), name, new NodeClock(0, 1));
    this.network = network;
    this.world = world;

    this.controllers = controllers;
    this.address = new HostPort(name, port);
    this.identity = ReplicaIdentity.of(newId());
  }

  private UUID newId() {
    return new UUID(world.random().nextLong(), world.random().nextLong());
  }

  HostPort address() {
    return address;
  }

  @Override
  boolean isUp() {
    return up;
  }

  /** As it is on the disk. */
  ReplicaIdentity identity() {
    return identity;
  }

  AcceptorState promises() {
    return promises;
  }

  void learn(String clusterId) {
    if (up) {
      afterwards(0, () -> started.compose(ready -> verticle.onClusterId(clusterId)));
    }
  }

  void start() {
    if (up) {
      return;
    }
    up = true;
    beginIncarnation();
    bus = new SimulatedBus(this);
    bus.serve(
        RaftAddresses.HELLO,
        hello -> call(hello.address(), RaftAddresses.NODE_STATUS, new NodeStatus.Asked()));
    bus.serve(
        RaftAddresses.ASK_PROMISE,
        ask -> call(ask.address(), RaftAddresses.PROMISE, ask.request()));
    var self =
        new FormationVerticle.Start(
            name(),
            OptionalInt.empty(),
            newId(),
            Set.of(Role.CONTROLLER),
            address,
            new TreeMap<>(),
            OptionalInt.of(controllers),
            Optional.empty());
    verticle = new FormationVerticle(bus, disk, self, identity, this, world.random().split());
    var loop = new SimulatedLoop(this, 0);
    loop.runWorkBy(this::useDisk);
    started = loop.start(verticle);
    started
        .compose(ready -> verticle.settle())
        .onSuccess(settled -> trace("has settled as %s", settled))
        .onFailure(
            cause -> {
              throw new Violation("verticles start", name() + ": " + cause, cause);
            });
  }

  void crash() {
    up = false;
  }

  /** It starts at another address after that. */
  void move(int port) {
    address = new HostPort(name(), port);
  }

  void find(List<HostPort> hints) {
    if (up) {
      var nodes =
          hints.stream().map(at -> new FoundNode(at.host(), Set.of(Role.CONTROLLER), at)).toList();
      started.onSuccess(
          ready -> bus.announce(PlatformAddresses.NODES_FOUND, new FoundNodes(nodes)));
    }
  }

  /** The last write before a crash may have reached the disk although nobody was told. */
  private Future<Object> useDisk(Callable<Object> work) {
    diskFreeMicros = Math.max(diskFreeMicros, world.nowMicros()) + world.about(DISK_MICROS);
    int life = incarnation();
    boolean survives = up && world.chance(0.5);
    Promise<Object> done = Promise.promise();
    world.at(
        diskFreeMicros,
        () -> {
          if (incarnation() == life && (up ? !network.kills(this) : survives)) {
            Object result = runAndCheck(work);
            if (up && !network.kills(this)) {
              done.complete(result);
            }
          }
        });
    return done.future();
  }

  private Object runAndCheck(Callable<Object> work) {
    Object result;
    try {
      result = work.call();
      disk.losePower(world.random()); // Only what is synced counts.
      identity = IdentityFile.read(disk).orElse(identity);
      promises = PromiseFile.read(disk);
    } catch (Exception failed) {
      throw new Violation("files can be read", name() + ": " + failed, failed);
    }
    network.check();
    return result;
  }

  private <Q, R> Future<R> call(HostPort to, Address<Q, R> handler, Q request) {
    Promise<R> reply = Promise.promise();
    int life = incarnation();
    if (up && !network.kills(this)) {
      network.<R>call(
          this,
          to,
          (other, answer, refusal) ->
              other
                  .bus
                  .request(handler, request)
                  .onSuccess(other::requireDurable)
                  .onComplete(answer::accept, cause -> refusal.accept(cause.getMessage())),
          answer -> later(life, () -> reply.complete(answer)),
          why -> later(life, () -> reply.fail(why)));
    }
    return reply.future().onComplete(outcome -> trace("asks %s for %s: %s", to, request, outcome));
  }

  private void requireDurable(Object answer) {
    if (answer instanceof PromiseReply reply
        && (reply.state().promised().compareTo(promises.promised()) > 0
            || reply.state().acceptedIn().compareTo(promises.acceptedIn()) > 0)) {
      throw new Violation(
          "durable promises", name() + " answers " + reply + " with " + promises + " on disk");
    }
  }

  boolean isNew() {
    return identity.standing() == Standing.NEW;
  }
}
