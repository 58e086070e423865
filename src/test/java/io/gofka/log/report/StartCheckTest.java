package io.gofka.log.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogShards;
import io.gofka.log.report.RunFile.Replica;
import io.gofka.log.report.RunFile.State;
import io.gofka.log.report.StartCheck.Opened;
import io.gofka.log.report.StartCheck.Verdict;
import io.gofka.metadata.image.BrokerFacts;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerRun;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.FileDisks;
import io.gofka.platform.disk.FileReserve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartCheckTest {
  private static final TopicIdPartition ORDERS = new TopicIdPartition(new UUID(1, 1), "orders", 0);
  private static final RunFile.Name ONLY_SHARD = new RunFile.Name(0, new LogShards(1));
  private static final BrokerRun LAST_RUN = new BrokerRun(new UUID(2, 2), 20);
  private static final Opened NO_FOLDER = new Opened(Optional.empty(), 0, -1, 0, false, true);
  private static final Replica CLOSED = new Replica(State.CLOSED, 100, 5);

  @TempDir Path folder;
  private Optional<BrokerRun> lastServed = Optional.of(LAST_RUN);
  private Optional<String> bootId = Optional.of("same");

  @ParameterizedTest
  @CsvSource({
    "CACHED, same, 100, WHOLE",
    "CACHED, same, 99, LOST",
    "CACHED, other, 100, DOUBTFUL",
    "CACHED, other, 99, DOUBTFUL",
    "SYNCED, other, 100, WHOLE",
    "SYNCED, other, 99, LOST",
    "JOURNALED, other, 100, WHOLE",
    "JOURNALED, other, 99, LOST",
    "CLOSED, other, 100, WHOLE",
    "CLOSED, same, 99, LOST",
    "FAILED, same, 100, DOUBTFUL"
  })
  void verdictFollowsFromTheNoteAndTheBootId(
      State noted, String boot, long endOffset, Verdict expected) throws IOException {
    write(LAST_RUN, new Replica(noted, 100));
    bootId = Optional.of(boot);
    assertEquals(expected, judge(log(endOffset)));
    assertEquals(Verdict.LOST, judge(NO_FOLDER));
  }

  @ParameterizedTest
  @CsvSource({"JOURNALED, same, WHOLE", "JOURNALED, other, DOUBTFUL", "SYNCED, other, WHOLE"})
  void logWithoutItsJournalIsWholeOnlyInThePageCache(State noted, String boot, Verdict expected)
      throws IOException {
    write(LAST_RUN, new Replica(noted, 100));
    bootId = Optional.of(boot);
    assertEquals(expected, judge(new Opened(Optional.of("logs"), 120, 5, 0, false, false)));
  }

  @ParameterizedTest
  @CsvSource({"CACHED, same, LOST", "CACHED, other, DOUBTFUL", "SYNCED, other, WHOLE"})
  void damageBehindTheNotedOffsetMayHaveCostUnsyncedRecords(
      State noted, String boot, Verdict expected) throws IOException {
    write(LAST_RUN, new Replica(noted, 100));
    bootId = Optional.of(boot);
    assertEquals(expected, judge(new Opened(Optional.of("logs"), 120, 5, 0, true, true)));
  }

  @ParameterizedTest
  @CsvSource({"100, 5, DOUBTFUL", "100, 1029, LOST", "101, 6, DOUBTFUL"})
  void lastBatchMustHaveTheNotedEpoch(long endOffset, int lastEpoch, Verdict expected)
      throws IOException {
    write(LAST_RUN, new Replica(State.CACHED, 100, 5));
    bootId = Optional.of("other");
    assertEquals(
        expected, judge(new Opened(Optional.of("logs"), endOffset, lastEpoch, 0, false, true)));
  }

  @Test
  void unknownBootIdCountsAsChanged() throws IOException {
    bootId = Optional.empty();
    write(LAST_RUN, new Replica(State.CACHED, 100));
    assertEquals(Verdict.DOUBTFUL, judge(log(100)));
  }

  @Test
  void cleanStopDoesNotCoverAnotherFolder() throws IOException {
    write(LAST_RUN, CLOSED);
    assertEquals(Verdict.LOST, check().judge(ORDERS, NO_FOLDER, true));
    assertEquals(
        Verdict.LOST,
        check().judge(ORDERS, new Opened(Optional.of("logs"), 120, 4, 0, false, true), true));
  }

  @Test
  void snapshotOfAnEarlierRunIsLost() throws IOException {
    write(new BrokerRun(new UUID(2, 1), 10), CLOSED);
    assertEquals(Verdict.LOST, judge(log(100)));
  }

  @Test
  void earlierRegistrationOfTheLastRunCounts() throws IOException {
    write(new BrokerRun(LAST_RUN.incarnationId(), 10), CLOSED);
    assertEquals(Verdict.WHOLE, judge(log(100)));
  }

  @Test
  void diskOfAnotherBrokerIsLost() throws IOException {
    new RunFile(2, LAST_RUN, bootId, 1, Map.of(ORDERS, CLOSED)).write(disk(), ONLY_SHARD);
    assertEquals(Verdict.LOST, judge(log(100)));
  }

  @Test
  void damagedFileProvesNothing() throws IOException {
    write(LAST_RUN, CLOSED);
    Path file = folder.resolve("run.0of1");
    Files.writeString(file, Files.readString(file).replace(" 100 ", " 10 "));
    assertEquals(Verdict.LOST, judge(log(10)));
  }

  @Test
  void partitionWithoutFolderAndNoteIsNewUnlessADirectoryIsGone() throws IOException {
    new RunFile(1, LAST_RUN, bootId, 1, Map.of()).write(disk(), ONLY_SHARD);
    assertEquals(Verdict.WHOLE, judge(NO_FOLDER));
    new RunFile(1, LAST_RUN, bootId, 2, Map.of()).write(disk(), ONLY_SHARD);
    assertEquals(Verdict.LOST, judge(NO_FOLDER));
  }

  @Test
  void newestFileCountsWhateverTheNumberOfShards() throws IOException {
    write(LAST_RUN, CLOSED);
    var shards = new LogShards(3);
    new RunFile(
            1,
            new BrokerRun(new UUID(2, 3), 25),
            bootId,
            1,
            Map.of(ORDERS, new Replica(State.CACHED, 50)))
        .write(disk(), new RunFile.Name(shards.of(ORDERS), shards));
    assertEquals(Verdict.WHOLE, judge(log(50)));
  }

  @Test
  void afterAReleaseWithoutRunFilesOnlyACleanStopIsWhole() throws IOException {
    write(LAST_RUN, CLOSED);
    lastServed = Optional.empty();
    assertEquals(Verdict.DOUBTFUL, judge(log(100)));
    assertEquals(Verdict.WHOLE, check().judge(ORDERS, log(50), true));
    assertEquals(
        Verdict.LOST,
        check().judge(ORDERS, new Opened(Optional.of("logs"), 50, 5, 60, false, true), true));
  }

  private static Opened log(long endOffset) {
    return new Opened(Optional.of("logs"), endOffset, 5, 0, false, true);
  }

  private Disk disk() {
    return FileDisks.LOCAL.disk(folder.toString(), FileReserve.none());
  }

  private void write(BrokerRun run, Replica replica) throws IOException {
    new RunFile(1, run, bootId, 1, Map.of(ORDERS, replica)).write(disk(), ONLY_SHARD);
  }

  private Verdict judge(Opened log) throws IOException {
    return check().judge(ORDERS, log, false);
  }

  private StartCheck check() throws IOException {
    var broker =
        new BrokerImage(
            1,
            "n1",
            30,
            new UUID(2, 9),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            true,
            false,
            List.of(),
            BrokerFacts.of(Map.of()),
            lastServed,
            Optional.empty());
    return new StartCheck(broker, bootId, Map.of("logs", RunFile.readAll(disk(), ONLY_SHARD)));
  }
}
