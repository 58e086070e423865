package io.gofka.streams.simulation;

import io.gofka.client.value.StoredRecord;
import io.gofka.common.TopicPartition;
import io.gofka.simulation.Violation;
import io.gofka.streams.state.Bytes;
import io.gofka.streams.state.Checkpoint;
import io.gofka.streams.state.HeapStore;
import io.gofka.streams.state.KeyRange;
import io.gofka.streams.state.StateEntry;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.StateWrite;
import io.gofka.streams.state.Store;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Subtopology;
import io.gofka.streams.topology.Topology;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;

/** Checks what is written to changelogs, and that a store equals its own up to its offset. */
final class Changelogs {
  private static final String INVARIANT = "a store equals its changelog up to its offset";

  private final SimulatedCluster cluster;
  private final Map<String, StateFormat> formats = new HashMap<>();

  /** By changelog, an input of its operator. Other inputs of the task may have fewer partitions. */
  private final Map<String, String> inputs = new HashMap<>();

  Changelogs(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  void add(Topology version) {
    for (Subtopology each : version.subtopologies()) {
      for (Node node : each.nodes()) {
        node.state()
            .ifPresent(
                state -> {
                  formats.put(state.changelog(), state.format());
                  inputs.put(state.changelog(), version.sourcesBefore(node).get(0).topicName());
                });
      }
    }
  }

  /** Only by offsets can the group refuse the transaction of a former owner (KIP-447). */
  void checkFenced(TopicPartition written, Set<TopicPartition> withOffsets) {
    String input = inputs.get(written.topic());
    if (input != null && !withOffsets.contains(new TopicPartition(input, written.partition()))) {
      throw new Violation(
          "state is committed with the offsets of its task", written + " with " + withOffsets);
    }
  }

  /** The keys that a write has changed, and those that it had to change. */
  void checkWrite(
      SimulatedProcess process, StateWrite write, long offsetBefore, StoredState state) {
    StateFormat format = formats.get(write.changelog().topic());
    if (format == null) {
      return; // A global table.
    }
    SimulatedLog log = cluster.log(write.changelog());
    long offset = write.checkpoint().offset();
    if (offset < offsetBefore || offset > log.ends().highWatermark()) {
      throw new Violation(
          INVARIANT,
          "%s moves %s from offset %s to %s, in %s"
              .formatted(process, write.changelog(), offsetBefore, offset, log.ends()));
    }
    for (StateEntry entry : write.entries()) {
      if (format.isLogged(entry.key())) {
        checkKey(process, log, entry.key(), state, offset);
      }
    }
    for (StoredRecord record : log.history(offsetBefore, offset)) {
      checkKey(process, log, new Bytes(record.key()), state, offset);
    }
  }

  private static void checkKey(
      SimulatedProcess process, SimulatedLog log, Bytes key, StoredState state, long offset) {
    NavigableMap<Long, SimulatedLog.Entry> versions = log.versionsOf(key);
    Map.Entry<Long, SimulatedLog.Entry> last = versions.lowerEntry(offset);
    byte[] logged = last == null ? null : last.getValue().record().value();
    // A restore can't see what compaction has removed for a record that is still to come.
    boolean isReplaced =
        last != null && log.isCompacted(last.getValue()) && versions.lastKey() >= offset;
    if (!isReplaced && !Arrays.equals(logged, state.get(key))) {
      throw new Violation(
          INVARIANT,
          "%s has %s for the key %s of %s at offset %s, and the changelog %s"
              .formatted(
                  process, text(state.get(key)), key, log.partition(), offset, text(logged)));
    }
  }

  /** Also the entries that aren't logged. Only of a state that has caught up. */
  void checkWhole(TopicPartition changelog, StoredState state) {
    StateFormat format = formats.get(changelog.topic());
    if (format == null) {
      return;
    }
    SimulatedLog log = cluster.log(changelog);
    Checkpoint checkpoint = state.checkpoint().orElseThrow();
    if (!log.history(checkpoint.offset(), log.ends().highWatermark()).isEmpty()) {
      return;
    }
    Store restored = new HeapStore();
    restored.write(
        List.of(
            new StateWrite(
                changelog, format.restore(log.history(0, checkpoint.offset())), checkpoint)));
    List<String> expected = entriesOf(restored.state(changelog));
    if (!expected.equals(entriesOf(state))) {
      throw new Violation(
          INVARIANT, "%s has %s in place of %s".formatted(changelog, entriesOf(state), expected));
    }
  }

  private static List<String> entriesOf(StoredState state) {
    return state.scan(KeyRange.ALL, Integer.MAX_VALUE).stream()
        .map(entry -> entry.key() + "=" + text(entry.value()))
        .toList();
  }

  private static String text(byte[] value) {
    return value == null ? "nothing" : "0x" + new Bytes(value);
  }
}
