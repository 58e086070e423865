package io.gofka.streams.task;

import io.gofka.client.value.StoredRecord;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.state.StoreException;
import java.util.List;

/**
 * A record whose result can't be stored in a {@link DelayedStream}. Its step is undone, and the
 * record stays in its own lane, while the delayed stream waits at the result's place. The step is
 * then repeated, and passes the result on at once.
 *
 * <p>The task doesn't catch up meanwhile, so its {@link Stamper}s tell how far it is. That ends the
 * wait if one repartition topic lies before the table. Otherwise the instance stops.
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
  final Lane source;
  final Lane.Place place;
  final Datum<?> key;
  private final TaskContext task;
  private final Step undone;
  private final String causeAndRemedy;

  /** A call's result, a due entry or a row of a fill has no lane in which it could stay. */
  private final boolean staysInLane;

  private long stopAtMs;

  private HeldRecord(DelayedStream<?, ?> stream, Element<?, ?> result, String cause) {
    this.stream = stream;
    this.task = stream.task;
    this.source = task.chosenLane;
    this.place = task.placeOf(result.timestampMs());
    this.key = result.key();
    this.undone = task.step;
    this.staysInLane = undone.equals(task.chosen);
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
    if (held.staysInLane) {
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

  /** Equal for each try of a step, and for no other step of the task. */
  static Object identityOf(Step step) {
    return List.of(step.stage(), step.identity());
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
    // Stamps tell the timestamp of the input, so they never reach a result with a later timestamp.
    if (staysInLane && place.orderMs() <= source.reachedMs && stream.willReach(place)) {
      stopAtMs = task.now().nowMs() + MAX_STANDSTILL_MS;
    } else if (task.now().nowMs() >= stopAtMs) {
      throw new StoreException(
          "Task %s stops: %s, and start again".formatted(task.id, causeAndRemedy), null);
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
    stream.letPass(identityOf(undone));
  }

  @Override
  public StoredRecord origin() {
    return undone.origin();
  }
}
