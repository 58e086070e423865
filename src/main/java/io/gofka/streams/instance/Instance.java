package io.gofka.streams.instance;

import io.gofka.client.ConsumerStatus.State;
import io.gofka.client.GofkaException;
import io.gofka.common.Loggers;
import io.gofka.streams.RunningStreams;
import io.gofka.streams.StreamsStatus.Phase;
import io.gofka.streams.access.ClusterAccess;
import io.gofka.streams.access.Commits;
import io.gofka.streams.access.Member;
import io.gofka.streams.access.Threads;
import io.gofka.streams.assign.Membership;
import io.gofka.streams.query.QueryRouter;
import io.gofka.streams.state.StoreException;
import io.gofka.streams.state.UnknownFormatException;
import io.gofka.streams.status.DropRecords;
import io.gofka.streams.task.InstanceStatus;
import io.gofka.streams.task.TaskStatus;
import io.gofka.streams.topology.Topology;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * One instance of an application, on its loop. It prepares the topics, opens the store, loads the
 * global tables, and only then joins its group, so that it gets no task that it can't run.
 */
public final class Instance {
  private static final Logger LOG = Loggers.of(Instance.class);

  // The steps of closing. Together they take at most 30 seconds.
  private static final long COMMIT_MS = 12_000;
  private static final long LEAVE_MS = 5_000;
  private static final long DISCONNECT_MS = 3_000;
  private static final long CLOSE_STORE_MS = 9_000;

  private final Topology topology;
  private final InstanceOptions options;
  private final ClusterAccess access;
  private final Threads threads;
  private final StoreOpener opener;
  private final long startedAtMs;

  /** Until it is closed; {@code working} ends before that, when nothing more is committed. */
  private final Scope life;

  private final Scope working;
  private final Warnings warnings;
  private final Workers workers;
  private final StatusTopic statusTopic;
  private final Topics topics;
  private final QueryRouter queries;

  // For any thread.
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** These five are {@code null} until the start has got so far. */
  private volatile LocalTasks tasks;

  private DropTopic drops;
  private Future<StoreOpener.Opened> store;
  private volatile Member member;
  private SharedTime time;

  private Optional<Throwable> failure = Optional.empty();
  private Optional<String> stopCause = Optional.empty();
  private volatile boolean isClosing;
  private volatile boolean isPaused;

  private Instance(
      Topology topology,
      InstanceOptions options,
      ClusterAccess access,
      Threads threads,
      StoreOpener opener) {
    this.topology = topology;
    this.options = options;
    this.access = access;
    this.threads = threads;
    this.opener = opener;
    this.startedAtMs = threads.now().timestampMs();
    this.warnings = new Warnings(topology.name(), threads);
    this.life = new Scope(threads, warnings, this::fail);
    this.working = life.inner();
    this.workers = new Workers(threads, options.parallelism());
    this.statusTopic = new StatusTopic(topology.name(), working, access, threads);
    this.topics = new Topics(topology, working, access, statusTopic);
    this.queries = new QueryRouter(topology.name(), access, threads);
  }

  /**
   * From any thread. The instance closes {@code access} and its store when it ends. Its {@code
   * close()} waits only where {@link Threads#mayWait}.
   */
  public static RunningStreams start(
      Topology topology,
      InstanceOptions options,
      ClusterAccess access,
      Threads threads,
      StoreOpener store) {
    Instance instance = new Instance(topology, options, access, threads, store);
    threads.onLoop(() -> instance.working.run(() -> instance.topics.prepare(instance::openStore)));
    return new StartedInstance(instance, threads);
  }

  private void openStore(UUID application) {
    queries.onLayout(topics.layout());
    var dropRecords = new DropRecords(topology.name(), application);
    drops = new DropTopic(dropRecords, topology.graph(), working, access, threads);
    store = threads.onWorker(() -> opener.open(application));
    working.when(
        store,
        opened ->
            working.when(
                threads.onWorker(() -> new LocalStates(opened.store())),
                states -> loadGlobalTables(states, idOf(opened))));
  }

  private String idOf(StoreOpener.Opened opened) {
    return options
        .instanceId()
        .orElseGet(() -> opened.id().orElseGet(threads::randomId).toString());
  }

  private void loadGlobalTables(LocalStates states, String id) {
    GlobalTables globals = new GlobalTables(working, access, topics, states, workers, queries);
    statusTopic.report(id, topology, this::status, warnings);
    topics.onChanged(globals::onTopicsChanged);
    working.when(globals.load(), loaded -> join(states, globals, id));
  }

  private void join(LocalStates states, GlobalTables globals, String id) {
    Membership membership = new Membership(options.parallelism(), options.standbys(), startedAtMs);
    tasks = new LocalTasks(working, membership, topics, states);
    member = access.join(topics.inputs(), options.instanceId(), tasks);
    Commits commits = access.commits(topology.name() + "." + id, member);
    time = new SharedTime(working, access, topics, warnings);
    Parts parts =
        new Parts(
            threads,
            access,
            member,
            globals,
            new KeySampler(working, access, topics.layout(), options.startAt(), workers.newLane()),
            options,
            topics,
            workers,
            states,
            new Readers(working, access),
            new Readers(working, access),
            new Committer(working, commits, time.floors(), options.commitEveryMs(), warnings),
            drops,
            new Calls(working, threads),
            new ConcurrentHashMap<>(),
            new CommittedInputs(working, access, topics, warnings),
            time,
            new BacklogChecks(working, access, topics),
            warnings,
            queries,
            () -> isPaused,
            this::stop);
    tasks.start(member, parts, globals::uses);
    topics.onChanged(tasks::onTopicsChanged);
    globals.beforeReload(tasks::openAgain);
    TaskMeters.start(access.observer().meters(), topology.name(), working, this::status);
    parts.committer().start();
    parts.committed().start();
    time.start();
    working.when(tasks.ready(), ready::complete);
  }

