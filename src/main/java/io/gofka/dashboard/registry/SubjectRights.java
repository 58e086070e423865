package io.gofka.dashboard.registry;

import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.schema.RegistryException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a caller may do with a subject: the same as with its topic. A subject without a topic is
 * shared: who sees any topic may read it, and changes need the right on a topic with the subject's
 * own name. Refusals are a {@link RegistryException}.
 *
 * @param commands whether this node takes changes on the way by which the caller comes
 */
public record SubjectRights(Caller caller, boolean commands) {
  /** TOPIC-key, TOPIC-value, or TOPIC- and a record's full name, which has no dash. */
  private static final Pattern OF_TOPIC = Pattern.compile("([\\w.-]{1,249})-[\\p{L}\\w.]+");

  private static final String NO_COMMANDS =
      "This node takes no changes of schemas: http.address is open to other machines, or"
          + " http.commands or http.registry_changes is false. To take them by the REST API from"
          + " everybody who can connect, set http.registry_changes: true (HTTP_REGISTRY_CHANGES=true)"
          + " and restart the node. To allow all of the dashboard's commands, set http.commands: true."
          + " With a login, each user's ACLs decide (docs/schemas.md).";

  public static Optional<String> topicOf(String subject) {
    Matcher parts = OF_TOPIC.matcher(subject);
    return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
  }

  boolean sees(String subject) {
    return topicOf(subject)
        .map(caller::seesTopic)
        .orElseGet(() -> caller.maySomewhere(Operation.DESCRIBE, ResourceType.TOPIC));
  }

  boolean onlyReadsShared(String subject) {
    return topicOf(subject).isEmpty() && !caller.may(Operation.WRITE, ResourceType.TOPIC, subject);
  }

  boolean seesAll() {
    return caller.mayOnEvery(Operation.DESCRIBE, ResourceType.TOPIC);
  }

  void requireSight(String subject) {
    if (!sees(subject)) {
      require(Permission.onTopic(Operation.DESCRIBE), subject);
    }
  }

  void requireSightOfAll() {
    if (!seesAll()) {
      throw new RegistryException(
          RegistryException.DENIED, caller.principal() + " needs Describe on all topics for this.");
    }
  }

  void requireChange(Operation operation, String subject) {
    requireCommands();
    require(Permission.onTopic(operation), subject);
  }

  /**
   * @param subject empty for the whole registry
   */
  void requireSetting(Optional<String> subject) {
    requireCommands();
    require(
        subject.isPresent()
            ? Permission.onTopic(Operation.ALTER_CONFIGS)
            : Permission.onCluster(Operation.ALTER_CONFIGS),
        subject.orElse(""));
  }

  /** The refusal doesn't name the subjects, which the caller may not see. */
  void requireId(boolean readable, int id) {
    if (!readable) {
      throw new RegistryException(
          RegistryException.DENIED,
          caller.principal()
              + " is not allowed to read schema "
              + id
              + ". It needs Describe on the topic of a subject that has this schema.");
    }
  }

  private void requireCommands() {
    if (!commands) {
      throw new RegistryException(RegistryException.DENIED, NO_COMMANDS);
    }
  }

  private void require(Permission permission, String subject) {
    try {
      permission.check(caller, field -> Optional.of(topicOf(subject).orElse(subject)));
    } catch (Refused refused) {
      throw new RegistryException(RegistryException.DENIED, refused.getMessage());
    }
  }
}
