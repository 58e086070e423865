package io.gofka.cli.backup;

import io.gofka.backup.format.PointName;
import io.gofka.cli.CommandOutput;
import io.gofka.cli.text.Ages;
import io.gofka.cli.text.Times;
import io.gofka.common.Clock;
import io.gofka.common.Units;
import io.gofka.tools.inspect.TimeText;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.OptionalLong;

/** Reads the times in options, and shows the times of points. */
final class BackupTimes {
  static final String AT =
      "The last point that was written by this time: an age such as 2h, a time such as 2027-01-01T09:14, or latest, which is the default.";

  private BackupTimes() {}

  static long durationMs(CommandOutput output, String option, String text) {
    return Units.durationMs(text)
        .filter(ms -> ms > 0)
        .orElseThrow(
            () ->
                output.mistake(
                    option + " takes a duration such as 5m, 1h or 7d; not '" + text + "'"));
  }

  /**
   * Empty for the latest point.
   *
   * @param text null if {@code --at} isn't given
   */
  static OptionalLong at(CommandOutput output, String text) {
    return at(output, "--at", text);
  }

  static OptionalLong at(CommandOutput output, String option, String text) {
    if (text == null || text.equals("latest")) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        Units.durationMs(text)
            .map(ageMs -> Clock.SYSTEM.timestampMs() - ageMs)
            .or(() -> TimeText.parse(text, ZoneId.systemDefault()).map(Instant::toEpochMilli))
            .orElseThrow(
                () ->
                    output.mistake(
                        option
                            + " takes latest, an age such as 2h, or a time such as 2027-01-01T09:14; not '"
                            + text
                            + "'")));
  }

  /** In a form that {@code --at} takes. */
  static String time(PointName point) {
    return Times.text(Instant.ofEpochMilli(point.timestampMs()), ZoneId.systemDefault());
  }

  /** Negative for a time in the future. */
  static String age(long timestampMs) {
    Duration age = Duration.ofMillis(Clock.SYSTEM.timestampMs() - timestampMs);
    return (age.isNegative() ? "-" : "") + Ages.text(age.abs());
  }

  static JsonObject json(PointName point) {
    return JsonObject.of(
        "point",
        point.toString(),
        "time",
        Instant.ofEpochMilli(point.timestampMs()).toString(),
        "complete",
        point.isComplete());
  }
}
