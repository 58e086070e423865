package io.gofka.dashboard.area.schema;

import static io.gofka.dashboard.call.Field.Type.LIST;
import static io.gofka.dashboard.call.Field.Type.TEXT;
import static io.gofka.dashboard.call.Field.Type.TRUTH;
import static io.gofka.dashboard.call.Field.Type.WHOLE;
import static io.gofka.dashboard.call.Field.optional;
import static io.gofka.dashboard.call.Field.required;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.registry.SubjectRights;
import io.gofka.schema.Registry;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.tools.schema.Difference;
import io.gofka.tools.schema.Draft;
import io.gofka.tools.schema.SchemaText;
import io.gofka.tools.schema.Subjects;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;

/** Subjects and their versions. The caller's registry checks the rights for each subject. */
public final class SchemaArea implements Area {
  private static final int PAGE_ROWS = 50;
  private static final Field SUBJECT = required("subject", TEXT, "Name of the subject.");
  private static final Field[] DRAFT = {
    SUBJECT,
    required("schema", TEXT, "The text of the schema."),
    optional("type", TEXT, "AVRO, PROTOBUF or JSON. Default: by the file's name or the text."),
    optional("file", TEXT, "The name of its file."),
    optional("references", LIST, "Each as NAME=SUBJECT:VERSION.")
  };

  private record Page(
      int found, int page, int pages, Subjects.Settings settings, List<Subjects.Row> rows) {}

  private record Shown(
      Subjects.Details details,
      String text,
      Optional<List<String>> difference,
      Optional<String> topic) {}

  private final DashboardContext context;

  public SchemaArea(DashboardContext context) {
    this.context = context;
  }

  @Override
  public List<Call> calls() {
    OptionalInt none = OptionalInt.empty();
    return List.of(
        call(
            "schemas",
            "GET /schemas",
            "The subjects, " + PAGE_ROWS + " at a time.",
            SchemaArea::list,
            optional("q", TEXT, "A part of their names."),
            optional("topic", TEXT, "Only those of this topic."),
            optional("page", WHOLE, "From 1.")),
        call(
            "schema",
            "GET /schemas/{subject}",
            "A version of a subject.",
            this::show,
            SUBJECT,
            optional("version", WHOLE, "Default: the latest."),
            optional("from", WHOLE, "A version to compare it with.")),
        call(
            "schema.check",
            "POST /schemas/{subject}/check",
            "Whether a schema is compatible, and why not.",
            (registry, asked) -> draft(asked).check(registry, asked.text("subject"), none),
            DRAFT),
        call(
            "schema.register",
            "POST /schemas/{subject}",
            "Registers a schema.",
            (registry, asked) -> draft(asked).register(registry, asked.text("subject"), none, none),
            DRAFT),
        call(
            "schema.configure",
            "PUT /schemas",
            "Sets a compatibility level or a mode.",
            SchemaArea::configure,
            optional("subject", TEXT, "Default: the whole registry."),
            optional("compatibility", TEXT, "A level, or DEFAULT."),
            optional("mode", TEXT, "A mode, or DEFAULT."),
            optional("force", TRUTH, "Imports beside other schemas, or takes the topic over.")),
        call(
            "schema.delete",
            "DELETE /schemas/{subject}",
            "Deletes a subject or a version.",
            SchemaArea::delete,
            SUBJECT,
            optional("version", WHOLE, "Default: all."),
            optional("permanent", TRUTH, "Whether records with its id become unreadable.")));
  }

  private Call call(
      String name,
      String route,
      String summary,
      BiFunction<Registry, Arguments, Future<?>> answer,
      Field... fields) {
    String[] parts = route.split(" ", 2);
    boolean reads = parts[0].equals("GET") || name.equals("schema.check");
    return new Call(
        name,
        parts[0],
        parts[1],
        reads ? Access.FIGURES : Access.COMMAND,
        Permission.NONE,
        summary,
        List.of(fields),
        asked -> answer.apply(context.registry().apply(asked.caller()), asked).map(RecordJson::of));
  }

