package io.gofka.cli.record;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.text.Sentences;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.TopicDescription;
import io.gofka.client.inspect.JsonPrinter;
import io.gofka.client.inspect.RecordDecoder;
import io.gofka.client.inspect.RecordPrinter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka consume}: prints the records of a topic. */
@Command(
    name = "consume",
    description = ConsumeCommand.SUMMARY,
    abbreviateSynopsis = true,
    optionListHeading = "%nOptions:%n",
    footer = {
      "",
      "A POSITION is earliest, latest, an offset such as 4711, an age such as 1h, or a",
      "time such as 2026-01-01T09:14. With --json, each record is an object in a line.",
      "",
      "Examples:",
      "  gofka consume orders                          all records",
      "  gofka consume orders --follow                 new records, until Ctrl-C",
      "  gofka consume orders --from 1h --to 30m --json",
      "  gofka consume orders --group billing          goes on where the group is"
    })
public final class ConsumeCommand implements Callable<Integer> {
  public static final String SUMMARY =
      "Print the records of a topic, those that are there or new ones.";

  @Mixin private ClientConnection connection;
  @Mixin private FormatOptions formats;

  @Parameters(paramLabel = "TOPIC", description = "The topic to read.")
  private String topic;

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
      description = "End with the newest record that there is now. Only a group needs to be told.")
  private boolean end;

  @Option(
      names = {"-f", "--follow"},
      description = "Go on with new records, until Ctrl-C.")
  private boolean follow;

  @Option(
      names = {"-p", "--partition"},
      paramLabel = "N",
      split = ",",
      description = "Only these partitions.")
  private List<Integer> partitions = List.of();

  @Option(
      names = {"-n", "--limit"},
      paramLabel = "N",
      description = "End after so many records.")
  private Long limit;

  @Option(
      names = {"-g", "--group"},
      paramLabel = "GROUP",
      description =
          "Consume as a member of this group, until Ctrl-C: begins where the group is, or at --from"
              + " when it is new. What is printed is committed.")
  private String group;

  @Option(
      names = {"-d", "--details"},
      description = "Also print time, partition, offset and headers of each record.")
  private boolean details;

  @Override
  public Integer call() {
    checkCombinations();
    Position start =
        connection.position("--from", from != null ? from : follow ? "latest" : "earliest");
    Optional<Position> stop =
        follow
            ? Optional.empty()
            : Optional.of(connection.position("--to", to == null ? "latest" : to));
    return connection.use(
        kafka -> {
          check(TopicLookup.find(connection, kafka, topic));
          return print(group == null ? range(start, stop) : member(kafka, start), kafka);
        });
  }

  private RecordSource range(Position start, Optional<Position> stop) {
    return new RangeSource(topic(), List.copyOf(partitions), start, stop);
  }

  private RecordSource member(Gofka kafka, Position start) {
    return new GroupSource(
        topic(),
        group,
        start,
        end
            ? Optional.of(GroupEnd.of(connection, kafka, group, topic(), start))
            : Optional.empty());
  }

  private Topic<byte[], byte[]> topic() {
    return Topic.of(topic, Codec.bytes(), Codec.bytes());
  }

  private int print(RecordSource source, Gofka kafka) {
    RecordPrinter printer =
        connection.json()
            ? new JsonPrinter(new RecordDecoder(formats.key(), formats.value()))
            : new TextPrinter(
                formats.key(),
                formats.value(),
                formats.separator(),
                details,
                formats.nullText().orElse("null"));
    try {
      new PrintRun(printer, StandardStreams.out(), limit == null ? Long.MAX_VALUE : limit)
          .run(source, kafka);
      return 0;
    } catch (IOException failure) {
      return StandardStreams.isClosedPipe(failure)
          ? 0
          : connection.fail(
              new CommandError(
                  "UNWRITABLE_OUTPUT", "The output can't be written: " + failure.getMessage()));
    }
  }

  private void checkCombinations() {
    if (follow && (to != null || end)) {
      throw connection.mistake("--follow has no end: leave out " + (end ? "--end" : "--to"));
    }
    if (group != null && (to != null || !partitions.isEmpty())) {
      throw connection.mistake(
          "A group reads all partitions to their end: leave out --group, or "
              + (to == null ? "--partition" : "--to"));
    }
    if (limit != null && limit < 1) {
      throw connection.mistake("--limit takes a number from 1; not " + limit);
    }
  }

  private void check(TopicDescription existing) {
    int number = existing.partitions().size();
    for (int partition : partitions) {
      if (partition < 0 || partition >= number) {
        throw connection.mistake(Sentences.noPartition(topic, partition, number));
      }
    }
  }
}
