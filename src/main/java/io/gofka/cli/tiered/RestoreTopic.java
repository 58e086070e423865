package io.gofka.cli.tiered;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Bytes;
import io.gofka.cli.text.SettingText;
import io.gofka.cli.text.TextTable;
import io.gofka.cli.text.Times;
import io.gofka.client.connection.Call;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.log.tier.restore.RestoreVerticle;
import io.gofka.protocol.message.RestoreTopicRequest;
import io.gofka.protocol.message.RestoreTopicRequest.ReplacedConfig;
import io.gofka.protocol.message.RestoreTopicResponse;
import io.gofka.protocol.message.RestoreTopicResponse.RestorableFolder;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka tiered restore}. */
@Command(
    name = "restore",
    description =
        "Restore a deleted topic or another cluster's topic from the bucket, or list such topics.",
    abbreviateSynopsis = true)
final class RestoreTopic implements Callable<Integer> {
  @Mixin private ClientConnection connection;

  @Parameters(
      paramLabel = "TOPIC|FOLDER",
      arity = "0..1",
      description = "What to restore. Default: only list what can be restored.")
  private String source = "";

  @Option(names = "--as", paramLabel = "NAME", description = "Name of the new topic.")
  private String name;

  @Option(
      names = {"-r", "--replicas", "--replication-factor"},
      paramLabel = "N",
      description = "Replicas of each partition. Default: as before, if there are enough brokers.")
  private Short replicas;

  @Option(
      names = {"-c", "--config"},
      paramLabel = "NAME=VALUE",
      description = "Overrides a stored setting of the topic. May be repeated.")
  private List<String> settings = List.of();

  @Option(
      names = "--history",
      paramLabel = "ID",
      description = "Whose uploads to take if a cluster and its copy have written to the folder.")
  private String history;

  @Override
  public Integer call() {
    if (source.isEmpty() && (name != null || replicas != null || !settings.isEmpty())) {
      throw connection.mistake("--as, --replicas and --config need a topic or folder to restore");
    }
    if (source.isEmpty() && history != null) {
      throw connection.mistake("--history needs a topic or folder to restore");
    }
    int timeoutMs = (int) connection.timeout().toMillis();
    var request = new RestoreTopicRequest().source(source).name(name).timeoutMs(timeoutMs);
    request.replicationFactor(replicas == null ? -1 : replicas).history(history);
    SettingText.parseAll(settings, connection::mistake)
        .forEach((key, value) -> request.configs().add(new ReplacedConfig().key(key).value(value)));
    var call = Call.of(request, timeoutMs);
    return connection.ask(
        tools ->
            source.isEmpty()
                ? tools.askOnce(call)
                : tools.requireController().chain(() -> tools.askOnce(call)),
        this::print);
  }

  private void print(RestoreTopicResponse answer) {
    ErrorCode error = ErrorCode.of(answer.errorCode());
    if (error != ErrorCode.NONE) {
      String remedy =
          switch (error) {
            case TOPIC_ALREADY_EXISTS, INVALID_TOPIC_EXCEPTION ->
                ". Choose another name with --as.";
            case INVALID_REPLICATION_FACTOR -> ". Give another number with --replicas.";
            case INVALID_CONFIG -> ". Give another value with --config.";
            default -> "";
          };
      String message = String.valueOf(answer.errorMessage());
      throw new ApiException(
          error, remedy.isEmpty() ? message : message.replaceFirst("\\.$", "") + remedy);
    }
    PrintWriter out = connection.out();
    if (connection.json()) {
      var folders = answer.folders().stream().map(RestoreTopic::json).toList();
      var list = new JsonObject().put("folders", folders).put("unexamined", answer.unexamined());
      out.println((source.isEmpty() ? list : folders.get(0)).encodePrettily());
    } else if (source.isEmpty()) {
      printList(answer, out);
    } else {
      RestorableFolder it = answer.folders().get(0);
      String latest = Times.text(Instant.ofEpochMilli(it.latestMs()), ZoneId.systemDefault());
      out.printf(
          "Topic '%s' is restored%s: %s, %s%s.%n",
          it.topic(),
          it.settingsLost() ? "" : " with its settings",
          Counts.of(it.partitionCount(), "partition"),
          Counts.recordsIn(it.records()),
          it.latestMs() < 0
              ? ""
              : ", the latest from " + latest.substring(0, latest.lastIndexOf(':')));
      it.notes().forEach(out::println);
    }
  }

  private static void printList(RestoreTopicResponse answer, PrintWriter out) {
    if (answer.folders().isEmpty()) {
      out.println("The bucket has no uploads that can be restored.");
      out.println(RestoreVerticle.SAME_BUCKET);
      return;
    }
    TextTable table =
        new TextTable("TOPIC", "FOLDER", "PARTITIONS", "SIZE", "LAST UPLOAD", "TIME LEFT")
            .numbers("PARTITIONS", "SIZE");
    List<String> notes = new ArrayList<>();
    for (RestorableFolder it : answer.folders()) {
      long ageSeconds = (Clock.SYSTEM.timestampMs() - it.uploadedMs()) / 1_000;
      table.add(
          it.topic().isEmpty() ? "-" : it.topic(),
          it.folder(),
          Counts.text(it.partitionCount()),
          Bytes.text(it.sizeBytes()),
          it.uploadedMs() < 0 ? "-" : Ages.text(Duration.ofSeconds(ageSeconds)) + " ago",
          it.remainingMs() < 0 ? "-" : Ages.text(Duration.ofSeconds(it.remainingMs() / 1_000)));
      it.borrowed().forEach(older -> notes.add(it.folder() + " continues " + older + "."));
      it.notes().forEach(note -> notes.add(it.folder() + ": " + note));
    }
    if (answer.unexamined() > 0) {
      notes.add(
          "The list lacks "
              + Counts.of(answer.unexamined(), "folder")
              + ": give a larger --timeout.");
    }
    table.print(out);
    if (!notes.isEmpty()) {
      out.println();
    }
    notes.forEach(out::println);
  }

  private static JsonObject json(RestorableFolder it) {
    return new JsonObject()
        .put("topic", TierReport.orNull(it.topic()))
        .put("folder", it.folder())
        .put("partitions", it.partitionCount())
        .put("records", it.records())
        .put("sizeBytes", it.sizeBytes())
        .put("latestTimestampMs", it.latestMs() < 0 ? null : it.latestMs())
        .put("lastUploadTimestampMs", it.uploadedMs() < 0 ? null : it.uploadedMs())
        .put("borrowedFolders", it.borrowed())
        .put("remainingMs", it.remainingMs() < 0 ? null : it.remainingMs())
        .put("histories", it.histories())
        .put("notes", it.notes());
  }
}
