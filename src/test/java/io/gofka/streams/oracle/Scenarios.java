package io.gofka.streams.oracle;

import static io.gofka.streams.simulation.Deployment.START_MS;

import io.gofka.streams.differential.Event;
import io.gofka.streams.oracle.Scenario.Write;
import io.gofka.streams.oracle.Step.JoinType;
import io.gofka.streams.oracle.Step.Kind;
import io.gofka.streams.oracle.Step.Shape;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Draws a scenario from a seed. */
final class Scenarios {
  private enum Arrival {
    /** Yesterday's records are there at the start. */
    HISTORY,
    /** Yesterday's records are written quickly after the start, with one pause. */
    LOADED,
    /** Each record is written at its timestamp. The first records may precede the start. */
    LIVE,
    /** The same, but the producer of one partition is away for a while. */
    INTERRUPTED
  }

  /** A change of this list changes the scenarios of the seeds that tests name. */
  private static final List<Kind> OPERATORS =
      Stream.of(Kind.values())
          .filter(kind -> !kind.inputs.isEmpty() && kind != Kind.LINK && kind != Kind.SILENCE)
          .toList();

  private static final List<Kind> BEFORE_JOINS =
      Stream.concat(
              OPERATORS.stream().filter(kind -> kind.output == Shape.TABLE),
              Stream.of(
                  Kind.FILTER,
                  Kind.MAP_ASYNC,
                  Kind.MERGE,
                  Kind.CHANGES,
                  Kind.JOIN_STREAMS,
                  Kind.JOIN_TABLE))
          .toList();

  private static final List<Kind> ON_SHARED_INPUTS =
      List.of(
          Kind.KEY_BY,
          Kind.KEY_BY,
          Kind.MERGE,
          Kind.MAP_ASYNC,
          Kind.SUM,
          Kind.LAST,
          Kind.CHANGES,
          Kind.AGGREGATE_BY,
          Kind.JOIN_TABLE,
          Kind.JOIN_TABLES,
          Kind.JOIN_FOREIGN_KEY);

  private final SplittableRandom random;
  private final List<Step> steps = new ArrayList<>();
  private final Set<String> misfits = new TreeSet<>();
  private int application;

  private Scenarios(long seed) {
    random = new SplittableRandom(seed);
  }

  static Scenario of(long seed) {
    Scenarios drawn = new Scenarios(seed);
    drawn.addAnyProgram();
    return drawn.withInput(seed, List.of(Arrival.values()));
  }

  /** A program that ends in a join with a table, with input for which most results are exact. */
  static Scenario ofJoins(long seed) {
    Scenarios drawn = new Scenarios(~seed);
    drawn.addJoinProgram();
    return drawn.withInput(seed, List.of(Arrival.HISTORY, Arrival.LIVE));
  }

  /** A stream joins a table that is computed from the stream behind an internal topic. */
  static Scenario ofOwnResults(long seed) {
    Scenarios drawn = new Scenarios(Long.reverse(seed));
    drawn.addJoinWithOwnResults();
    return drawn.withInput(seed, List.of(Arrival.HISTORY, Arrival.LIVE));
  }

  /** A stream forks, and its branches meet again in a join behind any number of calls. */
  static Scenario ofForks(long seed) {
    Scenarios drawn = new Scenarios(~Long.reverse(seed));
    drawn.addForkWithCalls();
    return drawn.withInput(seed, List.of(Arrival.HISTORY, Arrival.LIVE));
  }

  /** Operators draw their inputs from all earlier steps, so that most results meet their origin. */
  static Scenario ofSharedInputs(long seed, Kind... moreSources) {
    Scenarios drawn = new Scenarios(Long.rotateLeft(~seed, 32));
    drawn.add(Kind.STREAM, List.of());
    drawn.add(Kind.TABLE, List.of());
    Stream.of(moreSources).forEach(source -> drawn.add(source, List.of()));
    for (int left = drawn.random.nextInt(2, 8); left > 0; left--) {
      drawn.addOnEarlierSteps(drawn.pick(ON_SHARED_INPUTS));
    }
    drawn.addOnEarlierSteps(Kind.JOIN_TABLE);
    return drawn.withInput(seed, List.of(Arrival.HISTORY, Arrival.LIVE));
  }

