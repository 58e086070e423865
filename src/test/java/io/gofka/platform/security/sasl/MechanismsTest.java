package io.gofka.platform.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.Principal;
import io.gofka.common.Scram;
import io.gofka.platform.security.sasl.LoginResult.Accepted;
import io.gofka.platform.security.sasl.LoginResult.Challenge;
import io.gofka.platform.security.sasl.LoginResult.Refused;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the mechanisms accept, and what a refused client learns. */
class MechanismsTest {
  private static final Scram SCRAM = Scram.SHA_256;
  private static final String INVALID = "Invalid username or password";
  private static final TokenKey KEY = new TokenKey("key");
  private static final Principal ALICE = Principal.parse("User:alice");

  private final Map<String, String> passwords = new HashMap<>(Map.of("alice", "pw", "a,=b", "pw"));
  private Optional<TokenKey> tokenKey = Optional.of(KEY);
  private long timestampMs = 999;

  private final Users users =
      new Users() {
        @Override
        public Optional<ScramCredential> credential(Scram scram, String user) {
          byte[] salt = "salt".getBytes(UTF_8);
          return Optional.ofNullable(scram == SCRAM ? passwords.get(user) : null)
              .map(password -> scram.saltedPassword(password, salt, 3))
              .map(key -> new ScramCredential(salt, scram.storedKey(key), scram.serverKey(key), 3));
        }

        @Override
        public int usualIterations(Scram scram) {
          return 3;
        }

        @Override
        public byte[] secret() {
          return new byte[] {7};
        }

        @Override
        public Optional<Token> token(String id) {
          return Optional.of(new Token(ALICE, 1_000)).filter(token -> id.equals("t"));
        }
      };

  private Challenge challenge(String first) {
    return new ScramExchange(SCRAM, first).challenge(users, "server");
  }

  private LoginResult login(String first, String password) {
    return finish(challenge(first), "c=biws,r=clientserver", password);
  }

  private LoginResult finish(Challenge challenge, String withoutProof, String password) {
    String[] parts = challenge.answer().split(",", -1);
    byte[] salt = Base64.getDecoder().decode(parts[1].substring(2));
    byte[] salted = SCRAM.saltedPassword(password, salt, Integer.parseInt(parts[2].substring(2)));
    String bare = challenge.first().split(",", 3)[2];
    byte[] proof = SCRAM.clientProof(salted, bare + "," + challenge.answer() + "," + withoutProof);
    String last = withoutProof + ",p=" + Base64.getEncoder().encodeToString(proof);
    return new ScramExchange(SCRAM, challenge.first())
        .finish(challenge, last, users, tokenKey, timestampMs);
  }

  private static String principal(LoginResult result) {
    return assertInstanceOf(Accepted.class, result).principal().toString();
  }

  private static String told(LoginResult result) {
    return assertInstanceOf(Refused.class, result).forClient();
  }

  @Test
  void scramAcceptsTheRightPasswordAlsoForNamesWithCommas() {
    assertEquals("User:alice", principal(login("n,,n=alice,r=client", "pw")));
    assertEquals("User:a,=b", principal(login("n,,n=a=2C=3Db,r=client,other=1", "pw")));
  }

  @Test
  void unknownUserIsToldTheSameAsOneWithAWrongPassword() {
    assertEquals(
        new Refused("alice", INVALID, "wrong password"), login("n,,n=alice,r=client", "other"));
    assertEquals(INVALID, told(login("n,,n=nobody,r=client", "pw")));
  }

  @Test
  void unknownUserAlwaysHasTheSameSaltInTheFormOfKafkasClients() {
    String answer = challenge("n,,n=nobody,r=c").answer();
    String salt = answer.split(",", -1)[1];

    assertEquals(answer, challenge("n,,n=nobody,r=c").answer());
    assertFalse(challenge("n,,n=other,r=c").answer().contains(salt));
    assertFalse(challenge("n,,n=nobody,r=c,tokenauth=true").answer().contains(salt));
    assertTrue(
        new String(Base64.getDecoder().decode(salt.substring(2)), UTF_8).matches("\\w{23,26}"));
    assertTrue(answer.endsWith(",i=3"), answer);
  }

  @Test
  void userThatIsDeletedDuringTheExchangeIsRefused() {
    Challenge challenge = challenge("n,,n=alice,r=client");
    passwords.remove("alice");

    assertEquals(INVALID, told(finish(challenge, "c=biws,r=clientserver", "pw")));
  }

