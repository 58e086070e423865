package io.gofka.platform.security.acl;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.net.InetAddress;

/**
 * One access control rule.
 *
 * @param principal {@link #EVERYBODY} for all
 * @param host an address in the form of {@link java.net.InetAddress#getHostAddress}, a {@link
 *     Subnet}, or {@link #WILDCARD}
 */
public record Acl(
    ResourceType type,
    String name,
    PatternType pattern,
    Principal principal,
    String host,
    Operation operation,
    Permission permission) {
  /** As a literal name, all resources of a type; as a host, all hosts. */
  public static final String WILDCARD = "*";

  /** Stands for all principals, also those of other types. */
  public static final Principal EVERYBODY = new Principal("User", WILDCARD);

  /**
   * @throws ApiException INVALID_REQUEST when the name can't be that of a resource
   */
  public Acl {
    if (name.isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "Invalid empty resource name: an ACL needs the name of a resource");
    }
    if (type == ResourceType.CLUSTER && !name.equals(ResourceType.CLUSTER_NAME)) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "The only valid name for the CLUSTER resource is " + ResourceType.CLUSTER_NAME);
    }
  }

  /**
   * From the fields of a request or a record.
   *
   * @throws ApiException INVALID_REQUEST when they are no ACL
   */
  public static Acl of(
      byte type,
      String name,
      byte pattern,
      String principal,
      String host,
      byte operation,
      byte permission) {
    try {
      return new Acl(
          AclCodes.type(type),
          name,
          AclCodes.pattern(pattern),
          Principal.parse(principal),
          host,
          AclCodes.operation(operation),
          AclCodes.permission(permission));
    } catch (IllegalArgumentException noPrincipal) {
      throw new ApiException(ErrorCode.INVALID_REQUEST, noPrincipal.getMessage());
    }
  }

  /** Whether it applies to the resource of its type with this name. */
  public boolean covers(String resource) {
    return pattern == PatternType.PREFIXED
        ? resource.startsWith(name)
        : name.equals(resource) || name.equals(WILDCARD);
  }

  /** Whether it allows or denies this operation to a client at this address. */
  boolean decides(Operation asked, InetAddress client) {
    return (operation == asked || operation == Operation.ALL || implies(asked))
        && hostMatches(host, client);
  }

  /** Whether an ACL with this host applies to a client. */
  public static boolean hostMatches(String host, InetAddress client) {
    return isSubnet(host)
        ? Subnet.parse(host).filter(subnet -> subnet.contains(client)).isPresent()
        : host.equals(WILDCARD) || host.equals(client.getHostAddress());
  }

  /** Whether a host is meant as a subnet, which may be malformed. */
  public static boolean isSubnet(String host) {
    return host.indexOf('/') >= 0;
  }

  /** Only permissions imply others: denying READ doesn't deny DESCRIBE. */
  private boolean implies(Operation asked) {
    return permission == Permission.ALLOW
        && switch (operation) {
          case READ, WRITE, DELETE, ALTER -> asked == Operation.DESCRIBE;
          case ALTER_CONFIGS -> asked == Operation.DESCRIBE_CONFIGS;
          default -> false;
        };
  }

  /** As in {@code ALLOW User:alice READ on TOPIC prefix orders- from *}. */
  @Override
  public String toString() {
    String resource = type + (pattern == PatternType.PREFIXED ? " prefix " : " ") + name;
    return permission + " " + principal + " " + operation + " on " + resource + " from " + host;
  }
}
