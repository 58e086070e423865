package io.gofka.dashboard.call;

import io.gofka.common.Principal;
import io.gofka.metadata.image.AclImage;
import io.gofka.platform.security.Authorizer;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.PrincipalText;
import io.gofka.platform.security.ResourceType;
import io.gofka.platform.security.Verdict;
import io.gofka.platform.security.acl.AccessQuestion;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** What logged-in users may do: the node's authorizer, and who may cause faults. */
public final class Permissions {
  /** For a page without a login. */
  public static final Permissions ALL = new Permissions(Authorizer.ALLOW_ALL, Map::of, Set.of());

  /** Appended to a prefix, it gives a name that only ACLs for prefixes and for all names match. */
  private static final String ANY_REST = "\uffff";

  private final Authorizer authorizer;
  private final Supplier<Map<UUID, AclImage>> acls;
  private final Set<Principal> chaosUsers;

  /**
   * @param acls those by which the authorizer decides now
   */
  public Permissions(
      Authorizer authorizer, Supplier<Map<UUID, AclImage>> acls, Set<Principal> chaosUsers) {
    this.authorizer = authorizer;
    this.acls = acls;
    this.chaosUsers = Set.copyOf(chaosUsers);
  }

  /**
   * The caller with this {@link Caller#id}.
   *
   * @throws IllegalArgumentException when it is no such id
   */
  public Caller caller(String id) {
    if (id.isEmpty()) {
      return Caller.ANYBODY;
    }
    int space = id.indexOf(' ');
    InetAddress host =
        space < 0 ? null : NetUtil.createInetAddressFromIpAddressString(id.substring(0, space));
    if (host == null) {
      throw new IllegalArgumentException("the caller has no address");
    }
    String principal = URLDecoder.decode(id.substring(space + 1), StandardCharsets.UTF_8);
    return new Caller(PrincipalText.read(principal), host, this);
  }

  boolean may(Caller caller, Operation operation, ResourceType type, String name) {
    return authorizer.may(caller.principal(), caller.host(), operation, type, name);
  }

  /** Whether a user at this address may do something, and why. */
  public Verdict explain(AccessQuestion asked, InetAddress host) {
    return authorizer.explain(asked.user(), host, asked.operation(), asked.type(), asked.name());
  }

  /** The user groups that count for a user. */
  public Set<String> groupsOf(Principal user) {
    return authorizer.groupsOf(user);
  }

  boolean maySomewhere(Caller caller, Operation operation, ResourceType type) {
    return authorizer.maySomewhere(caller.principal(), caller.host(), operation, type);
  }

  /**
   * The answer for a name depends only on the ACLs that match it. So it is enough to ask for a name
   * that none of them mentions, and for each name and prefix that they do mention.
   */
  boolean mayOnEvery(Caller caller, Operation operation, ResourceType type) {
    return may(caller, operation, type, ANY_REST)
        && acls.get().values().stream()
            .filter(acl -> acl.resourceType() == type.code())
            .map(AclImage::resourceName)
            .distinct()
            .allMatch(
                name ->
                    may(caller, operation, type, name)
                        && may(caller, operation, type, name + ANY_REST));
  }

  boolean mayCauseFaults(Caller caller) {
    return !caller.isLoggedIn()
        || chaosUsers.contains(caller.principal().withoutGroups())
        || groupsOf(caller.principal()).stream()
            .map(Principal::ofGroup)
            .anyMatch(chaosUsers::contains);
  }
}
