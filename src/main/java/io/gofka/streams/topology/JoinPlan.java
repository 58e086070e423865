package io.gofka.streams.topology;

import io.gofka.streams.operator.PlainValues;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which inputs wait for each other, so that a stream sees the rows of its own time.
 *
 * <p>The two sides of a join wait for each other. The inputs of a computed table are taken in the
 * order of their timestamps, and so are the inputs of the senders of a repartition topic that is
 * waited for.
 *
 * <p>No input waits for its own results, which would cost a commit for each record, or deadlock. A
 * table that would have to wait for them runs ahead, and its reader gets the changes {@link
 * Delayed}. A stream runs ahead in the same way, and only its branch to the join is delayed.
 */
public final class JoinPlan {
  /** A sequence of records in a task that can wait while other sequences go on. */
  public sealed interface Lane {}

  /** The records of an input. */
  public record Read(Node reader) implements Lane {}

  /** The records of a stream or the changes of a table, on their way to one input of a node. */
  public record Delayed(Node node, int port) implements Lane {
    public Node.Input input() {
      return node.inputs().get(port);
    }

    /** Only for a stream. */
    public StreamCodecs<?, ?> codecs() {
      return node.streams.get(port).storingCodecs();
    }

    /** Only for a stream. It stores the values while the program gives no codec. */
    public <V> PlainValues<V> plainValues() {
      return new PlainValues<>(node.streams.get(port).app.classLoaders);
    }

    /** Whether it is a stream whose values have no codec. */
    public boolean isPlain() {
      return isStream() && codecs().isPlain();
    }

    private boolean isStream() {
      return node.streams.containsKey(port);
    }

    private boolean isStreamWithCodec() {
      return isStream() && !codecs().isPlain();
    }

    /** {@code null} for a stream. */
    public DescribedTable<?, ?> table() {
      return input().node().tables.get(input().output());
    }
  }

  /**
   * A record must not overtake the open calls of a {@code mapAsync}.
   *
   * @param ofAnyKey false where only calls with the record's key count
   */
  public record Calls(Node node, boolean ofAnyKey) {}

  /** A record sees rows with its own timestamp, except those that it may have caused. */
  public enum Rank {
    TABLE,
    TABLE_AND_STREAM,
    DELAYED_STREAM,
    RESULTS_OF_DELAYED_STREAM,
    OTHER,
    STREAM
  }

  /** Of two waits that can't both be had, the wait with the earlier reason is kept. */
  private enum Reason {
    STREAM_FOR_INPUT,
    STREAM_FOR_RESULTS,
    ORDER
  }

  private record Wait(Lane lane, Lane awaited, Node at, Reason reason) {}

  private final Topology topology;
  private final Set<Delayed> delayed = new LinkedHashSet<>();
  private final Set<Node> unordered = new LinkedHashSet<>();
  private final Map<Lane, Set<Lane>> waits = new LinkedHashMap<>();
  private final Map<Lane, Set<Calls>> calls = new HashMap<>();
  private final Map<Node, Set<Calls>> bypassedCalls = new HashMap<>();
  private final Set<Lane> awaited = new LinkedHashSet<>();
  private final Set<Lane> streams = new HashSet<>();
  private final Set<Lane> tables = new HashSet<>();
  private final Set<Wait> wanted = new LinkedHashSet<>();
  private final Map<Reason, Deque<Wait>> undecided = new EnumMap<>(Reason.class);

  /** The results of {@link #allNeededBy}, kept up to date while planning. */
  private final Map<Lane, Set<Lane>> needed = new HashMap<>();

  private final Map<Delayed, String> names;
  private final Map<Delayed, String> namesWithoutCodecs;

  JoinPlan(Topology topology) {
    this.topology = topology;
    for (Optional<Delayed> next = plan(); next.isPresent(); next = plan()) {
      delayed.add(next.get());
    }
    this.names = QueueNames.of(delayed, topology);
    this.namesWithoutCodecs = QueueNames.withoutCodecs(delayed, topology);
  }

