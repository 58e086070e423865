package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.consume.StrictFilter;
import io.gofka.cli.consume.WholeRange;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.cli.text.PositionText;
import io.gofka.cli.text.Sentences;
import io.gofka.cli.text.TextTable;
import io.gofka.client.Gofka;
import io.gofka.client.KafkaRecord;
import io.gofka.client.facade.ClientParts;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.inspect.RecordFilter;
import io.gofka.tools.letters.DeadLetters;
import io.gofka.tools.letters.JournalRefused;
import io.gofka.tools.letters.Letter;
import io.gofka.tools.letters.LetterReport;
import io.gofka.tools.letters.LetterReport.Outcome;
import io.gofka.tools.letters.Repeat;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code gofka records send-back}. It reads the letters twice: for the preview, and to send them.
 */
@Command(
    name = "send-back",
    description = "Send dead letters back to their topics, each letter once, after asking.",
    abbreviateSynopsis = true,
    footer = {
      "",
      "The letters stay in TOPIC, and the topic __sent_back.TOPIC records which",
      "letters have gone back. After an interruption, run the command again.",
      "",
      "Example, for the letters of the last two hours:",
      "  gofka records send-back dlq.jobs --from 2h"
    })
final class SendBack implements Callable<Integer> {
  private static final int MAX_GROUPS = 1_000;
  private static final String WITHOUT_JOURNAL = " To do without it, add --repeat all.";

  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;
  @Mixin private RegistryOptions registry;

  @Parameters(paramLabel = "TOPIC", description = "The dead-letter topic.")
  private String topic;

  @Option(
      names = "--from",
      paramLabel = "POSITION",
      description = "The first letter: " + PositionText.FORMS + ". Default: earliest.")
  private String from = "earliest";

  @Option(
      names = "--to",
      paramLabel = "POSITION",
      description = "The first letter that isn't sent. Default: latest.")
  private String to = "latest";

  @Option(
      names = "--partition",
      paramLabel = "N",
      split = ",",
      description = "Only the letters in these partitions of TOPIC.")
  private List<Integer> partitions = List.of();

  @Option(
      names = "--filter",
      paramLabel = "CONDITION",
      description = "Only the letters for which this holds, as in 'gofka consume'.")
  private String filter = "";

  @Option(
      names = "--destination",
      paramLabel = "TOPIC",
      split = ",",
      description =
          "Only the letters that go to these topics. Use it with --yes: whoever writes a letter chooses its destination.")
  private List<String> destinations = List.of();

  @Option(
      names = "--repeat",
      paramLabel = "LETTERS",
      description =
          "Also send letters that may have gone back before, which can make duplicates: none, unknown or all. Default: none.")
  private String repeat = "none";

  private boolean missesPartitions;

  @Override
  public Integer call() {
    Place start = Place.of(connection.position("--from", from));
    Place end = Place.of(connection.position("--to", to));
    Repeat repeated =
        Repeat.named(repeat)
            .orElseThrow(
                () ->
                    connection.mistake(
                        "--repeat takes none, unknown or all; not '" + repeat + "'"));
    RecordFilter chosen =
        connection.checked(() -> RecordFilter.of("", filter, ZoneId.systemDefault()));
    registry.check(connection);
    return connection.use(
        Map.of("acks", "all", "isolation.level", "read_committed"),
        kafka -> {
          OffsetRanges ranges = ranges(kafka, start, end);
          destinations.forEach(name -> TopicLookup.find(connection, kafka, name));
          var letters = new DeadLetters(kafka, topic, repeated, connection.timeout());
          var wanted = StrictFilter.of(chosen, connection, registry, kafka);
          LetterReport plan = preview(letters, new LetterParts(connection, kafka, ranges), wanted);
          if (plan.unrecorded().isPresent() && repeated != Repeat.ALL) {
            return failWithoutJournal(plan.unrecorded().get());
          }
          if (plan.count(Outcome.READY) == 0) {
            printTable(plan);
            connection.print(
                plan.leftBehind() == 0 && !missesPartitions
                    ? "No dead letter is left to send back."
                    : PlanOptions.UNCHANGED,
                plan.json());
            return options.isDryRun() ? 0 : exitCode(plan);
          }
          if (!options.confirms(connection, out -> printPlan(plan))) {
            connection.print(PlanOptions.UNCHANGED, plan.json());
            return 0;
          }
          return send(letters, new LetterParts(connection, kafka, ranges), wanted, plan);
        });
  }

