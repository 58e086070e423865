package io.gofka.tools.admin;

import io.gofka.client.Admin;
import io.gofka.client.GofkaException;
import io.gofka.client.GroupDetails;
import io.gofka.client.Plan;
import io.gofka.client.TopicPartition;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.AdminParts;
import io.gofka.client.admin.GroupCalls;
import io.gofka.client.admin.GroupWithLag;
import io.gofka.client.admin.GroupWithOffsets;
import io.gofka.client.admin.MeasuredLag;
import io.gofka.client.admin.Partial;
import io.gofka.client.admin.PlannedReset;
import io.gofka.client.admin.ResetTarget;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientLoop;
import io.gofka.common.ApiException;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.message.OffsetCommitRequest;
import io.gofka.protocol.message.StreamsGroupDescribeRequest;
import io.gofka.protocol.message.StreamsGroupDescribeResponse;
import io.gofka.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Operations on groups that {@link Admin} lacks. */
public final class GroupAdmin {
  private final AdminParts parts;
  private final ClientLoop loop;
  private final GroupMembers members;

  GroupAdmin(AdminParts parts) {
    this.parts = parts;
    this.loop = parts.calls().cluster().loop();
    this.members = new GroupMembers(loop, new GroupCalls(parts.calls()), parts.groups());
  }

  /** As {@link Admin#lag}, but succeeds also if some partitions or ages can't be read. */
  public Uni<Partial<MeasuredLag>> measuredLag(String group) {
    return loop.uni(() -> Partial.of(skipped -> parts.lags().measured(group, skipped)));
  }

  /** The committed offsets of a group, or the start offsets of a share group. Needs no leaders. */
  public Uni<SortedMap<TopicPartition, Long>> committedOffsets(String group) {
    return loop.uni(() -> parts.lags().committed(group));
  }

  /** As {@link Admin#groupDetails()}, without the groups whose coordinators are missing. */
  public Uni<Partial<List<GroupDetails>>> list() {
    return loop.uni(() -> Partial.of(parts.groups()::reachableGroups));
  }

  /**
   * All groups in the order of their names, with far fewer requests than {@link Admin#lag} for
   * each.
   */
  public Uni<Partial<List<GroupWithLag>>> listWithLag() {
    return loop.uni(() -> Partial.of(parts.lags()::all));
  }

  /** As {@link Admin#planReset(String, String, Position)}, with the numbers of records. */
  public Uni<PlannedReset> planReset(String group, ResetTarget target) {
    return loop.uni(() -> parts.resets().plan(group, target));
  }

  /** Fails with {@link GofkaException.Refused} if the group exists and has members. */
  public Uni<Void> requireNoMembers(String group) {
    return loop.uni(() -> parts.groups().requireNoMembers(group));
  }

  /**
   * The last rebalances of a group of any type, as {@link GofkaField} carries them. Empty if the
   * coordinator doesn't send any: it is another product, or there is no such group.
   */
  public Uni<Optional<JsonObject>> history(String group) {
    return loop.uni(() -> members.history(group));
  }

  /**
   * Removes a member without waiting for the end of its session. Fails with {@link
   * GofkaException.Refused} if there is no such member, and for share and streams groups, which
   * have no request for this.
   *
   * @param member its member id or its instance id
   */
  public Uni<Plan> planRemoveMember(String group, String member) {
    return loop.uni(() -> members.planRemoval(group, member));
  }

  /**
   * Needs no permission on groups with other names. Share groups are left out.
   *
   * @param stable whether offsets can be {@link GroupWithOffsets#PENDING}
   * @param onRefused gets the groups that can't be described, on the client's event loop
   * @param skips whether to go on without the groups of a broker that has failed, or whose
   *     coordinator moves; on that loop. The broker is -1 for groups that have no coordinator.
   */
  public Uni<List<GroupWithOffsets>> listWithOffsets(
      Predicate<String> names,
      boolean stable,
      BiConsumer<String, ApiException> onRefused,
      BiPredicate<Integer, Throwable> skips) {
    return loop.uni(() -> parts.progress().committedBy(names, stable, onRefused, skips));
  }

  /** As {@link #listWithOffsets}, for share groups and their start offsets. */
  public Uni<List<GroupWithOffsets>> listWithStartOffsets(
      Predicate<String> names,
      BiConsumer<String, ApiException> onRefused,
      BiPredicate<Integer, Throwable> skips) {
    return loop.uni(() -> parts.progress().startOffsetsOf(names, onRefused, skips));
  }

  /** For a share group without members, which is created if it is missing. */
  public Uni<Void> setStartOffsets(String group, String topic, Map<Integer, Long> starts) {
    return loop.uniWithCause(() -> parts.progress().setStartOffsets(group, topic, starts));
  }

  /** For a group without members. The request names its topics by name and by id. */
  public Uni<Void> commitOffsets(OffsetCommitRequest request) {
    return loop.uni(() -> parts.offsets().commit(request));
  }

  /** A streams group, with its topology description if the coordinator has one. */
  public Uni<DescribedGroup> withTopologyDescription(String group) {
    var call =
        new Call<>(
            ApiKey.STREAMS_GROUP_DESCRIBE,
            version ->
                new StreamsGroupDescribeRequest()
                    .groupIds(List.of(group))
                    .includeTopologyDescription(version >= 1),
            StreamsGroupDescribeResponse.class);
    return loop.uni(() -> new GroupCalls(parts.calls()).ask(group, call, GroupAdmin::onlyGroup));
  }

  private static DescribedGroup onlyGroup(StreamsGroupDescribeResponse response) {
    DescribedGroup group = response.groups().get(0);
    AdminCalls.check(group.errorCode(), group.errorMessage());
    return group;
  }
}