  /** Returns an input that has to be delayed, after which the planning begins again. */
  private Optional<Delayed> plan() {
    List.of(waits, calls, bypassedCalls, undecided, needed).forEach(Map::clear);
    List.of(awaited, streams, tables, wanted, unordered).forEach(Set::clear);

    topology.nodes().forEach(this::wantJoins);
    for (Optional<Wait> next = takeUndecided(); next.isPresent(); next = takeUndecided()) {
      Wait wait = next.get();
      if (!dependsOnResults(wait.awaited(), wait.lane())) {
        grant(wait);
      } else {
        Optional<Delayed> way =
            bestToDelay(wait, Delayed::isStreamWithCodec)
                .or(() -> bestToDelay(wait, Delayed::isStream));
        if (way.isPresent()) {
          return way;
        }
        unordered.add(wait.at());
      }
    }
    return Optional.empty();
  }

  private Optional<Wait> takeUndecided() {
    return undecided.values().stream()
        .filter(queue -> !queue.isEmpty())
        .findFirst()
        .map(Deque::remove);
  }

  private void grant(Wait wait) {
    Set<Lane> added = allNeededBy(wait.awaited());
    needed.values().stream()
        .filter(lanes -> lanes.contains(wait.lane()) && !lanes.contains(wait.awaited()))
        .forEach(lanes -> lanes.addAll(added));
    waits.computeIfAbsent(wait.lane(), any -> new LinkedHashSet<>()).add(wait.awaited());
    await(wait.awaited());
  }

  private Optional<Delayed> bestToDelay(Wait wait, Predicate<Delayed> canBeStored) {
    List<Delayed> ways =
        Stream.of(
                toDelay(wait, canBeStored).stream(),
                toDelayInCycle(wait, canBeStored),
                tableToDelay(wait.at().inputs().get(0).node(), wait, new HashSet<>()).stream())
            .flatMap(Function.identity())
            .toList();
    return ways.stream().filter(way -> !splitsAJoin(way)).findFirst().or(ways.stream()::findFirst);
  }

  /** A join whose stream and table come from one lane also orders equal timestamps, by offset. */
  private boolean splitsAJoin(Delayed way) {
    List<Node> joins = topology.nodes().stream().filter(this::isJoinOfOneLane).toList();
    delayed.add(way);
    boolean splits = !joins.stream().allMatch(this::isJoinOfOneLane);
    delayed.remove(way);
    return splits;
  }

  private boolean isJoinOfOneLane(Node node) {
    return IntStream.range(0, node.inputs().size())
        .filter(port -> node.inputs().get(port).isLookup())
        .mapToObj(port -> lanesInto(node, port, null))
        .anyMatch(rows -> rows.size() == 1 && rows.equals(lanesBefore(node)));
  }

  private Optional<Delayed> toDelay(Wait wait, Predicate<Delayed> canBeStored) {
    Optional<Delayed> table =
        wait.reason() == Reason.ORDER
            ? tableToDelay(wait.at(), wait, new HashSet<>())
            : Optional.empty();
    return table.or(() -> streamToDelay(wait, canBeStored));
  }

  /** The awaited results may come from another lane, which waits for the waiting lane. */
  private Stream<Delayed> toDelayInCycle(Wait impossible, Predicate<Delayed> canBeStored) {
    return wanted.stream()
        .filter(wait -> !wait.lane().equals(wait.awaited()))
        .filter(wait -> awaitedBy(wait.lane()).contains(wait.awaited()))
        .filter(wait -> dependsOnResults(impossible.awaited(), wait.lane()))
        .filter(wait -> allNeededBy(wait.awaited()).contains(impossible.lane()))
        .flatMap(
            wait ->
                toDelay(
                    new Wait(wait.lane(), impossible.awaited(), wait.at(), Reason.ORDER),
                    canBeStored)
                    .stream());
  }

