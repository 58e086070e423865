package io.gofka.client.group;

import io.gofka.client.connection.Remedy;
import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which offsets are committed next. Only one request is under way at a time, so that an
 * older offset can't replace a newer one; what comes meanwhile waits, and only the newest offset of
 * each partition is sent.
 *
 * @param <O> an offset with all that is committed with it
 */
final class CommitQueue<O> {
  /** Time to try again before whoever wants a commit is told that it has failed. */
  static final int TIMEOUT_MS = 60_000;

  /** So many offsets fit into one record batch of the coordinator's log, with room to spare. */
  static final int MAX_OFFSETS = 5_000;

  /** Maximum number of commits without an answer. */
  static final int MAX_COMMITS = 1_000;

  /**
   * The end of a commit.
   *
   * @param number from {@link #add}
   * @param failure empty when all of its offsets, or newer ones, are committed
   */
  record Done(long number, Optional<ApiException> failure) {}

  private static final class Commit {
    final long number;
    final long deadlineMs;
    final Set<TopicPartition> open;
    Optional<ApiException> failure = Optional.empty();

    Commit(long number, long deadlineMs, Set<TopicPartition> partitions) {
      this.number = number;
      this.deadlineMs = deadlineMs;
      this.open = new HashSet<>(partitions);
    }
  }

  private final List<Commit> commits = new ArrayList<>();
  private final Map<TopicPartition, O> waiting = new HashMap<>();

  /** What the request that is under way contains, except partitions that have moved since. */
  private Map<TopicPartition, O> sent = Map.of();

  private boolean underWay;
  private long lastNumber;

  /** The latest commit whose offsets are in the request that is under way. */
  private long lastSent;

  /**
   * Takes offsets; they replace older ones of the same partitions.
   *
   * @throws IllegalStateException when {@link #MAX_COMMITS} wait already
   */
  long add(Map<TopicPartition, O> offsets, long nowMs) {
    if (commits.size() >= MAX_COMMITS) {
      throw new IllegalStateException(MAX_COMMITS + " commits wait for their answers already");
    }
    waiting.putAll(offsets);
    commits.add(new Commit(++lastNumber, nowMs + TIMEOUT_MS, offsets.keySet()));
    return lastNumber;
  }

  /** The offsets to send now; empty when there are none, or when a request is under way. */
  Map<TopicPartition, O> next() {
    if (underWay || waiting.isEmpty()) {
      return Map.of();
    }
    underWay = true;
    sent = new HashMap<>();
    waiting.entrySet().stream()
        .limit(MAX_OFFSETS)
        .forEach(each -> sent.put(each.getKey(), each.getValue()));
    waiting.keySet().removeAll(sent.keySet());
    lastSent = lastNumber;
    return Map.copyOf(sent);
  }

  /**
   * The answer to the request that is under way. What wasn't committed, but may be later, waits for
   * the next one.
   *
   * @param errors by partition; one that is missing counts as no answer
   */
  List<Done> onAnswer(Map<TopicPartition, ErrorCode> errors, long nowMs) {
    underWay = false;
    sent.forEach(
        (partition, offset) -> {
          ErrorCode error = errors.getOrDefault(partition, ErrorCode.REQUEST_TIMED_OUT);
          if (error == ErrorCode.NONE) {
            close(partition, lastSent, Optional.empty());
          } else if (Remedy.of(ApiKey.OFFSET_COMMIT, error) != Remedy.GIVE_UP) {
            waiting.putIfAbsent(partition, offset);
          } else {
            close(partition, lastSent, Optional.of(refused(partition, error)));
          }
        });
    sent = Map.of();
    return done(nowMs);
  }

  private static ApiException refused(TopicPartition partition, ErrorCode error) {
    return new ApiException(
        error, "the offset of " + Names.some(Set.of(partition)) + " can't be committed: " + error);
  }

  /** These partitions don't belong to the member any more. */
  List<Done> drop(Collection<TopicPartition> partitions, long nowMs) {
    sent = new HashMap<>(sent);
    sent.keySet().removeAll(partitions);
    waiting.keySet().removeAll(partitions);
    for (TopicPartition partition : partitions) {
      close(partition, lastNumber, Optional.of(moved(partition)));
    }
    return done(nowMs);
  }

  static ApiException moved(TopicPartition partition) {
    return new ApiException(
        ErrorCode.ILLEGAL_GENERATION,
        Names.some(Set.of(partition))
            + " doesn't belong to this member any more, so its offset can't be committed");
  }

  private void close(TopicPartition partition, long upTo, Optional<ApiException> failure) {
    for (Commit commit : commits) {
      if (commit.number <= upTo && commit.open.remove(partition) && failure.isPresent()) {
        commit.failure = failure;
      }
    }
  }

  /** The commits that have ended, or have waited for too long. */
  private List<Done> done(long nowMs) {
    List<Done> done = new ArrayList<>();
    for (Commit commit : List.copyOf(commits)) {
      if (!commit.open.isEmpty() && nowMs >= commit.deadlineMs) {
        commit.failure =
            Optional.of(
                new ApiException(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "offsets of " + Names.some(commit.open) + " could not be committed in time"));
        commit.open.clear();
      }
      if (commit.open.isEmpty()) {
        commits.remove(commit);
        done.add(new Done(commit.number, commit.failure));
      }
    }
    return done;
  }
}
