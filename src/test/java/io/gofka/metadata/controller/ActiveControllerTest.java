package io.gofka.metadata.controller;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.TestLoop.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Principal;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.Command;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.command.Commands;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.command.ProbeNode.Outcome;
import io.gofka.metadata.command.RegisterBroker;
import io.gofka.metadata.command.RegisterBroker.Registration;
import io.gofka.metadata.command.RegisterController;
import io.gofka.metadata.decision.Features;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.ImageAddresses.CurrentImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.node.ForwardingVerticle;
import io.gofka.metadata.node.MetadataVerticle;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.MetadataSnapshot;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.NodeNames;
import io.gofka.protocol.message.AllocateProducerIdsRequest;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.gofka.protocol.message.DescribeQuorumRequest;
import io.gofka.protocol.message.DescribeQuorumResponse;
import io.gofka.protocol.message.DescribeQuorumResponse.PartitionData;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.RemoveRaftVoterRequest;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.TopicRemovalRecord;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.Requests;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A controller whose log the test commands: leadership, brokers that come and go, snapshots. */
@InCi
class ActiveControllerTest {
  private static final ControllerSettings SETTINGS =
      new ControllerSettings(Optional.empty(), 1_000, 2_000, 1_000_000, 0);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop client = new TestLoop(vertx);
  private final MemoryReplicatedLog log = new MemoryReplicatedLog(vertx, "n1");
  private final ControllerVerticle controller =
      new ControllerVerticle(bus, log, BrokerConfig.DEFAULTS, SETTINGS);
  private volatile ProbeNode.Result probed = new ProbeNode.Result(Outcome.SILENT, Optional.empty());
  private final BlockingQueue<Promise<ProbeNode.Result>> lateProbes = new LinkedBlockingQueue<>();
  private volatile boolean probesAreLate;

  @BeforeEach
  void start() throws Exception {
    await(vertx.deployVerticle(new MetadataVerticle(bus)));
    await(vertx.deployVerticle(new ForwardingVerticle(bus)));
    await(vertx.deployVerticle(controller));
    client.run(() -> bus.serve(CommandAddresses.PROBE_NODE, asked -> probe()));
  }

  private Future<ProbeNode.Result> probe() {
    if (!probesAreLate) {
      return Future.succeededFuture(probed);
    }
    Promise<ProbeNode.Result> late = client.promise();
    lateProbes.add(late);
    return late.future();
  }

  // Found by the simulator: a deposed leader told what a later one had changed.
  @Test
  void answerThatChangesNothingWaitsUntilItIsSureThatThisNodeLeads() throws Exception {
    log.lead("n1");
    awaitImage(image -> !image.clusterId().isEmpty());
    log.holdReads();
    Future<DeleteTopicsResponse> answered =
        client.begin(() -> later(Commands.DELETE_TOPICS, Requests.delete("missing")));
    assertFalse(answered.isComplete());
    log.releaseReads();
    await(answered);
  }

  // What a broker is told lets it lead for a while: a deposed leader has nothing to promise.
  @Test
  void heartbeatIsAnsweredWhenItIsSureThatThisNodeLeads() throws Exception {
    log.lead("n1");
    Future<BrokerHeartbeat.Reply> answered = heartbeatHeldBack(active(1));
    assertFalse(answered.isComplete());
    log.releaseReads();
    assertFalse(await(answered).fenced());
  }

  @Test
  void heartbeatIsNotAnsweredByWhoIsDeposedMeanwhile() throws Exception {
    log.lead("n1");
    Future<BrokerHeartbeat.Reply> answered = heartbeatHeldBack(active(1));
    log.lead("n2");
    log.releaseReads();
    ApiException refused = assertThrows(ApiException.class, () -> await(answered));
    assertEquals(ErrorCode.NOT_CONTROLLER, refused.errorCode());
  }

  @Test
  void whatChangesNothingIsAnsweredWhenItIsSureThatThisNodeLeads() throws Exception {
    log.lead("n1");
    active(1);
    CreateTopicsRequest create = Requests.create(Requests.assigned("t", Requests.on(0, 1)));
    ask(Commands.CREATE_TOPICS, create);
    log.holdReads();
    var again = client.begin(() -> later(Commands.CREATE_TOPICS, create));
    log.readIsHeld().toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    assertFalse(again.isComplete());
    log.releaseReads();
    assertEquals(ErrorCode.TOPIC_ALREADY_EXISTS.code(), await(again).topics().get(0).errorCode());
  }

