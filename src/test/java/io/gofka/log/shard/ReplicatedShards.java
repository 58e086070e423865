package io.gofka.log.shard;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.Batches;
import io.gofka.log.KeyValues;
import io.gofka.log.OsDurability;
import io.gofka.log.message.AppendRecords;
import io.gofka.log.message.AppendRecords.Origin;
import io.gofka.log.message.AppendRecords.PartitionAppend;
import io.gofka.log.message.AppendResult;
import io.gofka.log.message.CopyBatches;
import io.gofka.log.message.DeleteRecordsBefore;
import io.gofka.log.message.LogShards;
import io.gofka.log.partition.InternalDurability;
import io.gofka.log.partition.LogConfig;
import io.gofka.log.partition.LogDirectory;
import io.gofka.log.partition.PartitionLog;
import io.gofka.log.replica.FollowerMessage;
import io.gofka.log.replica.IsrChange;
import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderMessage.Pushed;
import io.gofka.log.replica.StreamChanged;
import io.gofka.log.segment.LogSlice;
import io.gofka.log.segment.Segment;
import io.gofka.log.shard.replication.ReplicaSettings;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.ImageDifference;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.platform.bus.ToBroker;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.disk.Disk;
import io.gofka.platform.disk.MemoryDisk;
import io.gofka.platform.disk.StrictDisks;
import io.gofka.protocol.record.RecordBatch;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Some brokers with one shard each, in one thread, and controllers that agree to every ISR. What is
 * sent lies in the broker's outbox until the test lets it go.
 */
public final class ReplicatedShards {
  private static final int MAX_ROUNDS = 100_000;

  private final SortedMap<Integer, Broker> brokers = new TreeMap<>();
  private final boolean followersServeReads;
  private ClusterImage image = ClusterImage.EMPTY;
  private int journalBytes = ShardFixture.NO_JOURNAL;

  /** A broker, the streams to it, and what it has sent. */
  public final class Broker {
    private final int id;
    private final MemoryDisk disk = new MemoryDisk();
    private final Host host = new Host();
    private final Deque<ToFollower> outbox = new ArrayDeque<>();
    private final Deque<Runnable> toLeaders = new ArrayDeque<>();
    private final Set<Integer> streams = new HashSet<>();
    private Disk access = disk;
    private LogShard shard;
    private int sentWatermarks;

    Broker(int id) {
      this.id = id;
    }

    private void start() throws IOException {
      start(image, 0);
    }

    private void start(ClusterImage first, long brokerEpoch) throws IOException {
      Disk used = id % 2 == 0 ? StrictDisks.asOnWindows(access) : access;
      host.openJournals(List.of(used), journalBytes);
      shard =
          new LogShard(
              id,
              0,
              new LogShards(1),
              List.of(LogDirectory.open(used, (topic, partition) -> true)),
              new TreeMap<>(),
              ReplicatedShards::configOf,
              new ReplicaSettings(brokerEpoch, 30_000, 5_000, followersServeReads),
              host,
              host.connect(1));
      shard.start(
          first,
          () -> {},
          failure -> {
            throw new AssertionError(failure);
          });
      host.runAll();
    }

    public LogShard shard() {
      return shard;
    }

    public ManualShardHost host() {
      return host;
    }

    /** From the next start on, the shard reaches the disk through this wrapper. */
    public void use(Disk wrapper) {
      access = wrapper;
    }

    public MemoryDisk disk() {
      return disk;
    }

    /** Stops and starts again, on what the disk has. */
    public void restart() throws IOException {
      shard.stop(() -> {});
      host.runAll();
      host.forgetWork();
      registerAgain(id);
      start();
    }

    /** Its process is killed, with the streams cut before, and starts again. */
    public void kill() throws IOException {
      host.forgetWork();
      disk.kill();
      registerAgain(id);
      start();
    }

    /** The same, but the new process has an older image until the next change. */
    public void killAndStartWith(ClusterImage older) throws IOException {
      host.forgetWork();
      disk.kill();
      registerAgain(id);
      start(older, image.metadataOffset());
    }

