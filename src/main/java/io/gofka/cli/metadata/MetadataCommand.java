package io.gofka.cli.metadata;

import io.gofka.cli.HelpCommand;
import picocli.CommandLine.Command;

/** {@code gofka metadata}. */
@Command(
    name = "metadata",
    description = MetadataCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      ExportMetadata.class,
      InspectNode.class,
      PlanRecovery.class,
      RecoverNode.class,
      EndHold.class,
      RejoinQuorum.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka metadata export cluster.export",
      "  gofka metadata inspect node1.inspection --config node1.yaml",
      "  gofka metadata plan node1.inspection node2.inspection --out cluster.plan",
      "  gofka metadata recover cluster.plan --config node1.yaml",
      "  gofka metadata end-hold",
      "  gofka metadata rejoin --config node3.yaml"
    })
public final class MetadataCommand {
  public static final String SUMMARY = "Export the metadata, and recover from lost controllers.";
}