  private <Q, R> R ask(Command<Q, R> command, Q asked) throws Exception {
    return client.run(() -> later(command, asked));
  }

  private Registration register(RegisterBroker broker) throws Exception {
    return ask(Commands.REGISTER_BROKER, broker);
  }

  /** Asks on the present loop. */
  private <Q, R> Future<R> later(Command<Q, R> command, Q asked) {
    return ForwardingVerticle.ask(bus, command, asked, new Principal("User", "test"));
  }

  private ClusterImage image() throws Exception {
    return client.run(() -> bus.request(ImageAddresses.METADATA_IMAGE, new CurrentImage()));
  }

  /**
   * The log's clock goes as fast as the real one meanwhile: a controller whose clock jumps takes
   * itself to have stood still, and fences nobody at once.
   */
  private ClusterImage awaitImageWhileTimePasses(Predicate<ClusterImage> wanted) throws Exception {
    long lastMs = Clock.SYSTEM.nowMs();
    long deadlineMs = lastMs + Hang.LIMIT_MS;
    ClusterImage image = image();
    while (!wanted.test(image) && lastMs < deadlineMs) {
      long nowMs = Clock.SYSTEM.nowMs();
      log.elapse(nowMs - lastMs);
      lastMs = nowMs;
      image = image();
    }
    assertTrue(wanted.test(image), () -> "never came");
    return image;
  }

  private ClusterImage awaitImage(Predicate<ClusterImage> wanted) throws Exception {
    long deadline = System.nanoTime() + Hang.LIMIT.toNanos();
    ClusterImage image = image();
    while (!wanted.test(image) && System.nanoTime() < deadline) {
      image = image();
    }
    assertTrue(wanted.test(image), () -> "never came");
    return image;
  }

  private static RegisterBroker broker(int id, int process) {
    return broker(id, process, Map.of());
  }

  private static RegisterBroker broker(int id, int process, Map<String, VersionRange> features) {
    return new RegisterBroker(
        "n" + id,
        OptionalInt.of(id),
        Optional.of(new UUID(id, process)),
        List.of(),
        Optional.of(new HostPort("localhost", 42_000 + id)),
        Optional.empty(),
        List.of(),
        OptionalLong.empty(),
        features);
  }

  private BrokerHeartbeat beat(Registration registration, boolean wantShutDown) throws Exception {
    long offset = image().metadataOffset();
    return new BrokerHeartbeat(
        registration.brokerId(), registration.brokerEpoch(), offset, false, wantShutDown);
  }

  private BrokerHeartbeat.Reply heartbeat(Registration registration, boolean wantShutDown)
      throws Exception {
    BrokerHeartbeat beat = beat(registration, wantShutDown);
    return client.run(() -> bus.request(CommandAddresses.BROKER_HEARTBEAT, beat));
  }

  /** Its answer waits until it is sure who leads. */
  private Future<BrokerHeartbeat.Reply> heartbeatHeldBack(Registration registration)
      throws Exception {
    BrokerHeartbeat beat = beat(registration, false);
    log.holdReads();
    Future<BrokerHeartbeat.Reply> answered =
        client.begin(() -> bus.request(CommandAddresses.BROKER_HEARTBEAT, beat));
    log.readIsHeld().toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    return answered;
  }

  private Registration active(int id) throws Exception {
    Registration registration = register(broker(id, 1));
    heartbeat(registration, false);
    awaitImage(image -> image.isActive(id));
    return registration;
  }

  private static PartitionImage partition(ClusterImage image) {
    return image.topic("t").orElseThrow().partitions().get(0);
  }

  private void createTopic(Integer... replicas) throws Exception {
    var response =
        ask(
            Commands.CREATE_TOPICS,
            Requests.create(Requests.assigned("t", Requests.on(0, replicas))));
    assertEquals(ErrorCode.NONE.code(), response.topics().get(0).errorCode());
  }

  @Test
  void firstLeaderNamesTheClusterAndItsFeatures() throws Exception {
    log.lead("n1");
    ClusterImage image = awaitImage(now -> !now.clusterId().isEmpty());
    assertEquals((short) 1, image.featureLevels().get(Features.ELIGIBLE_LEADER_REPLICAS));
    log.lead("n2");
    log.lead("n1");
    assertEquals(image.clusterId(), awaitImage(now -> true).clusterId());
  }