    /** Its machine loses its power, with the streams cut before, and starts again. */
    public void losePower(Random random) throws IOException {
      host.forgetWork();
      disk.losePower(random);
      registerAgain(id);
      start();
    }

    public PartitionLog log(TopicIdPartition partition) {
      return shard.table().partition(partition).orElseThrow().log();
    }

    public byte[] bytes(TopicIdPartition partition) throws IOException {
      ByteBuf all = Unpooled.buffer();
      for (Segment segment : log(partition).segments()) {
        ByteBuf bytes =
            LogSlice.read(segment.file(), 0, segment.sizeBytes(), UnpooledByteBufAllocator.DEFAULT);
        all.writeBytes(bytes);
        bytes.release();
      }
      return ByteBufUtil.getBytes(all);
    }

    KeyValues keyValues(TopicIdPartition partition) throws IOException {
      ByteBuf all = Unpooled.wrappedBuffer(bytes(partition));
      List<RecordBatch> batches = new ArrayList<>();
      for (int at = 0;
          at < all.writerIndex();
          at += batches.get(batches.size() - 1).sizeInBytes()) {
        batches.add(new RecordBatch(all, at));
      }
      return KeyValues.of(batches);
    }

    /** What has left for followers and has not arrived. */
    public Deque<ToFollower> outbox() {
      return outbox;
    }

    /** Messages with a high watermark and no records. */
    public int sentWatermarks() {
      return sentWatermarks;
    }

    /** What has left for leaders; running it is its arrival. */
    public Deque<Runnable> toLeaders() {
      return toLeaders;
    }

    /** A host whose messages go to the other brokers. */
    private final class Host extends ManualShardHost {
      @Override
      public void toLeader(int leaderId, List<FollowerMessage> messages) {
        Broker leader = brokers.get(leaderId);
        toLeaders.add(
            () -> {
              if (streams.contains(leaderId)) {
                leader.shard.replication().onFollowerMessages(id, epoch(id), messages);
              }
            });
      }

      @Override
      public void toFollower(
          int followerId, List<LeaderMessage> messages, Runnable written, Runnable lost) {
        sentWatermarks +=
            (int) messages.stream().filter(LeaderMessage.Watermark.class::isInstance).count();
        outbox.add(new ToFollower(id, followerId, messages, written, lost));
      }

      @Override
      public void copyBatches(
          ToBroker<CopyBatches> asked,
          Consumer<CopyBatches.Copy> copied,
          Consumer<Throwable> failed) {
        if (streams.contains(asked.brokerId())) {
          LogShard other = brokers.get(asked.brokerId()).shard;
          Consumer<CopyBatches.Copy> reply = copy -> toLeaders.add(() -> copied.accept(copy));
          toLeaders.add(() -> other.damage().copies().copy(asked.message(), reply));
        } else {
          super.copyBatches(asked, copied, failed);
        }
      }

      @Override
      public void changeIsrs(
          List<IsrChange> changes, Consumer<List<ErrorCode>> answered, Consumer<Throwable> failed) {
        List<ErrorCode> errors = changes.stream().map(ReplicatedShards.this::agree).toList();
        soon(() -> answered.accept(errors));
      }
    }
  }

  /** Messages on their way to a follower. */
  public record ToFollower(
      int leaderId, int followerId, List<LeaderMessage> messages, Runnable written, Runnable lost) {
    public long bytes() {
      return messages.stream()
          .mapToLong(each -> each instanceof Pushed pushed ? pushed.records().readableBytes() : 0)
          .sum();
    }
  }

  public ReplicatedShards(int count) throws IOException {
    this(count, false);
  }

  public ReplicatedShards(int count, boolean followersServeReads) throws IOException {
    this.followersServeReads = followersServeReads;
    TreeMap<Integer, BrokerImage> registered = new TreeMap<>();
    for (int id = 1; id <= count; id++) {
      registered.put(
          id, new BrokerImage(id, "n" + id, 1_000L + id, List.of(), Optional.empty(), false));
      brokers.put(id, new Broker(id));
    }
    image = Images.withBrokers(image, registered);
  }

