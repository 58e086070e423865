package io.gofka.cli.metadata;

import io.gofka.cli.PlanOptions;
import io.gofka.common.Printable;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.recovery.FileNodeRecovery;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka metadata recover}. */
@Command(
    name = "recover",
    description =
        "Step 3 of a recovery, on each stopped node: carry out the plan. It can be repeated, and deletes nothing.",
    abbreviateSynopsis = true)
final class RecoverNode extends OfflineStep {
  @Parameters(paramLabel = "FILE", description = "The plan.")
  private Path file;

  @Mixin private PlanOptions options;

  @Override
  void run() throws IOException {
    RecoveryPlan plan = RecoveryFiles.plan(file.toString(), PrivateFiles.read(file));
    NodeConfig config = config();
    String node = config.server().nodeId();
    JsonObject json = PlanReport.json(plan).put("node", node);
    try (FileNodeRecovery disks = lock(config)) {
      if (disks.isRecovered(plan)) {
        output.print(
            "Node " + node + " has carried out this plan already.", json.put("done", true));
        return;
      }
      disks.check(plan);
      requireLostNodesStopped(plan);
      if (!options.confirmsOffline(
          output,
          out -> {
            PlanReport.lines(plan).forEach(out::println);
            out.println();
          })) {
        output.print(PlanOptions.UNCHANGED, json.put("done", false));
        return;
      }
      disks.recover(plan);
    }
    output.print(
        Printable.lines(
            """
        Node %s is recovered; its former metadata is kept in %s.
        Keep the lost machines off the network: nodes that reach only each other can serve clients.
        Recover the other nodes, then start all of them. Check topics, settings, users and ACLs.
        Then end the hold on retention, compaction and mirrors:
          gofka metadata end-hold""",
            node, config.server().dataDir().resolve(FileNodeRecovery.keptFolder(plan))),
        json.put("done", true));
  }
}
