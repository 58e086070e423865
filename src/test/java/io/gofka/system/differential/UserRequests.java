package io.gofka.system.differential;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.utils.Utils;

/** SCRAM credentials and SASL logins. */
final class UserRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "leaves the users' names out of a refusal",
              it ->
                  it.at(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, "results")
                      && it.nearest("errorCode")
                          .equals(Errors.CLUSTER_AUTHORIZATION_FAILED.name())),
          Deviation.inAnswer(
              "at a second request before the login",
              it ->
                  it.at(ApiKeys.API_VERSIONS, "")
                      && it.exchange().user().equals("nobody")
                      && it.gofkaHas(Errors.NONE)),
          Deviation.inAnswer(
              "between a handshake and the end of the login",
              it -> it.at(ApiKeys.DESCRIBE_CLUSTER, "") && it.kafkaHas(Errors.ILLEGAL_SASL_STATE)),
          Deviation.inAnswer(
              "without a handshake",
              it ->
                  it.at(ApiKeys.SASL_AUTHENTICATE, "")
                      && it.gofkaSays("must follow a SaslHandshake")),
          Deviation.inState(
              "stores a salted password of the wrong",
              it ->
                  it.at(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, "results.errorCode")
                      && it.gofkaMessage().contains("a salted password of")),
          Deviation.inState(
              "refuses to change both mechanisms",
              it ->
                  it.at(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, "results.errorCode")
                      && it.kafka().asText().equals(Errors.DUPLICATE_RESOURCE.name())
                      && (hasTwoMechanisms(it, "deletions") || hasTwoMechanisms(it, "upsertions"))),
          Deviation.inAnswer(
              "allows a new login on a connection only",
              it ->
                  it.isError(ApiKeys.SASL_HANDSHAKE, Errors.ILLEGAL_SASL_STATE, Errors.NONE)
                      && !it.exchange().user().equals("nobody")));

  private static final int ITERATIONS = 4096;
  private static final String PASSWORD = "pässword";
  private static final byte[] SALT = Utils.utf8("salt");
  private static final Map<ScramMechanism, byte[]> SALTED =
      Stream.of(ScramMechanism.values())
          .collect(Collectors.toMap(it -> it, UserRequests::saltedPassword));

  private final Session session;
  private final Draw draw;

  UserRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  private static boolean hasTwoMechanisms(Difference difference, String changes) {
    return difference.request().path(changes).findParents("name").stream()
            .filter(it -> it.path("name").asText().equals(difference.nearest("user")))
            .map(it -> it.path("mechanism"))
            .distinct()
            .count()
        > 1;
  }

  private static byte[] saltedPassword(ScramMechanism mechanism) {
    try {
      return new ScramFormatter(mechanism).saltedPassword(PASSWORD, SALT, ITERATIONS);
    } catch (GeneralSecurityException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Gives each mechanism a user that no action deletes. */
  @Override
  public void prepare() {
    Deviation.requireRow("deletes the last user of a mechanism");
    var request = new AlterUserScramCredentialsRequestData();
    SALTED.forEach(
        (mechanism, password) ->
            request
                .upsertions()
                .add(
                    new ScramCredentialUpsertion()
                        .setName(session.name("kept-" + mechanism))
                        .setMechanism(mechanism.type())
                        .setIterations(ITERATIONS)
                        .setSalt(SALT)
                        .setSaltedPassword(password)));
    session.compare(1, request, 0);
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(5, this::alter),
        new Action(3, this::describe),
        new Action(2, this::logInWithScram),
        new Action(3, this::logInWithPlain),
        new Action(2, this::sendOutOfOrder));
  }

  private String user() {
    return session.name(draw.oneOf("a", "a", "b", "c=d,e"));
  }

  private ScramMechanism mechanism() {
    return draw.oneOf(ScramMechanism.values());
  }

  private void alter() {
    var request = new AlterUserScramCredentialsRequestData();
    List<String> users = draw.some(() -> draw.mostly(user(), ""));
    for (String user : draw.oneIn(3) ? users : new TreeSet<>(users)) {
      ScramMechanism mechanism = mechanism();
      byte type = draw.mostly(mechanism.type(), (byte) 0, (byte) 3);
      if (draw.oneIn(3)) {
        request.deletions().add(new ScramCredentialDeletion().setName(user).setMechanism(type));
      } else {
        request
            .upsertions()
            .add(
                new ScramCredentialUpsertion()
                    .setName(user)
                    .setMechanism(type)
                    .setIterations(draw.mostly(ITERATIONS, -1, ITERATIONS - 1, 16_384, 16_385))
                    .setSalt(SALT)
                    .setSaltedPassword(draw.oneIn(100) ? SALT : SALTED.get(mechanism)));
      }
    }
    session.compare(session.anyNode(), request, draw.version(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS));
  }

  private void describe() {
    Deviation.requireRow("never answers a request for all users");
    List<UserName> users =
        draw.oneIn(4) && session.user().equals(ComparedCluster.ADMIN)
            ? null
            : draw.some(() -> new UserName().setName(draw.mostly(user(), "")));
    session.compare(
        session.anyNode(),
        new DescribeUserScramCredentialsRequestData().setUsers(users),
        draw.version(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS));
  }

  private void logInWithScram() {
    new ScramLogin(mechanism(), user(), draw.mostly(PASSWORD, "wrong"), draw.oneIn(10))
        .compare(session)
        .ifPresent(UserRequests::askForRights);
  }

  /** Shows whether the connection is open, and who has logged in. */
  static void askForRights(Session.Connection connection) {
    connection.compare(
        new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true), 0);
  }

  private void logInWithPlain() {
    Session.Connection connection = session.newConnectionWithoutLogin(session.anyNode());
    var handshake =
        new SaslHandshakeRequestData()
            .setMechanism(draw.mostly("PLAIN", "plain", "", "OAUTHBEARER", "SCRAM-SHA-256"));
    int version = draw.version(ApiKeys.SASL_HANDSHAKE);
    connection.compare(handshake, version);
    // After version 0, the login goes on without Kafka's requests.
    if (version > 0) {
      authenticate(connection);
      askForRights(connection);
    }
  }

  private void authenticate(Session.Connection connection) {
    String user = session.user();
    String message =
        String.join(
            "\0",
            draw.mostly("", user, "other"),
            draw.mostly(user, "", "other"),
            draw.mostly(user, "", "wrong", user + "\0"));
    connection.compare(
        new SaslAuthenticateRequestData().setAuthBytes(Utils.utf8(draw.mostly(message, "", user))),
        draw.version(ApiKeys.SASL_AUTHENTICATE));
  }

  private void sendOutOfOrder() {
    boolean hasLoggedIn = draw.oneIn(3);
    Session.Connection connection =
        hasLoggedIn
            ? session.newConnection(session.anyNode())
            : session.newConnectionWithoutLogin(session.anyNode());
    for (int sent = 0; sent < (hasLoggedIn ? 1 : 2); sent++) {
      switch (draw.between(0, 4)) {
        case 0 -> authenticate(connection);
        case 1 -> askForRights(connection);
        case 2 -> connection.compare(new ApiVersionsRequestData(), 0);
        default -> connection.compare(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1);
      }
    }
  }
}
