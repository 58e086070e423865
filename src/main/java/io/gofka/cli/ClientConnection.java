package io.gofka.cli;

import io.gofka.cli.text.PositionText;
import io.gofka.cli.text.Sentences;
import io.gofka.client.Gofka;
import io.gofka.client.Position;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.HostPort;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.ParameterException;

/** Gives a command a client, and says in a sentence why it has failed. */
public final class ClientConnection extends ConnectionOptions {
  private static final int CONNECT_TIMEOUT_MS = 5_000;

  /** What a command does with the client. It may wait. */
  @FunctionalInterface
  public interface Task {
    /** Returns the exit code. */
    int run(Gofka kafka);
  }

  /** The same for {@link #administer}. */
  @FunctionalInterface
  public interface AdminTask {
    int run(ClientAdmin admin) throws InterruptedException;
  }

  /** Runs a command, and returns its exit code. */
  public int use(Task task) {
    return use(Map.of(), task);
  }

  /**
   * @param properties for the client, by their Kafka names
   */
  public int use(Map<String, ?> properties, Task task) {
    ClientBuilder client = client();
    return Reachability.problem(addresses(), timeout())
        .map(problem -> fail(CommandError.unanswered(Kind.UNREACHABLE, problem)))
        .orElseGet(() -> run(client, properties, kafka -> task.run(checkTls(kafka))));
  }

  /** The client repeats a failed TLS handshake until the time is over, which hides the cause. */
  private Gofka checkTls(Gofka kafka) {
    if (security().tls().isPresent()) {
      try {
        await(ClientAdmin.of(kafka).connect());
      } catch (ClientException failure) {
        if (failure.kind() != Kind.DISCONNECTED && failure.kind() != Kind.TIMED_OUT) {
          throw failure;
        }
      }
    }
    return kafka;
  }

  /**
   * Runs a command about nodes, replicas or access. {@code --timeout} limits each of its requests,
   * and the node is told that limit, so the command needs none of its own for an answer.
   */
  public int administer(AdminTask task) {
    return run(
        checked(client()::checkProperties),
        Map.of(
            "socket.connection.setup.timeout.ms",
            CONNECT_TIMEOUT_MS,
            "request.timeout.ms",
            timeout().toMillis()),
        kafka -> {
          try {
            return task.run(ClientAdmin.of(kafka));
          } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return ServerRunner.FAILURE;
          }
        });
  }

  /** The same for a command with one question. It fails at once if no node accepts a connection. */
  public <T> int ask(Function<ClientAdmin, Uni<T>> question, Consumer<T> onAnswer) {
    return administer(
        admin -> {
          onAnswer.accept(
              admin.connect().chain(() -> question.apply(admin)).await().indefinitely());
          return 0;
        });
  }

  private ClientBuilder client() {
    String bootstrap =
        addresses().stream().map(HostPort::toString).collect(Collectors.joining(","));
    ClientBuilder client = new ClientBuilder(bootstrap).security(security());
    client.properties(clientProperties());
    return client;
  }

  private int run(ClientBuilder client, Map<String, ?> properties, Task task) {
    try (Gofka kafka = client.properties(properties).connect()) {
      return task.run(kafka);
    } catch (ParameterException mistake) {
      throw mistake;
    } catch (IllegalArgumentException wrong) { // The client says so of names and settings.
      throw mistake(Sentences.begin(wrong.getMessage()));
    } catch (RuntimeException failure) {
      return fail(error(failure));
    }
  }

  /** Reads a position from the value of an option. */
  public Position position(String option, String text) {
    return PositionText.parse(text)
        .orElseThrow(
            () -> mistake(option + " takes " + PositionText.FORMS + "; not '" + text + "'"));
  }

  /** Waits for an answer as long as the user wants. */
  public <T> T await(Uni<T> answer) {
    return answer.await().atMost(timeout());
  }

  /** What users and programs are told of a failure. */
  public CommandError error(Throwable cause) {
    return cause instanceof TimeoutException
        ? new CommandError("TIMED_OUT", "No answer within " + timeout().toSeconds() + " s")
        : CommandError.of(cause);
  }
}
