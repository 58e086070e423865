package io.gofka.streams.task;

import io.gofka.common.TopicPartition;
import java.util.List;
import java.util.Map;

/**
 * What an instance knows of its inputs beyond their records: which applications write them, and how
 * far they are complete.
 *
 * @param writers by topic. Each writer holds time back at once, also before its time is known.
 */
public record InputBounds(Map<String, List<Writer>> writers, Check check) {
  public static final InputBounds NONE = new InputBounds(Map.of(), Check.NONE);

  /**
   * @param isTrailed the writer's time can't be read, and it has written nothing for long. The
   *     input's time goes on then, but later by the wait for writers.
   * @param outlook when the wait for it ends, for the status
   */
  public record Writer(String application, boolean isTrailed, String outlook) {}

  /**
   * Times that count for a partition once it is processed up to its end offset.
   *
   * @param times by topic and writer
   * @param completeMs by topic: up to which it has been declared complete
   * @param endOffsets the high watermarks, asked for after the times were known
   */
  public record Check(
      Map<String, Map<String, OutputTime>> times,
      Map<String, Long> completeMs,
      Map<TopicPartition, Long> endOffsets) {
    public static final Check NONE = new Check(Map.of(), Map.of(), Map.of());
  }
}