  /** The ends are fixed, so a letter that fails again isn't sent a second time. */
  private OffsetRanges ranges(Gofka kafka, Place start, Place end) {
    int count = TopicLookup.find(connection, kafka, topic).partitions().size();
    for (int partition : partitions) {
      if (partition < 0 || partition >= count) {
        throw connection.mistake(Sentences.noPartition(topic, partition, count));
      }
    }
    List<TopicPartition> chosen =
        IntStream.range(0, count)
            .filter(number -> partitions.isEmpty() || partitions.contains(number))
            .mapToObj(number -> new TopicPartition(topic, number))
            .toList();
    var reachable = connection.awaitKnown(Tools.of(kafka).topics().writtenRanges(chosen));
    List<TopicPartition> online = List.copyOf(reachable.ends().keySet());
    missesPartitions = online.size() < chosen.size();
    var reader = ClientParts.of(kafka).reader().uncommitted();
    var ranges =
        new OffsetRanges(
            connection.await(reader.offsets(online, start)),
            connection.await(reader.offsets(online, end)));
    TimeAsOffset.refuse(start, ranges.starts().values());
    TimeAsOffset.refuse(end, ranges.ends().values());
    WholeRange.awaitOpenTransactions(connection, kafka, ranges.ends());
    return ranges;
  }

  private LetterReport preview(
      DeadLetters letters, LetterParts parts, Predicate<KafkaRecord<byte[], byte[]>> wanted) {
    LetterReport plan = new LetterReport();
    while (parts.hasNext()) {
      List<Letter> part = parts.next().stream().filter(wanted).map(Letter::of).toList();
      var excluded =
          excluded(part.stream(), name -> destinations.isEmpty() || destinations.contains(name));
      plan.add(letters.preview(part, excluded).await().indefinitely());
      if (plan.groups().size() > MAX_GROUPS) {
        throw connection.mistake(
            "The letters name too many topics: choose fewer letters with --filter, --from or --to");
      }
    }
    return plan;
  }

  private static Map<String, String> excluded(Stream<Letter> letters, Predicate<String> isChosen) {
    return letters
        .map(Letter::topic)
        .distinct()
        .filter(isChosen.negate())
        .collect(Collectors.toMap(name -> name, name -> DeadLetters.NOT_CHOSEN));
  }

  /** Goes on after a letter that is refused, or that letter would hold up each later run. */
  private int send(
      DeadLetters letters,
      LetterParts parts,
      Predicate<KafkaRecord<byte[], byte[]>> wanted,
      LetterReport plan) {
    Set<String> shown =
        plan.groups().stream()
            .map(group -> group.result().topic())
            .filter(name -> destinations.isEmpty() || destinations.contains(name))
            .collect(Collectors.toSet());
    LetterReport done = new LetterReport();
    try {
      while (parts.hasNext() && !done.hasOutage() && done.groups().size() <= 2 * MAX_GROUPS) {
        var part = parts.next().stream().filter(wanted).toList();
        done.add(
            letters
                .send(part, excluded(part.stream().map(Letter::of), shown::contains))
                .await()
                .indefinitely());
      }
    } catch (JournalRefused refused) {
      return failWithoutJournal(refused.getMessage());
    } finally {
      printResult(done, plan);
    }
    return done.count(Outcome.FAILED) + done.count(Outcome.UNKNOWN) == 0 && !parts.hasNext()
        ? exitCode(done)
        : connection.fail(
            new CommandError(
                "NOT_SENT",
                "Not all letters have gone back. Remove the cause, and run the command again."));
  }

  /** A script may delete the letters after a success. */
  private int exitCode(LetterReport report) {
    if (missesPartitions) {
      return connection.fail(
          new CommandError(
              "NOT_SENT",
              "Not all partitions of "
                  + topic
                  + " were read. Run the command again when they are back."));
    }
    return report.leftBehind() == 0
        ? 0
        : connection.fail(
            new CommandError(
                "NOT_SENT",
                letters(report.leftBehind()) + " can't go back, for the reasons listed."));
  }

  private int failWithoutJournal(String why) {
    return connection.fail(new CommandError("JOURNAL_REFUSED", why + WITHOUT_JOURNAL));
  }

  private void printPlan(LetterReport plan) {
    printTable(plan);
    connection
        .out()
        .println(
            "Sends "
                + letters(plan.count(Outcome.READY))
                + " back. Every group that reads their topics gets them.");
  }

  private void printResult(LetterReport done, LetterReport plan) {
    if (done.count(Outcome.SENT) != plan.count(Outcome.READY)) {
      printTable(done);
    }
    done.unrecorded().ifPresent(connection::warn);
    connection.print("Sent " + letters(done.count(Outcome.SENT)) + " back.", done.json());
  }

  private static String letters(long count) {
    return String.format(Locale.ROOT, count == 1 ? "%,d letter" : "%,d letters", count);
  }

  private void printTable(LetterReport report) {
    if (connection.json() || report.groups().isEmpty()) {
      return;
    }
    TextTable table =
        new TextTable("DESTINATION", "LETTERS", "FIRST", "OUTCOME", "WHY").numbers("LETTERS");
    for (LetterReport.Group group : report.groups()) {
      LetterReport.Result result = group.result();
      table.add(
          result.topic().isEmpty() ? "-" : result.topic(),
          group.records(),
          group.places().get(0).replace('-', '@'),
          result.outcome().word(),
          result.why());
    }
    table.print(connection.out());
  }
}
