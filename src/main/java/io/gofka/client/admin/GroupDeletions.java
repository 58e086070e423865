package io.gofka.client.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.Plan;
import io.gofka.client.connection.Call;
import io.gofka.common.Counts;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.message.DeleteGroupsRequest;
import io.gofka.protocol.message.OffsetDeleteRequest;
import io.gofka.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.gofka.protocol.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/** Plans the deletion of groups, and of their offsets. */
final class GroupDeletions {
  private final AdminCalls calls;
  private final GroupCalls coordinators;
  private final GroupReader groups;
  private final ProgressReader offsets;
  private final ShareOffsets shares;

  GroupDeletions(
      AdminCalls calls,
      GroupCalls coordinators,
      GroupReader groups,
      ProgressReader offsets,
      ShareOffsets shares) {
    this.calls = calls;
    this.coordinators = coordinators;
    this.groups = groups;
    this.offsets = offsets;
    this.shares = shares;
  }

  Future<Plan> planGroup(String name) {
    return Future.all(groups.group(name), offsets.of(name, false))
        .map(
            found -> {
              Map<TopicPartition, Long> committed = found.<GroupProgress>resultAt(1).offsets();
              List<String> topics =
                  committed.keySet().stream().map(TopicPartition::topic).distinct().toList();
              GroupDetails group = found.resultAt(0);
              String noneKnown =
                  group.switchedOff() && group.type() == GroupDetails.Type.SHARE
                      ? " with all its offsets"
                      : ", which has no offsets";
              return new PlannedAction(
                  calls.cluster().loop(),
                  "deletes group "
                      + name
                      + (topics.isEmpty()
                          ? noneKnown
                          : " with its offsets in " + String.join(", ", topics)),
                  () -> deleteGroup(name));
            });
  }

  /**
   * A group that isn't there any more may have been deleted by an attempt whose answer was lost.
   */
  private Future<Void> deleteGroup(String name) {
    return coordinators.ask(
        name,
        Call.of(new DeleteGroupsRequest().groupsNames(List.of(name))),
        response -> {
          short code = AdminCalls.single(response.results()).errorCode();
          if (code != ErrorCode.GROUP_ID_NOT_FOUND.code()) {
            check(name, code, "group " + name + " can't be deleted");
          }
          return null;
        });
  }

  private static void check(String group, short code, String what) {
    if (code == ErrorCode.NON_EMPTY_GROUP.code()) {
      throw CommittedOffsets.hasMembers(group);
    }
    AdminCalls.check(code, what, null);
  }

  Future<Plan> planOffsets(String group, String topic) {
    return offsets
        .of(group, false)
        .map(
            progress -> {
              List<Integer> partitions =
                  progress.offsets().keySet().stream()
                      .filter(each -> each.topic().equals(topic))
                      .map(TopicPartition::partition)
                      .toList();
              return partitions.isEmpty()
                  ? new PlannedAction(
                      calls.cluster().loop(),
                      group + " has no offsets in " + topic,
                      Future::succeededFuture)
                  : new PlannedAction(
                      calls.cluster().loop(),
                      "deletes the offsets of "
                          + group
                          + " in "
                          + topic
                          + ", of "
                          + Counts.of(partitions.size(), "partition"),
                      () ->
                          progress.isShareGroup()
                              ? shares.delete(group, topic)
                              : deleteOffsets(group, topic, partitions));
            });
  }

  private Future<Void> deleteOffsets(String group, String topic, List<Integer> partitions) {
    OffsetDeleteRequest request =
        new OffsetDeleteRequest()
            .groupId(group)
            .topics(
                List.of(
                    new OffsetDeleteRequestTopic()
                        .name(topic)
                        .partitions(
                            partitions.stream()
                                .map(
                                    each -> new OffsetDeleteRequestPartition().partitionIndex(each))
                                .toList())));
    String what = "the offsets of " + group + " in " + topic + " can't be deleted";
    return coordinators.ask(
        group,
        Call.of(request),
        response -> {
          check(group, response.errorCode(), what);
          for (var answer : AdminCalls.single(response.topics()).partitions()) {
            if (answer.errorCode() == ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC.code()) {
              throw new GofkaException.Refused(
                  "group " + group + " consumes " + topic + "; stop its consumers first",
                  ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC.toString());
            }
            check(group, answer.errorCode(), what);
          }
          return null;
        });
  }
}
