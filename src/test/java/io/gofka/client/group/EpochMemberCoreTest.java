package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.RetryBackoff;
import io.gofka.client.group.EpochMemberCore.Answer;
import io.gofka.client.group.MemberEffect.EpochHeartbeat;
import io.gofka.client.group.MemberEffect.Fail;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.group.MemberEffect.Lose;
import io.gofka.client.group.MemberEffect.ReleaseInstanceId;
import io.gofka.client.group.MemberEffect.Start;
import io.gofka.client.group.MemberEffect.Stop;
import io.gofka.client.value.Place;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EpochMemberCoreTest {
  private static final TopicPartition FIRST = new TopicPartition("orders", 0);
  private static final TopicPartition SECOND = new TopicPartition("orders", 1);
  private static final GroupSettings SETTINGS = GroupSettings.defaults();

  private final Ownership ownership = new Ownership();
  private final EpochMemberCore core =
      new EpochMemberCore(
          "m",
          ownership,
          SETTINGS,
          new Refusals(
              new Membership(
                  "g",
                  Optional.of("i"),
                  new Subscription.ToTopic("orders"),
                  new Place.Earliest(),
                  ""),
              SETTINGS),
          RetryBackoff.UNSET,
          new Random(1));
  private List<MemberEffect> effects = core.start(0);
  private long nowMs;

  private <T> Optional<T> decided(Class<T> type) {
    return effects.stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  /** The heartbeat that is under way, or else the next one. */
  private EpochHeartbeat heartbeat() {
    if (decided(EpochHeartbeat.class).isEmpty()) {
      nowMs = core.nextDeadlineMs();
      effects = core.onTick(nowMs);
    }
    return decided(EpochHeartbeat.class).orElseThrow();
  }

  private void assign(int epoch, TopicPartition... partitions) {
    answer(new Answer(epoch, 5_000, Optional.of(Set.of(partitions)), false));
    decided(Start.class)
        .ifPresent(start -> ownership.onStarted(start.number(), start.partitions()));
  }

  private void answer(Answer answer) {
    effects = core.onHeartbeat(heartbeat().turn(), answer, nowMs);
  }

  private void refuse(ErrorCode error) {
    effects = core.onRefused(heartbeat().turn(), error, nowMs);
  }

  @Test
  void assignmentThatWentToADelayedHeartbeatIsAskedForAgain() {
    assign(1);
    int complete = 0;
    for (int beat = 0; beat < 20; beat++) {
      complete += heartbeat().owned().isPresent() ? 1 : 0;
      answer(new Answer(1, 5_000, Optional.empty(), false));
    }
    assertEquals(2, complete);
  }

  @Test
  void revokedPartitionIsReportedUntilTheListenerHasFinishedAndThenGivenUpAtOnce() {
    assign(1, FIRST, SECOND);
    assign(1, FIRST);
    Stop stop = decided(Stop.class).orElseThrow();
    effects = core.onNoAnswer(heartbeat().turn(), nowMs);
    assertEquals(Optional.of(Set.of(FIRST, SECOND)), heartbeat().owned());
    assign(1, FIRST);

    effects = core.onStopped(stop.number(), nowMs);

    assertEquals(Optional.of(Set.of(FIRST)), decided(EpochHeartbeat.class).orElseThrow().owned());
  }

  @Test
  void heartbeatsFollowTheIntervalOfEachAnswerUpToTheMembersOwn() {
    assign(1);
    for (int i = 0; i < 10; i++) {
      answer(new Answer(1, 5_000, Optional.empty(), false));
    }
    assertEquals(nowMs + SETTINGS.heartbeatIntervalMs(), core.nextDeadlineMs());
    assertEquals(Optional.empty(), heartbeat().owned());

    answer(new Answer(1, 250, Optional.empty(), false));

    assertEquals(nowMs + 250, core.nextDeadlineMs());
  }

  @Test
  void assignmentWithUnknownTopicsIsAskedForAgain() {
    answer(new Answer(1, 5_000, Optional.of(Set.of()), true));

    assertTrue(heartbeat().owned().isPresent());
  }

  @Test
  void staleCommitKeepsThePartitionsAndAsksForTheNewEpoch() {
    assign(1, FIRST);
    assign(1, FIRST);

    effects = core.onCommitRefused(new Identity("m", 1), ErrorCode.STALE_MEMBER_EPOCH, nowMs);
    assertTrue(decided(EpochHeartbeat.class).isPresent());
    assign(2, FIRST);

    assertEquals(Optional.of(new Identity("m", 2)), core.committer());
    assertTrue(ownership.isWithListener(FIRST));
  }

  @Test
  void newEpochWithoutAPartitionThatIsStillHeldMeansThatItHasMoved() {
    assign(1, FIRST, SECOND);

    assign(2, FIRST);

    assertTrue(decided(Lose.class).orElseThrow().partitions().contains(SECOND));
    assertEquals(Set.of(FIRST), ownership.held());
  }

  @Test
  void fencedMemberLosesItsPartitionsAndJoinsAgainWithItsId() {
    assign(3, FIRST);

    refuse(ErrorCode.FENCED_MEMBER_EPOCH);

    assertEquals(Set.of(FIRST), decided(Lose.class).orElseThrow().partitions());
    assertEquals(Optional.empty(), core.committer());
    assertEquals(new Identity("m", 0), heartbeat().identity());
    assertEquals(Optional.of(Set.of()), heartbeat().owned());
  }

  @Test
  void onlyAMemberThatHasNeverJoinedTakesItsInstanceIdFromAnother() {
    refuse(ErrorCode.UNRELEASED_INSTANCE_ID);
    ReleaseInstanceId first = decided(ReleaseInstanceId.class).orElseThrow();
    assertTrue(first.mayReplace());
    effects = core.onReleased(first.turn(), nowMs);
    assign(1, FIRST);

    refuse(ErrorCode.UNKNOWN_MEMBER_ID);
    refuse(ErrorCode.UNRELEASED_INSTANCE_ID);

    assertFalse(decided(ReleaseInstanceId.class).orElseThrow().mayReplace());
  }

  @Test
  void groupOfAnotherTypeIsTriedWithTheClassicProtocolButNotForever() {
    ProtocolChoice choice = new ProtocolChoice(SETTINGS);
    refuse(ErrorCode.GROUP_ID_NOT_FOUND);

    assertTrue(choice.onFailed(decided(Fail.class).orElseThrow().cause().errorCode()));
    assertTrue(choice.isClassic());
    assertTrue(choice.onFailed(ErrorCode.INCONSISTENT_GROUP_PROTOCOL));
    assertTrue(choice.onFailed(ErrorCode.UNSUPPORTED_VERSION));
    assertFalse(choice.onFailed(ErrorCode.INCONSISTENT_GROUP_PROTOCOL));
  }
}
