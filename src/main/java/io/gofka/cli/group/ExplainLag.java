package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.client.admin.Partial;
import io.gofka.common.Clock;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.tools.lag.GroupSample;
import io.gofka.tools.lag.LagAdmin;
import io.gofka.tools.lag.LagCause;
import io.gofka.tools.lag.LagWatch;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka groups why}. */
@Command(
    name = "why",
    description = {
      "Watch a group's offsets, and tell why it lags.",
      "Tells a stuck partition from a hot partition and a slow group, and names the record at which the group stands."
    },
    abbreviateSynopsis = true)
final class ExplainLag implements Callable<Integer> {
  private static final long SAMPLE_INTERVAL_MS = 1_000;

  @Mixin private ClientConnection connection;

  @Parameters(paramLabel = "GROUP", description = "Name of the group.")
  private String group;

  @Option(
      names = "--watch",
      paramLabel = "SECONDS",
      description =
          "How long to watch: three of the group's commit intervals, and at least 15. Default: 20.")
  private int watchSeconds = 20;

  @Override
  public Integer call() {
    long watchMs = TimeUnit.SECONDS.toMillis(watchSeconds);
    if (watchMs < LagWatch.MIN_WATCH_MS) {
      throw connection.mistake(
          "--watch takes at least %s seconds, not %s"
              .formatted(LagWatch.MIN_WATCH_MS / 1_000, watchSeconds));
    }
    return connection.use(
        kafka -> {
          GroupLookup.find(connection, kafka, group);
          LagAdmin admin = new LagAdmin(kafka);
          LagWatch watch = watch(admin, watchMs);
          LagCause cause =
              watch.cause(connection.await(admin.nextRecords(watch.standingOffsets())));
          connection.print(text(cause), JsonObject.of("group", group).mergeIn(cause.json()));
          return 0;
        });
  }

  private LagWatch watch(LagAdmin admin, long watchMs) throws InterruptedException {
    LagWatch watch = new LagWatch();
    while (true) {
      Partial<GroupSample> sample = connection.await(admin.sample(group));
      watch.onSample(sample.value(), Clock.SYSTEM.nowMs());
      if (!sample.value().hasMembers() || watch.watchedMs() >= watchMs) {
        connection.known(sample);
        return watch;
      }
      if (watch.watchedMs() == 0 && !connection.json()) {
        connection.err().println("Watching the group's offsets for " + watchSeconds + " s ...");
        connection.err().flush();
      }
      Thread.sleep(SAMPLE_INTERVAL_MS);
    }
  }

  private List<String> text(LagCause cause) {
    List<String> lines =
        new ArrayList<>(List.of(group + " " + cause.summary(), cause.evidence(), cause.advice()));
    lines.removeIf(String::isEmpty);
    ShellCommand options = connection.clusterOptions();
    for (LagCause.Position position : cause.positions()) {
      TopicPartition partition = position.partition();
      lines.add("");
      lines.add(
          "Offset %s of %s%s:"
              .formatted(
                  position.offset(),
                  partition,
                  position.owner().isEmpty() ? "" : ", read by " + position.owner()));
      lines.add(
          "  see:   "
              + ShellCommand.of(
                      "gofka consume --partition %s --from %s --limit 1 --details",
                      partition.partition(), position.offset())
                  .followedBy(options)
                  .followedBy("%s", partition.topic()));
      lines.add(
          "  skip:  "
              + ShellCommand.of(
                      "gofka groups skip --topic=%s --partition %s --offset %s",
                      partition.topic(), partition.partition(), position.offset())
                  .followedBy(options)
                  .followedBy("%s", group));
    }
    return lines;
  }
}
