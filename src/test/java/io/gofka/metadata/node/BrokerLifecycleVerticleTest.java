package io.gofka.metadata.node;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Loggers;
import io.gofka.common.ManualClock;
import io.gofka.common.Role;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.BrokerLease;
import io.gofka.metadata.image.BrokerSecurity;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.raft.NodeStatus;
import io.gofka.metadata.raft.shell.RaftAddresses;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.gofka.support.Hang;
import io.gofka.support.TestLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BrokerLifecycleVerticleTest {
  private static final List<Endpoint> CONFIGURED =
      List.of(new Endpoint("PLAINTEXT", Optional.empty(), 0));
  private static final List<Endpoint> OPEN =
      List.of(new Endpoint("PLAINTEXT", Optional.empty(), 19092));

  private static final BrokerSecurity NO_LOGIN = new BrokerSecurity(false, Set.of());

  private volatile String clusterId = "";
  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final Context context = vertx.getOrCreateContext();
  private final BlockingQueue<RegisterBroker> registrations = new LinkedBlockingQueue<>();
  private final BlockingQueue<BrokerHeartbeat> heartbeats = new LinkedBlockingQueue<>();

  @BeforeEach
  void start() throws Exception {
    await(vertx.deployVerticle(new MetadataVerticle(bus)));
    serve(RaftAddresses.NODE_STATUS, asked -> Future.succeededFuture(status()));
  }

  private NodeStatus status() {
    return new NodeStatus(
        clusterId,
        "n3",
        new UUID(3, 4),
        new UUID(1, 2),
        Set.of(Role.BROKER),
        new HostPort("localhost", 1),
        NodeStatus.Standing.NEW,
        new TreeMap<>(),
        new TreeMap<>(),
        "");
  }

  private BrokerLifecycleVerticle broker() {
    return broker(Hang.NEVER_MS, Clock.SYSTEM);
  }

  private BrokerLifecycleVerticle broker(long sessionTimeoutMs, Clock clock) {
    RegisterBroker command =
        new RegisterBroker(
            "n3",
            OptionalInt.empty(),
            Optional.of(new UUID(1, 2)),
            CONFIGURED,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            OptionalLong.empty(),
            BrokerFacts.withSecurity(Map.of(), NO_LOGIN));
    return new BrokerLifecycleVerticle(
        bus,
        command,
        new BrokerLifecycle.Settings(20, sessionTimeoutMs, Hang.NEVER_MS, Hang.NEVER_MS),
        new SplittableRandom(1),
        clock);
  }

  private void serveRegistrations(Function<RegisterBroker, Future<Registration>> answer)
      throws Exception {
    serve(
        CommandAddresses.ASK_CONTROLLER,
        request ->
            answer
                .apply((RegisterBroker) request.asked())
                .map(registration -> new CommandResult<>(registration, 1)));
  }

  private void acceptRegistrations() throws Exception {
    serveRegistrations(
        command -> {
          registrations.add(command);
          return Future.succeededFuture(new Registration(3, "c", 100 + registrations.size()));
        });
  }

  private BrokerHeartbeat.Reply answer(BrokerHeartbeat heartbeat) {
    heartbeats.add(heartbeat);
    boolean stops = heartbeat.wantShutDown();
    return new BrokerHeartbeat.Reply(true, heartbeat.wantFence() || stops, stops);
  }

  @Test
  void aBrokerGoesThroughItsLifeWithTheControllerOfItsOwnNode() throws Exception {
    acceptRegistrations();
    serve(CommandAddresses.BROKER_HEARTBEAT, beat -> Future.succeededFuture(answer(beat)));
    BrokerLifecycleVerticle broker = broker();
    await(vertx.deployVerticle(broker));
    assertEquals(new Registration(3, "c", 101), broker.registration());
    assertTrue(heartbeats.take().wantFence());
    await(broker.serve(CONFIGURED, NO_LOGIN));
    assertEquals(OptionalLong.of(101), await(broker.shutDown()));
    assertEquals(1, registrations.size());
  }

  @Test
  void heartbeatsTakeTheWayToAnotherNodeWhenThisOnesControllerIsNotTheActiveOne() throws Exception {
    acceptRegistrations();
    serve(
        CommandAddresses.BROKER_HEARTBEAT,
        beat -> Future.failedFuture(new ApiException(ErrorCode.NOT_CONTROLLER, "another one is")));
    serve(CommandAddresses.FORWARD_HEARTBEAT, beat -> Future.succeededFuture(answer(beat)));
    BrokerLifecycleVerticle broker = broker();
    await(vertx.deployVerticle(broker));
    await(broker.serve(CONFIGURED, NO_LOGIN));
  }

  @Test
  void whoLosesTheControllersSaysSoWithTheReason() throws Exception {
    acceptRegistrations();
    AtomicBoolean gone = new AtomicBoolean();
    ManualClock clock = new ManualClock();
    clock.advanceWithEachRead(1); // The session does not end while the machine stands still.
    serve(
        CommandAddresses.FORWARD_HEARTBEAT,
        beat ->
            gone.get()
                ? Future.failedFuture(new ApiException(ErrorCode.NOT_CONTROLLER, "nobody leads"))
                : Future.succeededFuture(answer(beat)));
    BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    Logger log = (Logger) Loggers.of(BrokerLifecycleVerticle.class);
    AppenderBase<ILoggingEvent> listener =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getLevel() == Level.WARN) {
              warnings.add(event.getFormattedMessage());
            }
          }
        };
    listener.start();
    log.addAppender(listener);
    try {
      BrokerLifecycleVerticle broker = broker(500, clock);
      await(vertx.deployVerticle(broker));
      await(broker.serve(CONFIGURED, NO_LOGIN));
      gone.set(true);
      assertEquals(
          "No active controller has answered in time (nobody leads); broker 3 (n3) continues to"
              + " lead its partitions",
          warnings.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    } finally {
      log.detachAppender(listener);
    }
  }

  /** Coordinators start between the registration and the time when the broker serves. */
  @Test
  void whoStartsAfterTheRegistrationHearsThatNothingIsLedYet() throws Exception {
    acceptRegistrations();
    serve(
        CommandAddresses.FORWARD_HEARTBEAT,
        beat -> Future.succeededFuture(new BrokerHeartbeat.Reply(true, true, false)));
    BrokerLifecycleVerticle broker = broker();
    await(vertx.deployVerticle(broker));
    BlockingQueue<BrokerLease> leases = new LinkedBlockingQueue<>();
    new TestLoop(vertx).run(() -> bus.listen(ImageAddresses.BROKER_LEASE, leases::add));
    broker.serve(CONFIGURED, NO_LOGIN);
    assertEquals(BrokerLease.NONE, leases.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
  }

  @Test
  void thePortsThatItGotAreToldByAnotherRegistration() throws Exception {
    acceptRegistrations();
    serve(CommandAddresses.FORWARD_HEARTBEAT, beat -> Future.succeededFuture(answer(beat)));
    BrokerLifecycleVerticle broker = broker();
    await(vertx.deployVerticle(broker));
    await(broker.serve(OPEN, NO_LOGIN));
    RegisterBroker first = registrations.take();
    RegisterBroker second = registrations.take();
    assertEquals(CONFIGURED, first.endpoints());
    assertEquals(OptionalLong.empty(), first.previousBrokerEpoch());
    assertEquals(OPEN, second.endpoints());
    assertEquals(OptionalLong.of(101), second.previousBrokerEpoch());
    assertEquals(first.incarnationId(), second.incarnationId());
  }

  @Test
  void otherEndpointsAreToldUntilAControllerTakesThemWhileTheBrokerGoesOn() throws Exception {
    serveRegistrations(
        command -> {
          registrations.add(command);
          return registrations.size() == 2
              ? Future.failedFuture(new ApiException(ErrorCode.NOT_CONTROLLER, "another one is"))
              : Future.succeededFuture(new Registration(3, "c", 101));
        });
    serve(CommandAddresses.FORWARD_HEARTBEAT, beat -> Future.succeededFuture(answer(beat)));
    BrokerLifecycleVerticle broker = broker();
    await(vertx.deployVerticle(broker));
    await(broker.serve(CONFIGURED, NO_LOGIN));
    var locked = new BrokerSecurity(false, Set.of("PLAINTEXT"));
    broker.announce(OPEN, locked);
    while (registrations.size() < 3) {
      assertEquals(BrokerLifecycle.State.ACTIVE, broker.state());
      assertTrue(heartbeats.poll(LIMIT.toSeconds(), TimeUnit.SECONDS) != null, "heartbeats go on");
    }
    assertEquals(CONFIGURED, registrations.take().endpoints());
    assertEquals(OPEN, registrations.take().endpoints());
    RegisterBroker last = registrations.take();
    assertEquals(OPEN, last.endpoints());
    assertEquals(BrokerFacts.withSecurity(Map.of(), locked), last.features());
    assertEquals(OptionalLong.of(101), last.previousBrokerEpoch());
  }

  @Test
  void whatTheControllerRefusesForGoodEndsTheStart() throws Exception {
    serveRegistrations(
        command ->
            Future.failedFuture(new ApiException(ErrorCode.INVALID_REGISTRATION, "no such id")));
    ApiException refused =
        assertThrows(ApiException.class, () -> await(vertx.deployVerticle(broker())));
    assertEquals(ErrorCode.INVALID_REGISTRATION, refused.errorCode());
  }

  @Test
  void registrationInAnotherClusterEndsTheStart() throws Exception {
    clusterId = "former";
    acceptRegistrations();
    ApiException refused =
        assertThrows(ApiException.class, () -> await(vertx.deployVerticle(broker())));
    assertEquals(ErrorCode.INCONSISTENT_CLUSTER_ID, refused.errorCode());
    assertEquals(
        "node n3 belongs to cluster former, but its controller to cluster c", refused.getMessage());
  }

  /** A node that goes on as if nothing had happened would serve clients of one from the other. */
  @Test
  void registrationInAnotherClusterIsToldWhenItComesLater() throws Exception {
    acceptRegistrations();
    serve(CommandAddresses.FORWARD_HEARTBEAT, beat -> Future.succeededFuture(answer(beat)));
    BrokerLifecycleVerticle broker = broker();
    await(vertx.deployVerticle(broker));
    clusterId = "former";
    Future<Void> serving = broker.serve(OPEN, NO_LOGIN);
    assertEquals(ErrorCode.INCONSISTENT_CLUSTER_ID, await(broker.refused()).errorCode());
    assertThrows(ApiException.class, () -> await(serving));
  }

  private <Q, R> void serve(Address<Q, R> address, Function<Q, Future<R>> handler)
      throws Exception {
    Promise<Void> served = Promise.promise();
    context.runOnContext(v -> bus.serve(address, handler).onComplete(served));
    await(served.future());
  }

  private static <T> T await(Future<T> future) throws Exception {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof ApiException refused) {
        throw refused;
      }
      throw failed;
    }
  }
}
