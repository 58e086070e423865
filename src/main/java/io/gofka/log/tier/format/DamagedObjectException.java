package io.gofka.log.tier.format;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;

/**
 * An object in the bucket has wrong bytes. An object in the format of a later release is not
 * damaged, and must not be replaced.
 */
public final class DamagedObjectException extends ApiException {
  private static final long serialVersionUID = 1L;

  public DamagedObjectException(ObjectKey key, String why) {
    super(
        ErrorCode.KAFKA_STORAGE_ERROR,
        "The object " + key + " is damaged: " + why + ". Put it back from a backup of the bucket.");
  }
}
