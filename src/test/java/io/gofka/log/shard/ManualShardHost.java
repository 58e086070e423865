package io.gofka.log.shard;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.HeapShare;
import io.gofka.common.ManualClock;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.disk.WriteBack;
import io.gofka.log.journal.Journal;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogDirState;
import io.gofka.log.message.PartitionsInTransaction;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.log.replica.ReplicasUnusable;
import io.gofka.log.report.ShardStopped;
import io.gofka.log.shard.work.ShardPools;
import io.gofka.log.shard.work.TransferThrottles;
import io.gofka.log.tier.Uploader;
import io.gofka.log.tier.read.RemoteReads;
import io.gofka.platform.bucket.Bucket;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Announcement;
import io.gofka.platform.bus.Loop;
import io.gofka.platform.bus.Pool;
import io.gofka.platform.bus.ToBroker;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.RemoteConfig;
import io.gofka.platform.config.RemoteRequests;
import io.gofka.platform.disk.Disk;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** A shard's world in one thread: work is done when the test says so, and time is the test's. */
public class ManualShardHost implements Loop {
  public static final long NOW = 1_700_000_000_000L;

  private static final ShardPools POOLS = ShardPools.of(0);

  private record Timer(long id, long dueMs, Runnable action) {}

  private final Deque<Runnable> ordered = new ArrayDeque<>();
  private final Deque<Runnable> beside = new ArrayDeque<>();
  private final Deque<Runnable> cleaning = new ArrayDeque<>();
  private final Deque<Runnable> writes = new ArrayDeque<>();
  private final Deque<Runnable> soon = new ArrayDeque<>();
  private final PriorityQueue<Timer> timers =
      new PriorityQueue<>((a, b) -> Long.compare(a.dueMs, b.dueMs));
  private final Deque<Sent<FollowerMessage>> toLeaders = new ArrayDeque<>();
  private final Deque<Sent<LeaderMessage>> toFollowers = new ArrayDeque<>();
  private final Deque<IsrRequest> isrChanges = new ArrayDeque<>();
  private List<WriteBack> writeBack = List.of();
  private List<LogDirState> directories = List.of();
  private List<TopicIdPartition> unusable = List.of();
  private Optional<String> brokenDirectories = Optional.empty();
  private final TransferThrottles throttles = new TransferThrottles(BrokerConfig.DEFAULTS, 0);
  private final ManualClock clock = new ManualClock(0, NOW);
  private final Map<Address<?, ?>, Handler<?, ?>> handlers = new HashMap<>();
  private Optional<String> bootId = Optional.empty();
  private long nextId;
  private Map<String, Journal> journals = Map.of();
  private int workerTasks;
  private boolean onWorker;

