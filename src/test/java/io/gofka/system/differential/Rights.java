package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** The ACLs of the user who lacks some rights. */
final class Rights {
  static final String USER = "limited";

  private static final List<AclOperation> OPERATIONS =
      Stream.of(AclOperation.values()).filter(it -> it.code() > AclOperation.ALL.code()).toList();

  private Rights() {}

  /**
   * Allows some operations on all names of the session, and denies others on the names that begin
   * with "b". So one request can have allowed and refused parts.
   */
  static void grantSome(Session session) {
    Draw draw = session.draw();
    var request = new CreateAclsRequestData();
    for (ResourceType type :
        List.of(
            ResourceType.CLUSTER,
            ResourceType.TOPIC,
            ResourceType.GROUP,
            ResourceType.TRANSACTIONAL_ID)) {
      int rarity = draw.oneOf(1, 2, 2, 4, 20);
      for (AclOperation operation : OPERATIONS) {
        if (draw.oneIn(rarity)) {
          request.creations().add(acl(type, session.name(""), operation, AclPermissionType.ALLOW));
        }
        if (draw.oneIn(3)) {
          request.creations().add(acl(type, session.name("b"), operation, AclPermissionType.DENY));
        }
      }
    }
    var answer = session.cluster().ask(1, request, CreateAclsResponseData.class);
    answer.results().forEach(result -> assertEquals(0, result.errorCode(), result::toString));
  }

  private static AclCreation acl(
      ResourceType type, String prefix, AclOperation operation, AclPermissionType permission) {
    boolean isCluster = type == ResourceType.CLUSTER;
    return new AclCreation()
        .setPrincipal("User:" + USER)
        .setHost("*")
        .setResourceType(type.code())
        .setResourceName(isCluster ? Resource.CLUSTER_NAME : prefix)
        .setResourcePatternType((isCluster ? PatternType.LITERAL : PatternType.PREFIXED).code())
        .setOperation(operation.code())
        .setPermissionType(permission.code());
  }

  static void deleteAll(ComparedCluster cluster) {
    var filter = DeleteAclsRequest.deleteAclsFilter(AclBindingFilter.ANY);
    cluster.ask(1, new DeleteAclsRequestData().setFilters(List.of(filter)), ApiMessage.class);
  }
}
