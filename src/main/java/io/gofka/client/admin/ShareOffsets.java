package io.gofka.client.admin;

import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.AlterShareGroupOffsetsRequest;
import io.gofka.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestPartition;
import io.gofka.protocol.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.gofka.protocol.message.DeleteShareGroupOffsetsRequest;
import io.gofka.protocol.message.DeleteShareGroupOffsetsRequest.DeleteShareGroupOffsetsRequestTopic;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest;
import io.gofka.protocol.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse;
import io.gofka.protocol.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseGroup;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads, changes and deletes the start offsets of share groups (KIP-932). */
final class ShareOffsets {
  private final AdminCalls calls;
  private final GroupCalls groups;

  ShareOffsets(AdminCalls calls, GroupCalls groups) {
    this.calls = calls;
    this.groups = groups;
  }

  /** Partitions in which the group has not begun yet are left out. */
  Future<GroupProgress> of(String group) {
    return groups.ask(
        group,
        describe(List.of(group)),
        response -> progress(AdminCalls.single(response.groups())));
  }

  /** Asks the coordinator of these groups once. */
  Future<Map<String, GroupProgress>> of(int brokerId, List<String> batch) {
    return calls
        .send(brokerId, describe(batch))
        .map(
            response ->
                response.groups().stream()
                    .collect(Collectors.toMap(answer -> answer.groupId(), ShareOffsets::progress)));
  }

  private static Call<DescribeShareGroupOffsetsResponse> describe(List<String> batch) {
    var all =
        batch.stream()
            .map(group -> new DescribeShareGroupOffsetsRequestGroup().groupId(group).topics(null))
            .toList();
    return Call.of(new DescribeShareGroupOffsetsRequest().groups(all));
  }

  private static GroupProgress progress(DescribeShareGroupOffsetsResponseGroup answer) {
    String what = "the offsets of group " + answer.groupId() + " can't be read";
    AdminCalls.check(answer.errorCode(), what, answer.errorMessage());
    Map<TopicPartition, Long> starts = new TreeMap<>();
    Map<TopicPartition, Long> lags = new TreeMap<>();
    for (var topic : answer.topics()) {
      for (var each : topic.partitions()) {
        if (each.errorCode() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
          continue; // The topic has been deleted.
        }
        AdminCalls.check(each.errorCode(), what, each.errorMessage());
        TopicPartition partition = new TopicPartition(topic.topicName(), each.partitionIndex());
        if (each.startOffset() >= 0) {
          starts.put(partition, each.startOffset());
        }
        if (each.lag() >= 0) {
          lags.put(partition, each.lag());
        }
      }
    }
    return new GroupProgress(true, starts, lags);
  }

  /** The coordinator refuses this while the group has members. */
  Future<Void> alter(String group, String topic, Map<Integer, Long> starts) {
    var changed = new AlterShareGroupOffsetsRequestTopic().topicName(topic);
    starts.forEach(
        (index, offset) ->
            changed
                .partitions()
                .add(
                    new AlterShareGroupOffsetsRequestPartition()
                        .partitionIndex(index)
                        .startOffset(offset)));
    String what = "group " + group + " can't get offsets in " + topic;
    return groups.ask(
        group,
        Call.of(new AlterShareGroupOffsetsRequest().groupId(group).topics(List.of(changed))),
        response -> {
          check(group, response.errorCode(), what, response.errorMessage());
          for (var answer : AdminCalls.single(response.responses()).partitions()) {
            check(group, answer.errorCode(), what, answer.errorMessage());
          }
          return null;
        });
  }

  /** The coordinator refuses this while the group has members. */
  Future<Void> delete(String group, String topic) {
    var deleted = new DeleteShareGroupOffsetsRequestTopic().topicName(topic);
    String what = "the offsets of " + group + " in " + topic + " can't be deleted";
    return groups.ask(
        group,
        Call.of(new DeleteShareGroupOffsetsRequest().groupId(group).topics(List.of(deleted))),
        response -> {
          check(group, response.errorCode(), what, response.errorMessage());
          for (var answer : response.responses()) {
            // An attempt whose answer was lost may have deleted them.
            if (answer.errorCode() != ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code()) {
              check(group, answer.errorCode(), what, answer.errorMessage());
            }
          }
          return null;
        });
  }

  private static void check(String group, short code, String what, String explanation) {
    if (code == ErrorCode.NON_EMPTY_GROUP.code()) {
      throw CommittedOffsets.hasMembers(group);
    }
    AdminCalls.check(code, what, explanation);
  }
}
