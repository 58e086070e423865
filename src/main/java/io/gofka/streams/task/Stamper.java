package io.gofka.streams.task;

import io.gofka.client.Header;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.operator.Times;
import io.gofka.streams.topology.Node;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * Stamps what a task writes to a repartition topic before a join. While the task catches up, it
 * also tells the partitions that get no records how far it is, so that their readers store little.
 */
final class Stamper {
  private static final long TELL_EVERY_MS = 1_000;

  private final TaskContext task;
  private final Node writer;
  private final String topic;
  private final List<Lane> lanes;
  private final BitSet written = new BitSet();
  private long toldMs = Times.NONE;
  private long tellAtMs = Long.MIN_VALUE;
  private HeldRecord toldOf;

  /** {@code null} where no stamps have to be passed on. */
  final StampRelay relay;

  Stamper(TaskContext task, Node writer, List<Lane> lanes) {
    this.task = task;
    this.writer = writer;
    this.topic = writer.writesTo().orElseThrow();
    this.lanes = lanes;
    this.relay = task.layout().topology().joins().relaysStamps() ? new StampRelay(lanes) : null;
  }

  byte[] stamp(Envelope.Data data, int partition) {
    written.set(partition);
    return data.encodeWith(
        new SenderStamp(task.id.partition(), task.placeOf(data.timestampMs()).orderMs()).encode());
  }

  /**
   * Whether all partitions must be told, because the task or a sender holds a record and so doesn't
   * catch up. That is repeated for the readers that have been opened again.
   */
  boolean isDue(long nowMs) {
    return relayedMs() != Times.NONE
        || (!task.held.isEmpty() && (toldOf != lastHeld() || nowMs >= tellAtMs));
  }

  private long relayedMs() {
    return relay == null ? Times.NONE : relay.reachedMs;
  }

  private HeldRecord lastHeld() {
    return task.held.isEmpty() ? null : task.held.get(task.held.size() - 1);
  }

  private long reachedMs() {
    return task.held.stream()
        .filter(held -> held.replacesStamp() && !Collections.disjoint(held.sources, lanes))
        .mapToLong(held -> held.place.orderMs())
        .min()
        .orElseGet(
            () -> lanes.stream().mapToLong(lane -> lane.reachedMs).reduce(relayedMs(), Math::max));
  }

  void beforeSeal() {
    long reachedMs = reachedMs();
    boolean isDue = isDue(task.now().nowMs());
    if (relay != null) {
      relay.reachedMs = Times.NONE;
    }
    if (isDue) {
      toldOf = lastHeld();
      written.clear();
    }
    if (isDue
        || (reachedMs != toldMs
            && task.now().nowMs() >= tellAtMs
            && lanes.stream().anyMatch(Lane::hasBacklog))) {
      toldMs = reachedMs;
      tellAtMs = task.now().nowMs() + TELL_EVERY_MS;
      byte[] mark = new Envelope.Mark(task.layout().tasksWith(writer), List.of()).encode();
      List<Header> stamp = List.of(new SenderStamp(task.id.partition(), reachedMs).toHeader());
      for (int partition = 0; partition < task.layout().partitions(topic); partition++) {
        if (!written.get(partition)) {
          task.output.write(
              Output.record(topic, partition, null, mark, stamp, task.now().timestampMs()));
        }
      }
    }
    written.clear();
  }
}