  /** Records move timers, whose output joins a table that is computed from the same stream. */
  static Scenario ofMovedTimers(long seed) {
    Scenarios drawn = new Scenarios(Long.rotateLeft(~seed, 16));
    drawn.addJoinBehindMovedTimers();
    return drawn.withInput(seed, List.of(Arrival.HISTORY, Arrival.LIVE));
  }

  /** Results that time causes join a table of another topic. */
  static Scenario ofTimedResults(long seed) {
    Scenarios drawn = new Scenarios(Long.rotateLeft(~seed, 48));
    drawn.addJoinOfTimedResults();
    return drawn.withInput(seed, List.of(Arrival.HISTORY, Arrival.LIVE));
  }

  /** Two or three applications, the last of which depends on time; see {@link Chains}. */
  static Scenario ofLinkedApplications(long seed) {
    Scenarios drawn = new Scenarios(Long.rotateLeft(~seed, 24));
    drawn.addLinkedApplications();
    return drawn.withInput(
        seed,
        List.of(
            Arrival.HISTORY, Arrival.LIVE, Arrival.LIVE, drawn.pick(List.of(Arrival.values()))));
  }

  private void addLinkedApplications() {
    List<Integer> written = new ArrayList<>(List.of(addWriter(add(Kind.STREAM, List.of()))));
    if (oneIn(4)) {
      application += oneIn(4) ? 0 : 1;
      written.add(addWriter(add(Kind.STREAM, List.of())));
    } else if (oneIn(2)) {
      application++;
      written.set(0, addWriter(add(Kind.LINK, List.copyOf(written))));
    }
    application++;
    if (written.size() == 2 && oneIn(3)) {
      add(Kind.JOIN_STREAMS, written.stream().map(each -> add(Kind.LINK, List.of(each))).toList());
    } else {
      addTimed(addSometimes(Kind.KEY_BY, add(Kind.LINK, written)));
    }
    addOperators(oneIn(4) ? 1 : 0);
  }

  private int addWriter(int input) {
    if (oneIn(4)) {
      addOperators(random.nextInt(1, 4));
      return input(Shape.STREAM, 20);
    }
    int moved = addSometimes(Kind.KEY_BY, input);
    return oneIn(2) ? moved : addTimed(moved);
  }

  private int addTimed(int input) {
    if (oneIn(4)) {
      int other = oneIn(3) ? add(Kind.FILTER, List.of(input)) : addSource(Shape.STREAM);
      return add(Kind.JOIN_STREAMS, oneIn(2) ? List.of(input, other) : List.of(other, input));
    }
    List<Kind> others =
        List.of(Kind.HOPPING, Kind.DAILY, Kind.SLIDING, Kind.SESSION, Kind.SORTED, Kind.TIMERS);
    return add(oneIn(2) ? Kind.TUMBLING : pick(others), List.of(input));
  }

  private void addJoinOfTimedResults() {
    int stream = addSometimes(Kind.KEY_BY, add(Kind.STREAM, List.of()));
    Kind timed = pick(List.of(Kind.TUMBLING, Kind.HOPPING, Kind.SESSION, Kind.SORTED, Kind.TIMERS));
    int results = add(timed, List.of(stream));
    int table =
        oneIn(3)
            ? addAggregate(addSometimes(Kind.KEY_BY, add(Kind.STREAM, List.of())))
            : addSometimes(Kind.REPARTITION_TABLE, add(Kind.TABLE, List.of()));
    add(
        oneIn(5) ? Kind.JOIN_IN_PROCESS : Kind.JOIN_TABLE,
        List.of(addChain(results, Kind.FILTER), table));
  }

