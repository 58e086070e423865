package io.gofka.coordinator.group.message;

import java.util.List;

/**
 * Deletes groups without members, and all their offsets. Answered with one {@link
 * io.gofka.common.ErrorCode} for each group, in the same order, once the deletion is committed to
 * the log.
 */
public record DeleteGroups(List<String> groupIds) {
  public DeleteGroups {
    groupIds = List.copyOf(groupIds);
  }
}
