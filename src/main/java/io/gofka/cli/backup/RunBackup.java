package io.gofka.cli.backup;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.Point;
import io.gofka.backup.run.ClientSource;
import io.gofka.backup.run.Round;
import io.gofka.backup.store.ArchivedPacks;
import io.gofka.backup.store.Cleanup;
import io.gofka.backup.store.RoundAttempts;
import io.gofka.backup.store.Storage;
import io.gofka.cli.ClientConnection;
import io.gofka.cli.mirror.PatternOptions;
import io.gofka.cli.text.Bytes;
import io.gofka.client.Gofka;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.platform.config.NamePattern;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka backup run}. */
@Command(
    name = "run",
    description = {
      "Copy the new records, the settings and the group offsets, and write a point.",
      "It changes nothing in the cluster, which may be Apache Kafka. Exit code 1 if the point is incomplete, or the bucket has archived its packs."
    },
    abbreviateSynopsis = true)
final class RunBackup implements Callable<Integer> {
  private static final int MIB = 1 << 20;

  @Mixin private ClientConnection connection;
  @Mixin private Location location;

  @Option(
      names = "--every",
      paramLabel = "TIME",
      description =
          "Begin a round at this interval, such as 5m, until the command is stopped. Default: one round.")
  private String every;

  @Option(
      names = "--keep",
      paramLabel = "TIME",
      description =
          "Keep the points of this long, and the last complete point before. At least 1h. Default: as in the last round; at first 7d.")
  private String keep;

  @Option(
      names = "--topics",
      paramLabel = "REGEX",
      description =
          "Copy the topics whose whole name matches. Default: all topics except the cluster's own, such as its metrics.")
  private String topics = MirrorImage.DEFAULT_TOPICS;

  @Option(names = "--exclude", paramLabel = "REGEX", description = "Topics to leave out.")
  private String exclude = "";

  @Option(
      names = "--groups",
      paramLabel = "REGEX",
      description = "Groups whose offsets are saved. Default: all.")
  private String groups = MirrorImage.DEFAULT_GROUPS;

  @Option(
      names = "--full",
      description = "Copy all records again in the first round, as after damage.")
  private boolean full;

  @Option(
      names = "--position-topics",
      paramLabel = "REGEX",
      description =
          "Topics in which your programs note how far they have written other topics. The topics of Kafka Connect and MirrorMaker are recognised without this option.")
  private String positionTopics = "";

  @Option(
      names = "--no-hold",
      description =
          "Don't let the commits of transactions wait for a moment. Exactly-once programs may then repeat records after a restore.")
  private boolean withoutHold;

  @Option(
      names = "--throttle",
      paramLabel = "MIB",
      description = "Maximum copy rate in MiB per second. Default: no limit.")
  private double throttle;

  @Option(
      names = "--metrics",
      paramLabel = "FILE|URL",
      description =
          "After each complete round, write its time for Prometheus: to a file for the node exporter, or to a Pushgateway, as http://HOST:9091/metrics/job/backup.")
  private String metrics;

  private boolean isForeign;

  @Override
  public Integer call() {
    announce();
    OptionalLong keepMs =
        keep == null
            ? OptionalLong.empty()
            : OptionalLong.of(BackupTimes.durationMs(connection, "--keep", keep));
    if (keepMs.orElse(Long.MAX_VALUE) < Cleanup.MIN_KEEP_MS) {
      throw connection.mistake("--keep takes at least 1h; not " + keep);
    }
    if (!Double.isFinite(throttle) || throttle < 0) {
      throw connection.mistake("--throttle takes MiB per second, or 0 for no limit");
    }
    Map.of(
            "--topics",
            topics,
            "--exclude",
            exclude,
            "--groups",
            groups,
            "--position-topics",
            positionTopics)
        .forEach((option, text) -> checkPattern(connection, option, text));
    long everyMs = every == null ? 0 : BackupTimes.durationMs(connection, "--every", every);
    return location.use(
        connection,
        storage -> every == null ? round(storage, keepMs) : repeat(storage, keepMs, everyMs));
  }

  /** Comes before all that may fail, so that a backup that never works raises the alert. */
  private void announce() {
    if (metrics != null) {
      try {
        new BackupMetric(metrics, location.toString()).announce();
      } catch (IOException | IllegalArgumentException failure) {
        connection.warn(
            "The metric of the backup's start can't be written: " + failure.getMessage());
      }
    }
  }

