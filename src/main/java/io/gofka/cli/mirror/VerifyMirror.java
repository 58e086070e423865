package io.gofka.cli.mirror;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.text.Printable;
import io.gofka.client.Gofka;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.verify.TopicVerifier;
import io.gofka.mirror.verify.Verification;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code gofka mirror verify}. */
@Command(
    name = "verify",
    description = "Compare the records that both clusters have. Exit code 1 unless they are equal.",
    abbreviateSynopsis = true,
    optionListHeading = "%nOptions:%n")
final class VerifyMirror implements Callable<Integer> {
  @Mixin private ClientConnection connection;
  @Mixin private SourceOptions source;

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror.")
  private String name;

  @Override
  public Integer call() {
    return connection.use(
        here -> {
          DescribedMirror mirror = MirrorCommand.find(ClientAdmin.of(here), name);
          return mirror.topics().isEmpty()
              ? connection.fail(
                  new CommandError("REFUSED", "Mirror '" + name + "' has no topics to compare."))
              : source.use(
                  connection, Optional.of(mirror), found -> verify(mirror, found.client(), here));
        });
  }

  private int verify(DescribedMirror mirror, Gofka there, Gofka here) {
    JsonArray results = new JsonArray();
    boolean equal = true;
    try (TopicVerifier verifier = new TopicVerifier(there, here)) {
      for (DescribedMirrorTopic topic : mirror.topics()) {
        State state = State.of(topic.state());
        Verification found =
            verifier.verify(topic.name(), state == State.ENDING || state == State.PROMOTED);
        equal &= found.isEqual();
        results.add(json(topic.name(), found));
        if (!connection.json()) {
          connection.out().println(Printable.of(found.sentence()));
          connection.out().flush();
        }
      }
    }
    if (connection.json()) {
      var all = new JsonObject().put("mirror", name).put("equal", equal).put("topics", results);
      connection.out().println(all.encodePrettily());
    }
    return equal ? 0 : 1;
  }

  private static JsonObject json(String topic, Verification found) {
    String unequal = found instanceof Verification.Unreadable ? "unreadable" : "different";
    return new JsonObject()
        .put("name", topic)
        .put("result", found.isEqual() ? "equal" : unequal)
        .put("message", found.sentence());
  }
}
