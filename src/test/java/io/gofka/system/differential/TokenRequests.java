package io.gofka.system.differential;

import io.gofka.support.WireClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData.CreatableRenewers;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData.DescribeDelegationTokenOwner;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** Delegation tokens, and logins with them. */
final class TokenRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inState(
              "takes an owner of any principal type",
              it ->
                  it.at(ApiKeys.CREATE_DELEGATION_TOKEN, "errorCode")
                      && it.gofkaHas(Errors.INVALID_PRINCIPAL_TYPE)
                      && it.request().path("ownerPrincipalType").asText().equals("Group")),
          Deviation.inState(
              "refuse the user who has created the token",
              it ->
                  it.isOf(ApiKeys.RENEW_DELEGATION_TOKEN, ApiKeys.EXPIRE_DELEGATION_TOKEN)
                      && it.kafkaHas(Errors.DELEGATION_TOKEN_OWNER_MISMATCH)
                      && it.gofkaHas(Errors.NONE)
                      && it.request()
                          .path("hmac")
                          .asText()
                          .contains("by " + it.exchange().user())));

  private final Session session;
  private final Draw draw;
  private final List<CreateDelegationTokenResponseData> created = new ArrayList<>();

  TokenRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(5, () -> manage(session.connection(session.anyNode()))),
        new Action(1, this::logIn));
  }

  /** Not even a super user may remove the tokens of others. */
  @Override
  public void cleanUp() {
    for (String user : List.of(ComparedCluster.ADMIN, Rights.USER)) {
      try (WireClient client = session.cluster().logIn(1, user)) {
        for (var token : created) {
          client.ask(
              new ExpireDelegationTokenRequestData()
                  .setHmac(token.hmac())
                  .setExpiryTimePeriodMs(-1),
              2,
              ApiMessage.class);
        }
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }
  }

  private void manage(Session.Connection connection) {
    switch (draw.between(0, 3)) {
      case 0 -> create(connection);
      case 1 ->
          send(
              connection,
              new RenewDelegationTokenRequestData()
                  .setHmac(hmac())
                  .setRenewPeriodMs(draw.mostly(periodMs(), 0L)));
      case 2 ->
          send(
              connection,
              new ExpireDelegationTokenRequestData()
                  .setHmac(hmac())
                  .setExpiryTimePeriodMs(periodMs()));
      default ->
          send(
              connection,
              new DescribeDelegationTokenRequestData()
                  .setOwners(
                      draw.oneIn(2)
                          ? null
                          : draw.some(
                              () ->
                                  new DescribeDelegationTokenOwner()
                                      .setPrincipalType(principalType())
                                      .setPrincipalName(user()))));
    }
  }

  private void send(Session.Connection connection, ApiMessage request) {
    connection.compare(request, draw.version(ApiKeys.forId(request.apiKey())));
  }

  private String user() {
    return draw.mostly(draw.oneOf(ComparedCluster.ADMIN, Rights.USER, session.name("other")), "");
  }

  private String principalType() {
    return draw.mostly("User", "Group", "");
  }

  /** No token expires during a sequence. */
  private long periodMs() {
    return draw.oneOf(
        -1L, -2L, Duration.ofHours(5).toMillis(), Duration.ofDays(1000).toMillis(), Long.MAX_VALUE);
  }

  private CreateDelegationTokenResponseData token() {
    return created.isEmpty()
        ? new CreateDelegationTokenResponseData().setTokenId("unknown").setHmac(new byte[64])
        : draw.from(created);
  }

  private byte[] hmac() {
    return draw.mostly(token().hmac(), new byte[0], new byte[64]);
  }

  private void create(Session.Connection connection) {
    int version = draw.version(ApiKeys.CREATE_DELEGATION_TOKEN);
    var request =
        new CreateDelegationTokenRequestData()
            .setMaxLifetimeMs(draw.mostly(periodMs(), 0L))
            .setRenewers(
                draw.times(
                    draw.between(0, 2),
                    () ->
                        new CreatableRenewers()
                            .setPrincipalType(principalType())
                            .setPrincipalName(user())));
    if (version >= 3) {
      boolean hasOwner = draw.oneIn(3);
      request
          .setOwnerPrincipalType(hasOwner ? "User" : null)
          .setOwnerPrincipalName(hasOwner ? user() : null);
      if (draw.oneIn(30)) {
        request.setOwnerPrincipalType("Group").setOwnerPrincipalName(session.name("other"));
      }
    }
    var answer = connection.send(request, version, CreateDelegationTokenResponseData.class).get();
    if (answer.errorCode() == 0) {
      session.alias("token", answer.tokenId());
      session.alias("hmac by " + session.user(), answer.hmac());
      created.add(answer);
    }
  }

  private void logIn() {
    var token = token();
    String password = draw.mostly(Base64.getEncoder().encodeToString(token.hmac()), "wrong");
    new ScramLogin(draw.oneOf(ScramMechanism.values()), token.tokenId(), password, !draw.oneIn(10))
        .compare(session)
        .ifPresent(
            connection -> {
              UserRequests.askForRights(connection);
              manage(connection);
            });
  }
}