  private void addJoinBehindMovedTimers() {
    int source = add(Kind.STREAM, List.of());
    int fork = oneIn(4) ? add(Kind.SORTED, List.of(addSometimes(Kind.KEY_BY, source))) : source;
    int alarms;
    int table;
    if (oneIn(3)) {
      alarms = add(Kind.SILENCE, List.of(addChain(fork, Kind.FILTER)));
      table = addAggregate(oneIn(4) ? add(Kind.KEY_BY, List.of(alarms)) : alarms);
    } else {
      table = addAggregate(add(Kind.KEY_BY, List.of(fork)));
      // With this join, the records wait in state before the timers, and not only behind them.
      int stream = oneIn(4) ? fork : add(Kind.JOIN_TABLE, List.of(fork, table));
      alarms = add(Kind.SILENCE, List.of(addSometimes(Kind.MAP_ASYNC, stream)));
    }
    add(
        oneIn(5) ? Kind.JOIN_IN_PROCESS : Kind.JOIN_TABLE,
        List.of(addChain(alarms, Kind.FILTER), table));
  }

  private int addAggregate(int rows) {
    return add(pick(List.of(Kind.LAST, Kind.SUM)), List.of(addSometimes(Kind.MAP_ASYNC, rows)));
  }

  /** Adds the operator in half of the cases. Returns the new step, or else the input. */
  private int addSometimes(Kind kind, int input) {
    return oneIn(2) ? add(kind, List.of(input)) : input;
  }

  private void addOnEarlierSteps(Kind kind) {
    List<Integer> inputs = new ArrayList<>();
    for (Shape shape : kind.inputs) {
      List<Step> usable = steps.stream().filter(step -> step.kind().output == shape).toList();
      inputs.add(
          oneIn(10)
              ? add(usable.get(0).kind(), List.of())
              : (oneIn(3) ? usable.get(usable.size() - 1) : pick(usable)).id());
    }
    add(kind, inputs);
  }

  private void addForkWithCalls() {
    int fork = addChain(addSource(Shape.STREAM), Kind.SORTED, Kind.TIMERS, Kind.TUMBLING);
    int stream = addChain(fork, Kind.FILTER);
    int rows = addChain(fork, Kind.FILTER, Kind.KEY_BY);
    if (oneIn(3)) {
      rows = addChain(add(Kind.MERGE, List.of(rows, addChain(fork, Kind.FILTER))), Kind.KEY_BY);
      stream = oneIn(2) ? addSource(Shape.STREAM) : stream;
    }
    int table = add(pick(List.of(Kind.LAST, Kind.SUM, Kind.EXPIRING_SUM)), List.of(rows));
    add(oneIn(5) ? Kind.JOIN_IN_PROCESS : Kind.JOIN_TABLE, List.of(stream, table));
  }

  /** Adds up to two operators, most of them {@code mapAsync}. Returns the last step. */
  private int addChain(int input, Kind... others) {
    int last = input;
    for (int left = random.nextInt(3); left > 0; left--) {
      last = add(oneIn(3) ? pick(List.of(others)) : Kind.MAP_ASYNC, List.of(last));
    }
    return last;
  }

  private void addJoinWithOwnResults() {
    List<Kind> between =
        List.of(
            Kind.FILTER, Kind.MAP_ASYNC, Kind.KEY_BY, Kind.MERGE, Kind.JOIN_TABLE, Kind.CHANGES);
    int stream = oneIn(2) ? addSource(Shape.STREAM) : addOperator(pick(between));
    int branch = oneIn(2) ? stream : addOperator(pick(between));
    int table =
        oneIn(4)
            ? add(Kind.AGGREGATE_BY, List.of(add(Kind.SUM, List.of(stream))))
            : add(
                oneIn(5) ? Kind.EXPIRING_SUM : Kind.SUM,
                List.of(add(Kind.KEY_BY, List.of(stream))));
    add(oneIn(5) ? Kind.JOIN_IN_PROCESS : Kind.JOIN_TABLE, List.of(branch, table));
    addOperators(random.nextInt(3));
  }

