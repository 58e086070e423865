package io.gofka.client.group;

import io.gofka.client.group.assign.Assignor;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.coordinator.group.CoordinatorDriver;
import io.gofka.coordinator.group.CoordinatorModel;
import io.gofka.coordinator.group.message.CommitOffsets;
import io.gofka.platform.config.BrokerConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A group of this client's members, and of eager ones as other clients have them, with the broker's
 * own coordinator behind a bad network, in virtual time. A seed decides what fails. After a while
 * the faults end; then each partition must get an owner.
 *
 * <p>Checked all along: a member whose commit is accepted has begun after the latest commit of any
 * other member for that partition.
 */
final class GroupWorld implements CoordinatorModel.World {
  static final String GROUP = "group";
  static final String TOPIC = "orders";
  static final GroupSettings SETTINGS = new GroupSettings(6_000, 1_000, 10_000);
  private static final BrokerConfig BROKER =
      BrokerConfig.of(
          Map.of(
              "group.consumer.min.session.timeout.ms", "6000",
              "group.consumer.session.timeout.ms", "6000",
              "group.consumer.min.heartbeat.interval.ms", "1000",
              "group.consumer.heartbeat.interval.ms", "1000"));

  private static final long FAULTS_END_MS = 120_000;
  private static final long REST_MS = 90_000;

  private record Event(long atMs, long number, Runnable action) {}

  private record Owner(int number, TopicPartition partition) {}

  /** The latest commit of a partition that was accepted, and when it reached the coordinator. */
  private record Accepted(int owner, long event) {}

  final Random random;
  final int partitions;
  final Protocols protocols;
  final UUID topicId;
  private final long seed;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
  private final CoordinatorModel coordinator;
  private final List<GroupProcess> processes = new ArrayList<>();

  /** When the coordinator told each owner where to go on. */
  private final Map<Owner, Long> begun = new HashMap<>();

  private final Map<TopicPartition, Accepted> accepted = new HashMap<>();
  private long nowMs;
  private long lastEvent;
  private long fetchedAt;
  private long lastOffset;
  private int lastOwner;
  private final Map<Long, Integer> ownersByOffset = new HashMap<>();
  int acceptedCommits;
  int refusedCommits;

  /** A member that can be started, crash, and start again. */
  interface GroupProcess {
    void start();

    void crash();

    void leave();

    boolean isRunning();

    /** The partitions that it reads. */
    Set<TopicPartition> owned();
  }

  /** Which protocol the members use. */
  enum Protocols {
    CLASSIC,
    CONSUMER,
    /** Each member of this client chooses anew when it starts. */
    BOTH
  }

  GroupWorld(long seed, Protocols protocols) {
    this.protocols = protocols;
    this.seed = seed;
    this.random = new Random(seed);
    this.partitions = 1 + random.nextInt(9);
    CoordinatorDriver metadata = new CoordinatorDriver();
    this.topicId = metadata.topic(TOPIC, partitions);
    this.coordinator =
        new CoordinatorModel(this, random.nextInt(2) * 500, metadata.image(), BROKER);
    int ours = 1 + random.nextInt(4);
    for (int i = 0; i < ours; i++) {
      processes.add(new ClientProcess(this, i, random.nextInt(4) == 0));
    }
    List<Assignor> theirs =
        random.nextBoolean()
            ? List.of(Assignor.RANGE)
            : List.of(Assignor.RANGE, Assignor.COOPERATIVE_STICKY);
    for (int i = protocols == Protocols.CLASSIC ? random.nextInt(3) : 0; i > 0; i--) {
      processes.add(new EagerProcess(this, ours + i, theirs));
    }
  }

  /** A number for a member that starts. */
  int nextOwner() {
    return ++lastOwner;
  }

  void run() {
    for (GroupProcess process : processes) {
      after(random.nextInt(5_000), process::start);
      after(random.nextInt(20_000), () -> strike(process));
    }
    after(random.nextInt(60_000), this::failOver);
    runUntil(FAULTS_END_MS + REST_MS);
    List<TopicPartition> owned = new ArrayList<>();
    processes.forEach(process -> owned.addAll(process.owned()));
    check(
        owned.size() == partitions && new TreeSet<>(owned).size() == partitions,
        "of " + partitions + " partitions, only these have an owner: " + processes);
  }

