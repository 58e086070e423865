package io.gofka.cli.text;

import io.gofka.client.Position;
import io.gofka.common.Units;
import io.gofka.tools.inspect.TimeText;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads a place in a topic as it is given on the command line. */
public final class PositionText {
  /** The forms, for the descriptions of options. */
  public static final String FORMS =
      "earliest, latest, an offset such as 4711, an age such as 1h, or a time such as"
          + " 2026-01-01T09:14 or @1767258840000 (milliseconds since 1970)";

  private static final Pattern OFFSET = Pattern.compile("\\d{1,18}");

  private PositionText() {}

  /** Empty when the text has none of the {@link #FORMS}. */
  public static Optional<Position> parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "earliest", "beginning", "oldest", "start" -> Optional.of(Position.earliest());
      case "latest", "end", "now", "newest" -> Optional.of(Position.latest());
      default ->
          OFFSET.matcher(text).matches()
              ? Optional.of(Position.offset(Long.parseLong(text)))
              : Units.durationMs(text)
                  .map(Duration::ofMillis)
                  .map(Position::ago)
                  .or(() -> TimeText.parse(text, ZoneId.systemDefault()).map(Position::at));
    };
  }
}