  /** From any thread. */
  List<TaskStatus> status() {
    LocalTasks known = tasks;
    List<TaskStatus> all = known == null || closed.isDone() ? List.of() : known.status();
    return isPaused ? all.stream().map(TaskStatus::paused).toList() : all;
  }

  /** From any thread. */
  InstanceStatus health() {
    if (closed.isDone()) { // The failure was noted before that.
      State end = closed.isCompletedExceptionally() ? State.FAILED : State.CLOSED;
      return new InstanceStatus(
          end, failure.filter(any -> end == State.FAILED), Optional.empty(), false, List.of());
    }
    List<TaskStatus> all = status();
    return new InstanceStatus(
        state(all), Optional.empty(), topics.problem(), access.isReached(), all);
  }

  private State state(List<TaskStatus> all) {
    boolean isReady = ready.isDone();
    if (isClosing) {
      return State.CLOSING;
    } else if (!isReady) {
      return State.STARTING;
    } else if (isPaused) {
      return State.PAUSED;
    }
    boolean restores = all.stream().anyMatch(task -> task.phase() == Phase.RESTORING);
    return restores || member.isRebalancing() ? State.REBALANCING : State.RUNNING;
  }

  /** From any thread. Each task notices it at its next turn, within a second. */
  void setPaused(boolean paused) {
    isPaused = paused;
  }

  /** From any thread. */
  CompletableFuture<Void> completeUntil(Instant until) {
    return ready.thenCompose(
        any -> {
          CompletableFuture<Void> stored = new CompletableFuture<>();
          if (closed.isDone()) { // The loop may be gone.
            stored.completeExceptionally(whyEnded());
          } else {
            threads.onLoop(() -> store(until, stored));
          }
          return stored;
        });
  }

  private void store(Instant until, CompletableFuture<Void> stored) {
    if (working.hasEnded()) {
      stored.completeExceptionally(whyEnded());
    } else {
      statusTopic.complete(until, stored);
    }
  }

  QueryRouter queries() {
    return queries;
  }

  CompletableFuture<Void> ready() {
    return ready;
  }

  CompletableFuture<Void> closed() {
    return closed;
  }

  /** Commits what has been processed, and ends. */
  void close() {
    if (!isClosing) {
      isClosing = true;
      life.run(
          () -> {
            if (tasks == null) {
              end();
            } else {
              working.waitFor(tasks.close(), COMMIT_MS, this::end);
            }
          });
    }
  }

  /** The same, for a reason of its own. */
  private void stop(String problem, Throwable cause) {
    stopCause = stopCause.or(() -> Optional.of(problem));
    noteFailure(cause);
    close();
  }

  /** Ends without another commit. */
  private void fail(Throwable cause) {
    noteFailure(cause);
    isClosing = true;
    end();
  }

  private void noteFailure(Throwable cause) {
    if (failure.isEmpty()) {
      failure = Optional.of(cause);
      boolean explainsItself =
          cause instanceof GofkaException
              || cause instanceof StoreException
              || cause instanceof UnknownFormatException;
      stopCause =
          stopCause.or(
              () -> Optional.ofNullable(explainsItself ? cause.getMessage() : cause.toString()));
      if (explainsItself) {
        LOG.error("{} stops: {}", topology.name(), cause.getMessage());
      } else {
        LOG.error("{} stops", topology.name(), cause);
      }
    }
  }

  private void end() {
    if (working.hasEnded()) {
      return;
    }
    working.end();
    queries.close(whyEnded());
    Runnable closeStore = () -> attempt(this::closeStore, CLOSE_STORE_MS, this::onEnded);
    attempt(this::leave, LEAVE_MS, () -> attempt(access::close, DISCONNECT_MS, closeStore));
  }

  /** A step that fails or hangs must not keep the others from being done. */
  private void attempt(Supplier<Future<?>> step, long limitMs, Runnable next) {
    life.waitFor(Future.succeededFuture().compose(any -> step.get()), limitMs, next);
  }

  private Future<?> leave() {
    // After a fencing, the report has the name of the process that has taken over.
    boolean isFenced = failure.filter(GofkaException.Fenced.class::isInstance).isPresent();
    return Future.join(
        member == null ? Future.succeededFuture() : member.leave(),
        isFenced
            ? Future.succeededFuture()
            : statusTopic.close(time == null ? List.of() : time.floors().takeNews(), stopCause));
  }

  private Future<?> closeStore() {
    return store == null
        ? Future.succeededFuture()
        : store.compose(opened -> threads.onWorker(Executors.callable(opened.close())));
  }

  private void onEnded() {
    life.end();
    failure.ifPresentOrElse(closed::completeExceptionally, () -> closed.complete(null));
    ready.completeExceptionally(whyEnded());
  }

  private Throwable whyEnded() {
    return failure.orElseGet(() -> new IllegalStateException(topology.name() + " has been closed"));
  }
}
