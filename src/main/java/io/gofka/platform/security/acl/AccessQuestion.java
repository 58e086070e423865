package io.gofka.platform.security.acl;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.common.UserGroupNames;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An administrator's question whether a user may do something with a resource. */
public record AccessQuestion(Principal user, Operation operation, ResourceType type, String name) {
  /**
   * A question about the sender itself has the groups of the sender's token, unless it names other
   * groups. The codes are Kafka's.
   *
   * @param tokenGroups the groups that the user's bearer token would have
   * @throws ApiException INVALID_REQUEST when the fields are no question
   */
  public static AccessQuestion of(
      Principal sender,
      String principal,
      List<String> tokenGroups,
      byte operation,
      byte type,
      String name) {
    try {
      Principal user = Principal.parse(principal);
      if (!user.isGroup() && !user.type().equals(Principal.ANONYMOUS.type())) {
        throw new IllegalArgumentException(
            "ask about User:NAME or Group:NAME, not about %.100s".formatted(principal));
      }
      if (!tokenGroups.isEmpty()) {
        user = user.withTokenGroups(groups(tokenGroups));
      } else if (user.equals(sender.withoutGroups())) {
        user = sender;
      }
      return new AccessQuestion(user, AclCodes.operation(operation), AclCodes.type(type), name);
    } catch (IllegalArgumentException wrong) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, wrong.getMessage());
    }
  }

  private static Set<String> groups(List<String> names) {
    if (names.size() > UserGroupNames.MAX_GROUPS) {
      throw new IllegalArgumentException(
          "a token has at most " + UserGroupNames.MAX_GROUPS + " groups, not " + names.size());
    }
    Set<String> groups = new HashSet<>();
    names.forEach(name -> UserGroupNames.addFromToken(UserGroupNames.group(name), groups));
    return groups;
  }
}
