package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.CtrlC;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.NewRecord;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.common.Clock;
import io.gofka.common.ShellCommand;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.input.BadLineException;
import io.gofka.tools.input.CsvInput;
import io.gofka.tools.input.InputCheck;
import io.gofka.tools.input.InputReader;
import io.gofka.tools.input.JsonLines.MissingValue;
import io.gofka.tools.input.JsonReader;
import io.gofka.tools.input.JsonValues;
import io.gofka.tools.input.LineFormat;
import io.gofka.tools.input.LineInput;
import io.gofka.tools.input.LineReader;
import io.gofka.tools.input.LineWarnings;
import io.gofka.tools.input.OldRecords;
import io.gofka.tools.input.RecordInput;
import io.gofka.tools.input.RowOptions;
import io.gofka.tools.input.TextLines;
import io.gofka.tools.input.ToUtf8;
import io.gofka.tools.input.TopicRules;
import io.gofka.tools.input.WholeReader;
import io.gofka.tools.inspect.DataFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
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
 * {@code gofka produce}: sends the lines, CSV rows or JSON objects of its input as records, or all
 * of it as one.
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
      "With --csv, each row becomes a JSON object with a field for each column. What",
      "'gofka consume --csv --exact' prints becomes its records again. With --csv and",
      "--jsonl, nothing of a FILE is sent if a row is bad; the standard input is sent",
      "up to its first bad row.",
      "",
      "Examples:",
      "  echo hello | gofka produce greetings",
      "  gofka produce orders orders.txt --key-separator :",
      "  gofka produce orders orders.csv --csv --key-column id --dry-run",
      "  gofka produce orders orders.jsonl --jsonl --key-column id --value-schema",
      "  gofka produce pictures logo.png --whole --key logo",
      "  gofka consume orders --json | gofka produce copy --json"
    })
public final class ProduceCommand implements Callable<Integer> {
  public static final String SUMMARY = "Send lines to a topic, each as a record.";

  /** So large that the topic's settings decide how large a record may be. */
  private static final int MAX_REQUEST_BYTES = 32 << 20;

  @Mixin private ClientConnection connection;
  @Mixin private FileOptions rows;
  @Mixin private FormatOptions formats;
  @Mixin private RecordOptions all;
  @Mixin private SchemaOptions schemas;
  @Spec private CommandSpec spec;