  private void wantJoins(Node node) {
    for (int port = 0; port < node.inputs().size(); port++) {
      if (node.inputs().get(port).isLookup()) {
        Set<Lane> rows = lanesInto(node, port, null);
        tables.addAll(rows);
        wantOrder(rows, node);
        for (Lane stream : lanesBefore(node)) {
          streams.add(stream);
          for (Lane table : rows) {
            want(
                stream,
                table,
                node,
                isInternal(table) ? Reason.STREAM_FOR_RESULTS : Reason.STREAM_FOR_INPUT);
            want(table, stream, node, Reason.ORDER);
          }
        }
        wantCalls(node, false);
      }
    }
  }

  private void wantOrder(Set<Lane> lanes, Node at) {
    lanes.forEach(lane -> lanes.forEach(other -> want(lane, other, at, Reason.ORDER)));
  }

  private void want(Lane lane, Lane other, Node at, Reason reason) {
    var wait = new Wait(lane, other, at, reason);
    if (!isLookup(lane) && wanted.add(wait)) {
      undecided.computeIfAbsent(reason, any -> new ArrayDeque<>()).add(wait);
    }
  }

  private void await(Lane lane) {
    if (!awaited.add(lane)) {
      return;
    }
    if (lane instanceof Delayed way) {
      wantOrder(origins(lane), way.input().node());
      wantCalls(way.input().node(), true);
      origins(lane).forEach(this::await);
    } else if (isInternal(lane)) {
      wantOrder(origins(lane), writerOf(lane));
      wantCalls(writerOf(lane), true);
    }
  }

  private void wantCalls(Node at, boolean ofAnyKey) {
    Set<Node> before = new LinkedHashSet<>();
    at.inputs().forEach(input -> addWithAncestors(input.node(), before));
    before.removeIf(node -> node.concurrency() == 0);
    for (Node caller : before) {
      for (Node fork : nodesThatBypass(caller, at)) {
        bypassedCalls
            .computeIfAbsent(fork, any -> new LinkedHashSet<>())
            .add(new Calls(caller, ofAnyKey));
      }
      for (int port = 0; port < at.inputs().size(); port++) {
        for (Lane lane : lanesInto(at, port, caller)) {
          if (!isLookup(lane)) {
            calls
                .computeIfAbsent(lane, any -> new LinkedHashSet<>())
                .add(new Calls(caller, ofAnyKey));
          }
        }
      }
    }
  }

  /** The nodes whose records reach a node both through a {@code mapAsync} and past it. */
  private static Set<Node> nodesThatBypass(Node caller, Node at) {
    Set<Node> through = new HashSet<>();
    addWithAncestors(caller, through);
    Set<Node> past = new HashSet<>(Set.of(caller)); // The search ends at nodes that it has found.
    at.inputs().forEach(input -> addWithAncestors(input.node(), past));
    past.remove(caller);
    past.retainAll(through);
    return past;
  }

  private static void addWithAncestors(Node node, Set<Node> found) {
    if (found.add(node)) {
      node.inputs().stream()
          .filter(input -> !input.isLookup())
          .forEach(input -> addWithAncestors(input.node(), found));
    }
  }

  /** Whether a lane can go on only with results of another lane, or of a lane that waits for it. */
  private boolean dependsOnResults(Lane lane, Lane other) {
    return allNeededBy(lane).stream()
        .flatMap(each -> origins(each).stream())
        .anyMatch(origin -> allNeededBy(origin).contains(other));
  }

  /** A lane, and the lanes that it waits for or has results of, also by way of other lanes. */
  private Set<Lane> allNeededBy(Lane lane) {
    return needed.computeIfAbsent(lane, any -> reached(Stream.of(lane), this::needs));
  }

  private Stream<Lane> needs(Lane lane) {
    return Stream.concat(awaitedBy(lane).stream(), origins(lane).stream());
  }

