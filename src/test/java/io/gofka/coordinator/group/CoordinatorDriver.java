package io.gofka.coordinator.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.coordinator.group.message.CommitInTransaction;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.coordinator.group.message.DeleteOffsets;
import io.gofka.coordinator.group.message.DescribeGroups;
import io.gofka.coordinator.group.message.FetchOffsets;
import io.gofka.coordinator.group.message.GroupState;
import io.gofka.coordinator.group.message.Heartbeat;
import io.gofka.coordinator.group.message.JoinGroup;
import io.gofka.coordinator.group.message.JoinGroupResult;
import io.gofka.coordinator.group.message.LeaveGroup;
import io.gofka.coordinator.group.message.SyncGroup;
import io.gofka.coordinator.group.message.SyncGroupResult;
import io.gofka.coordinator.group.story.StoryStore;
import io.gofka.coordinator.group.table.ClusterView;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.group.table.GroupSettings;
import io.gofka.coordinator.runtime.CoordinatorCore;
import io.gofka.coordinator.runtime.CoordinatorMemory;
import io.gofka.coordinator.runtime.Effect;
import io.gofka.coordinator.runtime.Effect.Answer;
import io.gofka.coordinator.runtime.Effect.Append;
import io.gofka.coordinator.runtime.Effect.AppendAt;
import io.gofka.coordinator.runtime.Effect.AppendInTransaction;
import io.gofka.coordinator.runtime.Effect.AppendMarker;
import io.gofka.coordinator.runtime.Effect.Ask;
import io.gofka.coordinator.runtime.Effect.AskBroker;
import io.gofka.coordinator.runtime.Effect.Reload;
import io.gofka.coordinator.runtime.Effect.Report;
import io.gofka.coordinator.runtime.Effect.Write;
import io.gofka.coordinator.runtime.Moment;
import io.gofka.coordinator.runtime.RuntimeNode;
import io.gofka.coordinator.runtime.Spare;
import io.gofka.coordinator.runtime.Step;
import io.gofka.log.message.WriteTransactionMarkers.PartitionMarker;
import io.gofka.log.message.WriteTransactionMarkers.Written;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.EffectiveConfigs;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.platform.config.ConfigResource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.pcollections.HashTreePMap;

/**
 * A coordinator in a world where time and log do what the test says. Appends are committed at once
 * unless {@link #holdAppends} was called.
 */
public final class CoordinatorDriver {
  public static final String GROUP = "group";
  public static final TopicIdPartition PARTITION =
      new TopicIdPartition(RuntimeNode.TOPIC_ID, TopicImage.CONSUMER_OFFSETS, 0);
  public static final int SESSION_MS = 10_000;
  public static final int REBALANCE_MS = 60_000;
  public static final long WALL_CLOCK_AHEAD_MS = 1_700_000_000_000L;

  /** Kafka's defaults, without the initial delay. */
  public static final GroupSettings SETTINGS =
      new GroupSettings(
          10_080L * 60_000,
          600_000,
          5_000,
          5 << 20,
          0,
          4_096,
          0,
          6_000,
          1_800_000,
          Integer.MAX_VALUE,
          BrokerConfig.DEFAULTS);

  static final ClusterView NO_CLUSTER =
      new ClusterView(() -> ClusterImage.EMPTY, new EffectiveConfigs(BrokerConfig.DEFAULTS, 1));

  private final GroupSettings settings;
  private final Map<Long, Object> answers = new HashMap<>();
  private final List<GroupRecord> log = new ArrayList<>();
  private final List<Write<GroupRecord>> writes = new ArrayList<>();
  private final Deque<Write<GroupRecord>> inFlight = new ArrayDeque<>();
  private final List<Ask<GroupRecord, ?, ?>> questions = new ArrayList<>();
  private final List<String> reports = new ArrayList<>();
  private final Deque<Long> toDrop = new ArrayDeque<>();
  private CoordinatorCore<GroupRecord, GroupCoordinator> core;
  private long nowMs = 1_000_000;
  private long wallClockAheadMs = WALL_CLOCK_AHEAD_MS;
  private long nextRequestId;
  private long nextMemberNumber = 1;
  private boolean holding;
  private long limitBytes = Long.MAX_VALUE;
  private ClusterImage image = ClusterImage.EMPTY;

