package io.gofka.client.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.GroupType;

/** Explains why a group doesn't accept a member, and what can be done about it. */
final class Refusals {
  private final Membership membership;
  private final GroupSettings settings;

  Refusals(Membership membership, GroupSettings settings) {
    this.membership = membership;
    this.settings = settings;
  }

  ApiException explain(ErrorCode error) {
    return new ApiException(error, "group " + membership.group() + ": " + text(error));
  }

  ApiException explain(GroupType actual) {
    return new ApiException(
        ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
        "group " + membership.group() + ": " + WrongGroupType.explain(actual));
  }

  private String text(ErrorCode error) {
    if (settings.protocol() == GroupProtocol.CONSUMER
        && (error == ErrorCode.GROUP_ID_NOT_FOUND || error == ErrorCode.UNSUPPORTED_VERSION)) {
      return (error == ErrorCode.GROUP_ID_NOT_FOUND
              ? "the brokers can't convert it to the consumer protocol; stop its members first"
              : "the brokers don't offer the consumer protocol; switch it on")
          + ", or leave out group.protocol=consumer";
    }
    return switch (error) {
      case FENCED_INSTANCE_ID ->
          "another member with the instance id "
              + membership.instanceId().orElse("")
              + " has taken the place of this one; give each running process an id of its own";
      case INCONSISTENT_GROUP_PROTOCOL ->
          "it is a share group or a streams group, its members are not consumers, or they use an"
              + " assignor that this client doesn't know; join a share group as a queue, or use"
              + " another group name";
      case INVALID_SESSION_TIMEOUT ->
          "the brokers don't accept session.timeout.ms="
              + settings.sessionTimeoutMs()
              + "; their limits are group.min.session.timeout.ms and group.max.session.timeout.ms";
      case GROUP_MAX_SIZE_REACHED ->
          "it is full; the brokers' limit is group.max.size, or group.consumer.max.size";
      case GROUP_AUTHORIZATION_FAILED ->
          "this user may not consume as its member; grant Read on the group";
      case TOPIC_AUTHORIZATION_FAILED -> "this user may not see its topics; grant Read on them";
      case SASL_AUTHENTICATION_FAILED ->
          "the client's login or certificate is no longer accepted; its log says why";
      case INVALID_GROUP_ID -> "the brokers don't accept this group name";
      default -> "the coordinator refuses this member: " + error;
    };
  }
}
