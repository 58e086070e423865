package io.gofka.cli.backup;

import io.gofka.backup.BackupException;
import io.gofka.backup.BackupException.Kind;
import io.gofka.backup.format.Guarantee;
import io.gofka.backup.format.Point;
import io.gofka.backup.format.PointName;
import io.gofka.backup.format.SavedTopic;
import io.gofka.backup.store.Backup;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.text.TextTable;
import io.gofka.common.Counts;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.mirror.plan.GroupView;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka backup list}. */
@Command(
    name = "list",
    description =
        "List the points of a backup, or with --at the content of a point. Needs no cluster.",
    abbreviateSynopsis = true)
final class ListBackup implements Callable<Integer> {
  @Mixin private CommandOutput output;
  @Mixin private Location location;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description =
          "Show the last point that was written by this time: an age such as 2h, a time such as 2027-01-01T09:14, or latest.")
  private String at;

  @Option(
      names = "--cluster-file",
      description =
          "Print the point's ACLs, quotas, user groups and groups' settings, as a file for 'gofka apply'.")
  private boolean clusterFile;

  @Override
  public Integer call() {
    OptionalLong atMs = BackupTimes.at(output, at);
    return location.read(
        output,
        backup -> at == null && !clusterFile ? printPoints(backup) : printPoint(backup, atMs));
  }

  private int printPoints(Backup backup) {
    if (output.json()) {
      output.print(
          "", JsonObject.of("points", backup.names().stream().map(BackupTimes::json).toList()));
    } else {
      var table = new TextTable("TIME", "AGE", "STATE").numbers("AGE");
      backup
          .names()
          .forEach(
              name ->
                  table.add(
                      BackupTimes.time(name),
                      BackupTimes.age(name.timestampMs()),
                      state(name.isComplete())));
      table.print(output.out());
    }
    return 0;
  }

  private int printPoint(Backup backup, OptionalLong atMs) {
    PointName name =
        backup.until(atMs).stream()
            .findFirst()
            .orElseThrow(
                () ->
                    new BackupException(
                        Kind.BACKUP_NOT_FOUND,
                        "The oldest point is of "
                            + BackupTimes.time(
                                Collections.min(
                                    backup.names(),
                                    Comparator.comparingLong(PointName::timestampMs)))
                            + "."));
    Point point = backup.read(name);
    if (clusterFile) {
      if (point.clusterFile().isEmpty()) {
        throw new BackupException(
            Kind.BACKUP_NOT_FOUND,
            "The point has no cluster file. " + String.join(" ", point.warnings()));
      }
      output.printDocument(
          point.clusterFile().stripTrailing(),
          BackupTimes.json(name).put("clusterFile", point.clusterFile()));
    } else if (output.json()) {
      output.print(
          "",
          json(name, point.guarantee())
              .put("clusterId", point.clusterId())
              .put("topics", point.topics().stream().map(ListBackup::json).toList())
              .put("groups", List.copyOf(point.groups().keySet()))
              .put("offsets", offsets(point.groups()))
              .put("startOffsets", offsets(point.shareGroups()))
              .put("problems", point.problems())
              .put("warnings", point.warnings()));
    } else {
      print(name, point, output.out());
    }
    return 0;
  }

  static JsonObject json(PointName name, Guarantee guarantee) {
    return BackupTimes.json(name)
        .put("guarantee", guarantee.level().text())
        .put("guaranteeCause", guarantee.cause());
  }

  static String text(Guarantee guarantee) {
    return "Guarantee: %s. %s".formatted(guarantee.level().text(), guarantee.cause()).strip();
  }

  static List<JsonObject> offsets(Map<String, Map<TopicPartition, GroupView.Offset>> groups) {
    List<JsonObject> all = new ArrayList<>();
    groups.forEach(
        (group, offsets) ->
            offsets.forEach(
                (at, it) ->
                    all.add(
                        JsonObject.of(
                            "group",
                            group,
                            "topic",
                            at.topic(),
                            "partition",
                            at.partition(),
                            "offset",
                            it.offset()))));
    return all;
  }

  private static JsonObject json(SavedTopic topic) {
    var partitions =
        topic.partitions().stream()
            .map(it -> JsonObject.of("startOffset", it.startOffset(), "endOffset", it.endOffset()));
    return JsonObject.of(
        "name",
        topic.name(),
        "id",
        Uuids.toBase64(topic.id()),
        "complete",
        topic.isComplete(),
        "settings",
        new TreeMap<>(topic.settings().effective()),
        "partitions",
        partitions.toList());
  }

  private static void print(PointName name, Point point, PrintWriter out) {
    out.println(
        "%s: %s point of cluster %s"
            .formatted(BackupTimes.time(name), state(name.isComplete()), point.clusterId()));
    out.println();
    var table =
        new TextTable("TOPIC", "PARTITIONS", "OFFSETS", "STATE").numbers("PARTITIONS", "OFFSETS");
    point
        .topics()
        .forEach(
            it ->
                table.add(
                    it.name(),
                    Counts.text(it.partitions().size()),
                    Counts.text(it.offsetCount()),
                    state(it.isComplete())));
    table.print(out);
    out.println();
    out.println(
        "Groups: "
            + (point.allGroups().isEmpty()
                ? "none"
                : String.join(", ", point.allGroups().keySet())));
    out.println(text(point.guarantee()));
    point.guarantee().exceptions().forEach(out::println);
    point.problems().forEach(out::println);
    point.warnings().forEach(warning -> out.println("Warning: " + warning));
  }

  private static String state(boolean isComplete) {
    return isComplete ? "complete" : "incomplete";
  }
}
