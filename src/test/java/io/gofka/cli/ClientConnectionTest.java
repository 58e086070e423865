package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.GofkaException;
import org.junit.jupiter.api.Test;

class ClientConnectionTest {
  private static CommandError errorOf(String message, String code) {
    return new ClientConnection().error(new GofkaException.AccessDenied(message, code));
  }

  @Test
  void missingPermissionComesWithItsRemedy() {
    assertEquals(
        new CommandError(
            "TOPIC_AUTHORIZATION_FAILED",
            "topic payroll: TOPIC_AUTHORIZATION_FAILED. The user lacks a permission."
                + " An administrator sees why with 'gofka acls check', and can give it with"
                + " 'gofka acls allow' unless an ACL denies it."),
        errorOf("topic payroll: TOPIC_AUTHORIZATION_FAILED", "TOPIC_AUTHORIZATION_FAILED"));
  }

  @Test
  void remedyFollowsASentenceWithoutASecondFullStop() {
    assertEquals(
        "Not allowed. The user lacks a permission."
            + " An administrator sees why with 'gofka acls check', and can give it with"
            + " 'gofka acls allow' unless an ACL denies it.",
        errorOf("Not allowed.", "CLUSTER_AUTHORIZATION_FAILED").message());
  }

  @Test
  void wrongPasswordIsNoMissingPermission() {
    assertEquals(
        "Wrong password", errorOf("Wrong password", "SASL_AUTHENTICATION_FAILED").message());
  }
}
