package io.gofka.platform.security;

import io.gofka.common.Principal;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a principal may perform an operation on a resource. Called on every data loop, at
 * least once for each topic of each request, so implementations are thread-safe and don't block.
 */
public interface Authorizer {
  /** Allows everything. */
  Authorizer ALLOW_ALL =
      new Authorizer() {
        @Override
        public boolean isEnabled() {
          return false;
        }

        @Override
        public boolean may(
            Principal principal,
            InetAddress host,
            Operation operation,
            ResourceType type,
            String name) {
          return true;
        }

        @Override
        public boolean maySomewhere(
            Principal principal, InetAddress host, Operation operation, ResourceType type) {
          return true;
        }
      };

  /** False for {@link #ALLOW_ALL}: ACLs have no effect then. */
  default boolean isEnabled() {
    return true;
  }

  /**
   * Whether {@code principal} may perform the operation on a resource, which need not exist.
   *
   * @param host where the request comes from
   * @param name of the resource. Together with {@code type} it is not a record of its own, because
   *     the question is asked for each partition that is fetched
   */
  boolean may(
      Principal principal, InetAddress host, Operation operation, ResourceType type, String name);

  /**
   * Whether {@code principal} may perform the operation on at least one possible resource of this
   * type.
   */
  boolean maySomewhere(
      Principal principal, InetAddress host, Operation operation, ResourceType type);

  /** The answer of {@link #may} with its reason. Slower than {@link #may}. */
  default Verdict explain(
      Principal principal, InetAddress host, Operation operation, ResourceType type, String name) {
    return new Verdict(may(principal, host, operation, type, name), Optional.empty(), List.of());
  }

  /** The names of the user groups that count for {@code principal}. */
  default Set<String> groupsOf(Principal principal) {
    return principal.tokenGroups().orElse(Set.of());
  }
}
