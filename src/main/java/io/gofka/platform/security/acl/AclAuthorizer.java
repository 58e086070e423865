package io.gofka.platform.security.acl;

import io.gofka.common.Principal;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.net.InetAddress;
import java.util.Set;
import java.util.function.Predicate;
import org.pcollections.PSet;

/**
 * Decides by the first of these rules that applies:
 *
 * <ol>
 *   <li>Super users, mirrors and cluster files may do everything.
 *   <li>Nobody else may do anything before {@link #use} was called.
 *   <li>An ACL denies it.
 *   <li>An ACL allows it, or an operation that implies it.
 *   <li>No ACL of any principal applies to the resource, and such resources are open.
 *   <li>It is denied.
 * </ol>
 *
 * <p>Thread-safe. Each decision sees all changes of one {@link #use}, or none.
 */
public final class AclAuthorizer implements Authorizer {
  private final Set<Principal> superUsers;
  private final boolean openWithoutAcls;

  /** Null until the node's metadata has caught up. */
  private volatile AclIndex current;

  /**
   * @param openWithoutAcls {@code allow.everyone.if.no.acl.found}
   */
  public AclAuthorizer(Set<Principal> superUsers, boolean openWithoutAcls) {
    this.superUsers = Set.copyOf(superUsers);
    this.openWithoutAcls = openWithoutAcls;
  }

  /** Decides with these ACLs from now on. */
  public void use(AclIndex acls) {
    current = acls;
  }

  /** Whether no client could do anything with these ACLs, not even create one. */
  public boolean locksEverybodyOut(AclIndex acls) {
    return superUsers.isEmpty() && !openWithoutAcls && acls.isEmpty();
  }

  @Override
  public boolean may(
      Principal principal, InetAddress host, Operation operation, ResourceType type, String name) {
    if (superUsers.contains(principal.withoutGroups()) || principal.isPartOfNode()) {
      return true;
    }
    AclIndex acls = current;
    if (acls == null) {
      return false;
    }
    Question question = new Question(acls, principal, host, operation, type);
    return !question.anyFor(name, Permission.DENY)
        && (question.anyFor(name, Permission.ALLOW)
            || (openWithoutAcls && !acls.hasAclFor(type, name)));
  }

  @Override
  public boolean maySomewhere(
      Principal principal, InetAddress host, Operation operation, ResourceType type) {
    if (superUsers.contains(principal.withoutGroups()) || principal.isPartOfNode()) {
      return true;
    }
    AclIndex acls = current;
    return acls != null
        && ((openWithoutAcls && !acls.hasWildcardFor(type))
            || new Question(acls, principal, host, operation, type).isAllowedSomewhere());
  }

  /** What a client wants to do, with the ACLs that name it or everybody. */
  private static final class Question {
    private final NamePatterns<PSet<Acl>> own;
    private final NamePatterns<PSet<Acl>> shared;
    private final InetAddress host;
    private final Operation operation;

    Question(
        AclIndex acls,
        Principal principal,
        InetAddress host,
        Operation operation,
        ResourceType type) {
      this.own = acls.of(type, principal.withoutGroups());
      this.shared = acls.of(type, Acl.EVERYBODY);
      this.host = host;
      this.operation = operation;
    }

    boolean anyFor(String name, Permission permission) {
      Predicate<PSet<Acl>> test = acls -> has(acls, permission);
      return own.anyFor(name, test) || shared.anyFor(name, test);
    }

    boolean isAllowedSomewhere() {
      Predicate<PSet<Acl>> test =
          acls -> has(acls, Permission.ALLOW) && !isAllDenied(acls.iterator().next());
      return own.any(test) || shared.any(test);
    }

    /** Whether it is denied for all resources to which the pattern of this ACL applies. */
    private boolean isAllDenied(Acl acl) {
      boolean prefixed = acl.pattern() == PatternType.PREFIXED;
      if (!prefixed && !acl.name().equals(Acl.WILDCARD)) {
        return anyFor(acl.name(), Permission.DENY);
      }
      String prefix = prefixed ? acl.name() : "";
      Predicate<PSet<Acl>> denies = acls -> has(acls, Permission.DENY);
      return own.anyForAllWith(prefix, denies) || shared.anyForAllWith(prefix, denies);
    }

    private boolean has(PSet<Acl> acls, Permission permission) {
      for (Acl acl : acls) {
        if (acl.permission() == permission && acl.decides(operation, host)) {
          return true;
        }
      }
      return false;
    }
  }
}
