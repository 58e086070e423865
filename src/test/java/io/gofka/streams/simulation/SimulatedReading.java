package io.gofka.streams.simulation;

import static io.gofka.simulation.World.MILLIS;

import io.gofka.client.GofkaException;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.Reading;
import io.gofka.streams.task.Fetched;
import io.gofka.streams.task.Now;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fetches each partition by itself, so that any of them may be ahead of the others. */
final class SimulatedReading implements Reading {
  private static final long MAX_WAIT_MICROS = 900 * MILLIS;
  private static final long RETRY_MICROS = 300 * MILLIS;

  private final SimulatedProcess process;
  private final SimulatedCluster cluster;
  private final Listener listener;
  private final Map<TopicPartition, Cursor> cursors = new HashMap<>();

  SimulatedReading(SimulatedProcess process, SimulatedCluster cluster, Listener listener) {
    this.process = process;
    this.cluster = cluster;
    this.listener = listener;
  }

  @Override
  public void seek(TopicPartition partition, long offset) {
    process.trace("seeks " + partition + "@" + offset);
    Cursor cursor = new Cursor(cluster.log(partition), offset);
    cursors.put(partition, cursor);
    cursor.fetch();
  }

  @Override
  public void pause(TopicPartition partition) {
    if (cursors.containsKey(partition)) {
      cursors.get(partition).isPaused = true;
    }
  }

  @Override
  public void resume(TopicPartition partition) {
    Cursor cursor = cursors.get(partition);
    if (cursor != null && cursor.isPaused) {
      cursor.isPaused = false;
      process.onLoop(cursor::goOn);
    }
  }

  @Override
  public void remove(TopicPartition partition) {
    cursors.remove(partition);
  }

  void close() {
    cursors.clear();
  }

  private final class Cursor {
    private final SimulatedLog log;
    private long position;
    private boolean isPaused;

    /** What waits for the end of a pause; {@code null} while a fetch is under way. */
    private Runnable next;

    Cursor(SimulatedLog log, long position) {
      this.log = log;
      this.position = position;
    }

    void fetch() {
      Optional<GofkaException> denial = cluster.denial(List.of(log.partition().topic()));
      if (denial.isPresent()) {
        process.after(
            cluster.faults().delayMicros(),
            () -> then(() -> listener.onFailure(log.partition(), denial.get())));
        return;
      }
      Now asked = process.now();
      process
          .ask(
              SimulatedProcess.Peer.LOGS,
              () ->
                  log.hasLeader()
                      ? log.poll(position, MAX_WAIT_MICROS)
                          .map(
                              over -> log.read(position, cluster.faults().recordsPerFetch(), asked))
                      : Future.failedFuture("no leader"))
          .onComplete(answer -> then(() -> onAnswer(answer)), failure -> then(this::onFailed));
    }

    private void onAnswer(Optional<Fetched> answer) {
      if (answer.isEmpty()) {
        listener.onOutOfRange(log.partition(), position);
        return;
      }
      position = answer.get().position();
      listener.onFetched(answer.get());
      then(this::fetch);
    }

    private void onFailed() {
      listener.onFetchFailed(log.partition());
      process.after(RETRY_MICROS, () -> then(this::fetch));
    }

    private void then(Runnable step) {
      next = step;
      goOn();
    }

    void goOn() {
      if (next != null && !isPaused && equals(cursors.get(log.partition()))) {
        Runnable step = next;
        next = null;
        step.run();
      }
    }
  }
}
