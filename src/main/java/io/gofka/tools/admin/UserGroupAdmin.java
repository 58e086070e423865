package io.gofka.tools.admin;

import io.gofka.client.GofkaException;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.Failures;
import io.gofka.common.ErrorCode;
import io.gofka.protocol.message.AlterUserGroupsRequest;
import io.gofka.protocol.message.AlterUserGroupsRequest.MemberChange;
import io.gofka.protocol.message.DescribeUserGroupsRequest;
import io.gofka.protocol.message.DescribeUserGroupsResponse;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The user groups that a Gofka cluster lists. Every change may be repeated. */
public final class UserGroupAdmin {
  private static final String WHAT = "the user groups";

  /** Both names are without the type of their principal. */
  public record Member(String group, String user) {}

  private final Cluster cluster;

  UserGroupAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The sorted members of each group. */
  public Uni<SortedMap<String, List<String>>> list() {
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster.ask(Call.of(new DescribeUserGroupsRequest())).map(UserGroupAdmin::members));
  }

  /** The same; empty for Apache Kafka or a cluster without an authorizer. */
  public Uni<Optional<SortedMap<String, List<String>>>> listIfSupported() {
    return list()
        .map(Optional::of)
        .onFailure(UserGroupAdmin::isUnsupported)
        .recoverWithItem(Optional.empty());
  }

  /** Whether a request has failed because the broker lacks its API or an authorizer. */
  public static boolean isUnsupported(Throwable failure) {
    return (Failures.original(failure) instanceof ClientException unsent
            && unsent.kind() == ClientException.Kind.UNSUPPORTED)
        || (failure instanceof GofkaException refused
            && refused.code().equals(Optional.of(ErrorCode.SECURITY_DISABLED.toString())));
  }

  private static SortedMap<String, List<String>> members(DescribeUserGroupsResponse answer) {
    AdminCalls.check(answer.errorCode(), WHAT, answer.errorMessage());
    SortedMap<String, List<String>> members = new TreeMap<>();
    answer.groups().forEach(group -> members.put(group.name(), List.copyOf(group.users())));
    return members;
  }

  /** Adds all members, or none. */
  public Uni<Void> add(List<Member> members) {
    return alter(members, false);
  }

  /** Removes all members, or none. */
  public Uni<Void> remove(List<Member> members) {
    return alter(members, true);
  }

  private Uni<Void> alter(List<Member> members, boolean removed) {
    AlterUserGroupsRequest request = new AlterUserGroupsRequest();
    for (Member member : members) {
      request
          .changes()
          .add(new MemberChange().group(member.group()).user(member.user()).removed(removed));
    }
    return cluster
        .loop()
        .uniWithCause(
            () ->
                cluster
                    .ask(Call.of(request))
                    .map(
                        answer -> {
                          AdminCalls.check(answer.errorCode(), WHAT, answer.errorMessage());
                          return null;
                        }));
  }
}
