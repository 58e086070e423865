package io.gofka.streams.operator;

import io.gofka.client.Header;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.Origin;
import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.state.TimedState;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** What a task offers one of its operators. All that it changes is undone if the step fails. */
public interface OperatorContext {
  /** Passes a record to those who use the first output. */
  default void emit(Element<?, ?> record) {
    emit(0, record);
  }

  void emit(int output, Element<?, ?> record);

  /** The same with another value, unless that is {@code null}. */
  default void emitIfAny(Element<?, ?> cause, Object value) {
    if (value != null) {
      emit(cause.with(value));
    }
  }

  boolean isUsed(int output);

  /** The time that this operator has reached, or {@link Times#NONE}. */
  long timeMs();

  /**
   * No record before this time comes any more, not even out of order, because the input has been
   * declared complete. At most {@link #timeMs}; may be {@link Times#NONE}.
   */
  long completeMs();

  /** This task's partition of a state, by the name of its changelog. */
  BatchedState state(String changelog);

  /** The operator's own state, if it has the format {@link StateFormat#TIMED}. */
  TimedState timedState();

  /** The rows of a global table, by the name of its topic. */
  StoredState globalTable(String topic);

  /** Writes to a topic of the user. */
  void write(EncodedRecord record);

  /** The same, but of the records with one key, a batch keeps only the last. */
  void writeLast(EncodedRecord record);

  /** Writes to a repartition topic, in the partition of the key. */
  <K> void repartition(
      TypedTopic<K, ?> topic, Datum<K> key, Envelope.Data value, List<Header> headers);

  void countLate(Element<?, ?> record);

  void countSkipped();

  /** For what an operator keeps outside its state: runs if the current step is undone. */
  void onUndo(Runnable action);

  /** Whether the policy for failures skips records, or sends them to the dead letters. */
  boolean givesUp();

  /**
   * Names the part of the current step that no policy may give up. If the step is undone and given
   * up, this part runs. Streams and outputs miss its changes only if they fail.
   *
   * @param alternatives for that part, the best first. If all fail, the task stops.
   */
  void ifGivenUp(Runnable... alternatives);

  /** The input record that has caused the current step; {@code null} when there is none. */
  Origin origin();

  /**
   * The origin to store with a record in an internal topic. {@code null} if the application has no
   * use for origins, or the record would become too large.
   */
  Origin originToStore(String topic, IntSupplier recordBytes);

  /** The timestamp of the wall clock. */
  long wallClockMs();

  /** Hands a record to {@code mapAsync}; its result comes to this operator's output. */
  <K, V> void call(Element<K, V> record, Function<? super V, ? extends Uni<?>> function);

  /**
   * The first change of a row that the table has, and this operator isn't to see yet; or {@code
   * null}.
   */
  <K, V> Element<K, Update<V>> firstUnseen(TableView<K, ?, V> table, Datum<K> key);
}
