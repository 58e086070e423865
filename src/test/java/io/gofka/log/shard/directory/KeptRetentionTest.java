package io.gofka.log.shard.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.log.Batches;
import io.gofka.log.aside.SetAsideFolder;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.disk.LogFiles;
import io.gofka.log.shard.DivergingShards;
import io.gofka.log.shard.ReplicatedShards.Broker;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.support.InCi;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A kept folder goes when its topic's time retention would have deleted all its records. */
@InCi
class KeptRetentionTest {
  private static final long HOUR_MS = 3_600_000;
  private static final long MINUTE_MS = 60_000;

  private final DivergingShards shards;
  private final Broker one;

  KeptRetentionTest() throws IOException {
    shards = new DivergingShards(Map.of("retention.ms", String.valueOf(HOUR_MS)));
    one = shards.one;
  }

  @AfterEach
  void stop() {
    shards.cluster.stop();
  }

  /** From offset 0, the folder is a whole log with indexes; otherwise it is a copy without. */
  private SetAsideFolder keep(int offset, long... timestampsMs) throws IOException {
    shards.append(offset);
    shards.isolate();
    for (long timestampMs : timestampsMs) {
      shards.cluster.append(shards.id, 1, Batches.plain(timestampMs, "kept"));
      shards.cluster.settle();
    }
    shards.electUncleanly(2);
    shards.reconnect();
    return SetAsideFolder.list(one.disk()).get(0);
  }

  private long nowMs() {
    return one.host().timestampMs();
  }

  private int foldersAfter(long durationMs) throws IOException {
    one.host().elapse(durationMs);
    one.shard().tidy();
    shards.cluster.advance(100);
    return SetAsideFolder.list(one.disk()).size();
  }

  private void assertGoesIn(long durationMs) throws IOException {
    assertEquals(1, foldersAfter(durationMs - MINUTE_MS));
    assertEquals(0, foldersAfter(2 * MINUTE_MS));
    assertEquals(List.of(), one.disk().files(SetAsideNote.FILE));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void newestRecordCountsAlsoIfItLiesInTheFutureAndIsNotTheLast(int offset) throws IOException {
    keep(offset, nowMs(), nowMs() + HOUR_MS / 2, nowMs(), nowMs(), nowMs(), nowMs());
    assertGoesIn(HOUR_MS + HOUR_MS / 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void recordsWithoutTimestampsAreAsOldAsTheirFile(int offset) throws IOException {
    var folder = keep(offset, RecordBatch.NO_TIMESTAMP);
    one.disk().noteWritten(folder.segments().get(0), nowMs() + HOUR_MS);
    assertGoesIn(2 * HOUR_MS);
  }

  @ParameterizedTest
  @ValueSource(ints = {RecordBatch.ATTRIBUTES_AT, 8})
  void damagedRecordsAreAsOldAsTheirFile(int position) throws IOException {
    String segment = keep(3, nowMs(), nowMs()).segments().get(0);
    one.disk().flip(segment, position, 6);
    one.disk().noteWritten(segment, nowMs() + HOUR_MS);
    assertGoesIn(2 * HOUR_MS);
  }

  /** A disaster recovery and release 0.3.0 leave no note. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void folderOfAnEarlierRunGoesToo(boolean hasNote) throws IOException {
    var folder = keep(0, nowMs());
    if (!hasNote) {
      one.disk().rename(LogFiles.in(folder.name(), SetAsideNote.FILE), folder.name() + "/other");
    }
    one.restart();
    assertGoesIn(HOUR_MS);
  }

  @ParameterizedTest
  @CsvSource({"cleanup.policy,compact,1", "retention.ms,-1,1", "cleanup.policy,'compact,delete',0"})
  void folderStaysWhileItsTopicHasNoTimeRetention(String key, String value, int left)
      throws IOException {
    keep(3, nowMs());
    shards.cluster.configure("t", Map.of(key, value));
    assertEquals(left, foldersAfter(1000 * HOUR_MS));
    shards.cluster.configure("t", Map.of("cleanup.policy", "delete", "retention.ms", "1000"));
    assertEquals(0, foldersAfter(0));
  }

  @Test
  void neitherTheLocalRetentionNorTheSizeCounts() throws IOException {
    keep(3, nowMs());
    shards.cluster.configure(
        "t",
        Map.of(
            "retention.ms",
            String.valueOf(HOUR_MS),
            "local.retention.ms",
            "1",
            "retention.bytes",
            "1"));
    assertGoesIn(HOUR_MS);
  }

  @Test
  void logThatIsPastTheRetentionIsNotSetAsideAtAll() throws IOException {
    shards.divergeAt(3);
    shards.electUncleanly(2);
    shards.append(7);
    shards.cluster.deleteBefore(shards.id, 10);
    one.host().elapse(HOUR_MS + MINUTE_MS);
    shards.reconnect();

    assertTrue(shards.state().isr().contains(1));
    assertEquals(List.of(), DivergingShards.setAside(one.disk()));
  }
}
