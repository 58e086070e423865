package io.gofka.streams.task;

import io.gofka.client.Header;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.client.value.StoredRecord;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.Origin;
import io.gofka.streams.operator.Datum;
import io.gofka.streams.operator.Element;
import io.gofka.streams.operator.Envelope;
import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.operator.TableView;
import io.gofka.streams.operator.Times;
import io.gofka.streams.operator.Update;
import io.gofka.streams.state.BatchedState;
import io.gofka.streams.state.StateFormat;
import io.gofka.streams.state.StoredState;
import io.gofka.streams.state.TimedEntry;
import io.gofka.streams.state.TimedState;
import io.gofka.streams.topology.Node;
import io.gofka.streams.topology.Partitioning;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.StateSpec;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** One operator in one task: where its records go, how far its time is, and what is due. */
final class Stage implements OperatorContext {
  private record Edge(int output, Stage to, int port) {}

  private record Trial(Origin origin, List<Element<?, ?>> results) {}

  final Node node;

  /** The ids of the nodes that its records reach in this task. */
  final BitSet reaches = new BitSet();

  /** Only for {@code mapAsync}. */
  final CallQueue calls;

  /** Only where a repartition topic is written behind which time counts. */
  final Marks marks;

  /** Only for a source. */
  Input<?, ?> source;

  /** Only where a repartition topic is written whose reader merges the senders. */
  Stamper stamper;

  /** Only for a table with a time to live, and for windows and timers before a join. */
  ExpiryLane expiryLane;

  /** The inputs whose records reach it later. */
  private final List<DelayedLane> delayed = new ArrayList<>(0);

  private final TaskContext task;
  private final TimedState timedState;
  private final GraceWatch graceWatch;
  private final PlacementCheck[] placementChecks;
  private final Operator<Object, Object> operator;
  private final List<Operator.Expiry> expiries;
  private final List<Stage> inputs = new ArrayList<>(2);
  private final Map<String, StoredState> globalTables = new HashMap<>();
  private Edge[] edges = {};

  private long timeMs = Times.NONE;

  /** Where {@link #timeMs} is going. After a restart, the inputs' time can be behind it. */
  private long goalMs = Times.NONE;

  private long passedOnMs = Times.NONE;
  private long completeMs = Times.NONE;

  /** Of a source: the wall clock when its time last rose. Marks may be half a minute apart. */
  private long risenAtMs;

  /** What it would pass on by {@link #lookAhead}. */
  private long aheadMs;

  /** Its time comes from a quiet partition, and not from a record. */
  private boolean byClock;

  private boolean hasCheckedKeyCodecs;
  private long records;

  /** Takes the place of the next stages and of the step during {@link #resultsFor}. */
  private Trial trial;

  @SuppressWarnings("unchecked") // The description has checked the types.
  Stage(Node node, TaskContext task) {
    this.node = node;
    this.task = task;
    this.graceWatch = new GraceWatch(node, task);
    this.placementChecks = PlacementCheck.open(node, task);
    this.calls = node.concurrency() > 0 ? new CallQueue(this, task) : null;
    this.marks =
        task.layout()
            .topology()
            .repartitionReader(node)
            .filter(task.setup::keepsTime)
            .map(reader -> new Marks(node, task))
            .orElse(null);
    this.timedState =
        node.state()
            .filter(state -> state.format() == StateFormat.TIMED)
            .map(state -> new TimedState(state(state.changelog())))
            .orElse(null);
    this.operator = (Operator<Object, Object>) node.newOperator(this);
    this.expiries = operator.expiries();
    if (!expiries.isEmpty()) {
      timeMs = timedState.storedTimeMs().orElse(Times.NONE);
      goalMs = timedState.wasPassing() ? timeMs + 1 : timeMs;
    }
  }

  boolean isMarkDue(long nowMs) {
    return marks != null && nowMs >= marks.dueAtMs(timeMs, byClock, completeMs);
  }

  void connect(int output, Stage to, int port) {
    edges = Arrays.copyOf(edges, edges.length + 1);
    edges[edges.length - 1] = new Edge(output, to, port);
    to.inputs.add(this);
  }

  /** Its records pass through {@code lane}, also to a stage that only looks rows up. */
  void connectDelayed(Stage to, DelayedLane lane) {
    to.delayed.add(lane);
    if (lane.way.input().isLookup()) {
      edges = Arrays.copyOf(edges, edges.length + 1);
      edges[edges.length - 1] = new Edge(lane.way.input().output(), to, lane.way.port());
    }
  }

  /** {@code null} where records arrive at once. */
  private DelayedLane delayedAt(int port) {
    for (int i = 0; i < delayed.size(); i++) {
      if (delayed.get(i).way.port() == port) {
        return delayed.get(i);
      }
    }
    return null;
  }

