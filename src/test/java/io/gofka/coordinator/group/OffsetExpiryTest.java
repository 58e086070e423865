package io.gofka.coordinator.group;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.CoordinatorDriver.SETTINGS;
import static io.gofka.coordinator.group.Joins.sync;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.ListGroups;
import io.gofka.coordinator.runtime.HeapUse;
import io.gofka.log.message.FindEndOffsets;
import io.gofka.log.message.FindEndOffsets.EndOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OffsetExpiryTest {
  private static final long EIGHT_DAYS_MS = TimeUnit.DAYS.toMillis(8);
  private static final long LIMIT_BYTES = 100_000;

  private CoordinatorDriver world = new CoordinatorDriver();

  @BeforeEach
  void createTopic() {
    world.topic("t", 1);
  }

  private String join() {
    String member = world.joined(world.join(Joins.newcomer().subscribing("t").toJoin())).memberId();
    world.sync(sync(1, member, Map.of(member, "all")));
    return member;
  }

  private void stopGroupAt(long offset) {
    String member = join();
    assertEquals(ErrorCode.NONE, world.commit("t", offset, 1, member));
    world.leave(member);
  }

  private ErrorCode commit(String groupId, UUID topicId, OptionalLong retentionMs) {
    var offset = new CommitOffsets.Offset(new TopicPartition("t", 0), topicId, 5, -1, "");
    var commit = new CommitOffsets(groupId, -1, "", Optional.empty(), retentionMs, List.of(offset));
    return world.codes(world.commit(commit)).getFirst();
  }

  private void answerLogStart(long offset) {
    var question = (FindEndOffsets) world.questions().getFirst();
    assertEquals(FindEndOffsets.End.LOG_START, question.end());
    world.replyTo(0, List.of(new EndOffset(ErrorCode.NONE, offset, 0)));
  }

  private void nextCheck() {
    world.standStill(SETTINGS.offsetsRetentionCheckIntervalMs());
  }

  /** Commits for new groups, a second apart, until one is refused. */
  private List<String> fill(String prefix, int atMost) {
    List<String> ids = new ArrayList<>();
    while (ids.size() < atMost) {
      world.advance(1_000);
      String id = prefix + (9_999 - ids.size());
      if (commit(id, Uuids.ZERO, OptionalLong.empty()) != ErrorCode.NONE) {
        break;
      }
      ids.add(id);
      HeapUse use = world.core().heapUse();
      assertTrue(use.totalBytes() + use.spareBytes() <= LIMIT_BYTES, use::toString);
    }
    return ids;
  }

  private List<String> groupIds() {
    return world.core().list(new ListGroups(Set.of(), Set.of())).stream()
        .map(ListGroups.Listed::groupId)
        .toList();
  }

  @Test
  void stoppedGroupLastsUntilTheRecordAtItsOffsetIsDeleted() {
    stopGroupAt(5);
    world.standStill(100 * EIGHT_DAYS_MS);
    answerLogStart(5);
    assertEquals(5, world.committed("t"));

    nextCheck();
    answerLogStart(6);

    assertEquals(-1, world.committed("t"));
    assertEquals(List.of(), groupIds());
    assertEquals(HeapUse.NONE, world.core().heapUse());
  }

  @Test
  void offsetStaysWhileTheLogStartIsUnknown() {
    stopGroupAt(5);
    world.standStill(EIGHT_DAYS_MS);
    world.loseQuestion(0);
    nextCheck();
    world.replyTo(0, List.of(EndOffset.failed(ErrorCode.LEADER_NOT_AVAILABLE)));

    assertEquals(5, world.committed("t"));
  }

  @Test
  void lateAnswerTakesNothingFromAGroupThatIsBack() {
    stopGroupAt(5);
    world.standStill(EIGHT_DAYS_MS);
    world.join(Joins.newcomer().subscribing("t").toJoin());

    answerLogStart(100);

    assertEquals(5, world.committed("t"));
    assertEquals(0, world.core().heapUse().spareBytes());
  }

  @Test
  void retentionThatIsSetHoldsEvenAtTheDefaultValue() {
    world = new CoordinatorDriver(Map.of("offsets.retention.minutes", "10080"));
    createTopic();
    world.commit("t", 5, -1, "");

    world.standStill(EIGHT_DAYS_MS);

    assertEquals(-1, world.committed("t"));
  }

  @Test
  void offsetWithItsOwnRetentionOrOfAnEarlierTopicExpires() {
    commit(GROUP, Uuids.ZERO, OptionalLong.of(1_000));
    commit("earlier", new UUID(7, 7), OptionalLong.empty());

    world.standStill(EIGHT_DAYS_MS);

    assertEquals(List.of(), groupIds());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void atTheBoundTheOldestOffsetsGoAndNothingIsRefused(boolean failsOver) {
    world.limitMemory(LIMIT_BYTES);
    List<String> old = fill("old", Integer.MAX_VALUE);
    world.standStill(EIGHT_DAYS_MS);
    if (failsOver) {
      world.failOver();
    }

    int half = old.size() / 2;
    assertEquals(half, fill("new", half).size());

    List<String> left = old.stream().filter(groupIds()::contains).toList();
    assertEquals(old.subList(old.size() - left.size(), old.size()), left);
    assertTrue(left.size() > half * 0.9, left.size() + " of " + old.size());
    assertEquals(old.size() - half, fill("end", Integer.MAX_VALUE).size());
    assertEquals(List.of(), old.stream().filter(groupIds()::contains).toList());
  }

  @Test
  void stoppedGroupGivesWayWithAllItsMemory() {
    world.limitMemory(LIMIT_BYTES);
    stopGroupAt(5);
    world.standStill(EIGHT_DAYS_MS);
    assertEquals(0, world.core().heapUse().totalBytes());

    List<String> others = fill("new", Integer.MAX_VALUE);

    assertEquals(others.reversed(), groupIds());
  }

  @Test
  void groupThatIsBackDoesNotGiveWay() {
    world.limitMemory(LIMIT_BYTES);
    stopGroupAt(5);
    world.standStill(EIGHT_DAYS_MS);
    world.join(Joins.newcomer().subscribing("t").toJoin());

    world.request(
        (groups, step, id) -> {
          groups.dropSpare(step, Long.MAX_VALUE);
          step.answer(id, ErrorCode.NONE);
        });

    assertEquals(5, world.committed("t"));
  }
}
