package io.gofka.cli.backup;

import io.gofka.backup.BackupException;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.Cleanup;
import io.gofka.backup.store.OldVersions;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.Printable;
import io.gofka.common.Counts;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka backup forget}. */
@Command(
    name = "forget",
    description = {
      "Erase a topic from all points of a backup, after asking. Needs no cluster.",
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
      required = true,
      description = "The topic. The newest point must not have it.")
  private String topic;

  @Override
  public Integer call() {
    return location.read(output, this::forget);
  }

  private int forget(Backup backup) {
    var cleanup = new Cleanup(backup.storage());
    Cleanup.Deleted planned = cleanup.planToForget(topic);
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
    boolean erases = options.confirmsOffline(output, out -> out.println(Printable.of(plan)));
    if (erases) {
      cleanup.forget(topic);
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
