package io.gofka.metadata.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionCountsTest {
  @Test
  void internalPartitionsAreNamedBesideTheOthers() {
    PartitionCount offsets = PartitionCount.one(TopicImage.CONSUMER_OFFSETS);
    assertEquals("1 internal partition", offsets.text());
    assertEquals(
        "1 partition and 1 internal partition", PartitionCount.one("__mine").plus(offsets).text());
    assertEquals("1,200 partitions", new PartitionCount(1_200, 0).text());
    assertEquals("8+17", new PartitionCount(8, 17).cell());
  }

  /** Broker 3 is being added in the place of broker 2. */
  private static int outOfSync(Integer... isr) {
    return new PartitionImage(
            List.of(1, 3, 2),
            List.of(isr),
            List.of(),
            List.of(),
            1,
            0,
            0,
            List.of(3),
            List.of(2),
            LeaderRecoveryState.RECOVERED)
        .outOfSyncCount();
  }

  @Test
  void replicaThatIsBeingAddedIsNotMissedButAnOldOneIs() {
    assertEquals(0, outOfSync(1, 2));
    assertEquals(1, outOfSync(1));
    assertEquals(1, outOfSync(1, 3));
  }
}
