package io.gofka.dashboard.registry;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.dashboard.call.Caller;
import io.gofka.platform.security.Operation;
import io.gofka.schema.RegistryException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SubjectRightsTest {
  @Test
  void withoutCommandsEverythingIsReadAndNothingIsChanged() {
    SubjectRights rights = new SubjectRights(Caller.ANYBODY, false);

    assertTrue(rights.sees("orders-value") && rights.sees("shop.Order") && rights.seesAll());
    assertThrows(RegistryException.class, () -> rights.requireChange(Operation.WRITE, "a-key"));
    assertThrows(RegistryException.class, () -> rights.requireSetting(Optional.empty()));
  }
}
