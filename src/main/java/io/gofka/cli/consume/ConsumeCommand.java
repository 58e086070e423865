package io.gofka.cli.consume;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.record.FormatOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.client.ConsumerEvent;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.consume.Consumers;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.gofka.common.Clock;
import io.gofka.common.Counts;
import io.gofka.common.HeapShare;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.inspect.BadDataException;
import io.gofka.tools.inspect.Columns;
import io.gofka.tools.inspect.Field;
import io.gofka.tools.inspect.RecordDecoder;
import io.gofka.tools.inspect.RecordFilter;
import io.gofka.tools.inspect.RecordPrinter;
import io.gofka.tools.inspect.RecordSchemas;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.Cancellable;
import io.vertx.core.Promise;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code gofka consume}: prints the records of topics. */
@Command(
    name = "consume",
    description = ConsumeCommand.SUMMARY,
    abbreviateSynopsis = true,
    footer = {
      "",
      "A POSITION is earliest, latest, an offset such as 4711, an age such as 1h, or a",
      "time such as 2026-01-01T09:14 or @1767258840000 (milliseconds since 1970).",
      "With --json, each record is an object in a line.",
      "Keys and values that have a schema in a registry are printed as JSON.",
      "",
      "Examples:",
      "  gofka consume orders                          all records",
      "  gofka consume orders --follow                 new records, until Ctrl-C",
      "  gofka consume orders --last 10 --format '%%p@%%o %%k: %%s\\n'",
      "  gofka consume orders --filter 'value.amount > 100' --csv",
      "  gofka consume orders --from 1d --count-by value.country",
      "  gofka consume orders --key A-17 --value-schema-file order.proto",
      "  gofka consume orders --from 1h --to 30m --json",
      "  gofka consume orders --group billing          from the group's offsets"
    })
public final class ConsumeCommand implements Callable<Integer> {
  public static final String SUMMARY = "Print a topic's records, or follow new records.";

  private static final String ISOLATION_LEVEL = "isolation.level";
  private static final String READ_UNCOMMITTED = "read_uncommitted";
  private static final long MAX_LAST_BYTES = HeapShare.HEAP_BYTES / 3;

  @Spec private CommandSpec spec;
  @Mixin private ClientConnection connection;
  @Mixin private FormatOptions formats;
  @Mixin private TopicChoice topics;
  @Mixin private OutputOptions output;
  @Mixin private ChosenSchemaOptions schemas;
  @Mixin private RegistryOptions registry;

  @Option(
      names = "--from",
      paramLabel = "POSITION",
      description = "Where to begin. Default: earliest; with --follow, latest.")
  private String from;

  @Option(
      names = "--to",
      paramLabel = "POSITION",
      description = "Where to end: the first position that isn't printed. Default: latest.")
  private String to;

  @Option(
      names = {"-e", "--end"},
      description =
          "Stop at the current end of the topic. This is the default without --group or --follow.")
  private boolean end;

  @Option(
      names = {"-f", "--follow"},
      description = "Go on with new records, until Ctrl-C.")
  private boolean follow;

  @Option(
      names = "--last",
      paramLabel = "N",
      description = "Only the last N records, of all partitions together, oldest first.")
  private Long last;

  @Option(
      names = {"-s", "--search"},
      paramLabel = "WORDS",
      description = "Only records that have all these words or \"phrases\", ignoring case.")
  private String search = "";

  @Option(
      names = "--filter",
      paramLabel = "CONDITION",
      description =
          "Only records for which this holds, such as 'value.status = FAILED and value.amount >"
              + " 100'.")
  private String filter = "";

  @Option(
      names = {"-k", "--key"},
      paramLabel = "KEY",
      description =
          "Only records with exactly this key, in --key-format. All partitions are searched.")
  private String key;

  @Option(
      names = "--count-by",
      paramLabel = "FIELDS",
      description =
          "Print how many records have each value of a field, such as value.country; the most frequent value first.")
  private String countBy;

