package io.gofka.platform.security.acl;

import io.gofka.common.Principal;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.Verdict;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
 * <p>An ACL or a super user that is a group stands for the group's members: the users whose bearer
 * token names the group, and the users that the cluster lists in the group.
 *
 * <p>Thread-safe. Each decision sees all changes of one {@link #use}, or none.
 */
public final class AclAuthorizer implements Authorizer {
  private final Set<Principal> superUsers;
  private final Principal[] superGroups;
  private final boolean openWithoutAcls;

  /** Null until the node's metadata has caught up. */
  private volatile AclIndex current;

  /**
   * @param openWithoutAcls {@code allow.everyone.if.no.acl.found}
   */
  public AclAuthorizer(Set<Principal> superUsers, boolean openWithoutAcls) {
    this.superUsers = Set.copyOf(superUsers);
    this.superGroups = superUsers.stream().filter(Principal::isGroup).toArray(Principal[]::new);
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
    return may(current, principal, host, operation, type, name);
  }

  private boolean may(
      AclIndex acls,
      Principal principal,
      InetAddress host,
      Operation operation,
      ResourceType type,
      String name) {
    if (superUser(principal, acls) != null) {
      return true;
    }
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
    AclIndex acls = current;
    if (superUser(principal, acls) != null) {
      return true;
    }
    return acls != null
        && ((openWithoutAcls && !acls.hasWildcardFor(type))
            || new Question(acls, principal, host, operation, type).isAllowedSomewhere());
  }

  @Override
  public Verdict explain(
      Principal principal, InetAddress host, Operation operation, ResourceType type, String name) {
    AclIndex acls = current;
    boolean allowed = may(acls, principal, host, operation, type, name);
    Optional<Principal> superUser = Optional.ofNullable(superUser(principal, acls));
    return new Verdict(
        allowed,
        superUser,
        superUser.isPresent() || acls == null
            ? List.of()
            : new Question(acls, principal, host, operation, type)
                .allFor(name, allowed ? Permission.ALLOW : Permission.DENY));
  }

  @Override
  public Set<String> groupsOf(Principal principal) {
    Set<String> groups = new TreeSet<>(tokenGroups(principal));
    AclIndex acls = current;
    if (acls != null) {
      groups.addAll(acls.listedGroups(principal));
    }
    return groups;
  }

  private static Set<String> tokenGroups(Principal principal) {
    return principal.tokenGroups().orElse(Set.of());
  }

  /** The user or group because of which a principal may do everything; null for none. */
  private Principal superUser(Principal principal, AclIndex acls) {
    Principal user = principal.withoutGroups();
    if (superUsers.contains(user) || user.isPartOfNode()) {
      return user;
    }
    for (Principal group : superGroups) {
      if (tokenGroups(principal).contains(group.name())
          || (acls != null && acls.listedGroups(user).contains(group.name()))) {
        return group;
      }
    }
    return null;
  }

  /** What a client wants to do, with the ACLs that name it, its groups, or everybody. */
  private static final class Question {
    private final NamePatterns<PSet<Acl>> own;
    private final NamePatterns<PSet<Acl>> shared;
    private final List<NamePatterns<PSet<Acl>>> ofGroups;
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
      this.ofGroups = acls.namesGroups() ? ofGroups(acls, principal, type) : List.of();
      this.host = host;
      this.operation = operation;
    }

    private static List<NamePatterns<PSet<Acl>>> ofGroups(
        AclIndex acls, Principal principal, ResourceType type) {
      List<NamePatterns<PSet<Acl>>> found = new ArrayList<>();
      Set<String> named = acls.namedGroups();
      for (Set<String> groups : List.of(tokenGroups(principal), acls.listedGroups(principal))) {
        // A token may have hundreds of groups, and so may the ACLs; the smaller set is walked.
        for (String group : groups.size() < named.size() ? groups : named) {
          if (groups.contains(group) && named.contains(group)) {
            found.add(acls.of(type, Principal.ofGroup(group)));
          }
        }
        if (!groups.isEmpty() && named.contains(Acl.WILDCARD)) {
          found.add(acls.of(type, Principal.ofGroup(Acl.WILDCARD)));
        }
      }
      return found;
    }

    boolean anyFor(String name, Permission permission) {
      return anyFor(name, acls -> has(acls, permission));
    }

    private boolean anyFor(String name, Predicate<PSet<Acl>> test) {
      return own.anyFor(name, test)
          || shared.anyFor(name, test)
          || (!ofGroups.isEmpty() && ofGroups.stream().anyMatch(it -> it.anyFor(name, test)));
    }

    List<Acl> allFor(String name, Permission permission) {
      Set<Acl> covering = new HashSet<>();
      anyFor(
          name,
          acls -> {
            covering.addAll(acls);
            return false; // Go on with the other patterns.
          });
      return covering.stream().filter(acl -> decides(acl, permission)).toList();
    }

    boolean isAllowedSomewhere() {
      Predicate<PSet<Acl>> test =
          acls -> has(acls, Permission.ALLOW) && !isAllDenied(acls.iterator().next());
      return own.any(test) || shared.any(test) || ofGroups.stream().anyMatch(it -> it.any(test));
    }

    /** Whether it is denied for all resources to which the pattern of this ACL applies. */
    private boolean isAllDenied(Acl acl) {
      boolean prefixed = acl.pattern() == PatternType.PREFIXED;
      if (!prefixed && !acl.name().equals(Acl.WILDCARD)) {
        return anyFor(acl.name(), Permission.DENY);
      }
      String prefix = prefixed ? acl.name() : "";
      Predicate<PSet<Acl>> denies = acls -> has(acls, Permission.DENY);
      return own.anyForAllWith(prefix, denies)
          || shared.anyForAllWith(prefix, denies)
          || ofGroups.stream().anyMatch(it -> it.anyForAllWith(prefix, denies));
    }

    private boolean has(PSet<Acl> acls, Permission permission) {
      for (Acl acl : acls) {
        if (decides(acl, permission)) {
          return true;
        }
      }
      return false;
    }

    private boolean decides(Acl acl, Permission permission) {
      return acl.permission() == permission && acl.decides(operation, host);
    }
  }
}
