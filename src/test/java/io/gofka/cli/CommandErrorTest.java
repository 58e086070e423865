package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.ClientException;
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
}
