package io.gofka.streams.instance;

import io.gofka.client.GofkaException;
import io.gofka.common.Loggers;
import io.gofka.common.ShellCommand;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.StatusRecords;
import io.gofka.streams.task.TopicShape;
import io.gofka.streams.topology.Fill;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Topology;
import io.gofka.streams.topology.Upgrades;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;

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
  private final String dropCounts;
  private final Set<String> inputs = new TreeSet<>();

  /** Read by tasks, on workers. */
  private final Map<String, TopicShape> shapes = new ConcurrentHashMap<>();

  /** The topics that only {@code send} has named. */
  private final Map<String, Future<Void>> named = new TreeMap<>();

  /** The user's topics that were missing when they were first needed. For any thread. */
  private final Set<String> awaited = new ConcurrentSkipListSet<>();

  /** {@code null} until the earlier versions are known. */
  private volatile UnusedTopics unused;

  private Layout layout;
  private Layout first;
  private final List<Runnable> onChanged = new ArrayList<>();

  Topics(Topology topology, Scope scope, ClusterAccess access, StatusTopic status) {
    this.topology = topology;
    this.scope = scope;
    this.access = access;
    this.status = status;
    this.dropCounts = InternalTopics.dropCounts(topology.name());
    topology.sources().forEach(source -> inputs.add(source.topicName()));
  }

  /**
   * @param next gets the identity of the application, when all topics are there
   */
  void prepare(Consumer<UUID> next) {
    awaitOfUser(
        topology.userTopics(),
        () -> {
          layOut(); // Refuses topics that don't fit, before anything is created.
          status.open(found -> prepare(found, () -> next.accept(found.identity().orElseThrow())));
        });
  }

  private void prepare(Application application, Runnable next) {
    Set<String> ofAllVersions = new TreeSet<>(topology.graph().internalTopics());
    Stream.concat(application.names().stream(), topology.graph().names().stream())
        .forEach(name -> ofAllVersions.addAll(topicsOf(name)));
    ofAllVersions.add(dropCounts);
    List<Graph> versions = application.versions().stream().map(AppVersion::graph).toList();
    describeUntilStable(
        ofAllVersions,
        () -> {
          var upgrade = new Upgrades(versions, shapes::containsKey, topology);
          unused = new UnusedTopics(topology, upgrade, this, status, scope, access);
          Runnable add = () -> addVersion(application, upgrade.fills(), next);
          unused.check(application, () -> checkKeys(upgrade, () -> checkFills(upgrade, add)));
        });
  }

  private void addVersion(Application application, List<Fill> fills, Runnable next) {
    Layout planned = layOut();
    Map<String, Integer> own = new LinkedHashMap<>();
    own.put(dropCounts, 1);
    topology.graph().internalTopics().forEach(topic -> own.put(topic, planned.partitions(topic)));
    fills.forEach(fill -> own.put(fill.changelog(), planned.tasksWith(fill.node())));
    for (String name : fills.stream().map(Fill::name).distinct().toList()) {
      LOG.info("{}: {} is new, and first gets the rows that are there", topology.name(), name);
    }
    List<String> ofFills = Fill.possibleIn(topology).stream().map(Fill::changelog).toList();
    Runnable onAllThere =
        () -> {
          layout = layOut(); // Another instance may have been first, with other numbers.
          Stream.concat(own.keySet().stream(), existingFills().map(Fill::changelog))
              .filter(InternalTopics::isChangelog)
              .forEach(this::requireKept);
          first = layout;
          scope.every(LOOK_FOR_GROWTH_MS, this::refresh);
          next.run();
        };
    // The version comes first, since a reset deletes only the topics that a version names.
    status.addVersion(
        planned,
        application,
        () ->
            create(
                missingOf(own.keySet()),
                own,
                () -> await(own.keySet(), () -> describeUntilStable(ofFills, onAllThere))));
  }

  private Stream<Fill> existingFills() {
    return Fill.possibleIn(topology).stream().filter(fill -> shapes.containsKey(fill.changelog()));
  }

  /** Refuses a new key codec for a changelog that has never had a record. */
  private void checkKeys(Upgrades upgrade, Runnable next) {
    Map<String, GofkaException> ifEmpty = new TreeMap<>(upgrade.withKeysToCheck());
    if (ifEmpty.isEmpty()) {
      next.run();
      return;
    }
    List<String> existing = ifEmpty.keySet().stream().filter(shapes::containsKey).toList();
    scope.ask(
        () -> access.ends(partitionsOf(existing)),
        ends -> {
          ends.forEach(
              (partition, log) -> {
                if (log.highWatermark() > 0) {
                  ifEmpty.remove(partition.topic());
                }
              });
          if (!ifEmpty.isEmpty()) {
            throw ifEmpty.values().iterator().next();
          }
          next.run();
        });
  }

  /**
   * Refuses what is left from a table whose topics were deleted. Its progress would keep a new
   * table of that name empty, and an aggregate behind it would count the rows twice.
   */
  private void checkFills(Upgrades upgrade, Runnable next) {
    Map<String, GofkaException> unlessEmpty = new TreeMap<>(upgrade.behindFills());
    unlessEmpty.keySet().retainAll(shapes.keySet());
    existingFills()
        .filter(fill -> upgrade.isNew(fill.name()))
        .forEach(fill -> unlessEmpty.put(fill.changelog(), leftOver(fill)));
    if (unlessEmpty.isEmpty()) {
      next.run();
      return;
    }
    scope.ask(
        () -> access.ends(partitionsOf(unlessEmpty.keySet())),
        ends -> {
          ends.forEach(
              (partition, log) -> {
                if (log.highWatermark() > 0) {
                  throw unlessEmpty.get(partition.topic());
                }
              });
          next.run();
        });
  }

  private static GofkaException leftOver(Fill fill) {
    return new GofkaException.Refused(
        "%1$s is left from a table whose other topics are gone. Delete %1$s too, and start again"
            .formatted(fill.changelog()),
        null);
  }

  /** Somebody else may have created it, or a tool that copies topics without their settings. */
  private void requireKept(String changelog) {
    if (shapes.get(changelog).deletesOld()) {
      throw new GofkaException.Refused(
          "The cleanup.policy of %s includes delete, so the state in it would expire. Change that by: %s"
              .formatted(
                  changelog,
                  ShellCommand.of("gofka configs set topic %s cleanup.policy=compact", changelog)),
          null);
    }
  }

  private List<String> topicsOf(Graph.Name name) {
    return InternalTopics.withFill(topology.name(), name);
  }

  /**
   * One after the other, from the last: fills, then joins, then their tables. Another instance, or
   * a start after a crash, concludes from the topics that exist whether a join needs a fill.
   */
  private void create(List<String> topics, Map<String, Integer> partitions, Runnable next) {
    if (topics.isEmpty()) {
      next.run();
      return;
    }
    String last = topics.get(topics.size() - 1);
    scope.ask(
        () -> access.create(last, partitions.get(last), settingsOf(last)),
        created -> create(topics.subList(0, topics.size() - 1), partitions, next));
  }

  private Map<String, String> settingsOf(String topic) {
    if (topic.equals(dropCounts)) {
      return StatusRecords.TOPIC_SETTINGS;
    }
    return InternalTopics.isChangelog(topic) ? CHANGELOG : REPARTITION;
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
          found.forEach(this::note);
          next.run();
        });
  }

  /** Each topic is described at another moment, while another instance may be creating them. */
  private void describeUntilStable(Collection<String> topics, Runnable next) {
    List<String> missing = missingOf(topics);
    if (missing.isEmpty()) {
      next.run();
      return;
    }
    describe(
        missing,
        () -> {
          if (missingOf(missing).equals(missing)) {
            next.run();
          } else {
            describeUntilStable(missing, next);
          }
        });
  }

  /** Tasks never get fewer: a broker that is behind may not know of the latest partitions. */
  private void note(String topic, TopicShape shape) {
    TopicShape known = shapes.get(topic);
    if (known == null || shape.partitions() >= known.partitions() || !inputs.contains(topic)) {
      shapes.put(topic, shape);
    }
  }

  private List<String> missingOf(Collection<String> topics) {
    return topics.stream().filter(topic -> !shapes.containsKey(topic)).toList();
  }

  private void await(Collection<String> topics, Runnable next) {
    describe(topics, () -> awaitMissing(missingOf(topics), next));
  }

  private void awaitOfUser(Collection<String> topics, Runnable next) {
    describe(
        topics,
        () -> {
          List<String> missing = missingOf(topics);
          awaited.addAll(missing);
          waitingFor(missing).ifPresent(LOG::warn);
          awaitMissing(missing, next);
        });
  }

  /** From any thread. */
  Optional<String> problem() {
    return waitingFor(missingOf(awaited))
        .or(() -> Optional.ofNullable(unused).flatMap(UnusedTopics::problem));
  }

  void onRebalanced() {
    unused.onRebalanced();
  }

  private Optional<String> waitingFor(List<String> missing) {
    return missing.stream()
        .findFirst()
        .map(
            example ->
                "%s waits for topics that don't exist: %s. Create them, for instance by: %s"
                    .formatted(
                        topology.name(),
                        String.join(", ", missing),
                        ShellCommand.of("gofka topics create %s", example)));
  }

  private void awaitMissing(List<String> missing, Runnable next) {
    if (missing.isEmpty()) {
      next.run();
    } else {
      scope.later(LOOK_FOR_MISSING_MS, () -> await(missing, next));
    }
  }

  /** Completes when a topic that {@code send} has named exists. */
  Future<Void> known(String topic) {
    if (!named.containsKey(topic)) {
      Promise<Void> known = Promise.promise();
      named.put(topic, known.future());
      awaitOfUser(List.of(topic), known::complete);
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
          if (inputs.stream()
              .anyMatch(topic -> shapes.get(topic).partitions() != layout.partitions(topic))) {
            layout = layOut();
            status.onLayoutChanged(layout);
          }
          onChanged.forEach(Runnable::run);
        });
  }

  /** Of all subtopologies. */
  Set<String> inputs() {
    return Collections.unmodifiableSet(inputs);
  }

  Layout layout() {
    return layout;
  }

  /** From any thread. */
  Optional<TopicShape> shape(String topic) {
    return Optional.ofNullable(shapes.get(topic));
  }

  List<TopicPartition> partitionsOf(Collection<String> topics) {
    return partitionsOf(topics, shapes);
  }

  static List<TopicPartition> partitionsOf(
      Collection<String> topics, Map<String, TopicShape> shapes) {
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
