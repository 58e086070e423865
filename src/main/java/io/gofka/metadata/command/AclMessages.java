package io.gofka.metadata.command;

import io.gofka.platform.security.acl.Acl;
import io.gofka.platform.security.acl.AclFilter;
import io.gofka.protocol.message.CreateAclsRequest.AclCreation;
import io.gofka.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.gofka.protocol.message.DescribeAclsRequest;

/** Reads ACLs and filters from requests. Each method throws INVALID_REQUEST for invalid ones. */
public final class AclMessages {
  private AclMessages() {}

  public static Acl acl(AclCreation wanted) {
    return Acl.of(
        wanted.resourceType(),
        wanted.resourceName(),
        wanted.resourcePatternType(),
        wanted.principal(),
        wanted.host(),
        wanted.operation(),
        wanted.permissionType());
  }

  public static AclFilter filter(DeleteAclsFilter wanted) {
    return AclFilter.of(
        wanted.resourceTypeFilter(),
        wanted.resourceNameFilter(),
        wanted.patternTypeFilter(),
        wanted.principalFilter(),
        wanted.hostFilter(),
        wanted.operation(),
        wanted.permissionType());
  }

  public static AclFilter filter(DescribeAclsRequest wanted) {
    return AclFilter.of(
        wanted.resourceTypeFilter(),
        wanted.resourceNameFilter(),
        wanted.patternTypeFilter(),
        wanted.principalFilter(),
        wanted.hostFilter(),
        wanted.operation(),
        wanted.permissionType());
  }
}
