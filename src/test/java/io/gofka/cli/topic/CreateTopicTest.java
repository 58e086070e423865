package io.gofka.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@InCi
class CreateTopicTest {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory()
          .with("kafka.num.partitions", 3)
          .with("kafka.authorizer.class.name", "StandardAuthorizer")
          .with("kafka.allow.everyone.if.no.acl.found", true);

  private static String gofka(int exitCode, String arguments) {
    CommandLineCalls command = new CommandLineCalls();
    List<String> words = List.of((arguments + " -b " + NODE.address()).split(" "));
    assertEquals(exitCode, command.run(words), command.err::toString);
    return (exitCode == 0 ? command.out : command.err).toString().strip();
  }

  /** A resource with an ACL is closed to all other operations. */
  @BeforeAll
  static void restrict() {
    gofka(0, "acls allow ANONYMOUS alter --cluster");
  }

  @Test
  void defaultNumberOfPartitionsNeedsNoRightOnTheCluster() {
    assertEquals("Topic 'orders' is created, with 3 partitions.", gofka(0, "topics create orders"));
  }

  @Test
  void createOnTheTopicIsEnough() {
    gofka(0, "acls allow ANONYMOUS create --topic drop*");

    assertEquals("Topic 'drop' is created.", gofka(0, "topics create drop"));
    assertEquals(
        "Topic 'drop2' is created, with 2 partitions.", gofka(0, "topics create drop2 -p 2"));
    assertEquals(
        "Topic 'drop' exists already.", gofka(0, "topics create drop -p 9 --if-not-exists"));
    assertTrue(gofka(1, "topics create drop").contains("There is a topic 'drop' already"));
  }

  @Test
  void userWithoutCreateIsRefused() {
    gofka(0, "acls allow other all --topic secret");

    assertTrue(
        gofka(1, "topics create secret --if-not-exists").contains("topic secret can't be created"));
  }
}
