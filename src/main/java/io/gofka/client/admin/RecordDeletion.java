package io.gofka.client.admin;

import io.gofka.client.Plan;
import io.gofka.client.Position;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.TopicLayout;
import io.gofka.client.connection.TopicLayout.PartitionLayout;
import io.gofka.client.fetch.OffsetLookup;
import io.gofka.client.value.Place;
import io.gofka.client.value.TimeAsOffset;
import io.gofka.common.ApiException;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.DeleteRecordsRequest;
import io.gofka.protocol.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.gofka.protocol.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Deletes the oldest records of topics, by a plan or at once. */
public final class RecordDeletion {
  /** The answer has no field for a message. */
  private static final String REFUSAL =
      "the topic is protected, mirrored, or has no cleanup.policy with delete. The brokers' setting gofka.topic.policy.unprotected.pattern lifts a protection";

  /**
   * @param starts the new first offset of each partition that loses records
   */
  private record Cut(TopicLayout topic, Map<TopicPartition, Long> starts, long records) {}

  private final AdminCalls calls;

  RecordDeletion(AdminCalls calls) {
    this.calls = calls;
  }

  /**
   * @param partitions empty for all
   */
  public Future<Plan> plan(String topic, Set<Integer> partitions, Position before) {
    return cut(topic, partitions, before)
        .map(
            cut ->
                new PlannedAction(
                    calls.cluster().loop(),
                    "deletes " + Counts.recordsIn(cut.records()) + " of " + topic,
                    () -> delete(cut.topic(), new TreeMap<>(cut.starts()))));
  }

  /** The number of records that a deletion in all partitions would take. */
  public Future<Long> count(String topic, Position before) {
    return cut(topic, Set.of(), before).map(Cut::records);
  }

  private Future<Cut> cut(String topic, Set<Integer> partitions, Position before) {
    Place place = Place.of(before);
    OffsetLookup lookup = calls.offsets(true);
    return calls
        .topic(topic)
        .compose(
            layout -> {
              List<TopicPartition> all =
                  layout.partitions().stream()
                      .map(PartitionLayout::partition)
                      .filter(it -> partitions.isEmpty() || partitions.contains(it.partition()))
                      .toList();
              return Future.all(lookup.earliest(all), lookup.find(all, place))
                  .map(
                      found -> {
                        Map<TopicPartition, Long> targets = found.resultAt(1);
                        TimeAsOffset.refuse(place, targets.values());
                        return cut(layout, found.resultAt(0), targets);
                      });
            });
  }

  private static Cut cut(
      TopicLayout topic, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> before) {
    Map<TopicPartition, Long> ends = new TreeMap<>(before);
    ends.entrySet().removeIf(each -> each.getValue() <= starts.get(each.getKey()));
    long records =
        ends.entrySet().stream()
            .mapToLong(each -> each.getValue() - starts.get(each.getKey()))
            .sum();
    return new Cut(topic, ends, records);
  }

  /**
   * @param starts the new first offset of each partition
   */
  Future<Void> delete(Map<TopicPartition, Long> starts) {
    Map<String, Map<TopicPartition, Long>> byTopic = new TreeMap<>();
    starts.forEach(
        (partition, start) ->
            byTopic
                .computeIfAbsent(partition.topic(), name -> new TreeMap<>())
                .put(partition, start));
    List<Future<Void>> asked = new ArrayList<>();
    byTopic.forEach(
        (name, open) -> asked.add(calls.topic(name).compose(topic -> delete(topic, open))));
    return Future.join(asked).mapEmpty();
  }

  /**
   * Asks the leaders, and again those that have moved.
   *
   * @param open partitions with their new first offsets; those that are done are taken out
   */
  private Future<Void> delete(TopicLayout topic, Map<TopicPartition, Long> open) {
    return open.isEmpty()
        ? Future.succeededFuture()
        : calls.repeat(
            ApiKey.DELETE_RECORDS,
            () ->
                calls
                    .cluster()
                    .refresh(topic.name())
                    .compose(
                        layout -> {
                          AdminCalls.requireSame(topic, layout);
                          Map<Integer, List<TopicPartition>> byLeader = new TreeMap<>();
                          for (PartitionLayout each : layout.partitions()) {
                            if (open.containsKey(each.partition())) {
                              byLeader
                                  .computeIfAbsent(each.leaderId(), id -> new ArrayList<>())
                                  .add(each.partition());
                            }
                          }
                          if (byLeader.containsKey(-1)) {
                            throw new ApiException(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                byLeader.get(-1) + " have no leader now");
                          }
                          return Future.join(
                              byLeader.entrySet().stream()
                                  .map(
                                      each ->
                                          ask(each.getKey(), topic.name(), each.getValue(), open))
                                  .toList());
                        })
                    .mapEmpty());
  }

  private Future<Void> ask(
      int leader, String topic, List<TopicPartition> partitions, Map<TopicPartition, Long> open) {
    DeleteRecordsRequest request =
        new DeleteRecordsRequest()
            .timeoutMs(calls.timeoutMs())
            .topics(
                List.of(
                    new DeleteRecordsTopic()
                        .name(topic)
                        .partitions(
                            partitions.stream()
                                .map(
                                    each ->
                                        new DeleteRecordsPartition()
                                            .partitionIndex(each.partition())
                                            .offset(open.get(each)))
                                .toList())));
    return calls
        .send(leader, Call.of(request, calls.timeoutMs()))
        .map(
            response -> {
              short failed = ErrorCode.NONE.code();
              for (var answer : AdminCalls.single(response.topics()).partitions()) {
                if (answer.errorCode() == ErrorCode.NONE.code()) {
                  open.remove(new TopicPartition(topic, answer.partitionIndex()));
                } else {
                  failed = answer.errorCode();
                }
              }
              AdminCalls.check(
                  failed,
                  "records of " + topic + " can't be deleted",
                  failed == ErrorCode.POLICY_VIOLATION.code() ? REFUSAL : null);
              return null;
            });
  }
}
