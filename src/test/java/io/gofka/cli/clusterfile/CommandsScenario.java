package io.gofka.cli.clusterfile;

import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What export, diff and apply do with any Kafka, as Kafka's Admin client sees it. The tests share a
 * cluster with an authorizer, and each test has names of its own.
 */
public abstract class CommandsScenario {
  /** For the listeners PLAINTEXT, whose clients are super users, and SASL_PLAINTEXT. */
  public static final Map<String, String> SECURED =
      Map.of(
          "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "super.users", "User:ANONYMOUS",
          "sasl.enabled.mechanisms", "SCRAM-SHA-512");

  static final String PASSWORD = "correct-horse";

  @TempDir Path folder;

  record Result(int code, String out, String err) {
    Result expect(int expected) {
      assertEquals(expected, code, out + err);
      assertFalse((out + err).contains(PASSWORD), out + err);
      return this;
    }
  }

  protected abstract String address();

  protected abstract String saslAddress();

  protected abstract Admin admin();

  static Result run(String bootstrap, Object... words) {
    List<String> all = new ArrayList<>();
    List.of(words).forEach(word -> all.add(word.toString()));
    all.addAll(List.of("-b", bootstrap, "--timeout", "" + Hang.LIMIT.toSeconds()));
    CommandLineCalls calls = new CommandLineCalls();
    int code = calls.run(all);
    return new Result(code, calls.out.toString(), calls.err.toString());
  }

  Result gofka(Object... words) {
    return run(address(), words);
  }

  private Result as(String user, Object... words) throws IOException {
    Path login =
        Files.writeString(
            folder.resolve("login.properties"),
            "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config="
                + jaas(user));
    List<Object> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--command-config", login));
    return run(saslAddress(), all.toArray());
  }

  private static String jaas(String user) {
    return "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
        .formatted(user, PASSWORD);
  }

