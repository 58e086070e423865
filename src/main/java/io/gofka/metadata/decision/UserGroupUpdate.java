package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.UserGroupNames;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.protocol.message.AlterUserGroupsRequest;
import io.gofka.protocol.message.AlterUserGroupsRequest.MemberChange;
import io.gofka.protocol.message.AlterUserGroupsResponse;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.UserGroupRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides one request that changes the members of user groups. Its changes take effect together, so
 * that a user doesn't join a group that is allowed before the group that is denied.
 */
final class UserGroupUpdate {
  private final ClusterImage image;
  private final Map<String, Set<String>> groupsByUser = new HashMap<>();

  UserGroupUpdate(ClusterImage image) {
    this.image = image;
  }

  /** Adding a member again, or removing a user who is no member, succeeds and changes nothing. */
  Decision<AlterUserGroupsResponse> decide(AlterUserGroupsRequest request) {
    RequestLimits.check(request.changes().size());
    List<MetadataRecord> records = new ArrayList<>();
    for (MemberChange change : request.changes()) {
      checkNames(change);
      Set<String> groups = groupsByUser.computeIfAbsent(change.user(), this::storedGroups);
      if (change.removed() ? groups.remove(change.group()) : groups.add(change.group())) {
        records.add(
            new UserGroupRecord()
                .group(change.group())
                .user(change.user())
                .removed(change.removed()));
      }
    }
    groupsByUser.forEach(UserGroupUpdate::checkCount);
    return new Decision<>(records, new AlterUserGroupsResponse());
  }

  private Set<String> storedGroups(String user) {
    Set<String> stored = image.groupsByUser().get(user);
    return stored == null ? new HashSet<>() : new HashSet<>(stored);
  }

  private static void checkNames(MemberChange change) {
    try {
      UserGroupNames.checkGroup(change.group());
      UserGroupNames.checkMember(change.user());
    } catch (IllegalArgumentException wrong) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, wrong.getMessage());
    }
  }

  private static void checkCount(String user, Set<String> groups) {
    if (groups.size() > UserGroupNames.MAX_GROUPS) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "the user %s would be in %s groups, and at most %s are allowed"
              .formatted(user, groups.size(), UserGroupNames.MAX_GROUPS));
    }
  }
}
