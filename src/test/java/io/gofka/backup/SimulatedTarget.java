package io.gofka.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.backup.format.Piece;
import io.gofka.backup.restore.RestoreTarget;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.TopicPartition;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.plan.GroupView;
import io.gofka.protocol.message.UpdateRestoreRequest;
import io.gofka.protocol.message.WriteRestoreRequest.RestoreWrite;
import io.gofka.protocol.message.WriteRestoreResponse.RestoredLog;
import io.gofka.protocol.record.RecordBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A model of a cluster that takes a restore. Writes fail at any batch, a new leader drops what
 * isn't committed, and the command is killed before or after any request.
 */
final class SimulatedTarget implements RestoreTarget {
  /** The controller's limit for a request. */
  private static final int MAX_CHANGES = 10_000;

  static final class Log {
    final List<RecordBatch> batches = new ArrayList<>();
    long start;
    long highWatermark;
    long end;
  }

  static final class Topic {
    final UUID id;
    final List<Log> logs;
    final Map<String, String> settings = new TreeMap<>();
    State state = State.COPYING;

    Topic(UUID id, int partitions) {
      this.id = id;
      this.logs =
          Stream.generate(Log::new)
              .limit(partitions)
              .collect(Collectors.toCollection(ArrayList::new));
    }
  }

  final Map<String, Topic> topics = new TreeMap<>();
  final Map<String, Map<TopicPartition, GroupView.Offset>> groups = new TreeMap<>();
  final Map<String, Map<TopicPartition, GroupView.Offset>> shareGroups = new TreeMap<>();

  /** Names of topics and groups. */
  final Set<String> refused = new HashSet<>();

  final Set<String> forbidden = new HashSet<>();
  final Set<String> groupsWithMembers = new HashSet<>();
  int brokers = 3;
  boolean isFaulty;

  /** The command is killed at this write, counted from 1. */
  int killedAtWrite;

  private final Random random;
  private final Set<String> created = new HashSet<>();
  private final long timestampMs;
  private String restore = "";
  private String point;
  private long nowMs;

  SimulatedTarget(Random random, long timestampMs) {
    this.random = random;
    this.timestampMs = timestampMs;
  }

  private boolean fails(int oneIn) {
    return isFaulty && random.nextInt(oneIn) == 0;
  }

  private void maybeKill() {
    if (fails(15)) {
      throw new SimulatedCluster.Killed();
    }
  }

  @Override
  public String clusterId() {
    return "target";
  }

  @Override
  public int brokerCount() {
    return brokers;
  }