  @Option(
      names = "--isolation-level",
      paramLabel = "LEVEL",
      description =
          "read_committed, or read_uncommitted to get open and aborted transactions, too. Default:"
              + " read_committed.")
  private String isolationLevel;

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      description = "Stop after N records.")
  private Long limit;

  @Option(
      names = {"-g", "--group"},
      paramLabel = "GROUP",
      description =
          "Consume as a member of this group, until Ctrl-C. Begins at the committed offsets; a new group begins at --from. Commits the records that it has read, also those that --key, --search or --filter hide.")
  private String group;

  @Option(
      names = "--queue",
      paramLabel = "GROUP",
      description =
          "Consume as a member of this share group, until Ctrl-C. Accepts each record that it has printed. A new queue begins at the earliest record.")
  private String queue;

  private Tools tools;
  private RecordDecoder decoder;
  private Optional<Columns> wildcardColumns;

  /** With wildcards, it exists only when the records have told their fields. */
  private RecordPrinter printer;

  private Predicate<KafkaRecord<byte[], byte[]>> wanted;
  private final AtomicLong examined = new AtomicLong();
  private volatile boolean matched;

  /** Whether Ctrl-C has ended a pass before the pass that prints. */
  private boolean isInterrupted;

  @Override
  public Integer call() {
    topics.check(connection);
    checkCombinations();
    registry.check(connection);
    Promise<Tools> connected = Promise.promise();
    var named =
        connection.checked(
            () ->
                schemas.load(
                    connection,
                    formats,
                    () -> connected.future().compose(ready -> registry.find(connection, ready))));
    decoder =
        new RecordDecoder(formats.key(), formats.value())
            .with(named)
            .with(
                new RecordSchemas(
                    () -> registry.find(connection, tools),
                    Clock.SYSTEM,
                    connection.timeout().toMillis()));
    choosePrinter();
    // The key says nothing about the partition: producers have their own partitioners, and
    // partitions may have been added.
    var chosen =
        connection
            .checked(() -> RecordFilter.of(search, filter, ZoneId.systemDefault()))
            .withKey(Optional.ofNullable(key), formats.key());
    if (group != null && chosen.filters()) {
      connection
          .err()
          .println(
              ("Warning: group '%s' also commits the records that don't match, so its other"
                      + " consumers won't get them. To only look, leave out --group.")
                  .formatted(group));
      connection.err().flush();
    }
    var notes =
        new SchemaNotes(decoder, !output.namesSchemas(connection), connection.err()::println);
    wanted =
        record -> {
          notes.prepare(record);
          return !chosen.filters() || count(chosen.matches(decoder.decode(record)));
        };
    String byDefault = follow && last == null ? "latest" : "earliest";
    Place start = Place.of(connection.position("--from", from == null ? byDefault : from));
    Place stop = Place.of(connection.position("--to", to == null ? "latest" : to));
    return connection.use(
        isolationLevel == null ? Map.of() : Map.of(ISOLATION_LEVEL, isolationLevel),
        kafka -> {
          tools = Tools.of(kafka);
          connected.complete(tools);
          connection.check(() -> RegistryOptions.await(named.loaded()));
          try {
            return read(kafka, start, stop);
          } catch (IOException failure) {
            return connection.failToWrite(failure);
          }
        });
  }

  private void choosePrinter() {
    wildcardColumns = connection.checked(() -> output.wildcardColumns(connection, formats));
    if ((follow || group != null || queue != null)
        && (countBy != null || wildcardColumns.isPresent())) {
      throw connection.mistake(
          "%s needs a fixed range of records: leave out %s"
              .formatted(
                  countBy == null ? "A column with .*" : "--count-by",
                  follow ? "--follow" : group != null ? "--group" : "--queue"));
    }
    if (countBy != null) {
      printer = connection.checked(() -> output.counter(connection, formats, decoder, countBy));
    } else if (wildcardColumns.isEmpty()) {
      printer = connection.checked(() -> output.printer(connection, formats, decoder));
    }
  }

  private int read(Gofka kafka, Place start, Place stop) throws IOException {
    Instant began = Instant.ofEpochMilli(Clock.SYSTEM.timestampMs());
    var lookup = new PartitionOffsets.Lookup(connection, kafka, readsCommitted());
    List<PartitionLayout> partitions = topics.find(connection, kafka);
    PartitionOffsets found = lookup.find(partitions, start, stop);
    OffsetRanges ranges = found.ranges();
    TimeAsOffset.refuse(start, ranges.starts().values());
    TimeAsOffset.refuse(stop, ranges.ends().values());
    boolean endless = follow || queue != null || (group != null && !end);
    // Without an end, an offline partition is waited for; a wrong address would never answer.
    if (ranges.starts().isEmpty()
        && (!endless || partitions.stream().anyMatch(PartitionLayout::hasLeader))) {
      return connection.fail(found.error().orElseThrow());
    }
    var watch = new ReadWatch(lookup, topics, found);
    RecordSource source;
    if (group != null) {
      source = member(kafka, start, ranges, watch);
    } else if (queue != null) {
      source =
          new QueueSource(Consumers.streamWithLocks(topics.consumer(kafka).queue(queue), most()));
    } else if (follow) {
      var added = new NewPartitions(lookup, partitions, fixed(start, began));
      source =
          RangeSource.of(
              last == null ? List.of() : lastRecords(kafka, ranges),
              added.follow(last == null ? ranges.starts() : ranges.ends(), watch.looks()));
    } else {
      var newest = Optional.ofNullable(last == null ? null : lastRecords(kafka, ranges));
      Function<OffsetRanges, RecordSource> within =
          part ->
              newest.isEmpty()
                  ? range(kafka, part)
                  : RangeSource.of(newest.get(), Multi.createFrom().empty());
      source =
          within.apply(
              wildcardColumns.isEmpty() || isInterrupted
                  ? ranges
                  : findColumns(within.apply(ranges), kafka));
    }
    if (isInterrupted) {
      return 0;
    }
    boolean isDone =
        new PrintRun(printer, wanted, StandardStreams.out(), most()).run(source, kafka);
    if (printer instanceof CountPrinter counter && counter.gap().isPresent()) {
      found.error().ifPresent(error -> error.lines().forEach(connection.err()::println));
      return connection.fail(new CommandError("TOO_MANY_VALUES", counter.gap().get()));
    }
    if (isDone) {
      if ((key != null || !filter.isEmpty()) && !matched && examined.get() > 0) {
        connection.err().println("No match among " + Counts.of(examined.get(), "record") + ".");
      }
      watch.tellWhatIsHeldBack();
      return found.error().map(connection::fail).orElse(0);
    }
    if (!endless) {
      found.error().ifPresent(error -> error.lines().forEach(connection.err()::println));
    }
    return 0;
  }

  private long most() {
    return limit == null ? Long.MAX_VALUE : limit;
  }

  /**
   * Reads the records once, and makes the printer for their fields.
   *
   * @return where these records lie
   */
  private OffsetRanges findColumns(RecordSource source, Gofka kafka) throws IOException {
    Columns columns = wildcardColumns.orElseThrow();
    var search = new FieldSearch(decoder, columns);
    var run = new PrintRun(search, wanted, OutputStream.nullOutputStream(), most());
    try {
      run.run(source, kafka);
      isInterrupted = run.isInterrupted();
    } catch (IllegalArgumentException tooManyFields) {
      throw connection.mistake(tooManyFields.getMessage());
    }
    search.warning().ifPresent(connection.err()::println);
    List<Field> fields = columns.fields();
    if (fields.isEmpty()) {
      connection.err().println("No record has fields there, so nothing is printed.");
    } else if (!output.namesColumns(connection)) {
      connection
          .err()
          .println("Columns: " + String.join(", ", fields.stream().map(Field::name).toList()));
    }
    printer =
        fields.isEmpty()
            ? (record, out) -> {}
            : output.printer(connection, formats, decoder, fields);
    return fields.isEmpty() ? new OffsetRanges(Map.of(), Map.of()) : search.ranges();
  }

  private boolean count(boolean matches) {
    examined.incrementAndGet();
    if (matches) {
      matched = true;
    }
    return matches;
  }

  /** The start as it was meant when the command began. */
  private Place fixed(Place start, Instant began) {
    if (last != null || start instanceof Place.Latest) {
      return new Place.At(began);
    }
    return start instanceof Place.Ago ago ? new Place.At(began.minus(ago.duration())) : start;
  }

  private RecordSource range(Gofka kafka, OffsetRanges ranges) {
    return RangeSource.of(ClientParts.of(kafka).reader(), ranges, connection.timeout());
  }

  private List<KafkaRecord<byte[], byte[]>> lastRecords(Gofka kafka, OffsetRanges ranges)
      throws IOException {
    var found = new LastRecords(ranges, last, MAX_LAST_BYTES);
    var run =
        new PrintRun(
            (record, out) -> found.add(record),
            wanted,
            OutputStream.nullOutputStream(),
            Long.MAX_VALUE);
    for (var next = found.nextRanges(); next.isPresent(); next = found.nextRanges()) {
      if (!run.run(range(kafka, next.get()), kafka)) {
        isInterrupted = true;
        return List.of();
      }
    }
    return found.takeAll();
  }

  private RecordSource member(Gofka kafka, Place start, OffsetRanges ranges, ReadWatch watch) {
    var records = topics.consumer(kafka).group(group, start).onEvent(this::tellIfMissed).stream();
    if (end) {
      return new GroupSource(records, Optional.of(new GroupEnd(connection, kafka, group, ranges)));
    }
    Cancellable looks = watch.looks().subscribe().with(partitions -> {}, closed -> {});
    return new GroupSource(records.onTermination().invoke(looks::cancel), Optional.empty());
  }

  private void tellIfMissed(ConsumerEvent event) {
    if (event instanceof ConsumerEvent.Missed) {
      connection.warn(event.toString());
    }
  }

  private boolean readsCommitted() {
    String level =
        isolationLevel == null
            ? connection.clientProperties().get(ISOLATION_LEVEL)
            : isolationLevel;
    return group != null || !READ_UNCOMMITTED.equalsIgnoreCase(level);
  }

  private void checkQueue() {
    for (String option :
        List.of(
            "--group",
            "--from",
            "--to",
            "--end",
            "--last",
            "--partition",
            "--isolation-level",
            "--key",
            "--search",
            "--filter")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw connection.mistake(
            "A queue's member gets the records that the brokers choose, and accepts them all: leave out --queue, or "
                + option
                + (option.equals("--from") ? ". 'gofka groups set-queue' takes --from" : ""));
      }
    }
  }

  private void checkCombinations() {
    if (queue != null) {
      checkQueue();
    }
    if (follow && (to != null || end)) {
      throw connection.mistake("--follow has no end: leave out " + (end ? "--end" : "--to"));
    }
    if (group != null && (to != null || !topics.hasAllPartitions())) {
      throw connection.mistake(
          "A group reads all partitions to their end: leave out --group, or "
              + (to == null ? "--partition" : "--to"));
    }
    if (group != null && (last != null || READ_UNCOMMITTED.equals(isolationLevel))) {
      throw connection.mistake(
          last == null
              ? "--group always reads with read_committed: leave out --group, or --isolation-level"
              : "A group begins at its committed offsets: leave out --group, or --last");
    }
    if (isolationLevel != null
        && !List.of("read_committed", READ_UNCOMMITTED).contains(isolationLevel)) {
      throw connection.mistake(
          "--isolation-level takes read_committed or read_uncommitted; not '"
              + isolationLevel
              + "'");
    }
    checkPositive("--limit", limit);
    checkPositive("--last", last);
    if (key != null) {
      try {
        formats.key().read(key);
      } catch (BadDataException wrong) {
        throw connection.mistake("--key is " + wrong.getMessage());
      }
    }
  }

  private void checkPositive(String option, Long number) {
    if (number != null && number < 1) {
      throw connection.mistake(option + " takes a number from 1; not " + number);
    }
  }
}
