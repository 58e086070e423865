package io.gofka.cli.doctor;

import io.gofka.log.disk.LogFiles;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InCi
class DamagedJournalTest {
  private static final String DAMAGED = "disks warning JOURNAL_DAMAGED";

  @TempDir Path data;

  private final TestNode node = new TestNode();

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void doctorNamesAJournalThatTheStartFoundDamaged() throws IOException {
    node.with("server.data_dir", data).start();
    node.stop();
    Files.write(data.resolve("logs/" + LogFiles.JOURNAL + 0), new byte[4096]);

    node.start();

    Await.slowlyUntil(() -> DAMAGED, () -> Doctor.at(node.address()).problems().contains(DAMAGED));
  }
}
