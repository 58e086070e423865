package io.gofka.tools.admin;

import java.util.Comparator;

/**
 * One entry of a cluster's access control lists. The constants of the enums are in the order of
 * their codes in Kafka's protocol.
 *
 * @param principal with its type, such as {@code User:ann}
 * @param host an IP address, a subnet in CIDR notation, or {@link #ALL}
 * @param isPrefix whether it is for all resources whose names begin with {@code name}
 */
public record Acl(
    String principal,
    String host,
    boolean allows,
    Operation operation,
    Type type,
    String name,
    boolean isPrefix) {
  /** As a host or the name of a resource: every one. */
  public static final String ALL = "*";

  public static final Comparator<Acl> ORDER =
      Comparator.comparing(Acl::principal)
          .thenComparing(Acl::type)
          .thenComparing(Acl::name)
          .thenComparing(Acl::isPrefix)
          .thenComparing(Acl::host)
          .thenComparing(Acl::allows)
          .thenComparing(Acl::operation);

  /** The kinds of resources. */
  public enum Type {
    UNKNOWN,
    ANY,
    TOPIC,
    GROUP,
    CLUSTER,
    TRANSACTIONAL_ID,
    DELEGATION_TOKEN,
    USER
  }

  /** What is done with a resource. */
  public enum Operation {
    UNKNOWN,
    ANY,
    ALL,
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    CLUSTER_ACTION,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    IDEMPOTENT_WRITE,
    CREATE_TOKENS,
    DESCRIBE_TOKENS,
    TWO_PHASE_COMMIT
  }

  /** {@code User:shop allow write on topic orders*}. */
  public String text() {
    return "%s %s %s on %s%s%s"
        .formatted(
            principal,
            allows ? "allow" : "deny",
            AclWords.word(operation),
            AclWords.word(type),
            type == Type.CLUSTER ? "" : " " + name + (isPrefix ? "*" : ""),
            host.equals(ALL) ? "" : " from " + host);
  }

  /** Whether its principal is a user group, such as {@code Group:payments}. */
  public boolean isForUserGroup() {
    return principal.startsWith("Group:");
  }

  /** Whether it applies to the resource with this name. */
  public boolean covers(Type kind, String resource) {
    return type == kind
        && (isPrefix ? resource.startsWith(name) : name.equals(resource) || name.equals(ALL));
  }
}