  private void runUntil(long endMs) {
    while (!events.isEmpty() && events.peek().atMs <= endMs) {
      Event event = events.remove();
      nowMs = Math.max(nowMs, event.atMs);
      event.action.run();
    }
    nowMs = endMs;
  }

  boolean isFaulty() {
    return nowMs < FAULTS_END_MS;
  }

  private void strike(GroupProcess process) {
    if (!process.isRunning()) {
      process.start();
    } else if (isFaulty()) {
      if (random.nextInt(3) == 0) {
        process.leave();
      } else if (random.nextBoolean()) {
        process.crash();
      }
    }
    if (isFaulty() || !process.isRunning()) {
      after(500 + random.nextInt(30_000), () -> strike(process));
    }
  }

  private void failOver() {
    if (isFaulty()) {
      coordinator.failOver(random.nextInt(3_000));
      after(5_000 + random.nextInt(60_000), this::failOver);
    }
  }

  // ---- the network

  /** Sends a request that may get lost, be late, or arrive twice; so may its answer. */
  void ask(Object request, Consumer<Object> reply) {
    for (int copies = isFaulty() && random.nextInt(40) == 0 ? 2 : 1; copies > 0; copies--) {
      travel(
          () -> {
            if (coordinator.isUp()) {
              coordinator.ask(request, answer -> travel(() -> reply.accept(answer)));
            }
          });
    }
  }

  private void travel(Runnable arrival) {
    if (!isFaulty() || random.nextInt(40) > 0) {
      after(random.nextInt(isFaulty() && random.nextInt(30) == 0 ? 4_000 : 20), arrival);
    }
  }

  /** Reads committed offsets for a new owner of these partitions. */
  void fetch(Collection<TopicPartition> wanted, Consumer<Map<TopicPartition, Long>> reply) {
    travel(
        () -> {
          if (coordinator.isUp()) {
            Map<TopicPartition, Long> offsets = coordinator.committed(GROUP, wanted);
            long event = ++lastEvent;
            travel(
                () -> {
                  fetchedAt = event;
                  reply.accept(offsets);
                });
          }
        });
  }

  /** The member begins to read these partitions where its last {@link #fetch} has said. */
  void onOwned(int owner, Collection<TopicPartition> own) {
    own.forEach(partition -> begun.put(new Owner(owner, partition), fetchedAt));
  }

  /** An offset that tells who has committed it. */
  long nextOffset(int owner) {
    ownersByOffset.put(++lastOffset, owner);
    return lastOffset;
  }

  void commit(CommitOffsets commit, Consumer<Object> reply) {
    travel(
        () -> {
          if (coordinator.isUp()) {
            long event = ++lastEvent;
            coordinator.ask(
                commit,
                answer -> {
                  check(commit, (List<?>) answer, event);
                  travel(() -> reply.accept(answer));
                });
          }
        });
  }

  private void check(CommitOffsets commit, List<?> answer, long event) {
    for (int i = 0; i < answer.size(); i++) {
      if (answer.get(i) != ErrorCode.NONE) {
        refusedCommits++;
        continue;
      }
      acceptedCommits++;
      CommitOffsets.Offset offset = commit.offsets().get(i);
      int owner = ownersByOffset.get(offset.offset());
      Accepted before = accepted.put(offset.partition(), new Accepted(owner, event));
      check(
          before == null
              || before.owner == owner
              || before.event < begun.get(new Owner(owner, offset.partition())),
          offset.partition() + " has two owners who can commit");
    }
  }

  // ---- time

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public void at(long atMs, Runnable action) {
    events.add(new Event(atMs, events.size() + ++lastEvent, action));
  }

  void after(long ms, Runnable action) {
    at(nowMs + ms, action);
  }

  @Override
  public long appendDelayMs() {
    return random.nextInt(isFaulty() && random.nextInt(20) == 0 ? 3_000 : 10);
  }

  void check(boolean holds, String invariant) {
    if (!holds) {
      throw new AssertionError(
          invariant
              + "\n  at "
              + nowMs
              + " ms; again with new GroupWorld("
              + seed
              + ", "
              + protocols
              + ").run()");
    }
  }
}
