package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.CtrlC;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.record.JsonLines.MissingValue;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.inspect.DataFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code gofka produce}: sends the lines or JSON objects of its input as records, or all of it as
 * one.
 */
@Command(
    name = "produce",
    description = ProduceCommand.SUMMARY,
    abbreviateSynopsis = true,
    footer = {
      "",
      "With --json, the input is objects as 'gofka consume --json', 'kcat -J' and",
      "'rpk topic consume' print them, or an array of them. Their key, value, headers",
      "and timestamp are used, and their partition with --keep-partitions.",
      "",
      "Examples:",
      "  echo hello | gofka produce greetings",
      "  gofka produce orders orders.txt --key-separator :",
      "  gofka produce orders orders.jsonl --value-schema",
      "  gofka produce pictures logo.png --whole --key logo",
      "  gofka consume orders --json | gofka produce copy --json"
    })
public final class ProduceCommand implements Callable<Integer> {
  public static final String SUMMARY = "Send lines to a topic, each as a record.";

  /** So large that the topic's settings decide how large a record may be. */
  private static final int MAX_REQUEST_BYTES = 32 << 20;

  @Mixin private ClientConnection connection;
  @Mixin private FormatOptions formats;
  @Mixin private RecordOptions all;
  @Mixin private SchemaOptions schemas;
  @Spec private CommandSpec spec;

  private InputReader reader;

  /** With a schema, a blank line is skipped unless it is a value of that schema. */
  private boolean skipsBlankLines;

