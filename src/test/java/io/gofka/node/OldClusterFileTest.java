package io.gofka.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A node restarts with a cluster file that is older than the cluster's last changes. */
@InLongRuns
class OldClusterFileTest {
  private static final String LOOSE =
      """
      topics:
        orders: {settings: {gofka.value.schema.validation: none, retention.ms: 30d}}
      groups: {billing: {settings: {consumer.session.timeout.ms: 50s}}}
      users: {shop: {password: '${directory:FOLDER:secret}'}}
      user-groups: {team: {members: [ann, bob]}}
      acls:
        - {principal: shop, allow: read, topic: 'ord*'}
        - {principal: shop, deny: alter, cluster: true, host: 127.0.0.1}
      quotas: [{user: shop, default-client-id: true, limits: {producer_byte_rate: 10MiB}}]
      """;

  private static final String WITH_MORE =
      LOOSE.replace("topics:", "topics:\n  gone: {settings: {retention.ms: 1d}}")
          + """
          registry: {settings: {compatibility: NONE}}
          schemas:
            gone-value: {versions: [{schema: '"int"'}]}
            kept-value: {settings: {compatibility: NONE}, versions: [{schema: '"int"'}, {schema: '"long"'}]}
          """;

  private static final String TIGHT =
      """
      topics:
        orders: {settings: {gofka.value.schema.validation: id, retention.ms: 1d}}
      user-groups: {team: {members: [bob]}}
      quotas: [{user: shop, default-client-id: true, limits: {producer_byte_rate: 1MiB}}]
      registry: {settings: {compatibility: FULL}}
      schemas: {kept-value: {settings: {compatibility: FULL}, versions: [{schema: '"int"'}]}}
      owns: {topics: '*', groups: '*', users: [shop], acls: [shop], schemas: '*'}
      """;

  private static final String AUTHORIZER = "kafka.authorizer.class.name";

  @RegisterExtension
  private final TestNode node =
      TestNode.inMemory()
          .with(AUTHORIZER, "StandardAuthorizer")
          .with("kafka.super.users", "User:admin")
          .with("kafka.listeners", "SASL_PLAINTEXT://127.0.0.1:0")
          .with("login.users.admin", "secret")
          .with("http.port", 0)
          .startedByTest();

  @TempDir private Path folder;

  private String write(String name, String yaml) throws IOException {
    Files.writeString(folder.resolve("secret"), "secret");
    return Files.writeString(folder.resolve(name), yaml.replace("FOLDER", folder.toString()))
        .toString();
  }

  private void start(String yaml) throws IOException {
    node.with("server.cluster_file", write("start.yaml", yaml)).start();
  }

  private void restart(String yaml) throws IOException {
    node.stop();
    start(yaml);
  }

  private void apply(String yaml) throws IOException {
    gofka("apply", write("applied.yaml", yaml), "--delete", "--yes");
  }

  private String gofka(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(
        List.of(
            "--bootstrap",
            node.address(),
            "--user",
            "admin",
            "--password-file",
            folder.resolve("secret").toString(),
            "--registry-login"));
    CommandLineCalls calls = new CommandLineCalls();
    assertEquals(0, calls.run(all), () -> calls.out + "\n" + calls.err);
    return calls.out.toString();
  }

  @Test
  void startUndoesNothingAlsoAfterAnUnrelatedEdit() throws Exception {
    start(WITH_MORE);
    apply(TIGHT);
    String tight = gofka("export");

    restart(WITH_MORE);
    assertEquals(tight, gofka("export"));

    restart("# A comment\n" + WITH_MORE.replace("[ann, bob]", "[ann, bob, cem]"));
    assertTrue(gofka("export").contains("cem"));
    gofka(
        "apply", write("team.yaml", "user-groups: {team: {members: [bob]}}"), "--delete", "--yes");
    assertEquals(tight, gofka("export"));
  }

  /** The same state remains if a broker crashes between a change and its note. */
  @Test
  void removalHoldsIfNoStartHasNotedTheDeclaration() throws Exception {
    start("{}");
    apply(LOOSE);
    apply(TIGHT);
    String tight = gofka("export");

    restart(LOOSE);
    assertEquals(tight, gofka("export"));
  }

  @Test
  void editAndApplyAndTheSettingEachBringEverythingBack() throws Exception {
    start(LOOSE);
    String loose = write("loose.yaml", LOOSE);
    apply(TIGHT);
    apply(LOOSE);
    gofka("diff", loose);

    apply(TIGHT);
    restart("{}");
    restart("# Edited\n" + LOOSE);
    gofka("diff", loose);

    apply(TIGHT);
    node.with("server.cluster_file_restores", true).restart();
    gofka("diff", loose);
  }

  @Test
  void whatAStartCouldNotApplyIsAppliedByALaterStart() throws Exception {
    node.without(AUTHORIZER)
        .without("kafka.super.users")
        .with("server.cluster_file", write("start.yaml", LOOSE));
    Files.delete(folder.resolve("secret"));
    assertTrue(node.refusedStart().contains("the password of user shop"));
    start(LOOSE);

    node.with(AUTHORIZER, "StandardAuthorizer").with("kafka.super.users", "User:admin").restart();
    gofka("diff", write("loose.yaml", LOOSE));
  }

  @Test
  void topicThatIsCreatedAgainGetsTheSettingsThatItLacks() throws Exception {
    start(LOOSE);
    apply("owns: {topics: [orders]}");
    apply("topics: {orders: {settings: {gofka.value.schema.validation: id}}}");

    restart(LOOSE);
    gofka("diff", write("both.yaml", LOOSE.replace("validation: none", "validation: id")));
  }

  @Test
  void rollbackOfTheFileRestoresSettingsAndADenyButNoRight() throws Exception {
    start(LOOSE);
    apply(TIGHT);
    restart(TIGHT);

    restart(LOOSE);
    String rolledBack = gofka("export");
    for (String gone : List.of("PASSWORD_SHOP", "ann", "ord*", "validation: none")) {
      assertFalse(rolledBack.contains(gone), rolledBack);
    }
    for (String there : List.of("validation: id", "deny", "billing")) {
      assertTrue(rolledBack.contains(there), rolledBack);
    }

    restart(LOOSE);
    assertEquals(rolledBack, gofka("export"));
  }
}