  public CoordinatorDriver() {
    this(SETTINGS);
  }

  public CoordinatorDriver(GroupSettings settings) {
    this.settings = settings;
    this.core = newCore();
    perform(core.onLoaded(now()));
  }

  /** With these broker settings. */
  public CoordinatorDriver(Map<String, String> broker) {
    this(GroupSettings.of(BrokerConfig.of(broker)));
  }

  private CoordinatorCore<GroupRecord, GroupCoordinator> newCore() {
    return new CoordinatorCore<>(
        new GroupCoordinator(
            settings,
            this::newMemberId,
            new ClusterView(() -> image, new EffectiveConfigs(settings.broker(), 1)),
            new StoryStore()),
        settings.offsetsCommitTimeoutMs(),
        new CoordinatorMemory(
            limitBytes, () -> core.machine().heapUse(), bytes -> {}, toDrop::add));
  }

  /** A coordinator with this much memory takes over. */
  public void limitMemory(long bytes) {
    limitBytes = bytes;
    failOver();
  }

  public static GroupSettings withInitialDelay(int delayMs) {
    return new GroupSettings(
        SETTINGS.offsetsRetentionMs(),
        600_000,
        5_000,
        5 << 20,
        0,
        4_096,
        delayMs,
        6_000,
        1_800_000,
        Integer.MAX_VALUE,
        BrokerConfig.DEFAULTS);
  }

  public static GroupSettings withMaxSize(int maxSize) {
    return new GroupSettings(
        SETTINGS.offsetsRetentionMs(),
        600_000,
        5_000,
        5 << 20,
        0,
        4_096,
        0,
        6_000,
        1_800_000,
        maxSize,
        BrokerConfig.DEFAULTS);
  }

  private String newMemberId(String prefix) {
    return prefix + "-" + nextMemberNumber++;
  }

  public GroupCoordinator core() {
    return core.machine();
  }

  public Moment now() {
    return new Moment(nowMs, wallClockAheadMs + nowMs);
  }

  /** The wall clock jumps; no time passes. */
  public void wallClockJumps(long byMs) {
    wallClockAheadMs += byMs;
  }

  /** All committed writes; a test may remove some, as compaction does. */
  public List<Write<GroupRecord>> writes() {
    return writes;
  }

  /** The committed records that are not part of a transaction. */
  public List<GroupRecord> log() {
    return log;
  }

  public List<String> reports() {
    return reports;
  }

  public int numInFlight() {
    return inFlight.size();
  }

  // ---- metadata

  public ClusterImage image() {
    return image;
  }

  /** The metadata becomes this image, at the next offset. */
  public void use(ClusterImage next) {
    useUnchanged(
        new ClusterImage(
            next.clusterId(),
            image.metadataOffset() + 1,
            next.controllerId(),
            next.brokers(),
            next.topicsByName(),
            next.topicsById(),
            next.configs()));
  }

  /** The metadata becomes this image, with all its parts. */
  public void useUnchanged(ClusterImage next) {
    ClusterImage before = image;
    image = next;
    ImageChange change =
        new ImageChange(
            image,
            image.topicsByName().values().stream()
                .filter(topic -> !before.topic(topic.id()).equals(Optional.of(topic)))
                .toList(),
            before.topicsByName().values().stream()
                .filter(topic -> image.topic(topic.id()).isEmpty())
                .toList(),
            Set.of());
    tell(change);
  }

  public void tell(ImageChange change) {
    perform(core.onEvent((groups, step) -> groups.onMetadataChanged(step, change), now()));
  }

