package io.gofka.tools.doctor;

import static io.gofka.tools.election.Election.LogState.NOT_REPORTED;
import static io.gofka.tools.election.Election.LogState.READABLE;
import static io.gofka.tools.election.Election.LogState.UNREADABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.TopicPartition;
import io.gofka.common.WaitReason;
import io.gofka.tools.election.Election;
import io.gofka.tools.election.Election.Replica;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 1 has a log, 2 is down, 3 can't read its log, and 4 runs without reporting. */
class WaitFindingsTest {
  private static final Set<Integer> RUNNING = Set.of(1, 3, 4);

  private final WaitFindings findings = new WaitFindings(RUNNING, Set.of());

  private static Election waiting(int partition, WaitReason reason, int awaited) {
    return new Election(
        new TopicPartition("t", partition),
        -1,
        Optional.ofNullable(reason),
        List.of(awaited),
        List.of(
            new Replica(1, false, READABLE, 5, 0),
            new Replica(2, true, NOT_REPORTED, -1, -1),
            new Replica(3, true, UNREADABLE, -1, -1),
            new Replica(4, true, NOT_REPORTED, -1, -1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REPORTS_DUE | 4 | Wait.                                     | output of broker 4.
          NO_LOG      | 2 | Start broker 2.                           | Start broker 2.
          NO_LOG      | 3 | Repair the unreadable replica on broker 3 | has logged the error.
          LAST_COPY   | 2 | Start broker 2. Only if                   | elect-leaders --without 2'.
          LAST_COPY   | 3 | Repair the unreadable replica on broker 3 | elect-leaders --without 3'.
          LAST_COPY   | 4 | No report comes from the running broker 4 | --without 4 --topic t --partition 7'.
          CRASH       | 2 | Start broker 2. Otherwise                 | elect-leaders --without 2'.
          DIVERGED    | 1 | Choose a log                              | --without 1 --topic t --partition 7' shows the logs, and asks.
                      | 2 | Run 'gofka doctor'                        | release.
          """)
  void remedyBeginsWithTheWayThatLosesNothing(
      WaitReason reason, int awaited, String begin, String end) {
    String remedy = findings.of(List.of(waiting(7, reason, awaited))).get(0).remedy().orElseThrow();
    assertTrue(remedy.startsWith(begin) && remedy.endsWith(end), remedy);
  }

  @Test
  void nextCommandKeepsTheBrokersThatAreGivenUpAlready() {
    Finding finding =
        new WaitFindings(RUNNING, Set.of(3))
            .of(List.of(waiting(0, WaitReason.LAST_COPY, 2)))
            .get(0);
    assertTrue(finding.remedy().orElseThrow().endsWith("--without 2,3'."), finding::toString);
  }

  @Test
  void onlyLogWithRecordsCanBeChosenOverEmptyLogs() {
    var election =
        new Election(
            new TopicPartition("t", 7),
            -1,
            Optional.of(WaitReason.DIVERGED),
            List.of(1),
            List.of(
                new Replica(1, false, READABLE, 20, 0),
                new Replica(3, true, READABLE, 10, -1),
                new Replica(4, true, READABLE, 10, -1)));

    String remedy = findings.of(List.of(election)).get(0).remedy().orElseThrow();

    assertTrue(
        remedy.matches("Serve .*--without 3,4 --topic t .* aside .*--without 1 --topic t .*"),
        remedy);
  }

  @Test
  void choiceAgainstAnEmptiedLogWarnsOfDeletedRecordsAndReusedOffsets() {
    var election =
        new Election(
            new TopicPartition("t", 7),
            -1,
            Optional.of(WaitReason.DIVERGED),
            List.of(1),
            List.of(
                new Replica(1, false, READABLE, 39, -1),
                new Replica(3, true, READABLE, 38, 1),
                new Replica(4, true, READABLE, 37, 1)));

    Finding finding = findings.of(List.of(election)).get(0);

    assertTrue(finding.text().contains("deleted on broker 1, but not on broker 3"), finding::text);
    assertTrue(
        finding
            .remedy()
            .orElseThrow()
            .matches("Serve .*--without 1 --topic t .* reuse offsets.*--without 3,4 --topic t .*"),
        finding::toString);
  }

  @Test
  void oldRecordsAreNotPromisedIfTheLongestOtherLogIsEmptiedToo() {
    var election =
        new Election(
            new TopicPartition("t", 7),
            -1,
            Optional.of(WaitReason.DIVERGED),
            List.of(1),
            List.of(
                new Replica(1, false, READABLE, 10, -1),
                new Replica(3, true, READABLE, 5, -1),
                new Replica(4, true, READABLE, 3, 1)));

    String remedy = findings.of(List.of(election)).get(0).remedy().orElseThrow();

    assertTrue(remedy.startsWith("Choose a log"), remedy);
  }

  @Test
  void manyPartitionsMakeFewFindings() {
    assertEquals(1, ofThousandPartitions(WaitReason.LAST_COPY, 2).size());
    List<Finding> diverged = ofThousandPartitions(WaitReason.DIVERGED, 1);
    assertEquals(11, diverged.size());
    assertTrue(diverged.get(10).text().contains("t-14 and 985 more"), diverged.get(10)::text);
  }

  private List<Finding> ofThousandPartitions(WaitReason reason, int awaited) {
    return findings.of(
        IntStream.range(0, 1_000).mapToObj(i -> waiting(i, reason, awaited)).toList());
  }
}
