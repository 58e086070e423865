package io.gofka.log.shard.leader;

import io.gofka.log.replica.LeaderMessage;
import io.gofka.log.replica.LeaderMessage.Pushed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits what one shard has in flight to one follower's broker. Bytes count from when they are
 * queued until they are written to the stream. Partitions whose follower is behind are read from
 * the log files in turns, and may use at most half of the limit, so that they don't delay
 * partitions that are nearly caught up.
 */
final class PushChannel {
  /** Limit for all partitions; the last push may exceed it. */
  static final int MAX_BYTES = 4 << 20;

  /** Limit for records read from files. */
  static final int MAX_FILE_BYTES = MAX_BYTES / 2;

  /**
   * Messages are sent in groups of about this size; each one frees its part of the limit when it is
   * written.
   */
  static final int MESSAGE_BYTES = 512 * 1024;

  private final int followerId;
  private final SharedWindow sharedWindow = new SharedWindow();
  private final Deque<PushFeed> lagging = new ArrayDeque<>();
  private final Set<PushFeed> watermarksDue = new LinkedHashSet<>();
  private List<LeaderMessage> outgoing = new ArrayList<>();
  private long bytes;
  private long fileBytes;
  private long outgoingFileBytes;
  private long watermarksDelayMs;
  private boolean sendDue;

  /**
   * Messages that are sent together.
   *
   * @param bytes size of their records
   * @param fileBytes the part of it that was read from files
   */
  record Batch(List<LeaderMessage> messages, long bytes, long fileBytes) {}

  PushChannel(int followerId) {
    this.followerId = followerId;
  }

  int followerId() {
    return followerId;
  }

  SharedWindow sharedWindow() {
    return sharedWindow;
  }

  boolean hasRoomFor(int more) {
    return bytes == 0 || bytes + more <= MAX_BYTES;
  }

  boolean hasRoomForFiles() {
    return bytes < MAX_BYTES && fileBytes < MAX_FILE_BYTES;
  }

  // ---- queued messages

  void add(LeaderMessage message) {
    outgoing.add(message);
  }

  void add(Pushed pushed, boolean fromFile) {
    int size = pushed.records().readableBytes();
    bytes += size;
    if (fromFile) {
      fileBytes += size;
      outgoingFileBytes += size;
    }
    outgoing.add(pushed);
  }

  /** True for the first caller since the last sending, which has to schedule the next one. */
  boolean takeSendDue() {
    boolean take = !sendDue;
    sendDue = true;
    return take;
  }

  /** Removes all queued messages and returns them in groups. */
  List<Batch> takeOutgoing() {
    sendDue = false;
    if (outgoing.isEmpty()) {
      return List.of();
    }
    List<Batch> batches = new ArrayList<>(1);
    long fileBytesLeft = outgoingFileBytes;
    int from = 0;
    long size = 0;
    for (int i = 0; i < outgoing.size(); i++) {
      size += outgoing.get(i) instanceof Pushed pushed ? pushed.records().readableBytes() : 0;
      if (size >= MESSAGE_BYTES || i == outgoing.size() - 1) {
        // Which of the messages these are doesn't matter, only the total does.
        long ofFiles = Math.min(fileBytesLeft, size);
        fileBytesLeft -= ofFiles;
        batches.add(new Batch(List.copyOf(outgoing.subList(from, i + 1)), size, ofFiles));
        from = i + 1;
        size = 0;
      }
    }
    outgoing = new ArrayList<>();
    outgoingFileBytes = 0;
    return batches;
  }

  /** The messages were written to the stream, or dropped. */
  void gone(Batch batch) {
    bytes -= batch.bytes();
    fileBytes -= batch.fileBytes();
    for (LeaderMessage message : batch.messages()) {
      if (message instanceof Pushed pushed) {
        pushed.records().release();
      }
    }
  }

  // ---- partitions that are behind

  /** The feed needs records from the log files; it takes turns with others. */
  void enqueue(PushFeed feed) {
    if (!feed.isBusy() && !feed.isEnded()) {
      feed.queued(true);
      lagging.add(feed);
    }
  }

  /** The next feed in turn; null when there is none. */
  PushFeed nextLagging() {
    PushFeed feed = lagging.poll();
    while (feed != null && feed.isEnded()) {
      feed.queued(false);
      feed = lagging.poll();
    }
    if (feed != null) {
      feed.queued(false);
    }
    return feed;
  }

  // ---- partitions with a new high watermark

  /**
   * True when the caller has to schedule the messages: no call since the last {@link
   * #takeWatermarksDue} had such a short delay.
   */
  boolean addWatermarkDue(PushFeed feed, long delayMs) {
    boolean isShortest = watermarksDue.isEmpty() || delayMs < watermarksDelayMs;
    if (isShortest) {
      watermarksDelayMs = delayMs;
    }
    watermarksDue.add(feed);
    return isShortest;
  }

  List<PushFeed> takeWatermarksDue() {
    List<PushFeed> taken = List.copyOf(watermarksDue);
    watermarksDue.clear();
    return taken;
  }
}