  @Override
  public Map<String, UUID> topics() {
    return topics.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().id));
  }

  @Override
  public Set<String> forbiddenTopics(List<String> names) {
    return names.stream().filter(forbidden::contains).collect(Collectors.toSet());
  }

  @Override
  public Optional<Unfinished> find(String name) {
    return Optional.of(name)
        .filter(restore::equals)
        .map(
            it ->
                new Unfinished(
                    point,
                    created.stream()
                        .collect(
                            Collectors.toMap(
                                topic -> topic,
                                topic ->
                                    new Created(
                                        topics.get(topic).id,
                                        topics.get(topic).logs.size(),
                                        topics.get(topic).state)))));
  }

  @Override
  public Map<Integer, Long> logStartOffsets(String topic) {
    List<Log> logs = topics.get(topic).logs;
    return IntStream.range(0, logs.size())
        .boxed()
        .collect(Collectors.toMap(i -> i, i -> logs.get(i).start));
  }

  @Override
  public Optional<BatchHeader> batchAt(TopicIdPartition partition, long offset) {
    return topics.get(partition.topic()).logs.get(partition.partition()).batches.stream()
        .filter(batch -> batch.nextOffset() > offset)
        .findFirst()
        .map(BatchHeader::of);
  }

  @Override
  public boolean hasMembers(String group) {
    return groupsWithMembers.contains(group);
  }

  @Override
  public void begin(String name, String pointName, String backupClusterId) {
    assertEquals("", restore);
    restore = name;
    point = pointName;
    maybeKill();
  }

  @Override
  public List<String> update(UpdateRestoreRequest request) {
    for (var wanted : request.topics()) {
      if (refused.contains(wanted.name())) {
        throw new Refusal("it is odd");
      } else if (wanted.grows()) {
        List<Log> logs = topics.get(wanted.name()).logs;
        assertTrue(wanted.partitions() - logs.size() <= MAX_CHANGES);
        Stream.generate(Log::new).limit(wanted.partitions() - logs.size()).forEach(logs::add);
      } else if (!request.finishes() && !created.contains(wanted.name())) {
        assertTrue(wanted.partitions() + wanted.configs().size() <= MAX_CHANGES);
        assertFalse(topics.containsKey(wanted.name()));
        topics.put(wanted.name(), new Topic(new UUID(2, topics.size()), wanted.partitions()));
        created.add(wanted.name());
      }
      Topic topic = topics.get(wanted.name());
      wanted.configs().forEach(setting -> topic.settings.put(setting.key(), setting.value()));
      if (request.finishes()) {
        topic.logs.forEach(
            log ->
                assertEquals(
                    log.end, log.highWatermark, "a log is committed before its promotion"));
        topic.state = State.PROMOTED;
      }
      maybeKill();
    }
    return List.of();
  }

  @Override
  public Map<TopicIdPartition, RestoredLog> write(
      String name, Map<TopicIdPartition, RestoreWrite> writes) {
    if (--killedAtWrite == 0) {
      throw new SimulatedCluster.Killed();
    }
    Map<TopicIdPartition, RestoredLog> answers = new HashMap<>();
    writes.forEach(
        (at, write) -> {
          Topic topic = topics.get(at.topic());
          assertEquals(State.COPYING, topic.state);
          assertEquals(
              "-1", topic.settings.get("retention.ms"), "nothing expires during a restore");
          Log log = topic.logs.get(at.partition());
          if (fails(3)) {
            log.batches.removeIf(batch -> batch.nextOffset() > log.highWatermark);
            log.end = log.highWatermark;
          } else if (!fails(2)) {
            log.highWatermark = log.end;
          }
          boolean isDone = !fails(10) && carryOut(write, log) && !fails(10);
          answers.put(
              at,
              isDone
                  ? new RestoredLog()
                      .logStartOffset(log.start)
                      .highWatermark(log.highWatermark)
                      .logEndOffset(log.end)
                  : new RestoredLog().errorCode(ErrorCode.REQUEST_TIMED_OUT.code()));
        });
    maybeKill();
    return answers;
  }

  private boolean carryOut(RestoreWrite write, Log log) {
    if (!write.batches().isReadable() && write.logStartOffset() == 0) {
      return true;
    }
    if (write.logEndOffset() != log.end) {
      return false;
    }
    if (write.logStartOffset() > 0) {
      log.start = Math.min(log.end, write.logStartOffset());
      log.batches.removeIf(batch -> batch.nextOffset() <= log.start);
      log.end = Math.max(log.end, write.logStartOffset()); // The filler.
      log.highWatermark = log.end;
      if (fails(5)) {
        return false;
      }
      log.start = write.logStartOffset();
    }
    for (RecordBatch batch : new Piece(0, 0, write.batches()).batches()) {
      assertTrue(batch.baseOffset() >= log.end, batch + " overlaps the log");
      log.batches.add(batch);
      log.end = batch.nextOffset();
      if (fails(30)) {
        return false;
      }
    }
    log.highWatermark = log.end;
    return true;
  }

  @Override
  public void commit(String group, Map<TopicIdPartition, GroupView.Offset> offsets) {
    set(groups, group, offsets);
  }

  @Override
  public void setStartOffsets(String group, Map<TopicIdPartition, GroupView.Offset> offsets) {
    set(shareGroups, group, offsets);
  }

  private void set(
      Map<String, Map<TopicPartition, GroupView.Offset>> ofItsType,
      String group,
      Map<TopicIdPartition, GroupView.Offset> offsets) {
    maybeKill();
    if (refused.contains(group)) {
      throw new Refusal("it is odd");
    }
    offsets.forEach(
        (at, offset) ->
            ofItsType
                .computeIfAbsent(group, name -> new TreeMap<>())
                .put(at.topicPartition(), offset));
  }

  @Override
  public List<String> waitingForPromotion(String name, List<UUID> topicIds) {
    maybeKill();
    return List.of();
  }

  @Override
  public void remove(String name) {
    restore = "";
    created.clear();
  }

  @Override
  public void pause(long delayMs) {
    nowMs += delayMs;
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public long timestampMs() {
    return timestampMs;
  }
}
