package io.gofka.client.group;

import io.gofka.common.ErrorCode;

/**
 * Decides which group protocol a member uses. Unless the user has chosen one, it begins with the
 * consumer protocol, and changes only when the group is a classic one or the coordinator refuses
 * the one in use, since a change costs it its partitions.
 */
final class ProtocolChoice {
  /** A group can change its type while a member tries. After so many changes, both are refused. */
  private static final int MAX_CHANGES = 3;

  private final boolean isFixed;
  private boolean isClassic;
  private int changesWithoutSuccess;

  ProtocolChoice(GroupSettings settings) {
    isFixed = settings.protocol() != GroupProtocol.AUTO;
    isClassic = settings.protocol() == GroupProtocol.CLASSIC;
  }

  boolean mayConvertGroup() {
    return isFixed;
  }

  boolean isClassic() {
    return isClassic;
  }

  /** Whether it has changed the protocol only once since it was last accepted. */
  boolean isFirstChange() {
    return changesWithoutSuccess == 1;
  }

  /** The coordinator has accepted the member. */
  void onJoined() {
    changesWithoutSuccess = 0;
  }

  /** The member can't go on in its protocol. Returns whether it tries the other one. */
  boolean onFailed(ErrorCode error) {
    ErrorCode otherType =
        isClassic ? ErrorCode.INCONSISTENT_GROUP_PROTOCOL : ErrorCode.GROUP_ID_NOT_FOUND;
    if (isFixed
        || (error != otherType && error != ErrorCode.UNSUPPORTED_VERSION)
        || (isClassic && changesWithoutSuccess >= MAX_CHANGES)) {
      return false;
    }
    changesWithoutSuccess++;
    isClassic = !isClassic;
    return true;
  }
}
