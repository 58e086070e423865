package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.TestFolders;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@InCi
class NodeRollbackGuardTest {
  @Test
  void singleNodeWithItsLogsInTheDataDirectoryNoticesAnOldMetadataFolder(@TempDir Path folder)
      throws Exception {
    Path data = folder.resolve("data");
    Path metadata = data.resolve("metadata");
    Path backup = folder.resolve("backup");
    try (TestNode node = new TestNode()) {
      node.with("server.data_dir", data).with("kafka.log.dirs", data).start();
      node.stop();
      TestFolders.copy(metadata, backup);
      node.start();
      node.admin().createTopics(List.of(new NewTopic("later", 1, (short) 1))).all().get();
      node.stop();

      TestFolders.delete(metadata);
      TestFolders.copy(backup, metadata);

      String refusal = node.refusedStart();
      assertTrue(refusal.contains("The controllers have lost metadata"), refusal);
    }
  }
}
