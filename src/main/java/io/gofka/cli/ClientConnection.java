package io.gofka.cli;

import io.gofka.cli.text.PositionText;
import io.gofka.cli.text.Sentences;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.Position;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Fault;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.HostPort;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.TimeoutException;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.ParameterException;

/**
 * Gives a command a client, and says in a sentence why it has failed.
 *
 * <p>The client ends an operation at a {@link Fault}, such as a partition without a leader. A
 * command that can do without the missing part asks for a {@link Partial} answer with {@link
 * #awaitKnown}, and its output gets a warning.
 */
public final class ClientConnection extends ConnectionOptions {
  private static final int CONNECT_TIMEOUT_MS = 5_000;

  /** The exit code for {@code --strict}. */
  private static final int PROBLEM = 3;

  /** Of the command's client, once it has a client. */
  private volatile Tools tools;

  /** What a command does with a client or its tools. It may wait. */
  @FunctionalInterface
  public interface Task<C> {
    /** Returns the exit code. */
    int run(C client) throws InterruptedException;
  }

  /**
   * Runs a command about topics, groups or records, and returns its exit code. Fails at once if no
   * node accepts a connection. The command limits its waits with {@link #await}.
   */
  public int use(Task<Gofka> task) {
    return use(Map.of(), task);
  }

  /**
   * @param properties for the client, by their Kafka names
   */
  public int use(Map<String, ?> properties, Task<Gofka> task) {
    ClientBuilder client = client();
    return Reachability.problem(addresses(), timeout())
        .map(problem -> fail(CommandError.unanswered(Kind.UNREACHABLE, problem)))
        .orElseGet(() -> run(client, properties, kafka -> task.run(checkTls(kafka))));
  }

  /** The client repeats a failed TLS handshake until the time is over, which hides the cause. */
  private Gofka checkTls(Gofka kafka) {
    if (security().tls().isPresent()) {
      try {
        await(Tools.of(kafka).connect());
      } catch (GofkaException.Unavailable failure) {
        if (!failure.outcomeUnknown()) {
          throw failure;
        }
      }
    }
    return kafka;
  }

  /**
   * Runs a command about nodes, replicas or access. {@code --timeout} limits each of its requests,
   * and the node is told that limit, so the command needs none of its own for an answer. The
   * command also starts while no node runs.
   */
  public int administer(Task<Tools> task) {
    return run(
        withProperties(client()::checkProperties),
        Map.of(
            "socket.connection.setup.timeout.ms",
            CONNECT_TIMEOUT_MS,
            "request.timeout.ms",
            timeout().toMillis()),
        kafka -> task.run(Tools.of(kafka)));
  }

  /** The same for a command with one question. It fails at once if no node accepts a connection. */
  public <T> int ask(Function<Tools, Uni<T>> question, Consumer<T> onAnswer) {
    return administer(
        own -> {
          onAnswer.accept(own.connect().chain(() -> question.apply(own)).await().indefinitely());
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

  /** The client lists the mistakes in its properties. */
  private <T> T withProperties(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException wrong) {
      throw mistake(Sentences.begin(wrong.getMessage()));
    }
  }

  private int run(ClientBuilder client, Map<String, ?> properties, Task<Gofka> task) {
    try (Gofka kafka = withProperties(client.properties(properties)::connect)) {
      tools = Tools.of(kafka);
      tools.watchForFaults(timeout());
      int exitCode = task.run(kafka);
      printWarnings();
      return exitCode == 0 && isStrict() && hasProblem() ? PROBLEM : exitCode;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return ServerRunner.FAILURE;
    } catch (ParameterException mistake) {
      throw mistake;
    } catch (IllegalArgumentException wrong) { // The client says so of names and settings.
      throw mistake(Sentences.begin(wrong.getMessage()));
    } catch (RuntimeException failure) {
      CommandError error = error(failure);
      checkName(error);
      return fail(error);
    }
  }

  /** Reads a position from the value of an option. */
  public Position position(String option, String text) {
    return PositionText.parse(text)
        .orElseThrow(
            () -> mistake(option + " takes " + PositionText.FORMS + "; not '" + text + "'"));
  }

  /**
   * Waits for an answer as long as the user wants. A timeout names what the client has waited for.
   */
  public <T> T await(Uni<T> answer) {
    try {
      return answer.await().atMost(timeout());
    } catch (TimeoutException late) {
      if (tools == null) {
        throw late;
      }
      return tools.<T>timedOut(timeout()).await().indefinitely();
    }
  }

  /** Waits for what the cluster can tell now; see {@link #known}. */
  public <T> T awaitKnown(Uni<Partial<T>> answer) {
    return known(await(answer));
  }

  /** What users and programs are told of a failure. */
  public CommandError error(Throwable cause) {
    return cause instanceof TimeoutException
        ? new CommandError("TIMED_OUT", "No answer within " + timeout().toSeconds() + " s")
        : CommandError.of(cause);
  }
}
