package io.gofka.cli.schema;

import static io.gofka.cli.schema.RegistryOptions.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.cli.ServerRunner;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.record.ToUtf8;
import io.gofka.schema.Registry;
import io.gofka.schema.SchemaType;
import io.gofka.schema.language.SchemaLimits;
import io.gofka.tools.schema.Draft;
import io.gofka.tools.schema.Subjects;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Optional;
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
    try (InputStream in = file.equals("-") ? StandardStreams.in() : new FileInputStream(file)) {
      byte[] bytes = ToUtf8.of(in, Optional.empty()).readNBytes(SchemaLimits.MAX_BYTES + 1);
      if (bytes.length > SchemaLimits.MAX_BYTES) {
        throw connection.mistake(
            "A schema may have " + SchemaLimits.MAX_BYTES + " bytes, and " + file + " has more");
      }
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return new Draft(file, text, language, references);
    } catch (CharacterCodingException noText) {
      throw connection.mistake("The file " + file + " is not in UTF-8. Save it as that");
    } catch (IOException unreadable) {
      throw connection.mistake("The file can't be read: " + unreadable.getMessage());
    }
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
      print(verdict.sentence() + "\n" + String.join("\n", verdict.reasons()), verdict);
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
