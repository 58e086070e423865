package io.gofka.coordinator.group.message;

import io.gofka.common.ErrorCode;
import java.util.Optional;

/** The assignment of a member, or the error. */
public record SyncGroupResult(
    ErrorCode error,
    Optional<String> protocolType,
    Optional<String> protocolName,
    Bytes assignment) {

  public static SyncGroupResult refused(ErrorCode error) {
    return new SyncGroupResult(error, Optional.empty(), Optional.empty(), Bytes.EMPTY);
  }
}
