package io.gofka.streams.access;

import io.gofka.common.TopicPartition;
import io.gofka.streams.task.Fetched;

/** Fetches partitions, each from its own position. */
public interface Reading {
  /**
   * Called on the loop; never for what was fetched before the last {@link #seek} or {@link
   * #remove}.
   */
  interface Listener {
    /**
     * Of each partition that isn't paused: its records, in order and in pieces of bounded size; and
     * for each fetch that had none, at least about once a second, an answer without.
     */
    void onFetched(Fetched answer);

    /** The leader is away or has changed. It is tried again. */
    void onFetchFailed(TopicPartition partition);

    /** The log has no such offset, or has lost records that were read. It waits for a seek. */
    void onOutOfRange(TopicPartition partition, long offset);

    /** Trying again wouldn't help. */
    void onFailure(TopicPartition partition, Throwable cause);
  }

  /** Begins with a partition, or goes on there. It isn't paused afterwards. */
  void seek(TopicPartition partition, long offset);

  /**
   * No more answers until {@link #resume}. Paused partitions never keep others from being fetched.
   */
  void pause(TopicPartition partition);

  void resume(TopicPartition partition);

  void remove(TopicPartition partition);
}
