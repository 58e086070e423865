package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Counts;
import io.gofka.cli.text.Printable;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.common.Clock;
import io.gofka.metadata.command.PromotionStep;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.NamePattern;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.PromoteMirrorResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka mirror promote}. Run again after an interruption, it waits for the same topics. */
@Command(
    name = "promote",
    description = "End the copy, so that the topics accept writes.",
    abbreviateSynopsis = true,
    optionListHeading = "%nOptions:%n")
final class PromoteMirror implements Callable<Integer> {
  private static final long CONFIRM_PAUSE_MS = 50;

  /** A reason to wait is shown when it has lasted this long. */
  private static final long SHOW_AFTER_MS = 2_000;

  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror.")
  private String name;

  @Option(
      names = "--topics",
      paramLabel = "REGEX",
      description = "Topics to promote. Default: all.")
  private String pattern = ".*";

  @Option(
      names = "--force",
      required = true,
      description = "Don't ask the source. What isn't copied yet is lost, so this asks you.")
  boolean force;

  private ClientAdmin admin;
  private final JsonObject json = new JsonObject();

  @Override
  public Integer call() {
    json.put("mirror", name).put("promoted", false);
    return connection.administer(this::promote);
  }

  private int promote(ClientAdmin client) throws InterruptedException {
    admin = client;
    NamePattern asked = new NamePattern(pattern, "topics");
    List<DescribedMirrorTopic> topics =
        topics().stream().filter(it -> asked.matches(it.name())).toList();
    if (topics.isEmpty()) {
      String which = connection.option("--topics").isEmpty() ? "" : " that match '" + pattern + "'";
      return connection.fail(
          new CommandError("REFUSED", "Mirror '%s' has no topics%s.".formatted(name, which)));
    }
    if (topics.stream().anyMatch(it -> !hasEnded(it))) {
      topics = topics.stream().filter(it -> it.state() != State.PROMOTED.code()).toList();
      List<DescribedMirrorTopic> open = topics.stream().filter(it -> !hasEnded(it)).toList();
      if (!options.confirms(connection, out -> printLoss(open, out))) {
        connection.print(PlanOptions.UNCHANGED, json);
        return 0;
      }
      take(PromotionStep.END_BY_FORCE, about(open));
    }
    return finish(topics);
  }

  private List<DescribedMirrorTopic> topics() {
    return admin.connect().chain(() -> admin.mirrorProgress(name)).await().indefinitely().topics();
  }

  static boolean hasEnded(DescribedMirrorTopic topic) {
    return topic.state() == State.ENDING.code() || topic.state() == State.PROMOTED.code();
  }

  private static void printLoss(List<DescribedMirrorTopic> topics, PrintWriter out) {
    var known =
        topics.stream()
            .flatMap(it -> it.partitions().stream())
            .filter(it -> it.offsetsBehind() >= 0)
            .toList();
    if (!known.isEmpty()) {
      long ageMs = known.stream().mapToLong(it -> it.answerAgeMs()).max().orElseThrow();
      long missing = known.stream().mapToLong(it -> it.offsetsBehind()).sum();
      out.printf(
          "The source last answered %s ago; %s %s missing then. Later ones are lost as well.%n",
          Ages.text(Duration.ofMillis(ageMs)),
          Counts.of(missing, "record"),
          missing == 1 ? "was" : "were");
    }
    long unknown = topics.stream().mapToLong(it -> it.partitionCount()).sum() - known.size();
    if (unknown > 0) {
      out.printf("It isn't known what is missing in %s.%n", Counts.of(unknown, "partition"));
    }
    List<String> names =
        topics.stream()
            .map(it -> it.name() + (it.unsure() ? " (may have missed deletions)" : ""))
            .toList();
    out.printf("Promote %s: %s.%n", Counts.of(names.size(), "topic"), String.join(", ", names));
  }

  /** Waits until every broker knows the topics as promoted. */
  private int finish(List<DescribedMirrorTopic> topics) throws InterruptedException {
    List<String> waiting = repeat(PromotionStep.CONFIRM, about(topics), CONFIRM_PAUSE_MS).waiting();
    if (!waiting.isEmpty()) {
      return timedOut("The promotion goes on; run this command again to wait for it.", waiting);
    }
    printAborted(Set.copyOf(about(topics).topicIds()));
    json.put("promoted", true).put("topics", topics.stream().map(it -> it.name()).toList());
    String accept = topics.size() == 1 ? " accepts writes." : " accept writes.";
    connection.print(Counts.of(topics.size(), "topic") + accept, json);
    return 0;
  }

  private void printAborted(Set<UUID> ids) {
    JsonArray aborted = new JsonArray();
    List<String> places = new ArrayList<>();
    for (DescribedMirrorTopic topic :
        topics().stream().filter(it -> ids.contains(it.topicId())).toList()) {
      for (var one : topic.aborted()) {
        aborted.add(
            JsonObject.of(
                "topic",
                topic.name(),
                "partition",
                one.partition(),
                "producerId",
                one.producerId(),
                "firstOffset",
                one.firstOffset()));
        places.add(
            "producer %s, in %s-%s from offset %s"
                .formatted(
                    one.producerId(),
                    topic.name(),
                    one.partition(),
                    Counts.text(one.firstOffset())));
      }
    }
    json.put("aborted", aborted);
    if (!places.isEmpty() && !connection.json()) {
      connection
          .out()
          .printf(
              "Aborted %s: %s.%n",
              Counts.of(places.size(), "open transaction"), String.join("; ", places));
    }
  }

  /** Until the step is done, or {@code --timeout} has passed. */
  private PromoteMirrorResponse repeat(
      PromotionStep step, PromoteMirrorRequest request, long pauseMs) throws InterruptedException {
    long startMs = Clock.SYSTEM.nowMs();
    long showAtMs = startMs + SHOW_AFTER_MS;
    List<String> shown = List.of();
    while (true) {
      PromoteMirrorResponse answer = take(step, request);
      long nowMs = Clock.SYSTEM.nowMs();
      if (answer.waiting().isEmpty() || nowMs - startMs >= connection.timeout().toMillis()) {
        return answer;
      }
      if (nowMs >= showAtMs && !connection.json()) {
        for (String reason : answer.waiting()) {
          if (!shown.contains(reason)) {
            connection.err().println("Waiting: " + Printable.of(reason));
          }
        }
        connection.err().flush();
        shown = answer.waiting();
        showAtMs = nowMs + SHOW_AFTER_MS;
      }
      Thread.sleep(pauseMs);
    }
  }

  private int timedOut(String outcome, List<String> waiting) {
    String message =
        "Still waiting after %s s: %s %s"
            .formatted(connection.timeout().toSeconds(), String.join(" ", waiting), outcome);
    return connection.fail(new CommandError("TIMED_OUT", Printable.of(message)));
  }

  private PromoteMirrorRequest about(List<DescribedMirrorTopic> topics) {
    return new PromoteMirrorRequest()
        .name(name)
        .topicIds(topics.stream().map(it -> it.topicId()).toList());
  }

  private PromoteMirrorResponse take(PromotionStep step, PromoteMirrorRequest request) {
    return admin.promoteMirror(step, request).await().indefinitely();
  }
}
