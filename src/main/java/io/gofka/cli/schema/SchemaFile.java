package io.gofka.cli.schema;

import static io.gofka.cli.schema.RegistryOptions.await;

import io.gofka.cli.ServerRunner;
import io.gofka.schema.Registry;
import io.gofka.schema.SchemaType;
import io.gofka.tools.schema.Draft;
import io.gofka.tools.schema.Subjects;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that send a schema from a file. */
abstract class SchemaFile extends SchemaAction {
  @Parameters(index = "0", paramLabel = "SUBJECT", description = "Such as orders-value.")
  String subject;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The schema; - for the standard input.")
  private String file;

  @Option(
      names = "--type",
      paramLabel = "LANGUAGE",
      description = "AVRO, PROTOBUF or JSON. Default: by the file's extension or content.")
  private String type;

  @Option(
      names = "--reference",
      paramLabel = "NAME=SUBJECT:VERSION",
      description =
          "A type, import or $ref that the schema uses. Without =SUBJECT, the subject is NAME. Without :VERSION, the latest version is used.")
  private List<String> references = List.of();

  final Draft draft() {
    var language =
        Optional.ofNullable(type).map(it -> Subjects.constant(SchemaType.values(), "type", it));
    return new Draft(file, SchemaInput.read(connection, file), language, references);
  }

  @Command(
      name = "check",
      description = "Check whether a schema is compatible; exit code 1 if not.")
  static final class Check extends SchemaFile {
    @Option(
        names = "--against",
        paramLabel = "VERSION",
        description = "Check against this version. Default: the compatibility level decides.")
    private Integer version;

    @Override
    int run(Registry registry) {
      Draft.Verdict verdict = await(draft().check(registry, subject, given(version)));
      print(
          Stream.concat(Stream.of(verdict.sentence()), verdict.reasons().stream()).toList(),
          verdict);
      return verdict.compatible() ? 0 : ServerRunner.FAILURE;
    }
  }

  @Command(name = "register", description = "Register a schema as a subject's next version.")
  static final class Register extends SchemaFile {
    @Option(
        names = "--id",
        paramLabel = "ID",
        description = "The schema's id; needs the mode IMPORT.")
    private Integer id;

    @Option(
        names = "--as-version",
        paramLabel = "VERSION",
        description = "The schema's version; needs the mode IMPORT.")
    private Integer version;

    @Override
    int run(Registry registry) {
      var done = await(draft().register(registry, subject, given(id), given(version)));
      return print(done.sentence(), done);
    }
  }
}
