package io.gofka.cli.backup;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.PointName;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.Cleanup;
import io.gofka.backup.store.OldVersions;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.Bytes;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka backup forget}. */
@Command(
    name = "forget",
    description = {
      "Erase a topic from all points of a backup, or delete old points, after asking. Needs no cluster.",
      "A bucket with versioning keeps the data until a lifecycle rule removes old versions."
    },
    abbreviateSynopsis = true)
final class ForgetTopic implements Callable<Integer> {
  @Mixin private CommandOutput output;
  @Mixin private PlanOptions options;
  @Mixin private Location location;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "The topic. Without --force, the newest point must not have it.")
  private String topic;

  @Option(
      names = "--force",
      description =
          "Erase the topic although the newest point or an unfinished round has it, as on a full disk. A running round fails. With --before, also delete the last complete point if later points are incomplete.")
  private boolean force;

  @Option(
      names = "--before",
      paramLabel = "TIME",
      description =
          "Instead of a topic, delete the points before this time: an age such as 2d, or a time such as 2027-01-01T09:14. The last complete point that is an hour old stays.")
  private String before;

  @Override
  public Integer call() {
    if ((topic == null) == (before == null)) {
      throw output.mistake("Give either --topic or --before");
    }
    if (topic != null) {
      return location.read(output, this::forget);
    }
    long beforeMs = BackupTimes.at(output, "--before", before).orElse(Long.MAX_VALUE);
    return location.read(output, backup -> forgetPoints(backup, beforeMs));
  }

  private int forgetPoints(Backup backup, long beforeMs) {
    List<PointName> points = Cleanup.pointsBefore(backup, beforeMs, force, Clock.SYSTEM);
    if (points.isEmpty()) {
      throw new BackupException(
          BackupException.Kind.BACKUP_NOT_FOUND,
          "No point before that time can be deleted. The last complete point that is an hour old stays, and all later points. If the later points are incomplete, --force keeps only the last point that is an hour old.");
    }
    PointName kept = backup.names().higher(points.get(points.size() - 1));
    Optional<String> stays = OldVersions.afterDeletingPoints(backup.storage());
    String plan =
        "Delete %s, and the packs that are a day old and that no other point needs. The oldest point is then of %s.%s%s"
            .formatted(
                Counts.of(points.size(), "point"),
                BackupTimes.time(kept),
                backup.names().tailSet(kept, true).stream().anyMatch(PointName::isComplete)
                    ? ""
                    : " No complete point remains.",
                stays.map(it -> " " + it).orElse(""));
    boolean erases = options.confirmsOffline(output, out -> out.println(plan));
    Cleanup.Deleted deleted =
        erases
            ? new Cleanup(backup.storage()).forgetBefore(kept, Clock.SYSTEM)
            : new Cleanup.Deleted(points.size(), 0);
    output.print(
        erases
            ? "Deleted %s and %s."
                .formatted(Counts.of(deleted.points(), "point"), Bytes.text(deleted.bytes()))
            : PlanOptions.UNCHANGED,
        JsonObject.of(
            "points",
            deleted.points(),
            "bytes",
            deleted.bytes(),
            "erased",
            erases,
            "warnings",
            stays.stream().toList()));
    return 0;
  }

  private int forget(Backup backup) {
    var cleanup = new Cleanup(backup.storage());
    var ifInUse = force ? Cleanup.IfInUse.FORCE : Cleanup.IfInUse.REFUSE;
    Cleanup.Deleted planned = cleanup.planToForget(topic, ifInUse);
    Optional<String> stays = OldVersions.afterForgetting(backup.storage(), topic);
    String note = stays.map(sentences -> " " + sentences).orElse("");
    if (planned.points() == 0 && planned.bytes() == 0) {
      throw new BackupException(
          BackupException.Kind.BACKUP_NOT_FOUND,
          "The backup has nothing of topic '" + topic + "'." + note);
    }
    String plan =
        "%s topic '%s' from %s, and delete its %s.%s"
            .formatted(
                stays.isEmpty() ? "Erase" : "Remove",
                topic,
                Counts.of(planned.points(), "point"),
                Bytes.text(planned.bytes()),
                note);
    boolean erases = options.confirmsOffline(output, out -> out.println(plan));
    if (erases) {
      cleanup.forget(topic, ifInUse);
    }
    output.print(
        erases
            ? stays.isEmpty() ? "Done." : "Done, except for old versions in the bucket."
            : PlanOptions.UNCHANGED,
        JsonObject.of(
            "topic",
            topic,
            "points",
            planned.points(),
            "bytes",
            planned.bytes(),
            "erased",
            erases,
            "warnings",
            stays.stream().toList()));
    return 0;
  }
}
