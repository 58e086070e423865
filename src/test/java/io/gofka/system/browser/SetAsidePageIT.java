package io.gofka.system.browser;

import io.gofka.common.TopicIdPartition;
import io.gofka.log.aside.SetAsideFolder.Kind;
import io.gofka.log.aside.SetAsideNote;
import io.gofka.log.aside.SetAsideReason;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Set-aside folders on the page Nodes. */
@InLongRuns
class SetAsidePageIT {
  @RegisterExtension static final Browser BROWSER = new Browser();

  @TempDir Path data;

  private String folder(Kind kind, SetAsideReason reason) throws IOException {
    String name = kind.nameFor("orders-0", UUID.randomUUID());
    var partition = new TopicIdPartition(new UUID(1, 1), "orders", 0);
    var note = new SetAsideNote(partition, 1_000, 3_000, 0, reason, System.currentTimeMillis());
    Path staged = Files.createDirectory(data.resolve(name));
    Files.write(staged.resolve(SetAsideNote.FILE), note.encode());
    Files.move(staged, data.resolve("logs").resolve(name));
    return name;
  }

  @Test
  void foldersAppearAndOnlyAKeptFolderWarns() throws Exception {
    try (TestNode node = new TestNode().with("server.data_dir", data).with("http.port", 0)) {
      BROWSER.open(node.start().running().page().orElseThrow().resolve("/nodes").toString());
      BROWSER.see(folder(Kind.EXPIRING, SetAsideReason.DIVERGED));
      BROWSER.see("1,000 to 2,999");
      BROWSER.seeNot("records set aside");

      BROWSER.see(folder(Kind.KEPT, SetAsideReason.UNCLEAN_ELECTION));
      BROWSER.see("records set aside");
      BROWSER.see("has set records aside.");
      BROWSER.open("about:blank");
    }
  }
}
