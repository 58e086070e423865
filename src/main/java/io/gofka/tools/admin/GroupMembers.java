package io.gofka.tools.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.Plan;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.GroupCalls;
import io.gofka.client.admin.GroupReader;
import io.gofka.client.admin.PlannedAction;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientLoop;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.Flag;
import io.gofka.protocol.message.DescribeGroupsRequest;
import io.gofka.protocol.message.DescribeGroupsResponse;
import io.gofka.protocol.message.LeaveGroupRequest;
import io.gofka.protocol.message.LeaveGroupRequest.MemberIdentity;
import io.gofka.protocol.message.LeaveGroupResponse;
import io.vertx.core.Future;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Tells how the members of a group have changed, and removes them. */
final class GroupMembers {
  private static final short FIRST_WITH_MEMBERS = 3;

  private final ClientLoop loop;
  private final GroupCalls coordinators;
  private final GroupReader groups;

  GroupMembers(ClientLoop loop, GroupCalls coordinators, GroupReader groups) {
    this.loop = loop;
    this.coordinators = coordinators;
    this.groups = groups;
  }

  Future<Optional<JsonObject>> history(String group) {
    Call<DescribeGroupsResponse> call =
        new Call<>(
            ApiKey.DESCRIBE_GROUPS,
            version -> {
              DescribeGroupsRequest request = new DescribeGroupsRequest().groups(List.of(group));
              if (version >= GofkaField.FIRST_DESCRIBE_GROUPS) {
                request.unknownTaggedFields(Flag.ASKS_GROUP_HISTORY.fields());
              }
              return request;
            },
            DescribeGroupsResponse.class);
    return coordinators.ask(group, call, response -> history(group, response));
  }

  private static Optional<JsonObject> history(String group, DescribeGroupsResponse response) {
    var answer = AdminCalls.single(response.groups());
    if (answer.errorCode() != ErrorCode.GROUP_ID_NOT_FOUND.code()) { // Also said of other types.
      AdminCalls.check(answer.errorCode(), "the history of " + group + " can't be read", null);
    }
    try {
      return GofkaField.GROUP_HISTORY.in(answer.unknownTaggedFields()).map(JsonObject::new);
    } catch (DecodeException foreign) {
      return Optional.empty(); // Another product may use the same tag.
    }
  }

  Future<Plan> planRemoval(String group, String member) {
    return groups.group(group).map(details -> plan(details, member));
  }

  private Plan plan(GroupDetails group, String name) {
    if (group.type() == GroupDetails.Type.SHARE || group.type() == GroupDetails.Type.STREAMS) {
      throw new GofkaException.Refused(
          "members of a "
              + group.type().name().toLowerCase(Locale.ROOT)
              + " group can't be removed; stop the program, and its session expires",
          ErrorCode.INVALID_REQUEST.toString());
    }
    if (group.switchedOff()) {
      throw new GofkaException.Refused(
          "the members of "
              + group.name()
              + " are unknown, because consumer groups are switched off",
          ErrorCode.UNSUPPORTED_VERSION.toString());
    }
    GroupDetails.Member member =
        group.members().stream()
            .filter(one -> one.id().equals(name) || one.instanceId().equals(Optional.of(name)))
            .findFirst()
            .orElseThrow(
                () ->
                    new GofkaException.Refused(
                        "group "
                            + group.name()
                            + " has no member with the id or instance id "
                            + name,
                        ErrorCode.UNKNOWN_MEMBER_ID.toString()));
    return new PlannedAction(
        loop,
        "removes member %s at %s from group %s, which rebalances"
            .formatted(name, member.host(), group.name()),
        () -> remove(group.name(), member));
  }

  /** A member that isn't there any more may have been removed by an attempt without an answer. */
  private Future<Void> remove(String group, GroupDetails.Member member) {
    MemberIdentity identity =
        new MemberIdentity()
            .memberId(member.instanceId().isPresent() ? "" : member.id())
            .groupInstanceId(member.instanceId().orElse(null))
            .reason("an administrator asked for it");
    String what = "member " + member.id() + " can't be removed from " + group;
    return coordinators.ask(
        group,
        new Call<>(
            ApiKey.LEAVE_GROUP,
            version ->
                version < FIRST_WITH_MEMBERS
                    ? new LeaveGroupRequest().groupId(group).memberId(member.id())
                    : new LeaveGroupRequest().groupId(group).members(List.of(identity)),
            LeaveGroupResponse.class),
        response -> {
          AdminCalls.check(response.errorCode(), what, null);
          response.members().stream()
              .filter(left -> left.errorCode() != ErrorCode.UNKNOWN_MEMBER_ID.code())
              .forEach(left -> AdminCalls.check(left.errorCode(), what, null));
          return null;
        });
  }
}
