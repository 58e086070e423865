package io.gofka.streams.task;

import io.gofka.streams.operator.Times;
import io.gofka.streams.state.UnknownFormatException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a task is in an input.
 *
 * @param offset the next one to read
 * @param timeMs the time of the input there, or {@link Times#NONE}
 * @param byClock that time comes from other partitions or the wall clock, and not from a record
 * @param waiting of a repartition topic: names what the task has read, and keeps in its state for a
 *     join. A release that doesn't know that state stops at the metadata.
 */
public record InputOffset(long offset, long timeMs, boolean byClock, List<Waiting> waiting) {
  /** A queue. Its items have numbers from {@code first} on, and below {@code next}. */
  public record Waiting(String name, long first, long next) {
    private static final Pattern FORMAT = Pattern.compile("([^@]+)@(\\d{1,18})-(\\d{1,18})");

    private static Waiting parse(String text) {
      var parts = FORMAT.matcher(text);
      if (!parts.matches()) {
        throw new UnknownFormatException("a committed offset names the queue '" + text + "'");
      }
      return new Waiting(
          parts.group(1), Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
    }

    private String text() {
      return name + "@" + first + "-" + next;
    }
  }

  private static final String PREFIX = "gofka-streams/";
  private static final Pattern FORMAT_1 =
      Pattern.compile(PREFIX + "1(?: (-?\\d{1,18})( clock)?)?(?: waiting (\\S+))?");

  public InputOffset(long offset, long timeMs, boolean byClock) {
    this(offset, timeMs, byClock, List.of());
  }

  InputOffset withWaiting(List<Waiting> queues) {
    return new InputOffset(offset, timeMs, byClock, List.copyOf(queues));
  }

  Optional<Waiting> waitingIn(String name) {
    return waiting.stream().filter(queue -> queue.name().equals(name)).findFirst();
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
        parts.group(3) == null
            ? List.of()
            : Arrays.stream(parts.group(3).split(",")).map(Waiting::parse).toList());
  }

  /** What is committed with the offset: the number of the format, and the time. */
  public String metadata() {
    return PREFIX
        + "1"
        + (hasTime() ? " " + timeMs + (byClock ? " clock" : "") : "")
        + (waiting.isEmpty()
            ? ""
            : " waiting " + String.join(",", waiting.stream().map(Waiting::text).toList()));
  }

  public boolean hasTime() {
    return timeMs != Times.NONE;
  }
}
