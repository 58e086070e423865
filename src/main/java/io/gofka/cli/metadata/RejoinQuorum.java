package io.gofka.cli.metadata;

import io.gofka.common.Printable;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.directory.FileDataDirectory;
import io.gofka.node.recovery.FileRejoin;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** {@code gofka metadata rejoin}. */
@Command(
    name = "rejoin",
    description =
        "Set a stopped controller's damaged metadata aside. At its next start, the node copies the metadata from the other controllers, and gets a new vote. It deletes nothing.",
    abbreviateSynopsis = true)
final class RejoinQuorum extends OfflineStep {
  @Override
  void run() throws IOException {
    NodeConfig config = config();
    String node = config.server().nodeId();
    Path kept;
    try (FileDataDirectory data = FileDataDirectory.open(config.server().dataDir())) {
      data.claimFor(node);
      kept = FileRejoin.prepare(config, data);
    }
    output.print(
        Printable.lines(
            """
        The damaged metadata of node %s is kept in %s.
        Start the node. It copies the metadata and renews its vote, once a majority of the controllers runs without it.
        If that majority is lost, see docs/disaster-recovery.md.""",
            node, kept),
        new JsonObject().put("node", node).put("kept", kept.toString()));
  }
}
