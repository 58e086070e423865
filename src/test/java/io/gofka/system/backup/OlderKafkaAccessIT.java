package io.gofka.system.backup;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.clusterfile.CommandsScenario;
import io.gofka.support.Hang;
import io.gofka.support.InLongRuns;
import io.gofka.support.TestNode;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.OlderKafka;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The ACLs and quotas of Apache Kafka 3.9 go through a backup into Gofka. */
@InLongRuns
class OlderKafkaAccessIT {
  private static final Set<AclBinding> ACLS =
      Set.of(
          acl("User:shop", "*", ResourceType.TOPIC, "orders", AclOperation.WRITE),
          acl("User:CN=Ä, O=b: #1", "old-host", ResourceType.GROUP, " a*", AclOperation.WRITE),
          acl("User:", "::1", ResourceType.USER, "User:ann", AclOperation.CREATE_TOKENS),
          acl("Role:no", "*", ResourceType.DELEGATION_TOKEN, "007", AclOperation.DESCRIBE));
  private static final Map<ClientQuotaEntity, Map<String, Double>> QUOTAS =
      Map.of(
          entity("user", "shop"), Map.of("producer_byte_rate", 1_000_000.0),
          entity("client-id", null), Map.of("request_percentage", 12.5),
          entity("client-id", "a: b\t#"), Map.of("consumer_byte_rate", 9e18),
          entity("ip", "127.0.0.9"), Map.of("connection_creation_rate", 10.0));

  @RegisterExtension
  final TestNode gofka =
      new TestNode()
          .with(
              "kafka.authorizer.class.name", CommandsScenario.SECURED.get("authorizer.class.name"))
          .with("kafka.super.users", "User:ANONYMOUS");

  @TempDir Path folder;

  @Test
  void allThatGofkaTakesIsSavedAndTheRestIsNamed() throws Exception {
    BrokerSettings settings = BrokerSettings.ofCluster("backup-of-kafka-3", "400m");
    for (var setting : CommandsScenario.SECURED.entrySet()) {
      settings = settings.with(setting.getKey(), setting.getValue());
    }
    String round;
    try (var older = new OlderKafka("3.9.1");
        Broker kafka = older.broker(settings)) {
      kafka.start();
      createAccessRules(kafka.bootstrap());
      round = jar("backup", "run", folder + "/safe", "--bootstrap=" + kafka.bootstrap());
    }
    Path file = folder.resolve("cluster.yaml");
    Files.writeString(file, jar("backup", "list", folder + "/safe", "--cluster-file"));
    jar("apply", file.toString(), "--yes", "--bootstrap=" + gofka.address());

    assertEquals(ACLS, Set.copyOf(get(gofka.admin().describeAcls(AclBindingFilter.ANY).values())));
    assertEquals(QUOTAS, quotas(gofka.admin()));
    for (String named : List.of("Kafka 4.1", "ip=localhost", "10.0.0.0/99")) {
      assertTrue(round.contains(named), round);
    }
  }

  private static void createAccessRules(String address) throws Exception {
    var quotas = new HashMap<>(QUOTAS);
    quotas.put(entity("ip", "localhost"), Map.of("connection_creation_rate", 1_000.0));
    var odd = acl("User:shop", "10.0.0.0/99", ResourceType.TOPIC, "orders", AclOperation.READ);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      get(admin.createAcls(ACLS).all());
      get(admin.createAcls(List.of(odd)).all());
      for (var quota : quotas.entrySet()) {
        var limits =
            quota.getValue().entrySet().stream()
                .map(it -> new ClientQuotaAlteration.Op(it.getKey(), it.getValue()))
                .toList();
        get(
            admin
                .alterClientQuotas(List.of(new ClientQuotaAlteration(quota.getKey(), limits)))
                .all());
      }
      Await.until("the broker knows all quotas", () -> quotas(admin).equals(quotas));
    }
  }

  private static Map<ClientQuotaEntity, Map<String, Double>> quotas(Admin admin) throws Exception {
    return get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
  }

  private static ClientQuotaEntity entity(String type, String name) {
    Map<String, String> names = new HashMap<>();
    names.put(type, name);
    return new ClientQuotaEntity(names);
  }

  private static AclBinding acl(
      String principal, String host, ResourceType type, String name, AclOperation operation) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry(principal, host, operation, AclPermissionType.ALLOW));
  }

  @CanIgnoreReturnValue
  private static String jar(String... arguments) {
    var result =
        ForkedProcess.run(GofkaProcess.shortLived("256m", List.of(), arguments), Hang.LIMIT);
    assertEquals(0, result.exitCode(), result::all);
    return result.out();
  }
}