  private long epoch(int broker) {
    return image.brokers().get(broker).epoch();
  }

  /** Another process has another epoch; the others hear of it. */
  private void registerAgain(int id) {
    TreeMap<Integer, BrokerImage> all = new TreeMap<>(image.brokers());
    long epoch = epoch(id) + 1_000;
    all.put(id, new BrokerImage(id, "n" + id, epoch, List.of(), Optional.empty(), false));
    image = Images.withBrokers(image, all);
    for (Broker broker : brokers.values()) {
      if (broker.id != id) {
        broker.shard.onChange(new ImageChange(image, List.of(), List.of(), Set.of(), Set.of(id)));
      }
    }
  }

  private static LogConfig configOf(ClusterImage image, String topic) {
    return OsDurability.log(InternalDurability.overrides(image, topic));
  }

  // ---- the cluster

  public Broker broker(int id) {
    return brokers.get(id);
  }

  /** From each broker's next start on. */
  public void withJournals(int maxFileBytes) {
    journalBytes = maxFileBytes;
  }

  public void start() throws IOException {
    for (Broker broker : brokers.values()) {
      broker.start();
    }
  }

  /** All brokers hear of this state of a partition. */
  public TopicIdPartition change(String topic, PartitionImage state) {
    UUID id = new UUID(7, topic.hashCode());
    TopicImage changed = new TopicImage(id, topic, List.of(state));
    image = Images.with(image, changed);
    for (Broker broker : brokers.values()) {
      broker.shard.onChange(new ImageChange(image, List.of(changed), List.of(), Set.of()));
    }
    return changed.partition(0);
  }

  /** The controllers fence a broker, or trust it again; no partition changes with that. */
  public void setFenced(int id, boolean fenced) {
    TreeMap<Integer, BrokerImage> all = new TreeMap<>(image.brokers());
    all.put(id, all.get(id).with(fenced, false));
    image = Images.withBrokers(image, all);
    for (Broker broker : brokers.values()) {
      broker.shard.onChange(new ImageChange(image, List.of(), List.of(), Set.of(), Set.of(id)));
    }
  }

  /** All brokers hear of these settings of a topic. */
  public void configure(String topic, Map<String, String> settings) {
    ConfigResource resource = ConfigResource.topic(topic);
    image = Images.configured(image, resource, settings);
    for (Broker broker : brokers.values()) {
      broker.shard.onChange(new ImageChange(image, List.of(), List.of(), Set.of(resource)));
    }
  }

  /** All brokers hear that the partition's topic is mirrored, and in this state. */
  public void mirror(TopicIdPartition partition, MirroredTopicImage.State state) {
    image = Images.mirrored(image, partition.topic(), state);
    Set<UUID> changed = Set.of(partition.topicId());
    for (Broker broker : brokers.values()) {
      broker.shard.onChange(
          new ImageChange(
              image, List.of(), List.of(), Set.of(), Set.of(), Set.of(), Set.of(), changed,
              Set.of()));
    }
  }

  /** All brokers hear of the pointer; without one, that the topic is not tiered. */
  public void tier(TopicIdPartition partition, Optional<TierPointer> pointer) {
    show(Images.tiered(image, partition, pointer));
  }

  /** The same for a topic that gets this folder. */
  public void tier(TopicIdPartition partition, String folder, TierPointer pointer) {
    var tiers = image.tiers().with(partition.topicId(), new TieredTopicImage(folder));
    show(Images.tiered(image.withTiers(tiers), partition, Optional.of(pointer)));
  }

  /** As after the first round of marks, which allows the current formats. */
  public void markBucket() {
    var ownership =
        new BucketOwnership(
            "b", Optional.of(new Mark(1, 1)), 0, BucketOwnership.Claim.NONE, List.of(), List.of());
    show(image.withTiers(image.tiers().withOwnership(ownership)));
  }

  private void show(ClusterImage next) {
    ImageChange change = ImageDifference.between(image, next);
    image = next;
    brokers.values().forEach(broker -> broker.shard.onChange(change));
  }

