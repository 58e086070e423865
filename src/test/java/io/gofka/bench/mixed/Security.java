package io.gofka.bench.mixed;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;

import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Certificates, users and ACLs of a secured cluster, as in docs/security.md. */
final class Security implements AutoCloseable {
  enum User {
    /** A super user. */
    ADMIN,
    /** May do everything with the names of the load. */
    SHOP,
    /** May only describe the topics of the load. */
    GUEST;

    String login() {
      return name().toLowerCase(Locale.ROOT);
    }

    String password() {
      return login() + "-password";
    }
  }

  private final Path folder = TestFolders.create("security");
  private final Certificates certificates;

  Security() throws IOException {
    certificates = Certificates.writeTo(folder);
  }

  Map<String, String> brokerSettings() {
    return Map.of(
        // The listener of a GofkaProcess has the name PLAINTEXT.
        "listener.security.protocol.map",
        "PLAINTEXT:SASL_SSL",
        "ssl.keystore.location",
        certificates.keyStore().toString(),
        "authorizer.class.name",
        "StandardAuthorizer",
        "super.users",
        "User:" + User.ADMIN.login());
  }

  /** The node's own settings, as environment variables. */
  Map<String, String> nodeVariables() {
    var variables = new HashMap<String, String>();
    variables.put("SERVER_CLUSTER_SECRET", "what-only-the-nodes-know");
    variables.put("SERVER_CLUSTER_TLS_KEYSTORE", certificates.keyStore().toString());
    variables.put("SERVER_CLUSTER_TLS_TRUSTSTORE", certificates.trustStore().toString());
    variables.put("HTTP_TLS", "true");
    for (User user : User.values()) {
      variables.put("LOGIN_USERS_" + user.name(), user.password());
    }
    return variables;
  }

  static List<AclBinding> acls() {
    return List.of(
        allow(User.SHOP, ALL, ResourceType.TOPIC),
        allow(User.SHOP, ALL, ResourceType.GROUP),
        allow(User.SHOP, ALL, ResourceType.TRANSACTIONAL_ID),
        allow(User.GUEST, DESCRIBE, ResourceType.TOPIC));
  }

  private static AclBinding allow(User user, AclOperation operation, ResourceType type) {
    return new AclBinding(
        new ResourcePattern(type, Clients.PREFIX, PatternType.PREFIXED),
        new AccessControlEntry("User:" + user.login(), "*", operation, AclPermissionType.ALLOW));
  }

  Map<String, String> clientSettings(User user) {
    String module = "org.apache.kafka.common.security.scram.ScramLoginModule";
    return Map.of(
        "security.protocol", "SASL_SSL",
        "ssl.truststore.type", "PEM",
        "ssl.truststore.location", certificates.trustStore().toString(),
        "sasl.mechanism", "SCRAM-SHA-512",
        "sasl.jaas.config",
            "%s required username=\"%s\" password=\"%s\";"
                .formatted(module, user.login(), user.password()));
  }

  /** A file with the {@link #clientSettings}. */
  Path clientProperties(User user) throws IOException {
    var properties = new Properties();
    properties.putAll(clientSettings(user));
    Path file = folder.resolve(user.login() + ".properties");
    try (var out = Files.newBufferedWriter(file)) {
      properties.store(out, null);
    }
    return file;
  }

  @Override
  public void close() {
    TestFolders.delete(folder);
  }
}
