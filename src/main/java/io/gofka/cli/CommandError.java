package io.gofka.cli;

import io.gofka.cli.text.Sentences;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.Failures;
import io.gofka.client.connection.Fault;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.SettingValues;
import io.gofka.common.Words;
import io.gofka.schema.RegistryException;
import io.gofka.tools.connect.ConnectException;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The error of a failed command, printed to the standard error; the standard output contains only
 * results. With {@code --json} it is one JSON object in one line. It is the last line, because
 * libraries may have logged before.
 *
 * @param code for programs: an error code of Kafka's protocol, or one of the client's
 * @param lines the message for users
 * @param hint follows the message, except in JSON
 */
public record CommandError(String code, List<String> lines, String hint) {

  public static final String JSON_OPTION = "--json";

  /** Code for a mistake in the command line. */
  static final String USAGE = "USAGE";

  public CommandError(String code, String message) {
    this(code, message, "");
  }

  public CommandError(String code, String message, String hint) {
    this(code, List.of(String.valueOf(message)), hint);
  }

  public CommandError(String code, List<String> lines) {
    this(code, lines, "");
  }

  /** An error with a line for each cause, and a last line for their consequence. */
  public static CommandError listing(String code, List<String> causes, String consequence) {
    return new CommandError(code, Stream.concat(causes.stream(), Stream.of(consequence)).toList());
  }

  public String message() {
    return String.join("\n", lines);
  }

  /** The code and the sentence for a failure of the client. */
  public static CommandError of(Throwable thrown) {
    Optional<Fault> fault = Fault.of(thrown);
    if (fault.isPresent()) {
      CommandError error = of(fault.get());
      boolean isMaybeDone =
          Failures.toUser(thrown) instanceof GofkaException.Unavailable failure
              && failure.outcomeUnknown();
      return isMaybeDone
          ? new CommandError(
              error.code, error.message() + " The request may have been carried out.")
          : error;
    }
    Throwable cause = Failures.original(thrown);
    if (cause instanceof RegistryException refusal) {
      return ofRegistry(refusal);
    }
    if (cause instanceof ConnectException failure) {
      String remedy =
          failure.kind() == ConnectException.Kind.LOGIN_REFUSED
              ? " Give --connect-user or --connect-token-file."
              : "";
      return new CommandError(failure.code(), failure.getMessage() + remedy);
    }
    if (cause instanceof GofkaException failure) {
      String code = failure.code().orElse(kind(failure));
      return new CommandError(code, withRemedy(code, Sentences.begin(failure.getMessage())));
    }
    if (cause instanceof ApiException refused) {
      String code = refused.errorCode().toString();
      return new CommandError(code, withRemedy(code, code + ": " + refused.getMessage()));
    }
    return cause instanceof ClientException failure
        ? unanswered(failure.kind(), failure.getMessage())
        : new CommandError("BUG", "Bug in Gofka: " + cause);
  }

  public static CommandError of(Fault fault) {
    String text = fault.message();
    return new CommandError(fault.code().toString(), Words.capital(text) + ".");
  }

  private static CommandError ofRegistry(RegistryException refusal) {
    String remedy =
        switch (refusal.code()) {
          case RegistryException.UNREACHABLE ->
              refusal.isAnswer()
                  ? " 'gofka topics _schemas' shows whether the registry's topic has a leader."
                      + " For another registry, give its URL with --registry."
                  : " Check that the registry runs, or give its URL with --registry.";
          case RegistryException.NOT_LOGGED_IN, 40101 ->
              " Give --registry-user, or --registry-login to send it the cluster's login, which"
                  + " needs HTTPS unless it is on this machine.";
          case RegistryException.SUBJECT_NOT_FOUND -> " 'gofka schemas' lists the subjects.";
          default -> "";
        };
    return new CommandError("REGISTRY_" + refusal.code(), refusal.getMessage() + remedy);
  }

  static CommandError unanswered(Kind kind, String problem) {
    return new CommandError(
        kind == Kind.LOGIN_REFUSED ? ErrorCode.SASL_AUTHENTICATION_FAILED.toString() : kind.name(),
        switch (kind) {
          case UNREACHABLE -> "The cluster can't be reached: " + problem;
          case TIMED_OUT ->
              "No answer: %s. The cluster may have lost the majority of its controllers."
                  .formatted(problem);
          case DISCONNECTED -> "No answer: " + problem;
          case UNSUPPORTED -> "The node doesn't support this request: " + problem;
          case LOGIN_REFUSED, TLS_REFUSED -> problem;
          case UNREADABLE -> "The node's answer can't be read: " + problem;
        },
        kind == Kind.UNREACHABLE
            ? ". Check that a node runs, or give its address with --bootstrap."
            : "");
  }

  /** Brokers often refuse a request with nothing but the code. */
  private static String withRemedy(String code, String message) {
    if (!code.endsWith("_AUTHORIZATION_FAILED")) {
      return withUnits(message);
    }
    return message
        + (message.endsWith(".") ? "" : ".")
        + " The user lacks a permission. An administrator sees why with 'gofka acls check', and"
        + " can give it with 'gofka acls allow' unless an ACL denies it.";
  }

  /** Brokers take only numbers; the command line reads units. */
  private static String withUnits(String message) {
    Matcher refusal =
        Pattern.compile("Invalid value (.+?) for configuration (\\S+):").matcher(message);
    String hint = refusal.find() ? SettingValues.unitHint(refusal.group(2), refusal.group(1)) : "";
    return hint.isEmpty() ? message : message.replaceFirst("\\.$", "") + hint;
  }

  private static String kind(GofkaException failure) {
    if (failure instanceof GofkaException.Unavailable unavailable) {
      return unavailable.outcomeUnknown() ? "TIMED_OUT" : "UNREACHABLE";
    }
    if (failure instanceof GofkaException.AccessDenied) {
      return "TLS_REFUSED"; // All others have a code.
    }
    return failure instanceof GofkaException.BadData ? "BAD_DATA" : "REFUSED";
  }

  public void print(PrintWriter errors, boolean json) {
    if (json) {
      errors.println(new JsonObject().put("error", json()).encode());
    } else {
      for (int i = 0; i < lines.size(); i++) {
        errors.println(lines.get(i) + (i == lines.size() - 1 ? hint : ""));
      }
    }
    errors.flush();
  }

  JsonObject json() {
    return new JsonObject().put("code", code).put("message", message());
  }
}
