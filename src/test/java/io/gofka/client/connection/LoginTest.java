package io.gofka.client.connection;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.Codec;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException.AccessDenied;
import io.gofka.client.Position;
import io.gofka.client.Topic;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.ErrorCode;
import io.gofka.common.Scram;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.message.MetadataResponse;
import io.gofka.protocol.message.SaslAuthenticateResponse;
import io.gofka.support.Hang;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoginTest {

  private static final Topic<String, String> ORDERS =
      Topic.of("orders", Codec.string(), Codec.string());

  private final Vertx vertx = Vertx.vertx();
  private LoginNode script;
  private ScriptedNode node;
  private Gofka kafka;

  @AfterEach
  void close() {
    Optional.ofNullable(kafka).ifPresent(Gofka::close);
    vertx.close().await();
  }

  private void connect(String password, String... offered) throws Exception {
    script = new LoginNode(List.of(offered), asked -> asked.answer(new MetadataResponse()));
    node = new ScriptedNode(vertx, script);
    kafka =
        Gofka.builder(node.address().toString())
            .vertx(vertx)
            .login("ann", password)
            // A test fails if the client retries a refused login until its time is over.
            .properties(
                Map.of(
                    "request.timeout.ms", Hang.NEVER_MS, "delivery.timeout.ms", 2 * Hang.NEVER_MS))
            .connect();
  }

  private static String denial(Uni<?> call) {
    return assertThrows(AccessDenied.class, () -> call.await().atMost(LIMIT)).getMessage();
  }

  private void listTopics() {
    assertTrue(kafka.admin().topics().await().atMost(LIMIT).isEmpty());
  }

  @Test
  void strongestMechanismThatIsOfferedIsUsed() throws Exception {
    connect(LoginNode.PASSWORD, "PLAIN", "SCRAM-SHA-256");
    listTopics();

    assertEquals("SCRAM-SHA-256", script.logins.get(0));
  }

  @Test
  void passwordIsNotSentWithoutTls() throws Exception {
    connect(LoginNode.PASSWORD, "PLAIN");

    assertEquals(
        node.address()
            + ": ann can't log in: the node offers only PLAIN, and the client uses PLAIN only over"
            + " TLS, because it sends the password",
        denial(kafka.admin().topics()));
    assertFalse(node.asked.stream().anyMatch(asked -> asked.key() == ApiKey.SASL_AUTHENTICATE));
  }

  @Test
  void wrongPasswordFailsEveryKindOfCall() throws Exception {
    connect("wrong", "SCRAM-SHA-512");
    String sentence = node.address() + ": ann can't log in: invalid credentials";

    for (Uni<?> call :
        List.<Uni<?>>of(
            kafka.admin().topics(),
            kafka.send(ORDERS.record("key", "value")),
            kafka.read(ORDERS, Position.earliest()).toUni(),
            kafka.transaction("shop", sender -> sender.send(ORDERS.record("key", "value"))),
            kafka
                .consume(ORDERS)
                .group("billing", Position.earliest())
                .start(record -> Uni.createFrom().voidItem())
                .closed())) {
      String denial = denial(call);
      assertTrue(denial.contains(sentence), denial);
    }
  }

  @Test
  void refusalDoesNotRepeatASignatureForAwsIam() throws Exception {
    var refusal =
        new SaslAuthenticateResponse()
            .errorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code())
            .errorMessage("can't read {hush}");
    script = new LoginNode(List.of(Login.MSK_IAM), asked -> {});
    node =
        new ScriptedNode(
            vertx,
            asked -> {
              if (asked.key() == ApiKey.SASL_AUTHENTICATE) {
                asked.answer(refusal);
              } else {
                script.accept(asked);
              }
            });
    var login = new Login("ann", "{hush}", Optional.of(Login.MSK_IAM), false);
    kafka =
        new ClientBuilder(node.address().toString())
            .security(ClientSecurity.NONE.withLogin(login))
            .vertx(vertx)
            .connect();

    assertEquals(
        node.address() + ": ann can't log in: can't read [hidden]", denial(kafka.admin().topics()));
  }

  @Test
  void nodeThatDoesNotKnowThePasswordGetsNoRequest() throws Exception {
    connect(LoginNode.PASSWORD, "SCRAM-SHA-512");
    script.knowsPassword = false;

    assertTrue(denial(kafka.admin().topics()).contains("can't prove that it knows"));
    assertFalse(node.asked.stream().anyMatch(asked -> asked.key() == ApiKey.METADATA));
  }

  @Test
  void loginIsRepeatedOnItsConnectionWhenItsTimeIsOver() throws Exception {
    connect(LoginNode.PASSWORD, "SCRAM-SHA-512");
    script.lifetimeMs = 1;
    listTopics();
    script.lifetimeMs = 0;
    listTopics();
    listTopics();

    List<ApiKey> login =
        List.of(ApiKey.SASL_HANDSHAKE, ApiKey.SASL_AUTHENTICATE, ApiKey.SASL_AUTHENTICATE);
    Asked last = node.asked.get(node.asked.size() - 1);
    List<ApiKey> asked =
        node.asked.stream()
            .filter(each -> each.from().equals(last.from()))
            .map(Asked::key)
            .toList();
    assertEquals(login, asked.subList(1, 4));
    assertEquals(login, asked.subList(4, 7));
    assertEquals(
        List.of(ApiKey.METADATA, ApiKey.METADATA), asked.subList(asked.size() - 2, asked.size()));
  }

  @Test
  void weakOrForeignChallengeIsRefused() {
    ScramClient client = new ScramClient(Scram.SHA_256, new Login("a,b", "pencil"), "abc");

    assertEquals("n,,n=a=2Cb,r=abc", client.first());
    for (String challenge :
        List.of(
            "r=abcd,s=AQID,i=4095",
            "r=abcd,s=AQID,i=999999999",
            "r=xbcd,s=AQID,i=4096",
            "r=abc,s=AQID,i=4096",
            "m=x,r=abcd,s=AQID,i=4096")) {
      assertThrows(
          IllegalArgumentException.class, () -> client.onServerFirst(challenge), challenge);
    }
  }
}
