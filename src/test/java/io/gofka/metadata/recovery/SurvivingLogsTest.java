package io.gofka.metadata.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.OffsetAndEpoch;
import io.gofka.common.TopicIdPartition;
import io.gofka.metadata.election.InspectedLog;
import io.gofka.metadata.image.TierPointer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurvivingLogsTest {
  /** The log has offsets 10 to 19, in leader epoch 3. An epoch of -1 is unknown. */
  @ParameterizedTest
  @CsvSource({
    "5, 3, false", "5, 4, true", "5, -1, false",
    "15, 3, false", "15, 2, true", "15, -1, false",
    "25, 3, false", "25, 2, true", "25, -1, false"
  })
  void onlyAKnownEpochOfAnotherHistoryContradictsTheLog(
      long uploadedEnd, int uploadedEpoch, boolean isContradicted) {
    var partition = new TopicIdPartition(new UUID(1, 1), "t", 0);
    var log = new InspectedLog(partition, 0, 10, 20, 20, List.of(new OffsetAndEpoch(10, 3)));
    var logs = new SurvivingLogs(Optional.of(log), 10, List.of(), false, false);
    var pointer = new TierPointer(1, "c/t/0/1-0-00000000.manifest", 0, uploadedEnd, uploadedEpoch);

    assertEquals(isContradicted, logs.contradicts(pointer));
  }
}
