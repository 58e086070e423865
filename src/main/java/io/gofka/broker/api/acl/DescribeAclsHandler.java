package io.gofka.broker.api.acl;

import io.gofka.broker.api.ApiHandler;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.metadata.command.AclMessages;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.acl.AclFilter;
import io.gofka.protocol.message.DescribeAclsRequest;
import io.gofka.protocol.message.DescribeAclsResponse;
import io.gofka.protocol.message.DescribeAclsResponse.AclDescription;
import io.gofka.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * DescribeAcls, key 29, versions 1 to 3: the ACLs that a filter selects, sorted by resource. v2
 * flexible; v3 the resource type USER.
 */
final class DescribeAclsHandler implements ApiHandler<DescribeAclsRequest> {
  private static final Comparator<AclImage> BY_RESOURCE =
      Comparator.comparingInt(AclImage::resourceType)
          .thenComparing(AclImage::resourceName)
          .thenComparingInt(AclImage::patternType);

  private static final Comparator<AclImage> ORDER =
      BY_RESOURCE
          .thenComparing(AclImage::principal)
          .thenComparing(AclImage::host)
          .thenComparingInt(AclImage::operation)
          .thenComparingInt(AclImage::permissionType);

  private final BrokerContext node;

  DescribeAclsHandler(BrokerContext node) {
    this.node = node;
  }

  @Override
  public Future<Reply> handle(DescribeAclsRequest request, RequestContext context) {
    AclApis.require(node, context, Operation.DESCRIBE);
    AclFilter filter = AclMessages.filter(request);
    ClusterImage image = node.image().get();
    // With many ACLs this takes too long for an event loop.
    return node.vertx().executeBlocking(() -> Reply.of(describe(image, filter)));
  }

  private static DescribeAclsResponse describe(ClusterImage image, AclFilter filter) {
    List<AclImage> selected =
        image.acls().values().stream()
            .filter(stored -> filter.selects(stored.acl()))
            .sorted(ORDER)
            .toList();
    List<DescribeAclsResource> resources = new ArrayList<>();
    AclImage previous = null;
    for (AclImage acl : selected) {
      if (previous == null || BY_RESOURCE.compare(previous, acl) != 0) {
        resources.add(
            new DescribeAclsResource()
                .resourceType(acl.resourceType())
                .resourceName(acl.resourceName())
                .patternType(acl.patternType()));
      }
      previous = acl;
      resources
          .get(resources.size() - 1)
          .acls()
          .add(
              new AclDescription()
                  .principal(acl.principal())
                  .host(acl.host())
                  .operation(acl.operation())
                  .permissionType(acl.permissionType()));
    }
    return new DescribeAclsResponse().errorMessage(null).resources(resources);
  }
}