  static void checkPattern(ClientConnection connection, String option, String text) {
    PatternOptions.check(connection, option, text);
    try {
      NamePattern.check(text, option);
    } catch (ApiException wrong) {
      throw connection.mistake(wrong.getMessage());
    }
  }

  /**
   * A round that fails says why, and the next round tries again, except in another cluster's
   * backup.
   */
  private int repeat(Storage storage, OptionalLong keepMs, long everyMs) {
    try {
      while (true) {
        long nextMs = Clock.SYSTEM.nowMs() + everyMs;
        int exitCode = round(storage, keepMs);
        if (isForeign) {
          return exitCode;
        }
        Thread.sleep(Math.max(0, nextMs - Clock.SYSTEM.nowMs()));
        announce(); // A Pushgateway may have been restarted.
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  private int round(Storage storage, OptionalLong keepMs) {
    return connection.use(
        client ->
            Location.reporting(
                connection,
                () -> {
                  try {
                    return round(client, storage, keepMs);
                  } catch (BackupException failure) {
                    isForeign = failure.kind() == BackupException.Kind.BACKUP_FOREIGN;
                    throw failure;
                  }
                }));
  }

  private int round(Gofka client, Storage storage, OptionalLong keepMs) {
    var selection =
        new MirrorImage(
            "backup",
            "",
            connection.await(Tools.of(client).clusterId()),
            topics,
            exclude,
            groups,
            Set.of(),
            Map.of(),
            false,
            (long) Math.ceil(throttle * MIB),
            0);
    var attempts = new RoundAttempts(storage, keepMs, Clock.SYSTEM);
    Round.Result result =
        attempts.run(
            backup ->
                new Round(
                        backup,
                        new ClientSource(client, selection),
                        new Round.Options(selection, keepMs, full, !withoutHold, positionTopics),
                        new SecureRandom(),
                        new ProgressLines(connection, "Copied"))
                    .run());
    full = false;
    List<String> warnings = new ArrayList<>(result.point().warnings());
    if (result.point().topics().isEmpty()) {
      warnings.add("The cluster has no such topic that the user may see.");
    }
    if (metrics != null && result.name().isComplete()) {
      try {
        new BackupMetric(metrics, location.toString()).publish(result.point());
      } catch (IOException | IllegalArgumentException failure) {
        warnings.add("The metric can't be written: " + failure.getMessage());
      }
    }
    Cleanup.Deleted deleted = attempts.deleted();
    try {
      deleted = deleted.plus(new Cleanup(storage).expire(result.point().keepMs(), Clock.SYSTEM));
    } catch (BackupException failure) {
      warnings.add("Old points can't be deleted. " + failure.getMessage());
    }
    if (!warnings.isEmpty() || result.point().guarantee().level() == Guarantee.Level.NONE) {
      connection.noteProblem();
    }
    print(result, deleted, warnings);
    return result.name().isComplete() && !ArchivedPacks.areNamedIn(warnings) ? 0 : 1;
  }

  private void print(Round.Result result, Cleanup.Deleted deleted, List<String> warnings) {
    Point point = result.point();
    PrintWriter out = connection.out();
    if (connection.json()) {
      JsonObject json =
          ListBackup.json(result.name(), point.guarantee())
              .put("archived", ArchivedPacks.areNamedIn(warnings))
              .put("topics", point.topics().size())
              .put("groups", point.groups().size())
              .put("shareGroups", point.shareGroups().size())
              .put("copiedBytes", result.copiedBytes())
              .put("expiredPoints", deleted.points())
              .put("deletedBytes", deleted.bytes())
              .put("problems", point.problems())
              .put("warnings", warnings);
      out.println(every == null ? json.encodePrettily() : json.encode());
    } else {
      out.println(
          "%s: %s point with %s and %s; copied %s.%s"
              .formatted(
                  BackupTimes.time(result.name()),
                  result.name().isComplete() ? "complete" : "INCOMPLETE",
                  Counts.of(point.topics().size(), "topic"),
                  Counts.of(point.allGroups().size(), "group"),
                  Bytes.text(result.copiedBytes()),
                  deleted.equals(Cleanup.Deleted.NOTHING)
                      ? ""
                      : " Deleted %s and %s."
                          .formatted(
                              Counts.of(deleted.points(), "old point"),
                              Bytes.text(deleted.bytes()))));
      if (point.guarantee().level() != Guarantee.Level.EXACTLY_ONCE) {
        out.println(ListBackup.text(point.guarantee()));
      }
      point.problems().forEach(out::println);
      warnings.forEach(warning -> out.println("Warning: " + warning));
    }
    out.flush();
  }
}
