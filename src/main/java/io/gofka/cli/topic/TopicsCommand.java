package io.gofka.cli.topic;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.HiddenItems;
import io.gofka.cli.Listing;
import io.gofka.cli.ProgramFile;
import io.gofka.cli.StandardStreams;
import io.gofka.cli.copy.CopyTopic;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.TopicDescription;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Fault;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.tools.admin.PartitionHealth;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.streams.ApplicationTopics;
import io.smallrye.mutiny.TimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka topics}: all topics, or the partitions of those that are named. */
@Command(
    name = "topics",
    description = TopicsCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      TopicsCommand.ListTopics.class,
      TopicsCommand.Describe.class,
      CreateTopic.class,
      CopyTopic.class,
      AddPartitions.class,
      SetReplicas.class,
      ChangeProtection.Protect.class,
      ChangeProtection.Unprotect.class,
      DeleteTopics.class,
      HelpCommand.class
    })
public final class TopicsCommand implements Callable<Integer> {
  public static final String SUMMARY = "List and describe topics; create and delete them.";

  private static final Duration EXTRAS_TIMEOUT = Duration.ofSeconds(2);
  private static final OffsetRanges NO_RANGES = new OffsetRanges(Map.of(), Map.of());

  /** Topics with the offsets of their partitions. */
  private record Measured(List<TopicDescription> topics, Partial<OffsetRanges> ranges) {}

