package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess.LogEnds;
import io.gofka.streams.task.InputOffset;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Input that was deleted before a task read it. Nobody can tell what the offsets held, so only the
 * operator can decide to go on, by resetting the group's offsets.
 */
final class DeletedInput {
  private DeletedInput() {}

  static boolean isIn(Map<TopicPartition, InputOffset> offsets, Map<TopicPartition, LogEnds> logs) {
    return !withGap(offsets, logs).isEmpty();
  }

  private static List<TopicPartition> withGap(
      Map<TopicPartition, InputOffset> offsets, Map<TopicPartition, LogEnds> logs) {
    return offsets.keySet().stream()
        .filter(input -> offsets.get(input).offset() < logs.get(input).logStartOffset())
        .sorted()
        .toList();
  }

  /**
   * The remedy also covers the gaps of other tasks in the user's topics, so that it is needed once.
   * A shift by 0 moves an offset up to the log's start, and never back. With {@code earliest},
   * records would count twice where a task has gone on since, with records that it had fetched.
   *
   * @param offsets of one task, with a gap
   */
  static void explain(
      Map<TopicPartition, InputOffset> offsets,
      Map<TopicPartition, LogEnds> logs,
      Scope scope,
      Parts parts,
      Consumer<GofkaException> next) {
    Topology topology = parts.topics().layout().topology();
    List<TopicPartition> all =
        parts
            .topics()
            .partitionsOf(
                topology.sources().stream()
                    .filter(source -> !source.isInternal())
                    .map(Source::topicName)
                    .toList());
    // The ends come first, so that a task that goes on meanwhile doesn't seem to have a gap.
    scope.ask(
        () -> parts.access().ends(all),
        ends ->
            scope.ask(
                () -> parts.access().recentOffsets(all),
                recent ->
                    next.accept(
                        refusal(topology.name(), union(recent, offsets), union(ends, logs)))));
  }

  private static <T> Map<TopicPartition, T> union(
      Map<TopicPartition, T> others, Map<TopicPartition, T> own) {
    Map<TopicPartition, T> all = new HashMap<>(others);
    all.putAll(own);
    return all;
  }

  private static GofkaException refusal(
      String application,
      Map<TopicPartition, InputOffset> offsets,
      Map<TopicPartition, LogEnds> logs) {
    List<TopicPartition> gaps = withGap(offsets, logs);
    TopicPartition first = gaps.get(0);
    return new GofkaException.Refused(
        "The offsets %s to %s of %s%s were deleted before %s read them, so its results would lack their records. To go on without these records and keep the state, stop all instances and run: %s. Or compute everything again after: %s"
            .formatted(
                offsets.get(first).offset(),
                logs.get(first).logStartOffset() - 1,
                first,
                gaps.size() > 1 ? ", and offsets of other partitions," : "",
                application,
                gaps.stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .map(topic -> command(application, topic, gaps))
                    .collect(Collectors.joining(" && ")),
                ShellCommand.of("gofka streams reset %s", application)),
        null);
  }

  private static String command(String application, String topic, List<TopicPartition> gaps) {
    return ShellCommand.of(
            "gofka groups reset %s --topic %s --partition %s --to +0",
            application,
            topic,
            gaps.stream()
                .filter(gap -> gap.topic().equals(topic))
                .map(gap -> String.valueOf(gap.partition()))
                .collect(Collectors.joining(",")))
        .toString();
  }
}
