package io.gofka.cli.backup;

import io.gofka.cli.HelpCommand;
import picocli.CommandLine.Command;

/** {@code gofka backup}. */
@Command(
    name = "backup",
    description = BackupCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      RunBackup.class,
      ListBackup.class,
      VerifyBackup.class,
      RestoreBackup.class,
      ForgetTopic.class,
      HelpCommand.class
    },
    footer = {
      "",
      "Examples:",
      "  gofka backup run s3://safe/prod --every 5m --keep 7d",
      "  gofka backup verify s3://safe/prod --max-age 1h",
      "  gofka backup restore s3://safe/prod --topic orders --as orders-old --at 2h"
    })
public final class BackupCommand {
  public static final String SUMMARY = "Back up a running cluster, and restore topics and offsets.";
}