  @Mixin private ClientConnection connection;
  @Mixin private ListOptions list;

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "TOPIC",
      arity = "0..*",
      description = "Shows the partitions of these topics. Default: a list of all topics.")
  private List<String> names = List.of();

  @Override
  public Integer call() {
    return names.isEmpty()
        ? list.run(connection)
        : describe(connection, names, spec.subcommands().keySet());
  }

  /** Whether topics are named before a subcommand. */
  public boolean hasNames() {
    return !names.isEmpty();
  }

  /**
   * Takes a subcommand for a topic's name, as in {@code gofka topics orders copy}.
   *
   * @param later the names after the subcommand
   * @param mistake told if there is no such topic
   */
  public int describeIfTopic(
      ClientConnection used, String command, List<String> later, String mistake) {
    List<String> all = Stream.of(names, List.of(command), later).flatMap(List::stream).toList();
    int exitCode =
        used.use(
            kafka ->
                TopicLookup.findIfExists(used, kafka, command)
                    .map(found -> 0)
                    .orElseThrow(() -> used.mistake(mistake)));
    return exitCode == 0 ? describe(used, all, Set.of()) : exitCode;
  }

  /** What to list, and how. */
  private static final class ListOptions {
    @Option(
        names = "--internal",
        description =
            "Also list internal topics, such as __consumer_offsets. On a terminal, this also unfolds the internal topics of Streams applications.")
    private boolean internal;

    @Option(names = "--names", description = "Print only the names, one per line.")
    private boolean onlyNames;

    /** Scripts get every topic, and so does a user whose groups can't be listed in time. */
    private ApplicationTopics applications(Gofka kafka, List<TopicDescription> topics) {
      Set<String> names = topics.stream().map(TopicDescription::name).collect(Collectors.toSet());
      boolean folds =
          !internal
              && StandardStreams.isShown()
              && names.stream().anyMatch(ApplicationTopics::looksInternal);
      Set<String> groups = folds ? groupNames(kafka) : Set.of();
      return new ApplicationTopics(groups::contains, names::contains);
    }

    int run(ClientConnection connection) {
      return connection.use(
          kafka -> {
            ShownProtection protection =
                onlyNames && !connection.json()
                    ? ShownProtection.UNKNOWN
                    : ShownProtection.ask(kafka);
            List<TopicDescription> every = connection.await(kafka.admin().topics());
            List<TopicDescription> listed =
                every.stream().filter(topic -> internal || !topic.internal()).toList();
            Measured measured =
                onlyNames && !connection.json()
                    ? new Measured(listed, new Partial<>(NO_RANGES, List.of()))
                    : measure(connection, Tools.of(kafka), listed);
            List<TopicDescription> topics = measured.topics();
            Partial<OffsetRanges> ranges = measured.ranges();
            Map<TopicPartition, Long> records = records(connection.known(ranges));
            Optional<Set<String>> guarded = protection.among(connection, every);
            var listing =
                new Listing<>(
                    "topics",
                    topics,
                    it ->
                        TopicReport.json(it, records)
                            .put(
                                "protected",
                                guarded.map(all -> all.contains(it.name())).orElse(null)));
            if (onlyNames) {
              return listing.printNames(connection, topic -> Stream.of(topic.name()));
            }
            int exitCode =
                listing.printTable(
                    connection,
                    (all, out) ->
                        TopicReport.printList(
                            all,
                            records,
                            ranges.unknownPartitions(),
                            moving(kafka, all),
                            applications(kafka, all),
                            // Scripts compare the column STATE with "ok".
                            guarded.filter(any -> StandardStreams.isShown()).orElse(Set.of()),
                            out),
                    "There are no topics yet. Create one: "
                        + ProgramFile.command().followedBy("topics create NAME"));
            HiddenItems.warnOfTopics(connection, kafka);
            return exitCode;
          });
    }
  }

  private static Set<String> groupNames(Gofka kafka) {
    try {
      return Tools.of(kafka).groups().list().await().atMost(EXTRAS_TIMEOUT).value().stream()
          .map(GroupDetails::name)
          .collect(Collectors.toSet());
    } catch (GofkaException | TimeoutException untold) {
      return Set.of();
    }
  }

  private static Map<TopicPartition, Long> records(OffsetRanges ranges) {
    Map<TopicPartition, Long> counts = new HashMap<>(ranges.ends());
    counts.replaceAll((partition, end) -> Math.max(0, end - ranges.starts().get(partition)));
    return counts;
  }

  /**
   * A topic that was deleted since it was listed is left out. After another failure, the list has
   * no offsets, and a fault says why.
   */
  private static Measured measure(
      ClientConnection connection, Tools tools, List<TopicDescription> topics) {
    try {
      return new Measured(topics, connection.await(tools.topics().ranges(topics)));
    } catch (GofkaException untold) {
      ErrorCode code =
          Arrays.stream(ErrorCode.values())
              .filter(each -> untold.code().equals(Optional.of(each.toString())))
              .findFirst()
              .orElse(ErrorCode.REQUEST_TIMED_OUT);
      if (code == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
        Set<String> existing = connection.await(tools.topics().listing()).topics().keySet();
        var left = topics.stream().filter(topic -> existing.contains(topic.name())).toList();
        if (left.size() < topics.size()) {
          return measure(connection, tools, left);
        }
      }
      String why = untold.getMessage().replaceFirst("\\.$", "");
      Fault fault = new Fault(code, why, Set.of()).causing("the numbers of records are unknown");
      return new Measured(topics, new Partial<>(NO_RANGES, List.of(fault)));
    }
  }

  /**
   * The partitions that are being moved; asked for only if replicas are out of sync. The list is
   * printed without them when the user may not ask, or the controllers don't answer.
   */
  private static Map<TopicPartition, List<Integer>> moving(
      Gofka kafka, List<TopicDescription> topics) {
    if (topics.stream()
        .allMatch(topic -> TopicReport.count(topic, Map.of(), PartitionHealth.BEHIND) == 0)) {
      return Map.of();
    }
    try {
      return Tools.of(kafka).partitions().addingReplicas().await().atMost(EXTRAS_TIMEOUT);
    } catch (GofkaException | TimeoutException untold) {
      return Map.of();
    }
  }

  private static int describe(
      ClientConnection connection, List<String> names, Set<String> commands) {
    return connection.use(
        kafka -> {
          ShownProtection protection = ShownProtection.ask(kafka);
          List<TopicReport.Detailed> topics =
              names.stream()
                  .map(name -> detailed(connection, kafka, name, commands, protection))
                  .toList();
          return new Listing<>("topics", topics, TopicReport::jsonDetailed)
              .printEach(connection, TopicReport::print);
        });
  }

  private static TopicReport.Detailed detailed(
      ClientConnection connection,
      Gofka kafka,
      String name,
      Set<String> commands,
      ShownProtection protection) {
    TopicDescription topic = TopicLookup.find(connection, kafka, name, commands);
    OffsetRanges ranges = connection.awaitKnown(Tools.of(kafka).topics().ranges(List.of(topic)));
    return new TopicReport.Detailed(
        topic,
        byNumber(ranges.starts()),
        byNumber(ranges.ends()),
        protection.of(connection, Tools.of(kafka), name));
  }

  private static Map<Integer, Long> byNumber(Map<TopicPartition, Long> offsets) {
    return offsets.keySet().stream()
        .collect(Collectors.toMap(TopicPartition::partition, offsets::get));
  }

  /** {@code gofka topics list}, also for topics that are called like a command. */
  @Command(name = "list", description = "List all topics.", abbreviateSynopsis = true)
  static final class ListTopics implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private ListOptions list;

    @Override
    public Integer call() {
      return list.run(connection);
    }
  }

  @Command(
      name = "describe",
      description = "Show the partitions of topics: leaders, replicas, offsets and sizes.",
      abbreviateSynopsis = true)
  static final class Describe implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "Names of topics.")
    private List<String> names;

    @Override
    public Integer call() {
      return describe(connection, names, Set.of());
    }
  }
}
