package io.gofka.client.value;

import io.gofka.client.GofkaException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Tells a codec that can't work now from data that it can never read or write. */
public final class CodecFailures {
  /** Causes may form a circle. */
  private static final int MAX_CAUSES = 20;

  /** Not every {@code IOException}: parsers throw those for bad data. */
  private static final List<Class<? extends Throwable>> TEMPORARY =
      List.of(
          GofkaException.Unavailable.class,
          SocketException.class,
          SocketTimeoutException.class,
          UnknownHostException.class,
          ClosedChannelException.class,
          TimeoutException.class,
          io.smallrye.mutiny.TimeoutException.class);

  /** By their names, since a program may run without the module of the JDK's HTTP client. */
  private static final List<String> HTTP_TIMEOUTS =
      List.of("java.net.http.HttpTimeoutException", "java.net.http.HttpConnectTimeoutException");

  private CodecFailures() {}

  /**
   * What the caller of a codec gets.
   *
   * @param problem such as "the key of orders-3@4711 can't be decoded"
   */
  public static GofkaException toUser(String problem, Throwable thrown) {
    return causes(thrown)
            .takeWhile(cause -> !blamesData(cause))
            .anyMatch(CodecFailures::isTemporary)
        ? GofkaException.Unavailable.inCodec(problem + " now: " + describe(thrown), thrown)
        : new GofkaException.BadData(problem + ": " + describe(thrown), thrown);
  }

  /**
   * What a codec has thrown, for a message. A failure of Jackson becomes one line with its
   * position. Goes by the names of classes, so that no Jackson is loaded.
   */
  public static String describe(Throwable thrown) {
    Throwable inner = thrown instanceof UncheckedIOException ? thrown.getCause() : thrown;
    String name = inner.getClass().getName();
    boolean isJackson =
        name.startsWith("com.fasterxml.jackson.") || name.startsWith("tools.jackson.");
    if (!isJackson || thrown.getMessage() == null) {
      return thrown.toString();
    }
    return thrown
        .getMessage()
        .replaceAll(
            "\\[Source: [^\\n]{0,600}?; line: (\\d+), column: (\\d+)]", "line $1, column $2")
        .replaceAll("\\[Source: [^\\n]{0,600}?; byte offset: #(\\w+)]", "byte $1")
        .replaceAll("\\R ?", " ");
  }

  /**
   * Jackson looks up host names that are in the data, so its causes say nothing about a service.
   */
  private static boolean blamesData(Throwable cause) {
    return cause instanceof GofkaException.BadData
        || cause.getClass().getName().startsWith("com.fasterxml.jackson.databind.exc.")
        || cause.getClass().getName().startsWith("tools.jackson.databind.exc.");
  }

  private static boolean isTemporary(Throwable cause) {
    return TEMPORARY.stream().anyMatch(type -> type.isInstance(cause))
        || HTTP_TIMEOUTS.contains(cause.getClass().getName());
  }

  /** Whether a handler has failed because a codec can't work now, however it has wrapped that. */
  public static boolean isOutage(Throwable ofHandler) {
    return causes(ofHandler)
        .takeWhile(cause -> !blamesData(cause))
        .anyMatch(cause -> cause instanceof GofkaException.Unavailable away && away.isInCodec());
  }

  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
