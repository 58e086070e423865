package io.gofka.metadata.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.metadata.command.BrokerHeartbeat;
import io.gofka.metadata.command.BrokerHeartbeat.Reply;
import io.gofka.metadata.command.ProbeNode;
import io.gofka.metadata.command.ProbeNode.Outcome;
import io.gofka.metadata.controller.BrokerLiveness.Effect;
import io.gofka.metadata.controller.BrokerLiveness.Follower;
import io.gofka.metadata.controller.BrokerLiveness.Predecessor;
import io.gofka.metadata.controller.BrokerLiveness.ProbeWanted;
import io.gofka.metadata.controller.BrokerLiveness.StateWanted;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.TopicRecord;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BrokerLivenessTest {
  private static final long SESSION_MS = 5_000;
  private static final long GRACE_MS = 10_000;

  private final BrokerLiveness liveness = new BrokerLiveness(SESSION_MS, GRACE_MS);
  private ClusterImage image = Images.cluster();

  private static UUID process(int id) {
    return new UUID(1, id);
  }

  /** Registers brokers and makes those active that are named. */
  private void brokers(int count, Integer... active) {
    for (int id = 1; id <= count; id++) {
      register(id, active);
    }
  }

  private void register(int id, Integer... active) {
    image =
        Images.apply(
            image,
            ToRecord.broker(
                new BrokerImage(
                    id,
                    "n" + id,
                    ToRecord.EPOCH_OF_ENTRY,
                    process(id),
                    List.of(),
                    Optional.of(new HostPort("h" + id, 42069)),
                    Optional.empty(),
                    !List.of(active).contains(id),
                    false,
                    List.of(),
                    new TreeMap<>())));
  }

  private BrokerImage broker(int id) {
    return image.broker(id).orElseThrow();
  }

  private void carryOut(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof StateWanted wanted) {
        image =
            Images.apply(
                image,
                new BrokerChangeRecord()
                    .brokerId(wanted.brokerId())
                    .brokerEpoch(wanted.epoch())
                    .fenced(wanted.fenced())
                    .inControlledShutdown(wanted.inControlledShutdown()));
      }
    }
  }

  private Heard heartbeat(int id, boolean wantShutDown, long nowMs) {
    return heartbeat(id, image.metadataOffset(), wantShutDown, nowMs);
  }

  private Heard heartbeat(int id, long metadataOffset, boolean wantShutDown, long nowMs) {
    BrokerHeartbeat heartbeat =
        new BrokerHeartbeat(id, broker(id).epoch(), metadataOffset, false, wantShutDown);
    return heard(image, heartbeat, true, nowMs);
  }

  private record Heard(Reply reply, List<Effect> effects) {}

  private Heard heard(
      ClusterImage committed, BrokerHeartbeat heartbeat, boolean inOrder, long nowMs) {
    List<Effect> effects = liveness.onHeartbeat(image, committed, heartbeat, inOrder, nowMs);
    return new Heard(liveness.answer(image, committed, heartbeat, nowMs), effects);
  }

  private static boolean fences(List<Effect> effects, int id) {
    return effects.stream()
        .anyMatch(
            effect ->
                effect instanceof StateWanted wanted && wanted.brokerId() == id && wanted.fenced());
  }

  private void threeBrokersInSync() {
    brokers(3, 1, 2, 3);
    image =
        Images.apply(
            image,
            new TopicRecord().topicId(Images.id("t")).name("t"),
            ToRecord.partition(
                Images.id("t"),
                0,
                new PartitionImage(List.of(1, 2, 3), List.of(1, 2, 3), 1, 0, 0)));
    liveness.onActive(image, 0);
  }

  @Test
  void restartedBrokersAreFencedTogetherWithASilentBroker() {
    threeBrokersInSync();
    assertEquals(List.of(), liveness.onReplaced(image, broker(1), 10));
    assertEquals(List.of(), liveness.onReplaced(image, broker(3), 20));
    assertFalse(fences(liveness.onTick(image, GRACE_MS - 1), 1));
    List<Effect> effects = liveness.onTick(image, GRACE_MS);
    assertTrue(fences(effects, 1) && fences(effects, 2) && fences(effects, 3));
  }

  @Test
  void deadBrokerIsFencedAsSoonAsOneSuccessorIsHeard() {
    threeBrokersInSync();
    assertEquals(List.of(), liveness.onReplaced(image, broker(1), 10));
    heartbeat(3, false, 11);
    List<Effect> effects = liveness.maybeEndPostponement(image, 11);
    assertTrue(fences(effects, 1));
    assertFalse(fences(effects, 2));
  }

  @Test
  void brokerIsActiveOnceItHasItsOwnRegistration() {
    brokers(1);
    liveness.onActive(image, 0);
    Heard behind = heartbeat(1, broker(1).epoch() - 1, false, 10);
    assertEquals(List.of(), behind.effects());
    assertEquals(new Reply(false, true, false), behind.reply());
    Heard there = heartbeat(1, broker(1).epoch(), false, 20);
    assertEquals(1, there.effects().size());
    carryOut(there.effects());
    assertTrue(broker(1).isActive());
    assertEquals(new Reply(true, false, false), heartbeat(1, false, 30).reply());
  }

  @Test
  void brokersAreToldByHowFarTheyFollowTheMetadata() {
    brokers(3, 1, 2, 3);
    long end = image.metadataOffset();
    liveness.onActive(image, 0);
    heartbeat(1, end, false, 10);
    heartbeat(2, end - 2, false, 20);
    assertEquals(
        List.of(
            new Follower(1, "n1", end, 10, 10),
            new Follower(2, "n2", end - 2, 20, BrokerLiveness.NEVER)),
        liveness.followers(image, 30));
    register(4); // More is committed: who then has what was the end before has kept up.
    heartbeat(1, end, false, 40);
    heartbeat(2, end - 1, false, 50);
    assertEquals(List.of(10L, BrokerLiveness.NEVER), caughtUp(60));
    heartbeat(2, image.metadataOffset(), false, 70);
    assertEquals(List.of(10L, 70L), caughtUp(80));
  }

  private List<Long> caughtUp(long nowMs) {
    return liveness.followers(image, nowMs).stream().map(Follower::lastCaughtUpMs).toList();
  }

  @Test
  void brokerThatIsNotHeardForMinutesFollowsNoMore() {
    brokers(1, 1);
    liveness.onActive(image, 0);
    heartbeat(1, false, 10);
    assertEquals(1, liveness.followers(image, 9 + BrokerLiveness.FOLLOWER_TIMEOUT_MS).size());
    assertEquals(List.of(), liveness.followers(image, 10 + BrokerLiveness.FOLLOWER_TIMEOUT_MS));
  }

  // Found by the simulator: it would have served beside the leaders elected in its place.
  @Test
  void brokerWhoseFencingIsDecidedIsNotToldToServeUntilWhatUndoesItHolds() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    ClusterImage committed = image;
    carryOut(liveness.onTick(image, SESSION_MS));
    BrokerHeartbeat late =
        new BrokerHeartbeat(1, broker(1).epoch(), committed.metadataOffset(), false, false);
    ClusterImage fenced = image;
    carryOut(liveness.onHeartbeat(image, committed, late, true, SESSION_MS + 1));
    assertTrue(broker(1).isActive());
    Reply reply = liveness.answer(image, committed, late, SESSION_MS + 1);
    assertTrue(reply.fenced(), "it was decided, and isn't committed yet");
    Heard heard = heard(committed, late, true, SESSION_MS + 2);
    assertTrue(heard.reply().fenced(), "it will be fenced for a moment");
    heard = heard(fenced, late, true, SESSION_MS + 3);
    assertTrue(heard.reply().fenced(), "it is");
    heard = heard(image, late, true, SESSION_MS + 4);
    assertFalse(heard.reply().fenced());
  }

  // Found by the simulator: fenced twice, and the second time unnoticed, as nothing was committed.
  @Test
  void brokerThatIsFencedTwiceBeforeTheFirstTimeIsUndoneIsNotToldToServeInBetween() {
    brokers(1);
    liveness.onActive(image, -GRACE_MS);
    ClusterImage fenced = image;
    BrokerHeartbeat beat =
        new BrokerHeartbeat(1, broker(1).epoch(), image.metadataOffset(), false, false);
    carryOut(heard(fenced, beat, true, 0).effects());
    ClusterImage active = image;
    carryOut(liveness.onTick(image, SESSION_MS));
    carryOut(heard(fenced, beat, true, SESSION_MS + 1).effects());
    assertTrue(broker(1).isActive());
    Heard heard = heard(active, beat, true, SESSION_MS + 2);
    assertTrue(heard.reply().fenced(), "it will be fenced once more");
    assertFalse(heard(image, beat, true, SESSION_MS + 3).reply().fenced());
  }

  @Test
  void silentBrokerIsFencedWhenItsSessionIsOver() {
    brokers(2, 1, 2);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 1_000);
    heartbeat(2, false, 3_000);
    assertFalse(fences(liveness.onTick(image, 1_000 + SESSION_MS - 1), 1));
    List<Effect> effects = liveness.onTick(image, 1_000 + SESSION_MS);
    assertTrue(fences(effects, 1));
    assertFalse(fences(effects, 2));
  }

  /** As after kill -STOP, or when its machine has gone. */
  @Test
  void silentBrokerThatNobodyAnswersForIsFencedWhenItsLeaseIsOver() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 1_000);
    long epoch = broker(1).epoch();
    var silent = new ProbeNode.Result(Outcome.SILENT, Optional.empty());
    liveness.onProbed(image, 1, epoch, silent, 1_010); // Of the beginning.
    assertEquals(List.of(), liveness.onTick(image, 1_000 + SESSION_MS / 5 - 1));
    assertEquals(1, liveness.onTick(image, 1_000 + SESSION_MS / 5).size(), "it is asked for");
    assertEquals(List.of(), liveness.onProbed(image, 1, epoch, silent, 3_500));
    long leaseEndMs = 1_000 + BrokerLiveness.leaseMs(SESSION_MS);
    assertFalse(fences(liveness.onTick(image, leaseEndMs - 1), 1));
    assertTrue(fences(liveness.onTick(image, leaseEndMs), 1));
  }

  @Test
  void silentBrokerWhoseProcessAnswersHasItsWholeSession() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 1_000);
    long epoch = broker(1).epoch();
    var silent = new ProbeNode.Result(Outcome.SILENT, Optional.empty());
    var same = new ProbeNode.Result(Outcome.ANSWERED, Optional.of(process(1)));
    liveness.onProbed(image, 1, epoch, silent, 1_010);
    liveness.onTick(image, 2_500);
    liveness.onProbed(image, 1, epoch, silent, 3_000);
    assertEquals(1, liveness.onTick(image, 3_500).size(), "asked for again");
    assertEquals(List.of(), liveness.onProbed(image, 1, epoch, same, 3_510));
    assertFalse(fences(liveness.onTick(image, 1_000 + SESSION_MS - 1), 1));
    assertTrue(fences(liveness.onTick(image, 1_000 + SESSION_MS), 1));
  }

  @Test
  void newControllerFencesNobodyForSilenceDuringTheGracePeriod() {
    brokers(1, 1);
    liveness.onActive(image, 100);
    assertFalse(fences(liveness.onTick(image, 100 + GRACE_MS - 1), 1));
    assertTrue(fences(liveness.onTick(image, 100 + GRACE_MS), 1));
  }

  @Test
  void newControllerAsksForEveryActiveBrokerAtOnceAndFencesWhoRefuses() {
    brokers(3, 1, 2);
    List<Effect> effects = liveness.onActive(image, 100);
    assertEquals(
        List.of(
            new ProbeWanted(1, broker(1).epoch(), "n1", new HostPort("h1", 42069)),
            new ProbeWanted(2, broker(2).epoch(), "n2", new HostPort("h2", 42069))),
        effects);
    var refused = new ProbeNode.Result(Outcome.REFUSED, Optional.empty());
    var same = new ProbeNode.Result(Outcome.ANSWERED, Optional.of(process(2)));
    assertTrue(fences(liveness.onProbed(image, 1, broker(1).epoch(), refused, 105), 1));
    assertEquals(List.of(), liveness.onProbed(image, 2, broker(2).epoch(), same, 105));
  }

  @Test
  void brokenStreamIsSuspicionAndAnotherProcessInItsPlaceIsProof() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 10);
    long epoch = broker(1).epoch();
    var silent = new ProbeNode.Result(Outcome.SILENT, Optional.empty());
    assertEquals(List.of(), liveness.onProbed(image, 1, epoch, silent, 15), "of the beginning");
    assertEquals(1, liveness.onStreamBroken(image, 1, epoch, 20).size());
    assertEquals(List.of(), liveness.onStreamBroken(image, 1, epoch, 21), "asked already");
    assertEquals(List.of(), liveness.onProbed(image, 1, epoch, silent, 30));
    assertEquals(List.of(), liveness.onTick(image, 40));
    long again = 30 + BrokerLiveness.PROBE_INTERVAL_MS;
    assertEquals(1, liveness.onTick(image, again).size(), "asked once more");
    var other = new ProbeNode.Result(Outcome.ANSWERED, Optional.of(process(9)));
    assertTrue(fences(liveness.onProbed(image, 1, epoch, other, again + 1), 1));
  }

  @Test
  void brokerThatIsHeardMeanwhileIsNotDead() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 10);
    long epoch = broker(1).epoch();
    liveness.onStreamBroken(image, 1, epoch, 20);
    heartbeat(1, false, 25);
    var refused = new ProbeNode.Result(Outcome.REFUSED, Optional.empty());
    assertEquals(List.of(), liveness.onProbed(image, 1, epoch, refused, 30));
  }

  @Test
  void answerFromBeforeAStreamBrokeIsAskedForAgain() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 10);
    long epoch = broker(1).epoch();
    assertEquals(List.of(), liveness.onStreamBroken(image, 1, epoch, 20), "still being asked for");
    var refused = new ProbeNode.Result(Outcome.REFUSED, Optional.empty());
    assertEquals(1, liveness.onProbed(image, 1, epoch, refused, 30).size());
    assertTrue(fences(liveness.onProbed(image, 1, epoch, refused, 35), 1));
  }

  @Test
  void brokenStreamOfAnEarlierProcessMeansNothing() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 10);
    assertEquals(List.of(), liveness.onStreamBroken(image, 1, broker(1).epoch() - 1, 20));
  }

  @Test
  void brokerStopsOnlyWhenAllOthersKnowWhoLeadsInItsPlace() {
    brokers(2, 1, 2);
    liveness.onActive(image, -GRACE_MS);
    long before = image.metadataOffset();
    heartbeat(2, before, false, 5);
    carryOut(heartbeat(1, true, 10).effects());
    assertTrue(broker(1).inControlledShutdown());
    assertFalse(broker(1).fenced());
    Heard waiting = heartbeat(1, true, 20);
    assertEquals(List.of(), waiting.effects(), "broker 2 hasn't heard of it");
    assertFalse(waiting.reply().shouldShutDown());
    heartbeat(2, image.metadataOffset(), false, 30);
    Heard free = heartbeat(1, true, 40);
    assertTrue(fences(free.effects(), 1));
    assertFalse(free.reply().shouldShutDown(), "not before that is committed");
    carryOut(free.effects());
    assertTrue(heartbeat(1, true, 50).reply().shouldShutDown());
    assertEquals(List.of(), heartbeat(1, true, 60).effects());
  }

  @Test
  void brokerDoesNotStopWhilePartitionsAreStillBeingMoved() {
    brokers(1, 1);
    liveness.onActive(image, -GRACE_MS);
    carryOut(heartbeat(1, true, 10).effects());
    BrokerHeartbeat heartbeat =
        new BrokerHeartbeat(1, broker(1).epoch(), image.metadataOffset(), false, true);
    assertEquals(List.of(), heard(image, heartbeat, false, 20).effects());
    assertTrue(fences(heard(image, heartbeat, true, 30).effects(), 1));
  }

  @Test
  void whoIsUnknownOrOutOfDateMustRegisterAgain() {
    brokers(1, 1);
    liveness.onActive(image, 0);
    BrokerHeartbeat unknown = new BrokerHeartbeat(7, 1, 1, false, false);
    BrokerHeartbeat stale = new BrokerHeartbeat(1, broker(1).epoch() - 1, 1, false, false);
    assertEquals(
        ErrorCode.BROKER_ID_NOT_REGISTERED,
        assertThrows(ApiException.class, () -> heard(image, unknown, true, 0)).errorCode());
    assertEquals(
        ErrorCode.STALE_BROKER_EPOCH,
        assertThrows(ApiException.class, () -> heard(image, stale, true, 0)).errorCode());
  }

  @Test
  void oldProcessIsNotMadeActiveWhileTheNextOneRegisters() {
    brokers(1);
    liveness.onActive(image, 0);
    liveness.onRegistering(1);
    assertEquals(List.of(), heartbeat(1, false, 10).effects());
    liveness.onRegistrationEnded(1);
    assertEquals(1, heartbeat(1, false, 20).effects().size());
  }

  @Test
  void placeOfAProcessIsFreeWhenItIsNotHeardAnyMore() {
    brokers(2, 1);
    liveness.onActive(image, -GRACE_MS);
    heartbeat(1, false, 100);
    assertEquals(Predecessor.UNCERTAIN, liveness.predecessor(broker(1), process(9), 200));
    assertEquals(Predecessor.GONE, liveness.predecessor(broker(1), process(1), 200));
    assertEquals(Predecessor.GONE, liveness.predecessor(broker(1), process(9), 100 + SESSION_MS));
    assertEquals(Predecessor.GONE, liveness.predecessor(broker(2), process(9), 200));
  }

  @Test
  void newControllerDoesNotKnowWhetherAProcessIsStillThere() {
    brokers(1, 1);
    liveness.onActive(image, 100);
    assertEquals(Predecessor.UNCERTAIN, liveness.predecessor(broker(1), process(9), 200));
    assertEquals(Predecessor.GONE, liveness.predecessor(broker(1), process(9), 100 + GRACE_MS));
  }

  // A single node that was paused must not fence itself, nor one that leads the others'
  // controllers.
  @Test
  void nobodyIsFencedForSilenceWhileTheControllerItselfStoodStill() {
    brokers(1, 1);
    liveness.onActive(image, 0);
    heartbeat(1, false, 20_000);
    long awakeMs = 20_000 + 3 * SESSION_MS;
    liveness.onStandstill(awakeMs);
    assertFalse(fences(liveness.onTick(image, awakeMs), 1));
    assertFalse(fences(liveness.onTick(image, awakeMs + SESSION_MS - 1), 1));
    assertTrue(fences(liveness.onTick(image, awakeMs + SESSION_MS), 1), "it is silent indeed");
  }
}
