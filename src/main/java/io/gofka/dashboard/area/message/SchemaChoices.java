package io.gofka.dashboard.area.message;

import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.Version;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource.Named;
import io.gofka.tools.inspect.ChosenSchema;
import io.gofka.tools.inspect.ChosenSchemas;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.schema.SchemaFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The schemas that users choose for records without a schema id. A file is too long for the address
 * of a search, so the node keeps the files that were used last in memory, and the address has a
 * random id. Confined to the loop of the HTTP server.
 */
final class SchemaChoices {
  static final int MAX_UPLOADS = 64;
  private static final long MAX_CHARACTERS = 4 << 20;
  private static final int MAX_NAME_LENGTH = 255;

  private record Upload(String name, ParsedSchema schema, long characters) {}

  private final Vertx vertx;
  private final Function<Caller, SchemaCache> caches;
  private final Map<String, Upload> uploads = new LinkedHashMap<>(16, 0.75f, true);

  SchemaChoices(Vertx vertx, Function<Caller, SchemaCache> caches) {
    this.vertx = vertx;
    this.caches = caches;
  }

  /** These fields of a call, and the fields that choose schemas. */
  static List<Field> withFields(Stream<Field> others) {
    return Stream.of(others, fields("key"), fields("value")).flatMap(all -> all).toList();
  }

  private static Stream<Field> fields(String part) {
    return Stream.of(
        Field.optional(
            part + "Subject", Field.Type.TEXT, "Reads a " + part + " without a schema id."),
        Field.optional(part + "Version", Field.Type.TEXT, "Its version; the latest if missing."),
        Field.optional(
            part + "File", Field.Type.TEXT, "In place of a subject: a file from …/schema-choices."),
        Field.optional(
            part + "Message", Field.Type.TEXT, "The schema's message, if it has several."));
  }

  /**
   * @throws IllegalArgumentException when the fields contradict each other, or a file is gone
   */
  RecordDecoder addTo(
      RecordDecoder decoder, Function<String, Optional<String>> fields, Caller caller) {
    return decoder.with(
        new ChosenSchemas(
            find("key", decoder.keyFormat(), fields, caller),
            find("value", decoder.valueFormat(), fields, caller)));
  }

  private Optional<Future<ChosenSchema>> find(
      String part, DataFormat format, Function<String, Optional<String>> fields, Caller caller) {
    Optional<String> subject = fields.apply(part + "Subject");
    Optional<String> version = fields.apply(part + "Version");
    Optional<String> file = fields.apply(part + "File");
    Optional<String> message = fields.apply(part + "Message");
    if (Stream.of(subject, version, file, message).allMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    check(subject, version, file.isPresent());
    if (!format.allowsSchema()) {
      throw new IllegalArgumentException(
          "A schema shows the "
              + part
              + " as JSON, not as "
              + format.label()
              + ". Choose the format auto, or no schema.");
    }
    return Optional.of(
        explained(
            subject.isPresent()
                ? ofSubject(caller, subject.get(), version, message)
                : ofUpload(upload(file.get()), message)));
  }

  private static void check(Optional<String> subject, Optional<String> version, boolean hasFile) {
    if (subject.isPresent() == hasFile) {
      throw new IllegalArgumentException("Choose either a subject or a file as the schema.");
    }
    if (version.isPresent() && hasFile) {
      throw new IllegalArgumentException("Only a subject has versions. Leave out the version.");
    }
    if (!version.orElse("1").matches("[1-9]\\d{0,8}")) {
      throw new IllegalArgumentException(
          "A version is a number from 1, not " + version.get() + ".");
    }
  }

  private Upload upload(String id) {
    return Optional.ofNullable(uploads.get(id))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "This node no longer has the schema's file. Choose the file again."));
  }

  private Future<ChosenSchema> ofUpload(Upload upload, Optional<String> message) {
    return vertx.executeBlocking(
        () -> ChosenSchema.ofFile(upload.name(), upload.schema(), message), false);
  }

  private Future<ChosenSchema> ofSubject(
      Caller caller, String name, Optional<String> version, Optional<String> message) {
    SchemaCache schemas = caches.apply(caller);
    int number = version.map(Integer::valueOf).orElse(Version.LATEST);
    return schemas
        .registry()
        .resolveAlias(name)
        .compose(subject -> ChosenSchema.ofSubject(schemas, subject, number, message));
  }

  private static <T> Future<T> explained(Future<T> answer) {
    return answer.recover(
        cause ->
            Future.failedFuture(
                cause instanceof IllegalArgumentException
                    ? Refused.badRequest(cause.getMessage())
                    : cause));
  }

  Call call() {
    return new Call(
        "records.schema",
        "POST",
        "/topics/{topic}/schema-choices",
        Access.RECORDS,
        Permission.onTopic(Operation.READ),
        "Checks a subject or files as the schema of records without a schema id. The node keeps the files in memory.",
        List.of(
            ResultSteps.TOPIC,
            Field.optional("subject", Field.Type.TEXT, "A subject of the registry."),
            Field.optional("version", Field.Type.TEXT, "Its version; the latest if missing."),
            Field.optional(
                "files",
                Field.Type.LIST,
                "A .proto or .avsc, then the files that it uses; each with name and text."),
            Field.optional("message", Field.Type.TEXT, "The schema's message, if it has several.")),
        asked -> explained(choose(asked)));
  }

  private Future<JsonObject> choose(Arguments asked) {
    List<Named> files = asked.list("files").stream().map(SchemaChoices::file).toList();
    Optional<String> version = asked.optionalText("version");
    Optional<String> message = asked.optionalText("message");
    check(asked.optionalText("subject"), version, !files.isEmpty());
    if (files.isEmpty()) {
      return ofSubject(asked.caller(), asked.text("subject"), version, message)
          .map(found -> JsonObject.of("version", found.name().orElseThrow().version()));
    }
    long characters = files.stream().mapToLong(file -> file.text().length()).sum();
    return vertx
        .executeBlocking(() -> SchemaFiles.parse(files, imported -> Optional.empty()), false)
        .map(schema -> new Upload(files.get(0).name(), schema, characters))
        .compose(
            upload -> ofUpload(upload, message).map(usable -> JsonObject.of("file", keep(upload))));
  }

  private static Named file(Object given) {
    if (given instanceof JsonObject file
        && file.size() == 2
        && file.getValue("name") instanceof String name
        && name.length() <= MAX_NAME_LENGTH
        && file.getValue("text") instanceof String text) {
      return new Named(name, text);
    }
    throw Refused.badRequest(
        "A file has a name of up to " + MAX_NAME_LENGTH + " characters, and a text.");
  }

  /** The id begins with the file's name, which the page shows. */
  private String keep(Upload upload) {
    String id = upload.name() + "@" + UUID.randomUUID();
    uploads.put(id, upload);
    while (uploads.size() > MAX_UPLOADS
        || uploads.values().stream().mapToLong(Upload::characters).sum() > MAX_CHARACTERS) {
      uploads.remove(uploads.keySet().iterator().next());
    }
    return id;
  }
}