  void checkPlacement(int port, Element<?, ?> record) {
    if (placementChecks[port] != null && record.key() != null) {
      placementChecks[port].check(record.key());
    }
    task.meetings.check(node, port, record.key());
  }

  private void receive(int port, Element<?, ?> record, long atTimeMs) {
    checkPlacement(port, record);
    if (node.countsLate() || (inputs.size() > 1 && !node.inputs().get(port).isLookup())) {
      graceWatch.onRecord(port, record.timestampMs(), atTimeMs, completeMs);
    }
    DelayedLane lane = delayedAt(port);
    if (lane != null && lane.add(record, atTimeMs)) {
      return;
    }
    if (lane != null && lane.way.input().isLookup()) {
      return;
    }

    if (!delayed.isEmpty()) {
      if (isForeignKeyMessage()) {
        task.beforeEssentialPart =
            List.of(() -> catchUpWith(record, false), () -> catchUpWith(record, true));
        ifGivenUp(() -> accept(port, record));
      }
      catchUpWith(record, false);
    }
    accept(port, record);
  }

  /** Only a request or an answer comes straight from an internal topic to a table's follower. */
  private boolean isForeignKeyMessage() {
    return task.stage.node.source().filter(Source::isInternal).isPresent()
        && delayed.get(0) instanceof DelayedTable
        && !delayed.get(0).way.input().isLookup();
  }

