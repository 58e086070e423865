package io.gofka.platform.security.acl;

import io.gofka.common.Principal;
import io.gofka.platform.security.ResourceType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * ACLs by resource type, principal and name, and the user groups that the cluster lists. A question
 * and a change take logarithmic time in the number of ACLs. Immutable.
 */
public final class AclIndex {
  public static final AclIndex EMPTY =
      new AclIndex(HashTreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(), Map.of());

  private static final NamePatterns<PSet<Acl>> NO_ACLS = NamePatterns.empty();
  private static final NamePatterns<Integer> NO_COUNTS = NamePatterns.empty();

  private record Holder(ResourceType type, Principal principal) {}

  private final PMap<Holder, NamePatterns<PSet<Acl>>> byHolder;

  /** The number of ACLs of all principals for each pattern. */
  private final PMap<ResourceType, NamePatterns<Integer>> counts;

  /** The number of ACLs for each user group that has any. */
  private final PMap<String, Integer> groupCounts;

  private final Map<String, ? extends Set<String>> groupsByUser;

  private AclIndex(
      PMap<Holder, NamePatterns<PSet<Acl>>> byHolder,
      PMap<ResourceType, NamePatterns<Integer>> counts,
      PMap<String, Integer> groupCounts,
      Map<String, ? extends Set<String>> groupsByUser) {
    this.byHolder = byHolder;
    this.counts = counts;
    this.groupCounts = groupCounts;
    this.groupsByUser = groupsByUser;
  }

  /**
   * @param groupsByUser immutable
   */
  public AclIndex withListedGroups(Map<String, ? extends Set<String>> groupsByUser) {
    return new AclIndex(byHolder, counts, groupCounts, groupsByUser);
  }

  /** With an ACL that it doesn't have yet. */
  public AclIndex plus(Acl acl) {
    return with(acl, true);
  }

  /** Without an ACL that it has. */
  public AclIndex minus(Acl acl) {
    return with(acl, false);
  }

  private AclIndex with(Acl acl, boolean adds) {
    Holder holder = new Holder(acl.type(), acl.principal());
    NamePatterns<PSet<Acl>> held =
        byHolder
            .getOrDefault(holder, NO_ACLS)
            .with(acl, HashTreePSet.empty(), acls -> adds ? acls.plus(acl) : acls.minus(acl));
    return new AclIndex(
        held.isEmpty() ? byHolder.minus(holder) : byHolder.plus(holder, held),
        counts.plus(acl.type(), counts(acl.type()).with(acl, 0, count -> count + (adds ? 1 : -1))),
        acl.principal().isGroup() ? counted(acl.principal().name(), adds) : groupCounts,
        groupsByUser);
  }

  private PMap<String, Integer> counted(String group, boolean adds) {
    int count = groupCounts.getOrDefault(group, 0) + (adds ? 1 : -1);
    return count == 0 ? groupCounts.minus(group) : groupCounts.plus(group, count);
  }

  /** Whether an ACL names a user group. */
  public boolean namesGroups() {
    return !groupCounts.isEmpty();
  }

  /** The user groups that ACLs name. */
  Set<String> namedGroups() {
    return groupCounts.keySet();
  }

  /** The user groups to which an ACL denies something. */
  public List<String> deniedGroups() {
    return namedGroups().stream().filter(this::isDeniedSomething).toList();
  }

  private boolean isDeniedSomething(String group) {
    for (ResourceType type : ResourceType.values()) {
      if (of(type, Principal.ofGroup(group))
          .any(acls -> acls.stream().anyMatch(acl -> acl.permission() == Permission.DENY))) {
        return true;
      }
    }
    return false;
  }

  /** The groups in which the cluster lists a user. A group counts as its own member. */
  Set<String> listedGroups(Principal principal) {
    if (principal.isGroup()) {
      return Set.of(principal.name());
    }
    Set<String> groups = groupsByUser.get(principal.name());
    return groups == null ? Set.of() : groups;
  }

  public boolean isEmpty() {
    return byHolder.isEmpty();
  }

  /** The ACLs that name this principal. */
  NamePatterns<PSet<Acl>> of(ResourceType type, Principal principal) {
    NamePatterns<PSet<Acl>> held = byHolder.get(new Holder(type, principal));
    return held == null ? NO_ACLS : held;
  }

  /** Whether an ACL of any principal applies to the resource. */
  boolean hasAclFor(ResourceType type, String name) {
    return counts(type).anyFor(name, count -> true);
  }

  /** Whether an ACL of any principal applies to all resources of the type. */
  boolean hasWildcardFor(ResourceType type) {
    return counts(type).literals().containsKey(Acl.WILDCARD);
  }

  private NamePatterns<Integer> counts(ResourceType type) {
    return counts.getOrDefault(type, NO_COUNTS);
  }
}
