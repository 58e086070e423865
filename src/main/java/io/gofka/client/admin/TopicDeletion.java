package io.gofka.client.admin;

import io.gofka.client.Plan;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Fault;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.OffsetRanges;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.StateTopics;
import io.gofka.common.TopicPartition;
import io.gofka.common.Uuids;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.DeleteTopicsRequest;
import io.gofka.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.gofka.protocol.message.DeleteTopicsResponse;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Plans the deletion of topics. */
public final class TopicDeletion {
  /** Since this version, a topic can be named by its id. */
  private static final int WITH_IDS = 6;

  /** Perhaps by an attempt whose answer was lost. */
  private static final Set<ErrorCode> GONE =
      Set.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, ErrorCode.UNKNOWN_TOPIC_ID);

  private final AdminCalls calls;

  TopicDeletion(AdminCalls calls) {
    this.calls = calls;
  }

  Future<Plan> plan(String name) {
    return calls
        .topic(name)
        .compose(
            topic ->
                contents(topic)
                    .map(
                        contents ->
                            new PlannedAction(
                                calls.cluster().loop(),
                                "deletes " + name + ": " + contents,
                                () -> delete(topic))));
  }

  /** What the deletion of a topic takes along, in words. */
  public Future<String> contents(String name) {
    return calls.topic(name).compose(this::contents);
  }

  /** A partition that can't be asked is deleted too; only its records aren't counted. */
  private Future<String> contents(TopicLayout topic) {
    List<TopicPartition> all = topic.partitions().stream().map(PartitionLayout::partition).toList();
    return Partial.<OffsetRanges>of(skipped -> calls.ranges(all, false, skipped))
        .map(found -> inWords(topic.name(), all, found.value()));
  }

  private static String inWords(String name, List<TopicPartition> all, OffsetRanges counted) {
    List<TopicPartition> unknown =
        all.stream().filter(each -> !counted.ends().containsKey(each)).toList();
    String records = Counts.recordsIn(sum(counted.ends()) - sum(counted.starts()));
    if (!unknown.isEmpty()) {
      records =
          (counted.ends().isEmpty() ? "" : records + ", and ")
              + "an unknown number of records in "
              + Fault.names(unknown);
    }
    return Counts.of(all.size(), "partition")
        + " with "
        + records
        + StateTopics.contents(name).map(lost -> ", and so all " + lost).orElse("");
  }

  private static long sum(Map<TopicPartition, Long> offsets) {
    return offsets.values().stream().mapToLong(Long::longValue).sum();
  }

  /** By its id where there is one, so that no new topic of this name is deleted. */
  private Future<Void> delete(TopicLayout topic) {
    boolean hasId = !topic.id().equals(Uuids.ZERO);
    return calls
        .repeat(
            ApiKey.DELETE_TOPICS,
            () ->
                calls
                    .cluster()
                    .askController(
                        new Call<>(
                            ApiKey.DELETE_TOPICS,
                            version -> request(topic, hasId, version),
                            DeleteTopicsResponse.class,
                            calls.timeoutMs()))
                    .<Void>map(
                        response -> {
                          var answer = AdminCalls.single(response.responses());
                          if (!GONE.contains(ErrorCode.of(answer.errorCode()))) {
                            AdminCalls.check(
                                answer.errorCode(),
                                "topic " + topic.name() + " can't be deleted",
                                answer.errorMessage());
                          }
                          return null;
                        }))
        .compose(deleted -> new TopicAgreement(calls).onDeletion(topic.name(), topic.id()));
  }

  private DeleteTopicsRequest request(TopicLayout topic, boolean hasId, int version) {
    DeleteTopicsRequest request = new DeleteTopicsRequest().timeoutMs(calls.timeoutMs());
    if (version < WITH_IDS) {
      return request.topicNames(List.of(topic.name()));
    }
    return request.topics(
        List.of(
            hasId
                ? new DeleteTopicState().name(null).topicId(topic.id())
                : new DeleteTopicState().name(topic.name())));
  }
}
