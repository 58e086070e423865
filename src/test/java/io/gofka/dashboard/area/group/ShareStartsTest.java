package io.gofka.dashboard.area.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Offset;
import io.gofka.coordinator.group.share.DescribeShareOffsets.Result;
import io.gofka.dashboard.cluster.RecordJson;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShareStartsTest {
  private static final TopicIdPartition JOBS = new TopicIdPartition(new UUID(0, 1), "jobs", 0);

  private final ShareStarts starts = new ShareStarts();

  private List<String> answer(ErrorCode error, long startOffset, long lag, long nowMs) {
    Offset offset = new Offset(JOBS, error, startOffset, 0, lag);
    return starts.onAnswer(List.of(new Result("g", ErrorCode.NONE, List.of(offset))), nowMs);
  }

  @Test
  void positionKeepsItsTimeWhileItStandsAndStaysWhenItsStateCannotBeRead() {
    starts.of("g");
    assertEquals(List.of("g"), answer(ErrorCode.NONE, 10, 5, 1_000));
    assertEquals(List.of(), answer(ErrorCode.NONE, 10, 5, 2_000));
    assertEquals(List.of(), answer(ErrorCode.COORDINATOR_NOT_AVAILABLE, -1, -1, 3_000));

    assertEquals(
        "{\"jobs\":{\"0\":{\"offset\":10,\"at\":1000,\"lag\":5}}}",
        RecordJson.of(starts.of("g")).encode());
  }

  @Test
  void groupsTakeTurnsAfterTheWatchedOnesAndOneQuestionIsOpenAtATime() {
    IntStream.range(0, 80).forEach(i -> starts.of("g" + i));

    List<String> first = starts.due(Set.of("g79"), 0);
    assertEquals(List.of(), starts.due(Set.of(), 60_000));
    starts.onAnswer(List.of(), 60_000);

    assertEquals(ShareStarts.MAX_ASKED, first.size());
    assertEquals("g79", first.get(0));
    assertEquals("g49", starts.due(Set.of(), 61_000).get(0));
  }
}
