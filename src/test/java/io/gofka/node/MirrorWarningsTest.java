package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What {@code verify} and {@code promote} say about a copy that is equal, but not all there is. */
@InCi
class MirrorWarningsTest {
  @RegisterExtension final TestNode source = withAcls();
  @RegisterExtension final TestNode target = withAcls();

  private static TestNode withAcls() {
    return TestNode.inMemory()
        .with(
            "kafka.authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("kafka.allow.everyone.if.no.acl.found", true);
  }

  /** What it prints, also to the standard error. */
  private static String gofka(TestNode node, int exitCode, String line) {
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(List.of((line + " -b " + node.address()).split(" ", -1)));
    String printed = calls.out.toString() + calls.err;
    assertEquals(exitCode, code, printed);
    return printed;
  }

  private static void assertHas(String part, String printed) {
    assertTrue(printed.contains(part), printed);
  }

  private void send(String value) throws Exception {
    source.producer(Map.of()).send(new ProducerRecord<>("orders", value)).get();
  }

  @Test
  void hiddenTopicsMissingRecordsAndMissingWritersAreNamed() throws Exception {
    gofka(source, 0, "topics create orders --partitions 1");
    send("first");
    gofka(target, 0, "mirror create old --acls --source " + source.address());
    Await.until("the copy", () -> strictExitCode() == 0);
    assertEquals("orders: 1 record is equal.\n", gofka(target, 0, "mirror verify old --strict"));
    assertHas(
        "No ACL here allows writing to orders.",
        gofka(target, 0, "mirror promote old --force --dry-run"));

    // At one byte a second, the mirror fetches the first of these records and then waits.
    gofka(target, 0, "mirror set old --throttle 0.0000001");
    target.restart();
    send("x".repeat(100_000));
    send("x".repeat(100_000));
    Await.until("the partition has a leader", () -> strictExitCode() != 1);
    assertHas("Only at the source", gofka(target, 3, "mirror verify old --strict"));

    var secret = new ResourcePattern(ResourceType.TOPIC, "secret", PatternType.LITERAL);
    var denial = new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY);
    source.admin().createAcls(List.of(new AclBinding(secret, denial))).all().get();
    Await.until(
        "the warning",
        () ->
            gofka(target, 0, "mirror verify old").contains("at the source: Topics may be missing"));
  }

  private int strictExitCode() {
    return new CommandLineCalls()
        .run(List.of("mirror", "verify", "old", "--strict", "-b", target.address()));
  }
}
