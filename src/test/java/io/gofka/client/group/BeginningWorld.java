package io.gofka.client.group;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.group.GroupOffsets.Committed;
import io.gofka.client.group.MemberEffect.Identity;
import io.gofka.client.value.Place;
import io.gofka.common.TopicPartition;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A group with {@code latest()} and a pattern. Members start and crash, while topics are created,
 * grow and are created again. Requests and answers are late, in any order, or lost. Another client
 * may have left offsets, and may still be a member. The first topic is never deleted.
 */
final class BeginningWorld {
  private static final int STEPS = 1_500;
  private static final Subscription ALL = new Subscription.ToPattern(Pattern.compile(".*"));

  private static final class Log {
    final UUID topicId;
    long end;

    /** A member that begins below it replays history. */
    long history;

    /** A member that begins above it skips records; no limit until the group has begun. */
    long next = Long.MAX_VALUE;

    Committed committed;
    Member owner;

    Log(UUID topicId) {
      this.topicId = topicId;
    }
  }

  private final Random random;
  private final Map<TopicPartition, Log> logs = new TreeMap<>();
  private final List<Member> members = new ArrayList<>();
  private final List<Runnable> underWay = new ArrayList<>();
  private final boolean hasOtherMember;
  private boolean hasBegun;
  private long nowMs;
  private int addedStarts;

  BeginningWorld(long seed) {
    random = new Random(seed);
    random.nextLong(); // The first number hardly depends on a small seed.
    hasOtherMember = random.nextBoolean();
    create("t0");
    create("t1");
    logs.forEach(
        (partition, log) -> {
          log.end = 5L + random.nextInt(5);
          log.history = log.end;
          if (random.nextInt(4) == 0) {
            log.history = 3;
            log.committed = new Committed(new StartingPoint(3, -1, log.topicId), "");
          }
        });
  }

  /** Returns how often a member has begun in a partition that was added. */
  int run() {
    for (int i = 0; i < STEPS; i++) {
      nowMs += random.nextInt(100);
      step();
    }
    return addedStarts;
  }

  private void step() {
    List<TopicPartition> all = List.copyOf(logs.keySet());
    TopicPartition partition = all.get(random.nextInt(all.size()));
    Member member = members.isEmpty() ? null : members.get(random.nextInt(members.size()));
    int choice = random.nextInt(200);
    if (choice < 1) {
      create("t" + (1 + random.nextInt(3)));
    } else if (choice < 2) {
      add(partition.topic(), logs.get(partition).topicId);
    } else if (choice < 6 && members.size() < 3) {
      members.add(new Member());
      members.get(members.size() - 1).start();
    } else if (choice < 10 && member != null) {
      members.remove(member);
    } else if (choice < 30) {
      logs.get(partition).end++;
    } else if (choice < 60 && member != null && member.hasJoined) {
      member.take(partition);
    } else if (!underWay.isEmpty()) {
      underWay.remove(random.nextInt(underWay.size())).run();
    }
  }

  private void create(String topic) {
    logs.keySet().removeIf(partition -> partition.topic().equals(topic));
    UUID id = new UUID(1, random.nextLong());
    for (int i = random.nextInt(3); i >= 0; i--) {
      add(topic, id);
    }
  }

  private void add(String topic, UUID id) {
    Log log = new Log(id);
    log.next = hasBegun ? 0 : Long.MAX_VALUE;
    int count = (int) logs.keySet().stream().filter(each -> each.topic().equals(topic)).count();
    logs.put(new TopicPartition(topic, count), log);
  }

  /** Once a mark is stored in the topic that stays, every later member can know. */
  private void store(TopicPartition partition, StartingPoint point, String metadata) {
    Log log = logs.get(partition);
    if (log == null || !log.topicId.equals(point.topicId())) {
      return;
    }
    log.committed = new Committed(point, metadata);
    if (!hasBegun && partition.topic().equals("t0") && BeginningMark.isBegun(metadata)) {
      hasBegun = true;
      logs.values().forEach(each -> each.next = Math.min(each.next, each.end));
    }
  }

  private final class Member implements BeginningAccess {
    final GroupBeginning beginning = new GroupBeginning(new Place.Latest(), ALL, this);
    final Identity identity = new Identity("member", 1);
    boolean hasJoined;

    void start() {
      beginning
          .beginBeforeJoining()
          .onComplete(
              result -> {
                if (result.cause() instanceof LostRequest) {
                  start();
                } else {
                  hasJoined = true;
                }
              });
    }

