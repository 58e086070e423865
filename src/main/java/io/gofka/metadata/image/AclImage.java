package io.gofka.metadata.image;

import io.gofka.platform.security.acl.Acl;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * One access control rule. The codes are those of the wire protocol.
 *
 * @param host address that the rule applies to, {@code *} for all
 */
public record AclImage(
    UUID id,
    byte resourceType,
    String resourceName,
    byte patternType,
    String principal,
    String host,
    byte operation,
    byte permissionType) {
  /** Its id is a hash of its content, so that an equal rule is found without a search. */
  public static AclImage of(Acl acl) {
    String principal = acl.principal().toString();
    // Stored ids depend on this text. With the lengths, it differs for different rules.
    String content =
        List.of(
                acl.type().code(),
                acl.pattern().code(),
                acl.operation().code(),
                acl.permission().code(),
                acl.name().length(),
                principal.length())
            + acl.name()
            + principal
            + acl.host();
    return new AclImage(
        UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8)),
        acl.type().code(),
        acl.name(),
        acl.pattern().code(),
        principal,
        acl.host(),
        acl.operation().code(),
        acl.permission().code());
  }

  public Acl acl() {
    return Acl.of(
        resourceType, resourceName, patternType, principal, host, operation, permissionType);
  }
}
