package io.gofka.cli.schema;

import static io.gofka.cli.schema.RegistryOptions.await;

import io.gofka.cli.PlanOptions;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.tools.schema.Subjects;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change settings or delete. */
final class SchemaChanges {
  private SchemaChanges() {}

  @Command(name = "set", description = "Set the compatibility level or the mode, and show both.")
  static final class Configure extends SchemaAction {
    @Parameters(
        paramLabel = "SUBJECT",
        arity = "0..1",
        description = "The subject to change. Default: the whole registry.")
    private Optional<String> subject = Optional.empty();

    @Option(
        names = "--compatibility",
        paramLabel = "COMPATIBILITY",
        description =
            "BACKWARD, FORWARD, FULL, each also with _TRANSITIVE; or NONE. DEFAULT removes a subject's own level.")
    private Optional<String> level = Optional.empty();

    @Option(
        names = "--mode",
        paramLabel = "REGISTRY_MODE",
        description = "READWRITE, READONLY, READONLY_OVERRIDE, IMPORT, or DEFAULT.")
    private Optional<String> mode = Optional.empty();

    @Option(names = "--force", description = "Allow IMPORT although there are schemas.")
    private boolean force;

    @Override
    int run(Registry registry) {
      if (force && !mode.orElse("").equalsIgnoreCase("IMPORT")) {
        throw connection.mistake(
            "--force is for --mode IMPORT. See also 'gofka schemas take-over'");
      }
      var set = await(Subjects.configure(registry, subject, level, mode, force));
      String text = "%s has the compatibility level %s and the mode %s.";
      return print(
          text.formatted(subject.orElse("The registry"), set.compatibility(), set.mode()), set);
    }
  }

  /** A change that the user confirms. */
  abstract static class Confirmed extends SchemaAction {
    @Mixin private PlanOptions plan;

    final int confirmed(List<String> lines, Supplier<Future<?>> change) {
      boolean wanted = plan.confirms(connection, out -> lines.forEach(out::println));
      if (wanted) {
        await(change.get());
      }
      JsonObject json = JsonObject.of("plan", lines, "done", wanted ? 1 : 0);
      connection.print(wanted ? "Done." : PlanOptions.UNCHANGED, json);
      return 0;
    }
  }

  @Command(
      name = "take-over",
      description = "Make Gofka the writer of another registry's topic _schemas, after asking.")
  static final class TakeOver extends Confirmed {
    @Override
    int run(Registry registry) {
      List<String> lines = new ArrayList<>();
      lines.add(
          "Makes this registry the writer of the topic _schemas. Stop the other registry or the"
              + " mirror first: two writers can give one id to two schemas.");
      lines.addAll(SchemaWarnings.of(Future.succeededFuture(registry)));
      return confirmed(lines, () -> registry.setMode(Optional.empty(), Mode.READWRITE, true));
    }
  }

  @Command(name = "delete", description = "Delete a subject or one version, after asking.")
  static final class Delete extends Confirmed {
    @Parameters(index = "0", paramLabel = "SUBJECT", description = "Such as orders-value.")
    private String subject;

    @Parameters(index = "1", paramLabel = "VERSION", arity = "0..1", description = "Default: all.")
    private Integer version;

    @Option(
        names = "--permanent",
        description = "Delete for good. Records with these schemas may become unreadable.")
    private boolean permanent;

    @Override
    int run(Registry registry) {
      List<Integer> all = await(Subjects.toDelete(registry, subject, given(version), permanent));
      String what = all.size() == 1 ? "version " + all.get(0) : "all " + all.size() + " versions";
      String effect =
          permanent
              ? " for good. Records with such a schema can become unreadable."
              : ". Records stay readable.";
      return confirmed(
          List.of("Deletes " + what + " of " + subject + effect),
          () -> Subjects.delete(registry, subject, given(version), permanent));
    }
  }
}