  @Test
  void nonceThatOlderLibrdkafkaSendsIsAccepted() {
    Challenge challenge = challenge("n,,n=alice,r=client");

    assertEquals("User:alice", principal(finish(challenge, "c=biws,r=clientclientserver", "pw")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"c=biws,r=clientearlier", "c=biws,r=client", "c=eSws,r=clientserver", ""})
  void finalMessageOfAnotherExchangeIsRefused(String withoutProof) {
    Challenge challenge = challenge("n,,n=alice,r=client");

    assertThrows(InvalidMessageException.class, () -> finish(challenge, withoutProof, "pw"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "p", ",p=", "c=biws,r=cserver", "c=biws,r=cserver,p=*"})
  void malformedFinalMessageIsRefused(String last) {
    Challenge challenge = challenge("n,,n=alice,r=c");
    ScramExchange exchange = new ScramExchange(SCRAM, challenge.first());

    assertThrows(
        InvalidMessageException.class, () -> exchange.finish(challenge, last, users, tokenKey, 0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "n,,",
        "n,,n=,r=c",
        "n,,n=a,r=",
        "n,,n=a=b,r=c",
        "n,,m=x,n=a,r=c",
        "p=x,,n=a,r=c"
      })
  void malformedFirstMessageIsRefused(String first) {
    assertThrows(InvalidMessageException.class, () -> challenge(first));
  }

  @Test
  void noMechanismLetsAUserActAsAnother() {
    Accepted alice = Accepted.user("alice", "");

    assertThrows(InvalidMessageException.class, () -> challenge("n,a=admin,n=alice,r=c"));
    assertThrows(InvalidMessageException.class, () -> PlainMessage.parse("admin\0alice\0pw"));
    assertInstanceOf(
        Refused.class, new BearerMessage("n,a=admin,\1auth=Bearer x\1\1").result(alice));

    assertNotNull(challenge("n,a=alice,n=alice,r=c"));
    assertEquals(new PasswordCheck("alice", "pw"), PlainMessage.parse("alice\0alice\0pw"));
    assertEquals(alice, new BearerMessage("n,a=alice,\1auth=Bearer x\1k=v\1\1").result(alice));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "alice", "\0alice", "\0alice\0", "\0\0pw", "\0alice\0pw\0"})
  void malformedPlainOrBearerMessageIsRefused(String message) {
    assertThrows(InvalidMessageException.class, () -> PlainMessage.parse(message));
    assertThrows(InvalidMessageException.class, () -> new BearerMessage("n,," + message));
  }

  @Test
  void passwordsAreThoseOfTheConfigurationAndOfScram() {
    Passwords check = new Passwords(List.of(Map.of("bob", "b")));

    assertEquals("User:bob", principal(check.checkConfigured(new PasswordCheck("bob", "b")).get()));
    assertEquals(Optional.empty(), check.checkConfigured(new PasswordCheck("bob", "")));
    assertEquals(Optional.empty(), check.checkConfigured(new PasswordCheck("nobody", "")));
    assertEquals(
        "User:alice", principal(check.checkStored(new PasswordCheck("alice", "pw"), users)));
    assertEquals(
        new Refused("bob", INVALID, "wrong password"),
        check.checkStored(new PasswordCheck("bob", "pw"), users));
    assertEquals(
        new Refused("nobody", INVALID, "unknown user"),
        check.checkStored(new PasswordCheck("nobody", ""), users));
  }

  @Test
  void delegationTokenLogsInAsItsOwnerUntilItExpires() {
    String first = "n,,n=t,r=client,tokenauth=true";

    Accepted accepted = assertInstanceOf(Accepted.class, login(first, KEY.password("t")));
    assertEquals(new Accepted(ALICE, 1_000, true, accepted.answer()), accepted);
    assertEquals(INVALID, told(login("n,,n=t,r=client", KEY.password("t"))));
    assertEquals(INVALID, told(login("n,,n=alice,r=client,tokenauth=true", "pw")));
    timestampMs = 1_000;
    assertEquals("the delegation token has expired", told(login(first, KEY.password("t"))));
    assertEquals(INVALID, told(login(first, "guess")));
    tokenKey = Optional.empty();
    assertTrue(told(login(first, KEY.password("t"))).contains("disabled"));
  }
}
