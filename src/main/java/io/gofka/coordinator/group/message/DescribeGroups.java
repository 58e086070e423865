package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Optional;

/**
 * Asks for the state and the members of groups. Answered with one {@link Described} for each group,
 * in the same order. A group that doesn't exist, or that doesn't use the classic protocol, is
 * {@link GroupState#DEAD} with GROUP_ID_NOT_FOUND.
 */
public record DescribeGroups(List<String> groupIds) {
  /**
   * @param errorMessage empty unless there is an error
   * @param protocolType empty when there is none
   * @param protocolName empty unless the group is stable
   */
  public record Described(
      String groupId,
      ErrorCode error,
      String errorMessage,
      GroupState state,
      String protocolType,
      String protocolName,
      List<Member> members) {
    public Described {
      members = List.copyOf(members);
    }

    public static Described refused(String groupId, ErrorCode error, String message) {
      return new Described(groupId, error, message, GroupState.DEAD, "", "", List.of());
    }
  }

  /**
   * @param metadata the member's metadata for the protocol that the group uses; empty unless the
   *     group is stable
   */
  public record Member(
      String memberId,
      Optional<String> groupInstanceId,
      String clientId,
      String clientHost,
      Bytes metadata,
      Bytes assignment) {}

  public DescribeGroups {
    groupIds = List.copyOf(groupIds);
  }
}