  /** Creates a topic, or gives it another number of partitions. */
  public UUID topic(String name, int numPartitions) {
    UUID id = image.topic(name).map(TopicImage::id).orElse(new UUID(1, image.metadataOffset() + 2));
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    TopicImage topic = new TopicImage(id, name, Collections.nCopies(numPartitions, partition));
    use(
        new ClusterImage(
            "",
            0,
            1,
            image.brokers(),
            image.topicsByName().plus(name, topic),
            image.topicsById().plus(id, topic),
            image.configs()));
    return id;
  }

  public void deleteTopic(String name) {
    UUID id = image.topic(name).orElseThrow().id();
    use(
        new ClusterImage(
            "",
            0,
            1,
            image.brokers(),
            image.topicsByName().minus(name),
            image.topicsById().minus(id),
            image.configs()));
  }

  /** Replaces the own settings of {@link #GROUP}. */
  public void configure(Map<String, String> overrides) {
    use(
        new ClusterImage(
            "",
            0,
            1,
            image.brokers(),
            image.topicsByName(),
            image.topicsById(),
            image.configs().plus(ConfigResource.group(GROUP), HashTreePMap.from(overrides))));
  }

  // ---- requests

  /** Any request; returns its id. */
  public long request(CoordinatorCore.Request<GroupRecord, GroupCoordinator> request) {
    long id = nextRequestId++;
    perform(core.onRequest(id, request, now()));
    return id;
  }

