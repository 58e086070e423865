package io.gofka.system;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.SegmentFiles;
import io.gofka.system.process.SegmentFiles.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Flips random bits in the segments of running nodes, in batch headers as in records. */
final class BitRot {
  /** A broker serves younger bytes from the page cache, without a verification. */
  private static final Duration MIN_AGE = Duration.ofSeconds(30);

  /**
   * @param folderKey changes when the log is set aside, and its bytes are written again
   * @param ends the end of each segment that isn't empty
   */
  private record Replica(Path folder, Object folderKey, List<Place> ends) {}

  private final Cluster cluster;
  private final List<TopicPartition> partitions;
  private final Random random;
  private final NavigableMap<Long, List<Replica>> listingsByNanos = new TreeMap<>();

  BitRot(Cluster cluster, List<TopicPartition> partitions, Random random) {
    this.cluster = cluster;
    this.partitions = partitions;
    this.random = random;
  }

  /** Waits until some bytes are old enough. */
  void flip() {
    Await.slowlyUntil(() -> "a bit is flipped", this::tryFlip);
  }

  private boolean tryFlip() throws IOException {
    List<Replica> current = listReplicas();
    listingsByNanos.put(System.nanoTime(), current);
    var old = listingsByNanos.floorEntry(System.nanoTime() - MIN_AGE.toNanos());
    if (old == null || old.getValue().isEmpty()) {
      return false;
    }
    listingsByNanos.headMap(old.getKey()).clear();
    Replica replica = anyOf(old.getValue());
    List<Place> ends = replica.ends().stream().filter(end -> Files.exists(end.segment())).toList();
    if (ends.isEmpty() || !replica.folderKey().equals(keyOf(replica.folder()))) {
      return false;
    }
    Place end = anyOf(ends);
    var place = new Place(end.segment(), random.nextLong(end.position()));
    int bit = random.nextInt(Byte.SIZE);
    if (!place.flip(bit)) {
      return false;
    }
    System.out.println(Instant.now() + " flipped bit " + bit + " of " + place);
    SegmentFiles.dropFromPageCache(place.segment());
    return true;
  }

  private List<Replica> listReplicas() throws IOException {
    List<Replica> replicas = new ArrayList<>();
    for (Broker node : cluster.nodes()) {
      for (TopicPartition partition : partitions) {
        Path folder = SegmentFiles.folder(node, partition);
        try {
          replicas.add(new Replica(folder, keyOf(folder), endsOf(node, partition)));
        } catch (NoSuchFileException missing) {
          // A replica gets its folder with its first record.
        }
      }
    }
    return replicas;
  }

  private static List<Place> endsOf(Broker node, TopicPartition partition) throws IOException {
    return SegmentFiles.of(node, partition).stream()
        .map(segment -> new Place(segment, segment.toFile().length()))
        .filter(end -> end.position() > 0)
        .toList();
  }

  private static Object keyOf(Path folder) throws IOException {
    return Files.readAttributes(folder, BasicFileAttributes.class).fileKey();
  }

  private <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