  @Parameters(index = "0", paramLabel = "TOPIC", description = "Where to send the records.")
  private String topic;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "What to send. Default: the standard input.")
  private Path file;

  @Option(
      names = {"-k", "--key"},
      paramLabel = "KEY",
      description = "The key of all records.")
  private String key;

  @Option(
      names = {"-z", "--compression"},
      paramLabel = "CODEC",
      defaultValue = "none",
      description = "none, gzip, snappy, lz4 or zstd. Default: ${DEFAULT-VALUE}.")
  private Compression compression;

  @Option(
      names = "--charset",
      paramLabel = "NAME",
      description = "Charset of the input, such as windows-1252. Default: UTF-8.")
  private Charset charset;

  @Option(
      names = "--keep-partitions",
      description = "Send each JSON line to the partition that it names.")
  private boolean keepPartitions;

  @Option(
      names = "--whole",
      description = "Send the whole input as the value of one record, byte for byte.")
  private boolean whole;

  @Option(
      names = "--missing-value",
      paramLabel = "MEANING",
      description = "What a JSON object without a value is: tombstone or empty. Default: an error.")
  private MissingValue missingValue;

  @Override
  public Integer call() {
    if (key != null && (readsJson() || formats.separator().isPresent())) {
      throw connection.mistake(
          "--key is for lines that have no keys of their own: leave out --key");
    }
    if (whole && formats.separator().isPresent()) {
      throw connection.mistake("--whole sends one value: give its key by --key");
    }
    schemas.check(
        connection, formats, key != null || readsJson() || formats.separator().isPresent());
    Map<String, Object> properties = new TreeMap<>(compression.property());
    properties.put("delivery.timeout.ms", connection.timeout().toMillis());
    properties.put("max.request.size", MAX_REQUEST_BYTES);
    try (InputStream in = input()) {
      return connection.use(properties, kafka -> produce(kafka, in));
    } catch (IOException unreadable) {
      return connection.fail(unreadable("The input", unreadable));
    }
  }

  private int produce(Gofka kafka, InputStream in) {
    TopicDescription existing = TopicLookup.find(connection, kafka, topic);
    SendReport report = new SendReport(spec.commandLine(), connection, topic);
    Consumer<String> warnings = why -> report.warn(reader.place(), why);
    LineSchemas found = schemas.find(connection, Tools.of(kafka), topic, warnings);
    LineFormat format = all.applyTo(format(found, warnings), connection, existing);
    all.checkLeaders(connection, Tools.of(kafka), existing);
    skipsBlankLines = !whole && (found.encodes("key") || found.encodes("value"));
    warnOfIdleOptions(report);
    if (file == null && !connection.json() && StandardStreams.isTyped()) {
      String each = whole ? "All that you type is one record" : "Each line is a record";
      spec.commandLine().getErr().println(each + "; " + StandardStreams.endOfInput() + " ends.");
    }
    try {
      reader = reader(in);
    } catch (IOException unreadable) {
      return connection.fail(unreadable("The input", unreadable));
    }
    OldRecords old =
        readsJson() || connection.option("--timestamp").isPresent()
            ? OldRecords.in(
                Tools.of(kafka), topic, connection.timeout(), connection.clusterOptions())
            : OldRecords.NONE;
    return send(new SendRun(kafka, report, report::warn, old), format, report);
  }

  /** With {@code --whole}, {@code --json} is only about what is printed. */
  private boolean readsJson() {
    return connection.json() && !whole;
  }

  private void warnOfIdleOptions(SendReport report) {
    List<String> idle =
        readsJson()
            ? List.of("--key-separator", "--null")
            : List.of("--keep-partitions", "--missing-value");
    for (String option : idle) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        String input = readsJson() ? "lines of text" : "records in JSON";
        report.warn("the command line", option + " has no effect: it is for " + input);
      }
    }
  }

  private InputReader reader(InputStream in) throws IOException {
    Optional<Charset> given = Optional.ofNullable(charset);
    if (whole) {
      return new WholeReader(given.isPresent() ? ToUtf8.of(in, given) : in);
    }
    return readsJson() ? new JsonReader(ToUtf8.of(in, given)) : LineReader.of(in, given);
  }

  private static CommandError unreadable(String what, IOException cause) {
    String reason =
        cause instanceof AccessDeniedException
            ? "access to " + cause.getMessage() + " is denied"
            : String.valueOf(cause.getMessage());
    return new CommandError("UNREADABLE_INPUT", what + " can't be read: " + reason);
  }

  private InputStream input() throws IOException {
    if (file == null) {
      return StandardStreams.in();
    }
    if (!Files.exists(file)) {
      throw connection.mistake(
          "There is no file '%s'. To send a text: echo '%s' | gofka produce %s"
              .formatted(file, file, topic));
    }
    return Files.newInputStream(file);
  }

  private LineFormat format(LineSchemas found, Consumer<String> warnings) {
    Topic<byte[], byte[]> target = Topic.of(topic, Codec.bytes(), Codec.bytes());
    if (readsJson()) {
      Optional<MissingValue> missing = Optional.ofNullable(missingValue);
      return new JsonLines(
          target, formats.key(), formats.value(), keepPartitions, missing, found, warnings);
    }
    TextLines lines =
        new TextLines(
            target,
            formats.separator(),
            Optional.ofNullable(key),
            formats.key(),
            formats.value(),
            formats.nullText(),
            found,
            warnings);
    if (!whole) {
      return lines;
    }
    return input -> {
      if (charset != null) {
        LineFormat.text(input);
      }
      return lines.readWhole(input);
    };
  }

  @SuppressWarnings("try") // What happens at Ctrl-C isn't called here.
  private int send(SendRun run, LineFormat format, SendReport report) {
    try (CtrlC unused = new CtrlC(() -> report.print(run, true))) {
      sendAll(format, run);
      if (run.isBroken()) {
        report.stoppedAt(reader.place());
      }
      return report.print(run, false);
    } catch (IOException unreadable) {
      report.print(run, false);
      return connection.fail(unreadable("The input", unreadable));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return report.print(run, true);
    }
  }

  private void sendAll(LineFormat format, SendRun run) throws IOException, InterruptedException {
    boolean check = reader instanceof LineReader && formats.value() == DataFormat.AUTO;
    for (; !run.isBroken(); check = false) {
      Optional<byte[]> line = Optional.empty();
      try {
        line = reader.next();
        if (line.isEmpty()) {
          return;
        }
        Optional<String> refusal = check ? LineWarnings.ofFirstLine(line.get()) : Optional.empty();
        if (refusal.isPresent()) {
          throw connection.mistake("Nothing is sent, because line 1 " + refusal.get());
        }
        run.send(reader.place(), line.get().length, format.read(line.get()));
      } catch (BadLineException bad) {
        if (!skipsBlankLines
            || line.isEmpty()
            || !new String(line.get(), StandardCharsets.UTF_8).isBlank()) {
          run.fail(reader.place(), bad);
        }
      }
    }
  }
}