  public long join(JoinGroup join) {
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id, (groups, step, request) -> groups.classic().join(step, request, join), now()));
    return id;
  }

  public long sync(SyncGroup sync) {
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id, (groups, step, request) -> groups.classic().sync(step, request, sync), now()));
    return id;
  }

  public ErrorCode heartbeat(int generationId, String memberId) {
    return heartbeat(new Heartbeat(GROUP, generationId, memberId, Optional.empty()));
  }

  public ErrorCode heartbeat(Heartbeat heartbeat) {
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id,
            (groups, step, request) -> groups.classic().heartbeat(step, request, heartbeat),
            now()));
    return answer(id, ErrorCode.class);
  }

  public LeaveGroup.Result leave(LeaveGroup.Leaving... members) {
    return answer(sendLeave(members), LeaveGroup.Result.class);
  }

  public long sendLeave(LeaveGroup.Leaving... members) {
    LeaveGroup leave = new LeaveGroup(GROUP, List.of(members));
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id, (groups, step, request) -> groups.classic().leave(step, request, leave), now()));
    return id;
  }

  public ErrorCode leave(String memberId) {
    LeaveGroup.Result result =
        leave(new LeaveGroup.Leaving(memberId, Optional.empty(), Optional.empty()));
    return result.error() != ErrorCode.NONE ? result.error() : result.members().get(0).error();
  }

  public long commit(CommitOffsets commit) {
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id, (groups, step, request) -> groups.commitOffsets(step, request, commit), now()));
    return id;
  }

  /** A commit of one offset in {@code topic-0}; answered at once unless appends are held. */
  public ErrorCode commit(String topic, long offset, int generationId, String memberId) {
    return codes(commit(commitOf(topic, offset, generationId, memberId))).get(0);
  }

  public static CommitOffsets commitOf(
      String topic, long offset, int generationId, String memberId) {
    return new CommitOffsets(
        GROUP,
        generationId,
        memberId,
        Optional.empty(),
        OptionalLong.empty(),
        List.of(
            new CommitOffsets.Offset(new TopicPartition(topic, 0), Uuids.ZERO, offset, -1, "")));
  }

  public long commit(CommitInTransaction commit) {
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id,
            (groups, step, request) -> groups.commitInTransaction(step, request, commit, PARTITION),
            now()));
    return id;
  }

  public long endTransaction(PartitionMarker marker) {
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id, (groups, step, request) -> groups.endTransaction(step, request, marker), now()));
    return id;
  }

  /** What transaction coordinators have been asked and haven't answered, oldest first. */
  public List<?> questions() {
    return questions.stream().map(Ask::message).toList();
  }

  public void answerQuestion(int index, ErrorCode error) {
    replyTo(index, List.of(error));
  }

  @SuppressWarnings("unchecked") // The test knows what was asked.
  public void replyTo(int index, Object answer) {
    var reply = (Step.Reply<GroupRecord, Object>) questions.remove(index).reply();
    perform(core.onReply(reply, answer, now()));
  }

  public void loseQuestion(int index) {
    perform(core.onNoReply(questions.remove(index).reply(), ErrorCode.REQUEST_TIMED_OUT, now()));
  }

  public long deleteOffsets(String... topics) {
    long id = nextRequestId++;
    List<TopicPartition> partitions = new ArrayList<>();
    for (String topic : topics) {
      partitions.add(new TopicPartition(topic, 0));
    }
    DeleteOffsets delete = new DeleteOffsets(GROUP, partitions);
    perform(
        core.onRequest(
            id,
            (groups, step, request) -> groups.deletions().deleteOffsets(step, request, delete),
            now()));
    return id;
  }

  public long deleteGroup() {
    long id = nextRequestId++;
    perform(
        core.onRequest(
            id,
            (groups, step, request) -> groups.deletions().deleteGroup(step, request, GROUP),
            now()));
    return id;
  }

  /** With 0, the topic doesn't exist. */
  void setPartitions(String topic, int count) {
    if (count > 0) {
      topic(topic, count);
    } else if (image.topic(topic).isPresent()) {
      deleteTopic(topic);
    }
  }

  public void topicDeleted(String topic, UUID id) {
    perform(
        core.onEvent(
            (groups, step) -> groups.deletions().onTopicsDeleted(step, Map.of(topic, id)), now()));
  }

  /** The committed offset of {@code topic-0}, -1 when there is none. */
  public long committed(String topic) {
    FetchOffsets.Partition asked =
        new FetchOffsets.Partition(new TopicPartition(topic, 0), Uuids.ZERO);
    return core()
        .fetchOffsets(new FetchOffsets.Query(GROUP, Optional.of(List.of(asked))))
        .offsets()
        .get(0)
        .offset();
  }

  public DescribeGroups.Described describe() {
    return core().describe(GROUP);
  }

  public GroupState state() {
    return describe().state();
  }

  // ---- answers

  public boolean answered(long requestId) {
    return answers.containsKey(requestId);
  }

  /**
   * @throws ApiException with which the request was refused
   */
  public <R> R answer(long requestId, Class<R> type) {
    if (!answered(requestId)) {
      throw new NoSuchElementException("request " + requestId + " is parked");
    }
    if (answers.get(requestId) instanceof ApiException refusal) {
      throw refusal;
    }
    return type.cast(answers.get(requestId));
  }

  public JoinGroupResult joined(long requestId) {
    return answer(requestId, JoinGroupResult.class);
  }

  public SyncGroupResult synced(long requestId) {
    return answer(requestId, SyncGroupResult.class);
  }

  @SuppressWarnings("unchecked") // Commits are answered with a list of codes.
  public List<ErrorCode> codes(long requestId) {
    return answer(requestId, List.class);
  }

  // ---- time

  /** Lets time pass, with a tick whenever one is due. */
  public void advance(long byMs) {
    long untilMs = nowMs + byMs;
    OptionalLong next = core.nextDeadlineMs();
    while (next.isPresent() && next.getAsLong() <= untilMs) {
      nowMs = Math.max(nowMs, next.getAsLong());
      perform(core.onTick(now()));
      next = core.nextDeadlineMs();
    }
    nowMs = untilMs;
  }

  /** The process stands still, then goes on. */
  public void standStill(long forMs) {
    nowMs += forMs;
    perform(core.onTick(now()));
  }

  // ---- the log

  public void holdAppends() {
    holding = true;
  }

  /** The oldest append is committed. */
  public void commitAppend() {
    Write<GroupRecord> write = inFlight.remove();
    writes.add(write);
    if (write instanceof Append<GroupRecord> append) {
      log.addAll(append.records());
    }
    Written written = new Written(PARTITION, ErrorCode.NONE, writes.size() - 1);
    perform(
        write instanceof AppendMarker
            ? core.onMarkerOutcome(write.writeId(), written, now())
            : core.onAppended(write.writeId(), now()));
  }

  public void refuseAppend(ErrorCode error) {
    Write<GroupRecord> write = inFlight.remove();
    perform(
        write instanceof AppendMarker
            ? core.onMarkerOutcome(write.writeId(), new Written(PARTITION, error, -1), now())
            : core.onAppendRefused(write.writeId(), error, now()));
  }

  public void releaseAppends() {
    holding = false;
    while (!inFlight.isEmpty()) {
      commitAppend();
    }
  }

  /** Removes the records outside of transactions that a later one of the same key replaces. */
  public void compact() {
    Set<String> keys = new HashSet<>();
    for (int i = writes.size() - 1; i >= 0; i--) {
      if (writes.get(i) instanceof Append<GroupRecord> append) {
        Deque<GroupRecord> kept = new ArrayDeque<>();
        for (int j = append.records().size() - 1; j >= 0; j--) {
          ByteBuf key =
              new GroupRecordCodec().key(UnpooledByteBufAllocator.DEFAULT, append.records().get(j));
          if (keys.add(ByteBufUtil.hexDump(key))) {
            kept.addFirst(append.records().get(j));
          }
          key.release();
        }
        writes.set(i, new Append<>(append.writeId(), List.copyOf(kept), append.applied()));
      }
    }
  }

  /** Another broker takes over: it knows what is in the log and nothing else. */
  public void failOver() {
    inFlight.clear();
    questions.clear();
    core = load(writes);
    perform(core.onLoaded(now()));
  }

  /** A coordinator that has replayed these writes. */
  public CoordinatorCore<GroupRecord, GroupCoordinator> load(List<Write<GroupRecord>> replayed) {
    CoordinatorCore<GroupRecord, GroupCoordinator> loaded = newCore();
    GroupCoordinator groups = loaded.machine();
    for (Write<GroupRecord> write : replayed) {
      switch (write) {
        case Append<GroupRecord> append -> append.records().forEach(groups::replay);
        case AppendInTransaction<GroupRecord> append -> {
          long producerId = append.producer().producerId();
          append.records().forEach(record -> groups.replayInTransaction(producerId, record));
        }
        case AppendMarker<GroupRecord> append ->
            groups.replayMarker(append.marker().producerId(), append.marker().type());
        case AppendAt<GroupRecord> _ -> {}
      }
    }
    return loaded;
  }

  private void perform(List<Effect<GroupRecord>> effects) {
    for (Effect<GroupRecord> effect : effects) {
      switch (effect) {
        case Answer<GroupRecord> answer -> {
          if (answers.putIfAbsent(answer.requestId(), answer.reply()) != null) {
            throw new IllegalStateException("request " + answer.requestId() + " answered twice");
          }
        }
        case Effect.Refusal<GroupRecord> refusal ->
            answers.put(refusal.requestId(), refusal.reason());
        case Write<GroupRecord> write -> inFlight.add(write);
        case Ask<GroupRecord, ?, ?> ask -> questions.add(ask);
        case Report<GroupRecord> report -> reports.add(report.line());
        case AskBroker<GroupRecord, ?, ?> _, Reload<GroupRecord> _ -> {}
      }
    }
    if (!holding) {
      releaseAppends();
    }
    if (!toDrop.isEmpty()) {
      long untilMs = Spare.dropUntil(core().spare(), toDrop.remove());
      perform(core.onEvent((groups, step) -> groups.dropSpare(step, untilMs), now()));
    }
  }
}
