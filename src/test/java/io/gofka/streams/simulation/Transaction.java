package io.gofka.streams.simulation;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.task.InputOffset;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One transaction as the brokers know it. It is decided at once; its markers follow one by one. */
final class Transaction {
  enum State {
    OPEN,
    COMMITTED,
    ABORTED
  }

  private final SimulatedCluster cluster;
  private final Map<SimulatedLog, List<SimulatedLog.Entry>> written = new LinkedHashMap<>();
  private final Map<TopicPartition, InputOffset> offsets = new TreeMap<>();
  private final Promise<Void> ended = Promise.promise();
  private State state = State.OPEN;

  Transaction(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  State state() {
    return state;
  }

  /** Completes when all markers are written. */
  Future<Void> ended() {
    return ended.future();
  }

  /** Returns its offset. */
  long append(SimulatedLog log, EncodedRecord record) {
    SimulatedLog.Entry entry = log.append(record, this);
    written.computeIfAbsent(log, any -> new ArrayList<>()).add(entry);
    return entry.offset();
  }

  void add(Map<TopicPartition, InputOffset> consumed) {
    offsets.putAll(consumed);
    cluster.offsets().onPending(this, consumed.keySet());
  }

  /** Does nothing when it has been decided before. */
  void decide(State decision) {
    if (state != State.OPEN) {
      return;
    }
    state = decision;
    if (decision == State.COMMITTED) {
      cluster.offsets().onDecided(offsets);
      written.forEach((log, entries) -> entries.forEach(log::onCommitted));
      written
          .keySet()
          .forEach(log -> cluster.changelogs().checkFenced(log.partition(), offsets.keySet()));
    }
    List<Future<Void>> markers = new ArrayList<>();
    for (SimulatedLog log : written.keySet()) {
      markers.add(
          cluster.markerDelay().compose(sent -> log.leader()).onSuccess(up -> log.mark(this)));
    }
    markers.add(cluster.markerDelay().onSuccess(sent -> cluster.offsets().mark(this, offsets)));
    Future.all(markers).onSuccess(all -> ended.complete());
  }
}
