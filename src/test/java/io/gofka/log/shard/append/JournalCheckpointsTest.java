package io.gofka.log.shard.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.AppendResult;
import io.gofka.log.shard.ManualShardHost;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.disk.MemoryDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A checkpoint of many logs has begun, and no worker has synced a log yet. */
class JournalCheckpointsTest {
  private static final int LOGS = 100;
  private static final TopicImage TOPIC = ShardFixture.topic("orders", LOGS);
  private static final TopicIdPartition FIRST = TOPIC.partition(0);

  private final MemoryDisk disk = new MemoryDisk();
  private final ShardFixture fixture = new ShardFixture(disk);
  private final ManualShardHost host = fixture.host();

  @BeforeEach
  void beginCheckpoint() throws IOException {
    fixture.withJournals(ShardFixture.LARGE_JOURNAL);
    fixture.change(TOPIC, Map.of("gofka.durability", "fsync"));
    fixture.start();
    for (int i = 0; i < LOGS; i++) {
      assertEquals(ErrorCode.NONE, fixture.errorOfAppend(TOPIC.partition(i), "a"));
    }
    for (int minute = 0; minute < 30; minute++) {
      host.runAll();
      host.advance(TimeUnit.MINUTES.toMillis(1));
    }
    host.endTurn();
  }

  @Test
  void fourLogsSyncAtATimeAndDelayNoRead() {
    assertEquals(4, host.writes());
    assertEquals(0, host.orderedWork());

    host.runAll();

    assertEquals(
        LOGS,
        IntStream.range(0, LOGS)
            .mapToLong(i -> fixture.log(TOPIC.partition(i)).flushedOffset())
            .sum());
  }

  @Test
  void moreLogsSyncAtATimeWhenTheOtherFileFillsFaster() {
    for (int i = 0; i < 10; i++) {
      appendWhileNoLogSyncs("x".repeat(50_000));
    }

    host.runWrite();
    host.endTurn();

    assertEquals(16, host.writes());
  }

  @Test
  void folderOfARemovedLogIsRenamedOnlyAfterItsSync() {
    fixture.delete(FIRST);
    host.endTurn();
    while (host.orderedWork() > 0) {
      host.runOrdered();
      host.endTurn();
    }
    assertTrue(disk.isFolder(FIRST.toString()));

    host.runAll();

    assertFalse(disk.isFolder(FIRST.toString()));
  }

  private void appendWhileNoLogSyncs(String value) {
    List<AppendResult> answer = fixture.append(FIRST, value);
    while (host.hasWorkBeside()) {
      host.runBeside();
      host.endTurn();
    }
    assertEquals(List.of(ErrorCode.NONE), answer.stream().map(AppendResult::error).toList());
  }
}
