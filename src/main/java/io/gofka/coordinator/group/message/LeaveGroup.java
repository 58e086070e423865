package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import java.util.List;
import java.util.Optional;

/**
 * Removes members from a group, at their own request or that of an administrator. Answered with a
 * {@link Result}.
 */
public record LeaveGroup(String groupId, List<Leaving> members) {
  /**
   * @param memberId empty when only the instance id of a static member is known
   * @param reason why, for the log (KIP-800)
   */
  public record Leaving(
      String memberId, Optional<String> groupInstanceId, Optional<String> reason) {}

  /**
   * The result of the request.
   *
   * @param error of the request as a whole
   * @param members one for each member in the request, in the same order; empty when there is an
   *     error
   */
  public record Result(ErrorCode error, List<Left> members) {
    public Result {
      members = List.copyOf(members);
    }

    public static Result refused(ErrorCode error) {
      return new Result(error, List.of());
    }
  }

  /** The result for one member. */
  public record Left(String memberId, Optional<String> groupInstanceId, ErrorCode error) {}

  public LeaveGroup {
    members = List.copyOf(members);
  }
}