    /** As {@link StartingPoints} does it. */
    void take(TopicPartition partition) {
      Log log = logs.get(partition);
      if (members.contains(log.owner)) {
        return;
      }
      log.owner = this;
      offsets(List.of(partition))
          .compose(
              committed -> {
                beginning.onCommitted(committed.values());
                return committed.isEmpty()
                    ? beginning.find(identity, List.of(partition), false)
                    : Future.succeededFuture(Map.of(partition, committed.get(partition).point()));
              })
          .otherwise(Map.of())
          .onSuccess(
              points -> {
                StartingPoint point = points.get(partition);
                if (point != null && point.topicId().equals(log.topicId)) {
                  underWay.add(() -> consume(partition, log, point));
                } else {
                  log.owner = null;
                }
              });
    }

    private void consume(TopicPartition partition, Log log, StartingPoint from) {
      if (!members.contains(this) || logs.get(partition) != log) {
        return;
      }
      assertTrue(from.offset() >= log.history, () -> partition + " is replayed from " + from);
      assertTrue(from.offset() <= log.next, () -> partition + " is skipped up to " + from);
      addedStarts += log.next == 0 && log.end > 0 ? 1 : 0;
      log.next = log.end;
      var done = new StartingPoint(log.end, 0, log.topicId);
      commit(identity, Map.of(partition, done), beginning.metadata(nowMs));
    }

    /** A request of a member that has crashed may still arrive. */
    private <T> Future<T> ask(Supplier<T> question) {
      Promise<T> answer = Promise.promise();
      underWay.add(
          () -> {
            Future<T> result = Future.succeededFuture().map(arrived -> question.get());
            Future<T> told =
                random.nextInt(20) == 0 ? Future.failedFuture(new LostRequest()) : result;
            underWay.add(
                () -> {
                  if (members.contains(this)) {
                    answer.handle(told);
                  }
                });
          });
      return answer.future();
    }

    @Override
    public Future<Map<String, TopicLayout>> topics() {
      return ask(
          () -> {
            Map<String, TopicLayout> topics = new TreeMap<>();
            logs.forEach(
                (partition, log) -> {
                  String name = partition.topic();
                  List<PartitionLayout> all =
                      new ArrayList<>(
                          topics.containsKey(name) ? topics.get(name).partitions() : List.of());
                  all.add(new PartitionLayout(partition, 1, 0, List.of(1), List.of(1)));
                  topics.put(name, new TopicLayout(name, log.topicId, false, all));
                });
            return topics;
          });
    }

    @Override
    public Future<Map<TopicPartition, Committed>> offsets(Collection<TopicPartition> partitions) {
      return ask(
          () -> {
            Map<TopicPartition, Committed> found = new HashMap<>();
            partitions.stream()
                .filter(each -> logs.containsKey(each) && logs.get(each).committed != null)
                .forEach(each -> found.put(each, logs.get(each).committed));
            return found;
          });
    }

    @Override
    public Future<Boolean> hasOffsets() {
      return ask(() -> logs.values().stream().anyMatch(log -> log.committed != null));
    }

    @Override
    public Future<Void> commit(
        Identity committer, Map<TopicPartition, StartingPoint> points, String metadata) {
      return ask(
          () -> {
            if (committer.equals(identity) ? !members.contains(this) : hasMembers()) {
              throw new IllegalStateException("UNKNOWN_MEMBER_ID");
            }
            new TreeMap<>(points).forEach((partition, point) -> store(partition, point, metadata));
            return null;
          });
    }

    private boolean hasMembers() {
      return hasOtherMember || members.stream().anyMatch(member -> member.hasJoined);
    }

    @Override
    public Future<Map<TopicPartition, StartingPoint>> find(
        Collection<TopicPartition> partitions, Place place) {
      return ask(
          () -> {
            Map<TopicPartition, StartingPoint> found = new HashMap<>();
            for (TopicPartition each : partitions) {
              if (!logs.containsKey(each)) {
                throw new LostRequest();
              }
              Log log = logs.get(each);
              long offset = place instanceof Place.Earliest ? 0 : log.end;
              found.put(each, new StartingPoint(offset, -1, log.topicId));
            }
            return found;
          });
    }

    @Override
    public Future<Map<TopicPartition, Long>> firstTimestampsMs(
        Collection<TopicPartition> partitions) {
      throw new AssertionError("nobody has left offsets as an earlier release does");
    }

    @Override
    public Future<Members> members() {
      return ask(() -> hasMembers() ? Members.PRESENT : Members.NEVER);
    }
  }

  private static final class LostRequest extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