  /** The topics that a user sees after a login with {@link #PASSWORD}. */
  static Set<String> topicsOf(String user, String saslAddress) throws Exception {
    try (Admin own =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                saslAddress,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                jaas(user)))) {
      return own.listTopics().names().get();
    }
  }

  /** Each variable, and each SECRET, becomes a reference to {@link #PASSWORD}. */
  Path file(String yaml) throws IOException {
    Files.writeString(folder.resolve("secret"), PASSWORD + "\n");
    String reference = "'${directory:" + folder + ":secret}'";
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        yaml.replaceAll("\\$\\{env:PASSWORD_\\w+}", "SECRET").replace("SECRET", reference));
  }

  static Map<String, String> own(Admin admin, ConfigResource.Type type, String name)
      throws Exception {
    var resource = new ConfigResource(type, name);
    return admin.describeConfigs(List.of(resource)).all().get().get(resource).entries().stream()
        .filter(it -> it.source().name().matches("DYNAMIC_(TOPIC|GROUP)_CONFIG"))
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  /** All resources whose names have this text. */
  static Map<String, Object> contents(Admin admin, String text) throws Exception {
    Map<String, Object> all = new TreeMap<>();
    for (String topic : admin.listTopics().names().get()) {
      if (topic.contains(text) && !topic.equals("_schemas")) {
        var partitions =
            admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
        all.put(
            "topic " + topic,
            List.of(partitions.size(), own(admin, ConfigResource.Type.TOPIC, topic)));
      }
    }
    for (var group :
        admin
            .listConfigResources(
                Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
            .all()
            .get()) {
      all.put("group " + group.name(), own(admin, ConfigResource.Type.GROUP, group.name()));
    }
    admin
        .describeUserScramCredentials()
        .all()
        .get()
        .forEach((user, it) -> all.put("user " + user, Set.copyOf(it.credentialInfos())));
    admin
        .describeAcls(AclBindingFilter.ANY)
        .values()
        .get()
        .forEach(acl -> all.put(acl.toString(), true));
    admin
        .describeClientQuotas(ClientQuotaFilter.all())
        .entities()
        .get()
        .forEach((entity, limits) -> all.put("quota " + new TreeMap<>(entity.entries()), limits));
    all.entrySet().removeIf(it -> !it.getKey().contains(text) || Map.of().equals(it.getValue()));
    return all;
  }

  private static AclBinding acl(
      String user,
      AclPermissionType permission,
      AclOperation operation,
      ResourceType type,
      String name,
      PatternType pattern) {
    return new AclBinding(
        new ResourcePattern(type, name, pattern),
        new AccessControlEntry("User:" + user, "*", operation, permission));
  }

  private static ScramCredentialInfo scram(ScramMechanism mechanism, int iterations) {
    return new ScramCredentialInfo(mechanism, iterations);
  }

  @Test
  void applyCreatesAllKindsAndCanBeRepeated() throws Exception {
    Path file =
        file(
            """
            topics:
              shop.orders:
                partitions: 3
                replicas: 1
                settings: {retention.ms: 2d, cleanup.policy: 'delete, compact', min.cleanable.dirty.ratio: 0.250, preallocate: False}
            groups:
              shop-billing: {settings: {consumer.session.timeout.ms: 50s, share.auto.offset.reset: earliest}}
            users:
              shop: {password: SECRET}
            acls:
              - {principal: shop, allow: read, topic: shop.*}
            quotas:
              - {user: shop, default-client-id: true, limits: {producer_byte_rate: 1MiB, request_percentage: 12.5}}
            """);
    assertTrue(gofka("diff", file).expect(3).out().contains("+ topic shop.orders"));
    gofka("apply", file, "--dry-run").expect(0);
    gofka("apply", file, "--json").expect(2);
    assertEquals(Map.of(), contents(admin(), "shop"));

    assertEquals(
        5,
        new JsonObject(gofka("apply", file, "--yes", "--json").expect(0).out()).getInteger("done"));

    Map<String, Object> contents = contents(admin(), "shop");
    assertEquals(
        Map.of(
            "topic shop.orders",
            List.of(
                3,
                Map.of(
                    "retention.ms",
                    "172800000",
                    "cleanup.policy",
                    "delete,compact",
                    "min.cleanable.dirty.ratio",
                    "0.25",
                    "preallocate",
                    "false")),
            "group shop-billing",
            Map.of("consumer.session.timeout.ms", "50000", "share.auto.offset.reset", "earliest"),
            "user shop",
            Set.of(
                scram(ScramMechanism.SCRAM_SHA_256, 4096),
                scram(ScramMechanism.SCRAM_SHA_512, 4096)),
            acl("shop", ALLOW, AclOperation.READ, ResourceType.TOPIC, "shop.", PatternType.PREFIXED)
                .toString(),
            true,
            "quota {client-id=null, user=shop}",
            Map.of("producer_byte_rate", 1048576.0, "request_percentage", 12.5)),
        contents);
    assertEquals(Set.of("shop.orders"), topicsOf("shop", saslAddress()));
    gofka("diff", file).expect(0);
    Files.delete(folder.resolve("secret"));
    assertEquals("The cluster matches " + file + ".", gofka("apply", file).expect(0).out().strip());
  }

  @Test
  void whatOtherToolsHaveMadeIsExportedDeletedAndRebuilt() throws Exception {
    admin()
        .createTopics(
            List.of(
                new NewTopic("odd.007", 2, (short) 1)
                    .configs(
                        Map.of(
                            "retention.ms",
                            "-1",
                            "max.compaction.lag.ms",
                            "9223372036854775807",
                            "segment.bytes",
                            "2097152"))))
        .all()
        .get();
    var group = new ConfigResource(ConfigResource.Type.GROUP, "odd: \u00fc #1");
    admin()
        .incrementalAlterConfigs(
            Map.of(
                group,
                List.of(
                    new AlterConfigOp(
                        new ConfigEntry("share.isolation.level", "read_committed"),
                        AlterConfigOp.OpType.SET))))
        .all()
        .get();
    admin()
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    "odd", scram(ScramMechanism.SCRAM_SHA_512, 8192), PASSWORD)))
        .all()
        .get();
    admin()
        .createAcls(
            List.of(
                acl(
                    "odd",
                    ALLOW,
                    AclOperation.DESCRIBE,
                    ResourceType.TOPIC,
                    "odd.",
                    PatternType.PREFIXED),
                acl(
                    "odd",
                    AclPermissionType.DENY,
                    AclOperation.READ,
                    ResourceType.TOPIC,
                    "odd*",
                    PatternType.LITERAL),
                acl("odd", ALLOW, AclOperation.WRITE, ResourceType.GROUP, "*", PatternType.LITERAL),
                acl(
                    "odd",
                    ALLOW,
                    AclOperation.IDEMPOTENT_WRITE,
                    ResourceType.CLUSTER,
                    "kafka-cluster",
                    PatternType.LITERAL)))
        .all()
        .get();
    var limit = new ClientQuotaAlteration.Op("consumer_byte_rate", 1e15);
    admin()
        .alterClientQuotas(
            List.of(
                new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of("client-id", "odd")), List.of(limit))))
        .all()
        .get();
    Await.until("the broker has all", () -> contents(admin(), "odd").size() == 8);
    Map<String, Object> before = contents(admin(), "odd");

    Path whole = folder.resolve("whole.yaml");
    gofka("export", "--owns", "--output", whole).expect(0);
    gofka("diff", whole).expect(0);
    gofka("diff", Files.writeString(whole, gofka("export", "--owns", "--json").expect(0).out()))
        .expect(0);

    String exported =
        gofka(
                "export",
                "--owns",
                "--only",
                "topics=odd*",
                "--only",
                "groups=odd*",
                "--only",
                "users=odd",
                "--only",
                "acls=odd",
                "--only",
                "quotas=client-id=odd")
            .expect(0)
            .out();
    Map<String, Object> others = contents(admin(), "");
    others.keySet().removeAll(before.keySet());
    Path emptied = file(exported.substring(exported.indexOf("owns:")));
    gofka("apply", emptied, "--yes").expect(0);
    assertEquals(before, contents(admin(), "odd"));
    gofka("diff", emptied).expect(3);
    assertTrue(
        gofka("apply", emptied, "--yes", "--delete")
            .expect(0)
            .out()
            .contains("WARNING: deletes all records"));
    assertEquals(others, contents(admin(), ""));

    gofka("apply", file(exported), "--yes").expect(0);
    assertEquals(before, contents(admin(), "odd"));
    assertEquals(Set.of("odd.007"), topicsOf("odd", saslAddress()));
  }

  @Test
  void allThatTheClusterWouldRefuseIsToldBeforeAnythingChanges() throws Exception {
    gofka("apply", file("topics: {bad.wide: {partitions: 3}}"), "--yes").expect(0);
    Map<String, Object> before = contents(admin(), "bad");
    Path file =
        file(
            """
            topics:
              bad.fine:
              bad.name:
                settings:
                  retention.mss: 1
              bad.replicas: {replicas: 9}
              bad.wide:
                partitions: 2
                settings:
                  preallocate: no
            groups:
              bad: {settings: {consumer.session.timeout.ms: 1}}
            users:
              bad: {password: '${env:NOT_SET_FOR_THIS_TEST}'}
            quotas:
              - {user: bad, limits: {bytes_per_second: 1}}
            """);
    String err = gofka("apply", file, "--yes", "--delete").expect(1).err();
    assertEquals(
        List.of("5", "6", "7", "10", "12", "14", "16"),
        err.lines()
            .map(line -> line.substring(file.toString().length() + 1).split(":", 2)[0])
            .toList(),
        err);
    assertEquals(before, contents(admin(), "bad"));
  }

  @Test
  void topicIsAlteredInPlaceAndThePlanMarksWhatDeletesRecords() throws Exception {
    gofka(
            "apply",
            file(
                "topics: {grow: {partitions: 1, settings: {retention.ms: 7d, compression.type: lz4}}}"),
            "--yes")
        .expect(0);
    var id = admin().describeTopics(List.of("grow")).allTopicNames().get().get("grow").topicId();
    Path file = file("topics: {grow: {partitions: 2, settings: {retention.ms: 1d}}}");
    assertEquals(
        """
        ~ topic grow
            partitions: 1 -> 2
            WARNING: keys move to other partitions, so their records lose their order; this can't be undone
        ~ topic grow
            retention.ms: 7d -> 1d
            WARNING: retention.ms becomes 1 day, which deletes no record now
        Not in the file; only 'gofka apply --delete' removes:
        ~ topic grow
            compression.type: lz4 -> not set
        2 changes, 2 with a warning.
        Done.
        """
            .lines()
            .toList(),
        gofka("apply", file, "--yes").expect(0).out().lines().toList());
    assertEquals(
        Map.of(
            "topic grow",
            List.of(2, Map.of("retention.ms", "86400000", "compression.type", "lz4"))),
        contents(admin(), "grow"));
    gofka("apply", file, "--yes", "--delete").expect(0);
    assertEquals(
        Map.of("topic grow", List.of(2, Map.of("retention.ms", "86400000"))),
        contents(admin(), "grow"));
    assertEquals(
        id, admin().describeTopics(List.of("grow")).allTopicNames().get().get("grow").topicId());
  }

  @Test
  void whatAUserMayNotSeeIsNeitherAbsentNorInOrder() throws Exception {
    String setUp =
        """
        topics: {team.open: {}, team.hidden: {}, team.unread: {}}
        users: {team: {password: SECRET}}
        acls:
          - {principal: team, allow: all, topic: team.*}
          - {principal: team, deny: describe, topic: team.hidden}
          - {principal: team, deny: describe-configs, topic: team.unread}
        """;
    gofka("apply", file(setUp), "--yes").expect(0);
    as("team", "diff", file("topics: {team.open: {}}")).expect(0);
    for (String yaml :
        List.of(
            "topics: {team.hidden: {}}",
            "topics: {team.unread: {}}",
            "topics: {team.open: {}}\nowns: {topics: team.o*}",
            "groups: {team: {settings: {share.isolation.level: read_committed}}}",
            "owns: {groups: team*}",
            "owns: {users: other}",
            "owns: {acls: other}",
            "owns: {quotas: user=other}")) {
      Result diff = as("team", "diff", file(yaml), "--json").expect(1);
      assertEquals(null, new JsonObject(diff.out()).getValue("drift"), yaml);
      assertTrue(diff.err().contains("INCOMPLETE_VIEW"), diff.err());
    }

    gofka("apply", file(setUp + "  - {principal: team, allow: describe, cluster: true}\n"), "--yes")
        .expect(0);
    as("team", "diff", file("topics: {team.open: {}}\nowns: {topics: team.o*}")).expect(0);
    Map<String, Object> before = contents(admin(), "team");
    Result apply =
        as(
            "team",
            "apply",
            file("topics: {team.new: {}}\nowns: {topics: [team.h*, team.o*]}"),
            "--yes",
            "--delete");
    assertTrue(apply.expect(1).err().contains("lacks Describe on topic team.hidden"), apply.err());
    assertEquals(before, contents(admin(), "team"));
    Path earlier = Files.writeString(folder.resolve("earlier.yaml"), "{}");
    as("team", "export", "--only", "topics=team.h*", "--output", earlier).expect(1);
    assertEquals("{}", Files.readString(earlier));
  }
}
