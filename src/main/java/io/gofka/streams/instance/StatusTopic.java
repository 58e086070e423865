package io.gofka.streams.instance;

import io.gofka.client.value.RecordToSend.EncodedRecord;
import io.gofka.common.TopicPartition;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Threads;
import io.gofka.streams.state.UnknownFormatException;
import io.gofka.streams.status.AppVersion;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.Completion;
import io.gofka.streams.status.LastStop;
import io.gofka.streams.status.Reporter;
import io.gofka.streams.status.StatusReader;
import io.gofka.streams.status.StatusRecords;
import io.gofka.streams.status.TimeRecords;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.streams.topology.Layout;
import io.gofka.streams.topology.Topology;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The instance's side of {@code APP.streams}. */
final class StatusTopic {
  private final String name;
  private final Scope scope;
  private final ClusterAccess access;
  private final Threads threads;
  private final StatusRecords records;
  private final TopicPartition partition;
  private final Readers readers;
  private Future<Void> reporting = Future.succeededFuture();
  private String reportsAs;
  private boolean isOpen;

  StatusTopic(String application, Scope scope, ClusterAccess access, Threads threads) {
    this.name = application;
    this.scope = scope;
    this.access = access;
    this.threads = threads;
    this.records = new StatusRecords(application);
    this.partition = new TopicPartition(InternalTopics.streams(application), 0);
    this.readers = new Readers(scope, access);
  }

  /** Creates the topic and gives the application an identity, unless it has them. */
  void open(Consumer<Application> next) {
    scope.ask(
        () -> access.create(partition.topic(), 1, StatusRecords.TOPIC_SETTINGS),
        created -> read(next));
  }

  private void read(Consumer<Application> next) {
    read(scope, found -> onRead(found, next));
  }

  /** Reads the whole topic. Only one such reading may run at a time. */
  void read(Scope during, Consumer<Application> next) {
    readers.readAll(
        partition,
        during,
        () -> new StatusReader(name),
        (reader, record) -> reader.add(record.key(), record.value()),
        reader -> next.accept(reader.application()));
  }

  private void onRead(Application application, Consumer<Application> next) {
    if (!application.unreadVersions().isEmpty()) {
      throw new UnknownFormatException(
          partition.topic() + " has " + application.unreadVersions().get(0));
    }
    if (application.identity().isPresent()) {
      isOpen = true;
      next.accept(application);
    } else {
      // Each try has its own id. If the first one came again, compaction would move it behind
      // others.
      scope.ask(
          () ->
              access.send(List.of(records.identity(threads.randomId(), scope.now().timestampMs()))),
          sent -> read(next));
    }
  }

  /** Also deletes the last stop, and the reports of instances that have died long ago. */
  void addVersion(Layout layout, Application before, Runnable next) {
    long timestampMs = scope.now().timestampMs();
    List<EncodedRecord> all = new ArrayList<>();
    all.add(records.strictness(timestampMs));
    all.add(records.version(AppVersion.of(layout), timestampMs));
    before.expired(timestampMs).forEach(dead -> all.add(records.gone(dead, timestampMs)));
    before.lastStop().ifPresent(stop -> all.add(records.startedAgain(timestampMs)));
    scope.ask(() -> access.send(all), sent -> next.run());
  }

  void onLayoutChanged(Layout layout) {
    EncodedRecord version = records.version(AppVersion.of(layout), scope.now().timestampMs());
    scope.ask(() -> access.send(List.of(version)), sent -> {});
  }

  /** Reports now, and then whenever that is due. One that fails isn't repeated. */
  void report(
      String instance, Topology topology, Supplier<List<TaskStatus>> tasks, Warnings warnings) {
    reportsAs = instance;
    Reporter reporter =
        new Reporter(instance, AppVersion.hashOf(topology.graph()), scope.now().nowMs());
    Runnable report =
        () -> {
          if (reporting.isComplete()) {
            EncodedRecord record = records.report(reporter.report(tasks.get(), scope.now()));
            boolean publishes = !topology.outputs().topics().isEmpty();
            reporting = access.send(List.of(publishes ? TimeRecords.publishing(record) : record));
            scope.when(
                reporting,
                sent -> {},
                cause ->
                    warnings.warn(
                        StatusTopic.class,
                        "The status can't be written: " + cause.getMessage(),
                        Optional.empty()));
          }
        };
    report.run();
    scope.every(
        Reporter.CHECK_EVERY_MS,
        () -> {
          if (reporter.isDue(tasks.get(), scope.now().nowMs())) {
            report.run();
          }
        });
  }

  /** See {@link Completion}. */
  void complete(Instant until, CompletableFuture<Void> stored) {
    Future<Void> sent =
        Future.succeededFuture()
            .map(any -> Completion.record(name, until, scope.now().timestampMs()))
            .compose(record -> access.send(List.of(record)));
    sent.onComplete(stored::complete, stored::completeExceptionally);
  }

  /** Writes some last records, and deletes the report. Call it when the scope has ended. */
  Future<Void> close(List<EncodedRecord> last, Optional<String> stopCause) {
    long timestampMs = scope.now().timestampMs();
    List<EncodedRecord> all = new ArrayList<>(last);
    stopCause
        .filter(any -> isOpen)
        .ifPresent(cause -> all.add(records.stop(new LastStop(cause, timestampMs))));
    if (reportsAs != null) {
      all.add(records.gone(reportsAs, timestampMs));
    }
    return all.isEmpty() ? Future.succeededFuture() : access.send(all);
  }
}
