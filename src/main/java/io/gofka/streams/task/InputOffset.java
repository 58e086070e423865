package io.gofka.streams.task;

import io.gofka.streams.operator.Times;
import io.gofka.streams.state.UnknownFormatException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Where a task is in an input.
 *
 * @param offset the next one to read
 * @param timeMs the time of the input there, or {@link Times#NONE}
 * @param byClock that time comes from the topic's clock or the wall clock, and not from a record
 * @param waiting of a repartition topic: names what the task has read, and keeps in its state for a
 *     join. A release that doesn't know that state stops at the metadata.
 */
public record InputOffset(long offset, long timeMs, boolean byClock, List<String> waiting) {
  private static final String PREFIX = "gofka-streams/";
  private static final Pattern FORMAT_1 =
      Pattern.compile(PREFIX + "1(?: (-?\\d{1,18})( clock)?)?(?: waiting (\\S+))?");

  public InputOffset(long offset, long timeMs, boolean byClock) {
    this(offset, timeMs, byClock, List.of());
  }

  InputOffset withWaiting(List<String> names) {
    return new InputOffset(offset, timeMs, byClock, List.copyOf(names));
  }

  /** Without a time yet. */
  public static InputOffset at(long offset) {
    return new InputOffset(offset, Times.NONE, false);
  }

  /**
   * A committed offset. One that a tool has set has no time.
   *
   * @throws UnknownFormatException when a later release has committed it
   */
  public static InputOffset parse(long offset, String metadata) {
    if (metadata == null || !metadata.startsWith(PREFIX)) {
      return at(offset);
    }
    var parts = FORMAT_1.matcher(metadata);
    if (!parts.matches()) {
      throw new UnknownFormatException("a committed offset has the metadata '" + metadata + "'");
    }
    return new InputOffset(
        offset,
        parts.group(1) == null ? Times.NONE : Long.parseLong(parts.group(1)),
        parts.group(2) != null,
        parts.group(3) == null ? List.of() : List.of(parts.group(3).split(",")));
  }

  /** What is committed with the offset: the number of the format, and the time. */
  public String metadata() {
    return PREFIX
        + "1"
        + (hasTime() ? " " + timeMs + (byClock ? " clock" : "") : "")
        + (waiting.isEmpty() ? "" : " waiting " + String.join(",", waiting));
  }

  public boolean hasTime() {
    return timeMs != Times.NONE;
  }
}
