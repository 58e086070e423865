package io.gofka.cli.streams;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.common.Clock;
import io.gofka.common.Units;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.Applications;
import io.gofka.streams.status.Completion;
import io.gofka.tools.inspect.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka streams complete}. */
@Command(
    name = "complete",
    description = {
      "Tell an application that its input is complete up to a time, after asking.",
      "Its windows up to that time close, once it has processed what its inputs have now."
    },
    abbreviateSynopsis = true)
final class CompleteCommand implements Callable<Integer> {
  private static final String FORMS = "now, an age such as 2h, or a time such as 2027-01-01T00:00Z";

  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(paramLabel = "APP", description = "Name of the application.")
  private String name;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      required = true,
      description = "All records before this time have been written: " + FORMS + ".")
  private String until;

  @Override
  public Integer call() {
    Instant time = time();
    return connection.use(
        kafka -> {
          Applications applications = new Applications(kafka);
          Application app = StreamsCommand.find(connection, applications, name, Set.of());
          return options.carryOut(connection, List.of(new Completion(applications, app, time)));
        });
  }

  private Instant time() {
    Instant now = Instant.ofEpochMilli(Clock.SYSTEM.timestampMs());
    return until.equals("now")
        ? now
        : Units.durationMs(until)
            .map(now::minusMillis)
            .or(() -> TimeText.parse(until, ZoneId.systemDefault()))
            .orElseThrow(
                () -> connection.mistake("--until takes " + FORMS + "; not '" + until + "'"));
  }
}
