package io.gofka.cli.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.mirror.SourceOptions.Source;
import io.gofka.common.ShellCommand;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.mirror.status.MirrorStatus;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.AlterMirrorRequest.AlterMirrorConfig;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirror;
import io.gofka.tools.admin.Tools;
import io.netty.buffer.Unpooled;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options and steps that {@code gofka mirror create} and {@code set} share. */
abstract class ChangeMirror implements Callable<Integer> {
  private static final int MIB = 1 << 20;

  @Mixin ClientConnection connection;
  @Mixin SourceOptions source;

  @Parameters(paramLabel = "MIRROR", description = "Name of the mirror.")
  String name;

  @Option(
      names = "--topics",
      paramLabel = "REGEX",
      description =
          "Copy the topics whose whole name matches. Default: all topics except the source's own, such as its metrics.")
  private String topics;

  @Option(
      names = "--exclude",
      paramLabel = "REGEX",
      description = "Topics to leave out. A topic that is already mirrored stays mirrored.")
  private String exclude;

  @Option(
      names = "--groups",
      paramLabel = "REGEX",
      description = "Groups whose offsets are copied. Default: all.")
  private String groups;

  @Option(
      names = "--acls",
      negatable = true,
      description =
          "Keep the ACLs of topics, groups and transactional ids equal to the source's. Deletes such ACLs that the source doesn't have. After a promotion, this applies only to topics that are still mirrored.")
  private Boolean acls;

  @Option(
      names = "--throttle",
      paramLabel = "MIB",
      description =
          "Maximum copy rate of each broker in MiB per second; 0 for no limit, which is the default.")
  private Double throttle;

  final AlterMirrorRequest request(MirrorAction action) {
    var request = new AlterMirrorRequest().name(name).action(action.code());
    if (acls != null) {
      request.acls((byte) (acls ? 1 : 0));
    }
    if (throttle != null) {
      if (!Double.isFinite(throttle) || throttle < 0) {
        throw connection.mistake("--throttle takes MiB per second, or 0 for no limit");
      }
      request.throttleBytesPerSecond((long) Math.ceil(throttle * MIB));
    }
    PatternOptions.check(connection, "--topics", topics);
    PatternOptions.check(connection, "--exclude", exclude);
    PatternOptions.check(connection, "--groups", groups);
    return request.topics(topics).exclude(exclude).groups(groups);
  }

  static AlterMirrorRequest with(AlterMirrorRequest request, Source source) {
    source
        .properties()
        .ifPresent(
            properties ->
                request.clientProperties(
                    properties.entrySet().stream()
                        .map(it -> property(it.getKey(), it.getValue()))
                        .toList()));
    return request.source(source.address()).sourceClusterId(""); // The broker asks the source.
  }

  private static AlterMirrorConfig property(String key, String value) {
    return new AlterMirrorConfig().key(key).value(Unpooled.wrappedBuffer(value.getBytes(UTF_8)));
  }

  final int send(Tools tools, AlterMirrorRequest request) {
    tools.connect().chain(() -> tools.mirrors().alter(request)).await().indefinitely();
    return report(tools);
  }

  /** Prints the result of the change, and returns the exit code. */
  abstract int report(Tools tools);

  /** {@code gofka mirror create}. */
  @Command(
      name = "create",
      description = "Create a mirror of another cluster.",
      abbreviateSynopsis = true)
  static final class Create extends ChangeMirror {
    /** For the brokers' first comparison of both clusters. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(100);

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
      if (spec.parent().subcommands().containsKey(name)) {
        throw connection.mistake("'" + name + "' is a command: choose another name");
      }
      AlterMirrorRequest request = request(MirrorAction.CREATE);
      Source given = source.read(connection, Optional.empty());
      return connection.administer(tools -> send(tools, with(request, given)));
    }

    @Override
    int report(Tools tools) {
      DescribedMirror mirror =
          tools
              .mirrors()
              .progress(name)
              .repeat()
              .withDelay(POLL)
              .indefinitely()
              .filter(it -> it.lastRound() != null)
              .toUni()
              .ifNoItem()
              .after(MAX_WAIT)
              .fail()
              .onFailure()
              .recoverWithNull()
              .await()
              .indefinitely();
      JsonObject json = new JsonObject().put("mirror", name).put("created", true);
      if (mirror == null) {
        String warning =
            "Mirror '%s' is created, but the brokers have not read the source within %s s. They may not reach it: `%s` will tell."
                .formatted(name, MAX_WAIT.toSeconds(), ShellCommand.of("gofka mirror %s", name));
        connection.print(warning, json.put("warning", warning));
        return 0;
      }
      MirrorStatus status = MirrorStatus.of(mirror);
      if (status.activity() == MirrorStatus.Activity.PAUSED) {
        String text = "Mirror '" + name + "' is created, but copies nothing. ";
        return connection.fail(
            new CommandError("MIRROR_PAUSED", text + String.join(" ", MirrorReport.notes(status))));
      }
      connection.print(MirrorReport.created(status), json.put("status", MirrorReport.json(status)));
      return 0;
    }
  }

  /** {@code gofka mirror set}. */
  @Command(
      name = "set",
      description = "Change a mirror. What isn't given stays as it is.",
      abbreviateSynopsis = true)
  static final class Set extends ChangeMirror {
    @Override
    public Integer call() {
      AlterMirrorRequest request = request(MirrorAction.SET);
      if (source.isGiven()) {
        return connection.administer(
            tools -> {
              Source given = source.read(connection, Optional.of(MirrorCommand.find(tools, name)));
              return send(tools, with(request, given));
            });
      }
      if (request.equals(new AlterMirrorRequest().name(name).action(request.action()))) {
        throw connection.mistake("Give an option to change, such as --topics");
      }
      return connection.administer(tools -> send(tools, request));
    }

    @Override
    int report(Tools tools) {
      connection.print(
          "Mirror '" + name + "' is changed.",
          new JsonObject().put("mirror", name).put("changed", true));
      return 0;
    }
  }
}
