package io.gofka.coordinator.group.streams;

import static io.gofka.coordinator.group.CoordinatorDriver.GROUP;
import static io.gofka.coordinator.group.streams.topology.Topologies.subtopology;
import static io.gofka.coordinator.group.streams.topology.Topologies.topology;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.ProducerIdAndEpoch;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.Bytes;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsOffsetsTest extends StreamsGroupFixture {
  private final StreamThread a = thread("a-1");
  private final StreamThread b = thread("b-1");

  @BeforeEach
  void createTopics() {
    topics(2);
  }

  private static CommitOffsets commit(StreamThread member, int epoch, int partition) {
    var offset =
        new CommitOffsets.Offset(new TopicPartition("in", partition), Uuids.ZERO, 7, -1, "");
    return new CommitOffsets(
        GROUP, epoch, member.id, Optional.empty(), OptionalLong.empty(), List.of(offset));
  }

  private void assertCommit(ErrorCode plain, ErrorCode inTransaction, CommitOffsets commit) {
    assertEquals(List.of(plain), driver.codes(driver.commit(commit)));
    var ofOlderProducer =
        new CommitOffsets(
            GROUP,
            commit.generationId(),
            commit.memberId(),
            Optional.empty(),
            OptionalLong.empty(),
            commit.offsets(),
            false);
    var sent =
        new CommitInTransaction(
            "id", new ProducerIdAndEpoch(1, (short) 0), Optional.empty(), ofOlderProducer);
    assertEquals(List.of(inTransaction), driver.codes(driver.commit(sent)));
  }

  @Test
  void olderEpochCommitsOnlyForATaskThatHasBeenActiveOnTheMemberSince() {
    standbys(1);
    settle(a);
    int old = a.epoch;
    settle(a, b);
    driver.failOver();
    assertEquals(Set.of(active(0), standby(1)), a.owned);

    assertCommit(ErrorCode.NONE, ErrorCode.NONE, commit(a, a.epoch, 0));
    assertCommit(ErrorCode.NONE, ErrorCode.NONE, commit(a, old, 0));
    assertCommit(ErrorCode.STALE_MEMBER_EPOCH, ErrorCode.ILLEGAL_GENERATION, commit(a, old, 1));
    assertCommit(ErrorCode.STALE_MEMBER_EPOCH, ErrorCode.ILLEGAL_GENERATION, commit(b, old, 1));
    a.leave();
    assertCommit(ErrorCode.UNKNOWN_MEMBER_ID, ErrorCode.UNKNOWN_MEMBER_ID, commit(a, old, 0));
  }

  @Test
  void offsetsOfItsInputCanBeDeletedOnlyWhenTheGroupIsEmpty() {
    settle(a);
    driver.commit("in", 7, a.epoch, a.id);
    driver.answer(driver.deleteOffsets("in"), DeleteOffsets.Result.class);
    assertEquals(7, driver.committed("in"));
    a.leave();
    driver.answer(driver.deleteOffsets("in"), DeleteOffsets.Result.class);
    assertEquals(-1, driver.committed("in"));
  }

  @Test
  void deletedGroupForgetsItsTopology() {
    settle(a);
    assertEquals(ErrorCode.NON_EMPTY_GROUP, driver.answer(driver.deleteGroup(), ErrorCode.class));
    a.leave();
    assertEquals(ErrorCode.NONE, driver.answer(driver.deleteGroup(), ErrorCode.class));
    assertTrue(driver.log().contains(new TopologyRecord(GROUP, Optional.empty())));
    driver.failOver();
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, this::described);
    settle(new StreamThread(driver, "b-1", topology(subtopology("0", "in"))));
  }

  private JoinGroupResult joinClassic() {
    var protocols = List.of(new JoinGroup.Protocol("stream", Bytes.EMPTY));
    return driver.joined(
        driver.join(
            new JoinGroup(
                GROUP,
                "",
                Optional.empty(),
                "client",
                "/127.0.0.1",
                10_000,
                10_000,
                "consumer",
                protocols,
                false,
                false,
                Optional.empty())));
  }

  @Test
  void emptyGroupChangesBetweenClassicAndStreamsWithItsOffsets() {
    driver.commit("in", 7, -1, "");
    JoinGroupResult classic = joinClassic();
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, a::beat);
    driver.leave(classic.memberId());

    settle(a);
    driver.failOver();
    assertEquals("Stable", described().state());
    assertEquals(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, joinClassic().error());
    a.leave();

    assertEquals(ErrorCode.NONE, joinClassic().error());
    driver.failOver();
    assertRefused(ErrorCode.GROUP_ID_NOT_FOUND, this::described);
    assertEquals(7, driver.committed("in"));
  }
}
