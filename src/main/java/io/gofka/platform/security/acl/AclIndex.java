package io.gofka.platform.security.acl;

import io.gofka.common.Principal;
import io.gofka.platform.security.ResourceType;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * ACLs by resource type, principal and name. A question and a change take logarithmic time in the
 * number of ACLs. Immutable.
 */
public final class AclIndex {
  public static final AclIndex EMPTY = new AclIndex(HashTreePMap.empty(), HashTreePMap.empty());

  private static final NamePatterns<PSet<Acl>> NO_ACLS = NamePatterns.empty();
  private static final NamePatterns<Integer> NO_COUNTS = NamePatterns.empty();

  private record Holder(ResourceType type, Principal principal) {}

  private final PMap<Holder, NamePatterns<PSet<Acl>>> byHolder;

  /** The number of ACLs of all principals for each pattern. */
  private final PMap<ResourceType, NamePatterns<Integer>> counts;

  private AclIndex(
      PMap<Holder, NamePatterns<PSet<Acl>>> byHolder,
      PMap<ResourceType, NamePatterns<Integer>> counts) {
    this.byHolder = byHolder;
    this.counts = counts;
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
        counts.plus(acl.type(), counts(acl.type()).with(acl, 0, count -> count + (adds ? 1 : -1))));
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
