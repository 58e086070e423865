package io.gofka.tools.doctor.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Acl.Operation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The user lacks Write on the topic orders. */
class DenialsTest {
  private static final Optional<String> SHOP = Optional.of("shop");

  private static Acl denial(String user, String host, Operation operation, String topic) {
    return new Acl("User:" + user, host, false, operation, Acl.Type.TOPIC, topic, false);
  }

  private static Denials of(Optional<String> user, Acl... acls) {
    return Denials.among(
        Optional.of(List.of(acls)), user, Acl.Type.TOPIC, "orders", Set.of(Operation.WRITE));
  }

  @Test
  void aclsOfOtherUsersOperationsAndTopicsLeaveTheAdviceAsItIs() {
    Denials denials =
        of(
            SHOP,
            denial("billing", "*", Operation.WRITE, "orders"),
            denial("shop", "*", Operation.READ, "orders"),
            denial("shop", "*", Operation.WRITE, "prices"),
            new Acl("User:shop", "*", true, Operation.WRITE, Acl.Type.TOPIC, "orders", false));
    assertEquals("Lack.", denials.text("Lack."));
    assertEquals("Advice.", denials.remedy("Advice."));
  }

  @Test
  void denialOfTheUserReplacesTheAdvice() {
    Denials denials = of(SHOP, denial("shop", "*", Operation.ALL, "*"));
    assertEquals("Lack. An ACL denies All on * to User:shop.", denials.text("Lack."));
    assertFalse(denials.remedy("Advice.").contains("Advice."));
  }

  @Test
  void denialThatOnlyMayApplyIsNamedBesideTheAdvice() {
    for (Denials denials :
        List.of(
            of(SHOP, denial("shop", "127.0.0.2", Operation.WRITE, "orders")),
            of(Optional.empty(), denial("shop", "*", Operation.WRITE, "orders")))) {
      assertTrue(denials.text("Lack.").contains("denies Write on orders to User:shop"));
      assertTrue(denials.remedy("Advice.").matches("A denying ACL wins.*Advice."));
    }
  }
}
