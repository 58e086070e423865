package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.PositionText;
import io.gofka.cli.text.Sentences;
import io.gofka.cli.text.TextTable;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.TopicPartition;
import io.gofka.client.admin.PartitionReset;
import io.gofka.client.admin.PlannedReset;
import io.gofka.client.admin.ResetTarget;
import io.gofka.common.Counts;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.streams.ApplicationTopics;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka groups reset}. */
@Command(
    name = "reset",
    description = {
      "Reset a group's offsets in a topic, or in all its topics. Its consumers must be stopped.",
      "Shows what the group would read again or skip, and asks."
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  gofka groups reset billing --topic orders --to 2h --dry-run",
      "  gofka groups reset billing --topic orders --to 2026-01-01T09:14",
      "  gofka groups reset billing --all-topics --to earliest"
    })
final class ResetGroup implements Callable<Integer> {
  private static final Pattern SHIFT = Pattern.compile("[+-]\\d{1,18}");
  private static final Pattern OFFSET_OF_PARTITION = Pattern.compile("\\d{1,9}=\\d{1,18}");

  @Mixin private ClientConnection connection;
  @Mixin private PlanOptions options;

  @Parameters(paramLabel = "GROUP", description = "Name of the group.")
  private String group;

  @Option(
      names = "--topic",
      paramLabel = "TOPIC",
      description = "The topic whose offsets are reset.")
  private String topic;

  @Option(names = "--all-topics", description = "Reset every topic in which the group has offsets.")
  private boolean allTopics;

  @Option(
      names = "--partition",
      paramLabel = "N",
      split = ",",
      description = "Only in these partitions.")
  private List<Integer> partitions = List.of();

  @Option(
      names = "--to",
      paramLabel = "POSITION",
      required = true,
      description =
          PositionText.FORMS
              + "; a number of offsets forward or back, as in +1 or -100; or offsets by partition, as in 0=4711,1=93.")
  private String to;

  @Override
  public Integer call() {
    boolean shift = SHIFT.matcher(to).matches();
    checkTopicChoice();
    List<ResetTarget> listed = to.contains("=") ? listed() : List.of();
    Optional<Position> position =
        shift || !listed.isEmpty()
            ? Optional.empty()
            : Optional.of(connection.position("--to", to));
    return connection.use(
        kafka -> {
          List<String> topics = topics(kafka);
          Tools tools = Tools.of(kafka);
          // A preview is useful while members run, and scripts get the plan also with a refusal.
          if (!options.isDryRun() && !connection.json()) {
            connection.await(tools.groups().requireNoMembers(group));
          }
          List<ResetTarget> targets =
              shift
                  ? shifted(tools, Long.parseLong(to))
                  : position.map(it -> moved(topics, it)).orElse(listed);
          List<PlannedReset> plans =
              targets.stream()
                  .map(each -> connection.await(tools.groups().planReset(group, each)))
                  .toList();
          return options.carryOut(connection, plans, this::print);
        });
  }

  private void checkTopicChoice() {
    if (allTopics == (topic != null)) {
      throw connection.mistake("Give either --topic TOPIC or --all-topics");
    }
    if (allTopics && (!partitions.isEmpty() || to.contains("="))) {
      throw connection.mistake(
          "Partitions belong to one topic: give --topic TOPIC instead of --all-topics");
    }
  }

  private List<String> topics(Gofka kafka) {
    if (!allTopics) {
      TopicLookup.find(connection, kafka, topic);
      return List.of(topic);
    }
    GroupLookup.find(connection, kafka, group);
    var offsets = connection.await(Tools.of(kafka).groups().committedOffsets(group));
    if (offsets.isEmpty()) {
      throw connection.mistake(
          "Group '%s' has no offsets in any topic; give --topic TOPIC".formatted(group));
    }
    List<String> topics = offsets.keySet().stream().map(TopicPartition::topic).distinct().toList();
    var streams = new ApplicationTopics(group::equals, any -> true);
    topics.stream()
        .filter(name -> streams.applicationOf(name).isPresent())
        .findFirst()
        .ifPresent(
            name ->
                connection.warn(
                    "'%s' looks like an internal topic of Streams. The application keeps its state, so records that it reads again count twice. To start over, use 'gofka streams reset', or the reset tool of Kafka Streams."
                        .formatted(name)));
    return topics;
  }

  private List<ResetTarget> listed() {
    Map<Integer, ResetTarget> targets = new TreeMap<>();
    for (String pair : to.split(",", -1)) {
      if (!OFFSET_OF_PARTITION.matcher(pair).matches()) {
        throw connection.mistake(
            "--to takes PARTITION=OFFSET, as in 0=4711,1=93; not '" + pair + "'");
      }
      int partition = Integer.parseInt(pair.substring(0, pair.indexOf('=')));
      Position offset = Position.offset(Long.parseLong(pair.substring(pair.indexOf('=') + 1)));
      if (targets.put(partition, new ResetTarget(topic, OptionalInt.of(partition), offset))
          != null) {
        throw connection.mistake("--to names partition " + partition + " twice");
      }
    }
    if (!partitions.isEmpty()) {
      throw connection.mistake("--to names the partitions: leave out --partition");
    }
    return List.copyOf(targets.values());
  }

  private List<ResetTarget> moved(List<String> topics, Position position) {
    if (partitions.isEmpty()) {
      return topics.stream()
          .map(name -> new ResetTarget(name, OptionalInt.empty(), position))
          .toList();
    }
    return partitions.stream()
        .map(number -> new ResetTarget(topic, OptionalInt.of(number), position))
        .toList();
  }

  private List<ResetTarget> shifted(Tools tools, long records) {
    List<ResetTarget> targets =
        ResetTarget.shifted(
            connection.await(tools.groups().committedOffsets(group)), this::isChosen, records);
    if (targets.isEmpty()) {
      throw connection.mistake(
          "Group '%s' has no committed offsets to shift; set them first, as with --to earliest"
              .formatted(group));
    }
    return targets;
  }

  private boolean isChosen(TopicPartition partition) {
    return (allTopics || partition.topic().equals(topic))
        && (partitions.isEmpty() || partitions.contains(partition.partition()));
  }

  private void print(List<PlannedReset> plans, PrintWriter out) {
    List<PartitionReset> changes = PlannedReset.partitionsOf(plans);
    long again = changes.stream().mapToLong(PartitionReset::readAgain).sum();
    long skipped = changes.stream().mapToLong(PartitionReset::skipped).sum();
    out.println(
        plans.size() == 1
            ? Sentences.begin(plans.get(0) + ".")
            : "%s: %s offsets of %s are read again, %s are skipped."
                .formatted(
                    group,
                    Counts.text(again),
                    allTopics ? "its topics" : topic,
                    Counts.text(skipped)));
    if (changes.isEmpty()) {
      return;
    }
    TextTable table =
        new TextTable("PARTITION", "FROM", "TO", "AGAIN", "SKIPPED")
            .numbers("PARTITION", "FROM", "TO", "AGAIN", "SKIPPED");
    for (PartitionReset change : changes) {
      table.add(
          allTopics ? change.partition() : change.partition().partition(),
          Counts.text(change.from()),
          Counts.text(change.to()),
          Counts.text(change.readAgain()),
          Counts.text(change.skipped()));
    }
    table.print(out);
  }
}
