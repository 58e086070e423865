package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.tools.balance.BalanceRun.Settings;
import picocli.CommandLine.Option;

/** The options of commands that copy replicas. */
public final class RunOptions {
  private static final int MAX_BATCH = 1_000;

  @Option(
      names = "--throttle",
      paramLabel = "MIB",
      defaultValue = "" + Settings.DEFAULT_THROTTLE_MIB,
      description =
          "Maximum copy rate of each broker in MiB per second; 0 for no limit. Default:"
              + " ${DEFAULT-VALUE}.")
  private long throttleMib;

  @Option(
      names = "--batch",
      paramLabel = "COUNT",
      defaultValue = "" + Settings.DEFAULT_BATCH,
      description = "Number of partitions copied at the same time. Default: ${DEFAULT-VALUE}.")
  private int batch;

  public Settings settings(ClientConnection connection) {
    if (throttleMib < 0 || throttleMib > Settings.MAX_THROTTLE_MIB) {
      throw connection.mistake("--throttle takes MiB per second, or 0 for no limit");
    }
    if (batch < 1 || batch > MAX_BATCH) {
      throw connection.mistake("--batch takes 1 to " + MAX_BATCH);
    }
    return Settings.ofMib(batch, throttleMib);
  }
}