  /** A partition of that topic, replicated on all brokers, led by one of them. */
  public TopicIdPartition lead(String topic, int leader, int leaderEpoch, Integer... isr) {
    return change(
        topic,
        new PartitionImage(
            List.copyOf(brokers.keySet()),
            List.of(isr),
            leader,
            leaderEpoch,
            partitionEpoch(topic) + 1));
  }

  private int partitionEpoch(String topic) {
    return image.topic(topic).map(each -> each.partitions().get(0).partitionEpoch()).orElse(0);
  }

  public PartitionImage state(TopicIdPartition partition) {
    return image.topic(partition.topicId()).orElseThrow().partitions().get(0);
  }

  private ErrorCode agree(IsrChange change) {
    TopicImage topic = image.topic(change.topicId()).orElseThrow();
    PartitionImage state = topic.partitions().get(0);
    if (change.leaderEpoch() != state.leaderEpoch()) {
      return ErrorCode.FENCED_LEADER_EPOCH;
    }
    if (change.partitionEpoch() != state.partitionEpoch()) {
      return ErrorCode.INVALID_UPDATE_VERSION;
    }
    change(
        topic.name(),
        new PartitionImage(
            state.replicas(),
            change.isr().stream().map(IsrChange.InSync::brokerId).toList(),
            List.of(),
            List.of(),
            state.leader(),
            state.leaderEpoch(),
            state.partitionEpoch() + 1,
            List.of(),
            List.of(),
            LeaderRecoveryState.RECOVERED,
            List.of(),
            state.uncleanLeaderEpoch(),
            state.uncleanElections()));
    return ErrorCode.NONE;
  }

  /** The streams in both directions between two brokers are there. */
  public void connect(int one, int other) {
    setStream(one, other, true);
    setStream(other, one, true);
  }

  /** They are gone, and what was under way with them. */
  public void cut(int one, int other) {
    for (Broker broker : List.of(broker(one), broker(other))) {
      int peer = broker.id == one ? other : one;
      List<ToFollower> gone =
          broker.outbox.stream().filter(each -> each.followerId() == peer).toList();
      broker.outbox.removeAll(gone);
      gone.forEach(each -> each.lost().run());
      broker.toLeaders.clear();
    }
    setStream(one, other, false);
    setStream(other, one, false);
  }

  /** The stream that a follower has to a leader. */
  private void setStream(int follower, int leader, boolean up) {
    Set<Integer> streams = broker(follower).streams;
    if (up ? streams.add(leader) : streams.remove(leader)) {
      broker(leader).shard.replication().onStream(new StreamChanged(follower, false, up));
      broker(follower).shard.replication().onStream(new StreamChanged(leader, true, up));
    }
  }

  /** All stop, and what is under way between them is lost. */
  public void stop() {
    brokers.values().forEach(each -> each.shard.stop(() -> {}));
    brokers.values().forEach(each -> each.host.closeRemote());
    work();
    while (brokers.values().stream().anyMatch(each -> !each.outbox.isEmpty())) {
      for (Broker broker : brokers.values()) {
        while (!broker.outbox.isEmpty()) {
          broker.outbox.remove().lost().run();
        }
      }
      work();
    }
  }

  // ---- what happens

  /** What is to be done now, is done; nothing arrives anywhere. */
  public void work() {
    brokers.values().forEach(each -> each.host.runAll());
  }

  /** One batch of messages that a broker has sent to followers arrives. */
  public void deliver(Broker broker) {
    ToFollower next = broker.outbox.remove();
    if (!broker(next.followerId()).streams.contains(next.leaderId())) {
      next.lost().run();
      return;
    }
    broker(next.followerId())
        .shard
        .replication()
        .onLeaderMessages(next.leaderId(), received(next.messages()), () -> {});
    next.written().run();
  }