  private static Set<Lane> reached(Stream<Lane> from, Function<Lane, Stream<Lane>> next) {
    Set<Lane> found = new LinkedHashSet<>();
    Deque<Lane> open = new ArrayDeque<>(from.toList());
    for (Lane lane = open.poll(); lane != null; lane = open.poll()) {
      if (found.add(lane)) {
        next.apply(lane).forEach(open::add);
      }
    }
    return found;
  }

  /** The last table before a node that has the waiting lane's records, and none of its results. */
  private Optional<Delayed> tableToDelay(Node node, Wait wait, Set<Node> visited) {
    if (!visited.add(node)) {
      return Optional.empty();
    }
    for (int port = 0; port < node.inputs().size(); port++) {
      var way = new Delayed(node, port);
      Set<Lane> lanes = lanesInto(node, port, null);
      if (delayed.contains(way)
          || !lanes.contains(wait.lane())
          || (way.input().isLookup() && node != wait.at())) {
        continue;
      }
      boolean fits =
          node.inputs().size() > 1
              && way.table() != null
              && keeperOf(node).isPresent()
              && lanes.stream().noneMatch(lane -> dependsOnResults(lane, wait.lane()));
      Optional<Delayed> found =
          fits ? Optional.of(way) : tableToDelay(way.input().node(), wait, visited);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  /**
   * The awaited lane may depend on the waiting lane, or on a stream that is merged with it. The
   * stream leads to the join itself, or else into its table.
   */
  private Optional<Delayed> streamToDelay(Wait wait, Predicate<Delayed> canBeStored) {
    Set<Node> feeding = new HashSet<>();
    for (Lane lane : withOrigins(wait.awaited())) {
      if (isInternal(lane)) {
        addWithAncestors(writerOf(lane), feeding);
      }
    }
    return Stream.concat(Stream.of(wait.lane()), lanesBefore(wait.at()).stream())
        .filter(lane -> !isLookup(lane) && dependsOnResults(wait.awaited(), lane))
        .flatMap(
            lane -> streamToDelay(wait.at(), lane, new HashSet<>(feeding), canBeStored).stream())
        .findFirst()
        .or(
            () ->
                wait.at().inputs().stream()
                    .filter(Node.Input::isLookup)
                    .flatMap(
                        table ->
                            streamToDelay(
                                table.node(), wait.lane(), new HashSet<>(feeding), canBeStored)
                                .stream())
                    .findFirst());
  }

  /**
   * The last stream before a node that can be stored, has a lane's records, and none of its
   * results.
   *
   * @param excluded the nodes that compute what is awaited, and so must not be delayed. The search
   *     adds the nodes that it visits.
   */
  private Optional<Delayed> streamToDelay(
      Node node, Lane lane, Set<Node> excluded, Predicate<Delayed> canBeStored) {
    if (!excluded.add(node)) {
      return Optional.empty();
    }
    for (int port = 0; port < node.inputs().size(); port++) {
      var way = new Delayed(node, port);
      Set<Lane> lanes = lanesInto(node, port, null);
      if (delayed.contains(way) || way.input().isLookup() || !lanes.contains(lane)) {
        continue;
      }
      boolean fits =
          canBeStored.test(way)
              && keeperOf(node).isPresent()
              && lanes.stream().noneMatch(each -> dependsOnResults(each, /* other= */ lane));
      Optional<Delayed> found =
          fits ? Optional.of(way) : streamToDelay(way.input().node(), lane, excluded, canBeStored);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Set<Lane> withOrigins(Lane lane) {
    return reached(Stream.of(lane), each -> origins(each).stream());
  }

  /** The lanes of its task whose records reach a node. */
  public Set<Lane> lanesBefore(Node node) {
    return lanesBefore(node, null);
  }

  /**
   * @param avoided ways through this node don't count; may be {@code null}
   */
  private Set<Lane> lanesBefore(Node node, Node avoided) {
    Set<Lane> lanes = new LinkedHashSet<>();
    addLanesBefore(node, avoided, new HashSet<>(), lanes);
    return lanes;
  }

  /** Visits a node once, since each fork that is merged again doubles the ways to it. */
  private void addLanesBefore(Node node, Node avoided, Set<Node> visited, Set<Lane> lanes) {
    node.source().ifPresent(source -> lanes.add(new Read(node)));
    for (int port = 0; port < node.inputs().size() && node != avoided; port++) {
      var way = new Delayed(node, port);
      if (way.input().isLookup()) {
        continue;
      }
      if (delayed.contains(way)) {
        lanes.add(way);
      } else if (visited.add(way.input().node())) {
        addLanesBefore(way.input().node(), avoided, visited, lanes);
      }
    }
  }

  private Set<Lane> lanesInto(Node node, int port, Node avoided) {
    var way = new Delayed(node, port);
    return delayed.contains(way) ? Set.of(way) : lanesBefore(way.input().node(), avoided);
  }

  /** The lanes whose results a lane has. Empty for a topic of the user. */
  public Set<Lane> origins(Lane lane) {
    return switch (lane) {
      case Delayed way -> lanesBefore(way.input().node());
      case Read read -> isInternal(read) ? lanesBefore(writerOf(read)) : Set.of();
    };
  }

  /** The lanes that a record passes in the task that sends it to a repartition topic. */
  public Set<Lane> lanesOfSender(Node reader) {
    return reached(
        origins(new Read(reader)).stream(),
        lane -> lane instanceof Delayed ? origins(lane).stream() : Stream.empty());
  }

  private static boolean isInternal(Lane lane) {
    return lane instanceof Read read && read.reader().source.isInternal();
  }

  private Node writerOf(Lane internal) {
    return topology.writer(((Read) internal).reader().source);
  }

  /** Whether all its records come from lookup tables, and so go first. */
  public boolean isLookup(Lane lane) {
    return withOrigins(lane).stream()
        .noneMatch(
            each ->
                each instanceof Read read
                    && !isInternal(read)
                    && read.reader().source.kind() != Source.Kind.LOOKUP_TABLE);
  }

  /** Includes the lane itself where its senders wait for each other. */
  public Set<Lane> awaitedBy(Lane lane) {
    return waits.getOrDefault(lane, Set.of());
  }

  /** Whether some lane waits for an input, be it a user's topic or a repartition topic. */
  public boolean isAwaitedByAny(Node reader) {
    return awaited.contains(new Read(reader));
  }

  public Set<Calls> callsBefore(Lane lane) {
    return calls.getOrDefault(lane, Set.of());
  }

  /** The {@code mapAsync} nodes whose results reach a delayed lane; upstream first. */
  public List<Node> callersBefore(Delayed way) {
    Set<Node> before = new HashSet<>();
    addWithAncestors(way.input().node(), before);
    return before.stream()
        .filter(node -> node.concurrency() > 0)
        .sorted(Comparator.comparingInt(Node::id))
        .toList();
  }

  /** The calls further down that the results of a node's calls, windows and timers wait for. */
  public Set<Calls> callsBypassedBy(Node node) {
    return bypassedCalls.getOrDefault(node, Set.of());
  }

  /** Of records with equal timestamps, the record with the lowest rank goes first. */
  public Rank rank(Lane lane) {
    if (lane instanceof Delayed way && way.table() == null) {
      return Rank.DELAYED_STREAM;
    }
    if (tables.contains(lane) && hasResultsOfDelayedStream(lane)) {
      return Rank.RESULTS_OF_DELAYED_STREAM;
    }
    boolean isTable =
        tables.contains(lane)
            || !(lane instanceof Read read)
            || read.reader().source.kind() != Source.Kind.STREAM;
    if (isTable) {
      return streams.contains(lane) ? Rank.TABLE_AND_STREAM : Rank.TABLE;
    }
    return streams.contains(lane) ? Rank.STREAM : Rank.OTHER;
  }

  private boolean hasResultsOfDelayedStream(Lane lane) {
    Set<Lane> senders =
        reached(
            withOrigins(lane).stream()
                .filter(JoinPlan::isInternal)
                .flatMap(each -> origins(each).stream()),
            each -> origins(each).stream());
    return delayed.stream()
        .filter(way -> way.table() == null)
        .anyMatch(way -> !Collections.disjoint(senders, origins(way)));
  }

  /** Whether a node is a join with a table, or leads to the stream side of such a join. */
  public boolean leadsToJoin(Node node) {
    Set<Node> beforeJoins = new HashSet<>();
    topology.nodes().stream()
        .filter(each -> each.inputs().stream().anyMatch(Node.Input::isLookup))
        .forEach(join -> addWithAncestors(join, beforeJoins));
    return beforeJoins.contains(node);
  }

  /** The nodes whose inputs can't wait for each other, whatever is delayed. */
  public List<Node> unordered() {
    return List.copyOf(unordered);
  }

  public List<Delayed> delayed() {
    return List.copyOf(delayed);
  }

  /** See {@link QueueNames}. */
  public String nameOf(Delayed way) {
    return names.get(way);
  }

  /** See {@link QueueNames#withoutCodecs}. */
  public String nameWithoutCodecs(Delayed way) {
    return namesWithoutCodecs.get(way);
  }

  /** Whether a lane's records pass at most one repartition topic to the lanes that it awaits. */
  public boolean awaitsOnlyDirectResults(Delayed way) {
    Set<Lane> own = origins(way);
    return awaitedBy(way).stream()
        .flatMap(lane -> withOrigins(lane).stream())
        .filter(lane -> isInternal(lane) && !own.contains(lane))
        .flatMap(lane -> origins(lane).stream())
        .filter(sender -> !own.contains(sender))
        .allMatch(sender -> Collections.disjoint(withOrigins(sender), own));
  }

  /**
   * Whether the awaited results arrive although the input of a delayed stream is held back. Another
   * held input could stop them, unless the two streams need no common lane.
   */
  public boolean canHoldInput(Delayed way) {
    Set<Lane> own = reached(Stream.of(way), this::needs);
    return delayed.stream()
        .filter(Delayed::isPlain)
        .filter(other -> !Collections.disjoint(own, reached(Stream.of(other), this::needs)))
        .allMatch(other -> origins(other).equals(origins(way)));
  }

  /** Whether input may be held back until its results have passed several repartition topics. */
  public boolean relaysStamps() {
    return delayed.stream().anyMatch(way -> way.isPlain() && !awaitsOnlyDirectResults(way));
  }

  /** The reader of a repartition topic in whose state the delayed changes for a node wait. */
  public Optional<Node> keeperOf(Node node) {
    List<Source<?, ?>> sources = topology.sourcesBefore(node);
    return Stream.concat(topology.copartitioned(sources.get(0)).stream(), sources.stream())
        .filter(Source::isInternal)
        .findFirst()
        .map(topology::reader);
  }

  /** Whether a node reads a repartition topic that some lane waits for. */
  public boolean isAwaited(Node reader) {
    var lane = new Read(reader);
    return awaited.contains(lane) && isInternal(lane);
  }

  /** Whether a node reads a repartition topic whose senders it merges by timestamp. */
  public boolean mergesSenders(Node reader) {
    return isAwaited(reader) && !isLookup(new Read(reader));
  }

  boolean needsState(Node reader) {
    return mergesSenders(reader)
        || delayed.stream().anyMatch(table -> keeperOf(table.node()).orElseThrow() == reader);
  }

  /**
   * The readers of the repartition topics that are awaited, or lead to such a topic; upstream
   * first.
   */
  public List<Node> watchedReaders() {
    return reached(awaited.stream(), lane -> origins(lane).stream()).stream()
        .filter(JoinPlan::isInternal)
        .map(lane -> ((Read) lane).reader())
        .sorted(Comparator.comparingInt(Node::id))
        .toList();
  }
}
