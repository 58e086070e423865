package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.ShellCommand;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Placement;
import io.gofka.streams.topology.Source;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stops a task at a record that would miss records of its key in a {@link Placement.Meeting},
 * because the {@link KeySample} has those in another partition. The failure policy doesn't apply.
 */
final class MeetingCheck {
  /** The records of one key, from a topic to some inputs of a node. */
  private record Way(Source<?, ?> source, long hash, List<Node.Input> inputs) {}

  private final TaskContext task;
  private Map<Node, Stage> stages;

  /** How many of the sample's records are known to do no harm. */
  private final Map<Way, Integer> harmless = new HashMap<>();

  /** {@code null} where nothing is checked. */
  private KeySample sample;

  private boolean hasAsked;

  MeetingCheck(TaskContext task) {
    this.task = task;
  }

  void use(KeySample shared, List<Stage> all) {
    stages = all.stream().collect(Collectors.toMap(stage -> stage.node, stage -> stage));
    sample = shared.partitions().isEmpty() ? null : shared;
  }

  void onSampleUpdated() {
    hasAsked = false;
  }

  /** Whether a step has to wait for an update of the sample. Asks for that update. */
  boolean awaitsSample(Step next) {
    boolean waits = sample != null && isAheadOfSample(next);
    if (waits && !hasAsked) {
      hasAsked = true;
      task.effects.add(new TaskEffect.SampleNeeded());
    }
    return waits;
  }

  private boolean isAheadOfSample(Step next) {
    if (!(next instanceof Input<?, ?>.Head head)) {
      return next instanceof Filling && sample.isPrecaution();
    }
    Source<?, ?> source = head.stage().node.source().orElseThrow();
    if (head.key() == null || !sample.isOf(source)) {
      return false;
    }
    boolean isForeign = !isExpectedHere(source, head.key());
    return (isForeign || sample.isNeeded()) && sample.lacks(head.input(), isForeign);
  }

  private boolean isExpectedHere(Source<?, ?> source, Datum<?> key) {
    try {
      return task.layout().partitioning(source.topicName()).of(key) == task.id.partition();
    } catch (RuntimeException inCodecOrPartitioner) {
      return true; // The record's step fails where it needs the key, and the policy applies there.
    }
  }

  /**
   * @param key of a record that comes to this input of the node; may be {@code null}
   */
  void check(Node node, int port, Datum<?> key) {
    if (sample != null && key != null && sample.isNeeded()) {
      task.layout()
          .topology()
          .placement()
          .meetingAt(node, port)
          .filter(meeting -> sample.isOf(meeting.own().get(0)))
          .ifPresent(meeting -> check(node, port, meeting, key));
    }
  }

  private void check(Node node, int port, Placement.Meeting meeting, Datum<?> key) {
    int here = task.id.partition();
    long hash = sample.hashOf(meeting.own().get(0), key);
    for (Source<?, ?> own : meeting.keepsStateOfKey() ? meeting.own() : List.<Source<?, ?>>of()) {
      OptionalInt other = otherPartition(new Way(own, hash, List.of(node.inputs().get(port))));
      if (other.isPresent()) {
        throw stop(node, meeting, "is also in %s-%s".formatted(own.topicName(), other.getAsInt()));
      }
    }
    for (Source<?, ?> partner : meeting.partners()) {
      BitSet found = sample.partitionsOf(partner, hash);
      if (found.get(here)) {
        continue;
      }
      if (!found.isEmpty() && !hasRow(meeting, key)) {
        List<Node.Input> others = new ArrayList<>(node.inputs());
        others.remove(port);
        OptionalInt other = otherPartition(new Way(partner, hash, others));
        if (other.isPresent()) {
          throw stop(node, meeting, "is in %s-%s".formatted(partner.topicName(), other.getAsInt()));
        }
      } else if (meeting.own().stream().allMatch(own -> sample.arePlacedDifferently(own, partner))
          && !hasRow(meeting, key)) {
        throw stop(
            node,
            meeting,
            "may be in another partition of %s, as many keys are".formatted(partner.topicName()));
      }
    }
  }

  /** Where the sample has a record that isn't dropped on its way. */
  private OptionalInt otherPartition(Way way) {
    BitSet others = sample.partitionsOf(way.source(), way.hash());
    others.clear(task.id.partition());
    if (others.isEmpty()) {
      return OptionalInt.empty();
    }
    for (StoredRecord record :
        sample.recordsOf(way.source(), way.hash(), harmless.getOrDefault(way, 0))) {
      if (others.get(record.partition())
          && way.inputs().stream()
              .anyMatch(new DryRun(stages, task.setup.policy(), record)::mayReach)) {
        return OptionalInt.of(record.partition());
      }
      harmless.merge(way, 1, Integer::sum);
    }
    return OptionalInt.empty();
  }

  /** A producer may write each row to all partitions, and the sample may lack some of them. */
  @SuppressWarnings("unchecked") // The description has checked the types.
  private <K> boolean hasRow(Placement.Meeting meeting, Datum<K> key) {
    return meeting.tables().stream()
        .map(table -> (TableView<K, ?, ?>) table)
        .anyMatch(table -> task.states.get(table.changelog()).get(table.storedKey(key)) != null);
  }

  private StoreException stop(Node node, Placement.Meeting meeting, String where) {
    List<Source<?, ?>> topics =
        Stream.concat(meeting.own().stream(), meeting.partners().stream()).distinct().toList();
    List<Source<?, ?>> foreign = topics.stream().filter(sample::hasForeignKeys).toList();
    return new StoreException(
        "Task %s stops: the key at %s %s, so %s would miss records of that key. A producer has another partitioner, or writes other bytes than the key's codec. If mapAsync, a join or a processor drops such records, set app.trustPartitioning(…) or GOFKA_STREAMS_TRUST_PARTITIONING=%s to go on with the stored state. Otherwise the records have to move. Add .repartition(name) to %s, and give new names to the state that is computed from it; the state of a stream then begins empty. Or add it, and compute everything again after: %s"
            .formatted(
                task.id,
                StepRunner.place(task.step),
                where,
                node,
                topics.stream().map(Source::topicName).collect(Collectors.joining(",")),
                (foreign.isEmpty() ? topics : foreign)
                    .stream().map(Source::name).collect(Collectors.joining(" and to ")),
                ShellCommand.of("gofka streams reset %s", task.layout().topology().name())),
        null);
  }
}
