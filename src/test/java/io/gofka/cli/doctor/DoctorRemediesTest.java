package io.gofka.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.node.login.TestIssuer;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.tools.doctor.Cause;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Remedies for denying ACLs, an issuer whose keys are missing, and the hold after a recovery. */
@InCi
class DoctorRemediesTest {
  private final TestNode node = TestNode.inMemory();

  @AfterEach
  void stop() {
    node.close();
  }

  private void gofka(String line) {
    CommandLineCalls calls = new CommandLineCalls();
    String all = line + " -b " + node.address() + " --timeout 600";
    assertEquals(0, calls.run(List.of(all.split(" ", -1))), calls.err::toString);
  }

  private Doctor writer() {
    return Doctor.at(node.address(), "--topic", "payroll", "--operation", "write");
  }

  @Test
  void denyingAclIsNamedIfTheUserMayReadIt() throws Exception {
    node.with("kafka.authorizer.class.name", "StandardAuthorizer")
        .with("kafka.allow.everyone.if.no.acl.found", true)
        .start();
    gofka("topics create payroll");
    gofka("acls allow * all --topic * --group *");
    gofka("acls deny * write --topic pay*");
    gofka("acls deny * read --group audit");
    Await.until(
        "the denial",
        () -> !Doctor.at(node.address(), "--group", "audit").remedy("group").isEmpty());

    Doctor doctor = writer();
    assertEquals(
        "The user lacks Write on topic payroll. An ACL denies Write on pay* to User:*.",
        doctor.text("topic"));
    assertFalse(doctor.remedy("topic").contains("acls allow"), doctor.output());
    String group = Doctor.at(node.address(), "--group", "audit").text("group");
    assertTrue(group.endsWith("An ACL denies Read on audit to User:*."), group);

    gofka("acls allow * alter --cluster");
    gofka("acls deny * describe --cluster");
    Await.until("the ACLs are hidden", () -> !writer().text("topic").contains("An ACL denies"));
    String remedy = writer().remedy("topic");
    assertTrue(remedy.matches(".*acls allow.*A denying ACL wins.*"), remedy);
  }

  @Test
  void tokenAtANodeWithoutTheIssuersKeysLeadsToTheIssuer(@TempDir Path folder) throws Exception {
    try (TestIssuer issuer = new TestIssuer()) {
      node.with("kafka.listeners", "SASL_PLAINTEXT://127.0.0.1:0")
          .with("login.oauth.issuer", issuer.url() + "/wrong")
          .with("login.oauth.audience", "kafka")
          .start();
      Path token =
          Files.writeString(folder.resolve("token"), issuer.tokenWith("ann", JsonObject.of()));

      Doctor.at("SASL_PLAINTEXT://" + node.address(), "--token-file", token.toString())
          .assertStopsAt(
              "login", Cause.NO_ANSWER, "can't fetch the signing keys", "login.oauth.issuer");
    }
  }

  @Test
  void holdAfterARecoveryIsWarnedOfUntilItsRemedyHasRun() throws Exception {
    String warning = "disks warning RECOVERY_HOLD";
    node.start();
    gofka("configs set broker all gofka.recovery.hold=true");
    Await.until("the warning", () -> Doctor.at(node.address()).problems().contains(warning));

    String command = "metadata end-hold";
    assertTrue(Doctor.at(node.address()).remedy("disks").contains("'gofka " + command + "'"));
    var calls = new CommandLineCalls();
    calls.run(List.of("doctor", "-b", node.address(), "--timeout", "600"));
    String forPasting = "'gofka %s --bootstrap %s'".formatted(command, node.address());
    assertTrue(calls.out.toString().contains(forPasting), calls.out::toString);
    gofka(command + " --yes");
    Await.until("no warning", () -> !Doctor.at(node.address()).problems().contains(warning));
  }
}
