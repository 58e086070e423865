package io.gofka.streams.topology;

import io.gofka.client.Codec;
import io.gofka.client.FailurePolicy;
import io.gofka.client.Gofka;
import io.gofka.client.Topic;
import io.gofka.client.value.HandlerPolicy;
import io.gofka.client.value.OwnTypes;
import io.gofka.client.value.TopicNames;
import io.gofka.client.value.TypedTopic;
import io.gofka.streams.GlobalTable;
import io.gofka.streams.InstanceBuilder;
import io.gofka.streams.KeyedStream;
import io.gofka.streams.Streams;
import io.gofka.streams.Table;
import io.gofka.streams.operator.Operator;
import io.gofka.streams.operator.OperatorContext;
import io.gofka.streams.operator.PlacedCodec;
import io.gofka.streams.operator.Tables;
import io.gofka.streams.operator.Times;
import io.gofka.streams.state.StateFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/** {@link Streams}: collects the nodes, and the names that they use. */
public final class Description implements Streams {
  private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_-]+");

  /** The codecs that the program has chosen for stored values. An input's codec may only read. */
  final Set<Codec<?>> storingCodecs = Collections.newSetFromMap(new IdentityHashMap<>());

  /** They find the program's classes. The threads of tasks may have another class loader. */
  final List<ClassLoader> classLoaders = classLoadersOfCaller();

  private final String name;
  private final BiFunction<Description, Gofka, InstanceBuilder> instances;
  private final List<Node> nodes = new ArrayList<>();
  private final Map<String, Graph.Name> names = new LinkedHashMap<>();
  private final Map<String, TypedTopic<?, ?>> globalTables = new LinkedHashMap<>();
  private final Map<String, Integer> partitions = new TreeMap<>();
  private final Set<String> topicsRead = new HashSet<>();
  private final Map<String, TopicUses> uses = new LinkedHashMap<>();
  private final Set<String> inputNames = new HashSet<>();
  private final Set<String> trustedTopics = new HashSet<>();
  private HandlerPolicy policy = HandlerPolicy.FOREVER;
  private TimeSettings time = TimeSettings.DEFAULT;
  private Topology finished;

  /**
   * @param instances makes what {@link #on} returns
   */
  public Description(String name, BiFunction<Description, Gofka, InstanceBuilder> instances) {
    this.name = checkedApplication(name);
    this.instances = instances;
    TopicNames.check(InternalTopics.queries(name));
  }

  private static String checkedApplication(String name) {
    if (!InternalTopics.APPLICATION.matcher(Objects.requireNonNull(name, "name")).matches()) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' can't name an application: it takes letters, digits, dashes and underscores, with single dots between them");
    }
    return name;
  }

  /** With {@code java Program.java}, not even the thread has the class loader of the program. */
  @SuppressWarnings("ReferenceEquality") // The very class loader.
  private static List<ClassLoader> classLoadersOfCaller() {
    ClassLoader own = Description.class.getClassLoader();
    List<ClassLoader> loaders = new ArrayList<>();
    StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .forEach(frame -> loaders.add(frame.getDeclaringClass().getClassLoader()));
    loaders.removeIf(loader -> loader == own);
    loaders.add(own);
    return loaders.stream().filter(Objects::nonNull).distinct().toList();
  }

  public static Description of(Streams app) {
    if (Objects.requireNonNull(app, "app") instanceof Description ours) {
      return ours;
    }
    throw OwnTypes.refuse("Streams", "Streams.named");
  }

  public String name() {
    return name;
  }

  @Override
  public <K, V> KeyedStream<K, V> stream(Topic<K, V> topic) {
    return stream(input(topic), Optional.empty());
  }

  @Override
  public <K, V> KeyedStream<K, V> stream(
      Topic<K, V> topic, Function<? super V, Instant> timestamp) {
    return stream(input(topic), Optional.of(Objects.requireNonNull(timestamp, "timestamp")));
  }

  private <K, V> TypedTopic<K, V> input(Topic<K, V> topic) {
    return PlacedCodec.input(name, TypedTopic.of(topic));
  }

  private <K, V> KeyedStream<K, V> stream(
      TypedTopic<K, V> topic, Optional<Function<? super V, Instant>> timestamp) {
    Node.Input records = use(readable(topic, Source.Kind.STREAM, timestamp));
    return DescribedStream.reading(this, records, topic);
  }

  @Override
  public <K, V> KeyedStream<K, Optional<V>> streamWithTombstones(Topic<K, V> topic) {
    TypedTopic<K, V> typed = input(topic);
    Node.Input records = use(readable(typed, Source.Kind.STREAM, Optional.empty()));
    uses.get(typed.name()).keepTombstones();
    return DescribedStream.readingWithTombstones(this, records, typed);
  }

  @Override
  public <K, V> Table<K, V> table(Topic<K, V> topic) {
    return table(input(topic), Source.Kind.TABLE);
  }

  @Override
  public <K, V> Table<K, V> table(Topic<K, V> topic, Duration timeToLive) {
    TimeToLive expiring = TimeToLive.of(timeToLive);
    TypedTopic<K, V> typed = input(topic);
    Node.Input rows = rowsOf(typed, Source.Kind.TABLE, TimeToLive.TRAIT);
    return expiring.table(
        this,
        typed.name(),
        "table " + typed.name(),
        rows,
        typed.key(),
        typed.value(),
        false,
        Tables::store);
  }

  @Override
  public <K, V> Table<K, V> lookupTable(Topic<K, V> topic) {
    return table(input(topic), Source.Kind.LOOKUP_TABLE);
  }

  private <K, V> Table<K, V> table(TypedTopic<K, V> topic, Source.Kind kind) {
    return DescribedTable.storing(
        this, topic.name(), rowsOf(topic, kind, ""), topic.key(), topic.value(), false);
  }

  private Node.Input rowsOf(TypedTopic<?, ?> topic, Source.Kind kind, String trait) {
    Source<?, ?> source = readable(topic, kind, Optional.empty());
    claimUnchecked(new Graph.Name(topic.name(), NameKind.TABLE, trait, List.of()));
    return use(source);
  }

  @Override
  public <K, V> GlobalTable<K, V> globalTable(Topic<K, V> topic) {
    requireOpen();
    TypedTopic<K, V> typed = input(topic);
    if (globalTables.putIfAbsent(typed.name(), typed) != null) {
      throw new IllegalArgumentException(
          typed.name() + " is a global table already: use that object again");
    }
    return new DescribedGlobalTable<>(this, typed);
  }

  @Override
  public Streams requireKeys() {
    requireOpen();
    return this;
  }

  @Override
  public Streams onFailure(FailurePolicy chosen) {
    requireOpen();
    policy = HandlerPolicy.of(chosen);
    return this;
  }

  @Override
  public Streams idleAfter(Duration duration) {
    requireOpen();
    time = time.withIdleAfter(Times.of(duration, 1, "idleAfter"));
    return this;
  }

  @Override
  public Streams maxTimeAhead(Duration duration) {
    requireOpen();
    time = time.withMaxAhead(Times.of(duration, 0, "maxTimeAhead"));
    return this;
  }

  @Override
  public Streams waitForWriters(Duration duration) {
    requireOpen();
    time = time.withWriterWait(Times.of(duration, 0, "waitForWriters"));
    return this;
  }

  @Override
  public Streams ignoreWriter(String application) {
    requireOpen();
    time = time.ignoring(List.of(checkedApplication(application)));
    return this;
  }

  @Override
  public Streams withoutTimeHeader() {
    requireOpen();
    time = time.withoutHeader();
    return this;
  }

  @Override
  public Streams partitions(String ofName, int count) {
    requireOpen();
    if (count < 1) {
      throw new IllegalArgumentException(
          ofName + " can't have " + count + " partitions: it needs at least one");
    }
    partitions.put(checked(ofName), count);
    return this;
  }

  @Override
  public Streams trustPartitioning(Topic<?, ?> input) {
    requireOpen();
    trustedTopics.add(input.name());
    return this;
  }

  @Override
  public String describe() {
    return topology().graph().toString();
  }

  @Override
  public InstanceBuilder on(Gofka kafka) {
    return instances.apply(this, Objects.requireNonNull(kafka, "kafka"));
  }

  /**
   * Ends the description.
   *
   * @throws IllegalStateException when it can't run
   */
  public synchronized Topology finish() {
    if (finished == null) {
      if (nodes.isEmpty() && globalTables.isEmpty()) {
        throw new IllegalStateException(
            name + " reads no topic: begin with app.stream or app.table");
      }
      for (String each : partitions.keySet()) {
        if (!names.containsKey(each) || !names.get(each).kind().isRepartitioning()) {
          throw new IllegalStateException(
              "partitions(\"%s\", …) names no keyBy, repartition or aggregateBy of %s"
                  .formatted(each, name));
        }
      }
      for (String topic : trustedTopics) {
        if (!uses.containsKey(topic)) {
          throw new IllegalStateException(
              "trustPartitioning names the topic %s, which is no stream or table of %s"
                  .formatted(topic, name));
        }
      }
      Topology whole = topology();
      requireDistinctChangelogs(whole);
      finished = whole;
    }
    return finished;
  }

  /**
   * Only the whole graph shows where records wait for a join, in state that has no claimed name.
   */
  private static void requireDistinctChangelogs(Topology whole) {
    Set<String> changelogs = new HashSet<>();
    for (StateSpec state : whole.states()) {
      if (!changelogs.add(state.changelog())) {
        throw new IllegalStateException(
            "two states would share the topic "
                + state.changelog()
                + ": give the keyBy or repartition in that name another name");
      }
    }
  }

  /** The graph so far. */
  public Topology topology() {
    return new Topology(
        name,
        List.copyOf(nodes),
        List.copyOf(names.values()),
        List.copyOf(globalTables.values()),
        Map.copyOf(partitions),
        policy,
        Set.copyOf(trustedTopics),
        time);
  }

  Node add(
      String label, List<Node.Input> inputs, Function<OperatorContext, Operator<?, ?>> operator) {
    requireOpen();
    Node node = new Node(nodes.size(), label, inputs, operator);
    nodes.add(node);
    return node;
  }

  /** Adds a node that hands on what it gets. */
  Node addPlain(String label, List<Node.Input> inputs) {
    return add(label, inputs, context -> context::emit);
  }

  private Node read(Source<?, ?> source) {
    Node node = addPlain(source.name(), List.of());
    node.source = source;
    topicsRead.add(source.topicName());
    inputNames.add(source.name());
    return node;
  }

  /**
   * Adds the two ends of a repartition topic, and returns the one that reads it.
   *
   * @param label of the end that writes
   * @param writer that end
   */
  <K, V> Node through(
      Source<K, V> topic,
      String label,
      List<Node.Input> inputs,
      Function<OperatorContext, Operator<?, ?>> writer) {
    add(label, inputs, writer).writesTo = topic.topicName();
    return read(topic);
  }

  <K, V> Source<K, V> repartitioning(
      String ofName, String topic, Source.Kind kind, Codec<K> key, Codec<V> value) {
    return new Source<>(
        ofName,
        new TypedTopic<>(
            topic, PlacedCodec.key(key, topic), PlacedCodec.value(value, topic), Optional.empty()),
        kind,
        true,
        Optional.empty());
  }

  <K, V> Source<K, V> repartitioning(
      String ofName, Source.Kind kind, Codec<K> key, Codec<V> value) {
    return repartitioning(ofName, InternalTopics.repartition(name, ofName), kind, key, value);
  }

  /** The codec of values in the state with this name. */
  <V> Codec<V> inState(String ofName, Codec<V> codec) {
    return PlacedCodec.value(codec, InternalTopics.changelog(name, ofName));
  }

  StateSpec state(String ofName, StateFormat format) {
    return new StateSpec(ofName, InternalTopics.changelog(name, ofName), format);
  }

  /** Takes a name for state or a repartitioning. The last check of a call, before it adds nodes. */
  void claim(String wanted, NameKind kind, String windows, List<String> follows) {
    claimUnchecked(new Graph.Name(checked(wanted), kind, windows, follows));
  }

  /** Notes the codecs with which a claimed name stores, for {@link Upgrades}. */
  void noteCodecs(String ofName, Codec<?> key, Codec<?>... values) {
    names.put(ofName, names.get(ofName).withCodecs(KnownCodecs.namesOf(key, values)));
  }

  /**
   * Checks that a stream can read a table. A computed table loses an expired row only when the time
   * of the expiring table has passed, and no join waits for time.
   */
  void requireNoExpiringSource(String table) {
    requireNoExpiringSource(table, table);
  }

  private void requireNoExpiringSource(String table, String computed) {
    for (String source : names.get(computed).follows()) {
      if (names.get(source).windows().equals(TimeToLive.TRAIT)) {
        throw new IllegalArgumentException(
            "a stream can't read the table %s: it is computed from %s, which has a time to live, so the stream would see expired rows. Join %2$s itself, or give the time to live to the last aggregate before the join"
                .formatted(table, source));
      }
      requireNoExpiringSource(table, source);
    }
  }

  /** The node that writes the repartition topic which {@code reader} reads. */
  Node writerFor(Node reader) {
    return nodes.stream()
        .filter(node -> reader.source.topicName().equals(node.writesTo))
        .findFirst()
        .orElseThrow();
  }

  void claim(String wanted, NameKind kind) {
    claim(wanted, kind, "", List.of());
  }

  private void claimUnchecked(Graph.Name wanted) {
    requireOpen();
    InternalTopics.of(name, wanted).forEach(TopicNames::check);
    String changelog = InternalTopics.changelog(name, wanted.name());
    Graph.Name taken =
        names.values().stream()
            .filter(each -> InternalTopics.changelog(name, each.name()).equals(changelog))
            .findFirst()
            .orElse(null);
    if (taken != null) {
      throw new IllegalArgumentException(
          "the name %s is taken by %s: give this one another"
              .formatted(taken.name(), taken.describe()));
    }
    if (wanted.kind().isRepartitioning()) {
      requireNoInput(wanted.name());
    } else if (wanted.kind() == NameKind.FOREIGN_KEY_JOIN) {
      requireNoInput(wanted.name() + ".requests");
      requireNoInput(wanted.name() + ".answers");
    }
    names.put(wanted.name(), wanted);
  }

  /** Tasks are known by the names of their inputs. */
  private void requireNoInput(String wanted) {
    if (inputNames.contains(wanted)) {
      throw new IllegalArgumentException(
          wanted
              + " would be the name of a repartitioning and of a topic that is read: give the repartitioning another");
    }
  }

  private static String checked(String name) {
    if (!NAME.matcher(Objects.requireNonNull(name, "name")).matches()) {
      throw new IllegalArgumentException(
          "'" + name + "' can't be a name: it takes letters, digits, dashes and underscores");
    }
    return name;
  }

  /** Checks that a user's topic can be read in this way. */
  private <K, V> Source<K, V> readable(
      TypedTopic<K, V> topic, Source.Kind kind, Optional<Function<? super V, Instant>> timestamp) {
    requireOpen();
    var source = new Source<>(topic.name(), topic, kind, false, timestamp);
    if (uses.containsKey(topic.name())) {
      uses.get(topic.name()).requireShareable(source);
    } else if (topicsRead.contains(topic.name())) {
      throw new IllegalArgumentException(
          topic.name() + " is read already: use that stream or table again");
    } else {
      requireNoInput(topic.name());
    }
    return source;
  }

  private Node.Input use(Source<?, ?> source) {
    if (uses.containsKey(source.topicName())) {
      return uses.get(source.topicName()).share();
    }
    var topic = new TopicUses(this, source);
    uses.put(source.topicName(), topic);
    inputNames.add(source.name());
    return topic.firstOutput();
  }

  private synchronized void requireOpen() {
    if (finished != null) {
      throw new IllegalStateException(
          name + " has been started, and can't be changed any more: describe all of it first");
    }
  }

  /** For the other side of a join or a merge. */
  void requireOwn(Description other) {
    if (other != this) {
      throw new IllegalArgumentException(
          "a stream or table of another Streams ("
              + other.name
              + ") can't be used in "
              + name
              + ": write it to a topic there, and read that here");
    }
  }
}
