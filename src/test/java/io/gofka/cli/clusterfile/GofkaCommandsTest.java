package io.gofka.cli.clusterfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.schema.Registry;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands with a Gofka node, which also has a schema registry. */
@InCi
class GofkaCommandsTest extends CommandsScenario {
  private static final String SHOP =
      """
      topics: {copy.orders: {partitions: 2}}
      users: {copy: {password: SECRET}}
      acls: [{principal: copy, allow: producer, topic: copy.*}]
      schemas:
        copy.Money:
          settings: {compatibility: NONE, defaultMetadata: '{"properties": {"team": "shop"}}'}
          versions:
            - schema: '"int"'
            - schema: '{"type": "fixed", "name": "Money", "size": 8}'
        copy.a-value:
          settings: {mode: READONLY}
          versions:
            - schema: '{"type": "record", "name": "A", "fields": [{"name": "m", "type": "Money"}]}'
              references: [{name: Money, subject: copy.Money, version: 2}]
        copy.b-value:
          versions:
            - schema: |
                syntax = "proto3";
                message B { string id = 1; }
        copy.c-value:
          versions: [{schema: '{"type": "object"}'}]
      """;

  @RegisterExtension static final TestNode NODE = secured();

  private static TestNode secured() {
    TestNode node =
        TestNode.inMemory()
            .with("http.port", 0)
            .with("kafka.listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0");
    SECURED.forEach((name, value) -> node.with("kafka." + name, value));
    return node.with("login.users.root", PASSWORD)
        .with("kafka.super.users", "User:ANONYMOUS;User:root");
  }

  @Override
  protected String address() {
    return NODE.address();
  }

  @Override
  protected String saslAddress() {
    return NODE.running().bootstrapAddresses().get(1);
  }

  @Override
  protected Admin admin() {
    return NODE.admin();
  }

  /** With a login, the registry needs one, too. */
  @Override
  Result gofka(Object... words) {
    return asRoot(NODE, words);
  }

  private Result asRoot(TestNode node, Object... words) {
    List<Object> all = new ArrayList<>(List.of(words));
    try {
      all.addAll(
          List.of(
              "--registry-user",
              "root",
              "--registry-password-file",
              Files.writeString(folder.resolve("root"), PASSWORD)));
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
    return run(node.address(), all.toArray());
  }

  private static List<Version> versions(TestNode node, String prefix) throws Exception {
    return Hang.await(registry(node).all(prefix, false, false));
  }

  private static Registry registry(TestNode node) {
    return node.running().registry().orElseThrow();
  }

  @Test
  void securedClusterIsRebuiltWithTheSameSchemaIds() throws Exception {
    gofka("apply", file(SHOP), "--yes").expect(0);
    gofka("diff", file(SHOP)).expect(0);
    Hang.await(registry(NODE).deleteVersion("copy.Money", 1, false));
    String exported = gofka("export", "--owns").expect(0).out();
    gofka("diff", file(exported)).expect(0);
    try (TestNode fresh = secured().start()) {
      asRoot(fresh, "apply", file(exported), "--yes").expect(0);

      assertEquals(contents(admin(), ""), contents(fresh.admin(), ""));
      assertEquals(4, versions(fresh, "copy").size());
      assertEquals(versions(NODE, ""), versions(fresh, ""));
      for (String subject : List.of("copy.Money", "copy.a-value", "copy.b-value")) {
        Optional<String> of = Optional.of(subject);
        assertEquals(
            Hang.await(registry(NODE).config(of, true)),
            Hang.await(registry(fresh).config(of, true)));
        assertEquals(
            Hang.await(registry(NODE).mode(of, true)), Hang.await(registry(fresh).mode(of, true)));
      }
      assertEquals(
          Set.of("copy.orders"), topicsOf("copy", fresh.running().bootstrapAddresses().get(1)));
      assertEquals(exported, asRoot(fresh, "export", "--owns").expect(0).out());
    }
  }

  @Test
  void schemasThatTheRegistryWouldRefuseAreToldBeforeAnythingChanges() throws Exception {
    gofka("apply", file("schemas: {wrong-value: {versions: [{schema: '\"string\"'}]}}"), "--yes")
        .expect(0);
    List<Version> before = versions(NODE, "wrong");
    Path file =
        file(
            """
            schemas:
              wrong-value: {versions: [{schema: '"boolean"'}]}
              wrong.fine-value: {versions: [{schema: '"double"'}]}
              wrong.syntax-value: {versions: [{schema: '{"type": "record"}'}]}
              wrong.history-value:
                versions:
                  - schema: '"long"'
                  - schema: '"int"'
              wrong.reference-value: {versions: [{schema: '"X"', references: [{name: X, version: 1}]}]}
              wrong.id-value: {versions: [{schema: '"bytes"', version: 1, id: ID}]}
            """
                .replace("ID", "" + before.get(0).id()));
    String err = gofka("apply", file, "--yes").expect(1).err();
    assertEquals(
        List.of("2", "4", "8", "9", "10"),
        err.lines()
            .map(line -> line.substring(file.toString().length() + 1).split(":", 2)[0])
            .distinct()
            .toList(),
        err);
    assertEquals(before, versions(NODE, "wrong"));
  }

  @Test
  void ownedSubjectsAreDeletedSoftlyWithReferrersFirst() throws Exception {
    String yaml =
        """
        schemas:
          gone.a: {versions: [{schema: '{"type": "fixed", "name": "Gone", "size": 1}'}]}
          gone.b: {versions: [{schema: '["null", "Gone"]', references: [{name: Gone, subject: gone.a, version: 1}]}]}
        """;
    gofka("apply", file(yaml), "--yes").expect(0);
    Version first = versions(NODE, "gone").get(0);
    gofka("apply", file("owns: {schemas: gone.*}"), "--yes", "--delete").expect(0);
    assertEquals(List.of(), versions(NODE, "gone"));
    assertEquals(first.schema(), Hang.await(registry(NODE).schema(first.id())));
  }

  @Test
  void passwordChangesOnlyWithTheOption() throws Exception {
    Path old = Files.writeString(folder.resolve("old"), "earlier");
    run(address(), "users", "set", "rotate", "--new-password-file", old).expect(0);
    Path file = file("users: {rotate: {password: SECRET}}");
    gofka("apply", file, "--yes").expect(0);
    assertThrows(ExecutionException.class, () -> topicsOf("rotate", saslAddress()));
    gofka("apply", file, "--yes", "--set-passwords").expect(0);
    assertEquals(Set.of(), topicsOf("rotate", saslAddress()));
  }

  @Test
  void schemasBehindAClosedRegistryAreNotExportedAsAbsent() throws Exception {
    try (TestNode closed = TestNode.inMemory().start()) {
      assertEquals("{}", run(closed.address(), "export").expect(0).out().strip());
      var schema = Schema.of(SchemaType.AVRO, "\"int\"", List.of());
      Hang.await(
          registry(closed).register("a", schema, false, OptionalInt.empty(), OptionalInt.empty()));
      assertTrue(run(closed.address(), "export").expect(1).err().contains("--registry"));
      String refused =
          run(
                  closed.address(),
                  "apply",
                  file("acls: [{principal: a, allow: read, topic: t}]"),
                  "--yes")
              .expect(1)
              .err();
      assertTrue(refused.contains("authorizer.class.name"), refused);
    }
  }
}
