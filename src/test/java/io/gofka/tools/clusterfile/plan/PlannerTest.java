package io.gofka.tools.clusterfile.plan;

import static io.gofka.tools.clusterfile.plan.PlanRules.NO_DELETIONS;
import static io.gofka.tools.clusterfile.plan.PlanRules.WITH_DELETIONS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Scram;
import io.gofka.schema.Schema;
import io.gofka.schema.SchemaType;
import io.gofka.schema.Version;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.clusterfile.ClusterState;
import io.gofka.tools.clusterfile.ClusterState.Gap;
import io.gofka.tools.clusterfile.Kind;
import io.gofka.tools.clusterfile.Ownership;
import io.gofka.tools.clusterfile.Problem;
import io.gofka.tools.clusterfile.format.ClusterFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannerTest {
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "cleanup.policy", "delete",
          "retention.ms", "604800000",
          "retention.bytes", "-1",
          "delete.retention.ms", "86400000",
          "min.compaction.lag.ms", "0",
          "min.insync.replicas", "1",
          "gofka.durability", "os",
          "remote.storage.enable", "false",
          "unclean.leader.election.enable", "false");

  private final ClusterState state =
      new ClusterState(
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>(),
          Optional.of(new TreeMap<>()),
          Optional.of(new ArrayList<>()),
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>(),
          List.of(),
          ClusterState.Dependents.empty(),
          new ArrayList<>());

  @TempDir private Path folder;

  /** With 3 partitions and 2 replicas. */
  private void topic(String name, Map<String, String> own) {
    Map<String, String> effective = new HashMap<>(DEFAULTS);
    effective.putAll(own);
    state
        .topics()
        .put(name, new ClusterState.Topic(new UUID(1, 1), 3, 2, new TreeMap<>(own), effective));
  }

  /** Its versions and ids count from 1. */
  private void subject(String name, Map<String, String> settings, String... texts) {
    List<Version> versions = new ArrayList<>();
    Map<Schema, Version> matches = new HashMap<>();
    for (String text : texts) {
      Schema schema = Schema.of(SchemaType.AVRO, '"' + text + '"', List.of());
      versions.add(new Version(name, versions.size() + 1, versions.size() + 1, schema, false));
      matches.put(schema, versions.get(versions.size() - 1));
    }
    state.schemas().put(name, new ClusterState.Subject(new TreeMap<>(settings), versions, matches));
  }

  private ChangePlan plan(String yaml, PlanRules rules) throws IOException {
    return Planner.plan(
        ClusterFileReader.read(Files.writeString(folder.resolve("c.yaml"), yaml)), state, rules);
  }

  private static List<String> texts(List<Change> changes) {
    return changes.stream().map(it -> it.action() + " " + it.summary()).toList();
  }

  private static List<String> conflicts(ChangePlan plan) {
    return plan.conflicts().stream().map(Problem::message).toList();
  }

  @Test
  void onlyOwnedTopicsAreDeletedAndOnlyWithTheOption() throws IOException {
    for (String name :
        List.of(
            "shop.kept",
            "shop.old",
            "shopping",
            "shop.app-counts-changelog",
            "shop.app-KTABLE-FK-JOIN-SUBSCRIPTION-REGISTRATION-0000000006-topic",
            "shop.app-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic",
            "shop.app.streams",
            "shop.app.join.requests",
            "shop.requests")) {
      topic(name, Map.of());
    }
    String yaml = "topics: {shop.kept: {}}\nowns: {topics: shop.*}";
    List<String> deletions =
        List.of("DELETE topic shop.old: 3 partitions", "DELETE topic shop.requests: 3 partitions");
    assertEquals(List.of(), plan(yaml, NO_DELETIONS).changes());
    assertEquals(deletions, texts(plan(yaml, NO_DELETIONS).withheld()));
    assertEquals(deletions, texts(plan(yaml, WITH_DELETIONS).changes()));
    assertFalse(plan("topics: {shop.kept: {}}", WITH_DELETIONS).hasDrift());
  }

  @Test
  void fewerPartitionsAndOtherReplicasAreConflictsWithoutAChange() throws IOException {
    topic("a", Map.of());
    ChangePlan plan =
        plan("topics: {a: {partitions: 2, replicas: 3}}\nowns: {topics: '*'}", WITH_DELETIONS);
    assertEquals(List.of(), plan.changes());
    assertEquals(
        List.of(
            "topic a has 3 partitions, and the file has 2. Partitions can't be removed; write partitions: 3",
            "topic a has 2 replicas, and the file has 3. Change the file, or move the data with 'gofka topics set-replicas a --replicas 3'"),
        conflicts(plan));
  }

  @Test
  void morePartitionsAreARisk() throws IOException {
    topic("a", Map.of());
    assertEquals(
        1, plan("topics: {a: {partitions: 4}}", NO_DELETIONS).changes().get(0).risks().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                         | retention.ms: 1d                                 | 1
          ''                                         | retention.ms: 7d                                 | 0
          ''                                         | retention.ms: -1                                 | 0
          retention.ms=-1                            | retention.ms: 999d                               | 1
          retention.ms=-1                            | ''                                               | 1
          ''                                         | retention.bytes: 9TiB                            | 1
          ''                                         | cleanup.policy: compact                          | 1
          cleanup.policy=compact                     | cleanup.policy: [compact, delete]                | 1
          cleanup.policy=compact,delete              | cleanup.policy: compact                          | 0
          cleanup.policy=compact                     | ''                                               | 1
          cleanup.policy=compact                     | cleanup.policy: compact, retention.ms: 1s        | 0
          cleanup.policy=compact                     | cleanup.policy: compact, delete.retention.ms: 1s | 1
          remote.storage.enable=true                 | remote.storage.enable: FALSE                     | 1
          ''                                         | remote.storage.enable: true                      | 0
          ''                                         | unclean.leader.election.enable: true             | 1
          min.insync.replicas=2                      | min.insync.replicas: 1                           | 1
          min.insync.replicas=2                      | ''                                               | 1
          min.insync.replicas=1                      | ''                                               | 0
          ''                                         | min.insync.replicas: 2                           | 0
          gofka.durability=fsync                     | gofka.durability: os                             | 1
          gofka.durability=fsync                     | ''                                               | 1
          ''                                         | gofka.durability: fsync                          | 0
          ''                                         | gofka.durability: os                             | 0
          ''                                         | compression.type: zstd                           | 0
          """)
  void changeThatCanDeleteRecordsIsMarked(String own, String wanted, int risks) throws IOException {
    topic("a", own.isEmpty() ? Map.of() : Map.of(own.split("=", 2)[0], own.split("=", 2)[1]));
    List<Change> changes =
        plan("topics: {a: {settings: {" + wanted + "}}}", WITH_DELETIONS).changes();
    assertEquals(1, changes.size());
    assertEquals(risks, changes.get(0).risks().size(), changes.toString());
  }

  @Test
  void settingsAreSetAndRemovedInOneChange() throws IOException {
    topic("a", Map.of("cleanup.policy", "compact"));
    assertEquals(
        List.of(
            "ALTER topic a: retention.ms: 7d (default) -> -1, cleanup.policy: compact -> not set"),
        texts(plan("topics: {a: {settings: {retention.ms: -1}}}", WITH_DELETIONS).changes()));
  }

  @Test
  void spellingAndThrottlesAreNoDrift() throws IOException {
    topic(
        "a",
        Map.of(
            "cleanup.policy",
            "compact,delete",
            "ratio",
            "0.5",
            "flag",
            "true",
            "leader.replication.throttled.replicas",
            "0:1"));
    assertFalse(
        plan(
                "topics: {a: {settings: {cleanup.policy: 'delete, compact', ratio: 0.50, flag: True}}}",
                WITH_DELETIONS)
            .hasDrift());
  }

  @Test
  void membersJoinBeforeTheirPasswordsAndLeaveOnlyWithDeletions() throws IOException {
    Map<String, List<String>> listed = state.userGroups().orElseThrow();
    listed.put("shop", List.of("ann", "gone"));
    listed.put("shop-old", List.of("ann"));
    listed.put("other", List.of("ann"));
    String file =
        """
        users: {bob: {password: '${P}'}}
        user-groups: {shop: {members: [ann, 'User:bob']}}
        owns: {user-groups: [shop*]}
        """;

    assertEquals(
        List.of(
            "user group shop: adds bob",
            "user bob: sets the password for SCRAM-SHA-256 and SCRAM-SHA-512",
            "user group shop: removes gone",
            "user group shop-old: removes ann"),
        plan(file, WITH_DELETIONS).changes().stream().map(Change::summary).toList());
    assertEquals(2, plan(file, PlanRules.NO_DELETIONS).changes().size());
  }

  @Test
  void planThatStopsHalfwayLetsNoMemberEscapeADenial() throws IOException {
    state.userGroups().orElseThrow().put("guests", List.of("gone"));
    state.users().put("gone", Map.of(Scram.SHA_256, Scram.MIN_ITERATIONS));
    for (boolean allows : List.of(false, true)) {
      state
          .acls()
          .orElseThrow()
          .add(new Acl("User:gone", "*", allows, Acl.Operation.READ, Acl.Type.TOPIC, "a", false));
    }
    String file =
        """
        user-groups: {staff: {members: [bob]}}
        acls:
          - {principal: 'Group:staff', allow: [read], topic: a}
          - {principal: bob, deny: [read], topic: cards}
          - {principal: bob, deny: [alter], cluster: true}
        owns: {user-groups: [guests], users: [gone], acls: [gone]}
        """;

    assertEquals(
        List.of(
            "CREATE User:bob deny read on topic cards",
            "CREATE staff",
            "CREATE Group:staff allow read on topic a",
            "CREATE User:bob deny alter on cluster",
            "DELETE gone",
            "DELETE User:gone allow read on topic a",
            "DELETE guests",
            "DELETE User:gone deny read on topic a"),
        plan(file, WITH_DELETIONS).changes().stream()
            .map(it -> it.action() + " " + it.name())
            .toList());
  }

  @Test
  void nothingIsPlannedForWhatCouldNotBeRead() throws IOException {
    state.gaps().add(new Gap(Kind.TOPICS, Optional.of("a"), "denied"));
    for (Kind kind : List.of(Kind.GROUPS, Kind.USERS, Kind.ACLS, Kind.QUOTAS, Kind.SCHEMAS)) {
      state.gaps().add(new Gap(kind, Optional.empty(), "denied"));
    }
    ChangePlan plan =
        plan(
            """
            topics: {a: {}, b: {}}
            groups: {g: {settings: {x: y}}}
            users: {u: {password: '${P}'}}
            acls: [{principal: u, allow: read, topic: a}]
            quotas: [{user: u, limits: {request_percentage: 1}}]
            schemas: {s: {versions: [{schema: '"int"'}]}}
            """,
            WITH_DELETIONS);
    assertEquals(List.of("CREATE topic b"), texts(plan.changes()));
    assertEquals(6, plan.gaps().size());
  }

  @Test
  void userWhoAppliesIsNeverDeleted() throws IOException {
    state.users().put("ops", Map.of(Scram.SHA_512, 4096));
    ChangePlan plan = plan("owns: {users: '*'}", new PlanRules(true, false, Optional.of("ops")));
    assertEquals(List.of(), plan.changes());
    assertEquals(1, plan.conflicts().size());
  }

  @Test
  void passwordIsSetOnlyWhereItLacksOrIsAskedFor() throws IOException {
    state.users().put("whole", Map.of(Scram.SHA_256, 4096, Scram.SHA_512, 8192));
    state.users().put("half", Map.of(Scram.SHA_256, 4096));
    String yaml = "users: {whole: {password: '${A}'}, half: {password: '${B}'}}";
    assertEquals(
        List.of("half"), plan(yaml, NO_DELETIONS).changes().stream().map(Change::name).toList());
    assertEquals(2, plan(yaml, new PlanRules(false, true, Optional.empty())).changes().size());
  }

  @Test
  void exportedUsersNeverShareAVariable() {
    List.of("a-b", "a_b", "a_b_2")
        .forEach(name -> state.users().put(name, Map.of(Scram.SHA_256, 4096)));
    var users = Export.of(state, Ownership.EVERYTHING, Ownership.NOTHING).users().values();
    assertEquals(3, users.stream().map(user -> user.passwordReference()).distinct().count());
  }

  @Test
  void olderVersionsOfASubjectAreNoDriftButNewerVersionsAre() throws IOException {
    subject("s", Map.of(), "int", "long", "float");
    assertFalse(plan("schemas: {s: {versions: [{schema: '\"float\"'}]}}", NO_DELETIONS).hasDrift());
    assertEquals(
        List.of("ALTER subject s: deletes version 3, which is newer than the file's"),
        texts(plan("schemas: {s: {versions: [{schema: '\"long\"'}]}}", NO_DELETIONS).withheld()));
  }

  @Test
  void olderSchemaNeverBecomesTheLatest() throws IOException {
    subject("s", Map.of(), "long");
    ChangePlan plan =
        plan("schemas: {s: {versions: [{schema: '\"int\"'}, {schema: '\"long\"'}]}}", NO_DELETIONS);
    assertTrue(conflicts(plan).get(0).endsWith("List the versions in the registry's order"));
    assertEquals(List.of(), plan.changes());
  }

  @Test
  void schemaWithAnotherIdIsAConflict() throws IOException {
    subject("s", Map.of(), "int");
    for (String version :
        List.of(
            "{schema: '\"int\"', version: 1, id: 9}", "{schema: '\"long\"', version: 1, id: 1}")) {
      ChangePlan plan = plan("schemas: {s: {versions: [" + version + "]}}", WITH_DELETIONS);
      assertEquals(List.of(), plan.changes());
      assertEquals(1, plan.conflicts().size(), version);
    }
  }

  @Test
  void importsComeFirstReferencesBeforeReferrersAndReadOnlyLast() throws IOException {
    assertEquals(
        List.of(
            "CREATE subject z: adds version 4 with the id 1 (AVRO)",
            "CREATE subject b: adds version 1 (AVRO)",
            "CREATE subject a: adds version 1 (AVRO)",
            "ALTER subject b: mode: READONLY",
            "ALTER schema registry: mode: READONLY"),
        texts(
            plan(
                    """
                    registry: {settings: {mode: READONLY}}
                    schemas:
                      a: {versions: [{schema: '"B"', references: [{name: B, subject: b, version: 1}]}]}
                      b: {settings: {mode: READONLY}, versions: [{schema: '"int"'}]}
                      z: {versions: [{schema: '"long"', version: 4, id: 1}]}
                    """,
                    NO_DELETIONS)
                .changes()));
  }

  @Test
  void importThatWasKilledIsEndedWithoutTheOptionToDelete() throws IOException {
    subject("s", Map.of("mode", "IMPORT"), "int");
    assertEquals(
        List.of("ALTER subject s: mode: IMPORT -> not set"),
        texts(
            plan("schemas: {s: {versions: [{schema: '\"int\"', version: 1, id: 1}]}}", NO_DELETIONS)
                .changes()));
  }

  @Test
  void topicOfAMirrorIsDeletedOnlyByItsWholeName() throws IOException {
    topic("shop.copy", Map.of());
    state.dependents().mirrored().add("shop.copy");
    assertFalse(plan("owns: {topics: shop.*}", WITH_DELETIONS).hasDrift());
    assertEquals(1, plan("owns: {topics: shop.copy}", WITH_DELETIONS).changes().size());
  }

  @ParameterizedTest
  @CsvSource({
    "TopicNameStrategy, shop.Order shop.old-value shop.t-shop.Order",
    "TopicRecordNameStrategy, shop.Order shop.old-value shop.t-value",
    "RecordNameStrategy, shop.old-value shop.t-shop.Order shop.t-value"
  })
  void prefixSparesTheSubjectsThatAValidationMayUse(String strategy, String deleted)
      throws IOException {
    for (String name :
        List.of("shop.Order", "shop.old-value", "shop.t-shop.Order", "shop.t-value")) {
      subject(name, Map.of(), "int");
    }
    String yaml =
        """
        topics: {shop.t: {settings: {gofka.value.schema.validation: id, gofka.value.subject.name.strategy: %s}}}
        owns: {schemas: shop*}
        """;
    assertEquals(
        List.of(deleted.split(" ")),
        plan(yaml.formatted(strategy), NO_DELETIONS).withheld().stream()
            .map(Change::name)
            .toList());
  }
}
