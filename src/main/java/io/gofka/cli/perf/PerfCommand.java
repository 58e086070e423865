package io.gofka.cli.perf;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code gofka perf}: the room for the measurements. */
@Command(
    name = "perf",
    description = PerfCommand.SUMMARY,
    abbreviateSynopsis = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {ProducePerf.class, ConsumePerf.class, LatencyPerf.class, HelpCommand.class})
public final class PerfCommand implements Callable<Integer> {
  public static final String SUMMARY = "Measure throughput and latency of a cluster.";

  @Mixin private ClientConnection connection;

  @Override
  public Integer call() {
    throw connection.mistake("Say what to measure: produce, consume or latency");
  }
}
