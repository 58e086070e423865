package io.gofka.cli.backup;

import io.gofka.backup.BackupException;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.restore.ClientTarget;
import io.gofka.backup.restore.Restore;
import io.gofka.backup.restore.RestorePlan;
import io.gofka.backup.restore.RestorePlanner;
import io.gofka.backup.restore.RestoreTarget;
import io.gofka.backup.restore.Selection;
import io.gofka.backup.store.Backup;
import io.gofka.backup.store.ChainReader;
import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.TextTable;
import io.gofka.client.value.TopicNames;
import io.gofka.common.ClientName;
import io.gofka.common.Counts;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.plan.GroupView;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka backup restore}. */
@Command(
    name = "restore",
    description = {
      "Create the topics of a backup with the same offsets, and set the groups' offsets, after asking.",
      "It never writes to an existing topic. If it is interrupted, run it again. Exit code 1 if a topic or a group can't be restored."
    },
    abbreviateSynopsis = true)
final class RestoreBackup implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;
  @Mixin private Location location;

  @Option(names = "--at", paramLabel = "TIME", description = BackupTimes.AT)
  private String at;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "Restore only this topic, and the groups' offsets in it. May be repeated.")
  private List<String> topics = List.of();

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description =
          "Give the topic this name and an unlimited retention, and restore no group offsets.")
  private String newName;

  @Option(names = "--exclude", paramLabel = "REGEX", description = "Topics to leave out.")
  private String exclude = "";

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description =
          "Restore only this group's offsets; without --topic, in the existing topics. May be repeated.")
  private List<String> groups = List.of();

  @Option(names = "--no-groups", description = "Restore no group offsets.")
  private boolean withoutGroups;

  @Override
  public Integer call() {
    RunBackup.checkPattern(connection, "--exclude", exclude);
    Optional.ofNullable(newName).ifPresent(name -> connection.check(() -> TopicNames.check(name)));
    Selection selection =
        connection.checked(
            () ->
                new Selection(
                    new TreeSet<>(topics),
                    exclude,
                    Optional.ofNullable(newName),
                    new TreeSet<>(groups),
                    withoutGroups,
                    BackupTimes.at(connection, at)));
    return location.read(
        connection,
        backup ->
            connection.administer(
                tools -> Location.reporting(connection, () -> restore(tools, backup, selection))));
  }

  private int restore(Tools tools, Backup backup, Selection selection) {
    tools.connect().await().indefinitely();
    ChainReader chains = Location.reader(backup);
    var target = new ClientTarget(tools);
    RestorePlan plan = new RestorePlanner(backup, chains, target, selection).plan();
    if (!options.confirms(connection, out -> print(plan, out))) {
      connection.print(PlanOptions.UNCHANGED, json(plan).put("restored", false));
      return 0;
    }
    Restore.Outcome outcome;
    try {
      outcome =
          new Restore(plan, chains, target, new ProgressLines(connection, "Restored")).carryOut();
    } catch (RuntimeException failure) {
      return connection.fail(unfinished(plan, failure, target.hasBegun()));
    }
    List<String> omitted = outcome.omittedSettings();
    if (!omitted.isEmpty()) {
      connection.noteProblem();
    }
    List<String> done = new ArrayList<>();
    done.add(
        "Restored %s and the offsets of %s.%s"
            .formatted(
                Counts.of(outcome.topics(), "topic"),
                Counts.of(outcome.groups(), "group"),
                omitted.isEmpty()
                    ? ""
                    : " This cluster doesn't take these settings: " + String.join(", ", omitted)));
    outcome.skipped().forEach(it -> done.add("Not restored: " + it));
    connection.print(
        done,
        json(plan)
            .put("restored", true)
            .put("omittedSettings", omitted)
            .put("skipped", outcome.skipped()));
    return outcome.skipped().isEmpty() ? 0 : 1;
  }

  private CommandError unfinished(RestorePlan plan, RuntimeException failure, boolean hasBegun) {
    CommandError error =
        failure instanceof BackupException own
            ? new CommandError(own.kind().name(), own.getMessage())
            : failure instanceof RestoreTarget.Refusal
                ? new CommandError(BackupException.Kind.REFUSED.name(), failure.getMessage())
                : connection.error(failure);
    if (!hasBegun && !plan.isContinued()) {
      return error;
    }
    String giveUp =
        "`"
            + ShellCommand.of("gofka mirror remove %s --delete-topics", plan.restore())
                .followedBy(connection.clusterOptions())
            + "`";
    String remedy =
        error.code().equals(BackupException.Kind.BACKUP_DAMAGED.name())
            ? "give it up with "
                + giveUp
                + ". Then restore the other topics with --exclude, or an earlier point with --at; `gofka backup verify` checks a point."
            : "repeat the command, or give it up with " + giveUp + ".";
    return new CommandError(
        error.code(),
        "%s%s The restore is unfinished: %s"
            .formatted(error.message(), error.message().endsWith(".") ? "" : ".", remedy));
  }

  private void print(RestorePlan plan, PrintWriter out) {
    out.println(
        "%s the point of %s, %s ago, of cluster %s."
            .formatted(
                plan.isContinued() ? "Continue to restore" : "Restore",
                BackupTimes.time(plan.point()),
                BackupTimes.age(plan.point().timestampMs()),
                plan.backupClusterId()));
    if (!plan.topics().isEmpty()) {
      var table =
          new TextTable("CREATE TOPIC", "PARTITIONS", "OFFSETS", "SIZE")
              .numbers("PARTITIONS", "OFFSETS", "SIZE");
      for (RestorePlan.Topic topic : plan.topics()) {
        SavedTopic saved = topic.saved();
        table.add(
            topic.name() + (topic.name().equals(saved.name()) ? "" : " (was " + saved.name() + ")"),
            Counts.text(saved.partitions().size()),
            Counts.text(saved.offsetCount()),
            Bytes.text(topic.sizeBytes()));
      }
      out.println();
      table.print(out);
    }
    print("SET OFFSETS OF GROUP", plan.groups(), out);
    print("SET OFFSETS OF SHARE GROUP", plan.shareGroups(), out);
    out.println();
    plan.skipped().forEach(it -> out.println("Can't be restored: " + it));
    plan.notes().forEach(note -> out.println(connection.withClusterOptions(note)));
  }

  private static void print(
      String heading, Map<String, Map<TopicPartition, GroupView.Offset>> groups, PrintWriter out) {
    if (groups.isEmpty()) {
      return;
    }
    var table = new TextTable(heading, "PARTITIONS", "TOPICS").numbers("PARTITIONS");
    groups.forEach(
        (group, offsets) ->
            table.add(
                ClientName.shown(group),
                Counts.text(offsets.size()),
                offsets.keySet().stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .collect(Collectors.joining(", "))));
    out.println();
    table.print(out);
  }

  private JsonObject json(RestorePlan plan) {
    var topics =
        plan.topics().stream()
            .map(
                it ->
                    JsonObject.of(
                        "name",
                        it.name(),
                        "from",
                        it.saved().name(),
                        "partitions",
                        it.saved().partitions().size(),
                        "offsets",
                        it.saved().offsetCount(),
                        "bytes",
                        it.sizeBytes()));
    return ListBackup.json(plan.point(), plan.guarantee())
        .put("clusterId", plan.backupClusterId())
        .put("continued", plan.isContinued())
        .put("topics", topics.toList())
        .put("offsets", ListBackup.offsets(plan.groups()))
        .put("startOffsets", ListBackup.offsets(plan.shareGroups()))
        .put("skipped", plan.skipped())
        .put("notes", plan.notes().stream().map(connection::withClusterOptions).toList());
  }
}