  private void addJoinProgram() {
    for (int left = random.nextInt(1, 6); left > 0; left--) {
      addOperator(oneIn(4) ? Kind.KEY_BY : pick(BEFORE_JOINS));
    }
    addOperator(oneIn(5) ? Kind.JOIN_IN_PROCESS : Kind.JOIN_TABLE);
    if (oneIn(6)) {
      addOperator(Kind.TUMBLING);
    }
  }

  private void addAnyProgram() {
    addOperators(random.nextInt(1, 7));
    if (oneIn(4)) {
      int written = oneIn(2) ? addOperator(Kind.TUMBLING) : input(Shape.STREAM, 2);
      application = 1;
      add(Kind.LINK, List.of(written));
      if (oneIn(2)) {
        addOperator(Kind.TUMBLING);
      }
      addOperators(random.nextInt(1, 3));
    }
  }

  private Scenario withInput(long seed, List<Arrival> arrivals) {
    Arrival arrival = oneIn(4) ? Arrival.HISTORY : pick(arrivals);
    long ageMs =
        switch (arrival) {
          case HISTORY, LOADED -> Duration.ofDays(1).toMillis();
          case LIVE, INTERRUPTED -> pick(List.of(0L, 30_000L));
        };
    var timing =
        new Scenario.Timing(
            START_MS - ageMs,
            pick(List.of(0L, 5_000L)),
            oneIn(4) ? Optional.of(Duration.ofSeconds(10)) : Optional.empty());
    var cluster =
        new Scenario.Cluster(seed, random.nextInt(1, 5), misfits, random.nextInt(1, 4), oneIn(2));
    return new Scenario(steps, writes(arrival, timing, cluster), timing, cluster);
  }

  private void addOperators(int count) {
    for (int i = 0; i < count; i++) {
      addOperator(
          oneIn(8)
              ? Kind.KEY_BY
              : oneIn(i == count - 1 ? 3 : 8) ? Kind.JOIN_TABLE : pick(OPERATORS));
    }
  }

  private int addOperator(Kind kind) {
    List<Integer> inputs = new ArrayList<>();
    for (Shape shape : kind.inputs) {
      int input = input(shape, kind.inputs.size() == 1 ? 8 : 5);
      inputs.add(inputs.contains(input) && !oneIn(4) ? addSource(shape) : input);
    }
    if (kind == Kind.JOIN_TABLE || kind == Kind.JOIN_IN_PROCESS) {
      while (isComputedFromExpiringTable(steps.get(inputs.get(1)))) {
        inputs.set(1, addSource(Shape.TABLE));
      }
    }
    return add(kind, inputs);
  }

  /** A program in which a stream reads such a table is refused. */
  private boolean isComputedFromExpiringTable(Step table) {
    return table.inputs().stream()
        .map(steps::get)
        .filter(input -> input.kind().output == Shape.TABLE)
        .anyMatch(
            input ->
                table.kind() == Kind.VIEW ? isComputedFromExpiringTable(input) : losesRows(input));
  }

  private boolean losesRows(Step table) {
    return table.expires()
        || table.inputs().stream()
            .map(steps::get)
            .anyMatch(input -> input.kind().output == Shape.TABLE && losesRows(input));
  }

  /** Prefers the latest step of this shape, so that programs get deep. */
  private int input(Shape shape, int newSourceOneIn) {
    List<Step> usable =
        steps.stream()
            .filter(
                step ->
                    step.application() == application
                        && step.kind().output == shape
                        && !misfits.contains(step.name()))
            .toList();
    if (usable.isEmpty() || oneIn(newSourceOneIn)) {
      return addSource(shape);
    }
    return (oneIn(3) ? pick(usable) : usable.get(usable.size() - 1)).id();
  }