  @Test
  void whoIsNotActiveSaysWhoIs() throws Exception {
    log.lead("n2");
    ApiException refused =
        assertThrows(
            ApiException.class,
            () ->
                client.run(
                    () ->
                        bus.request(
                            CommandAddresses.CONTROLLER_COMMAND,
                            new CommandRequest<>(
                                Commands.ALLOCATE_PRODUCER_IDS,
                                new AllocateProducerIdsRequest().brokerId(1),
                                Principal.ANONYMOUS,
                                60_000))));
    assertEquals(ErrorCode.NOT_CONTROLLER, refused.errorCode());
    assertTrue(refused.getMessage().contains("n2"), refused.getMessage());
  }

  @Test
  void followerAnnouncesWhatOthersHaveDecided() throws Exception {
    log.lead("n2");
    log.deliver(List.of(new ClusterRecord().clusterId("theirs")));
    assertEquals("theirs", awaitImage(now -> !now.clusterId().isEmpty()).clusterId());
  }

  @Test
  void lostLeadershipLeavesTheFateOfProposalsOpen() throws Exception {
    log.lead("n1");
    awaitImage(now -> !now.clusterId().isEmpty());
    log.hold();
    int before = log.proposed();
    Future<Registration> asked =
        client.run(() -> Future.succeededFuture(later(Commands.REGISTER_BROKER, broker(1, 1))));
    while (log.proposed() == before) {
      Thread.onSpinWait();
    }
    log.lead("n2");
    ApiException refused = assertThrows(ApiException.class, () -> await(asked));
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, refused.errorCode());
    assertTrue(image().brokers().isEmpty());
  }

  /** What its first step has begun may be committed: nobody may think that nothing was done. */
  @Test
  void leadershipLostBetweenTwoStepsLeavesTheFateOfTheCommandOpen() throws Exception {
    log.lead("n1");
    active(1);
    createTopic(1);
    log.hold();
    int before = log.proposed();
    log.loseLeadershipAfter(1); // The next process of a broker: its partitions first.
    probed = new ProbeNode.Result(Outcome.REFUSED, Optional.empty());
    ApiException refused = assertThrows(ApiException.class, () -> register(broker(1, 2)));
    assertTrue(log.proposed() > before);
    assertEquals(ErrorCode.REQUEST_TIMED_OUT, refused.errorCode());
  }

  @Test
  void stopLetsACommandProposeItsRemainingSteps() throws Exception {
    log.lead("n1");
    Registration former = register(broker(1, 1));
    log.lead("n1"); // In a new term, the fenced process is replaced without a probe.
    Promise<CommandResult<?>> answered = Promise.promise();

    log.atOnce(
        () -> {
          askOnce(Commands.REGISTER_BROKER, broker(1, 2)).onComplete(answered);
          controller.stop();
        });

    Registration next = (Registration) await(answered.future()).reply();
    assertTrue(next.brokerEpoch() > former.brokerEpoch());
  }

  @Test
  void stopRefusesARegistrationThatWaitsForAFencing() throws Exception {
    log.lead("n1");
    active(1);
    active(2);
    createTopic(1, 2);
    probesAreLate = true;
    log.lead("n1"); // In a new term, both brokers are suspected until their probes are answered.
    nextLateProbe();
    nextLateProbe();
    Future<CommandResult<?>> answered = beginCommand(Commands.REGISTER_BROKER, broker(1, 2));
    reportDead(nextLateProbe());
    quorum(); // The controller has the result of the probe before this answer.
    assertFalse(answered.isComplete());

    stopController();

    assertTrue(answered.isComplete(), "the registration is answered");
    assertNotController(answered);
  }

  @Test
  void registrationWhoseProbeEndsAfterTheStopIsRefused() throws Exception {
    log.lead("n1");
    register(broker(1, 1));
    probesAreLate = true;
    Future<CommandResult<?>> answered = beginCommand(Commands.REGISTER_BROKER, broker(1, 2));
    Promise<ProbeNode.Result> ofFormer = nextLateProbe();

    stopController();
    reportDead(ofFormer);

    assertNotController(answered);
  }

  @Test
  void stopRefusesAnElectionThatWaitsForReports() throws Exception {
    log.lead("n1");
    Registration leader = active(1);
    Registration outOfSync = register(broker(2, 1, Features.supported()));
    createTopic(1, 2);
    heartbeat(leader, true);
    heartbeat(outOfSync, false);
    awaitImage(now -> now.isActive(2) && !partition(now).hasLeader());
    Future<CommandResult<?>> answered =
        beginCommand(Commands.ELECT_BY_LOGS, new ElectByLogsRequest());

    stopController();

    assertTrue(answered.isComplete(), "the election is answered");
    assertNotController(answered);
  }

  /** Asks on the present loop, and doesn't try again. */
  private <Q, R> Future<CommandResult<?>> askOnce(Command<Q, R> command, Q asked) {
    return bus.request(
        CommandAddresses.CONTROLLER_COMMAND,
        new CommandRequest<>(command, asked, Principal.ANONYMOUS, Hang.NEVER_MS));
  }

  /** The same on the controller's loop, without waiting. */
  private <Q, R> Future<CommandResult<?>> beginCommand(Command<Q, R> command, Q asked) {
    Promise<CommandResult<?>> answered = Promise.promise();
    log.atOnce(() -> askOnce(command, asked).onComplete(answered));
    return answered.future();
  }

  private void stopController() throws Exception {
    Promise<Void> stopped = Promise.promise();
    log.atOnce(() -> controller.stop().<Void>mapEmpty().onComplete(stopped));
    await(stopped.future());
  }

  private static void assertNotController(Future<CommandResult<?>> answered) {
    ApiException refused = assertThrows(ApiException.class, () -> await(answered));
    assertEquals(ErrorCode.NOT_CONTROLLER, refused.errorCode());
  }

  private void reportDead(Promise<ProbeNode.Result> probe) throws Exception {
    var dead = new ProbeNode.Result(Outcome.REFUSED, Optional.empty());
    client.run(() -> Future.succeededFuture(probe.tryComplete(dead)));
  }

  private Promise<ProbeNode.Result> nextLateProbe() {
    Await.until("a broker is probed", () -> !lateProbes.isEmpty());
    return lateProbes.remove();
  }

  @Test
  void deadBrokerIsFencedAndItsPartitionsMove() throws Exception {
    log.lead("n1");
    Registration one = active(1);
    active(2);
    createTopic(1, 2);
    assertEquals(1, partition(image()).leader());
    probed = new ProbeNode.Result(Outcome.REFUSED, Optional.empty());
    client.run(
        () ->
            bus.request(
                CommandAddresses.BROKER_STREAM_BROKEN,
                new BrokerHeartbeat.StreamBroken(1, one.brokerEpoch())));
    ClusterImage image = awaitImage(now -> partition(now).leader() == 2);
    assertTrue(image.broker(1).orElseThrow().fenced());
    assertEquals(List.of(2), partition(image).isr());
  }

  @Test
  void silentBrokerIsFencedAndComesBackWithItsHeartbeat() throws Exception {
    log.lead("n1");
    Registration one = active(1);
    createTopic(1);
    awaitImageWhileTimePasses(now -> partition(now).leader() == PartitionImage.NO_LEADER);
    assertTrue(heartbeat(one, false).fenced());
    awaitImage(now -> partition(now).leader() == 1);
    assertFalse(heartbeat(one, false).fenced());
  }

  /** A broker is fenced, and what that means for its partition can't be proposed. */
  @Test
  void sweepThatABugHasEndedDoesNotKeepTheNextFromBeginning() throws Exception {
    log.lead("n1");
    active(1);
    createTopic(1);
    log.breakAfter(1);
    awaitImageWhileTimePasses(now -> now.broker(1).orElseThrow().fenced());
    assertEquals(1, partition(image()).leader());
    active(2);
    awaitImage(now -> partition(now).leader() == PartitionImage.NO_LEADER);
  }

  @Test
  void stoppingBrokerGivesUpItsLeadershipsFirst() throws Exception {
    log.lead("n1");
    Registration one = active(1);
    Registration two = active(2);
    createTopic(1, 2);
    assertFalse(heartbeat(one, true).shouldShutDown());
    awaitImage(now -> partition(now).leader() == 2);
    assertFalse(heartbeat(one, true).shouldShutDown(), "broker 2 hasn't heard of it");
    heartbeat(two, false);
    heartbeat(one, true);
    awaitImage(now -> now.broker(1).orElseThrow().fenced());
    assertTrue(heartbeat(one, true).shouldShutDown());
  }

  @Test
  void brokerThatTellsOfOtherEndpointsGoesOnMeanwhile() throws Exception {
    log.lead("n1");
    Registration one = active(1);
    log.hold();
    int before = log.proposed();
    RegisterBroker same = broker(1, 1);
    RegisterBroker moved =
        new RegisterBroker(
            same.nodeId(),
            same.brokerId(),
            same.incarnationId(),
            List.of(new Endpoint("PLAINTEXT", Optional.of("elsewhere"), 9092)),
            same.address(),
            same.rack(),
            same.logDirs(),
            OptionalLong.of(one.brokerEpoch()),
            same.features());
    Future<Registration> told = client.begin(() -> later(Commands.REGISTER_BROKER, moved));
    while (log.proposed() == before) {
      Thread.onSpinWait();
    }
    assertFalse(heartbeat(one, false).fenced());
    log.release();
    assertEquals(one.brokerEpoch(), await(told).brokerEpoch());
  }

  @Test
  void secondProcessOfANodeIsRefusedWhileTheFirstIsAlive() throws Exception {
    log.lead("n1");
    active(1);
    probed = new ProbeNode.Result(Outcome.ANSWERED, Optional.of(new UUID(1, 1)));
    ApiException refused = assertThrows(ApiException.class, () -> register(broker(1, 2)));
    assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION, refused.errorCode());
    probed = new ProbeNode.Result(Outcome.ANSWERED, Optional.of(new UUID(1, 2)));
    assertEquals(1, register(broker(1, 2)).brokerId());
  }

  /** Two processes want the place of a third; both ask for it, and one has the answer first. */
  @Test
  void processThatTookThePlaceMeanwhileIsNotReplacedForItsPredecessorsDeath() throws Exception {
    log.lead("n1");
    active(1);
    probesAreLate = true;
    Future<Registration> slow =
        client.run(() -> Future.succeededFuture(later(Commands.REGISTER_BROKER, broker(1, 2))));
    while (lateProbes.isEmpty()) {
      Thread.onSpinWait();
    }
    probesAreLate = false;
    probed = new ProbeNode.Result(Outcome.REFUSED, Optional.empty());
    Registration quick = register(broker(1, 3));
    heartbeat(quick, false);
    probed = new ProbeNode.Result(Outcome.ANSWERED, Optional.of(new UUID(1, 3)));
    lateProbes.remove().complete(new ProbeNode.Result(Outcome.REFUSED, Optional.empty()));
    ApiException refused = assertThrows(ApiException.class, () -> await(slow));
    assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION, refused.errorCode());
    assertEquals(quick.brokerEpoch(), image().broker(1).orElseThrow().epoch());
  }

  /** It is hardly registered and has sent no heartbeat yet. */
  @Test
  void ofTwoProcessesThatStartTogetherOneIsTheBroker() throws Exception {
    log.lead("n1");
    Registration first = register(broker(2, 1));
    probed = new ProbeNode.Result(ProbeNode.Outcome.ANSWERED, Optional.of(new UUID(2, 1)));
    ApiException refused = assertThrows(ApiException.class, () -> register(broker(2, 2)));
    assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION, refused.errorCode());
    assertEquals(first.brokerEpoch(), image().broker(2).orElseThrow().epoch());
  }

  /** Both were told the same of the one before, and then the first of them takes its place. */
  @Test
  void ofTwoProcessesThatFindTheirPredecessorDeadOneIsTheBroker() throws Exception {
    log.lead("n1");
    active(2);
    createTopic(2);
    probesAreLate = true;
    List<Future<Registration>> both = new ArrayList<>();
    client.run(
        () -> {
          for (int process = 2; process <= 3; process++) {
            both.add(later(Commands.REGISTER_BROKER, broker(2, process)));
          }
          return Future.succeededFuture();
        });
    List<Promise<ProbeNode.Result>> late = new ArrayList<>();
    while (late.size() < 2) {
      late.add(lateProbes.poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }
    probed = new ProbeNode.Result(Outcome.ANSWERED, Optional.of(new UUID(2, 2)));
    probesAreLate = false;
    // The controller may have asked on its own account, too.
    while (!both.stream().allMatch(Future::isComplete)) {
      late.forEach(each -> each.complete(new ProbeNode.Result(Outcome.REFUSED, Optional.empty())));
      late.clear();
      Promise<ProbeNode.Result> another = lateProbes.poll(10, TimeUnit.MILLISECONDS);
      if (another != null) {
        late.add(another);
      }
    }
    int registered = 0;
    for (Future<Registration> one : both) {
      try {
        await(one);
        registered++;
      } catch (ApiException refused) {
        assertEquals(ErrorCode.DUPLICATE_BROKER_REGISTRATION, refused.errorCode());
      }
    }
    assertEquals(1, registered);
  }

  @Test
  void largeSnapshotThatCannotBeReadEndsTheReplica() throws Exception {
    log.install(5, unreadable());
    awaitFailure();
    assertEquals(ClusterImage.EMPTY, image());
  }

  /** The entries behind the one that fits not must not be taken for its successors. */
  @Test
  void entryThatDoesNotFitBehindALargeSnapshotEndsTheReplica() throws Exception {
    log.lead("n2");
    ByteBuf snapshot = largeSnapshot();
    log.atOnce(
        () -> {
          log.install(7, snapshot);
          log.deliver(List.of(new TopicRemovalRecord().topicId(Images.id("none"))));
          log.deliver(List.of(new TopicRecord().topicId(Images.id("later")).name("later")));
        });
    awaitFailure();
    assertEquals(7, awaitImage(now -> now.metadataOffset() == 7).metadataOffset());
  }

  @Test
  void startFailsWithALargeSnapshotThatCannotBeRead() throws Exception {
    assertThrows(
        IllegalStateException.class,
        () -> startAnother(another -> another.install(5, unreadable())));
  }

  @Test
  void officeLostBeforeTheClusterHasANameDoesNotFailTheStart() throws Exception {
    startAnother(
        another -> {
          another.hold();
          another.lead("n1");
        });
  }

  /** Starts one more controller, whose log says something before it is open. */
  private static void startAnother(Consumer<MemoryReplicatedLog> says) throws Exception {
    Vertx vertx = TestVertx.create();
    try {
      Bus bus = new Bus(vertx);
      MemoryReplicatedLog log = new MemoryReplicatedLog(vertx, "n1");
      CompletableFuture<Void> open = new CompletableFuture<>();
      log.openOnly(open);
      await(vertx.deployVerticle(new MetadataVerticle(bus)));
      Future<String> started =
          vertx.deployVerticle(new ControllerVerticle(bus, log, BrokerConfig.DEFAULTS, SETTINGS));
      log.opening().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      says.accept(log);
      open.complete(null);
      log.lead("n2");
      await(started);
    } finally {
      await(vertx.close());
    }
  }

  private void awaitFailure() {
    Await.until("the replica fails", () -> log.failure().isPresent());
  }

  private static ByteBuf largeSnapshot() {
    ByteBuf content =
        MetadataSnapshot.encode(Images.withTopic(Images.cluster(1), "large", 9_000, 1));
    assertTrue(content.readableBytes() > ControllerVerticle.MAX_SNAPSHOT_BYTES_ON_LOOP);
    return content;
  }

  private static ByteBuf unreadable() {
    byte[] bytes = new byte[ControllerVerticle.MAX_SNAPSHOT_BYTES_ON_LOOP + 1];
    Arrays.fill(bytes, (byte) -1);
    return Unpooled.wrappedBuffer(bytes);
  }

  private DescribeQuorumResponse quorum() throws Exception {
    return ask(Commands.DESCRIBE_QUORUM, new DescribeQuorumRequest());
  }

  private ErrorCode errorOfRemoving(String clusterId, int voterId) {
    RemoveRaftVoterRequest remove =
        new RemoveRaftVoterRequest()
            .clusterId(clusterId)
            .voterId(voterId)
            .voterDirectoryId(MemoryReplicatedLog.DIRECTORY);
    return assertThrows(ApiException.class, () -> ask(Commands.REMOVE_RAFT_VOTER, remove))
        .errorCode();
  }

  @Test
  void removedControllerOfAnotherReleaseStopsHoldingBackFeaturesButAVoterDoesNot()
      throws Exception {
    log.lead("n1");
    var other = new TreeMap<>(Features.supported());
    other.put("other.version", new VersionRange((short) 0, (short) 1));
    for (String nodeId : List.of("n1", "removed")) {
      ask(
          Commands.REGISTER_CONTROLLER,
          new RegisterController(
              nodeId, OptionalInt.empty(), new UUID(1, 1), List.of(), Optional.empty(), other));
    }
    assertEquals(Set.of("n1", "removed"), controllersWithFeatures(image()));
    ClusterImage later =
        awaitImageWhileTimePasses(
            image -> {
              log.elapse(1_000);
              return !controllersWithFeatures(image).contains("removed");
            });
    assertEquals(Set.of("n1"), controllersWithFeatures(later));
  }

  private static Set<String> controllersWithFeatures(ClusterImage image) {
    return image.controllers().values().stream()
        .filter(node -> !node.features().isEmpty())
        .map(ControllerImage::nodeId)
        .collect(Collectors.toSet());
  }

  @Test
  void oldBrokerIsServedUntilTheLevelIsRaisedAndThenGetsTheRemedy() throws Exception {
    log.deliver(List.of(new ClusterRecord().clusterId("old")));
    log.lead("n1");
    RegisterBroker old = broker(2, 1, Images.featuresUpTo(4));
    Registration registration = register(old);
    heartbeat(registration, false);
    assertFalse(Features.hasRequiredLevel(awaitImage(image -> image.isActive(2))));

    log.atOnce(controller::allowRequiredLevel);
    awaitImage(Features::hasRequiredLevel);

    assertEquals(
        ErrorCode.STALE_BROKER_EPOCH,
        assertThrows(ApiException.class, () -> heartbeat(registration, false)).errorCode());
    ApiException refused = assertThrows(ApiException.class, () -> register(old));
    assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.errorCode());
    assertTrue(refused.getMessage().endsWith(Features.UPGRADE_REMEDY), refused.getMessage());
  }

  @Test
  void controllerRaisesTheLevelWhenItBecomesActive() throws Exception {
    log.deliver(List.of(new ClusterRecord().clusterId("old")));
    log.atOnce(controller::allowRequiredLevel);

    log.lead("n1");

    awaitImage(Features::hasRequiredLevel);
  }

  @Test
  void quorumIsDescribed() throws Exception {
    log.lead("n1");
    active(1);
    PartitionData quorum = quorum().topics().get(0).partitions().get(0);
    assertEquals(1, quorum.leaderId());
    assertEquals(1, quorum.currentVoters().size());
    assertEquals(MemoryReplicatedLog.DIRECTORY, quorum.currentVoters().get(0).replicaDirectoryId());
    // Broker 1 is the same node.
    assertEquals(List.of(), quorum.observers());
    Registration two = active(2);
    heartbeat(two, false);
    DescribeQuorumResponse described = quorum();
    quorum = described.topics().get(0).partitions().get(0);
    assertEquals("", described.errorMessage());
    assertEquals("", quorum.errorMessage());
    assertEquals(1, quorum.observers().size());
    DescribeQuorumResponse.ReplicaState broker = quorum.observers().get(0);
    assertEquals(2, broker.replicaId());
    assertEquals("n2", NodeNames.in(described.unknownTaggedFields()).get(2));
    assertEquals(quorum.highWatermark(), broker.logEndOffset());
    assertTrue(broker.lastFetchTimestamp() > 0);
    assertEquals(broker.lastFetchTimestamp(), broker.lastCaughtUpTimestamp());
    assertEquals(ErrorCode.INCONSISTENT_CLUSTER_ID, errorOfRemoving("other", 1));
    assertEquals(ErrorCode.VOTER_NOT_FOUND, errorOfRemoving(null, 2));
    assertEquals(ErrorCode.INVALID_REQUEST, errorOfRemoving(null, 1));
  }

  @Test
  void snapshotIsTakenWhenEnoughHasBeenWrittenAndReadByAnother() throws Exception {
    log.lead("n1");
    active(1);
    for (int i = 0; i < 3 && log.taken().isEmpty(); i++) {
      ask(Commands.CREATE_TOPICS, Requests.create(Requests.topic("big" + i, 9_000, 1)));
    }
    Await.until("a snapshot is taken", () -> log.taken().isPresent());
    ByteBuf content = log.takenContent();
    long index = log.taken().orElseThrow().index();
    ClusterImage then = MetadataSnapshot.decode(index, content);
    assertTrue(then.topic("big0").isPresent());
    log.lead("n2");
    log.install(index + 500, content);
    log.deliver(List.of(new TopicRecord().topicId(Images.id("later")).name("later")));
    ClusterImage image = awaitImage(now -> now.topic("later").isPresent());
    assertEquals(index + 501, image.metadataOffset());
    assertEquals(
        then.topicsById().get(then.topic("big0").orElseThrow().id()),
        image.topic("big0").orElseThrow());
  }
}
