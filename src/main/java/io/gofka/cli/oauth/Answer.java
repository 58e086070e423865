package io.gofka.cli.oauth;

import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An answer of the issuer. Its fields are checked as they are read. */
final class Answer {
  private static final int MAX_SHOWN_CHARS = 300;

  private final String source;
  private final int status;
  private final JsonObject fields;
  private final List<String> secrets;

  /**
   * @param source the URL, for messages
   * @param secrets of the request, which the issuer may quote
   */
  Answer(String source, int status, byte[] body, List<String> secrets) {
    this.source = source;
    this.status = status;
    this.fields = json(body);
    this.secrets = secrets;
  }

  /** Empty for other content. The parser's message is dropped, because it can quote a token. */
  static JsonObject json(byte[] bytes) {
    try {
      return new JsonObject(new String(bytes, UTF_8));
    } catch (DecodeException | ClassCastException noObject) {
      return new JsonObject();
    }
  }

  /** A foreign text in one short line, without characters that a terminal would obey. */
  static String shown(String text) {
    String line = text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ");
    return line.length() > MAX_SHOWN_CHARS ? line.substring(0, MAX_SHOWN_CHARS) + "…" : line;
  }

  /** The error code of RFC 6749, 5.2; the empty text if there is none. */
  String error() {
    return text("error").orElse("");
  }

  boolean isNotFound() {
    return status == HTTP_NOT_FOUND;
  }

  /** Throws unless the request has succeeded. */
  Answer successful() {
    if (status == HTTP_OK && error().isEmpty()) {
      return this;
    }
    if (status >= 300 && status < 400) {
      throw refusal("redirects (status " + status + "), and redirects are not followed");
    }
    boolean isTemporary = status >= 500 || status == 408 || status == 429;
    throw new ClientException(
        isTemporary ? Kind.UNREACHABLE : Kind.LOGIN_REFUSED,
        source + " answers with the status " + status + reason());
  }

  private String reason() {
    String reason =
        Stream.of("error", "error_description")
            .flatMap(field -> text(field).stream())
            .map(text -> ", " + text)
            .collect(Collectors.joining());
    for (String secret : secrets) {
      reason = reason.replace(secret, "[hidden]");
    }
    return shown(reason).replaceFirst("\\.$", "");
  }

  Optional<String> text(String field) {
    return fields.getValue(field) instanceof String text && !text.isEmpty()
        ? Optional.of(text)
        : Optional.empty();
  }

  boolean lists(String field, String value) {
    return fields.getValue(field) instanceof JsonArray values && values.contains(value);
  }

  /** A token or code: printable ASCII. */
  Optional<String> code(String field) {
    Optional<String> code = text(field);
    if (code.isPresent() && !code.get().matches("[\\x20-\\x7e]+")) {
      throw refusal("answers with other characters than printable ASCII in " + field);
    }
    return code;
  }

  Optional<URI> url(String field) {
    return code(field)
        .map(
            text ->
                IssuerSettings.safeUrl(text)
                    .orElseThrow(
                        () ->
                            refusal("names " + shown(text) + " as " + field + "; it needs https")));
  }

  /** A time in seconds, converted to milliseconds. Some issuers write numbers as strings. */
  Optional<Long> millis(String field) {
    return Optional.of(String.valueOf(fields.getValue(field)))
        .filter(seconds -> seconds.matches("\\d{1,12}"))
        .map(seconds -> Long.parseLong(seconds) * 1_000);
  }

  ClientException missing(String field) {
    return refusal("answers without " + field);
  }

  /**
   * @param what follows the URL as its predicate
   */
  ClientException refusal(String what) {
    return new ClientException(Kind.LOGIN_REFUSED, source + " " + what);
  }
}
