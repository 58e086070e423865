package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.record.FormatOptions;
import io.gofka.cli.schema.SchemaInput;
import io.gofka.schema.SchemaCache;
import io.gofka.schema.Version;
import io.gofka.schema.language.AmbiguousMessageException;
import io.gofka.schema.language.ParsedSchema;
import io.gofka.schema.language.SchemaSource.Named;
import io.gofka.tools.inspect.ChosenSchema;
import io.gofka.tools.inspect.ChosenSchemas;
import io.gofka.tools.inspect.DataFormat;
import io.gofka.tools.schema.SchemaFiles;
import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code consume} that name the schema of keys and values without a schema id. */
final class ChosenSchemaOptions {
  @Option(
      names = "--value-schema-file",
      paramLabel = "FILE",
      description =
          "Read values without a schema id by this .proto or .avsc. Repeat it for files that the first file uses; imports are also found in its folder and above.")
  private List<String> valueFiles = List.of();

  @Option(
      names = "--value-subject",
      paramLabel = "SUBJECT",
      description = "Read values without a schema id by this subject.")
  private String valueSubject;

  @Option(
      names = "--value-version",
      paramLabel = "N",
      description = "The version of --value-subject. Default: the latest.")
  private Integer valueVersion;

  @Option(
      names = "--value-message",
      paramLabel = "NAME",
      description = "The Protobuf message or Avro type of the values, if their schema has several.")
  private String valueMessage;

  @Option(
      names = "--key-schema-file",
      paramLabel = "FILE",
      description = "As --value-schema-file, for keys.")
  private List<String> keyFiles = List.of();

  @Option(
      names = "--key-subject",
      paramLabel = "SUBJECT",
      description = "As --value-subject, for keys.")
  private String keySubject;

  @Option(names = "--key-version", paramLabel = "N", description = "As --value-version, for keys.")
  private Integer keyVersion;

  @Option(
      names = "--key-message",
      paramLabel = "NAME",
      description = "As --value-message, for keys.")
  private String keyMessage;

  /**
   * Reads the files at once, and the subjects when the registry is known.
   *
   * @param registry is called only for a subject
   * @throws IllegalArgumentException when a file is invalid, or the options contradict each other
   */
  ChosenSchemas load(
      ClientConnection connection, FormatOptions formats, Supplier<Future<SchemaCache>> registry) {
    return new ChosenSchemas(
        new Part("key", formats.key(), keyFiles, keySubject, keyVersion, keyMessage)
            .load(connection, registry),
        new Part("value", formats.value(), valueFiles, valueSubject, valueVersion, valueMessage)
            .load(connection, registry));
  }

  /** The options for keys or for values; null if not given. */
  private record Part(
      String name,
      DataFormat format,
      List<String> files,
      String subject,
      Integer version,
      String message) {
    Optional<Future<ChosenSchema>> load(
        ClientConnection connection, Supplier<Future<SchemaCache>> registry) {
      boolean isChosen = subject != null || !files.isEmpty();
      refuseIf(
          subject != null && !files.isEmpty(),
          "--PART-subject and --PART-schema-file don't go together: leave one out");
      refuseIf(version != null && subject == null, "--PART-version needs --PART-subject");
      refuseIf(version != null && version < 1, "--PART-version takes a number from 1");
      refuseIf(
          message != null && !isChosen,
          "--PART-message needs --PART-subject or --PART-schema-file");
      refuseIf(isChosen && !format.allowsSchema(), "A schema prints JSON: leave out --PART-format");
      if (!isChosen) {
        return Optional.empty();
      }
      Future<ChosenSchema> schema =
          subject == null
              ? Future.succeededFuture(parse(connection))
                  .map(
                      parsed ->
                          ChosenSchema.ofFile(files.get(0), parsed, Optional.ofNullable(message)))
              : registry
                  .get()
                  .compose(
                      schemas ->
                          ChosenSchema.ofSubject(
                              schemas,
                              subject,
                              version == null ? Version.LATEST : version,
                              Optional.ofNullable(message)));
      return Optional.of(schema.recover(cause -> Future.failedFuture(withOption(cause))));
    }

    private void refuseIf(boolean isWrong, String why) {
      if (isWrong) {
        throw new IllegalArgumentException(why.replace("PART", name));
      }
    }

    private Throwable withOption(Throwable cause) {
      return cause instanceof AmbiguousMessageException
          ? new IllegalArgumentException(cause.getMessage() + " Add --" + name + "-message NAME")
          : cause;
    }

    private ParsedSchema parse(ClientConnection connection) {
      return SchemaFiles.parse(
          files.stream().map(file -> new Named(file, SchemaInput.read(connection, file))).toList(),
          imported -> nearby(imported).map(file -> SchemaInput.read(connection, file.toString())));
    }

    /**
     * Imports are relative to the root of a tree of .proto files, which is somewhere above the
     * file.
     */
    private Optional<Path> nearby(String imported) {
      return Stream.iterate(
              Path.of(files.get(0)).toAbsolutePath().normalize().getParent(),
              Objects::nonNull,
              Path::getParent)
          .map(folder -> folder.resolve(imported))
          .filter(Files::isRegularFile)
          .findFirst();
    }
  }
}