  /** What is being checked or sent. */
  private RecordInput records;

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
      description = "Send each exported record to the partition that it names.")
  private boolean keepPartitions;

  @Option(
      names = "--whole",
      description = "Send the whole input as the value of one record, byte for byte.")
  private boolean whole;

  @Option(
      names = "--missing-value",
      paramLabel = "MEANING",
      description =
          "What an exported record without a value is: tombstone or empty. Default: an error.")
  private MissingValue missingValue;

  @Option(
      names = "--dry-run",
      description = "Check the whole input and show its first records, but send nothing.")
  private boolean dryRun;

  @Option(
      names = "--check-first",
      description = "Send nothing if a line of FILE is bad. Default with --csv and --jsonl.")
  private boolean checkFirst;

  @Option(
      names = OldRecords.OPTION,
      description =
          "Also send records that are older than the topic's retention.ms. Default: stop at the first.")
  private boolean allowsOldRecords;

  private boolean hasRefusedOldRecord;

  @Override
  public Integer call() {
    rows.check(connection, spec.commandLine().getParseResult());
    if (key != null && (readsJson() || formats.separator().isPresent())) {
      throw connection.mistake(
          "--key is for lines that have no keys of their own: leave out --key");
    }
    if (whole && formats.separator().isPresent()) {
      throw connection.mistake("--whole sends one value: give its key by --key");
    }
    schemas.check(
        connection,
        formats,
        key != null
            || rows.isCsv()
            || rows.keyColumn().isPresent()
            || readsJson()
            || formats.separator().isPresent());
    Map<String, Object> properties = new TreeMap<>(compression.property());
    properties.put("delivery.timeout.ms", connection.timeout().toMillis());
    properties.put("max.request.size", MAX_REQUEST_BYTES);
    try (InputStream in = input()) {
      if (checkFirst && !canReadTwice()) {
        throw connection.mistake("--check-first reads the input twice: save it, and name the file");
      }
      return connection.use(properties, kafka -> produce(kafka, in));
    } catch (IOException unreadable) {
      return connection.fail(unreadable("The input", unreadable));
    }
  }

  private int produce(Gofka kafka, InputStream in) {
    Tools tools = Tools.of(kafka);
    TopicDescription existing = TopicLookup.find(connection, kafka, topic);
    SendReport report = new SendReport(spec.commandLine(), connection, topic);
    Optional<TopicRules> rules =
        isStrict() || dryRun ? Optional.of(rules(tools, existing)) : Optional.empty();
    RowOptions options = options(tools, rules, why -> report.warn(records.place(), why));
    RecordInput.Step additions = all.additions(connection, existing);
    OldRecords old = oldRecords(tools, rules);
    all.checkLeaders(connection, tools, existing);
    warnOfIdleOptions();
    if (file == null && !connection.json() && StandardStreams.isTyped()) {
      String each = whole ? "All that you type is one record" : "Each line is a record";
      spec.commandLine().getErr().println(each + "; " + StandardStreams.endOfInput() + " ends.");
    }
    try {
      open(in, options, additions, rules, old);
      if (!dryRun && !(isStrict() && canReadTwice())) {
        return send(kafka, report);
      }
      InputCheck check = InputCheck.of(records, options);
      if (dryRun || !check.problems().isEmpty()) {
        return report.printCheck(check, dryRun);
      }
      try (InputStream again = Files.newInputStream(file)) {
        open(again, options, additions, rules, old);
        return send(kafka, report);
      }
    } catch (IOException unreadable) {
      return connection.fail(unreadable("The input", unreadable));
    }
  }

  /** Whether a bad line ends the command. Otherwise the lines after it are still sent. */
  private boolean isStrict() {
    return checkFirst || rows.hasRows();
  }

  /**
   * On macOS, a second reader of /dev/stdin or /dev/fd/N begins where the first reader has ended.
   */
  private boolean canReadTwice() {
    return file != null
        && Files.isRegularFile(file)
        && !file.startsWith("/dev/stdin")
        && !file.startsWith("/dev/fd");
  }

  private TopicRules rules(Tools tools, TopicDescription existing) {
    return new TopicRules(
        settings(tools),
        existing.partitions().size(),
        MAX_REQUEST_BYTES,
        compression != Compression.NONE);
  }

  /** Those that are refused. Lines of text have no timestamps, so their topic isn't asked. */
  private OldRecords oldRecords(Tools tools, Optional<TopicRules> rules) {
    if (allowsOldRecords) {
      return OldRecords.NONE;
    }
    if (rules.isPresent()) {
      return rules.get().oldRecords();
    }
    return readsJson() || connection.option("--timestamp").isPresent()
        ? OldRecords.sentTo(settings(tools))
        : OldRecords.NONE;
  }

  private Map<String, String> settings(Tools tools) {
    return TopicRules.settingsOf(tools, topic, connection.timeout()).await().indefinitely();
  }

  private RowOptions options(Tools tools, Optional<TopicRules> rules, Consumer<String> warnings) {
    return new RowOptions(
        Topic.of(topic, Codec.bytes(), Codec.bytes()),
        rows.keyColumn(),
        formats.key(),
        formats.value(),
        keepPartitions,
        Optional.ofNullable(missingValue),
        rows.hasRows()
            ? schemas.findStrictly(connection, tools, topic).forTopic(rules.orElseThrow())
            : schemas.find(connection, tools, topic, warnings),
        warnings);
  }

  /**
   * With {@code --whole}, {@code --csv} and {@code --jsonl}, {@code --json} is only about what is
   * printed.
   */
  private boolean readsJson() {
    return connection.json() && !whole && !rows.hasRows();
  }

  private void warnOfIdleOptions() {
    if (rows.hasRows()) {
      return;
    }
    if (String.valueOf(file).endsWith(".csv")
        && !whole
        && !readsJson()
        && formats.separator().isEmpty()
        && formats.value() == DataFormat.AUTO) {
      connection.warn("Each line is sent as text; add --csv to read columns");
    }
    List<String> idle =
        readsJson()
            ? List.of("--key-separator", "--null")
            : List.of("--keep-partitions", "--missing-value");
    for (String option : idle) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        String input = readsJson() ? "lines of text" : "records in JSON";
        connection.warn(option + " has no effect: it is for " + input);
      }
    }
  }

  private void open(
      InputStream in,
      RowOptions options,
      RecordInput.Step additions,
      Optional<TopicRules> rules,
      OldRecords old)
      throws IOException {
    RecordInput read = read(in, options).then(additions);
    records =
        rules
            .map(known -> known.applyTo(read, Clock.SYSTEM, options))
            .orElse(read)
            .then(record -> unlessOld(record, old));
  }

  private NewRecord unlessOld(NewRecord record, OldRecords old) throws BadLineException {
    if (!old.include(record, Clock.SYSTEM.timestampMs())) {
      return record;
    }
    hasRefusedOldRecord = true;
    var keeping =
        ShellCommand.of("gofka configs set topic %s retention.ms=-1", topic)
            .followedBy(connection.clusterOptions());
    throw new BadLineException(old.refusal(topic, "run: " + keeping));
  }

  private RecordInput read(InputStream in, RowOptions options) throws IOException {
    Optional<Charset> given = Optional.ofNullable(charset);
    if (rows.isCsv()) {
      return new CsvInput(ToUtf8.of(in, given), rows.csvOptions(formats.nullText()), options);
    }
    if (rows.hasRows()) {
      return new LineInput(LineReader.of(in, given), new JsonValues(options), true);
    }
    if (whole) {
      return new LineInput(
          new WholeReader(given.isPresent() ? ToUtf8.of(in, given) : in), text(options), false);
    }
    // With a schema, a blank line is skipped unless it is a value of that schema.
    boolean hasSchema = options.schemas().encodes("key") || options.schemas().encodes("value");
    return readsJson()
        ? new LineInput(new JsonReader(ToUtf8.of(in, given)), options.jsonRecords(), hasSchema)
        : lines(LineReader.of(in, given), text(options), hasSchema);
  }

  private RecordInput lines(LineReader reader, LineFormat format, boolean skipsBlankLines) {
    LineFormat guarded =
        line -> {
          Optional<String> refusal =
              reader.line() == 1 && formats.value() == DataFormat.AUTO
                  ? LineWarnings.ofFirstLine(line)
                  : Optional.empty();
          if (refusal.isPresent()) {
            throw connection.mistake("Nothing is sent, because line 1 " + refusal.get());
          }
          return format.read(line);
        };
    return new LineInput(reader, guarded, skipsBlankLines);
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
          "There is no file '%s'. To send a text: %s | %s"
              .formatted(
                  file,
                  "printf '%s\\n' " + ShellCommand.quoted(file.toString()),
                  ShellCommand.of("gofka produce %s", topic)));
    }
    return Files.newInputStream(file);
  }

  private LineFormat text(RowOptions options) {
    TextLines lines =
        new TextLines(
            options.topic(),
            formats.separator(),
            Optional.ofNullable(key),
            formats.key(),
            formats.value(),
            formats.nullText(),
            options.schemas(),
            options.warnings());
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

  private int send(Gofka kafka, SendReport report) {
    SendRun run = new SendRun(kafka, report, report::warn);
    try (CtrlC _ = new CtrlC(() -> report.print(run, true))) {
      sendAll(run);
      if (mustStop(run)) {
        report.stoppedAt(records.place());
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

  /** An old record is seldom alone, and the newer ones would be repeated by a second run. */
  private boolean mustStop(SendRun run) {
    return run.isBroken() || hasRefusedOldRecord || (isStrict() && run.failed() > 0);
  }

  private void sendAll(SendRun run) throws IOException, InterruptedException {
    while (!mustStop(run)) {
      try {
        Optional<NewRecord> record = records.next();
        if (record.isEmpty()) {
          return;
        }
        run.send(records.place(), RecordInput.bytes(record.get()), record.get());
      } catch (BadLineException bad) {
        run.fail(records.place(), bad.getCause() == null ? bad : bad.getCause());
      } catch (OutOfMemoryError full) {
        // What a line needs depends on its format. The report must still say what was sent.
        run.fail(records.place(), InputReader.tooLargeForHeap());
        return;
      }
    }
  }
}
