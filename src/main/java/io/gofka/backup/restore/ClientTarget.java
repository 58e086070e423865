package io.gofka.backup.restore;

import io.gofka.backup.BackupException;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.TopicLayout;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.FindMirroredEnds.BatchHeader;
import io.gofka.metadata.command.MirrorAction;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.mirror.plan.GroupView;
import io.gofka.protocol.PromotionStep;
import io.gofka.protocol.message.AlterMirrorRequest;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchRequest.FetchPartition;
import io.gofka.protocol.message.FetchRequest.FetchTopic;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.gofka.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.gofka.protocol.message.PromoteMirrorRequest;
import io.gofka.protocol.message.UpdateRestoreRequest;
import io.gofka.protocol.message.UpdateRestoreResponse;
import io.gofka.protocol.message.WriteRestoreRequest;
import io.gofka.protocol.message.WriteRestoreRequest.RestoreWrite;
import io.gofka.protocol.message.WriteRestoreResponse.RestoredLog;
import io.gofka.protocol.record.RecordBatch;
import io.gofka.tools.admin.Tools;
import io.netty.buffer.ByteBuf;
import io.smallrye.mutiny.Uni;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Restores into a cluster with Gofka's client. */
public final class ClientTarget implements RestoreTarget {
  /** How long a broker may wait for its followers, or for the controller. */
  private static final int WAIT_MS = 30_000;

  /** How long a fetch waits, as for a batch in tiered storage. */
  private static final int FETCH_WAIT_MS = 5_000;

  private static final Set<ErrorCode> TOPIC_REFUSALS =
      EnumSet.of(
          ErrorCode.INVALID_TOPIC_EXCEPTION,
          ErrorCode.TOPIC_ALREADY_EXISTS,
          ErrorCode.INVALID_PARTITIONS,
          ErrorCode.INVALID_CONFIG,
          ErrorCode.POLICY_VIOLATION);

  /** The causes for users; {@code %s} stands for the cluster's own words. */
  private static final Map<ErrorCode, String> GROUP_REFUSALS =
      Map.of(
          ErrorCode.GROUP_ID_NOT_FOUND, "the cluster has a group of another type with this id",
          ErrorCode.UNSUPPORTED_VERSION,
              "share groups are switched off; see the feature share.version",
          ErrorCode.GROUP_AUTHORIZATION_FAILED, "the user needs Read on it",
          ErrorCode.OFFSET_METADATA_TOO_LARGE,
              "an offset has more metadata than offset.metadata.max.bytes allows",
          ErrorCode.INVALID_GROUP_ID, "%s",
          ErrorCode.INVALID_COMMIT_OFFSET_SIZE, "%s",
          ErrorCode.INVALID_REQUEST, "%s",
          ErrorCode.POLICY_VIOLATION, "%s");

  private final Tools tools;
  private Map<String, TopicLayout> layouts = Map.of();
  private boolean hasBegun;

  public ClientTarget(Tools tools) {
    this.tools = tools;
  }

  private static <T> T await(Uni<T> answer) {
    return answer.await().indefinitely();
  }

  @Override
  public String clusterId() {
    return await(tools.clusterId());
  }

  @Override
  public int brokerCount() {
    return await(tools.nodes().brokers()).size();
  }

  @Override
  public Map<String, UUID> topics() {
    return await(tools.topics().listing()).topics().values().stream()
        .collect(Collectors.toMap(TopicLayout::name, TopicLayout::id));
  }

