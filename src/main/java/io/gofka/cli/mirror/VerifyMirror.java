package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.Clock;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.verify.TopicVerifier;
import io.gofka.mirror.verify.Verification;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.doctor.cluster.HiddenTopics;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka mirror verify}. */
@Command(
    name = "verify",
    description =
        "Compare the records that both clusters have. Exit code 1 unless they are equal. With --strict, exit code 3 if the source has further records.",
    abbreviateSynopsis = true)
final class VerifyMirror implements Callable<Integer> {
  private static final long MAX_COPY_WAIT_MS = 10_000;
  private static final String EQUAL = "equal";
  private static final String PROMOTED = "promoted";
  private static final String UNREADABLE = "unreadable";

  private record Result(String topic, String word, String message) {}

  @Mixin private ClientConnection connection;
  @Mixin private SourceOptions source;
  @Mixin private AwsRoleOption aws;

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror.")
  private String name;

  @Override
  public Integer call() {
    return connection.use(
        here -> {
          DescribedMirror mirror = MirrorCommand.find(Tools.of(here), name);
          if (MirrorReport.isRestore(mirror)) {
            return connection.fail(
                new CommandError(
                    "REFUSED",
                    "'" + name + "' is a restore; `gofka backup verify` checks its backup."));
          }
          return mirror.topics().stream().allMatch(PromoteMirror::hasEnded)
              ? connection.fail(
                  new CommandError(
                      "REFUSED",
                      "Mirror '"
                          + name
                          + "' has no topics to compare; promoted ones are left out."))
              : source.use(connection, mirror, aws.keys(), there -> verify(mirror, there, here));
        });
  }

  private int verify(DescribedMirror mirror, Gofka there, Gofka here) {
    List<Result> results = new ArrayList<>();
    try (TopicVerifier verifier = new TopicVerifier(there, here)) {
      for (DescribedMirrorTopic topic : mirror.topics()) {
        Result result = verify(topic, verifier, Tools.of(here));
        results.add(result);
        if (!connection.json()) {
          connection.out().println(result.message);
          connection.out().flush();
        }
      }
    }
    warnOfHiddenTopics(connection, Tools.of(there));
    boolean equal =
        results.stream().allMatch(it -> it.word.equals(EQUAL) || it.word.equals(PROMOTED));
    if (connection.json()) {
      var topics =
          results.stream()
              .map(it -> JsonObject.of("name", it.topic, "result", it.word, "message", it.message));
      var all = JsonObject.of("mirror", name, "equal", equal, "topics", topics.toList());
      connection.out().println(all.encodePrettily());
    }
    return equal ? 0 : 1;
  }

  /** The mirror doesn't know of topics that its user may not describe. */
  static void warnOfHiddenTopics(ClientConnection connection, Tools source) {
    List<String> gaps =
        HiddenTopics.gaps(source)
            .onFailure()
            .recoverWithItem(
                cause -> List.of("Hidden topics aren't checked: " + cause.getMessage()))
            .await()
            .indefinitely();
    gaps.forEach(gap -> connection.err().println("Warning, at the source: " + gap));
    connection.err().flush();
  }

  private Result verify(DescribedMirrorTopic topic, TopicVerifier verifier, Tools tools) {
    if (PromoteMirror.hasEnded(topic)) {
      return new Result(
          topic.name(), PROMOTED, topic.name() + ": not compared, because it is promoted.");
    }
    List<Fault> faults = MirrorCommand.missingLeaders(tools, List.of(topic));
    if (!faults.isEmpty()) {
      return new Result(
          topic.name(),
          UNREADABLE,
          topic.name() + ": can't be read here: " + faults.get(0).message() + ".");
    }
    long startMs = Clock.SYSTEM.nowMs();
    boolean isUnsure = topic.unsure() && topic.state() == State.COPYING.code();
    boolean isWhole = isUnsure && verifier.awaitCopy(topic.name(), MAX_COPY_WAIT_MS);
    Verification found = verifier.verify(topic.name());
    if (!found.isEqual()) {
      String word = found instanceof Verification.Unreadable ? UNREADABLE : "different";
      return new Result(topic.name(), word, found.sentence());
    }
    if (found instanceof Verification.EqualInPart) {
      connection.noteProblem();
    }
    if (!isUnsure) {
      return new Result(topic.name(), EQUAL, found.sentence());
    }
    String obstacle =
        "the copy is behind, or has missed the end of a transaction. Try again when it has caught up, or delete the topic here";
    if (isWhole) {
      // A topic that was deleted and copied again meanwhile has another id, and is refused.
      var request = new PromoteMirrorRequest().name(name).topicIds(List.of(topic.topicId()));
      try {
        tools
            .mirrors()
            .promote(PromotionStep.VERIFIED, request.ageMs(Clock.SYSTEM.nowMs() - startMs))
            .await()
            .indefinitely();
        return new Result(topic.name(), EQUAL, found.sentence() + " It has missed no deletion.");
      } catch (GofkaException failure) {
        if (!(failure.getCause() instanceof ApiException refused)) {
          throw failure;
        }
        obstacle = refused.getMessage();
      }
    }
    return new Result(
        topic.name(), "unsure", found.sentence() + " It stays unsure: " + obstacle + ".");
  }
}
