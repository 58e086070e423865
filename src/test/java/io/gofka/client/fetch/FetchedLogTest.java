package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FetchedLogTest {
  private final FetchedLog log = new FetchedLog(2, new UUID(1, 1));

  private List<Integer> epochsBefore(long... offsets) {
    return LongStream.of(offsets).mapToObj(log::epochBefore).toList();
  }

  @Test
  void offsetHasTheEpochOfTheRecordBeforeIt() {
    log.onBatch(10, 3);
    log.onBatch(15, 3);
    log.onBatch(20, 7);

    assertEquals(List.of(2, 3, 3, 7), epochsBefore(10, 11, 20, 21));
  }

  @Test
  void whatIsFetchedAgainReplacesWhatWasKnown() {
    log.onBatch(10, 3);
    log.onBatch(20, 7);

    log.onBatch(15, 8);

    assertEquals(List.of(3, 8, 8), epochsBefore(15, 16, 21));
  }

  /** With the old epoch, the leader would take the new position for a truncated one. */
  @Test
  void offsetBehindDeletedRecordsHasNoEpoch() {
    log.onBatch(10, 3);

    log.onGap(20);

    assertEquals(List.of(3, -1), epochsBefore(20, 500));
  }

  @Test
  void committedOffsetIsNotUsedForAnotherTopic() {
    assertFalse(log.isSameTopic(new UUID(2, 2)));
  }
}
