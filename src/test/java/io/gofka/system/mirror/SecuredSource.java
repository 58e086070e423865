package io.gofka.system.mirror;

import static io.gofka.system.KafkaClients.get;

import io.gofka.common.tls.TestCertificates;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * TLS, logins and ACLs of a source. Its administrator logs in with PLAIN, the mirror with SCRAM.
 */
final class SecuredSource {
  static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  private static final String MODULES = "org.apache.kafka.common.security.";
  private static final String PLAIN = MODULES + "plain.PlainLoginModule required";
  private static final String SCRAM = MODULES + "scram.ScramLoginModule required";

  private final TestCertificates ca = new TestCertificates("CA");
  private final Path folder = TestFolders.create("source-login");

  BrokerSettings secure(BrokerSettings settings, String protocol) {
    var node = ca.node("n");
    String own = "listener.name.plaintext.";
    return settings
        .with("listener.security.protocol.map", "PLAINTEXT:" + protocol + ",CONTROLLER:PLAINTEXT")
        .with("inter.broker.listener.name", "PLAINTEXT")
        .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
        .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512")
        .with(own + "plain.sasl.jaas.config", PLAIN + " username=ann password=one user_ann=one;")
        .with(own + "scram-sha-512.sasl.jaas.config", SCRAM + ";")
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.key", node.keyPem().replace('\n', ' '))
        .with("ssl.keystore.certificate.chain", node.chainPem().replace('\n', ' '))
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.certificates", ca.ca().chainPem().replace('\n', ' '));
  }

  /** Nodes reach the controllers without a login. */
  BrokerSettings withAcls(BrokerSettings settings, String authorizer) {
    return secure(settings, "SASL_SSL")
        .with("authorizer.class.name", authorizer)
        .with("super.users", "User:ann;User:ANONYMOUS");
  }

  Map<String, String> administrator() {
    return sasl("PLAIN", PLAIN + " username=ann password=one;");
  }

  Map<String, String> certificate() {
    return ca.trusting(ca.client("CN=mirror"));
  }

  private Map<String, String> sasl(String mechanism, String jaas) {
    var login = new HashMap<>(ca.trusting());
    login.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism));
    login.put("sasl.jaas.config", jaas);
    return login;
  }

  /** Gives the mirror's user this password, and exactly the rights that docs/mirror.md lists. */
  Map<String, String> mirrorUser(Side source, String password) throws Exception {
    var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
    var user = new UserScramCredentialUpsertion("mirror", scram, password);
    get(source.admin().alterUserScramCredentials(List.of(user)).all());
    var rights =
        List.of(
            allow(ResourceType.TOPIC, "*", AclOperation.READ),
            allow(ResourceType.TOPIC, "*", AclOperation.DESCRIBE_CONFIGS),
            allow(ResourceType.GROUP, "*", AclOperation.DESCRIBE),
            allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE));
    get(source.admin().createAcls(rights).all());
    return sasl("SCRAM-SHA-512", SCRAM + " username=mirror password=" + password + ";");
  }

  private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:mirror", "*", operation, AclPermissionType.ALLOW));
  }

  /** The option that gives a command this login. */
  String option(Map<String, String> login) throws IOException {
    var properties = new Properties();
    properties.putAll(login);
    Path file = Files.createTempFile(folder, "source", ".properties");
    try (var out = Files.newBufferedWriter(file)) {
      properties.store(out, null);
    }
    return "--source-config=" + file;
  }
}
