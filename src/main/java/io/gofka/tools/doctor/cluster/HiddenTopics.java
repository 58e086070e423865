package io.gofka.tools.doctor.cluster;

import io.gofka.client.connection.Call;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.DescribeAclsRequest;
import io.gofka.protocol.message.DescribeAclsResponse;
import io.gofka.protocol.message.MetadataRequest;
import io.gofka.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds out whether this user may describe all topics. Brokers leave the other topics out of a
 * list, without an error.
 *
 * <p>A denial wins over every permission. So it is enough to try the name or prefix of each denial,
 * and one name that only a permission for all topics covers.
 */
public final class HiddenTopics {
  // Codes of the wire.
  private static final byte ANY = 1;
  private static final byte TOPIC = 2;
  private static final byte DENY = 2;

  private static final String UNUSED_NAME = "0-gofka-doctor-probe";
  private static final short REFUSED = ErrorCode.TOPIC_AUTHORIZATION_FAILED.code();

  private HiddenTopics() {}

  /** Why a list of topics may be incomplete; empty if it is complete. */
  public static Uni<List<String>> gaps(Tools tools) {
    var denials =
        new DescribeAclsRequest()
            .resourceTypeFilter(TOPIC)
            .resourceNameFilter(null)
            .patternTypeFilter(ANY)
            .principalFilter(null)
            .hostFilter(null)
            .operation(ANY)
            .permissionType(DENY);
    return tools
        .askOnce(Call.of(denials))
        .onFailure(FactReader::isUnsupported)
        .recoverWithItem(DescribeAclsResponse::new) // A broker without this API has no ACLs.
        .chain(acls -> isAnyRefused(tools, acls).map(isRefused -> gaps(acls, isRefused)));
  }

  private static Uni<Boolean> isAnyRefused(Tools tools, DescribeAclsResponse denials) {
    Set<String> names = new TreeSet<>(Set.of(UNUSED_NAME));
    denials.resources().forEach(resource -> names.add(resource.resourceName()));
    var probe =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(names.stream().map(name -> new MetadataRequestTopic().name(name)).toList());
    return tools
        .askOnce(Call.of(probe))
        .map(answer -> answer.topics().stream().anyMatch(topic -> topic.errorCode() == REFUSED));
  }

  private static List<String> gaps(DescribeAclsResponse denials, boolean isRefused) {
    if (isRefused) {
      return List.of("Topics may be missing: the user lacks Describe on all topics.");
    }
    ErrorCode error = ErrorCode.of(denials.errorCode());
    return switch (error) {
      case NONE, SECURITY_DISABLED -> List.of();
      case CLUSTER_AUTHORIZATION_FAILED ->
          List.of("ACLs may hide topics: the user lacks Describe on the cluster to read the ACLs.");
      default ->
          List.of("ACLs may hide topics: the broker answers DescribeAcls with " + error + ".");
    };
  }
}
