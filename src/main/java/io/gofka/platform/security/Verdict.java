package io.gofka.platform.security;

import io.gofka.common.Principal;
import io.gofka.platform.security.acl.Acl;
import java.util.List;
import java.util.Optional;

/**
 * An answer of the {@link Authorizer}, with its reason.
 *
 * @param superUser the entry of {@code super.users} that allows the operation
 * @param acls the ACLs that deny the operation, or else the ACLs that allow it; empty if no ACL
 *     decides
 */
public record Verdict(boolean allowed, Optional<Principal> superUser, List<Acl> acls) {
  public Verdict {
    acls = List.copyOf(acls);
  }
}
