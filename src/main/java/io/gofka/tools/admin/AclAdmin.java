package io.gofka.tools.admin;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.protocol.message.CreateAclsRequest;
import io.gofka.protocol.message.CreateAclsRequest.AclCreation;
import io.gofka.protocol.message.DeleteAclsRequest;
import io.gofka.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.gofka.protocol.message.DescribeAclsRequest;
import io.gofka.protocol.message.DescribeAclsResponse;
import io.gofka.protocol.message.ExplainAccessRequest;
import io.gofka.protocol.message.ExplainAccessResponse;
import io.smallrye.mutiny.Uni;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The access control lists of a cluster. Every change may be repeated. */
public final class AclAdmin {
  private static final byte ANY = 1;
  private static final byte DENY = 2;
  private static final byte ALLOW = 3;
  private static final byte LITERAL = 3;
  private static final byte PREFIXED = 4;
  private static final byte CLUSTER = 4;
  private static final String WHAT = "the ACLs";

  private final Cluster cluster;

  AclAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** All ACLs, in {@link Acl#ORDER}. */
  public Uni<List<Acl>> list() {
    return list(ANY);
  }

  /** Fails unless the user has Describe on the cluster, which every release tells in this way. */
  public Uni<Void> requireDescribeOnCluster() {
    return list(CLUSTER).replaceWithVoid();
  }

  private Uni<List<Acl>> list(byte resourceType) {
    DescribeAclsRequest all =
        new DescribeAclsRequest()
            .resourceTypeFilter(resourceType)
            .resourceNameFilter(null)
            .patternTypeFilter(ANY)
            .principalFilter(null)
            .hostFilter(null)
            .operation(ANY)
            .permissionType(ANY);
    return cluster.loop().uniWithCause(() -> cluster.ask(Call.of(all)).map(AclAdmin::acls));
  }

  private static List<Acl> acls(DescribeAclsResponse answer) {
    AdminCalls.check(answer.errorCode(), WHAT, answer.errorMessage());
    List<Acl> acls = new ArrayList<>();
    for (var resource : answer.resources()) {
      for (var acl : resource.acls()) {
        acls.add(
            new Acl(
                acl.principal(),
                acl.host(),
                acl.permissionType() == ALLOW,
                constant(Acl.Operation.values(), acl.operation()),
                constant(Acl.Type.values(), resource.resourceType()),
                resource.resourceName(),
                resource.patternType() == PREFIXED));
      }
    }
    acls.sort(Acl.ORDER);
    return acls;
  }

  /**
   * Why a broker allows or denies something.
   *
   * @param superUser the entry of {@code super.users} that allows it
   * @param groups the user groups that count
   * @param acls the ACLs that deny it, or else the ACLs that allow it, in {@link Acl#ORDER}
   */
  public record Explanation(
      boolean allowed, Optional<String> superUser, List<String> groups, List<Acl> acls) {}

  /**
   * Asks a Gofka broker whether a user may do something.
   *
   * @param wanted the ACL that would allow just that; the host {@link Acl#ALL} stands for this
   *     client's address
   * @param tokenGroups the groups that the user's bearer token would have
   */
  public Uni<Explanation> explain(Acl wanted, List<String> tokenGroups) {
    ExplainAccessRequest request =
        new ExplainAccessRequest()
            .principal(wanted.principal())
            .tokenGroups(tokenGroups)
            .host(wanted.host().equals(Acl.ALL) ? null : wanted.host())
            .operation(code(wanted.operation()))
            .resourceType(code(wanted.type()))
            .resourceName(wanted.name());
    return cluster
        .loop()
        .uniWithCause(
            () -> cluster.ask(Call.of(request)).map(answer -> explanation(answer, wanted.type())));
  }

  private static Explanation explanation(ExplainAccessResponse answer, Acl.Type type) {
    AdminCalls.check(answer.errorCode(), WHAT, answer.errorMessage());
    List<Acl> acls = new ArrayList<>();
    for (var acl : answer.acls()) {
      acls.add(
          new Acl(
              acl.principal(),
              acl.host(),
              answer.allowed(),
              constant(Acl.Operation.values(), acl.operation()),
              type,
              acl.resourceName(),
              acl.prefixed()));
    }
    acls.sort(Acl.ORDER);
    return new Explanation(
        answer.allowed(), Optional.ofNullable(answer.superUser()), answer.groups(), acls);
  }

  public Uni<Void> create(List<Acl> acls) {
    var request = new CreateAclsRequest().creations(acls.stream().map(AclAdmin::creation).toList());
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .ask(Call.of(request))
                    .map(
                        answer -> {
                          answer
                              .results()
                              .forEach(
                                  it -> AdminCalls.check(it.errorCode(), WHAT, it.errorMessage()));
                          return null;
                        }));
  }

  public static AclCreation creation(Acl acl) {
    return new AclCreation()
        .resourceType(code(acl.type()))
        .resourceName(acl.name())
        .resourcePatternType(acl.isPrefix() ? PREFIXED : LITERAL)
        .principal(acl.principal())
        .host(acl.host())
        .operation(code(acl.operation()))
        .permissionType(acl.allows() ? ALLOW : DENY);
  }

  /** Deletes exactly these ACLs. */
  public Uni<Void> delete(List<Acl> acls) {
    var request = new DeleteAclsRequest().filters(acls.stream().map(AclAdmin::filter).toList());
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .ask(Call.of(request))
                    .map(
                        answer -> {
                          for (var result : answer.filterResults()) {
                            AdminCalls.check(result.errorCode(), WHAT, result.errorMessage());
                            result
                                .matchingAcls()
                                .forEach(
                                    it ->
                                        AdminCalls.check(it.errorCode(), WHAT, it.errorMessage()));
                          }
                          return null;
                        }));
  }

  private static DeleteAclsFilter filter(Acl acl) {
    return new DeleteAclsFilter()
        .resourceTypeFilter(code(acl.type()))
        .resourceNameFilter(acl.name())
        .patternTypeFilter(acl.isPrefix() ? PREFIXED : LITERAL)
        .principalFilter(acl.principal())
        .hostFilter(acl.host())
        .operation(code(acl.operation()))
        .permissionType(acl.allows() ? ALLOW : DENY);
  }

  /** The code of an ACL's type or operation in the protocol. */
  @SuppressWarnings("EnumOrdinal") // See Acl.
  public static byte code(Enum<?> constant) {
    return (byte) constant.ordinal();
  }

  /** The first constant stands for the codes of later releases. */
  private static <T> T constant(T[] constants, byte code) {
    return constants[code >= 0 && code < constants.length ? code : 0];
  }
}
