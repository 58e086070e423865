package io.gofka.streams.task;

import io.gofka.streams.topology.Node;
import java.util.List;
import java.util.Map;

/**
 * The deletions of a table with a time to live. A quiet table's time runs on while a stream has
 * older records to join, so a row stays until those records have seen it.
 */
final class DeletionLane extends ExpiryLane {
  DeletionLane(TaskContext task, Stage stage, List<Lane> inputs, Map<Node, Stage> stages) {
    super(task, stage, inputs, stages);
  }

  @Override
  boolean mayWait(long lastMs) {
    return true;
  }

  @Override
  boolean overtakes() {
    return false;
  }
}
