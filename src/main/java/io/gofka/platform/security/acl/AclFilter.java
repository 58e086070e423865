package io.gofka.platform.security.acl;

import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import java.util.Optional;

/**
 * Selects ACLs, to describe or delete them. A part that is empty selects all. Parts are compared as
 * they are: {@code User:*} and ALL only select the ACLs that have them.
 *
 * @param covering whether the name also selects the prefixes and the wildcard that apply to it;
 *     Kafka's pattern type MATCH
 */
public record AclFilter(
    Optional<ResourceType> type,
    Optional<String> name,
    Optional<PatternType> pattern,
    boolean covering,
    Optional<String> principal,
    Optional<String> host,
    Optional<Operation> operation,
    Optional<Permission> permission) {
  private static final byte ANY = 1;
  private static final byte MATCH = 2;

  /**
   * From the fields of a request; texts are null for all.
   *
   * @throws ApiException INVALID_REQUEST for an unknown code
   */
  public static AclFilter of(
      byte type,
      String name,
      byte pattern,
      String principal,
      String host,
      byte operation,
      byte permission) {
    return new AclFilter(
        unlessAny(type).map(AclCodes::type),
        Optional.ofNullable(name),
        unlessAny(pattern).filter(code -> code != MATCH).map(AclCodes::pattern),
        pattern == MATCH,
        Optional.ofNullable(principal),
        Optional.ofNullable(host),
        unlessAny(operation).map(AclCodes::operation),
        unlessAny(permission).map(AclCodes::permission));
  }

  private static Optional<Byte> unlessAny(byte code) {
    return code == ANY ? Optional.empty() : Optional.of(code);
  }

  public boolean selects(Acl acl) {
    return fits(type, acl.type())
        && ((covering && name.isPresent()) ? acl.covers(name.get()) : fits(name, acl.name()))
        && fits(pattern, acl.pattern())
        && fits(host, acl.host())
        && fits(operation, acl.operation())
        && fits(permission, acl.permission())
        && (principal.isEmpty() || principal.get().equals(acl.principal().toString()));
  }

  private static <T> boolean fits(Optional<T> wanted, T actual) {
    return wanted.isEmpty() || wanted.get().equals(actual);
  }

  /** In the form of {@link Acl#toString}, with "any" for the parts that select all. */
  @Override
  public String toString() {
    String how = covering ? "covering " : pattern.map(each -> each + " ").orElse("");
    return "%s %s %s on %s %s%s from %s"
        .formatted(
            shown(permission),
            shown(principal),
            shown(operation),
            shown(type),
            how,
            shown(name),
            shown(host));
  }

  private static String shown(Optional<?> part) {
    return part.map(Object::toString).orElse("any");
  }
}
