package io.gofka.coordinator.share.state;

import static io.gofka.coordinator.share.state.ShareState.NOT_SET;
import static io.gofka.coordinator.share.state.StateFixture.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ErrorCode;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.coordinator.share.state.StateOperation.Write;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where a group goes on when the new leader has another log. Logs are written as epoch@offset. */
class LostRecordsTest {
  private final StateFixture coordinator = new StateFixture(1);

  private static Read readOf(String log) {
    var epochs =
        new LogEpochs(
            Stream.of(log.split(" "))
                .map(start -> start.split("@"))
                .map(part -> new OffsetAndEpoch(Long.parseLong(part[1]), Integer.parseInt(part[0])))
                .toList());
    return new Read(KEY, epochs.lastEpoch(), Optional.empty(), epochs);
  }

  private void consume(Read read, long upTo) {
    coordinator.done(new Initialize(KEY, 1, 0));
    coordinator.done(read);
    for (long offset : List.of(upTo - 2, upTo - 1, upTo)) { // An update and a snapshot, at least.
      coordinator.done(new Write(KEY, 1, read.leaderEpoch(), offset, NOT_SET, List.of()));
    }
    coordinator.failOver();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "nothing is lost,               0@0 1@50,        0@0 1@50 2@100, 100",
    "the last epoch had no records, 0@0 1@100,       0@0 2@100,      100",
    "retention has deleted them,    0@0 1@50,        2@100,          100",
    "the end is lost,               0@0 1@50,        0@0 1@50 2@70,  70",
    "the first leader is back,      0@0 1@50,        0@0 2@120,      50",
    "back after several epochs,     0@0 1@30 3@60,   0@0 2@110 4@120, 30",
    "back with a shorter log,       0@0 1@50,        0@0 2@40,       40",
    "the logs have nothing in common, 1@0,           0@0 2@120,      0"
  })
  void groupGoesOnWhereTheLogsPart(String what, String before, String after, long startOffset) {
    consume(readOf(before), 100);
    assertEquals(startOffset, coordinator.done(readOf(after)).startOffset());
  }

  @Test
  void groupBeginsAgainIfTheLogsPartBeforeAllStoredEpochs() {
    String many =
        IntStream.rangeClosed(0, LogEpochs.MAX_STORED + 5)
            .mapToObj(epoch -> epoch + "@" + epoch)
            .collect(Collectors.joining(" "));
    consume(readOf(many), 100);
    assertEquals(0, coordinator.done(readOf("0@0 90@120")).startOffset());
  }

  @Test
  void epochsAreOutdatedByALeaderThatTellsNone() {
    consume(readOf("0@0"), 50);
    consume(new Read(KEY, 1), 100);
    assertEquals(90, coordinator.done(readOf("0@0 1@50 2@90")).startOffset());
  }

  @ParameterizedTest
  @CsvSource({"0@0 3@60, 100", "0@0 3@60 4@130, 100", "0@0 3@60 4@80, 80", "0@0 4@50, 50"})
  void resetMovesBackToTheFirstRecordThatWasWrittenAfterIt(String log, long startOffset) {
    coordinator.done(new Initialize(KEY, 1, 100, LogEpochs.from(100, 3)));
    coordinator.failOver();
    assertEquals(startOffset, coordinator.done(readOf(log)).startOffset());
  }

  @Test
  void leaderFromBeforeTheResetIsRefused() {
    coordinator.done(new Initialize(KEY, 1, 100, LogEpochs.from(100, 3)));
    assertEquals(ErrorCode.FENCED_LEADER_EPOCH, coordinator.ask(readOf("0@0 2@10")).error());
  }
}
