package io.gofka.metadata.image;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The state of a topic that a mirror has created.
 *
 * <pre>
 * COPYING --> ENDING --> PROMOTED        COPYING --> STOPPED --force--> ENDING
 * </pre>
 *
 * @param topicId in this cluster
 * @param mirror its name; {@link #NO_MIRROR} for a promoted topic whose mirror is removed
 * @param sourceTopicId zero if the source has no topic ids
 * @param detail what was found when the topic was stopped, for users; otherwise empty
 * @param completeAtMs wall clock: when the copy began, or last had all that the source had
 * @param unsure whether a compacted topic may have missed deletions
 * @param unsureAtMs wall clock: when a leader last reported that; 0 for never
 * @param skips by partition: what the source deleted before it was copied
 * @param endedPartitions while ENDING: those whose leaders have reported their end
 * @param firstProducerId of a topic from a backup, whose batches may have this cluster's lower ids;
 *     otherwise 0
 */
public record MirroredTopicImage(
    UUID topicId,
    String mirror,
    UUID sourceTopicId,
    State state,
    StopReason reason,
    String detail,
    long completeAtMs,
    boolean unsure,
    long unsureAtMs,
    Map<Integer, Skip> skips,
    Set<Integer> endedPartitions,
    long firstProducerId) {
  public static final String NO_MIRROR = "";

  public enum State {
    COPYING(0),
    STOPPED(1),
    ENDING(2),
    PROMOTED(3);

    private final byte code;

    State(int code) {
      this.code = (byte) code;
    }

    public byte code() {
      return code;
    }

    public static State of(byte code) {
      return find(values(), State::code, code, "state of a mirrored topic");
    }
  }

  public enum StopReason {
    NONE(0),
    /** The source has lost records that are here. */
    DIVERGED(1),
    /** The topic was deleted at the source, or created again. */
    DELETED(2),
    /** The source has a magic below 2, which releases up to 0.4.0 can't copy. */
    OLD_FORMAT(3);

    private final byte code;

    StopReason(int code) {
      this.code = (byte) code;
    }

    public byte code() {
      return code;
    }

    public static StopReason of(byte code) {
      return find(values(), StopReason::code, code, "reason to stop a mirrored topic");
    }
  }

  /**
   * @param count of the skipped offsets
   * @param endOffset after the last of them, so that a repeated report isn't counted again
   */
  public record Skip(long count, long endOffset) {}

  public MirroredTopicImage {
    skips = TreePMap.from(skips);
    endedPartitions = TreePSet.from(endedPartitions);
  }

  private static <T> T find(T[] values, Function<T, Byte> codeOf, byte code, String what) {
    for (T value : values) {
      if (codeOf.apply(value) == code) {
        return value;
      }
    }
    throw new IllegalArgumentException("there is no " + what + " with the code " + code);
  }

  /** A topic whose copy begins. */
  public static MirroredTopicImage copying(
      UUID topicId, String mirror, UUID sourceTopicId, long timestampMs) {
    return new MirroredTopicImage(
        topicId,
        mirror,
        sourceTopicId,
        State.COPYING,
        StopReason.NONE,
        "",
        timestampMs,
        false,
        0,
        Map.of(),
        Set.of(),
        0);
  }

  /** Whether clients can't write to it. */
  public boolean isReadOnly() {
    return state != State.PROMOTED;
  }

  public MirroredTopicImage with(State next, Set<Integer> ended) {
    return new MirroredTopicImage(
        topicId,
        mirror,
        sourceTopicId,
        next,
        reason,
        detail,
        completeAtMs,
        unsure,
        unsureAtMs,
        skips,
        ended,
        firstProducerId);
  }

  public MirroredTopicImage stopped(StopReason why, String found) {
    return new MirroredTopicImage(
        topicId,
        mirror,
        sourceTopicId,
        State.STOPPED,
        why,
        found,
        completeAtMs,
        unsure,
        unsureAtMs,
        skips,
        endedPartitions,
        firstProducerId);
  }

  public MirroredTopicImage withCompleteness(long timestampMs, boolean isUnsure) {
    return new MirroredTopicImage(
        topicId,
        mirror,
        sourceTopicId,
        state,
        reason,
        detail,
        timestampMs,
        isUnsure,
        unsureAtMs,
        skips,
        endedPartitions,
        firstProducerId);
  }

  public MirroredTopicImage unsureAt(long timestampMs) {
    return new MirroredTopicImage(
        topicId,
        mirror,
        sourceTopicId,
        state,
        reason,
        detail,
        completeAtMs,
        true,
        Math.max(unsureAtMs, timestampMs),
        skips,
        endedPartitions,
        firstProducerId);
  }

  /** Wall clock: the source's earlier deletions are here, or the next comparison checks them. */
  public long accountedUntilMs() {
    return Math.max(completeAtMs, unsureAtMs);
  }

  /** Counts those offsets of the range that aren't counted yet. */
  public MirroredTopicImage withSkip(int partition, long startOffset, long endOffset) {
    Skip before = skips.getOrDefault(partition, new Skip(0, 0));
    long more = endOffset - Math.max(startOffset, before.endOffset);
    if (more <= 0) {
      return this;
    }
    var all = TreePMap.from(skips).plus(partition, new Skip(before.count + more, endOffset));
    return new MirroredTopicImage(
        topicId,
        mirror,
        sourceTopicId,
        state,
        reason,
        detail,
        completeAtMs,
        unsure,
        unsureAtMs,
        all,
        endedPartitions,
        firstProducerId);
  }

  public MirroredTopicImage withFirstProducerId(long first) {
    return new MirroredTopicImage(
        topicId,
        mirror,
        sourceTopicId,
        state,
        reason,
        detail,
        completeAtMs,
        unsure,
        unsureAtMs,
        skips,
        endedPartitions,
        first);
  }

  MirroredTopicImage withoutMirror() {
    return new MirroredTopicImage(
        topicId,
        NO_MIRROR,
        sourceTopicId,
        state,
        reason,
        detail,
        completeAtMs,
        unsure,
        unsureAtMs,
        skips,
        endedPartitions,
        firstProducerId);
  }
}