  @Override
  public Set<String> forbiddenTopics(List<String> names) {
    return await(tools.topics().listing(names)).errors().entrySet().stream()
        .filter(topic -> topic.getValue() == ErrorCode.TOPIC_AUTHORIZATION_FAILED)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  @Override
  public Optional<Unfinished> find(String restore) {
    return requiringGofka(() -> await(tools.mirrors().list())).stream()
        .filter(
            mirror ->
                mirror.name().equals(restore)
                    && mirror.source().startsWith(MirrorImage.RESTORED_POINT))
        .findAny()
        .map(
            mirror ->
                new Unfinished(
                    mirror.source().substring(MirrorImage.RESTORED_POINT.length()),
                    mirror.topics().stream()
                        .collect(
                            Collectors.toMap(
                                it -> it.name(),
                                it ->
                                    new Created(
                                        it.topicId(),
                                        it.partitionCount(),
                                        State.of(it.state()))))));
  }

  @Override
  public Map<Integer, Long> logStartOffsets(String topic) {
    return await(tools.admin().offsets(topic, Position.earliest()));
  }

  @Override
  public Optional<BatchHeader> batchAt(TopicIdPartition partition, long offset) {
    if (layouts.isEmpty()) {
      layouts = await(tools.topics().listing()).topics();
    }
    int leader = leader(partition);
    if (leader < 0) {
      throw new BackupException(
          BackupException.Kind.UNFINISHED,
          partition.topicPartition() + " has no leader. Try again.");
    }
    var from =
        new FetchPartition()
            .partition(partition.partition())
            .fetchOffset(offset)
            .partitionMaxBytes(1);
    var topic =
        new FetchTopic()
            .topic(partition.topic())
            .topicId(partition.topicId())
            .partitions(List.of(from));
    var request = new FetchRequest().maxWaitMs(FETCH_WAIT_MS).minBytes(1).topics(List.of(topic));
    var response = await(tools.askBroker(leader, Call.of(request, FETCH_WAIT_MS)));
    AdminCalls.check(response.errorCode(), null);
    var answer = response.responses().get(0).partitions().get(0);
    if (answer.errorCode() != ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
      AdminCalls.check(answer.errorCode(), partition.topicPartition() + " can't be read");
    }
    return Optional.ofNullable(answer.records())
        .flatMap(records -> RecordBatch.headerOf((ByteBuf) records.part()))
        .map(BatchHeader::of);
  }

  @Override
  public boolean hasMembers(String group) {
    if (group.isEmpty()) {
      return false; // No member can join this group, but old clients commit offsets in it.
    }
    try {
      aboutGroup(tools.groups().requireNoMembers(group));
      return false;
    } catch (GofkaException.Refused refused) {
      if (!hasCode(refused, ErrorCode.NON_EMPTY_GROUP)) {
        throw refused;
      }
      return true;
    }
  }

  /** After other failures, such as a group with members, the user repeats the command. */
  private static void aboutGroup(Uni<Void> answer) {
    try {
      await(answer);
    } catch (GofkaException.Refused | GofkaException.AccessDenied refused) {
      if (isUnsupported(refused)) {
        throw new Refusal(GROUP_REFUSALS.get(ErrorCode.UNSUPPORTED_VERSION));
      }
      for (var known : GROUP_REFUSALS.entrySet()) {
        if (hasCode(refused, known.getKey())) {
          throw new Refusal(known.getValue().formatted(Failures.reason(refused)));
        }
      }
      throw refused;
    }
  }

  @Override
  public void begin(String restore, String point, String backupClusterId) {
    var request =
        new AlterMirrorRequest()
            .name(restore)
            .action(MirrorAction.CREATE_RESTORE.code())
            .source(point)
            .sourceClusterId(backupClusterId);
    var _ = requiringGofka(() -> await(tools.mirrors().alter(request)));
    hasBegun = true;
  }

  /** Whether {@link #begin} has succeeded. */
  public boolean hasBegun() {
    return hasBegun;
  }

  /** Apache Kafka lacks the requests. */
  private static <T> T requiringGofka(Supplier<T> request) {
    try {
      return request.get();
    } catch (GofkaException failure) {
      if (isUnsupported(failure)) {
        throw new BackupException(
            BackupException.Kind.REFUSED, "A restore needs a cluster of Gofka.");
      }
      throw failure;
    }
  }

  @Override
  public List<String> update(UpdateRestoreRequest request) {
    var patience = new Patience(this);
    while (true) {
      UpdateRestoreResponse answer = await(tools.askOnce(Call.of(request, WAIT_MS)));
      ErrorCode error = ErrorCode.of(answer.errorCode());
      if (TOPIC_REFUSALS.contains(error)) {
        throw new Refusal(AdminCalls.reason(error, answer.errorMessage()));
      }
      if (error != ErrorCode.RESOURCE_NOT_FOUND && error != ErrorCode.REQUEST_TIMED_OUT) {
        AdminCalls.check(answer.errorCode(), answer.errorMessage());
        return answer.omitted();
      }
      patience.pause("The cluster answers: " + answer.errorMessage() + ".");
    }
  }

  @Override
  public Map<TopicIdPartition, RestoredLog> write(
      String restore, Map<TopicIdPartition, RestoreWrite> writes) {
    if (layouts.isEmpty()) {
      layouts = await(tools.topics().listing()).topics();
    }
    Map<List<TopicIdPartition>, CompletableFuture<List<RestoredLog>>> asked = new HashMap<>();
    writes.keySet().stream()
        .collect(Collectors.groupingBy(this::leader))
        .forEach(
            (leader, some) -> {
              var request =
                  new WriteRestoreRequest()
                      .name(restore)
                      .writes(some.stream().map(writes::get).toList());
              asked.put(some, send(leader, request).subscribeAsCompletionStage());
            });
    Map<TopicIdPartition, RestoredLog> logs = new HashMap<>();
    asked.forEach(
        (some, answer) -> {
          List<RestoredLog> answered = await(Uni.createFrom().completionStage(answer));
          IntStream.range(0, some.size()).forEach(i -> logs.put(some.get(i), answered.get(i)));
        });
    if (logs.values().stream().anyMatch(log -> log.errorCode() != ErrorCode.NONE.code())) {
      layouts = Map.of();
    }
    return logs;
  }

  private int leader(TopicIdPartition partition) {
    TopicLayout topic = layouts.get(partition.topic());
    return topic == null || partition.partition() >= topic.partitions().size()
        ? -1
        : topic.partitions().get(partition.partition()).leaderId();
  }

  private Uni<List<RestoredLog>> send(int leader, WriteRestoreRequest request) {
    if (leader < 0) {
      return Uni.createFrom().item(failed(request, ErrorCode.LEADER_NOT_AVAILABLE));
    }
    return tools
        .askBroker(leader, Call.of(request, WAIT_MS))
        .map(
            answer -> {
              if (answer.errorCode() == ErrorCode.RESOURCE_NOT_FOUND.code()) {
                return failed(request, ErrorCode.RESOURCE_NOT_FOUND); // Its metadata may be behind.
              }
              AdminCalls.check(answer.errorCode(), answer.errorMessage());
              return answer.logs();
            })
        .onFailure(GofkaException.Unavailable.class)
        .recoverWithItem(() -> failed(request, ErrorCode.BROKER_NOT_AVAILABLE));
  }

  private static List<RestoredLog> failed(WriteRestoreRequest request, ErrorCode error) {
    return request.writes().stream()
        .map(write -> new RestoredLog().errorCode(error.code()))
        .toList();
  }

  @Override
  public void commit(String group, Map<TopicIdPartition, GroupView.Offset> offsets) {
    Map<String, OffsetCommitRequestTopic> topics = new LinkedHashMap<>();
    offsets.forEach(
        (at, offset) ->
            topics
                .computeIfAbsent(
                    at.topic(),
                    name -> new OffsetCommitRequestTopic().topicId(at.topicId()).name(name))
                .partitions()
                .add(
                    new OffsetCommitRequestPartition()
                        .partitionIndex(at.partition())
                        .committedOffset(offset.offset())
                        .committedMetadata(offset.metadata())));
    aboutGroup(
        tools
            .groups()
            .commitOffsets(
                new OffsetCommitRequest().groupId(group).topics(List.copyOf(topics.values()))));
  }

  @Override
  public void setStartOffsets(String group, Map<TopicIdPartition, GroupView.Offset> offsets) {
    Map<String, Map<Integer, Long>> byTopic = new TreeMap<>();
    offsets.forEach(
        (at, start) ->
            byTopic
                .computeIfAbsent(at.topic(), name -> new TreeMap<>())
                .put(at.partition(), start.offset()));
    byTopic.forEach(
        (topic, starts) -> aboutGroup(tools.groups().setStartOffsets(group, topic, starts)));
  }

  @Override
  public List<String> waitingForPromotion(String restore, List<UUID> topicIds) {
    return await(
            tools
                .mirrors()
                .promote(
                    PromotionStep.CONFIRM,
                    new PromoteMirrorRequest().name(restore).topicIds(topicIds)))
        .waiting();
  }

  @Override
  public void remove(String restore) {
    await(
        tools
            .mirrors()
            .alter(new AlterMirrorRequest().name(restore).action(MirrorAction.REMOVE.code())));
  }

  private static boolean isUnsupported(GofkaException failure) {
    return failure.getCause() instanceof ClientException cause
        && cause.kind() == ClientException.Kind.UNSUPPORTED;
  }

  private static boolean hasCode(GofkaException failure, ErrorCode error) {
    return failure.code().equals(Optional.of(error.toString()));
  }

  @Override
  public void pause(long delayMs) {
    await(Uni.createFrom().<Long>emitter(over -> tools.vertx().setTimer(delayMs, over::complete)));
  }

  @Override
  public long nowMs() {
    return Clock.SYSTEM.nowMs();
  }

  @Override
  public long timestampMs() {
    return Clock.SYSTEM.timestampMs();
  }
}
