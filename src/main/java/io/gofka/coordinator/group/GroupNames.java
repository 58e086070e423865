package io.gofka.coordinator.group;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.netty.buffer.ByteBufUtil;

/** Checks of the ids and names in requests to the group coordinator. */
final class GroupNames {
  /** The format of the records has no room for longer names, newer requests do. */
  static final int MAX_NAME_BYTES = Short.MAX_VALUE;

  private GroupNames() {}

  /**
   * Offsets can be committed under an empty group id, and nothing else.
   *
   * @return the group id
   * @throws ApiException INVALID_GROUP_ID when it is empty
   */
  static String checkGroupId(String groupId) {
    if (groupId.isEmpty()) {
      throw new ApiException(ErrorCode.INVALID_GROUP_ID, "the group id is empty");
    }
    return groupId;
  }

  static void checkSize(String name, ErrorCode error) {
    if (ByteBufUtil.utf8Bytes(name) > MAX_NAME_BYTES) {
      throw new ApiException(error, "a name of more than " + MAX_NAME_BYTES + " bytes");
    }
  }
}
