package io.gofka.streams.oracle;

import static io.gofka.streams.oracle.ChainExamples.crash;
import static io.gofka.streams.oracle.StreamsOracleTest.check;
import static io.gofka.streams.simulation.Deployment.START_MS;

import io.gofka.simulation.QuietLogs;
import io.gofka.streams.oracle.Chain.SlowPartition;
import io.gofka.streams.simulation.Deployment.Outage;
import io.gofka.support.InCi;
import io.gofka.support.InLongRuns;
import io.gofka.support.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A chain of applications on the simulated cluster computes what one application would. */
@ExtendWith(QuietLogs.class)
@InCi
class ChainsOracleTest {
  private static final Scenario HOURS = ChainExamples.hoursOfTenMinutes();

  @Test
  @InLongRuns
  void randomChainsAgreeWithTheOracle() {
    Seeds.of(2, 2, 30).forEach(seed -> check(Chains.of(seed)));
  }

  /** In these chains, a reader that goes by its input's timestamps alone has late records. */
  @Test
  void readersWaitForTheirWriters() {
    Seeds.exactly(LongStream.of(8, 20, 24, 30, 32, 35, 52, 53))
        .forEach(seed -> check(Chains.of(seed)));
  }

  @Test
  @InLongRuns
  void resultsComeAfterTheKeysOfASlowPartitionAreSampled() {
    check(Chains.of(902355914));
  }

  @Test
  @InLongRuns
  void hoursAreExactWhileTheWriterCatchesUp() {
    check(HOURS);
  }

  @Test
  @InLongRuns
  void hoursAreExactWhenTheReaderStartsWeeksAfterTheWriterHasRetired() {
    var retired = new Outage(START_MS + Duration.ofMinutes(5).toMillis(), Outage.FOREVER_MS, false);
    Outage weeks = crash(0, Duration.ofDays(21).toMillis());
    check(HOURS.in(Chain.PLAIN.withOutages(Map.of(0, List.of(retired), 1, List.of(weeks)))));
  }

  @Test
  @InLongRuns
  void hoursAreExactWhenTheReaderMayNotReadTheStatusOfTheWriter() {
    check(HOURS.in(Chain.PLAIN.withDenied(Set.of(1))));
  }

  @Test
  @InLongRuns
  void timeOfTheWriterCountsOnlyAfterItsRecordsAreRead() {
    check(HOURS.in(Chain.PLAIN.withSlow(List.of(new SlowPartition("s3", 2, 1_000)))));
  }

  @Test
  @InLongRuns
  void recordsOfASlowTaskOfAStatelessWriterAreNotLate() {
    check(ChainExamples.keysChangedByUnevenTasks());
  }

  @Test
  @InLongRuns
  void readerThatRestartsWaitsForTheWriterThatIsDown() {
    Scenario scenario = ChainExamples.oneOfTwoWritersIsDown();
    check(scenario);
    check(scenario.in(scenario.chain().withDenied(Set.of(2))));
  }

  @Test
  @InLongRuns
  void timeOfTheWriterCountsOnlyAfterItsCommit() {
    Chain slow = Chain.PLAIN.withSlow(List.of(new SlowPartition("s0", 0, 500)));

    check(HOURS.in(slow.withSlowCommits(Set.of(0))));
  }
}
