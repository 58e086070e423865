package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.StoreException;
import java.util.List;

/**
 * A record whose result can't be stored in a {@link DelayedStream}. Its step is undone, and the
 * record stays in its own lane, while the delayed stream waits at the result's place. The step is
 * then repeated, and passes the result on at once.
 *
 * <p>A window or timer stays due instead, and the lanes before it wait. The result of a call can
 * stay nowhere, since no batch ends while a call is open. So the task is opened again, and then
 * holds each record before its call.
 *
 * <p>The task doesn't catch up meanwhile, so its {@link Stamper}s tell how far it is. A {@link
 * StampRelay} passes that on to each further repartition topic before the table.
 *
 * <p>As a step, it ends the wait.
 */
final class HeldRecord implements Step {
  /** Undoes the step of a record that is held. */
  static final class HeldException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    HeldException() {
      super(null, null, false, false);
    }
  }

  /** For a wait that may never end, see {@link DelayedStream#willReach}. */
  static final long MAX_STANDSTILL_MS = 60_000;

  final DelayedStream<?, ?> stream;

  final Lane.Place place;
  final Datum<?> key;
  private final TaskContext task;
  private final Step undone;
  private final String cause;
  private final String causeAndRemedy;

  /** The lanes that wait with it. */
  final List<Lane> sources;

  private final boolean canWait;

  private long stopAtMs;

  private HeldRecord(DelayedStream<?, ?> stream, Element<?, ?> result, String cause) {
    this.stream = stream;
    this.task = stream.task;

    this.place = task.placeOf(result.timestampMs());
    this.key = result.key();
    this.undone = task.step;
    this.cause = cause;
    this.canWait =
        isDueEntry() ? !stream.hasOpenCallsUpTo(undone.stage()) : undone.equals(task.chosen);
    this.sources = canWait && !isDueEntry() ? List.of(task.chosenLane) : stream.origins;
    this.causeAndRemedy =
        "a value from %s has to wait for a join, and can't be stored (%s). Add .withCodec(…) between %s and %s"
            .formatted(
                StepRunner.place(undone), cause, stream.way.input().node(), stream.way.node());
    this.stopAtMs = task.now().nowMs();
  }

  /** Holds the record of the current step, and returns the exception that undoes the step. */
  static HeldException hold(DelayedStream<?, ?> stream, Element<?, ?> result, String cause) {
    var held = new HeldRecord(stream, result, cause);
    TaskContext task = stream.task;
    task.held.add(held);
    if (held.canWait) {
      held.onChosen(stream);
      task.warn(
          TaskEffect.Subject.CANNOT_WAIT,
          null,
          () ->
              "Task %s holds its input back, and may process only one record per commit: %s"
                  .formatted(task.id, held.causeAndRemedy));
    }
    return new HeldException();
  }

  private boolean isDueEntry() {
    return undone instanceof Stage.Due;
  }

  boolean holdsEntriesOf(Stage stage) {
    return isDueEntry() && (stage == undone.stage() || stage.reaches.get(undone.stage().node.id()));
  }

  /** Whether stamps have to tell its place, which may be before or behind the last input record. */
  boolean replacesStamp() {
    return isDueEntry() && place.orderMs() != Times.NONE;
  }

  /** A record of a lane goes on. */
  void onChosen(Lane lane) {
    if (lane == stream || stream.awaited.contains(lane)) {
      stopAtMs = task.now().nowMs() + MAX_STANDSTILL_MS;
    }
  }

  /**
   * @throws StoreException if the record can't wait any longer
   */
  void requireProgress() {
    if (!canWait && stream.hasOpenCallsUpTo(undone.stage()) && stream.couldHoldBeforeCalls()) {
      task.unstorableResults.put(stream.way, cause);
      throw new Task.OpenAgainException();
    }
    // Stamps tell the timestamp of the input, so they never reach a result with a later timestamp.
    if (canWait
        && (isDueEntry() || place.orderMs() <= sources.get(0).reachedMs)
        && stream.willReach(place)) {
      stopAtMs = task.now().nowMs() + MAX_STANDSTILL_MS;
    } else if (task.now().nowMs() >= stopAtMs) {
      throw new StoreException(
          "Task %s stops: %s, and start again%s"
              .formatted(
                  task.id,
                  causeAndRemedy,
                  canWait ? ". After an outage, starting again is enough" : ""),
          null);
    }
  }

  @Override
  public Stage stage() {
    return stream.stage;
  }

  @Override
  public Object identity() {
    return this;
  }

  @Override
  public void run() {
    task.held.remove(this);
    stream.letPass(undone);
  }

  @Override
  public StoredRecord origin() {
    return undone.origin();
  }
}
