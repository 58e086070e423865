package io.gofka.streams.instance;

import io.gofka.common.Loggers;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.InstanceReport;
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
  private final Scope scope;
  private final ClusterAccess access;
  private final Set<String> watched;

  /**
   * Of versions that were started after this instance, and may be withdrawn again. No result of
   * this version needs their records.
   */
  private final Set<String> ofLaterVersions = new TreeSet<>();

  private boolean hasRebalanced;
  private volatile Optional<String> problem = Optional.empty();

  UnusedTopics(
      Topology topology,
      Upgrades upgrade,
      Topics topics,
      StatusTopic status,
      Scope scope,
      ClusterAccess access) {
    this.topology = topology;
    this.upgrade = upgrade;
    this.topics = topics;
    this.status = status;
    this.scope = scope;
    this.access = access;
    this.watched = new TreeSet<>(upgrade.unreadTopics());
  }

  /** Refuses the start, or goes on. A version that has run before may return beside a writer. */
  void check(Application found, Runnable next) {
    if (watched.stream().allMatch(topic -> found.writersOf(topic).isEmpty())
        || hasRunBefore(found)) {
      requireEmpty(next);
      return;
    }
    readStatusLater(
        scope,
        later -> {
          requireNoWriter(found, later);
          requireEmpty(next);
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

  private boolean hasRunBefore(Application found) {
    String own = AppVersion.hashOf(topology.graph());
    return found.versions().stream().map(AppVersion::hash).anyMatch(own::equals);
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

  private void requireEmpty(Runnable next) {
    Consumer<Map<String, Long>> onCounted =
        waiting -> {
          upgrade.checkWaiting(waiting);
          goOn(waiting, next);
        };
    new WaitingRecords(scope, access, new Readers(scope, access), onCounted)
        .count(topics.partitionsOf(watched));
  }

  private void goOn(Map<String, Long> waiting, Runnable next) {
    if (!waiting.isEmpty()) {
      LOG.warn("{}: {}", topology.name(), Upgrades.describeWaiting(waiting));
    } else if (!upgrade.unused().isEmpty()) {
      logUnused(upgrade.unused());
    }
    watched.removeAll(waiting.keySet());
    scope.every(CHECK_EVERY_MS, new Watch()::check);
    next.run();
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
   * trial doesn't stop the other instances.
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
      if (ofLaterVersions.containsAll(waiting.keySet())) {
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
            } else {
              next.accept(waiting);
            }
          };
      new WaitingRecords(round, access, readers, onCounted)
          .count(Topics.partitionsOf(counted, existing));
    }
  }
}
