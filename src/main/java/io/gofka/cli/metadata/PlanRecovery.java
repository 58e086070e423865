package io.gofka.cli.metadata;

import io.gofka.log.tier.LazyBucket;
import io.gofka.metadata.recovery.Inspection;
import io.gofka.metadata.recovery.MetadataExport;
import io.gofka.metadata.recovery.RecoveryException;
import io.gofka.metadata.recovery.RecoveryFiles;
import io.gofka.metadata.recovery.RecoveryPlan;
import io.gofka.metadata.recovery.RecoveryPlanner;
import io.gofka.node.recovery.RecoverySearch;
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
      names = "--distrust",
      paramLabel = "FOLDER",
      split = ",",
      description =
          "Folders in the bucket whose unproven uploads are left out, and never deleted. The plan names such folders.")
  private List<String> distrusted = List.of();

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
    Optional<LazyBucket> bucket = bucket();
    RecoveryPlan plan;
    try {
      plan =
          new RecoveryPlanner(nodes, exports, Set.copyOf(lost), new SecureRandom())
              .plan(
                  bucket.map(
                      it ->
                          RecoverySearch.in(
                              it, Optional.ofNullable(history), Set.copyOf(distrusted))));
    } finally {
      bucket.ifPresent(LazyBucket::close);
    }
    requireLostNodesStopped(plan);
    PrivateFiles.write(out, RecoveryFiles.encode(plan));
    output.print(
        PlanReport.text(plan)
            + "\nWrote %s. Run `gofka metadata recover` with this file on %s."
                .formatted(out, String.join(", ", plan.nodes().keySet())),
        PlanReport.json(plan).put("file", out.toString()));
  }

  private Optional<LazyBucket> bucket() {
    Optional<RemoteConfig> remote = RemoteConfig.of(config().kafka());
    if (remote.isEmpty() && (history != null || !distrusted.isEmpty())) {
      throw new RecoveryException(
          (history != null ? "--history" : "--distrust")
              + " needs the bucket. Add --config with a broker's configuration.");
    }
    return remote.map(it -> LazyBucket.of(it, System.getenv()));
  }
}
