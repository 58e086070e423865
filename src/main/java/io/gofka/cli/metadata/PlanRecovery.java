package io.gofka.cli.metadata;

import io.gofka.log.tier.LazyBucket;
import io.gofka.metadata.recovery.Inspection;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.metadata.recovery.RecoveryPlanner;
import io.gofka.metadata.recovery.Uploads;
import io.gofka.node.recovery.RecoverySearch;
import io.gofka.node.recovery.UploadChoices;
import io.gofka.platform.config.RemoteConfig;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka metadata plan}. */
@Command(
    name = "plan",
    description =
        "Step 2 of a recovery, once: plan the new quorum, and show what may be lost. Changes no node."
            + " With tiered storage, it needs a broker's --config to read the bucket.",
    abbreviateSynopsis = true)
final class PlanRecovery extends OfflineStep {
  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "The inspections of all nodes, and exports if you have any.")
  private List<Path> files;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      required = true,
      description = "The plan to write. It contains credentials.")
  private Path out;

  @Option(
      names = "--lost",
      paramLabel = "NODE",
      split = ",",
      description = "Nodes that are gone for good, by their server.node_id, such as gofka-4.")
  private List<String> lost = List.of();

  @Option(
      names = "--history",
      paramLabel = "ID",
      description =
          "Whose uploads count, if a copy of the cluster has used the bucket. The command lists the choices when it needs one.")
  private String history;

  @Option(
      names = "--trust",
      paramLabel = "FOLDER",
      split = ",",
      description =
          "Folders in the bucket whose unproven uploads are taken. The command names the folders that need a choice.")
  private List<String> trusted = List.of();

  @Option(
      names = "--distrust",
      paramLabel = "FOLDER",
      split = ",",
      description = "Folders in the bucket whose unproven uploads are left out, and never deleted.")
  private List<String> distrusted = List.of();

  @Option(
      names = "--without-bucket",
      description =
          "Plan while the bucket is down. Uploads from after the metadata are left out, and never deleted.")
  private boolean withoutBucket;

  @Override
  void run() {
    List<Inspection> nodes = new ArrayList<>();
    Map<String, MetadataExport> exports = new TreeMap<>();
    for (Path file : files) {
      byte[] content = PrivateFiles.read(file);
      if (RecoveryFiles.Kind.of(content).equals(Optional.of(RecoveryFiles.Kind.EXPORT))) {
        exports.put(file.toString(), RecoveryFiles.export(file.toString(), content));
      } else {
        nodes.add(RecoveryFiles.inspection(file.toString(), content));
      }
    }
    RecoveryPlan plan =
        plan(new RecoveryPlanner(nodes, exports, Set.copyOf(lost), new SecureRandom()));
    requireLostNodesStopped(plan);
    PrivateFiles.write(out, RecoveryFiles.encode(plan), output.err());
    List<String> lines = new ArrayList<>(PlanReport.lines(plan));
    lines.add("");
    lines.add(
        "Wrote %s. Run `gofka metadata recover` with this file on %s."
            .formatted(out, String.join(", ", plan.nodes().keySet())));
    output.print(lines, PlanReport.json(plan).put("file", out.toString()));
  }

  private RecoveryPlan plan(RecoveryPlanner planner) {
    var choices =
        new UploadChoices(
            Optional.ofNullable(history), Set.copyOf(trusted), Set.copyOf(distrusted));
    Optional<RemoteConfig> remote = RemoteConfig.of(config().kafka());
    if ((withoutBucket || remote.isEmpty()) && !choices.equals(UploadChoices.NONE)) {
      throw new RecoveryException(
          "--history, --trust and --distrust need the bucket. "
              + (withoutBucket
                  ? "Leave out these options, or --without-bucket."
                  : "Add --config with a broker's configuration."));
    }
    if (withoutBucket) {
      return planner.plan(
          Optional.of(evidence -> Uploads.unread(evidence, "The plan has --without-bucket.")));
    }
    if (remote.isEmpty()) {
      return planner.plan(Optional.empty());
    }
    try (LazyBucket bucket = LazyBucket.of(remote.get(), System.getenv())) {
      return planner.plan(Optional.of(RecoverySearch.in(bucket, choices)));
    }
  }
}
