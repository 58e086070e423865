package io.gofka.log.tier;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import org.junit.jupiter.api.Test;

class TierObjectsTest {
  @Test
  void damageOfSomethingElseIsNoLossOfAnObject() {
    var local = new ApiException(ErrorCode.KAFKA_STORAGE_ERROR, "The log is damaged: no index");
    assertFalse(TierObjects.isLost(local));
  }
}
