package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.OperatorContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** One operator of the graph. It comes after all of its inputs, also across repartition topics. */
public final class Node {
  /**
   * @param output which of that node's outputs
   * @param isLookup no records and no time come this way; the node only reads that table
   */
  public record Input(Node node, int output, boolean isLookup) {}

  /** What can be known of a node's results for a record that another task processes. */
  public enum Results {
    /** The record itself. */
    UNCHANGED,
    /** They follow from the record alone, and computing them changes nothing. */
    COMPUTABLE,
    UNKNOWN
  }

  private final int id;
  private final String label;
  private final List<Input> inputs;
  private final Function<OperatorContext, Operator<?, ?>> operator;

  /** The outputs that are tables, by their numbers. */
  final Map<Integer, DescribedTable<?, ?>> tables = new HashMap<>();

  /** The inputs that are streams, by their ports. */
  final Map<Integer, DescribedStream<?, ?>> streams = new HashMap<>();

  // Set by the call that adds the node.
  Source<?, ?> source;
  StateSpec state;
  Codec<?> keyCodec; // Of timed state; a table has its key codec in its view.
  String writesTo;
  boolean writesAnyTopic;
  boolean readsOrigin;
  boolean expiresRows;
  boolean takesUpdates;
  int concurrency;
  boolean endsTable;
  Results results = Results.UNKNOWN;

  final List<Feed<?, ?>> feeds = new ArrayList<>();
  boolean isTimed;
  long graceMs;

  /** See {@link #onTimeUntilMs}; {@code null} where no record is late. */
  LongUnaryOperator onTimeUntil;

  /** A timed node that sets none counts as having timers. */
  Deadlines deadlines = Deadlines.NONE;

  Node(
      int id,
      String label,
      List<Input> inputs,
      Function<OperatorContext, Operator<?, ?>> operator) {
    this.id = id;
    this.label = label;
    this.inputs = List.copyOf(inputs);
    this.operator = operator;
  }

  /** Its place in the order of description. */
  public int id() {
    return id;
  }

  /** Such as {@code aggregate hourly, tumbling 1h}. */
  public String label() {
    return label;
  }

  public List<Input> inputs() {
    return inputs;
  }

  public Operator<?, ?> newOperator(OperatorContext context) {
    return operator.apply(context);
  }

  public Optional<Source<?, ?>> source() {
    return Optional.ofNullable(source);
  }

  public Optional<StateSpec> state() {
    return Optional.ofNullable(state);
  }

  /** Whether its state has the records that wait for a join. */
  public boolean keepsWaitingRecords() {
    return source != null && state != null;
  }

  /** A repartition topic, or one of the user. Empty for {@code send}, which writes to any. */
  public Optional<String> writesTo() {
    return Optional.ofNullable(writesTo);
  }

  /** Whether it makes a stream or an output of the changes of a table. */
  public boolean endsTable() {
    return endsTable;
  }

  /** Whether it is a {@code send}. */
  public boolean writesAnyTopic() {
    return writesAnyTopic;
  }

  /** Whether it keeps a table with a time to live. */
  public boolean expiresRows() {
    return expiresRows;
  }

  /** Whether it is a window, a join of streams or {@code sorted}. */
  public boolean countsLate() {
    return onTimeUntil != null;
  }

  /** If it {@link #countsLate}: up to this time, a record is treated as if it came in order. */
  public long onTimeUntilMs(long timestampMs) {
    return onTimeUntil.applyAsLong(timestampMs);
  }

  public Results results() {
    return results;
  }

  /** Whether the stream of this reader has optional values. */
  public boolean keepsTombstones() {
    return takesUpdates;
  }

  public boolean readsOrigin() {
    return readsOrigin;
  }

  /** Whether this reader of a topic gets each record as an update, and so gets tombstones. */
  public boolean takesUpdates() {
    return takesUpdates || source.kind() != Source.Kind.STREAM;
  }

  /** Of {@code mapAsync}; 0 for all others. */
  public int concurrency() {
    return concurrency;
  }

  /** Whether its inputs must bring each key to one task. */
  boolean needsKeysTogether() {
    return state != null || inputs.stream().anyMatch(Input::isLookup);
  }

  /** Its own state, and the tables that it joins. */
  public List<KeyedState<?>> keyedStates() {
    if (!needsKeysTogether()) {
      return List.of();
    }
    List<KeyedState<?>> states = new ArrayList<>();
    if (keyCodec != null) {
      states.add(new KeyedState<>(state.changelog(), state.format(), keyCodec));
    }
    Stream.concat(
            tables.values().stream(),
            inputs.stream().map(input -> input.node().tables.get(input.output())))
        .filter(Objects::nonNull)
        .map(DescribedTable::view)
        .forEach(
            view -> states.add(new KeyedState<>(view.changelog(), view.format(), view.keyCodec())));
    return states;
  }

  Input output(int output) {
    return new Input(this, output, false);
  }

  @Override
  public String toString() {
    return label;
  }
}
