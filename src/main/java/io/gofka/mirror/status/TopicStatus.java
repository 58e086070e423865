package io.gofka.mirror.status;

import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.metadata.image.MirroredTopicImage.StopReason;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorPartition;
import io.gofka.protocol.message.DescribeMirrorsResponse.DescribedMirrorTopic;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One topic of a mirror. The lags are empty unless the topic is followed and they are known for all
 * its partitions.
 *
 * @param partitions 0 for a topic that the mirror hasn't created
 * @param offsetsBehind as of the source's last answers
 * @param behindMs the topic has all that the source had this long ago
 * @param answerAgeMs since the oldest of these answers
 * @param skipped offsets that the source deleted before they were copied
 * @param notes causes and remedies, in sentences
 */
public record TopicStatus(
    String name,
    int partitions,
    TopicState state,
    OptionalLong offsetsBehind,
    OptionalLong behindMs,
    OptionalLong answerAgeMs,
    long skipped,
    List<String> notes) {

  /**
   * @param isMirrorPaused whether the manager can't read the source
   * @param problems of the manager with this topic
   */
  static TopicStatus of(DescribedMirrorTopic topic, boolean isMirrorPaused, List<String> problems) {
    boolean isCopied = topic.state() == State.COPYING.code();
    int missing = isCopied ? topic.partitionCount() - topic.partitions().size() : 0;
    String failure =
        topic.partitions().stream()
            .map(partition -> partition.problem())
            .filter(problem -> isCopied && !problem.isEmpty())
            .findFirst()
            .orElse("");
    TopicState state =
        TopicState.of(
            State.of(topic.state()),
            StopReason.of(topic.stopReason()),
            topic.unsure(),
            isMirrorPaused || !failure.isEmpty());
    Stream<String> notes =
        Stream.of(
            state.isStopped() ? sentence(topic.detail()) + " " + state.remedy() : state.remedy(),
            isMirrorPaused ? "" : sentence(failure),
            missing > 0
                ? "The lag is unknown, because a partition's leader here doesn't answer."
                : "",
            skipped(topic.skipped()));
    boolean isKnown = isCopied && missing == 0;
    return new TopicStatus(
        topic.name(),
        topic.partitionCount(),
        state,
        isKnown ? offsetsBehind(topic) : OptionalLong.empty(),
        isKnown ? behindMs(topic) : OptionalLong.empty(),
        isKnown ? ofAll(topic, partition -> partition.answerAgeMs()).max() : OptionalLong.empty(),
        topic.skipped(),
        Stream.concat(notes.filter(note -> !note.isEmpty()), problems.stream()).toList());
  }

  static TopicStatus notCreated(String name, TopicState state, List<String> problems) {
    OptionalLong none = OptionalLong.empty();
    return new TopicStatus(name, 0, state, none, none, none, 0, problems);
  }

  /** Of the partitions that are listed; empty until the source has answered for each. */
  public static OptionalLong offsetsBehind(DescribedMirrorTopic topic) {
    return ofAll(topic, partition -> partition.offsetsBehind()).reduce(Long::sum);
  }

  /**
   * Of the partitions that are listed. Until a leader has caught up, the time in the metadata
   * counts. That is an upper bound, and goes on growing if the source never answers.
   */
  public static OptionalLong behindMs(DescribedMirrorTopic topic) {
    return topic.partitions().stream()
        .mapToLong(it -> it.completeAgeMs() < 0 ? topic.storedCompleteAgeMs() : it.completeAgeMs())
        .max();
  }

  /** No values if one is unknown. */
  private static LongStream ofAll(
      DescribedMirrorTopic topic, ToLongFunction<DescribedMirrorPartition> value) {
    return topic.partitions().stream().mapToLong(value).allMatch(one -> one >= 0)
        ? topic.partitions().stream().mapToLong(value)
        : LongStream.empty();
  }

  private static String skipped(long offsets) {
    return offsets == 0
        ? ""
        : String.format(
            Locale.ROOT,
            "The source deleted records before they were copied. Skipped: %,d. A longer retention"
                + " there prevents this.",
            offsets);
  }

  /** Messages of the client lack a full stop. Their first word may be a name, and stays. */
  static String sentence(String text) {
    return text.isEmpty() || text.endsWith(".") ? text : text + ".";
  }
}