  private int addSource(Shape shape) {
    Kind kind =
        switch (shape) {
          case STREAM ->
              oneIn(8) ? Kind.STREAM_AND_TABLE : oneIn(10) ? Kind.STREAM_WITH_ORIGINS : Kind.STREAM;
          case TABLE -> oneIn(5) ? Kind.LOOKUP_TABLE : oneIn(8) ? Kind.EXPIRING_TABLE : Kind.TABLE;
          case GLOBAL -> Kind.GLOBAL_TABLE;
        };
    int source = add(kind, List.of());
    if (shape == Shape.GLOBAL || !oneIn(6)) {
      return source;
    }
    misfits.add(steps.get(source).name());
    return add(shape == Shape.STREAM ? Kind.REPARTITION : Kind.REPARTITION_TABLE, List.of(source));
  }

  private int add(Kind kind, List<Integer> inputs) {
    JoinType type =
        pick(
            kind == Kind.JOIN_STREAMS || kind == Kind.JOIN_TABLES
                ? List.of(JoinType.values())
                : List.of(JoinType.INNER, JoinType.LEFT));
    long sizeMs =
        pick(
            switch (kind) {
              case LINK -> List.of(5_000L, 5_000L, 300_000L);
              // Short timers are often due right before the next record of their key.
              case SILENCE -> List.of(1L, 500L, 2_500L);
              default -> List.of(2_500L, 10_000L, 20_000L);
            });
    steps.add(new Step(steps.size(), application, kind, inputs, type, sizeMs));
    return steps.size() - 1;
  }

  private List<Write> writes(Arrival arrival, Scenario.Timing timing, Scenario.Cluster cluster) {
    List<Step> sources = steps.stream().filter(step -> step.inputs().isEmpty()).toList();
    List<String> keys = Event.KEYS.subList(0, pick(List.of(1, 2, 4, 4)));
    long disorderMs = oneIn(8) ? 30_000 : oneIn(4) ? timing.graceMs() : 0;
    int count = random.nextInt(10, 25) + 8 * sources.size();
    long loadAtMs = START_MS + (oneIn(5) ? 170_000 : 5_000);
    int pauseAt = random.nextInt(count);
    long pauseMs = pick(List.of(40_000L, 119_000L, 119_000L, 200_000L));
    int silenceAt = oneIn(6) ? random.nextInt(count) : count;
    List<Write> writes = new ArrayList<>();
    long timeMs = timing.originMs();
    for (int i = 0; i < count; i++) {
      // Round timestamps meet each other and the bounds of windows.
      timeMs += i == silenceAt ? 200_000 : 500L * random.nextInt(oneIn(10) ? 30 : 6);
      Step source = pick(sources);
      String value =
          oneIn(source.kind() == Kind.STREAM ? 20 : 6)
              ? null
              : source.kind() == Kind.STREAM ? "v" + i : "r" + random.nextInt(12);
      var event =
          new Event(
              source.name(),
              pick(keys),
              value,
              timeMs - 500 * random.nextLong(disorderMs / 500 + 1));
      long atMs =
          arrival == Arrival.LOADED
              ? loadAtMs + 10L * i + (i >= pauseAt ? pauseMs : 0)
              : Math.max(START_MS, timeMs);
      boolean isReadFirst =
          source.kind() == Kind.LOOKUP_TABLE || source.kind() == Kind.GLOBAL_TABLE;
      writes.add(new Write(event, isReadFirst ? START_MS : atMs));
    }
    if (arrival == Arrival.INTERRUPTED) {
      interrupt(writes, writes.get(pauseAt), pauseMs, cluster);
    }
    writes.sort(Comparator.comparingLong(Write::atMs));
    return writes;
  }

  private static void interrupt(
      List<Write> writes, Write last, long awayMs, Scenario.Cluster cluster) {
    writes.replaceAll(
        write ->
            write.atMs() > last.atMs()
                    && write.event().topic().equals(last.event().topic())
                    && cluster.partitionOf(write.event()) == cluster.partitionOf(last.event())
                ? new Write(write.event(), Math.max(write.atMs(), last.atMs() + awayMs))
                : write);
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