  /** Serves the requests of shard 0 of {@code shards}, and returns its resources. */
  public ShardResources connect(int shards) {
    for (int i = 0; i < shards; i++) {
      serveAtOnce(
          ReplicaAddresses.REPLICA_TO_LEADER.at(i),
          (sent, done, failed) -> toLeader(sent.leaderId(), sent.messages()));
      serveAtOnce(
          ReplicaAddresses.REPLICA_TO_FOLLOWER.at(i),
          (sent, done, failed) ->
              toFollower(
                  sent.followerId(),
                  sent.messages(),
                  () -> done.accept(null),
                  () ->
                      failed.accept(
                          new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "no stream"))));
    }
    serveAtOnce(
        ReplicaAddresses.REPLICA_CHANGE_ISRS,
        (asked, answered, failed) -> changeIsrs(asked.changes(), answered, failed));
    serveAtOnce(
        LogAddresses.TRANSACTION_PARTITIONS_ANYWHERE,
        (asked, answered, failed) ->
            transactionQuestions.add(new TransactionQuestion(asked, answered)));
    serveAtOnce(
        LogAddresses.LOG_READ_LAST_META,
        (asked, found, failed) -> beside.add(() -> remote.lastMeta(asked, found, failed)));
    serve(LogAddresses.LOG_COPY_BATCHES.elsewhere(), this::copyBatches);
    serve(LogAddresses.LOG_READ_REMOTE, (asked, read, failed) -> read.accept(remote.read(asked)));
    serve(LogAddresses.LOG_AWAIT_REMOTE, (asked, ended, failed) -> remote.await(asked, ended));
    serve(
        LogAddresses.LOG_FIND_REMOTE, (asked, found, failed) -> remote.find(asked, found, failed));
    return new ShardResources(
        heapBytes,
        true,
        manyLogs,
        () -> writeBack,
        this::pause,
        () -> new UUID(0, nextId++),
        throttles,
        uploads,
        () -> bootId,
        journals);
  }

  /**
   * Reads the journals for the next start. Their writes wait with the work that goes beside.
   *
   * @param maxFileBytes 0 for no journals
   */
  void openJournals(List<? extends Disk> disks, int maxFileBytes) throws IOException {
    journals = new TreeMap<>();
    for (Disk disk : disks) {
      if (maxFileBytes > 0) {
        journals.put(disk.description(), new Journal(disk, 1, heapBytes, maxFileBytes, this));
      }
    }
  }

  /** From the next start on. Without a boot id, each start must expect a power failure. */
  public void boot(String id) {
    bootId = Optional.of(id);
  }

  public TransferThrottles throttles() {
    return throttles;
  }

  @Override
  public long timestampMs() {
    return clock.timestampMs();
  }

  @Override
  public long nowMs() {
    return clock.nowMs();
  }

  /** From now on the rates of this configuration hold. */
  public void throttle(BrokerConfig config) {
    throttles.use(config, clock.nowMs());
  }

  /** From now on so much time passes before each look at the clock, as when the disk is slow. */
  public void pauseBeforeEachLook(long durationMs) {
    clock.advanceWithEachRead(durationMs);
  }

  public void pause(long durationMs) {
    clock.advance(durationMs);
  }

  @Override
  public <T> void work(Pool pool, Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    Runnable begin = () -> queue(pool).add(() -> run(work, done, failed));
    if (pool.equals(Uploader.TRANSFERS)) {
      transfers.add(begin);
    } else {
      begin.run();
    }
  }

  @Override
  public <Q, R> void ask(
      Address<Q, R> address, Q message, Consumer<R> answered, Consumer<Throwable> failed) {
    @SuppressWarnings("unchecked") // An address is served with its own types.
    var handler = (Handler<Q, R>) handlers.get(address);
    handler.handle(message, answered, failed);
  }

  /** The partitions whose leadership the shard wants to hand over. */
  public final Set<TopicIdPartition> handedOver = new HashSet<>();

  @Override
  public <T> void announce(Announcement<T> announcement, T event) {
    if (event instanceof LogDirState.Changed changed) {
      directories = changed.directories();
    } else if (event instanceof ReplicasUnusable replicas) {
      unusable = replicas.partitions();
    } else if (event instanceof TopicIdPartition partition) {
      handedOver.add(partition);
    } else if (!(event instanceof ShardStopped)) {
      brokenDirectories = Optional.of(((LogDirState.AllBroken) event).why());
    }
  }

  /** Answers the requests to an address. */
  public interface Handler<Q, R> {
    void handle(Q message, Consumer<R> answered, Consumer<Throwable> failed);
  }

  /** The handler is called at the end of the turn. */
  private <Q, R> void serve(Address<Q, R> address, Handler<Q, R> handler) {
    serveAtOnce(
        address, (asked, answered, failed) -> soon(() -> handler.handle(asked, answered, failed)));
  }

  /** The handler must answer later. */
  public <Q, R> void serveAtOnce(Address<Q, R> address, Handler<Q, R> handler) {
    handlers.put(address, handler);
  }

  /** Where the work of a pool waits for the test. */
  private Deque<Runnable> queue(Pool pool) {
    if (downloadsHang && pool.name().equals("remote-reads")) {
      return downloads;
    }
    if (pool.equals(POOLS.ordered())) {
      return ordered;
    }
    if (pool.equals(POOLS.writes()) || pool.name().contains("-syncs-")) {
      return writes;
    }
    return pool.equals(ShardPools.cleaner(pool.threads())) ? cleaning : beside;
  }

  private <T> T callOnWorker(Callable<T> work) throws Exception {
    workerTasks++;
    onWorker = true;
    try {
      return work.call();
    } finally {
      onWorker = false;
    }
  }

  /** Whether the caller is work that would not run on the event loop. */
  public boolean isOnWorker() {
    return onWorker;
  }

  /** How many pieces of work have begun. */
  public int workerTasks() {
    return workerTasks;
  }

  private <T> void run(Callable<T> work, Consumer<T> done, Consumer<Throwable> failed) {
    T result;
    try {
      result = callOnWorker(work);
    } catch (Throwable failure) {
      failed.accept(failure);
      return;
    }
    done.accept(result);
  }

  /** How far behind the kernel is from now on. */
  public void writeBack(WriteBack now) {
    writeBack = List.of(now);
  }

  @Override
  public long after(long delayMs, Runnable action) {
    timers.add(new Timer(nextId, clock.nowMs() + delayMs, action));
    return nextId++;
  }

  @Override
  public void cancel(long timer) {
    timers.removeIf(each -> each.id == timer);
  }

  @Override
  public void soon(Runnable action) {
    soon.add(action);
  }

  /** The replicas that were told last to be unusable. */
  public List<TopicIdPartition> unusable() {
    return unusable;
  }

  /** What was told when no directory could be expected to come back. */
  public Optional<String> brokenDirectories() {
    return brokenDirectories;
  }

  /** What was told of the log directories last. */
  public List<LogDirState> directories() {
    return directories;
  }

  public void toLeader(int leaderId, List<FollowerMessage> messages) {
    messages.forEach(each -> toLeaders.add(new Sent<>(leaderId, each)));
  }

  public void toFollower(
      int followerId, List<LeaderMessage> messages, Runnable written, Runnable lost) {
    messages.forEach(each -> toFollowers.add(new Sent<>(followerId, each)));
    soon.add(written);
  }

  /** No other broker answers. */
  public void copyBatches(
      ToBroker<CopyBatches> asked, Consumer<CopyBatches.Copy> copied, Consumer<Throwable> failed) {
    failed.accept(new ApiException(ErrorCode.BROKER_NOT_AVAILABLE, "no connection"));
  }

  public void changeIsrs(
      List<IsrChange> changes, Consumer<List<ErrorCode>> answered, Consumer<Throwable> failed) {
    isrChanges.add(new IsrRequest(changes, answered, failed));
  }

  /** Uploads of pieces, which reach a worker only when the test runs them. */
  final Deque<Runnable> transfers = new ArrayDeque<>();

  private RemoteReads remote;

  /** Work for the bucket that was begun while it hung. */
  public final Deque<Runnable> downloads = new ArrayDeque<>();

  public boolean downloadsHang;

  /** With ten reader threads, and half a second of {@code remote.fetch.max.wait.ms}. */
  public void readFrom(Bucket bucket, long cacheBytes) {
    var config =
        new RemoteConfig(
            "b",
            "r",
            Optional.empty(),
            "",
            "",
            false,
            RemoteRequests.DEFAULT,
            cacheBytes,
            1,
            10,
            500);
    remote = new RemoteReads(bucket, () -> config, this);
  }

  /** Frees the cache, if there is one. */
  public void closeRemote() {
    if (remote != null) {
      remote.close();
    }
  }

  public RemoteReads remote() {
    return remote;
  }

  /** For shards that are started from now on. */
  Optional<Uploader> uploads = Optional.empty();

  /** A question for the coordinator of a transaction. */
  public record TransactionQuestion(
      PartitionsInTransaction asked, Consumer<List<ErrorCode>> answered) {}

  public final List<TransactionQuestion> transactionQuestions = new ArrayList<>();

  /** A message and the broker it is for. */
  record Sent<M>(int brokerId, M message) {}

  /** Changes that the controllers are asked for. */
  record IsrRequest(
      List<IsrChange> changes, Consumer<List<ErrorCode>> answered, Consumer<Throwable> failed) {}

  /** What was sent to leaders. */
  Deque<Sent<FollowerMessage>> toLeaders() {
    return toLeaders;
  }

  /** What was sent to followers; the records are the sender's. */
  Deque<Sent<LeaderMessage>> toFollowers() {
    return toFollowers;
  }

  Deque<IsrRequest> isrChanges() {
    return isrChanges;
  }

  /** One piece of the work that goes in order. */
  public void runOrdered() {
    ordered.remove().run();
  }

  public int timers() {
    return timers.size();
  }

  public int orderedWork() {
    return ordered.size();
  }

  /** One piece of the work that goes beside. */
  public void runBeside() {
    beside.remove().run();
  }

  /** One piece of the work of compaction; whether there was any. */
  public boolean runCleaning() {
    Runnable next = cleaning.poll();
    if (next != null) {
      next.run();
    }
    return next != null;
  }

  /** The write or sync that was given away first. */
  public void runWrite() {
    writes.remove().run();
  }

  /** Writes and syncs that no worker has begun with. */
  public int writes() {
    return writes.size();
  }

  /** The process has ended: what it was about to do is not done. */
  public void forgetWork() {
    timers.clear();
    ordered.clear();
    beside.clear();
    cleaning.clear();
    writes.clear();
    soon.clear();
  }

  /** At most one piece of each kind of work. */
  public void runSome() {
    endTurn();
    for (Deque<Runnable> queue : List.of(beside, writes, ordered)) {
      if (!queue.isEmpty()) {
        queue.remove().run();
      }
    }
  }

  /** Everything that is to be done now. */
  public void runAll() {
    while (!ordered.isEmpty() || !beside.isEmpty() || !writes.isEmpty() || !soon.isEmpty()) {
      Deque<Runnable> next =
          !soon.isEmpty()
              ? soon
              : !beside.isEmpty() ? beside : !writes.isEmpty() ? writes : ordered;
      next.remove().run();
    }
  }

  /** Ends what is going on now: only what was put off until then is done. */
  public void endTurn() {
    while (!soon.isEmpty()) {
      soon.remove().run();
    }
  }

  int workBeside() {
    return beside.size();
  }

  public boolean hasWorkBeside() {
    return !beside.isEmpty();
  }

  /** Lets time pass within what is going on now: no timer can fire. */
  public void elapse(long durationMs) {
    clock.advance(durationMs);
  }

  /** Lets time pass, and timers fire. */
  public void advance(long durationMs) {
    long untilMs = clock.nowMs() + durationMs;
    while (!timers.isEmpty() && timers.element().dueMs <= untilMs) {
      Timer due = timers.remove();
      advanceTo(due.dueMs);
      due.action.run();
    }
    advanceTo(untilMs);
  }

  private void advanceTo(long ms) {
    clock.advance(Math.max(0, ms - clock.nowMs()));
  }

  /** For shards that are started from now on. */
  public long heapBytes = HeapShare.HEAP_BYTES;

  /** For shards that are started from now on. */
  int manyLogs = ShardClosing.MANY_LOGS;
}
