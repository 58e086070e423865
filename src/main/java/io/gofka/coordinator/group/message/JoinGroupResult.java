package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Optional;

/**
 * The generation that a member now belongs to, or the error.
 *
 * @param memberId the id to use from now on; also set with MEMBER_ID_REQUIRED
 * @param generationId -1 on error
 * @param leaderId the member that computes the assignment; empty on error
 * @param skipAssignment whether the leader need not compute an assignment, because that of the
 *     previous leader is still valid
 * @param members all members with their metadata; empty for members other than the leader
 */
public record JoinGroupResult(
    ErrorCode error,
    String memberId,
    int generationId,
    Optional<String> protocolType,
    Optional<String> protocolName,
    String leaderId,
    boolean skipAssignment,
    List<Member> members) {

  /** A member as the leader sees it. */
  public record Member(String memberId, Optional<String> groupInstanceId, Bytes metadata) {}

  public JoinGroupResult {
    members = List.copyOf(members);
  }

  public static JoinGroupResult refused(ErrorCode error, String memberId) {
    return new JoinGroupResult(
        error, memberId, -1, Optional.empty(), Optional.empty(), "", false, List.of());
  }
}
