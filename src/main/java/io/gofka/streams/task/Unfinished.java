package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.topology.Fill;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Work that is too large for one step: fills, and the pages of an {@link Operator.Paged}. A batch
 * can end between its steps. The task takes no record and fires no timer until the work is done.
 */
final class Unfinished {
  private final TaskContext task;
  private final Map<TopicPartition, Input<?, ?>> inputs;
  private final List<Fill> fills;
  private final List<Stage> paged;

  /** The table that is furthest down comes first, since a fill changes the tables behind it. */
  private final List<Filling> fillings = new ArrayList<>();

  Unfinished(TaskContext task, Map<Node, Stage> stages, Map<TopicPartition, Input<?, ?>> inputs) {
    this.task = task;
    this.inputs = inputs;
    this.fills = task.layout().fills(task.id);
    this.paged = stages.values().stream().filter(stage -> stage.paged().isPresent()).toList();
    for (Fill fill : fills) {
      long timestampMs =
          fill.inputs().stream()
              .map(this::offsetOf)
              .filter(InputOffset::hasTime)
              .mapToLong(InputOffset::timeMs)
              .max()
              .orElse(task.now().timestampMs());
      fill.feeds()
          .forEach(
              feed ->
                  fillings.add(new Filling(fill, feed, stages, task.id.partition(), timestampMs)));
    }
    fillings.sort(Comparator.comparingInt(filling -> -filling.stage().node.id()));
  }

  /** {@code null} when all is done. */
  Step next() {
    for (; !fillings.isEmpty(); fillings.remove(0)) {
      if (!fillings.get(0).isComplete()) {
        return fillings.get(0);
      }
    }
    for (int i = 0; i < paged.size(); i++) {
      Optional<TimedEntry> cursor = paged.get(i).paged().orElseThrow().nextPage();
      if (cursor.isPresent()) {
        return new NextPage(task, paged.get(i), cursor.get());
      }
    }
    return null;
  }

  void beforeSeal() {
    fills.forEach(
        fill -> FillOffsets.store(fill, task.states.get(fill.changelog()), this::offsetOf));
  }

  private InputOffset offsetOf(Source<?, ?> source) {
    return inputs.get(new TopicPartition(source.topicName(), task.id.partition())).offset();
  }

  private record NextPage(TaskContext task, Stage stage, TimedEntry cursor) implements Step {
    @Override
    public Object identity() {
      return cursor.key().bytes();
    }

    @Override
    public void run() {
      stage.ifGivenUp(this::run);
      stage.paged().orElseThrow().onPage(cursor);
    }

    @Override
    public StoredRecord origin() {
      return new StoredRecord(
          stage.node.state().orElseThrow().changelog(),
          task.id.partition(),
          -1,
          task.now().timestampMs(),
          cursor.key().key(),
          null,
          List.of());
    }
  }
}
