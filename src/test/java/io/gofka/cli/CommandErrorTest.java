package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.connection.ClientException;
import io.gofka.schema.RegistryException;
import org.junit.jupiter.api.Test;

class CommandErrorTest {
  @Test
  void timeoutTellsOfTheControllers() {
    assertEquals(
        new CommandError(
            "TIMED_OUT",
            "No answer: too late. The cluster may have lost the majority of its controllers."),
        CommandError.of(new ClientException(ClientException.Kind.TIMED_OUT, "too late")));
  }

  @Test
  void remedyDependsOnWhetherTheRegistryHasAnswered() {
    int code = RegistryException.UNREACHABLE;
    String answered = CommandError.of(RegistryException.answered(code, "No.")).message();
    String silent = CommandError.of(new RegistryException(code, "No.")).message();
    assertTrue(answered.contains("gofka topics _schemas"), answered);
    assertTrue(silent.contains("Check that the registry runs"), silent);
  }
}
