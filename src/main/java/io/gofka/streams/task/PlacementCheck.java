package io.gofka.streams.task;

import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Partitioning;
import io.gofka.streams.topology.Placement;

/**
 * Stops a task at a key of another partition, where it meets keys of an internal topic. The failure
 * policy doesn't apply, since it would give up most records.
 */
final class PlacementCheck {
  private static final int SAMPLED_ROWS = 32;

  private final Placement.Entry entry;
  private final TaskContext task;
  private final Partitioning<?> partitioning;

  private PlacementCheck(Placement.Entry entry, TaskContext task) {
    this.entry = entry;
    this.task = task;
    this.partitioning = task.layout().partitioning(entry.sources().get(0).topicName());
  }

  /**
   * The checks by port, with {@code null} where none is needed.
   *
   * @throws StoreException when an earlier version has stored rows of other partitions
   */
  static PlacementCheck[] open(Node node, TaskContext task) {
    var checks = new PlacementCheck[node.inputs().size()];
    for (int port = 0; port < checks.length; port++) {
      var entry = task.layout().topology().placement().entryAt(node, port);
      if (entry.isPresent() && task.layout().tasksWith(node) > 1) {
        checks[port] = new PlacementCheck(entry.get(), task);
        entry.get().table().ifPresent(checks[port]::checkStored);
      }
    }
    return checks;
  }

  /** Only where the stored bytes choose the partition: some codecs can't read what they write. */
  private void checkStored(TableView<?, ?, ?> table) {
    var model = partitioning.model();
    if (model.partitioner().isPresent() || !model.key().equals(table.keyCodec())) {
      return;
    }
    var stored = task.states.get(table.changelog()).stored();
    for (StateEntry row : stored.scan(table.format().allRows(), SAMPLED_ROWS)) {
      int expected = partitioning.of(Datum.storedKey(table.format().rowOf(row.key()), model.key()));
      if (expected != task.id.partition()) {
        throw misplaced("a key in " + table.changelog(), expected);
      }
    }
  }

  void check(Datum<?> key) {
    int expected = partitioning.of(key);
    if (expected != task.id.partition()) {
      throw misplaced("the key at " + StepRunner.place(task.step), expected);
    }
  }

  private StoreException misplaced(String key, int expected) {
    return new StoreException(
        "Task %s stops: %s belongs to partition %s, so it would miss the records that a keyBy or a join by foreign key sends there. Its producer has another partitioner, or writes other bytes than the key's codec. Add .repartition(name) to %s before the join or merge, and give new names to the tables that are computed from it"
            .formatted(task.id, key, expected, entry.topics()),
        null);
  }
}
