package io.gofka.tools.doctor.connection;

import io.gofka.common.Words;
import io.gofka.tools.admin.Acl;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The denying ACLs that may be why a user lacks a right. An ACL that allows doesn't help against
 * them.
 *
 * @param acls empty if the user can't read the ACLs
 * @param isCause whether one of the ACLs applies to this client for certain
 */
record Denials(Optional<List<Acl>> acls, boolean isCause) {
  private static final String EVERY_USER = "User:*";
  private static final String RULE = "A denying ACL wins over every ACL that allows.";

  /**
   * The client doesn't know the address that the broker sees, nor its user groups. So an ACL for a
   * host or a group only may apply.
   *
   * @param all the cluster's ACLs; empty if the user can't read them
   * @param user empty if only the broker knows the name, as with a certificate or a token
   */
  static Denials among(
      Optional<List<Acl>> all,
      Optional<String> user,
      Acl.Type type,
      String resource,
      Set<Acl.Operation> lacking) {
    List<Acl> denying =
        all.orElse(List.of()).stream()
            .filter(it -> !it.allows() && it.covers(type, resource))
            .filter(it -> it.operation() == Acl.Operation.ALL || lacking.contains(it.operation()))
            .filter(it -> user.isEmpty() || names(it, user) || it.isForUserGroup())
            .toList();
    List<Acl> certain =
        denying.stream().filter(it -> names(it, user) && it.host().equals(Acl.ALL)).toList();
    return new Denials(all.map(read -> certain.isEmpty() ? denying : certain), !certain.isEmpty());
  }

  private static boolean names(Acl acl, Optional<String> user) {
    return acl.principal().equals(EVERY_USER)
        || user.filter(name -> acl.principal().equals("User:" + name)).isPresent();
  }

  /** Adds the ACLs to the sentence about the missing right. */
  String text(String lack) {
    List<String> denied = acls.orElse(List.of()).stream().map(Denials::describe).toList();
    return denied.isEmpty()
        ? lack
        : lack
            + (denied.size() == 1 ? " An ACL denies " : " ACLs deny ")
            + Words.list(denied)
            + ".";
  }

  private static String describe(Acl acl) {
    String operation = acl.operation().name();
    return "%s on %s to %s%s"
        .formatted(
            operation.charAt(0) + operation.substring(1).toLowerCase(Locale.ROOT),
            acl.name() + (acl.isPrefix() ? "*" : ""),
            acl.principal(),
            acl.host().equals(Acl.ALL) ? "" : " at " + acl.host());
  }

  /**
   * @param advice how to allow the operation
   */
  String remedy(String advice) {
    if (acls.isEmpty()) {
      return advice
          + " "
          + RULE
          + " If that command doesn't help, look for a denial in 'gofka acls list'.";
    }
    if (acls.get().isEmpty()) {
      return advice;
    }
    String removal = RULE + " An administrator can remove it with 'gofka acls remove --deny'.";
    return isCause
        ? removal
        : removal + " If no denial is for this client's user and host: " + advice;
  }
}
