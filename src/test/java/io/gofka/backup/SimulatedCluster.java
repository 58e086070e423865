package io.gofka.backup;

import io.gofka.backup.run.BackupSource;
import io.gofka.backup.run.SavedAccess;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.SessionFetcher;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.dashboard.login.Session;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.mirror.copy.CopyStep.SourceLeader;
import io.gofka.mirror.copy.SimulatedSource;
import io.gofka.mirror.copy.SourceLogs;
import io.gofka.mirror.plan.GroupView;
import io.gofka.mirror.plan.Listing;
import io.gofka.mirror.plan.MirrorSelection;
import io.gofka.mirror.plan.SourceReader;
import io.gofka.mirror.plan.SourceView;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.protocol.message.HoldCommitsRequest;
import io.gofka.protocol.message.HoldCommitsResponse;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.tools.admin.TopicListing;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster of {@link SimulatedSource}s as a backup's command sees it, with virtual time. Its logs
 * change between any two events, requests fail, answers are cut or corrupt, and the command is
 * killed.
 */
final class SimulatedCluster implements BackupSource, SourceLogs {
  static final String ID = "simulated";
  static final String GROUP = "billing";

  /** Ends a command as kill -9 does. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  private record Event(long atMs, long serial, Runnable action, boolean outlivesCommand) {}

  /** Records are deleted in "plain", compacted in "table", and lost in "lossy". */
  final Map<String, List<SimulatedSource>> topics = new TreeMap<>();

  final Map<TopicPartition, GroupView.Offset> offsets = new TreeMap<>();
  final Set<String> forbidden = new HashSet<>();
  final Set<String> restoring = new HashSet<>();
  final Set<String> mirrored = new HashSet<>();
  final Set<String> compacted = new HashSet<>(Set.of("table"));
  final Set<String> unreadableGroups = new HashSet<>();

  /** Of the share group "workers". */
  final Map<TopicPartition, GroupView.Offset> startOffsets = new TreeMap<>();

  final SimulatedCoordinators coordinators = new SimulatedCoordinators(this::nowMs);
  String group = GROUP;
  MirrorImage selection = BackupFixture.selection(ID, ".*", ".*");

  /** Runs before each event, and between any two values that a request reads. */
  Runnable meanwhile = () -> {};

  /** Partitions without a leader. A question for their ends fails after a minute. */
  final Set<TopicPartition> offline = new HashSet<>();

  /** Whether each request takes only two milliseconds. */
  boolean isPrompt;

  /** Runs after each reading of the groups that commit. */
  Runnable afterGroups = () -> {};

  Runnable afterReadingGroups = () -> {};
  Consumer<SessionFetcher.From> beforeFetch = from -> {};
  long retentionMs = 604_800_000;
  long retentionBytes = -1;

  /** By how much the clock of the command's machine is ahead. */
  long clockErrorMs;

  long deleteRetentionMs = 3_600_000;
  int maxFetchBytes = Integer.MAX_VALUE;
  boolean isFaulty;
  boolean isBusy;
  boolean reformsBatches;

