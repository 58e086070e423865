package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.common.Counts;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka mirror remove}. */
@Command(
    name = "remove",
    description = "Remove a mirror. Its promoted topics stay.",
    abbreviateSynopsis = true)
final class RemoveMirror implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror.")
  private String name;

  @Option(
      names = "--delete-topics",
      description = "Delete its topics that are not promoted, after asking.")
  private boolean deleteTopics;

  @Override
  public Integer call() {
    return connection.administer(this::remove);
  }

  private int remove(Tools tools) {
    DescribedMirror mirror = MirrorCommand.find(tools, name);
    List<String> readOnly =
        mirror.topics().stream()
            .filter(topic -> topic.state() != State.PROMOTED.code())
            .map(topic -> topic.name())
            .toList();
    boolean deletes = deleteTopics && !readOnly.isEmpty();
    JsonObject json =
        new JsonObject().put("mirror", name).put("readOnlyTopics", new JsonArray(readOnly));
    if ((deletes || options.isDryRun())
        && !options.confirms(connection, out -> out.println(plan(readOnly)))) {
      connection.print(PlanOptions.UNCHANGED, json.put("removed", false));
      return 0;
    }
    MirrorAction action = deletes ? MirrorAction.REMOVE_WITH_TOPICS : MirrorAction.REMOVE;
    tools
        .mirrors()
        .alter(new AlterMirrorRequest().name(name).action(action.code()))
        .await()
        .indefinitely();
    int kept = mirror.topics().size() - readOnly.size();
    String staying =
        " Its " + Counts.of(kept, "promoted topic") + (kept == 1 ? " stays." : " stay.");
    connection.print(
        "Mirror '" + name + "' is removed." + (kept == 0 ? "" : staying),
        json.put("removed", true));
    return 0;
  }

  private String plan(List<String> readOnly) {
    if (readOnly.isEmpty()) {
      return "Remove mirror '" + name + "'.";
    }
    String topics = Counts.of(readOnly.size(), "read-only topic");
    return deleteTopics
        ? "Remove mirror '%s', and delete its %s with all records: %s."
            .formatted(name, topics, String.join(", ", readOnly))
        : "Mirror '%s' has %s, so it can only be removed with --delete-topics."
            .formatted(name, topics);
  }
}
