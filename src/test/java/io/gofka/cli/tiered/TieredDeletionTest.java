package io.gofka.cli.tiered;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeTiersResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TieredDeletionTest {
  private static final long DAY_MS = 86_400_000;
  private static final String RESTORE =
      "Its uploaded records can be restored for 1 d with `gofka tiered restore clicks`. ";

  private static DescribeTiersResponse leader(int index, long start, long uploadedEnd) {
    var partition =
        new DescribeTiersResponse.DescribedTierPartition()
            .index(index)
            .startOffset(start)
            .uploadedEndOffset(uploadedEnd);
    return new DescribeTiersResponse()
        .deleteDelayMs(DAY_MS)
        .topics(
            List.of(new DescribeTiersResponse.DescribedTierTopic().partitions(List.of(partition))));
  }

  /** Both partitions end at offset 100. */
  private static String outlook(DescribeTiersResponse... answers) {
    return TieredDeletion.outlook("clicks", List.of(answers), Map.of(0, 100L, 1, 100L)).orElse("");
  }

  @Test
  void recordsAfterTheUploadsAndTheStartAreCounted() {
    assertEquals(
        RESTORE + "Up to 35 records aren't uploaded, and are lost",
        outlook(leader(0, 10, 70), leader(1, 95, 20)));
    assertEquals(
        RESTORE + "All records are uploaded", outlook(leader(0, 0, 100), leader(1, 0, 100)));
    assertEquals(
        "No record is uploaded, so none can be restored from the bucket",
        outlook(leader(0, 0, 0), leader(1, 50, 50)));
  }

  @Test
  void nothingIsCountedWithoutEveryLeader() {
    assertEquals(
        RESTORE
            + "All other records are lost; they can't be counted, because a leader doesn't answer",
        outlook(leader(0, 0, 100)));
  }

  @Test
  void nothingIsPromisedIfABrokerRefusesOrNamesNoDelay() {
    assertEquals("", outlook(leader(0, 0, 100), leader(1, 0, 100).deleteDelayMs(-1)));
    assertEquals(
        "",
        outlook(
            new DescribeTiersResponse().errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code())));
  }
}
