package io.gofka.tools.admin;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.Cluster;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Scram;
import io.gofka.protocol.GofkaField;
import io.gofka.protocol.GofkaField.UserRemoval;
import io.gofka.protocol.RawTaggedField;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.gofka.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.gofka.protocol.message.DescribeUserScramCredentialsRequest;
import io.gofka.protocol.message.DescribeUserScramCredentialsResponse;
import io.netty.buffer.Unpooled;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The users that have SCRAM passwords (KIP-554). Kafka takes one mechanism of a user in a request,
 * so a change is a request for each mechanism.
 */
public final class UserAdmin {
  public static final String INCOMPLETE_REMOVAL =
      "The user's connections, delegation tokens and memberships may remain: the cluster has confirmed only the removal of the passwords.";

  private final Cluster cluster;

  UserAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Each user with its SCRAM mechanisms and their iterations. */
  public Uni<SortedMap<String, Map<Scram, Integer>>> list() {
    return cluster.loop().uniWithCause(this::describe);
  }

  /** Adds a user or changes its password, for all mechanisms. Only salted passwords are sent. */
  public Uni<Void> setPassword(String user, String password, int iterations) {
    return setPassword(user, password, iterations, EnumSet.allOf(Scram.class));
  }

  /** The same for some mechanisms. */
  public Uni<Void> setPassword(
      String user, String password, int iterations, Set<Scram> mechanisms) {
    return cluster.loop().uniWithCause(() -> upsert(user, password, iterations, mechanisms));
  }

  /**
   * Removes the password of a user for one mechanism. Fails with RESOURCE_NOT_FOUND if it has none.
   */
  public Uni<Void> remove(String user, Scram mechanism) {
    return cluster.loop().uniWithCause(() -> delete(user, mechanism, List.of()).mapEmpty());
  }

  /**
   * Removes the passwords, delegation tokens and memberships of a user, and closes its connections.
   * Fails with RESOURCE_NOT_FOUND when it has no password.
   *
   * @return false if only the passwords are certain to be gone; see {@link #INCOMPLETE_REMOVAL}
   */
  public Uni<Boolean> remove(String user) {
    return cluster
        .loop()
        .uniWithCause(() -> delete(user, GofkaField.USER_REMOVAL.of(UserRemoval.LEAVE_GROUPS)));
  }

  /** The same, but the user stays in its groups. */
  public Uni<Boolean> removeButKeepGroups(String user) {
    return cluster
        .loop()
        .uniWithCause(() -> delete(user, GofkaField.USER_REMOVAL.of(UserRemoval.KEEP_GROUPS)));
  }

  /** Removes all passwords of a user, and nothing else. */
  public Uni<Void> removePasswords(String user) {
    return cluster.loop().uniWithCause(() -> delete(user, List.of()).mapEmpty());
  }

  /** An empty list stands for all users. With null, Kafka fails to send a refusal. */
  private Future<SortedMap<String, Map<Scram, Integer>>> describe() {
    return cluster
        .ask(Call.of(new DescribeUserScramCredentialsRequest().users(List.of())))
        .map(UserAdmin::users);
  }

  private static SortedMap<String, Map<Scram, Integer>> users(
      DescribeUserScramCredentialsResponse answer) {
    AdminCalls.check(answer.errorCode(), "the users", answer.errorMessage());
    SortedMap<String, Map<Scram, Integer>> users = new TreeMap<>();
    for (var user : answer.results()) {
      AdminCalls.check(user.errorCode(), "user " + user.user(), user.errorMessage());
      Map<Scram, Integer> mechanisms = new EnumMap<>(Scram.class);
      for (var credential : user.credentialInfos()) {
        Scram.of(credential.mechanism())
            .ifPresent(scram -> mechanisms.put(scram, credential.iterations()));
      }
      users.put(user.user(), mechanisms);
    }
    return users;
  }

  private Future<Void> upsert(String user, String password, int iterations, Set<Scram> mechanisms) {
    Future<Void> done = Future.succeededFuture();
    for (Scram scram : mechanisms) {
      done =
          done.compose(
                  before ->
                      cluster.loop().offload(() -> upsertion(user, password, scram, iterations)))
              .compose(request -> alter(user, request).mapEmpty());
    }
    return done;
  }

  private static AlterUserScramCredentialsRequest upsertion(
      String user, String password, Scram scram, int iterations) {
    byte[] salt = Scram.randomText(new SecureRandom()).getBytes(US_ASCII);
    return new AlterUserScramCredentialsRequest()
        .upsertions(
            List.of(
                new ScramCredentialUpsertion()
                    .name(user)
                    .mechanism(scram.code())
                    .iterations(iterations)
                    .salt(Unpooled.wrappedBuffer(salt))
                    .saltedPassword(
                        Unpooled.wrappedBuffer(scram.saltedPassword(password, salt, iterations)))));
  }

  private Future<Boolean> delete(String user, List<RawTaggedField> removal) {
    return describe()
        .compose(
            users -> {
              if (!users.containsKey(user)) {
                throw new ApiException(ErrorCode.RESOURCE_NOT_FOUND, "there is no user " + user);
              }
              // A controller that answers the field has removed the other passwords too.
              Future<Optional<Boolean>> answer = Future.succeededFuture(Optional.empty());
              for (Scram scram : users.get(user).keySet()) {
                answer =
                    answer.compose(
                        field ->
                            field.isPresent()
                                ? Future.succeededFuture(field)
                                : delete(user, scram, removal));
              }
              return answer.map(field -> field.orElse(false));
            });
  }

  private Future<Optional<Boolean>> delete(String user, Scram scram, List<RawTaggedField> removal) {
    var deletion = new ScramCredentialDeletion().name(user).mechanism(scram.code());
    deletion.unknownTaggedFields(removal);
    return alter(user, new AlterUserScramCredentialsRequest().deletions(List.of(deletion)));
  }

  /** Completes with {@link GofkaField#IS_REMOVAL_COMPLETE} of the result. */
  private Future<Optional<Boolean>> alter(String user, AlterUserScramCredentialsRequest request) {
    return cluster
        .askController(Call.of(request))
        .map(
            answer -> {
              var result = AdminCalls.single(answer.results());
              AdminCalls.check(result.errorCode(), "user " + user, result.errorMessage());
              return GofkaField.IS_REMOVAL_COMPLETE.in(result.unknownTaggedFields());
            });
  }
}
