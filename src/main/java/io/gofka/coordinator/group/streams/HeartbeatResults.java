package io.gofka.coordinator.group.streams;

import static io.gofka.platform.config.GroupConfigs.HEARTBEAT_INTERVAL_MS;
import static io.gofka.platform.config.GroupConfigs.STREAMS_ACCEPTABLE_RECOVERY_LAG;
import static io.gofka.platform.config.GroupConfigs.STREAMS_RACK_AWARE_ASSIGNMENT_TAGS;
import static io.gofka.platform.config.GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL_MS;

import io.gofka.common.GroupType;
import io.gofka.coordinator.group.epoch.EpochRecord;
import io.gofka.coordinator.group.epoch.Member;
import io.gofka.coordinator.group.epoch.MemberHeartbeat;
import io.gofka.coordinator.group.streams.topology.Status;
import io.gofka.coordinator.group.table.GroupRecord;
import io.gofka.coordinator.runtime.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the members of one streams group are told: their tasks, the statuses, and the endpoints.
 * Nothing here is stored. A new coordinator repeats the tasks, and learns of a shutdown from the
 * next heartbeat that asks for it.
 */
final class HeartbeatResults {
  private static final String STALE_DETAIL = "The topics of the group's topology are not ready.";

  private final StreamsGroup group;

  /** The members that have reported exactly the tasks that they are assigned. */
  private final Set<String> informed = new HashSet<>();

  private Optional<String> shutdownRequester = Optional.empty();

  /** Computed when needed. */
  private Optional<Endpoints> endpoints = Optional.empty();

  HeartbeatResults(StreamsGroup group) {
    this.group = group;
  }

  void onApplied(EpochRecord record) {
    endpoints = Optional.empty();
    if (record instanceof EpochRecord.CurrentRecord<?> current) {
      informed.remove(current.memberId());
    }
  }

  /** Static members stay in the group when they stop, and must be able to start again. */
  void maybeEndShutdown() {
    if (shutdownRequester.isPresent() && !group.hasRunningMember()) {
      shutdownRequester = Optional.empty();
    }
  }

  void maybeShutDown(Step<GroupRecord> step, StreamsHeartbeat request) {
    if (request.shutdown() && shutdownRequester.isEmpty() && group.hasRunningMember()) {
      shutdownRequester = Optional.of(request.beat().memberId());
      group.report(step, "member " + shutdownRequester.get() + " asks all instances to shut down");
    }
  }

  StreamsHeartbeat.Result of(
      Step<GroupRecord> step,
      Member<StreamsProfile, Task> member,
      StreamsHeartbeat request,
      MemberHeartbeat.Answer<Task> answer) {
    // An answer can get lost, so the tasks are repeated until the member reports them.
    if (request.beat().owned().filter(answer.assigned()::equals).isPresent()) {
      informed.add(member.memberId());
    } else if (request.beat().owned().isPresent()) {
      informed.remove(member.memberId());
    }
    boolean knowsTasks = !answer.changed() && informed.contains(member.memberId());
    boolean stale = isStale(member);
    Endpoints now = stale ? Endpoints.NONE : endpoints();
    return new StreamsHeartbeat.Result(
        answer.memberEpoch(),
        intervalMs(answer),
        statuses(step, member),
        knowsTasks ? Optional.empty() : Optional.of(answer.assigned()),
        now.epoch(),
        now.epoch() == request.endpointEpoch() ? Optional.empty() : Optional.of(now.partitions()),
        stale ? List.of() : group.resolved().missingTopics(),
        group.config().get(STREAMS_TASK_OFFSET_INTERVAL_MS),
        group.config().get(STREAMS_ACCEPTABLE_RECOVERY_LAG),
        // A new version of the application may have other processors between the same topics.
        !stale && (request.beat().joins() || group.awaitsDescription()));
  }

  /**
   * Such a member has sent another topology than the group's. It hasn't asked for the group's
   * topics, so none is created in its name; and it may not be allowed to know their names.
   */
  private boolean isStale(Member<StreamsProfile, Task> member) {
    return member.profile().topologyEpoch() < group.topology().declared().epoch();
  }

  /**
   * Kafka Streams waits two heartbeat intervals for a missing source topic and then fails. The
   * short interval of a rebalance would leave no time to create the topic.
   */
  private int intervalMs(MemberHeartbeat.Answer<Task> answer) {
    Optional<Status.Code> problem = group.resolved().problem().map(Status::code);
    return problem.equals(Optional.of(Status.Code.MISSING_SOURCE_TOPICS))
        ? group.config().get(HEARTBEAT_INTERVAL_MS.get(GroupType.STREAMS))
        : answer.heartbeatIntervalMs();
  }

  private List<Status> statuses(Step<GroupRecord> step, Member<StreamsProfile, Task> member) {
    List<Status> statuses = new ArrayList<>();
    int own = member.profile().topologyEpoch();
    int latest = group.topology().declared().epoch();
    if (isStale(member)) {
      String detail = "The member has topology epoch " + own + ", the group has " + latest + ".";
      statuses.add(new Status(Status.Code.STALE_TOPOLOGY, detail));
    }
    if (group.needsTarget()) {
      String setting =
          group.waitsForMembers(step)
              ? "streams.initial.rebalance.delay.ms"
              : "streams.assignment.interval.ms";
      statuses.add(
          new Status(Status.Code.ASSIGNMENT_DELAYED, "The assignment waits for " + setting + "."));
    }
    group
        .resolved()
        .problem()
        .map(problem -> isStale(member) ? new Status(problem.code(), STALE_DETAIL) : problem)
        .ifPresent(statuses::add);
    if (shutdownRequester.isPresent()) {
      String detail =
          "Member " + shutdownRequester.get() + " has failed and asks all instances to shut down.";
      statuses.add(new Status(Status.Code.SHUTDOWN_APPLICATION, detail));
    }
    List<String> missingTags =
        group.config().get(STREAMS_RACK_AWARE_ASSIGNMENT_TAGS).stream()
            .filter(tag -> !member.profile().clientTags().containsKey(tag))
            .toList();
    if (!missingTags.isEmpty()) {
      String detail =
          "Missing required client tags: "
              + Status.summary(missingTags)
              + ". Set client.tag.NAME in the application.";
      statuses.add(new Status(Status.Code.MISSING_CLIENT_TAGS, detail));
    }
    return statuses;
  }

  private Endpoints endpoints() {
    if (endpoints.isEmpty()) {
      endpoints =
          Optional.of(Endpoints.of(group.members().all(), group.topology(), group.table().image()));
    }
    return endpoints.get();
  }
}
