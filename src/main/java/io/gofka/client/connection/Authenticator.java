package io.gofka.client.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.connection.ClientException.Detail;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ScramClient.Salting;
import io.gofka.common.ErrorCode;
import io.gofka.common.HostPort;
import io.gofka.common.Scram;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.SaslAuthenticateRequest;
import io.gofka.protocol.message.SaslAuthenticateResponse;
import io.gofka.protocol.message.SaslHandshakeRequest;
import io.gofka.protocol.message.SaslHandshakeResponse;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Logs the connections of one client in by SASL. It remembers the mechanism that the nodes offer,
 * and the salted password. Confined to the client's event loop.
 */
final class Authenticator {
  private static final int MAX_SHOWN_CHARS = 300;

  /** A connection, as far as a login needs it. */
  interface Channel {
    HostPort address();

    /** Sends a request ahead of all that wait. */
    <R extends ApiMessage> Future<R> exchange(Call<R> call);
  }

  /** The node offers another mechanism. It closes the connection, so a new one is needed. */
  static final class OtherMechanism extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private OtherMechanism(HostPort address) {
      super(address + ": the node has changed its SASL mechanisms", null, false, false);
    }
  }

  private final ClientLoop loop;
  private final Login login;
  private final List<String> usable;
  private final SecureRandom random = new SecureRandom();
  private final Optional<KerberosInitiator> kerberos;
  private String mechanism;
  private Salting salting;
  private String saltedText;
  private Future<byte[]> saltedPassword;

  Authenticator(ClientLoop loop, Login login, boolean isEncrypted) {
    this.loop = loop;
    this.login = login;
    this.usable = login.mechanisms(isEncrypted);
    this.mechanism = usable.get(0);
    this.kerberos =
        login.isKerberos()
            ? Optional.of(new KerberosInitiator(loop, login.secret()))
            : Optional.empty();
  }

  void close() {
    if (kerberos.isPresent()) {
      kerberos.get().close();
    }
  }

  /** The mechanism for a new connection. */
  String mechanism() {
    return mechanism;
  }

  /**
   * Fails with a {@link ClientException} or {@link OtherMechanism}.
   *
   * @return the time in ms after which the connection must log in again; 0 for never
   */
  Future<Long> logIn(Channel channel, String with) {
    Secret ofHost = login.secret().forHost(channel.address().host());
    return Future.fromCompletionStage(ofHost.get(), loop.context())
        .recover(cause -> Future.failedFuture(withoutSecret(channel, (ClientException) cause)))
        .compose(secret -> logIn(channel, with, secret));
  }

  private ClientException withoutSecret(Channel channel, ClientException cause) {
    return denied(channel, cause.getMessage()).as(cause.kind());
  }

  private Future<Long> logIn(Channel channel, String with, String secret) {
    return channel
        .exchange(Call.of(new SaslHandshakeRequest().mechanism(with)))
        .compose(answer -> new Attempt(channel, with, secret, answer.mechanisms()).after(answer))
        .map(SaslAuthenticateResponse::sessionLifetimeMs)
        .recover(cause -> Future.failedFuture(typed(channel, cause)));
  }

  private Throwable typed(Channel channel, Throwable cause) {
    if (cause instanceof IllegalArgumentException unacceptable) {
      return denied(channel, unacceptable.getMessage());
    }
    return cause instanceof ClientException failure && failure.kind() == Kind.UNSUPPORTED
        ? noLogins(channel)
        : cause;
  }

  private ClientException noLogins(Channel channel) {
    return denied(channel, "this listener has no logins; use another port, or leave the login out");
  }

  private ClientException denied(Channel channel, String why) {
    return new ClientException(
        Kind.LOGIN_REFUSED,
        channel.address() + ": " + login.user() + " can't log in: " + why,
        Detail.LOGIN);
  }

  private Future<byte[]> salted(Salting wanted, String password) {
    if (!wanted.equals(salting) || !password.equals(saltedText) || saltedPassword.failed()) {
      salting = wanted;
      saltedText = password;
      saltedPassword = loop.offload(() -> wanted.apply(password));
    }
    return saltedPassword;
  }

  /** A node's text in one short line. */
  private static String shown(String text) {
    String line = text.replaceAll("\\p{Cntrl}", " ");
    return line.length() > MAX_SHOWN_CHARS ? line.substring(0, MAX_SHOWN_CHARS) + "…" : line;
  }

  /** One login, from the answer to its handshake on. */
  private final class Attempt {
    private final Channel channel;
    private final String with;
    private final String secret;
    private final List<String> offered;

    Attempt(Channel channel, String with, String secret, List<String> offered) {
      this.channel = channel;
      this.with = with;
      this.secret = secret;
      this.offered = offered;
    }

    Future<SaslAuthenticateResponse> after(SaslHandshakeResponse handshake) {
      ErrorCode error = ErrorCode.of(handshake.errorCode());
      if (error == ErrorCode.NONE && kerberos.isPresent()) {
        return kerberos
            .get()
            .logIn(channel.address().host(), this::send, cause -> withoutSecret(channel, cause));
      }
      return switch (error) {
        case NONE ->
            Scram.named(with)
                .map(this::scram)
                .orElseGet(() -> login.isBearer() ? bearer() : send(onlyMessage()));
        case UNSUPPORTED_SASL_MECHANISM -> throw chooseAnother();
        case ILLEGAL_SASL_STATE -> throw noLogins(channel);
        default -> throw denied(channel, error.toString());
      };
    }

    private String onlyMessage() {
      return with.equals(Login.MSK_IAM) ? secret : "\0" + login.user() + "\0" + secret;
    }

    private RuntimeException chooseAnother() {
      Optional<String> best = others().stream().findFirst();
      if (best.isPresent()) {
        mechanism = best.get();
        return new OtherMechanism(channel.address());
      }
      if (offered.isEmpty()) {
        return noLogins(channel);
      }
      boolean needsTls = login.mechanism().isEmpty() && offered.contains(Login.PLAIN);
      return denied(
          channel,
          "the node offers only "
              + shown(String.join(", ", offered))
              + (needsTls
                  ? ", and the client uses PLAIN only over TLS, because it sends the password"
                  : ", and the client uses " + String.join(" or ", usable)));
    }

    private List<String> others() {
      return usable.stream().filter(name -> offered.contains(name) && !name.equals(with)).toList();
    }

    /** Kafka refuses a token by a challenge, and fails the login after its answer (RFC 7628). */
    private Future<SaslAuthenticateResponse> bearer() {
      StringBuilder message = new StringBuilder("n,,\1auth=Bearer " + secret + "\1");
      login.extensions().forEach((name, value) -> message.append(name + "=" + value + "\1"));
      return send(message + "\1")
          .compose(
              answer ->
                  answer.authBytes().isReadable()
                      ? send("\1").transform(end -> Future.failedFuture(refusal(text(answer))))
                      : Future.succeededFuture(answer));
    }

    private Future<SaslAuthenticateResponse> scram(Scram scram) {
      ScramClient client = new ScramClient(scram, login, Scram.randomText(random));
      return send(client.first())
          .compose(challenge -> salted(client.onServerFirst(text(challenge)), secret))
          .compose(
              salted ->
                  send(client.last(salted))
                      .map(
                          last -> {
                            client.onServerLast(text(last), salted);
                            return last;
                          }));
    }

    private static String text(SaslAuthenticateResponse answer) {
      return answer.authBytes().toString(UTF_8);
    }

    private Future<SaslAuthenticateResponse> send(String message) {
      return send(message.getBytes(UTF_8));
    }

    private Future<SaslAuthenticateResponse> send(byte[] message) {
      return channel
          .exchange(
              Call.of(new SaslAuthenticateRequest().authBytes(Unpooled.wrappedBuffer(message))))
          .map(this::accepted);
    }

    private SaslAuthenticateResponse accepted(SaslAuthenticateResponse answer) {
      ErrorCode error = ErrorCode.of(answer.errorCode());
      if (error == ErrorCode.NONE) {
        return answer;
      }
      throw refusal(Objects.requireNonNullElse(answer.errorMessage(), error.toString()));
    }

    private ClientException refusal(String why) {
      login.secret().onRefused(secret);
      if (login.isKerberos() && why.contains("invalid credentials")) { // All that Kafka tells.
        return denied(
            channel,
            shown(why)
                + "; check the broker's clock, and that its keytab has its principal's current key");
      }
      String hint =
          others().isEmpty()
              ? ""
              : "; if the user has a password only for "
                  + String.join(" or ", others())
                  + ", choose that with sasl.mechanism";
      boolean hides = login.isBearer() || with.equals(Login.MSK_IAM);
      return denied(channel, shown(hides ? why.replace(secret, "[hidden]") : why) + hint);
    }
  }
}
