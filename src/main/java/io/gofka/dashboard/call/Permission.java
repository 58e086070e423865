package io.gofka.dashboard.call;

import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What a logged-in user needs for a call or a view: the same as for the Kafka API that does the
 * same. It is checked before anything is looked up. What a call then sends to brokers is authorized
 * there once more, for the same principal.
 */
public final class Permission {
  /** For what tells nothing of the cluster's resources, or lists only those of the caller. */
  public static final Permission NONE = new Permission((caller, fields) -> {});

  /** For what shows the whole cluster, so that any name can appear in it. */
  public static final Permission DESCRIBE_ALL =
      new Permission(
          (caller, fields) ->
              require(
                  caller,
                  caller.seesEverything(),
                  ResourceType.CLUSTER,
                  "Describe on the cluster and on every topic, group and transactional id, because it shows"
                      + " the whole cluster"));

  /** For causing and ending faults. The answers tell of topics and groups. */
  public static final Permission FAULTS =
      new Permission((caller, fields) -> requireChaosUser(caller)).and(DESCRIBE_ALL);

  /** The texts in the request of a call, or in the address of a view. */
  public interface Fields {
    Optional<String> text(String name);
  }

  private final BiConsumer<Caller, Fields> rule;

  private Permission(BiConsumer<Caller, Fields> rule) {
    this.rule = rule;
  }

  /** On the topic in the field {@code topic}. */
  public static Permission onTopic(Operation operation) {
    return on(operation, ResourceType.TOPIC, "topic");
  }

  /** On the group in the field {@code group}. */
  public static Permission onGroup(Operation operation) {
    return on(operation, ResourceType.GROUP, "group");
  }

  /** On the resource whose name is in {@code field}. */
  public static Permission on(Operation operation, ResourceType type, String field) {
    return on(operation, type, field, UnaryOperator.identity());
  }

  /** On the resource whose name is made of what is in {@code field}. */
  public static Permission on(
      Operation operation, ResourceType type, String field, UnaryOperator<String> nameOf) {
    return new Permission(
        (caller, fields) -> {
          String name =
              fields
                  .text(field)
                  .map(nameOf)
                  .orElseThrow(() -> Refused.badRequest(field + " is missing."));
          require(
              caller,
              caller.may(operation, type, name),
              type,
              word(operation) + " on the " + word(type) + " " + name);
        });
  }

  public static Permission onCluster(Operation operation) {
    return new Permission(
        (caller, fields) ->
            require(
                caller,
                caller.mayOnCluster(operation),
                ResourceType.CLUSTER,
                word(operation) + " on the cluster"));
  }

  /** On all resources of the type, also on those that don't exist yet. */
  public static Permission onEvery(ResourceType type, Operation... operations) {
    String words =
        Arrays.stream(operations).map(Permission::word).collect(Collectors.joining(" and "));
    return new Permission(
        (caller, fields) ->
            require(
                caller,
                Arrays.stream(operations).allMatch(each -> caller.mayOnEvery(each, type)),
                type,
                words + " on every " + word(type)));
  }

  /** One permission for a request that has the field, and another for one without it. */
  public static Permission ifGiven(String field, Permission with, Permission without) {
    return new Permission(
        (caller, fields) ->
            (fields.text(field).isPresent() ? with : without).check(caller, fields));
  }

  public Permission and(Permission other) {
    return new Permission(rule.andThen(other.rule));
  }

  /** A refusal names only this permission, not that on the cluster. */
  public Permission orOnCluster(Operation operation) {
    return new Permission(
        (caller, fields) -> {
          if (!caller.mayOnCluster(operation)) {
            check(caller, fields);
          }
        });
  }

  /**
   * @throws Refused when the caller has logged in and lacks this permission
   */
  public void check(Caller caller, Fields fields) {
    if (caller.isLoggedIn()) {
      rule.accept(caller, fields);
    }
  }

  /**
   * Checks as far as some of a request's fields allow.
   *
   * @param known has no text for a field that may still come
   */
  public void checkKnown(Caller caller, Fields known) {
    try {
      check(caller, name -> Optional.of(known.text(name).orElseThrow(UnknownField::new)));
    } catch (UnknownField unknown) {
      // The check of the whole request decides.
    }
  }

  private static final class UnknownField extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnknownField() {
      super("", null, false, false);
    }
  }

  private static void requireChaosUser(Caller caller) {
    if (!caller.mayCauseFaults()) {
      throw new Refused(
          Refused.Kind.FORBIDDEN,
          caller.principal()
              + " may not cause or end faults. Only the users in chaos.users and super.users of"
              + " this node's configuration may.");
    }
  }

  private static void require(
      Caller caller, boolean allowed, ResourceType type, String permission) {
    if (!allowed) {
      throw new Refused(
          Refused.Kind.FORBIDDEN,
          type.refusal().name(),
          caller.principal() + " is not allowed to do this. It needs " + permission + ".");
    }
  }

  private static String word(ResourceType type) {
    return type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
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
