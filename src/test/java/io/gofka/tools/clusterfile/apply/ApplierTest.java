package io.gofka.tools.clusterfile.apply;

import static io.gofka.tools.clusterfile.plan.PlanRules.NO_DELETIONS;
import static io.gofka.tools.clusterfile.plan.PlanRules.WITH_DELETIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.common.Declaration;
import io.gofka.schema.Mode;
import io.gofka.schema.Registry;
import io.gofka.support.Hang;
import io.gofka.support.InCi;
import io.gofka.support.TestNode;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.clusterfile.Problem;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import io.gofka.tools.clusterfile.plan.Change;
import io.gofka.tools.clusterfile.plan.ChangePlan;
import io.gofka.tools.clusterfile.plan.EarlierStarts;
import io.gofka.tools.clusterfile.plan.PlanRules;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Plans that are interrupted, or that are outdated when they are carried out. */
@InCi
class ApplierTest {
  @RegisterExtension
  static final TestNode NODE =
      TestNode.inMemory()
          .with(
              "kafka.authorizer.class.name",
              "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
          .with("kafka.super.users", "User:ANONYMOUS");

  @TempDir private Path folder;
  private Gofka client;

  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  @BeforeEach
  void connect() {
    client = Gofka.builder(NODE.address()).connect();
  }

  @AfterEach
  void close() {
    client.close();
  }

  private static Registry registry() {
    return NODE.running().registry().orElseThrow();
  }

  private Applier applier(String yaml, Registry registry) throws IOException {
    var file = ClusterFileReader.read(Files.writeString(folder.resolve("c.yaml"), yaml));
    return new Applier(Tools.of(client), () -> Optional.of(registry), file);
  }

  private static Applier.Checked checked(Applier applier, PlanRules rules) {
    return applier.check(applier.plan(rules), reference -> "password");
  }

  private void apply(String yaml) throws IOException {
    Applier applier = applier(yaml, registry());
    applier.apply(checked(applier, WITH_DELETIONS), done -> {});
  }

  @Test
  void planThatStopsAfterEachChangeIsFinishedByRepeatingIt() throws Exception {
    apply(
        "topics: {step.old: {}, step.wide: {partitions: 1}}\nusers: {step-old: {password: '${A}'}}");
    Applier applier =
        applier(
            """
            topics: {step.new: {}, step.wide: {partitions: 2, settings: {retention.ms: -1}}}
            groups: {step: {settings: {share.isolation.level: read_committed}}}
            users: {step: {password: '${A}'}}
            acls: [{principal: step, allow: read, topic: step.*}]
            quotas: [{user: step, limits: {request_percentage: 1}}]
            schemas:
              step-value: {settings: {mode: READONLY}, versions: [{schema: '"int"'}, {schema: '"long"'}]}
            owns: {topics: step.*, users: step*}
            """,
            registry());
    int left = applier.plan(WITH_DELETIONS).changes().size();
    assertEquals(12, left);
    for (; left > 0; left--) {
      assertEquals(left, applier.plan(WITH_DELETIONS).changes().size());
      Applier.Checked checked = checked(applier, WITH_DELETIONS);
      assertThrows(
          Killed.class,
          () ->
              applier.apply(
                  checked,
                  done -> {
                    throw new Killed();
                  }));
    }
    assertFalse(applier.plan(WITH_DELETIONS).hasDrift());
    assertEquals(
        List.of("step.new", "step.wide"),
        NODE.admin().listTopics().names().get().stream()
            .filter(it -> it.startsWith("step"))
            .sorted()
            .toList());
  }

  @Test
  void importThatIsKilledBeforeAnyRequestIsFinishedByRepeatingIt() throws Exception {
    int requests = 6;
    for (int allowed = 0; allowed < requests; allowed++) {
      String subject = "killed-" + allowed;
      String yaml =
          """
          schemas:
            %s:
              versions:
                - {schema: '{"type": "fixed", "name": "A%s", "size": 1}', version: 2, id: 1%2$s1}
                - {schema: '{"type": "fixed", "name": "A%2$s", "size": 2}', version: 5, id: 1%2$s2}
          """
              .formatted(subject, allowed);
      Applier.Checked checked = checked(applier(yaml, registry()), NO_DELETIONS);
      Applier dying = applier(yaml, killedAfter(allowed));
      assertThrows(Killed.class, () -> dying.apply(checked, done -> {}));

      Applier again = applier(yaml, registry());
      again.apply(checked(again, NO_DELETIONS), done -> {});

      assertEquals(List.of(2, 5), Hang.await(registry().versions(subject, false)));
      assertEquals(102 + 10 * allowed, Hang.await(registry().version(subject, 5, false)).id());
      assertEquals(Mode.READWRITE, Hang.await(registry().mode(Optional.of(subject), true)));
    }
  }

  private static Registry killedAfter(int requests) {
    AtomicInteger left = new AtomicInteger(requests);
    return (Registry)
        Proxy.newProxyInstance(
            Registry.class.getClassLoader(),
            new Class<?>[] {Registry.class},
            (proxy, method, arguments) -> {
              if (left.getAndDecrement() <= 0) {
                throw new Killed();
              }
              return method.invoke(registry(), arguments);
            });
  }

  @Test
  void planThatAnotherRunHasCarriedOutChangesNothing() throws Exception {
    apply("topics: {twice.old: {}, twice.wide: {}}\nusers: {twice-old: {password: '${A}'}}");
    Applier applier =
        applier(
            """
            topics: {twice.new: {}, twice.wide: {partitions: 2}}
            acls: [{principal: twice, allow: read, topic: t}]
            schemas: {twice: {versions: [{schema: '"int"'}, {schema: '"long"'}]}}
            owns: {topics: twice.*, users: twice*}
            """,
            registry());
    ChangePlan plan = applier.plan(WITH_DELETIONS);
    for (int run = 0; run < 2; run++) {
      applier.apply(applier.check(plan, reference -> "password"), done -> {});
    }
    assertFalse(applier.plan(WITH_DELETIONS).hasDrift());
    assertEquals(List.of(1, 2), Hang.await(registry().versions("twice", true)));
  }

  @Test
  void topicThatIsCreatedAgainAfterThePlanIsNotDeleted() throws Exception {
    apply("topics: {again: {}}");
    Applier applier = applier("owns: {topics: again}", registry());
    Applier.Checked deletion = checked(applier, WITH_DELETIONS);
    NODE.admin().deleteTopics(Set.of("again")).all().get();
    NODE.admin().createTopics(Set.of(new NewTopic("again", 1, (short) 1))).all().get();
    applier.apply(deletion, done -> {});
    assertTrue(NODE.admin().listTopics().names().get().contains("again"));
  }

  @Test
  void prefixOwnsNoInternalTopicOfAnApplicationWhoseOwnTopicLacksThePrefix() throws Exception {
    apply("topics: {app.streams: , app.orders.requests: , app.orders.old: , no.orders.requests: }");
    apply("owns: {topics: [app.orders.*, no.orders.*]}");
    assertEquals(
        List.of("app.orders.requests", "app.streams"),
        NODE.admin().listTopics().names().get().stream()
            .filter(it -> it.startsWith("app.") || it.startsWith("no."))
            .sorted()
            .toList());
  }

  @Test
  void planIsRefusedIfItHasBecomeARiskWhileTheUserWasAsked() throws Exception {
    apply("topics: {asked: {settings: {retention.ms: 1d}}}");
    Applier applier = applier("topics: {asked: {settings: {retention.ms: 2d}}}", registry());
    ChangePlan shown = applier.plan(NO_DELETIONS);
    applier.requireCurrent(shown, NO_DELETIONS);
    apply("topics: {asked: {settings: {retention.ms: -1}}}");
    assertThrows(GofkaException.Refused.class, () -> applier.requireCurrent(shown, NO_DELETIONS));
  }

  @Test
  void startThatUpgradesCreatesADenyButNoAllow() throws Exception {
    EarlierStarts unknown =
        new EarlierStarts() {
          @Override
          public boolean isNew(Declaration declaration) {
            return true;
          }

          @Override
          public boolean areUnknown() {
            return true;
          }

          @Override
          public void note(Set<Declaration> settled) {}
        };
    Applier applier =
        applier(
            """
            acls:
              - {principal: upgraded, allow: read, topic: 'up.*'}
              - {principal: upgraded, deny: read, topic: up.pii}
            """,
            registry());

    applier.applyUnattended(unknown, reference -> "password", done -> {});
    assertEquals(
        List.of(2), applier.plan(NO_DELETIONS).changes().stream().map(Change::line).toList());
  }

  private static List<String> subjects(String prefix) {
    return Answers.await(registry().subjects(prefix, false));
  }

  private void assertNoDrift(String yaml) throws IOException {
    assertEquals(List.of(), applier(yaml, registry()).plan(WITH_DELETIONS).changes());
  }

  private List<String> conflicts(String yaml) throws IOException {
    return applier(yaml, registry()).plan(WITH_DELETIONS).conflicts().stream()
        .map(Problem::message)
        .toList();
  }

  @Test
  void prefixSparesTheSubjectsThatStreamsAndValidationNeed() throws Exception {
    String listed = "topics: {shop.orders: {settings: {gofka.value.schema.validation: id}}}\n";
    apply(
        """
        x-int: &int {versions: [{schema: '"int"'}]}
        topics:
          shop.orders: {settings: {gofka.value.schema.validation: id}}
          shop.old: {settings: {gofka.value.schema.validation: id}}
          shop.app.streams: {}
          shop.app.join.requests: {}
          shopping: {settings: {confluent.key.schema.validation: true}}
        schemas:
          shop.app-counts-changelog-value: *int
          shop.app.join.requests-key: *int
          shop.old-value: *int
          shop.orders-key: *int
          shop.orders-value: *int
          shopping-key: *int
        """);
    String yaml = listed + "owns: {topics: shop.*, schemas: shop*}";

    apply(yaml);

    assertEquals(
        List.of(
            "shop.app-counts-changelog-value",
            "shop.app.join.requests-key",
            "shop.orders-value",
            "shopping-key"),
        subjects("shop"));
    assertNoDrift(yaml);
    assertLinesMatch(
        List.of("topic shopping validates its records by shopping-key, .*"),
        conflicts("owns: {schemas: shopping-key}"));
  }

  @Test
  void prefixSparesTheTopicsOfConnectAndMirrorMaker() throws Exception {
    apply(
        """
        x-compact: &compact {settings: {cleanup.policy: compact}}
        topics:
          etl.connect-offsets: *compact
          etl.a-configs: *compact
          etl.a-offsets: *compact
          etl.a-status: *compact
          etl.order-status: *compact
          etl.west.checkpoints.internal: *compact
          etl.west.orders: {}
          etl.connect-statistics: {}
        """);

    assertEquals(
        List.of("etl.connect-statistics", "etl.order-status"),
        applier("owns: {topics: etl.*}", registry()).plan(WITH_DELETIONS).changes().stream()
            .map(Change::name)
            .toList());
  }

  /** A subject with two versions, whose second refers to a version of another subject. */
  private static String referring(String subject, String target, int version) {
    return """
          %s:
            settings: {compatibility: NONE}
            versions:
              - schema: '{"type":"fixed","name":"%1$s1","size":1}'
              - schema: '{"type":"record","name":"%1$s2","fields":[{"name":"a","type":"%2$s%3$s"}]}'
                references: [{name: %2$s%3$s, subject: %2$s, version: %3$s}]
        """
        .formatted(subject, target, version);
  }

  private static String firstOnly(String subject) {
    return "  %s: {versions: [{schema: '{\"type\":\"fixed\",\"name\":\"%1$s1\",\"size\":1}'}]}\n"
        .formatted(subject);
  }

  @Test
  void versionsAreDeletedAfterTheVersionsThatReferToThem() throws Exception {
    String both = "schemas:\n" + referring("refA", "refB", 1) + referring("refB", "refA", 2);
    String firsts = "schemas:\n" + firstOnly("refA") + firstOnly("refB");
    apply(both);
    apply(firsts);
    assertNoDrift(firsts);

    apply("schemas:\n" + referring("cycleA", "cycleB", 1) + referring("cycleB", "cycleA", 1));
    apply("owns: {schemas: cycle*}");
    assertEquals(List.of(), subjects("cycle"));
  }

  @Test
  void versionThatAForeignSchemaRefersToIsAConflict() throws Exception {
    apply("schemas:\n" + firstOnly("shared") + referring("foreign", "shared", 1));

    assertLinesMatch(
        List.of("version 2 of foreign refers to version 1 of shared, .*"),
        conflicts("owns: {schemas: shared*}"));
  }
}
