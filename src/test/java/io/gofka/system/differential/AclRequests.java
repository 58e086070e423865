package io.gofka.system.differential;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Creates, describes and deletes ACLs, and asks what they allow. */
final class AclRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "finds nothing for a code",
              it ->
                  it.isError(ApiKeys.DESCRIBE_ACLS, Errors.NONE, Errors.INVALID_REQUEST)
                      && it.gofkaSays("not code 99")),
          Deviation.inState(
              "close the connection if a code is 0",
              it ->
                  it.isOf(ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS, ApiKeys.DESCRIBE_ACLS)
                      && it.kafka().asText().equals(Session.DISCONNECTED)
                      && it.request().toString().matches(".*(Type|TypeFilter|operation)\":0\\b.*")
                      && (it.gofkaHas(Errors.INVALID_REQUEST)
                          || it.gofkaHas(Errors.CLUSTER_AUTHORIZATION_FAILED))),
          Deviation.inState(
              "stores a principal without a type",
              it ->
                  it.isError(ApiKeys.CREATE_ACLS, Errors.NONE, Errors.INVALID_REQUEST)
                      && it.gofkaMessage().contains("\":other\"")));

  /** The code of resource types, pattern types, operations and permissions that matches all. */
  private static final byte ANY = 1;

  private final Session session;
  private final Draw draw;

  AclRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  @Override
  public void prepare() {
    session.createTopic(session.name("ab"), 1, Map.of());
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(4, this::create),
        new Action(4, this::describe),
        new Action(2, this::delete),
        new Action(3, this::askForRights));
  }

  private byte code(int usual) {
    return (byte) (draw.oneIn(100) ? draw.oneOf(0, 1, 2, 99) : usual);
  }

  private AclCreation acl() {
    ResourceType type =
        draw.oneIn(2)
            ? ResourceType.TOPIC
            : draw.oneOf(
                ResourceType.GROUP,
                ResourceType.CLUSTER,
                ResourceType.TRANSACTIONAL_ID,
                ResourceType.DELEGATION_TOKEN,
                ResourceType.USER);
    String name =
        type == ResourceType.CLUSTER
            ? Resource.CLUSTER_NAME
            : draw.oneOf(session.name("a"), session.name("ab"), "*");
    return new AclCreation()
        .setResourceType(code(type.code()))
        .setResourceName(draw.mostly(name, "", "*", "a b"))
        .setResourcePatternType(code(draw.oneOf(PatternType.LITERAL, PatternType.PREFIXED).code()))
        .setPrincipal(
            draw.mostly(
                "User:" + draw.oneOf(Rights.USER, "*", "other"),
                "",
                "other",
                "User:",
                ":other",
                "Group:*",
                "User:a:b",
                "user:" + Rights.USER))
        .setHost(
            draw.mostly(
                draw.oneOf("*", "*", "127.0.0.1", "127.0.0.2"),
                "",
                "localhost",
                "::1",
                "127.0.0.0/8",
                "127.1.0.0/16",
                "127.0.0.1/33",
                "::/0"))
        .setOperation(code(draw.between(AclOperation.ALL.code(), AclOperation.values().length - 1)))
        .setPermissionType(
            code((draw.oneIn(3) ? AclPermissionType.DENY : AclPermissionType.ALLOW).code()));
  }

  private void create() {
    List<AclCreation> acls = draw.some(this::acl);
    if (draw.oneIn(8)) {
      acls.addAll(List.copyOf(acls));
    }
    session.compare(
        session.anyNode(),
        new CreateAclsRequestData().setCreations(acls),
        draw.version(ApiKeys.CREATE_ACLS));
  }

  private DeleteAclsFilter filter() {
    AclCreation acl = acl();
    return new DeleteAclsFilter()
        .setResourceTypeFilter(draw.oneOf(ANY, acl.resourceType()))
        .setResourceNameFilter(draw.oneIn(3) ? null : acl.resourceName())
        .setPatternTypeFilter(draw.oneOf(ANY, PatternType.MATCH.code(), acl.resourcePatternType()))
        .setPrincipalFilter(draw.oneIn(3) ? acl.principal() : null)
        .setHostFilter(draw.oneIn(3) ? acl.host() : null)
        .setOperation(draw.oneOf(ANY, ANY, acl.operation()))
        .setPermissionType(draw.oneOf(ANY, acl.permissionType()));
  }

  private void describe() {
    DeleteAclsFilter filter = filter();
    var request =
        new DescribeAclsRequestData()
            .setResourceTypeFilter(filter.resourceTypeFilter())
            .setResourceNameFilter(filter.resourceNameFilter())
            .setPatternTypeFilter(filter.patternTypeFilter())
            .setPrincipalFilter(filter.principalFilter())
            .setHostFilter(filter.hostFilter())
            .setOperation(filter.operation())
            .setPermissionType(filter.permissionType());
    session.compare(session.anyNode(), request, draw.version(ApiKeys.DESCRIBE_ACLS));
  }

  private void delete() {
    session.compare(
        session.anyNode(),
        new DeleteAclsRequestData().setFilters(draw.some(this::filter)),
        draw.version(ApiKeys.DELETE_ACLS));
  }

  /** Version 10 is the last that returns the rights on the cluster too. */
  private void askForRights() {
    var request =
        new MetadataRequestData()
            .setTopics(List.of(new MetadataRequestTopic().setName(session.name("ab"))))
            .setIncludeClusterAuthorizedOperations(true)
            .setIncludeTopicAuthorizedOperations(true);
    session.compare(session.anyNode(), request, 10);
  }
}