  /** The same, but what follows the first records is dropped; returns whether there were any. */
  boolean deliverUpToFirstPush(Broker broker) {
    ToFollower next = broker.outbox.remove();
    int before =
        (int) next.messages().stream().takeWhile(each -> !(each instanceof Pushed)).count();
    List<LeaderMessage> first = next.messages().stream().limit(before + 1L).toList();
    broker.outbox.addFirst(
        new ToFollower(next.leaderId(), next.followerId(), first, next.written(), next.lost()));
    deliver(broker);
    return before < next.messages().size();
  }

  /** With records on the heap: a process that loses its power gives nothing back. */
  private static List<LeaderMessage> received(List<LeaderMessage> sent) {
    return sent.stream()
        .map(
            message ->
                message instanceof Pushed pushed
                    ? new Pushed(
                        pushed.topicId(),
                        pushed.partition(),
                        pushed.leaderEpoch(),
                        pushed.session(),
                        pushed.fromOffset(),
                        pushed.endOffset(),
                        pushed.highWatermark(),
                        pushed.logStartOffset(),
                        Unpooled.copiedBuffer(pushed.records()),
                        pushed.areGapsGivenUp())
                    : message)
        .toList();
  }

  /** Everything arrives and is done, until nothing happens any more. */
  public void settle() {
    for (int round = 0; round < MAX_ROUNDS; round++) {
      work();
      boolean idle = true;
      for (Broker broker : brokers.values()) {
        while (!broker.toLeaders.isEmpty()) {
          broker.toLeaders.remove().run();
          idle = false;
        }
        while (!broker.outbox.isEmpty()) {
          deliver(broker);
          idle = false;
        }
      }
      if (idle) {
        return;
      }
    }
    throw new AssertionError("they have not come to rest");
  }

  /** Time passes everywhere, in small steps, and what follows from it happens. */
  public void advance(long durationMs) {
    long stepMs = Math.max(1, durationMs / 20);
    for (long passedMs = 0; passedMs < durationMs; passedMs += stepMs) {
      brokers.values().forEach(each -> each.host.advance(stepMs));
      settle();
    }
  }

  // ---- clients

  /** The list has the answer as soon as there is one. */
  public List<AppendResult> append(TopicIdPartition partition, int acks, String... values) {
    Broker leader = broker(state(partition).leader());
    return append(partition, acks, Batches.plain(leader.host.timestampMs(), values));
  }

  /** The same for a batch, which is released. */
  public List<AppendResult> append(TopicIdPartition partition, int acks, ByteBuf built) {
    Broker leader = broker(state(partition).leader());
    ByteBuf heap = Unpooled.copiedBuffer(built);
    built.release();
    List<AppendResult> answer = new ArrayList<>();
    leader
        .shard
        .appends()
        .append(
            new AppendRecords(
                List.of(new PartitionAppend(partition, heap)), Origin.CLIENT, (short) acks, 1_000),
            answer::addAll);
    leader.host.endTurn();
    return answer;
  }

  /** The leader deletes what comes before an offset. */
  public void deleteBefore(TopicIdPartition partition, long offset) {
    Broker leader = broker(state(partition).leader());
    leader
        .shard()
        .deletion()
        .deleteRecords(
            new DeleteRecordsBefore(
                List.of(new DeleteRecordsBefore.Deletion(partition, offset)), 1_000),
            deleted -> {});
    work();
  }

  /** Appends batches of this size until there are so many bytes. */
  public void fill(TopicIdPartition partition, int bytes, int batchBytes) {
    for (int done = 0; done < bytes; done += batchBytes) {
      append(partition, 1, "x".repeat(batchBytes));
      broker(state(partition).leader()).host.runAll();
    }
  }

  /** The replicas' logs are the same, byte for byte. */
  public void assertEqualLogs(TopicIdPartition partition) throws IOException {
    Broker leader = broker(state(partition).leader());
    byte[] expected = leader.bytes(partition);
    assertTrue(expected.length > 0, "the leader has records");
    for (Broker broker : brokers.values()) {
      if (broker != leader) {
        assertArrayEquals(expected, broker.bytes(partition), "log of broker " + broker.id);
      }
    }
  }
}
