package io.gofka.dashboard.cluster;

import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageChange;
import io.gofka.metadata.image.TopicImage;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a node remembers of its cluster also while nobody looks: the last events, and how the
 * metadata was after each change. Images share what hasn't changed, so one costs little; their
 * number and the number of changed partitions are limited.
 */
public final class ClusterMemory {
  private static final int MOST_IMAGES = 500;
  private static final int MOST_PARTITIONS = 200_000;

  /** Told events that are repeated to other nodes. */
  private static final int MOST_TOLD = 50;

  /** The metadata from a time on, in milliseconds since 1970. */
  record Past(long sinceMs, ClusterImage image, int partitions) {}

  private final EventLog log = new EventLog();
  private final MetadataEvents metadata = new MetadataEvents(log);
  private final Deque<Past> images = new ArrayDeque<>();
  private final TreeMap<Long, ReportedEvents.Event> told = new TreeMap<>();
  private int partitions;
  private long sinceMs;

  /** The memory begins with this state. */
  public void begin(ClusterImage image, long atMs) {
    sinceMs = atMs;
    metadata.begin(image);
    remember(image, 0, atMs);
  }

  public void onChange(ImageChange change, long atMs) {
    if (images.isEmpty()) {
      return; // Older than the state that it begins with.
    }
    ClusterImage before = image();
    if (before.metadataOffset() < 0 && before.brokers().isEmpty()) {
      metadata.begin(change.image()); // The first news of a cluster are no events.
    } else {
      metadata.onChange(before, change, atMs);
    }
    int changed = 0;
    for (TopicImage topic : change.changedTopics()) {
      changed += topic.partitions().size();
    }
    remember(change.image(), changed, atMs);
  }

  private void remember(ClusterImage image, int changed, long atMs) {
    images.add(new Past(atMs, image, changed));
    partitions += changed;
    while (images.size() > MOST_IMAGES || (images.size() > 1 && partitions > MOST_PARTITIONS)) {
      images.remove();
      Past first = images.element();
      partitions -= first.partitions(); // It shares nothing with what was removed.
      images.removeFirst();
      images.addFirst(new Past(first.sinceMs(), first.image(), 0));
    }
  }

  public ClusterImage image() {
    return images.isEmpty() ? ClusterImage.EMPTY : images.getLast().image();
  }

  /** The metadata at a time; that of the beginning for earlier ones. */
  public ClusterImage imageAt(long atMs) {
    ClusterImage found = images.isEmpty() ? ClusterImage.EMPTY : images.getFirst().image();
    for (Past past : images) {
      if (past.sinceMs() > atMs) {
        break;
      }
      found = past.image();
    }
    return found;
  }

  /** When this memory begins, in milliseconds since 1970. */
  long sinceMs() {
    return sinceMs;
  }

  /** When the first image is from that is still known. */
  long imagesSinceMs() {
    return images.isEmpty() ? sinceMs : images.getFirst().sinceMs();
  }

  public List<ClusterEvent> events() {
    return log.all();
  }

  /** Adds an event that only this node knows of. */
  public void tell(
      long atMs, ClusterEvent.Type type, ClusterEvent.Level level, String text, JsonObject about) {
    long number = log.add(atMs, type, level, text, about);
    told.put(
        number, ReportedEvents.Event.of(new ClusterEvent(number, atMs, type, level, text, about)));
    if (told.size() > MOST_TOLD) {
      told.pollFirstEntry();
    }
  }

  ReportedEvents report() {
    return new ReportedEvents(Optional.of(sinceMs), new TreeMap<>(told));
  }

  /** Takes what only another node knows from its report. */
  void hear(String nodeId, ReportedEvents events) {
    events.told().forEach((number, event) -> log.hear(nodeId, number, event.asClusterEvent()));
  }

  /** Takes events from before this node's start from another node, the oldest first. */
  void hearBefore(List<ClusterEvent> older, long since) {
    log.addBefore(older.stream().filter(event -> event.atMs() < sinceMs).toList());
    sinceMs = Math.min(sinceMs, since);
  }
}