  private final Random random;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::serial));
  private long nowMs;
  private long serial;
  private boolean isKilled;
  private boolean isOnLoop;

  SimulatedCluster(Random random) {
    this.random = random;
    List.of("plain", "plain", "table", "table", "lossy").forEach(this::addPartition);
    if (random.nextInt(4) == 0) {
      topics.get("table").get(0).cleanLastBatch();
    }
  }

  void addPartition(String topic) {
    topics
        .computeIfAbsent(topic, name -> new ArrayList<>())
        .add(new SimulatedSource(random, new UUID(1, topic.hashCode())));
  }

  void change() {
    String topic = List.copyOf(topics.keySet()).get(random.nextInt(topics.size()));
    int index = random.nextInt(topics.get(topic).size());
    SimulatedSource log = topics.get(topic).get(index);
    int dice = random.nextInt(100);
    if (dice < 5) {
      log.elect();
    } else if (dice < 10 && topic.equals("plain")) {
      log.deleteRecords();
    } else if (dice < 20 && topic.equals("table")) {
      log.settle();
      log.compact(trueTimestampMs(), deleteRetentionMs);
    } else if (dice < 8 && topic.equals("lossy")) {
      log.truncate();
    } else if (dice == 8 && topic.equals("lossy")) {
      log.recreate();
    } else if (dice == 10 && topic.equals("plain") && index == 1 && random.nextInt(5) == 0) {
      addPartition(topic);
    } else if (dice < 25 && !topic.equals("lossy")) {
      offsets.put(
          new TopicPartition(topic, index), new GroupView.Offset(log.logEndOffset(), "m" + dice));
    } else if (dice < 40) {
      log.endTransactions();
    } else {
      log.produce(false);
    }
  }

  void pass(long delayMs) {
    nowMs += delayMs;
  }

  /** The uploads of a killed command may still arrive. */
  void endCommand() {
    isOnLoop = true;
    List<Event> late =
        events.stream().filter(event -> event.outlivesCommand).sorted(events.comparator()).toList();
    late.stream().filter(event -> random.nextBoolean()).forEach(event -> event.action.run());
    events.clear();
    isOnLoop = false;
    isKilled = false;
  }

  boolean fails(int oneIn) {
    return isFaulty && random.nextInt(oneIn) == 0;
  }

  void maybeKill(int oneIn) {
    if (!isOnLoop && (isKilled || fails(oneIn))) {
      isKilled = true;
      throw new Killed();
    }
  }

  @Override
  public <T> T await(Supplier<Future<T>> task) {
    maybeKill(200);
    isOnLoop = true;
    Future<T> result = task.get();
    while (!result.isComplete()) {
      isOnLoop = false;
      maybeKill(600);
      isOnLoop = true;
      Event next = events.remove();
      nowMs = Math.max(nowMs, next.atMs);
      if (isBusy && random.nextInt(10) == 0) {
        change();
      } else if (random.nextInt(10) == 0) {
        topics.values().forEach(logs -> logs.forEach(SimulatedSource::settle));
      }
      meanwhile.run();
      next.action.run();
    }
    isOnLoop = false;
    if (result.failed()) {
      throw (RuntimeException) result.cause();
    }
    return result.result();
  }

  private <T> Future<T> later(long delayMs, boolean outlivesCommand, Supplier<T> work) {
    Promise<T> done = Promise.promise();
    Runnable action =
        () -> {
          T result;
          try {
            result = work.get();
          } catch (ApiException | BackupException failure) {
            done.fail(failure);
            return;
          }
          done.complete(result);
        };
    events.add(new Event(nowMs + delayMs, serial++, action, outlivesCommand));
    return done.future();
  }

  private long oneWayMs() {
    return isPrompt ? 1 : 1 + random.nextInt(20);
  }

  /** The answer is outdated when it arrives. */
  private <T> Future<T> ask(Supplier<T> question) {
    return later(
            oneWayMs(),
            false,
            () -> {
              if (fails(20)) {
                throw new ApiException(ErrorCode.REQUEST_TIMED_OUT, "the request is lost");
              }
              return question.get();
            })
        .compose(answer -> later(oneWayMs(), false, () -> answer));
  }

  @Override
  public Future<Void> pause(long delayMs) {
    // A slow machine makes rounds long enough for incomplete points.
    return later(fails(300) ? 130_000 : delayMs, false, () -> null);
  }

  @Override
  public Future<Void> offload(Runnable work) {
    return later(
        1 + random.nextInt(200),
        true,
        () -> {
          work.run();
          return null;
        });
  }

  @Override
  public TopicListing topics() {
    Map<String, TopicLayout> layouts = new HashMap<>();
    topics.keySet().forEach(name -> layouts.put(name, layoutOf(name)));
    return new TopicListing(ID, layouts, Map.of());
  }

  @Override
  public List<TopicListing> topicsOfEachBroker() {
    meanwhile.run();
    return List.of(topics());
  }

  @Override
  public Listing<ReadOnlyTopics> readOnlyTopics() {
    return Listing.of(new ReadOnlyTopics(Set.copyOf(restoring), Set.copyOf(mirrored)));
  }

  @Override
  public Listing<Map<String, GroupView>> groups() {
    Map<String, GroupView> all = new HashMap<>(selected(group, offsets));
    unreadableGroups.forEach(it -> all.put(it, new GroupView(0, Set.of(), Map.of(), "forbidden")));
    afterGroups.run();
    return Listing.of(all);
  }

  @Override
  public Listing<Map<String, GroupView>> shareGroups() {
    return Listing.of(selected("workers", startOffsets));
  }

  private Map<String, GroupView> selected(String name, Map<TopicPartition, GroupView.Offset> of) {
    meanwhile.run();
    return new MirrorSelection(selection).hasGroup(name)
        ? Map.of(name, new GroupView(1, Set.of(), Map.copyOf(of)))
        : Map.of();
  }

  @Override
  public Set<Integer> brokers() {
    return new TreeSet<>(IntStream.range(0, SimulatedCoordinators.COUNT).boxed().toList());
  }

  /** A request or its answer may be lost. */
  @Override
  public Map<Integer, HoldCommitsResponse> hold(
      Set<Integer> brokers, HoldCommitsRequest request, long waitMs) {
    var lost = new HoldCommitsResponse().errorCode(ErrorCode.BROKER_NOT_AVAILABLE.code());
    Map<Integer, HoldCommitsResponse> answers = new TreeMap<>();
    for (int broker : brokers) {
      maybeKill(100);
      meanwhile.run();
      HoldCommitsResponse answer = fails(30) ? lost : coordinators.answer(broker, request);
      answers.put(broker, fails(30) ? lost : answer);
    }
    return answers;
  }

  @Override
  public Listing<SourceView> read(List<SourceReader.Copied> earlier) {
    var groups = groups();
    afterReadingGroups.run();
    afterReadingGroups = () -> {};
    Map<String, Listing<SourceView.Topic>> view = new HashMap<>();
    topics.forEach(
        (name, logs) -> {
          var settings =
              new SourceView.Settings(
                  Map.of(
                      "cleanup.policy",
                      compacted.contains(name) ? "compact" : "delete",
                      "retention.ms",
                      "" + retentionMs,
                      "retention.bytes",
                      "" + retentionBytes,
                      "delete.retention.ms",
                      "" + deleteRetentionMs,
                      "flush.ms",
                      "5"),
                  Set.of());
          view.put(
              name,
              forbidden.contains(name)
                  ? Listing.failed("forbidden")
                  : Listing.of(
                      new SourceView.Topic(
                          logs.get(0).leader().topicId(), logs.size(), 3, Listing.of(settings))));
        });
    view.keySet().removeIf(name -> !new MirrorSelection(selection).hasTopic(name));
    return Listing.of(new SourceView(ID, view, groups, Listing.failed("")));
  }

  @Override
  public Listing<Map<TopicPartition, Long>> highWatermarks(List<TopicPartition> partitions) {
    return ends(partitions, SimulatedSource::logEndOffset);
  }

  @Override
  public Listing<Map<TopicPartition, Long>> lastStableOffsets(List<TopicPartition> partitions) {
    return ends(partitions, SimulatedSource::lastStableOffset);
  }

  /**
   * Leaders answer in any order. The client repeats the question until a new leader's high
   * watermark has caught up.
   */
  private Listing<Map<TopicPartition, Long>> ends(
      List<TopicPartition> partitions, ToLongFunction<SimulatedSource> end) {
    if (partitions.stream().anyMatch(offline::contains)) {
      pass(60_000);
      return Listing.failed("a partition has no leader");
    }
    List<TopicPartition> shuffled = new ArrayList<>(partitions);
    Collections.shuffle(shuffled, random);
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicPartition name : shuffled) {
      meanwhile.run();
      log(name).settle();
      ends.put(name, end.applyAsLong(log(name)));
    }
    return Listing.of(ends);
  }

  SimulatedSource log(TopicPartition name) {
    return topics.get(name.topic()).get(name.partition());
  }

  @Override
  public SavedAccess clusterFile() {
    return new SavedAccess("acls: []\n", List.of());
  }

  @Override
  public SourceLogs openLogs() {
    return this;
  }

  @Override
  public Session openSession(int nodeId, Purpose purpose) {
    return (partitions, maxWaitMs, maxBytes) ->
        ask(
            () ->
                partitions.stream()
                    .collect(
                        Collectors.toMap(
                            SessionFetcher.From::partition, from -> fetch(nodeId, purpose, from))));
  }

  private PartitionData fetch(int nodeId, Purpose purpose, SessionFetcher.From from) {
    beforeFetch.accept(from);
    if (offline.contains(from.partition())) {
      return new PartitionData().errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    }
    int limit = purpose == Purpose.RECORDS && fails(2) ? random.nextInt(600) : maxFetchBytes;
    var got =
        log(from.partition())
            .fetch(
                new SourceLeader(nodeId, from.leaderEpoch(), from.topicId()), from.offset(), limit);
    got = reformsBatches ? got.reformed(from.offset(), random) : got;
    if (got.records().isReadable(RecordBatch.HEADER_BYTES) && fails(30)) {
      got.records().setByte(RecordBatch.RECORDS_COUNT_AT, 0x55);
    }
    return new PartitionData()
        .errorCode(got.error().code())
        .logStartOffset(got.logStartOffset())
        .highWatermark(got.highWatermark())
        .records(got.records().isReadable() ? Payload.of(got.records()) : null);
  }

  @Override
  public Future<String> clusterId() {
    return ask(() -> ID);
  }

  @Override
  public Future<TopicLayout> layout(String topic) {
    return ask(() -> layoutOf(topic));
  }

  private TopicLayout layoutOf(String topic) {
    List<PartitionLayout> partitions = new ArrayList<>();
    for (SimulatedSource log : topics.get(topic)) {
      partitions.add(
          new PartitionLayout(
              new TopicPartition(topic, partitions.size()),
              log.leader().nodeId(),
              log.leader().epoch(),
              List.of(),
              List.of()));
    }
    return new TopicLayout(topic, topics.get(topic).get(0).leader().topicId(), false, partitions);
  }

  @Override
  public boolean knows(int nodeId) {
    return true;
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliest(List<TopicPartition> partitions) {
    return ask(
        () ->
            partitions.stream()
                .collect(Collectors.toMap(name -> name, name -> log(name).logStartOffset())));
  }

  @Override
  public Future<Map<TopicPartition, Long>> latest(List<TopicPartition> partitions) {
    return ask(
        () ->
            partitions.stream()
                .collect(
                    Collectors.toMap(
                        name -> name,
                        name ->
                            log(name)
                                .latest()
                                .orElseThrow(
                                    () ->
                                        new ApiException(
                                            ErrorCode.OFFSET_NOT_AVAILABLE, name.toString())))));
  }

  @Override
  public Future<Map<TopicPartition, Long>> earliestLocal(List<TopicPartition> partitions) {
    return earliest(partitions);
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public long timestampMs() {
    return trueTimestampMs() + clockErrorMs;
  }

  long trueTimestampMs() {
    return 1_800_000_000_000L + nowMs;
  }
}