  private static Future<Page> list(Registry registry, Arguments asked) {
    Optional<String> topic = asked.optionalText("topic");
    String part = asked.optionalText("q").orElse("").toLowerCase(Locale.ROOT);
    return registry
        .subjects(topic.orElse(""), false)
        .map(
            all ->
                all.stream()
                    .filter(name -> name.toLowerCase(Locale.ROOT).contains(part))
                    .filter(name -> topic.isEmpty() || SubjectRights.topicOf(name).equals(topic))
                    .toList())
        .compose(names -> page(registry, names, number(asked, "page").orElse(1)));
  }

  private static Future<Page> page(Registry registry, List<String> names, int wanted) {
    int pages = Math.max(1, (names.size() + PAGE_ROWS - 1) / PAGE_ROWS);
    int page = Math.min(wanted, pages);
    var latest =
        names.stream()
            .skip((page - 1L) * PAGE_ROWS)
            .limit(PAGE_ROWS)
            .map(name -> Subjects.orEmpty(registry.version(name, Version.LATEST, false)))
            .toList();
    var rows = latest.stream().flatMap(each -> each.result().stream()).map(Subjects.Row::of);
    return Future.all(latest)
        .compose(all -> Subjects.settings(registry, Optional.empty()))
        .map(settings -> new Page(names.size(), page, pages, settings, rows.toList()));
  }

  private Future<Shown> show(Registry registry, Arguments asked) {
    String subject = asked.text("subject");
    OptionalInt from = number(asked, "from");
    Future<Version> old =
        from.isEmpty()
            ? Future.succeededFuture()
            : Subjects.version(registry, subject, from.getAsInt());
    Future<Subjects.Details> details =
        Subjects.version(registry, subject, number(asked, "version").orElse(Version.LATEST))
            .compose(version -> Subjects.details(registry, version));
    Optional<String> topic =
        SubjectRights.topicOf(subject)
            .filter(name -> context.cluster().image().topic(name).isPresent());
    return Future.all(details, old)
        .compose(
            all ->
                context
                    .vertx()
                    .executeBlocking(
                        () -> shown(details.result(), Optional.ofNullable(old.result()), topic),
                        false));
  }

  private static Shown shown(
      Subjects.Details details, Optional<Version> old, Optional<String> topic) {
    Schema schema = details.shown().schema();
    return new Shown(
        details,
        SchemaText.formatted(schema),
        old.map(it -> Difference.of(it.schema(), schema)),
        topic);
  }

  private static Future<?> configure(Registry registry, Arguments asked) {
    Optional<String> subject = asked.optionalText("subject");
    return Subjects.configure(
        registry,
        subject,
        asked.optionalText("compatibility"),
        asked.optionalText("mode"),
        asked.truth("force", false));
  }

  private static Future<?> delete(Registry registry, Arguments asked) {
    return Subjects.delete(
            registry,
            asked.text("subject"),
            number(asked, "version"),
            asked.truth("permanent", false))
        .map(new JsonObject());
  }

  private static Draft draft(Arguments asked) {
    return new Draft(
        asked.optionalText("file").orElse(""),
        asked.text("schema"),
        asked
            .optionalText("type")
            .map(name -> Subjects.constant(SchemaType.values(), "type", name)),
        asked.list("references").stream().map(String::valueOf).toList());
  }

  private static OptionalInt number(Arguments asked, String field) {
    long number = asked.optionalWhole(field).orElse(1);
    if (number < 1 || number > Integer.MAX_VALUE) {
      throw Refused.badRequest(field + " must be a number from 1, not " + number + ".");
    }
    return asked.optionalWhole(field).isPresent()
        ? OptionalInt.of((int) number)
        : OptionalInt.empty();
  }
}
