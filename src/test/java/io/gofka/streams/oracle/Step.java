package io.gofka.streams.oracle;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One operator of a program.
 *
 * @param application from 0 on; a link belongs to its reader, which comes after its writers
 * @param inputs the ids of earlier steps
 * @param type only matters for joins
 * @param sizeMs the size of a window, the reach of a join, the delay of a timer, or a link's grace
 */
record Step(int id, int application, Kind kind, List<Integer> inputs, JoinType type, long sizeMs) {
  enum Shape {
    STREAM,
    TABLE,
    GLOBAL
  }

  enum JoinType {
    INNER,
    LEFT,
    OUTER;

    /** Arguments and result are {@code null} where there is no value. */
    String join(String left, String right) {
      boolean hasResult =
          switch (this) {
            case INNER -> left != null && right != null;
            case LEFT -> left != null;
            case OUTER -> left != null || right != null;
          };
      return hasResult ? Functions.pair(left, right) : null;
    }
  }

  enum Kind {
    STREAM(Shape.STREAM),
    TABLE(Shape.TABLE),
    LOOKUP_TABLE(Shape.TABLE),
    EXPIRING_TABLE(Shape.TABLE),
    /** A topic as a stream with tombstones, joined with the same topic as a table. */
    STREAM_AND_TABLE(Shape.STREAM),
    /** A stream that adds partition and offset of each record behind a repartition topic. */
    STREAM_WITH_ORIGINS(Shape.STREAM),
    GLOBAL_TABLE(Shape.GLOBAL),
    /** A topic that each input, a step of an earlier application, is written to. */
    LINK(Shape.STREAM, Shape.STREAM),
    FILTER(Shape.STREAM, Shape.STREAM),
    MAP(Shape.STREAM, Shape.STREAM),
    FLAT_MAP(Shape.STREAM, Shape.STREAM),
    MAP_ASYNC(Shape.STREAM, Shape.STREAM),
    MERGE(Shape.STREAM, Shape.STREAM, Shape.STREAM),
    KEY_BY(Shape.STREAM, Shape.STREAM),
    /** A function behind the {@code keyBy} throws for some values, and the policy skips them. */
    FAILING_KEY_BY(Shape.STREAM, Shape.STREAM),
    REPARTITION(Shape.STREAM, Shape.STREAM),
    SORTED(Shape.STREAM, Shape.STREAM),
    TIMERS(Shape.STREAM, Shape.STREAM),
    /** Each record moves the only timer of its key. The timer emits the key's last value. */
    SILENCE(Shape.STREAM, Shape.STREAM),
    /** Passes its records on. The timers' results go to {@link Output#UPDATES}. */
    WALL_CLOCK_TIMERS(Shape.STREAM, Shape.STREAM),
    TUMBLING(Shape.STREAM, Shape.STREAM),
    HOPPING(Shape.STREAM, Shape.STREAM),
    DAILY(Shape.STREAM, Shape.STREAM),
    SLIDING(Shape.STREAM, Shape.STREAM),
    SESSION(Shape.STREAM, Shape.STREAM),
    JOIN_STREAMS(Shape.STREAM, Shape.STREAM, Shape.STREAM),
    JOIN_TABLE(Shape.STREAM, Shape.STREAM, Shape.TABLE),
    JOIN_IN_PROCESS(Shape.STREAM, Shape.STREAM, Shape.TABLE),
    JOIN_GLOBAL(Shape.STREAM, Shape.STREAM, Shape.GLOBAL),
    JOIN_GLOBAL_IN_PROCESS(Shape.STREAM, Shape.STREAM, Shape.GLOBAL),
    CHANGES(Shape.STREAM, Shape.TABLE),
    SUM(Shape.TABLE, Shape.STREAM),
    EXPIRING_SUM(Shape.TABLE, Shape.STREAM),
    LAST(Shape.TABLE, Shape.STREAM),
    PROCESS_STATE(Shape.TABLE, Shape.STREAM),
    VIEW(Shape.TABLE, Shape.TABLE),
    REPARTITION_TABLE(Shape.TABLE, Shape.TABLE),
    AGGREGATE_BY(Shape.TABLE, Shape.TABLE),
    /** The aggregate throws for some values, and the policy skips them. */
    FAILING_AGGREGATE_BY(Shape.TABLE, Shape.TABLE),
    JOIN_TABLES(Shape.TABLE, Shape.TABLE, Shape.TABLE),
    JOIN_FOREIGN_KEY(Shape.TABLE, Shape.TABLE, Shape.TABLE);

    final Shape output;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    final List<Shape> inputs;

    Kind(Shape output, Shape... inputs) {
      this.output = output;
      this.inputs = List.of(inputs);
    }
  }

  /** What a step writes for the oracle. */
  enum Output {
    /** The records of a stream, or the changes of a table. */
    RECORDS,
    /** What {@code Table.to} or {@code toWithTombstones} writes. */
    ROWS,
    UPDATES,
    LATE
  }

  /** The name of its state, or of the topic that it reads. */
  String name() {
    return "s" + id;
  }

  String topic(Output output) {
    return name() + "-" + output;
  }

  boolean readsTopic() {
    return inputs.isEmpty() || kind == Kind.LINK;
  }

  boolean waitsForTime() {
    return switch (kind) {
      case SORTED, TIMERS, SILENCE, TUMBLING, HOPPING, DAILY, SLIDING, SESSION -> true;
      case JOIN_STREAMS -> type != JoinType.INNER;
      default -> expires();
    };
  }

  boolean expires() {
    return kind == Kind.EXPIRING_TABLE || kind == Kind.EXPIRING_SUM;
  }

  /** The hop of a hopping window, and how far a join of streams looks back. */
  long shortSizeMs() {
    return sizeMs * 2 / 5;
  }

  Step withInputs(List<Integer> changed) {
    return new Step(id, application, kind, changed, type, sizeMs);
  }

  Step withSizeMs(long changed) {
    return new Step(id, application, kind, inputs, type, changed);
  }

  @Override
  public String toString() {
    return (application == 0 ? "" : "app" + application + ": ")
        + name()
        + " = "
        + (kind.name().startsWith("JOIN") ? type + " " : "")
        + kind
        + inputs.stream().map(input -> "s" + input).collect(Collectors.joining(", ", "(", ")"))
        + (waitsForTime() || kind == Kind.JOIN_STREAMS || kind == Kind.LINK
            ? " " + sizeMs + " ms"
            : "");
  }
}
