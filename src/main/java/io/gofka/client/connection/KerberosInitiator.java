package io.gofka.client.connection;

import io.gofka.client.connection.ClientException.Kind;
import io.gofka.common.kerberos.KerberosError;
import io.gofka.common.kerberos.KerberosOptions;
import io.gofka.protocol.message.SaslAuthenticateResponse;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * The client's side of GSSAPI (RFC 4752), in which the broker proves its principal, too. Also has
 * the tickets renewed while no connection logs in. Confined to the client's event loop.
 *
 * <p>Logins that need a service ticket from the KDC have threads of their own. So they delay no
 * login whose ticket is there.
 */
final class KerberosInitiator {
  private static final int THREADS = 2;
  private static final int MAX_WAITING = 1_000;

  /** A login has three messages. */
  private static final int MAX_MESSAGES = 8;

  private static final long MIN_TIMER_MS = 100;
  private static final long NO_TIMER = -1;

  private final ExecutorService withKdc = ClientThreads.atMost(THREADS, MAX_WAITING, "gofka-kdc");
  private final ExecutorService local = ClientThreads.atMost(THREADS, MAX_WAITING, "gofka-gssapi");
  private final ClientLoop loop;
  private final KerberosTickets tickets;
  private long timer = NO_TIMER;
  private boolean isClosed;

  KerberosInitiator(ClientLoop loop, Secret tickets) {
    this.loop = loop;
    this.tickets = (KerberosTickets) tickets;
  }

  /**
   * Exchanges the messages of one login, after the tickets have given the principal.
   *
   * @param send sends a message to the broker, and gives its answer
   * @param denied turns a failure on this side into the failure of the login
   * @return the broker's last answer
   */
  Future<SaslAuthenticateResponse> logIn(
      String host,
      Function<byte[], Future<SaslAuthenticateResponse>> send,
      Function<ClientException, ClientException> denied) {
    if (timer == NO_TIMER) {
      scheduleRenewal();
    }
    return new Exchange(host, send, denied).answer(new byte[0], 1);
  }

  private void scheduleRenewal() {
    if (!isClosed) {
      timer =
          loop.vertx()
              .setTimer(
                  Math.max(MIN_TIMER_MS, tickets.renewInMs()),
                  due ->
                      Future.fromCompletionStage(tickets.get(), loop.context())
                          .onComplete(triedOrRenewed -> scheduleRenewal()));
    }
  }

  void close() {
    isClosed = true;
    loop.vertx().cancelTimer(timer);
  }

  private final class Exchange {
    private final KerberosCredentials credentials = tickets.credentials();
    private final Function<byte[], Future<SaslAuthenticateResponse>> send;
    private final Function<ClientException, ClientException> denied;
    private volatile String host;
    private volatile SaslClient client;

    Exchange(
        String host,
        Function<byte[], Future<SaslAuthenticateResponse>> send,
        Function<ClientException, ClientException> denied) {
      this.host = host;
      this.send = send;
      this.denied = denied;
    }

    Future<SaslAuthenticateResponse> answer(byte[] challenge, int number) {
      if (number > MAX_MESSAGES) {
        return Future.failedFuture(
            denied.apply(new ClientException(Kind.LOGIN_REFUSED, "the node doesn't end GSSAPI")));
      }
      Future<ExecutorService> threads = number == 1 ? prepare() : Future.succeededFuture(local);
      return threads
          .compose(chosen -> call(chosen, () -> client().evaluateChallenge(challenge)))
          .recover(cause -> Future.failedFuture(denied.apply(explained(cause))))
          .compose(message -> send.apply(message == null ? new byte[0] : message))
          .recover(this::withoutRefusedTicket)
          .compose(
              next ->
                  client.isComplete()
                      ? Future.succeededFuture(next)
                      : answer(ByteBufUtil.getBytes(next.authBytes()), number + 1));
    }

    /** The broker may have got a new key, for which the client needs a new service ticket. */
    private <T> Future<T> withoutRefusedTicket(Throwable cause) {
      if (cause instanceof ClientException failure && failure.kind().isDenied()) {
        credentials.removeTicketsFor(tickets.service(), host);
      }
      return Future.failedFuture(cause);
    }

    /** As in Kafka's client, an IP address stands for its host name. */
    private Future<ExecutorService> prepare() {
      return call(
          local,
          () -> {
            if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
              host = InetAddress.getByName(host).getHostName();
            }
            return credentials.hasTicketFor(tickets.service(), host) ? local : withKdc;
          });
    }

    private SaslClient client() throws IOException {
      if (client == null) {
        client =
            Sasl.createSaslClient(
                new String[] {KerberosOptions.MECHANISM},
                null,
                tickets.service(),
                host,
                Map.of(Sasl.SERVER_AUTH, "true"),
                null);
      }
      if (client == null) {
        throw new SaslException("this Java lacks the module jdk.security.jgss");
      }
      return client;
    }

    private <T> Future<T> call(ExecutorService threads, Callable<T> work) {
      try {
        return Future.fromCompletionStage(
            ClientThreads.callWithin(
                threads,
                KerberosTickets.TIMEOUT_MS,
                () -> Subject.callAs(credentials.subject(), work)),
            loop.context());
      } catch (RejectedExecutionException full) {
        return Future.failedFuture(full);
      }
    }

    private ClientException explained(Throwable cause) {
      String wanted = tickets.service() + "/" + host;
      if (cause instanceof TimeoutException || cause instanceof RejectedExecutionException) {
        return new ClientException(
            Kind.UNREACHABLE,
            "the KDC gives no ticket for %s in time; %s"
                .formatted(wanted, KerberosTickets.CHECK_KDC));
      }
      if (credentials.hasExpired()) {
        return new ClientException(Kind.UNREACHABLE, "its ticket has expired during the login");
      }
      ClientException failure =
          KerberosCredentials.explained(
              cause instanceof CompletionException ? cause.getCause() : cause, wanted);
      if (failure.kind().isDenied() && KerberosError.of(cause) != KerberosError.UNKNOWN_SERVICE) {
        tickets.discard(credentials);
      }
      return failure;
    }
  }
}
