package io.gofka.streams.instance;

import io.gofka.common.Loggers;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.InstanceReport;
import io.gofka.streams.task.Doubt;
import io.gofka.streams.task.TopicShape;
import io.gofka.streams.topology.Graph;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.NameKind;
import io.gofka.streams.topology.Topology;
import io.gofka.streams.topology.Upgrades;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Keeps an upgrade from abandoning records in the repartition topics that this version doesn't
 * read. Old instances may write to them later, so they are watched for as long as they exist.
 */
final class UnusedTopics {
  private static final Logger LOG = Loggers.of(UnusedTopics.class);
  private static final long CHECK_EVERY_MS = 60_000;

  /** A running instance writes two reports in this time. Its clock may differ from this clock. */
  private static final long AWAIT_REPORTS_MS = 12_000;

  private final Topology topology;
  private final Upgrades upgrade;
  private final Topics topics;
  private final StatusTopic status;
  private final Doubts doubts;
  private final Scope scope;
  private final ClusterAccess access;
  private final Set<String> watched;

  /**
   * Of versions that were started after this instance, and may be withdrawn again. No result of
   * this version needs their records.
   */
  private final Set<String> ofLaterVersions = new TreeSet<>();

  /** Their records may be needed, and a lenient application goes on beside them with a doubt. */
  private final Set<String> doubted = new TreeSet<>();

  private boolean hasRebalanced;
  private volatile Optional<String> problem = Optional.empty();

  UnusedTopics(
      Topology topology,
      Upgrades upgrade,
      Topics topics,
      StatusTopic status,
      Doubts doubts,
      Scope scope,
      ClusterAccess access) {
    this.topology = topology;
    this.upgrade = upgrade;
    this.topics = topics;
    this.status = status;
    this.doubts = doubts;
    this.scope = scope;
    this.access = access;
    this.watched = new TreeSet<>(upgrade.unreadTopics());
  }

  /** Refuses the start, or goes on. A version that has run before may return beside a writer. */
  void check(Application found, Runnable next) {
    if (watched.stream().allMatch(topic -> found.writersOf(topic).isEmpty())
        || hasRunBefore(found)) {
      requireEmpty(found, next);
      return;
    }
    readStatusLater(
        scope,
        later -> {
          requireNoWriter(found, later);
          requireEmpty(found, next);
        });
  }

  /** Another version may have joined the group. */
  void onRebalanced() {
    hasRebalanced = true;
  }

  /** Names the records that a later version has left. From any thread. */
  Optional<String> problem() {
    return problem;
  }

  /** The topics whose records are a doubt, or would be. */
  List<String> doubted() {
    return List.copyOf(doubted);
  }

  private boolean hasRunBefore(Application found) {
    return found.versions().stream().map(AppVersion::hash).anyMatch(hash()::equals);
  }

  private String hash() {
    return AppVersion.hashOf(topology.graph());
  }

  private void readStatusLater(Scope during, Consumer<Application> next) {
    during.later(AWAIT_REPORTS_MS, () -> status.read(during, next));
  }

  private void requireNoWriter(Application earlier, Application later) {
    for (String topic : watched) {
      for (InstanceReport writer : later.writersOf(topic)) {
        if (!earlier.reports().contains(writer)) {
          throw upgrade.stillWritten(topic, writer.id());
        }
      }
    }
  }

  private void requireEmpty(Application found, Runnable next) {
    Consumer<Map<String, Long>> onCounted =
        waiting -> {
          if (doubts.isLenient()) {
            requireKnown(found, waiting, () -> goOn(waiting, next));
          } else {
            upgrade.checkWaiting(waiting);
            goOn(waiting, next);
          }
        };
    new WaitingRecords(scope, access, new Readers(scope, access), onCounted)
        .count(topics.partitionsOf(watched));
  }

  /**
   * A lenient application starts beside records if it has been going on beside them. Otherwise this
   * start would abandon the records, which release 0.3.0 refuses, too.
   */
  private void requireKnown(Application found, Map<String, Long> waiting, Runnable next) {
    List<String> unknown =
        waiting.keySet().stream()
            .filter(topic -> !upgrade.mayBeLeftByOldUpgrade(topic) && !doubts.has(subjectOf(topic)))
            .toList();
    if (unknown.isEmpty()) {
      next.run();
      return;
    }
    String own = hash();
    List<String> ofLater =
        found.versions().stream()
            .dropWhile(version -> !version.hash().equals(own))
            .flatMap(version -> version.graph().internalTopics().stream())
            .toList();
    if (!ofLater.containsAll(unknown)) {
      throw upgrade.recordsWait(waiting);
    }
    readStatusLater(
        scope,
        later -> {
          if (later.reports().stream()
              .noneMatch(each -> each.version().equals(own) && !found.reports().contains(each))) {
            throw upgrade.recordsWait(waiting);
          }
          next.run();
        });
  }

