package io.gofka.streams.task;

import io.gofka.streams.operator.Times;

/**
 * How far an output has been committed. Either time may be {@link Times#NONE}.
 *
 * @param timeMs later records have no earlier timestamp, unless the input is out of order
 * @param completeMs the same without that exception: the input has been declared complete
 */
public record OutputTime(long timeMs, long completeMs) {
  public static final OutputTime NONE = at(Times.NONE);

  public static OutputTime at(long timeMs) {
    return new OutputTime(timeMs, Times.NONE);
  }

  public OutputTime max(OutputTime other) {
    return new OutputTime(Math.max(timeMs, other.timeMs), Math.max(completeMs, other.completeMs));
  }

  public OutputTime min(OutputTime other) {
    return new OutputTime(Math.min(timeMs, other.timeMs), Math.min(completeMs, other.completeMs));
  }
}
