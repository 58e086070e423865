package io.gofka.system.streams;

import static io.gofka.system.KafkaClients.get;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.resource.PatternType.LITERAL;
import static org.apache.kafka.common.resource.PatternType.PREFIXED;
import static org.apache.kafka.common.resource.ResourceType.GROUP;
import static org.apache.kafka.common.resource.ResourceType.TOPIC;
import static org.apache.kafka.common.resource.ResourceType.TRANSACTIONAL_ID;

import io.gofka.system.process.BrokerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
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

/** A user with the name of an application, and only the rights in the table of docs/streams.md. */
public record StreamsUser(String application, List<String> inputs, List<String> outputs) {
  public static final String PASSWORD = "secret";

  /** Everything is allowed at the open address. The guarded address needs a login. */
  public static BrokerSettings withAcls(BrokerSettings settings, String open, String guarded) {
    return settings
        .with("listeners", "PLAINTEXT://" + open + ",SASL_PLAINTEXT://" + guarded)
        .with("sasl.enabled.mechanisms", "SCRAM-SHA-256")
        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
        .with("super.users", "User:ANONYMOUS");
  }

  public void create(Admin admin) throws Exception {
    var password =
        new UserScramCredentialUpsertion(
            application, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), PASSWORD);
    get(admin.alterUserScramCredentials(List.of(password)).all());
    List<AclBinding> rights = new ArrayList<>(allow(GROUP, LITERAL, application, READ));
    rights.addAll(allow(TRANSACTIONAL_ID, PREFIXED, application + ".", WRITE));
    rights.addAll(allow(TOPIC, PREFIXED, application + ".", CREATE, READ, WRITE, DELETE));
    inputs.forEach(topic -> rights.addAll(allow(TOPIC, LITERAL, topic, READ)));
    outputs.forEach(topic -> rights.addAll(allow(TOPIC, LITERAL, topic, WRITE)));
    get(admin.createAcls(rights).all());
  }

  private List<AclBinding> allow(
      ResourceType type, PatternType pattern, String name, AclOperation... operations) {
    return Stream.of(operations)
        .map(
            operation ->
                new AclBinding(
                    new ResourcePattern(type, name, pattern),
                    new AccessControlEntry(
                        "User:" + application, "*", operation, AclPermissionType.ALLOW)))
        .toList();
  }
}
