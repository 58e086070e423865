package io.gofka.streams.instance;

import io.gofka.common.Loggers;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.status.Application;
import io.gofka.streams.task.TopicShape;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Source;
import io.gofka.streams.topology.Topology;
import io.gofka.streams.topology.Upgrades;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Waits for the user's topics, creates the internal ones, and notices when partitions are added.
 */
final class Topics {
  private static final Logger LOG = Loggers.of(Topics.class);
  private static final long LOOK_FOR_MISSING_MS = 500;
  private static final long LOOK_FOR_GROWTH_MS = 30_000;

  /** Only segments that are complete are compacted or deleted. */
  private static final String SEGMENT_BYTES = String.valueOf(64 << 20);

  private static final Map<String, String> CHANGELOG =
      Map.of(
          "cleanup.policy",
          "compact",
          "delete.retention.ms",
          String.valueOf(Checkpoints.TOMBSTONES_KEPT_MS),
          "segment.bytes",
          SEGMENT_BYTES);
  private static final Map<String, String> REPARTITION =
      Map.of(
          "cleanup.policy", "delete",
          "retention.ms", "-1",
          "retention.bytes", "-1",
          "segment.bytes", SEGMENT_BYTES);

  private final Topology topology;
  private final Scope scope;
  private final ClusterAccess access;
  private final StatusTopic status;

  /** Read by tasks, on workers. */
  private final Map<String, TopicShape> shapes = new ConcurrentHashMap<>();

  /** The topics that only {@code send} has named. */
  private final Map<String, Future<Void>> named = new TreeMap<>();

  private Layout layout;
  private Layout first;
  private final List<Runnable> onChanged = new ArrayList<>();

  Topics(Topology topology, Scope scope, ClusterAccess access, StatusTopic status) {
    this.topology = topology;
    this.scope = scope;
    this.access = access;
    this.status = status;
  }

  /**
   * @param next gets the identity of the application, when all topics are there
   */
  void prepare(Consumer<UUID> next) {
    await(
        topology.userTopics(),
        Level.INFO,
        () -> {
          layOut(); // Topics that don't fit are refused before anything is created.
          status.open(
              application -> {
                Set<String> internal = new TreeSet<>(topology.graph().internalTopics());
                application.names().forEach(name -> internal.addAll(topicsOf(name)));
                describe(
                    internal,
                    () ->
                        create(
                            application, () -> next.accept(application.identity().orElseThrow())));
              });
        });
  }

  private List<String> topicsOf(Graph.Name name) {
    return InternalTopics.of(topology.name(), name);
  }

  private void create(Application application, Runnable next) {
    checkUpgrade(application);
    Layout planned = layOut();
    Map<String, Map<String, String>> settings = new TreeMap<>();
    topology.states().forEach(state -> settings.put(state.changelog(), CHANGELOG));
    topology.sources().stream()
        .filter(Source::isInternal)
        .forEach(source -> settings.put(source.topicName(), REPARTITION));
    Supplier<Future<CompositeFuture>> createMissing =
        () ->
            Future.all(
                settings.keySet().stream()
                    .filter(topic -> !shapes.containsKey(topic))
                    .map(
                        topic ->
                            access.create(topic, planned.partitions(topic), settings.get(topic)))
                    .toList());
    Runnable onAllThere =
        () -> {
          layout = layOut(); // Another instance may have been first, with other numbers.
          first = layout;
          scope.every(LOOK_FOR_GROWTH_MS, this::refresh);
          next.run();
        };
    // The version comes first, since a reset deletes only the topics that a version names.
    status.addVersion(
        planned,
        application,
        () ->
            scope.ask(createMissing, created -> await(settings.keySet(), Level.DEBUG, onAllThere)));
  }

  /** Of each name, the last version counts: its topics may have been deleted and made again. */
  private void checkUpgrade(Application application) {
    Map<String, Graph.Name> earlier = new TreeMap<>();
    application.versions().stream()
        .flatMap(version -> version.graph().names().stream())
        .filter(name -> topicsOf(name).stream().anyMatch(shapes::containsKey))
        .forEach(name -> earlier.put(name.name(), name));
    Graph graph = topology.graph();
    Upgrades.check(earlier.values(), graph);
    graph.names().forEach(name -> earlier.remove(name.name()));
    if (!earlier.isEmpty()) {
      LOG.info(
          "{}: this version doesn't use {}. Once no older version runs, these topics can be deleted: {}",
          topology.name(),
          String.join(", ", earlier.keySet()),
          earlier.values().stream()
              .flatMap(name -> topicsOf(name).stream())
              .filter(shapes::containsKey)
              .collect(Collectors.joining(", ")));
    }
  }

  private Layout layOut() {
    Map<String, Integer> partitions = new HashMap<>();
    shapes.forEach((topic, shape) -> partitions.put(topic, shape.partitions()));
    return new Layout(topology, partitions);
  }

  private void describe(Collection<String> topics, Runnable next) {
    scope.ask(
        () -> access.describe(topics),
        found -> {
          // A broker that is behind may tell of fewer partitions than another one has.
          found.forEach(
              (topic, shape) ->
                  shapes.merge(
                      topic, shape, (old, now) -> now.partitions() < old.partitions() ? old : now));
          next.run();
        });
  }

  /**
   * @param level of the line that tells which topics are missing
   */
  private void await(Collection<String> topics, Level level, Runnable next) {
    describe(
        topics,
        () -> {
          List<String> missing = topics.stream().filter(each -> !shapes.containsKey(each)).toList();
          if (missing.isEmpty()) {
            next.run();
            return;
          }
          LOG.atLevel(level)
              .log(
                  "{} waits for topics that don't exist: {}. Create them, for instance by: gofka topics create {}",
                  topology.name(),
                  String.join(", ", missing),
                  missing.get(0));
          scope.later(LOOK_FOR_MISSING_MS, () -> await(missing, Level.TRACE, next));
        });
  }

  /** Completes when a topic that {@code send} has named exists. */
  Future<Void> known(String topic) {
    if (!named.containsKey(topic)) {
      Promise<Void> known = Promise.promise();
      named.put(topic, known.future());
      await(List.of(topic), Level.INFO, known::complete);
    }
    return named.get(topic);
  }

  /**
   * @param action after each look at the topics, when the layout may be another one
   */
  void onChanged(Runnable action) {
    onChanged.add(action);
  }

  /** Looks for partitions that have been added. */
  void refresh() {
    Set<String> topics = topology.userTopics();
    topics.addAll(named.keySet());
    describe(
        topics,
        () -> {
          if (topology.sources().stream()
              .map(Source::topicName)
              .anyMatch(topic -> shapes.get(topic).partitions() != layout.partitions(topic))) {
            layout = layOut();
            status.onLayoutChanged(layout);
          }
          onChanged.forEach(Runnable::run);
        });
  }

  Layout layout() {
    return layout;
  }

  /** From any thread. */
  Optional<TopicShape> shape(String topic) {
    return Optional.ofNullable(shapes.get(topic));
  }

  List<TopicPartition> partitionsOf(Collection<String> topics) {
    return topics.stream()
        .flatMap(
            topic ->
                IntStream.range(0, shapes.get(topic).partitions())
                    .mapToObj(number -> new TopicPartition(topic, number)))
        .toList();
  }

  /** Whether an input got this partition after the instance had started. */
  boolean isAdded(TopicPartition input) {
    return input.partition() >= first.partitions(input.topic());
  }
}
