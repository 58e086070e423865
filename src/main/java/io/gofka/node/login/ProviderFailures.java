package io.gofka.node.login;

import io.gofka.dashboard.call.Refused;
import io.vertx.core.json.DecodeException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Turns a failed request to the provider into a sentence without tokens. */
final class ProviderFailures {
  /** The errors of RFC 6749 that a second try doesn't change. Vert.x puts the error first. */
  private static final Pattern FINAL =
      Pattern.compile(
          "(?s)(invalid_(request|client|grant|scope)|unauthorized_client|unsupported_grant_type"
              + "|access_denied|(interaction|login|consent)_required)(: .*)?");

  /** A provider may quote tokens that this node hasn't sent. */
  private static final Pattern LIKE_A_TOKEN = Pattern.compile("[\\w+=-]{32,}");

  private static final int MAX_CHARS = 300;

  private ProviderFailures() {}

  /**
   * @param sent the secrets in the request
   */
  static Refused of(String issuer, Throwable cause, List<String> sent) {
    if (cause instanceof Refused refused) {
      return refused;
    }
    String reason = reason(KeyDownload.explained(cause));
    boolean isFinal = FINAL.matcher(reason).matches();
    for (String secret : sent) {
      reason = reason.replace(secret, "[hidden]");
    }
    reason =
        LIKE_A_TOKEN.matcher(reason).replaceAll("[hidden]").replaceAll("[\\s\\p{Cntrl}]+", " ");
    reason = reason.substring(0, Math.min(reason.length(), MAX_CHARS));
    if (!isFinal) {
      return Refused.unavailable("The provider " + issuer + " can't be used: " + reason);
    }
    boolean aboutClient = reason.matches("(invalid|unauthorized)_client.*");
    return new Refused(
        Refused.Kind.NOT_LOGGED_IN,
        "The provider has refused the login ("
            + reason
            + ")."
            + (aboutClient ? " Check login.oauth.page.client_id and client_secret." : ""));
  }

  private static String reason(Throwable cause) {
    if (cause instanceof TimeoutException) {
      return "it has not answered within " + KeyDownload.TIMEOUT_MS / 1_000 + " s";
    }
    if (cause instanceof DecodeException) {
      return "its answer is not a JSON object"; // The parser's message quotes the answer.
    }
    String message = cause.getMessage();
    return message == null || message.isBlank() ? "it sends neither tokens nor a reason" : message;
  }
}
