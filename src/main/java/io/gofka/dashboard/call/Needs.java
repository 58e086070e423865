package io.gofka.dashboard.call;

import static io.gofka.platform.security.Operation.ALTER;
import static io.gofka.platform.security.Operation.ALTER_CONFIGS;
import static io.gofka.platform.security.Operation.CREATE;
import static io.gofka.platform.security.Operation.DELETE;
import static io.gofka.platform.security.Operation.DESCRIBE;
import static io.gofka.platform.security.Operation.DESCRIBE_CONFIGS;
import static io.gofka.platform.security.Operation.READ;
import static io.gofka.platform.security.Operation.WRITE;
import static io.gofka.platform.security.ResourceType.CLUSTER;
import static io.gofka.platform.security.ResourceType.GROUP;
import static io.gofka.platform.security.ResourceType.TOPIC;
import static io.gofka.platform.security.ResourceType.TRANSACTIONAL_ID;

import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The permission that each call and view needs: that of the Kafka API which does the same. It is
 * checked before anything is looked up. What a call then sends to brokers is authorized there once
 * more, for the same principal.
 *
 * <p>Figures that aren't listed are for those who may describe everything. Commands and records
 * that aren't listed are for nobody.
 */
public final class Needs {
  /** Views whose content depends on who looks; all others are shared. */
  private static final Set<String> PERSONAL_VIEWS =
      Set.of("shell", "topics", "topic", "groups", "group", "messages", "tail", "security");

  private final Caller caller;
  private final Function<String, Optional<String>> fields;

  private Needs(Caller caller, Function<String, Optional<String>> fields) {
    this.caller = caller;
    this.fields = fields;
  }

  public static boolean isPersonal(String view) {
    return PERSONAL_VIEWS.contains(view);
  }

  /**
   * @throws Refused when the permission is missing
   */
  public static void checkCall(Call call, Arguments asked) {
    if (asked.caller().isLoggedIn()) {
      new Needs(asked.caller(), asked::optionalText).call(call.name(), call.access());
    }
  }

  /**
   * @param query gives the values of the view's address
   * @throws Refused when the permission is missing
   */
  public static void checkView(
      Caller caller, String view, Access access, Function<String, Optional<String>> query) {
    if (caller.isLoggedIn()) {
      new Needs(caller, query).view(view, access);
    }
  }

  private void call(String name, Access access) {
    switch (name) {
      case "me", "clock", "scenarios.list", "topic.brokers" -> {}
      case "topics", "topic.names", "search.steer" -> {} // They find only what is the caller's.
      case "topic", "topic.older" -> onTopic(DESCRIBE);
      case "topic.settings" -> onTopic(DESCRIBE_CONFIGS);
      case "topic.configure" -> onTopic(ALTER_CONFIGS);
      case "topic.partitions" -> onTopic(ALTER);
      case "topic.delete", "topic.empty" -> onTopic(DELETE);
      case "topic.create" -> {
        if (!caller.mayOnCluster(CREATE)) {
          on(CREATE, TOPIC, field("name"));
        }
      }
      case "record", "record.bytes", "record.batch", "record.markers" -> onTopic(READ);
      case "record.send" -> onTopic(WRITE);
      case "group.plan", "group.history" -> onGroup(DESCRIBE);
      case "group.move", "group.remove" -> onGroup(READ);
      case "group.delete" -> onGroup(DELETE);
      case "group.forget" -> {
        onGroup(DELETE);
        onTopic(READ);
      }
      case "transaction.end" ->
          fields
              .apply("id")
              .ifPresentOrElse(id -> on(WRITE, TRANSACTIONAL_ID, id), () -> onCluster(ALTER));
      case "security.may" -> onCluster(DESCRIBE);
      case "acl.create", "acl.delete", "user.set" -> onCluster(ALTER);
      default -> {
        if (name.startsWith("fault") || name.startsWith("scenarios.")) {
          faults();
        } else if (name.startsWith("traffic.") && access == Access.COMMAND) {
          traffic();
        } else {
          unlisted(access);
        }
      }
    }
  }

  private void view(String name, Access access) {
    switch (name) {
      case "shell", "topics", "groups" -> {} // They list only what the caller may describe.
      case "topic", "positions" -> onTopic(DESCRIBE);
      case "messages", "tail" -> onTopic(READ);
      case "group" -> onGroup(DESCRIBE);
      case "security" -> onCluster(DESCRIBE);
      case "flow.keys" -> {
        everything();
        require(caller.mayOnEvery(READ, TOPIC), TOPIC, "Read on every topic");
      }
      default -> unlisted(access);
    }
  }

  private void unlisted(Access access) {
    if (access != Access.FIGURES) {
      throw new Refused(Refused.Kind.FORBIDDEN, "This is not available on a page with a login.");
    }
    everything();
  }

  private void everything() {
    require(
        caller.seesEverything(),
        CLUSTER,
        "Describe on the cluster and on every topic, group and transactional id, because it shows"
            + " the whole cluster");
  }

  /** Whoever commands the traffic can change that of others, and has it checked in his name. */
  private void traffic() {
    everything();
    require(
        caller.mayOnEvery(READ, TOPIC) && caller.mayOnEvery(WRITE, TOPIC),
        TOPIC,
        "Read and Write on every topic");
    require(caller.mayOnEvery(READ, GROUP), GROUP, "Read on every group");
  }

  private void faults() {
    if (!caller.mayCauseFaults()) {
      throw new Refused(
          Refused.Kind.FORBIDDEN,
          caller.principal()
              + " may not cause or end faults. Only the users in chaos.users and super.users of"
              + " this node's configuration may.");
    }
    everything(); // The answers tell of topics and groups.
  }

  private String field(String name) {
    return fields.apply(name).orElseThrow(() -> Refused.badRequest(name + " is missing."));
  }

  private void onTopic(Operation operation) {
    on(operation, TOPIC, field("topic"));
  }

  private void onGroup(Operation operation) {
    on(operation, GROUP, field("group"));
  }

  private void onCluster(Operation operation) {
    require(caller.mayOnCluster(operation), CLUSTER, word(operation) + " on the cluster");
  }

  private void on(Operation operation, ResourceType type, String name) {
    String kind = type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    require(
        caller.may(operation, type, name), type, word(operation) + " on the " + kind + " " + name);
  }

  private void require(boolean allowed, ResourceType type, String permission) {
    if (!allowed) {
      throw new Refused(
          Refused.Kind.FORBIDDEN,
          type.refusal().name(),
          caller.principal() + " is not allowed to do this. It needs " + permission + ".");
    }
  }

  /** As Kafka's tools write it, such as DescribeConfigs. */
  private static String word(Operation operation) {
    StringBuilder word = new StringBuilder();
    for (String part : operation.name().split("_", -1)) {
      word.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
    }
    return word.toString();
  }
}
