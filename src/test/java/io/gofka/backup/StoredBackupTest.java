package io.gofka.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.Point;
import io.gofka.backup.restore.Restore;
import io.gofka.backup.restore.RestorePlan;
import io.gofka.backup.restore.RestorePlanner;
import io.gofka.backup.restore.Selection;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.ChainReader;
import io.gofka.backup.store.FileStorage;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.GroupView;
import io.gofka.protocol.record.RawRecords;
import io.gofka.protocol.record.RecordBatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Every release must restore the backups that earlier releases have written. The folder has two
 * rounds of a real node. Never write it again: a new version of the format gets a new folder.
 */
class StoredBackupTest {
  @Test
  void backupOfVersion1IsRestored() {
    var backup =
        new Backup(new FileStorage(Path.of("src/test/resources/io/gofka/backup/version-1")));
    var chains = new ChainReader(backup.storage(), Runnable::run);
    var target = new SimulatedTarget(new Random(0), backup.names().last().timestampMs());
    RestorePlan plan = new RestorePlanner(backup, chains, target, Selection.EVERYTHING).plan();
    assertEquals(
        new Restore.Outcome(2, 1, List.of(), List.of()),
        new Restore(plan, chains, target, Progress.NONE).carryOut());
    assertEquals(Guarantee.Level.NONE, plan.guarantee().level());

    SimulatedTarget.Topic orders = target.topics.get("orders");
    assertEquals(List.of("0 a", "1 b", "2 c", "3 d"), keys(orders.logs.get(0)));
    assertEquals(List.of(), keys(orders.logs.get(1)));
    assertEquals("-1", orders.settings.get("retention.ms"));
    assertEquals("compact", target.topics.get("_schemas").settings.get("cleanup.policy"));
    assertEquals(2, target.topics.get("_schemas").logs.get(0).end);
    assertEquals(
        Map.of("billing", Map.of(new TopicPartition("orders", 0), new GroupView.Offset(2, ""))),
        target.groups);

    Point first = backup.read(backup.names().first());
    assertEquals("Bf1O1x4gT-C99Am6JoBSog", first.clusterId());
    assertEquals(7 * BackupFixture.DAY_MS, first.keepMs());
    assertEquals(3, first.topic("orders").orElseThrow().offsetCount());
    assertTrue(first.clusterFile().contains("principal: User:saver"));
  }

  private static List<String> keys(SimulatedTarget.Log log) {
    List<String> texts = new ArrayList<>();
    for (RecordBatch batch : log.batches) {
      try (var records = new RawRecords(batch)) {
        while (records.next()) {
          texts.add(
              records.offset()
                  + " "
                  + new String(records.bytes(), records.keyAt(), records.keyLength(), UTF_8));
        }
      }
    }
    return texts;
  }
}
