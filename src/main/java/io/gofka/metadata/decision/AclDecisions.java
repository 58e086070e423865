package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.AclMessages;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.record.ToRecord;
import io.gofka.platform.security.acl.Acl;
import io.gofka.platform.security.acl.AclFilter;
import io.gofka.platform.security.acl.Subnet;
import io.gofka.protocol.message.AclRemovalRecord;
import io.gofka.protocol.message.CreateAclsRequest;
import io.gofka.protocol.message.CreateAclsRequest.AclCreation;
import io.gofka.protocol.message.CreateAclsResponse;
import io.gofka.protocol.message.CreateAclsResponse.AclCreationResult;
import io.gofka.protocol.message.DeleteAclsRequest;
import io.gofka.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.gofka.protocol.message.DeleteAclsResponse;
import io.gofka.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.gofka.protocol.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import io.gofka.protocol.message.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decisions about ACLs. The valid parts of a request take effect together. */
public final class AclDecisions {
  /** Limit for one request. A filter without an exact name is compared with every ACL. */
  static final long MAX_COMPARISONS = 10_000_000;

  private AclDecisions() {}

  /** Creating an ACL that exists succeeds and changes nothing. */
  static Decision<CreateAclsResponse> create(ClusterImage image, CreateAclsRequest request) {
    RequestLimits.check(request.creations().size());
    CreateAclsResponse response = new CreateAclsResponse();
    Set<MetadataRecord> records = new LinkedHashSet<>();
    for (AclCreation wanted : request.creations()) {
      AclCreationResult result = new AclCreationResult().errorMessage(null);
      response.results().add(result);
      try {
        AclImage acl = AclImage.of(AclMessages.acl(wanted));
        if (!image.acls().containsKey(acl.id())) {
          checkHost(acl.acl());
          records.add(ToRecord.acl(acl));
        }
      } catch (ApiException invalid) {
        result.errorCode(invalid.errorCode().code()).errorMessage(invalid.getMessage());
      }
    }
    return new Decision<>(List.copyOf(records), response);
  }

  /**
   * @throws ApiException if no cluster of this release would create the ACL
   */
  public static void check(AclCreation wanted) {
    checkHost(AclMessages.acl(wanted));
  }

  private static void checkHost(Acl acl) {
    if (acl.host().isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "the host is empty; give an IP address, a subnet, or * for all hosts");
    }
    if (Acl.isSubnet(acl.host()) && Subnet.parse(acl.host()).isEmpty()) {
      throw new ApiException(
          ErrorCode.INVALID_REQUEST,
          "Invalid CIDR notation '%.100s': write a subnet as 10.0.0.0/8 or 2001:db8::/32"
              .formatted(acl.host()));
    }
  }

  private record Selection(AclFilter filter, DeleteAclsFilterResult result) {}

  /** An ACL that several filters select is reported for each of them. */
  static Decision<DeleteAclsResponse> delete(ClusterImage image, DeleteAclsRequest request) {
    RequestLimits.check(request.filters().size());
    DeleteAclsResponse response = new DeleteAclsResponse();
    Map<String, List<Selection>> byName = new HashMap<>();
    List<Selection> others = new ArrayList<>();
    for (DeleteAclsFilter wanted : request.filters()) {
      DeleteAclsFilterResult result = new DeleteAclsFilterResult().errorMessage(null);
      response.filterResults().add(result);
      try {
        AclFilter filter = AclMessages.filter(wanted);
        List<Selection> similar =
            filter.name().isEmpty() || filter.covering()
                ? others
                : byName.computeIfAbsent(filter.name().get(), name -> new ArrayList<>());
        similar.add(new Selection(filter, result));
      } catch (ApiException invalid) {
        result.errorCode(invalid.errorCode().code()).errorMessage(invalid.getMessage());
      }
    }
    return new Decision<>(select(image, byName, others), response);
  }

  /** Adds the selected ACLs to the results, in one pass; returns the records that remove them. */
  private static List<MetadataRecord> select(
      ClusterImage image, Map<String, List<Selection>> byName, List<Selection> others) {
    Set<MetadataRecord> records = new LinkedHashSet<>();
    long comparisons = 0;
    int selected = 0;
    for (AclImage stored : image.acls().values()) {
      List<Selection> named = byName.getOrDefault(stored.resourceName(), List.of());
      if (named.isEmpty() && others.isEmpty()) {
        continue;
      }
      comparisons += named.size() + others.size();
      Acl acl = stored.acl();
      for (List<Selection> selections : List.of(named, others)) {
        for (Selection selection : selections) {
          if (selection.filter().selects(acl)) {
            selected++;
            selection.result().matchingAcls().add(deleted(stored));
            records.add(new AclRemovalRecord().id(stored.id()));
          }
        }
      }
      checkSize(selected, comparisons);
    }
    return List.copyOf(records);
  }

  private static void checkSize(int selected, long comparisons) {
    if (selected > RequestLimits.MAX_CHANGES_PER_REQUEST) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "one request may delete at most "
              + RequestLimits.MAX_CHANGES_PER_REQUEST
              + " ACLs; use narrower filters");
    }
    if (comparisons > MAX_COMPARISONS) {
      throw new ApiException(
          ErrorCode.POLICY_VIOLATION,
          "the request has too many filters for this number of ACLs; split it");
    }
  }

  private static DeleteAclsMatchingAcl deleted(AclImage acl) {
    return new DeleteAclsMatchingAcl()
        .errorMessage(null)
        .resourceType(acl.resourceType())
        .resourceName(acl.resourceName())
        .patternType(acl.patternType())
        .principal(acl.principal())
        .host(acl.host())
        .operation(acl.operation())
        .permissionType(acl.permissionType());
  }
}
