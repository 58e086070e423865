package io.gofka.system.differential;

import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The deviations in the answers about classic groups, consumer groups and their offsets. */
final class GroupDeviations {
  static final String EPOCH_FOR_EACH_CAUSE = "raises the epoch for each cause";
  static final String OLDER_EPOCH = "to a member with an older epoch";

  private static final ApiKeys HEARTBEAT = ApiKeys.CONSUMER_GROUP_HEARTBEAT;

  static final List<Deviation> ALL =
      List.of(
          Deviation.inAnswer(
              "always return the configured heartbeat interval",
              it ->
                  it.at(HEARTBEAT, "heartbeatIntervalMs")
                      && it.gofka().asInt() > 0
                      && it.gofka().asInt() < it.kafka().asInt()),
          Deviation.inAnswer(
              "to a former member of a group that no longer exists",
              it ->
                  it.isError(HEARTBEAT, Errors.GROUP_ID_NOT_FOUND, Errors.UNKNOWN_MEMBER_ID)
                      && sentEpoch(it) != 0),
          Deviation.inAnswer(
              "to a removed member while the group is full",
              it ->
                  it.isError(HEARTBEAT, Errors.GROUP_MAX_SIZE_REACHED, Errors.UNKNOWN_MEMBER_ID)
                      && sentEpoch(it) > 0),
          Deviation.inAnswer(
              "also sends the assignment with a new epoch",
              it ->
                  it.at(HEARTBEAT, "assignment")
                      && it.kafka().isNull()
                      && gofkaEpoch(it.parent()) > sentEpoch(it)),
          Deviation.inState(
              "a static member that repeats its join",
              it ->
                  it.isError(HEARTBEAT, Errors.UNRELEASED_INSTANCE_ID, Errors.NONE)
                      && it.request().path("memberId").asText().startsWith("<member")),
          MemberEpochs.MISSED_RESPONSES,
          Deviation.inState(
              "when one revocation follows another",
              it ->
                  it.at(HEARTBEAT, "memberEpoch")
                      && it.kafka().asInt() == sentEpoch(it)
                      && it.gofka().asInt() == sentEpoch(it) + 1
                      && it.parent().kafka().hasNonNull("assignment")),
          Deviation.inState(
              "adds a removed member again",
              it ->
                  it.isError(ApiKeys.JOIN_GROUP, Errors.NONE, Errors.UNKNOWN_MEMBER_ID)
                      && it.parent().kafka().path("leader").asText().isEmpty()),
          Deviation.inAnswer(
              "Change to the classic protocol",
              it -> it.at(ApiKeys.JOIN_GROUP, "generationId") && it.kafka().asInt() == 0),
          Deviation.inAnswer(
              "if the group epoch has risen since the join",
              it ->
                  it.isError(ApiKeys.SYNC_GROUP, Errors.REBALANCE_IN_PROGRESS, Errors.NONE)
                      && it.request().path("assignments").isEmpty()),
          Deviation.inAnswer(
              OLDER_EPOCH,
              it ->
                  it.isExpected(OLDER_EPOCH)
                      && (it.isError(ApiKeys.OFFSET_FETCH, Errors.STALE_MEMBER_EPOCH, Errors.NONE)
                          || it.isError(
                              ApiKeys.OFFSET_FETCH, Errors.ILLEGAL_GENERATION, Errors.NONE))),
          Deviation.inAnswer(
              "an empty member id without an epoch",
              it ->
                  it.isError(ApiKeys.OFFSET_FETCH, Errors.UNKNOWN_MEMBER_ID, Errors.NONE)
                      && it.request().findParents("memberId").stream()
                          .anyMatch(
                              query ->
                                  query.path("groupId").asText().equals(it.nearest("groupId"))
                                      && query.path("memberId").asText().isEmpty()
                                      && query.path("memberEpoch").asInt() < 0)));

  private GroupDeviations() {}

  private static int gofkaEpoch(Difference answers) {
    return answers.gofka().path("memberEpoch").asInt();
  }

  private static int sentEpoch(Difference difference) {
    return difference.request().path("memberEpoch").asInt();
  }
}