  private void catchUpWith(Element<?, ?> record, boolean isGivenUp) {
    for (int i = 0; i < delayed.size(); i++) {
      delayed.get(i).catchUpWith(record, isGivenUp);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // The change is of this table.
  public <K, V> Element<K, Update<V>> firstUnseen(TableView<K, ?, V> table, Datum<K> key) {
    Element<?, ?> change = null;
    for (int i = 0; i < delayed.size() && change == null; i++) {
      change = delayed.get(i).firstUnseen(table, key);
    }
    return (Element<K, Update<V>>) change;
  }

  /** Fills {@link #reaches}. To be called for the last stage first. */
  void findReach() {
    for (Edge edge : edges) {
      reaches.set(edge.to().node.id());
      reaches.or(edge.to().reaches);
    }
  }

  @SuppressWarnings("unchecked") // The description has checked the types.
  void accept(int port, Element<?, ?> record) {
    Stage caller = task.stage;
    task.stage = this;
    records++;
    if (!hasCheckedKeyCodecs && record.key() != null) {
      hasCheckedKeyCodecs =
          node.keyedStates().stream()
              .allMatch(state -> new KeyCodecCheck<>(state, task).check(record.key()));
    }
    if (port == 1 && operator instanceof Operator.WithSecond<?, ?, ?> two) {
      ((Operator.WithSecond<Object, Object, Object>) two)
          .onSecond((Element<Object, Object>) record);
    } else {
      operator.onRecord((Element<Object, Object>) record);
    }
    task.stage = caller;
  }

  @SuppressWarnings("unchecked") // The description has checked the types.
  void dropResults(Element<?, ?> change) {
    operator.dropResults((Element<Object, ?>) change);
  }

  /** For a {@link DryRun}. */
  @SuppressWarnings("unchecked") // The description has checked the types.
  List<Element<?, ?>> resultsFor(List<Element<?, ?>> given, Origin origin) {
    trial = new Trial(origin, new ArrayList<>());
    try {
      given.forEach(record -> operator.onRecord((Element<Object, Object>) record));
      return trial.results();
    } finally {
      trial = null;
    }
  }

  void onSourceTime(long ofInputMs, boolean fromClock, long completeUntilMs) {
    timeMs = ofInputMs;
    goalMs = ofInputMs;
    completeMs = completeUntilMs;
    risenAtMs = task.now().timestampMs();
    byClock = fromClock;
  }

  /**
   * Follows the time of the inputs, which have done the same, but only up to the first entry that
   * is due: returns its step, or {@code null}.
   */
  Step advance() {
    long targetMs = inputs.isEmpty() ? timeMs : Long.MAX_VALUE;
    long completeUntilMs = inputs.isEmpty() ? completeMs : Long.MAX_VALUE;
    for (Stage input : inputs) {
      completeUntilMs = Math.min(completeUntilMs, Math.min(input.completeMs, input.passedOnMs));
      if (input.passedOnMs < targetMs) {
        targetMs = input.passedOnMs;
        byClock = input.byClock;
      }
    }
    for (int i = 0; i < delayed.size(); i++) {
      targetMs = Math.min(targetMs, delayed.get(i).timeLimitMs());
    }
    targetMs = Math.max(targetMs, goalMs);
    goalMs = targetMs;
    Due due = firstDue(targetMs);
    timeMs = Math.max(timeMs, due == null ? targetMs : due.lastMs);
    if (completeUntilMs > completeMs && !holdsRecords()) {
      completeMs = Math.min(completeUntilMs, timeMs);
    }
    passedOnMs = calls == null ? operator.timePassedOn(timeMs) : calls.timePassedOn(timeMs);
    boolean waits = due != null && expiryLane != null && expiryLane.mustKeep(due.lastMs, targetMs);
    return waits ? null : due;
  }

  /** Such records may be out of order, and so earlier than the time that they hold back. */
  private boolean holdsRecords() {
    return (calls != null && !calls.isEmpty())
        || delayed.stream().anyMatch(lane -> lane.timeLimitMs() != Long.MAX_VALUE)
        || paged().flatMap(Operator.Paged::nextPage).isPresent();
  }

  @Override
  public long completeMs() {
    return completeMs;
  }

  /** Whether it is a {@code mapAsync} that takes no more records. */
  boolean isFull() {
    return calls != null && calls.isFull();
  }

  boolean hasExpiries() {
    return !expiries.isEmpty();
  }

  boolean isDueAt(long atMs) {
    return firstDue(atMs) != null;
  }

  /** By the last millisecond, then by the key, then by the order of the expiries. */
  private Due firstDue(long atMs) {
    Due first = null;
    for (int i = 0; i < expiries.size() && atMs != Times.NONE; i++) {
      Operator.Expiry expiry = expiries.get(i);
      TimedEntry entry = timedState.firstBefore(expiry.kind(), atMs - expiry.delayMs());
      Due due = entry == null ? null : new Due(expiry, entry);
      if (due != null && (first == null || due.isBefore(first))) {
        first = due;
      }
    }
    return first;
  }

  /**
   * Works out how far time would go by {@link #advance} if all open calls had ended, as the inputs
   * have done, and returns whether many entries behind those calls would be due then.
   */
  boolean lookAhead(boolean isBehindCalls) {
    long targetMs = inputs.isEmpty() ? timeMs : Long.MAX_VALUE;
    for (Stage input : inputs) {
      targetMs = Math.min(targetMs, input.aheadMs);
    }
    Due due = isBehindCalls ? null : firstDue(targetMs);
    long reachedMs = Math.max(timeMs, due == null ? targetMs : due.lastMs);
    aheadMs = operator.timePassedOn(reachedMs);
    return isBehindCalls
        && reachedMs != Times.NONE
        && expiries.stream()
            .anyMatch(each -> timedState.hasManyBefore(each.kind(), reachedMs - each.delayMs()));
  }

  /** Adds its time to the open batch, which is about to be sealed. */
  Optional<SealedBatch.Mark> beforeSeal() {
    if (stamper != null) {
      stamper.beforeSeal();
    }
    if (!expiries.isEmpty()) {
      timedState.storeTime(timeMs, goalMs > timeMs);
    }
    return marks == null
        ? Optional.empty()
        : marks.seal(
            timeMs, byClock, completeMs, slowestSource().source.raisedBy(), task.now().nowMs());
  }

  TaskStatus.Counts counts() {
    return new TaskStatus.Counts(node.id(), records, task.drops.late(node));
  }

  @Override
  public void emit(int output, Element<?, ?> record) {
    if (trial != null) {
      trial.results().add(record);
      return;
    }
    for (Edge edge : edges) {
      if (edge.output() == output
          && (task.receivers == Receivers.ALL
              || edge.to().leadsTo(task.receivers)
              || edge.to().delayedAt(edge.port()) instanceof DelayedTable)) {
        edge.to().receive(edge.port(), record, passedOnMs);
      }
    }
  }

  /** Whether the changes of a table that come here reach such receivers. */
  private boolean leadsTo(Receivers receivers) {
    if (node.endsTable()) {
      return receivers.include(node);
    }
    return node.state().isPresent()
        || node.writesTo().isPresent()
        || Arrays.stream(edges).anyMatch(edge -> edge.to().leadsTo(receivers));
  }

  Optional<Operator.Paged> paged() {
    return operator instanceof Operator.Paged paged ? Optional.of(paged) : Optional.empty();
  }

  @Override
  public void onUndo(Runnable action) {
    task.journal.onUndo(action);
  }

  @Override
  public boolean givesUp() {
    HandlerPolicy.End end = task.setup.policy().end();
    return end == HandlerPolicy.End.SKIP || end == HandlerPolicy.End.DEAD_LETTER;
  }

  @Override
  public void ifGivenUp(Runnable... alternatives) {
    task.essentialPart = alternatives;
  }

  @Override
  public boolean isUsed(int output) {
    for (Edge edge : edges) {
      if (edge.output() == output) {
        return true;
      }
    }
    return false;
  }

  @Override
  public long timeMs() {
    return timeMs;
  }

  @Override
  public BatchedState state(String changelog) {
    return task.states.get(changelog);
  }

  @Override
  public TimedState timedState() {
    return timedState;
  }

  @Override
  public StoredState globalTable(String topic) {
    return globalTables.computeIfAbsent(
        topic, name -> task.setup.store().state(GlobalRows.rowsOf(name)));
  }

  @Override
  public void write(EncodedRecord record) {
    task.output.write(record);
  }

  @Override
  public void writeLast(EncodedRecord record) {
    task.output.writeLast(record);
  }

  @Override
  public <K> void repartition(
      TypedTopic<K, ?> topic, Datum<K> key, Envelope.Data value, List<Header> headers) {
    Partitioning<?> partitioning = task.layout().partitioning(topic.name());
    int partition =
        key == null ? task.output.anyPartition(partitioning.partitions()) : partitioning.of(key);
    write(
        Output.record(
            topic.name(),
            partition,
            key == null ? null : key.bytes(topic.key()),
            stamper == null ? value.encode() : stamper.stamp(value, partition),
            headers,
            task.now().timestampMs()));
    if (marks != null) {
      marks.onWritten(partition);
      graceWatch.onRecord(0, value.timestampMs(), timeMs, completeMs);
    }
  }

  @Override
  public void countLate(Element<?, ?> record) {
    task.drops.countLate(node, task.now());
    task.warn(
        byClock ? TaskEffect.Subject.LATE_BY_CLOCK : TaskEffect.Subject.LATE,
        null,
        () ->
            "A record of %s is late for %s in task %s, whose time is %s. %s"
                .formatted(
                    Instant.ofEpochMilli(record.timestampMs()),
                    node,
                    task.id,
                    Instant.ofEpochMilli(timeMs),
                    byClock
                        ? Silence.remedy(task.setup)
                        : "That time comes from %s. If records are so far out of order, raise the grace before it"
                            .formatted(slowestSource().source.timeOrigin())));
  }

  private Stage slowestSource() {
    return inputs.stream()
        .min(Comparator.comparingLong(input -> input.passedOnMs))
        .map(Stage::slowestSource)
        .orElse(this);
  }

  /** Adds when the next entry is due, if there is an entry and time follows the wall clock. */
  Optional<TimeWait> withDeadline(TimeWait wait) {
    long asOfMs = Math.max(slowestSource().risenAtMs, task.now().timestampMs() - Marks.REPEAT_MS);
    return Optional.ofNullable(byClock && timeMs != Times.NONE ? firstDue(Times.FOREVER_MS) : null)
        .map(due -> wait.withDeadline(node, asOfMs + due.lastMs - timeMs));
  }

  @Override
  public Origin origin() {
    return trial == null ? task.step.input() : trial.origin();
  }

  @Override
  public Origin originToStore(String topic, IntSupplier recordBytes) {
    return task.originToStore(topic, recordBytes);
  }

  @Override
  public long wallClockMs() {
    return task.now().timestampMs();
  }

  /** What its wall-clock timers do, if its operator can set any. */
  Optional<Operator.Expiry> wallClockExpiry() {
    return operator.wallClockExpiry();
  }

  @Override
  public void countSkipped() {
    task.drops.countSkipped(node, task.now());
  }

  @Override
  public <K, V> void call(Element<K, V> record, Function<? super V, ? extends Uni<?>> function) {
    calls.add(record, () -> function.apply(record.value()));
  }

  /** The step of an entry that is due. */
  class Due implements Step {
    private final Operator.Expiry expiry;
    private final TimedEntry entry;
    private final long lastMs;

    Due(Operator.Expiry expiry, TimedEntry entry) {
      this.expiry = expiry;
      this.entry = entry;
      this.lastMs = entry.key().timeMs() + expiry.delayMs();
    }

    boolean isBefore(Due other) {
      return lastMs == other.lastMs
          ? Arrays.compareUnsigned(entry.key().key(), other.entry.key().key()) < 0
          : lastMs < other.lastMs;
    }

    @Override
    public Stage stage() {
      return Stage.this;
    }

    @Override
    public Object identity() {
      return entry.key().bytes();
    }

    @Override
    public void run() {
      timedState.delete(entry.key());
      expiry.onDue().accept(entry);
    }

    @Override
    public void giveUp() {
      timedState.delete(entry.key());
      expiry.onGivenUp().accept(entry);
    }

    @Override
    public Origin input() {
      return operator.originOf(entry);
    }

    @Override
    public StoredRecord origin() {
      StateSpec state = node.state().orElseThrow();
      Header header =
          new Header("dead-letter-state", state.name().getBytes(StandardCharsets.UTF_8));
      return new StoredRecord(
          state.changelog(),
          task.id.partition(),
          -1,
          entry.key().timeMs(),
          entry.key().key(),
          entry.value(),
          List.of(header));
    }
  }
}
