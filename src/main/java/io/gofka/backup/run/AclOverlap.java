package io.gofka.backup.run;

import io.gofka.platform.security.acl.Subnet;
import io.gofka.tools.admin.Acl;
import io.gofka.tools.admin.Acl.Operation;

/** Whether an ACL that denies limits an ACL that allows. In doubt, it does. */
final class AclOverlap {
  private AclOverlap() {}

  /** Gofka never asks about an unknown operation or type, so such an ACL limits nothing. */
  static boolean mayOverrule(Acl deny, Acl allow) {
    return allow.allows()
        && deny.operation() != Operation.UNKNOWN
        && hasClients(deny.host())
        && (isForMany(deny) || isForMany(allow) || deny.principal().equals(allow.principal()))
        && (deny.covers(allow.type(), allow.name()) || allow.covers(deny.type(), deny.name()))
        && (deny.operation() == Operation.ALL || grants(allow.operation(), deny.operation()));
  }

  private static boolean hasClients(String host) {
    return host.contains("/") ? Subnet.parse(host).isPresent() : !host.isEmpty();
  }

  private static boolean isForMany(Acl acl) {
    return acl.isForUserGroup() || acl.principal().equals("User:*");
  }

  private static boolean grants(Operation allowed, Operation asked) {
    return allowed == asked
        || switch (allowed) {
          case ALL -> true;
          case READ, WRITE, DELETE, ALTER -> asked == Operation.DESCRIBE;
          case ALTER_CONFIGS -> asked == Operation.DESCRIBE_CONFIGS;
          default -> false;
        };
  }
}
