package io.gofka.tools.doctor;

import io.gofka.client.connection.Failures;
import io.gofka.common.Counts;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** Parts of the sentences of findings. */
public final class Words {
  private static final int MAX_NAMED = 5;

  private Words() {}

  /** The first names, and the number of the others. */
  public static String list(Collection<?> names) {
    String first =
        names.stream().limit(MAX_NAMED).map(String::valueOf).collect(Collectors.joining(", "));
    int more = names.size() - MAX_NAMED;
    return more > 0 ? first + " and " + Counts.text(more) + " more" : first;
  }

  /** Such as {@code topic a} or {@code topics a, b}. */
  public static String named(String kind, Collection<?> names) {
    return kind + (names.size() == 1 ? " " : "s ") + list(names);
  }

  /** Such as {@code 2031-05-04 10:30 UTC}. */
  public static String time(Instant time) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT)
        .format(time.atOffset(ZoneOffset.UTC));
  }

  /** The message of a failure of the client, without a full stop. */
  public static String reason(Throwable failure) {
    Throwable cause = Failures.original(failure);
    boolean isLate =
        cause instanceof java.util.concurrent.TimeoutException
            || cause instanceof io.smallrye.mutiny.TimeoutException;
    return isLate
        ? "no answer in time"
        : Objects.requireNonNullElse(cause.getMessage(), cause.toString()).replaceFirst("\\.$", "");
  }
}
