package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.ShellCommand;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.task.PlacementComparisons.Side;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Placement;
import io.gofka.streams.topology.Source;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Stops a task at a record that would miss records of its key in a {@link Placement.Meeting},
 * because the {@link KeySample} has those in another partition. The failure policy doesn't apply.
 */
final class MeetingCheck {
  /** The records of one key, from a topic to some inputs of a node. */
  private record Way(Source<?, ?> source, long hash, List<Node.Input> inputs) {}

  private final TaskContext task;
  private Map<Node, Stage> stages;

  /** How many of the sample's records have been looked at without a stop. */
  private final Map<Way, Integer> passed = new HashMap<>();

  private PlacementComparisons comparisons;

  /** {@code null} where nothing is checked. */
  private KeySample sample;

  private boolean hasAsked;

  MeetingCheck(TaskContext task) {
    this.task = task;
  }

  void use(KeySample shared, List<Stage> all) {
    comparisons = new PlacementComparisons(shared, this::mayReach);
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
    long hash = sample.hashOf(meeting.own().get(0), key);
    List<Node.Input> own = List.of(node.inputs().get(port));
    for (Source<?, ?> source :
        meeting.keepsStateOfKey() ? meeting.own() : List.<Source<?, ?>>of()) {
      checkOtherPartitions(node, meeting, new Way(source, hash, own), "is also in");
    }
    for (Source<?, ?> partner : meeting.partners()) {
      BitSet found = sample.partitionsOf(partner, hash);
      boolean mayBeElsewhere =
          found.isEmpty()
              ? meeting.own().stream().allMatch(each -> sample.haveKeysApart(each, partner))
              : !found.get(task.id.partition());
      if (!mayBeElsewhere || hasRow(meeting, key)) {
        continue;
      }
      List<Node.Input> others = new ArrayList<>(node.inputs());
      others.remove(port);
      if (!found.isEmpty()) {
        checkOtherPartitions(node, meeting, new Way(partner, hash, others), "is in");
      } else if (!isExpectedHere(partner, key)
          || !comparisons.isPlacedAsExpected(new Side(partner, others))) {
        throw stop(
            node,
            meeting,
            "may be in another partition of %s, as many keys are".formatted(partner.topicName()));
      }
    }
  }

  /** Looks at the sampled records of a key that other partitions have. */
  private void checkOtherPartitions(Node node, Placement.Meeting meeting, Way way, String isIn) {
    BitSet others = sample.partitionsOf(way.source(), way.hash());
    others.clear(task.id.partition());
    if (others.isEmpty()) {
      return;
    }
    for (StoredRecord record :
        sample.recordsOf(way.source(), way.hash(), passed.getOrDefault(way, 0))) {
      if (others.get(record.partition()) && mayReach(record, way.inputs())) {
        throw stop(node, meeting, "%s %s-%s".formatted(isIn, record.topic(), record.partition()));
      }
      passed.merge(way, 1, Integer::sum);
    }
  }

  private boolean mayReach(StoredRecord record, List<Node.Input> inputs) {
    return new DryRun(task, stages, record).mayReach(inputs);
  }

  /** A producer may write each row to all partitions, and the sample may lack some of them. */
  @SuppressWarnings("unchecked") // The description has checked the types.
  private <K> boolean hasRow(Placement.Meeting meeting, Datum<K> key) {
    return meeting.tables().stream()
        .map(table -> (TableView<K, ?, ?>) table)
        .anyMatch(table -> task.states.get(table.changelog()).get(table.storedKey(key)) != null);
  }

  private StoreException stop(Node node, Placement.Meeting meeting, String where) {
    return new StoreException(
        "Task %s stops: the key at %s %s, so %s would miss records of that key. A producer has another partitioner, or writes other bytes than the key's codec. If mapAsync, a join or a processor drops such records, set app.trustPartitioning(…) or GOFKA_STREAMS_TRUST_PARTITIONING=%s to go on with the stored state. Otherwise the records have to move. %s"
            .formatted(
                task.id,
                StepRunner.place(task.step),
                where,
                node,
                String.join(",", meeting.topics()),
                remedy(meeting)),
        null);
  }

  private String remedy(Placement.Meeting meeting) {
    List<Source<?, ?>> foreign = meeting.sources().stream().filter(sample::hasForeignKeys).toList();
    return "Add .repartition(name) to %s, and give new names to the state that is computed from it; the state of a stream then begins empty. Or add it, and compute everything again after: %s"
        .formatted(
            (foreign.isEmpty() ? meeting.sources() : foreign)
                .stream().map(Source::name).collect(Collectors.joining(" and to ")),
            ShellCommand.of("gofka streams reset %s", task.layout().topology().name()));
  }
}