  private void goOn(Map<String, Long> waiting, Runnable next) {
    if (!waiting.isEmpty()) {
      LOG.warn("{}: {}", topology.name(), Upgrades.describeWaiting(waiting));
    } else if (!upgrade.unused().isEmpty()) {
      logUnused(upgrade.unused());
    }
    watched.removeAll(waiting.keySet());
    waiting.keySet().stream().filter(upgrade::mustBeEmpty).forEach(doubted::add);
    watched.addAll(doubted);
    updateDoubts(waiting);
    scope.every(CHECK_EVERY_MS, new Watch()::check);
    next.run();
  }

  /**
   * @param abandoned how many records wait in each topic that no instance reads
   */
  private void updateDoubts(Map<String, Long> abandoned) {
    for (String topic : doubted) {
      if (abandoned.containsKey(topic)) {
        doubts.raise(
            new Doubt(
                subjectOf(topic),
                "Results may lack what another version has left: "
                    + Upgrades.describeWaiting(Map.of(topic, abandoned.get(topic)))));
      } else {
        doubts.withdraw(subjectOf(topic));
      }
    }
  }

  private static Doubt.Subject subjectOf(String topic) {
    return new Doubt.Subject(Doubt.Kind.LEFT_RECORDS, List.of(topic));
  }

  private void logUnused(List<Graph.Name> unused) {
    LOG.info(
        "{}: this version doesn't use {}. Once no older version runs, these topics can be deleted: {}",
        topology.name(),
        unused.stream().map(Graph.Name::name).collect(Collectors.joining(", ")),
        unused.stream()
            .flatMap(name -> InternalTopics.withFill(topology.name(), name).stream())
            .filter(topic -> topics.shape(topic).isPresent())
            .collect(Collectors.joining(", ")));
  }

  /**
   * Stops the instance when records wait in a topic that no running instance reads. A later
   * version's records are only reported if no result of this version lacks them, so that a failed
   * trial doesn't stop the other instances. A lenient application goes on in both cases.
   */
  private final class Watch {
    /** A topic may be deleted at any moment, so a failed check is only repeated. */
    private final Scope watching =
        scope.inner(
            cause -> LOG.debug("{}: unused topics can't be checked", topology.name(), cause));

    private final Readers readers = new Readers(watching, access);
    private Scope round = watching.inner();
    private Map<String, TopicShape> existing = Map.of();

    void check() {
      round.end();
      round = watching.inner();
      if (hasRebalanced) {
        status.read(round, this::onVersions);
      } else {
        countRecords();
      }
    }

    private void onVersions(Application found) {
      hasRebalanced = false;
      found.names().stream()
          .filter(name -> name.kind() == NameKind.REPARTITIONING)
          .forEach(name -> ofLaterVersions.addAll(InternalTopics.of(topology.name(), name)));
      topology.graph().internalTopics().forEach(ofLaterVersions::remove);
      upgrade.unreadTopics().forEach(ofLaterVersions::remove);
      watched.addAll(ofLaterVersions);
      for (String topic : List.copyOf(ofLaterVersions)) {
        if (found.versions().stream()
            .anyMatch(version -> version.graph().leadsToResultsOf(topology.graph(), topic))) {
          ofLaterVersions.remove(topic);
          if (doubts.isLenient()) {
            doubted.add(topic);
          }
        }
      }
      countRecords();
    }

    private void countRecords() {
      if (watched.isEmpty()) {
        return;
      }
      round.ask(
          () -> access.describe(watched),
          found -> {
            existing = found;
            ifRecordsWait(found.keySet(), waiting -> findReaders(waiting.keySet()));
          });
    }

    private void findReaders(Set<String> withRecords) {
      status.read(
          round,
          earlier -> readStatusLater(round, later -> stopUnlessRead(withRecords, earlier, later)));
    }

    /** Counts again, since the last reader may have emptied a topic before it stopped. */
    private void stopUnlessRead(Set<String> withRecords, Application earlier, Application later) {
      List<String> unread =
          withRecords.stream()
              .filter(topic -> earlier.reports().containsAll(later.readersOf(topic)))
              .toList();
      ifRecordsWait(unread, this::onAbandoned);
    }

    private void onAbandoned(Map<String, Long> waiting) {
      if (waiting.keySet().stream()
          .allMatch(topic -> ofLaterVersions.contains(topic) || doubted.contains(topic))) {
        updateDoubts(waiting);
        problem = Optional.of(topology.name() + ": " + Upgrades.describeWaiting(waiting));
        problem.ifPresent(LOG::warn);
      } else {
        scope.stopInstance(upgrade.recordsWait(waiting));
      }
    }

    private void ifRecordsWait(Collection<String> counted, Consumer<Map<String, Long>> next) {
      Consumer<Map<String, Long>> onCounted =
          waiting -> {
            if (waiting.isEmpty()) {
              problem = Optional.empty();
              updateDoubts(waiting);
            } else {
              next.accept(waiting);
            }
          };
      new WaitingRecords(round, access, readers, onCounted)
          .count(Topics.partitionsOf(counted, existing));
    }
  }
}
