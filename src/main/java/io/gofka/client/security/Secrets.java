package io.gofka.client.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gofka.client.connection.ChangingSecret;
import io.gofka.client.connection.ChangingSecret.Limits;
import io.gofka.client.connection.ChangingSecret.Value;
import io.gofka.client.connection.ClientException;
import io.gofka.client.connection.ClientException.Kind;
import io.gofka.client.connection.ClientSettings.Pauses;
import io.gofka.client.connection.Login;
import io.gofka.client.connection.Secret;
import io.gofka.common.Clock;
import io.smallrye.mutiny.Uni;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Passwords and tokens that the user's code or a file has. They are read at each login. */
public final class Secrets {
  static final int MAX_BYTES = 1 << 20;

  private static final Limits LIMITS = new Limits(15_000, new Pauses(100, 1_000));

  private Secrets() {}

  public static Secret password(Uni<String> password) {
    Objects.requireNonNull(password, "password");
    return changing(
        "the Uni of the password",
        () -> new Value(Login.requireText(await(password), "password"), 0, Value.FOR_EVER));
  }

  /**
   * @param name of the source, for messages
   * @param password may block; its IllegalArgumentException refuses the login
   */
  public static Secret password(String name, Supplier<String> password) {
    return changing(
        name,
        () -> {
          try {
            return new Value(Login.requireText(password.get(), "password"), 0, Value.FOR_EVER);
          } catch (IllegalArgumentException none) {
            throw refusal(none.getMessage());
          }
        });
  }

  public static Secret token(Uni<String> token) {
    Objects.requireNonNull(token, "token");
    return changing("the Uni of the token", () -> token(await(token)));
  }

  static Secret token(Path file) {
    return changing(
        "the token file " + file,
        () -> {
          try (InputStream in = Files.newInputStream(file)) {
            return token(new String(in.readNBytes(MAX_BYTES), UTF_8));
          } catch (IOException unreadable) {
            throw refusal(Files.exists(file) ? "it can't be read" : "it doesn't exist");
          }
        });
  }

  private static Secret changing(String name, Callable<Value> source) {
    return new ChangingSecret(name, source, LIMITS, Clock.SYSTEM);
  }

  private static String await(Uni<String> secret) throws InterruptedException {
    CompletableFuture<String> answer = secret.subscribeAsCompletionStage();
    try {
      return Objects.requireNonNullElse(answer.get(), "");
    } catch (ExecutionException failed) {
      throw new ClientException(Kind.UNREACHABLE, "it has failed with " + failed.getCause());
    } finally {
      answer.cancel(false);
    }
  }

  /** Checks the characters (RFC 7628), and finds the expiry if it is a JWT. */
  static Value token(String text) {
    String token = text.strip();
    if (!token.matches("[\\x21-\\x7e]+")) {
      throw refusal("a bearer token must be ASCII text without spaces, and not empty");
    }
    try {
      byte[] claims = Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]);
      long expiresMs = new JsonObject(new String(claims, UTF_8)).getLong("exp") * 1_000;
      return new Value(token, 0, expiresMs - Clock.SYSTEM.timestampMs());
    } catch (RuntimeException noJwt) {
      return new Value(token, 0, Value.FOR_EVER);
    }
  }

  static ClientException refusal(String why) {
    return new ClientException(Kind.LOGIN_REFUSED, why);
  }
}
