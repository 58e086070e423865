package io.gofka.metadata.decision;

import io.gofka.common.ApiException;
import io.gofka.metadata.command.Alteration;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.platform.config.ConfigAlterations;
import io.gofka.platform.config.ConfigOp;
import io.gofka.platform.config.ConfigResource;
import io.gofka.platform.security.acl.Acl;
import io.gofka.protocol.message.CreateAclsRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks that a node makes before it forwards a request. An active controller of release 0.2.0
 * stores any host and principal of an ACL and any unknown broker setting, and so would report
 * success for a restriction without effect.
 */
public final class EarlierControllers {
  private EarlierControllers() {}

  /** The names of the registered controllers that know neither rules for topics nor cordons. */
  public static List<String> in(ClusterImage image) {
    Set<String> earlier = earlierNodes(image);
    return image.controllers().values().stream()
        .map(ControllerImage::nodeId)
        .filter(earlier::contains)
        .toList();
  }

  /**
   * @throws ApiException UNSUPPORTED_VERSION for a subnet or a user group while a node runs an
   *     earlier release
   */
  public static void check(ClusterImage image, CreateAclsRequest request) {
    if (request.creations().stream().anyMatch(acl -> Acl.isSubnet(acl.host()))) {
      AclDecisions.allowingSubnets(image);
    }
    if (request.creations().stream().anyMatch(acl -> acl.principal().startsWith("Group:"))) {
      checkUserGroups(image);
    }
  }

  /**
   * @throws ApiException UNSUPPORTED_VERSION while a node runs a release without user groups
   */
  public static void checkUserGroups(ClusterImage image) {
    AclDecisions.allowingUserGroups(image);
  }

  /**
   * @throws ApiException the refusal that a controller of this release has for a broker's new
   *     values
   */
  public static void check(ClusterImage image, Alteration alteration) {
    ConfigResource resource = alteration.resource();
    TopicProtection.following(image, resource, valuesOf(alteration));
    if (resource.type() != ConfigResource.Type.BROKER || earlierNodes(image).isEmpty()) {
      return;
    }
    Map<String, String> changed = valuesOf(alteration);
    changed.entrySet().removeAll(image.overrides(resource).entrySet());
    ConfigAlterations.checkBrokerValues(resource, changed);
    TopicPolicy.following(image, resource, changed);
    RecordLimit.following(image, resource, changed);
  }

  /** Includes brokers, because a node with both roles registers its controller later. */
  private static Set<String> earlierNodes(ClusterImage image) {
    return FeatureDecisions.nodesBelow(image, Features.FIRST_GOFKA_VERSION_WITH_KAFKA_4_4);
  }

  private static Map<String, String> valuesOf(Alteration alteration) {
    if (alteration instanceof Alteration.Replacement replacement) {
      return new TreeMap<>(replacement.overrides());
    }
    Map<String, String> values = new TreeMap<>();
    for (ConfigOp operation : ((Alteration.Change) alteration).operations()) {
      if (operation.type() == ConfigOp.Type.SET) {
        values.put(operation.name(), operation.value().orElseThrow());
      }
    }
    return values;
  }
}
