package io.gofka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Brokers leave out of a list what the user may not describe, without an error. */
@InCi
class HiddenItemsTest {
  private static TestNode startWithSuperUser(String principal) {
    return TestNode.inMemory()
        .with("kafka.authorizer.class.name", "StandardAuthorizer")
        .with("kafka.super.users", principal)
        .start();
  }

  private static String errorsOf(TestNode node, int exitCode, String line) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    words.add("--bootstrap=" + node.address());
    var calls = new CommandLineCalls();
    assertEquals(exitCode, calls.run(words), calls.err::toString);
    return String.join("\n", calls.err.toString().lines().toList());
  }

  @Test
  void userWithoutPermissionsIsToldThatListsMayBeIncomplete() {
    try (TestNode node = startWithSuperUser("User:admin")) {
      assertEquals(
          "Warning: Topics may be missing: the user lacks Describe on all topics.",
          errorsOf(node, 0, "topics --strict"));
      for (String line : List.of("groups --strict", "groups --lag")) {
        assertEquals(
            "Warning: Groups may be missing: without Describe on the cluster, the list has only the"
                + " groups that the user may describe.",
            errorsOf(node, 0, line));
      }
      for (String line : List.of("transactions describe pay", "transactions end pay --yes")) {
        assertEquals(
            "'pay' has no open transaction that the user may see",
            errorsOf(node, 1, line)
                .lines()
                .reduce((first, last) -> last)
                .orElseThrow()
                .split(";")[0]);
      }
      // Each refused question is a line in the brokers' logs, and scripts ask often.
      for (String line :
          List.of("topics --names", "topics --json", "groups --names", "groups --json")) {
        assertEquals("", errorsOf(node, 0, line));
      }
    }
  }

  @Test
  void userWhoSeesEverythingGetsNoWarning() {
    try (TestNode secured = startWithSuperUser("User:ANONYMOUS");
        TestNode open = TestNode.inMemory().start()) {
      for (TestNode node : List.of(secured, open)) {
        assertEquals("", errorsOf(node, 0, "topics"));
        assertEquals("", errorsOf(node, 0, "groups"));
      }
    }
  }
}
