package io.gofka.system.disk;

import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.Cluster;
import io.gofka.system.process.SegmentFiles;
import io.gofka.system.process.SegmentFiles.Place;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Flips random bits in the segments of running nodes, in batch headers as in records. Each batch
 * stays whole on some replica.
 */
final class BitRot {
  /** A broker serves younger bytes from the page cache, without a verification. */
  private static final Duration MIN_AGE = Duration.ofSeconds(30);

  /**
   * @param folderKey changes when the log is set aside, and its bytes are written again
   * @param ends the end of each segment that isn't empty
   */
  private record Replica(
      TopicPartition partition, Path folder, Object folderKey, List<Place> ends) {}

  private record Batch(TopicPartition partition, long baseOffset) {}

  private final Cluster cluster;
  private final List<TopicPartition> partitions;
  private final Random random;
  private final NavigableMap<Long, List<Replica>> listingsByNanos = new TreeMap<>();
  private final Map<Batch, Integer> flipsByBatch = new HashMap<>();

  BitRot(Cluster cluster, List<TopicPartition> partitions, Random random) {
    this.cluster = cluster;
    this.partitions = partitions;
    this.random = random;
  }

  /** Draws places until a place is old enough and can be flipped. */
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
    var batch = new Batch(replica.partition(), baseOffsetAt(place));
    if (flipsByBatch.merge(batch, 1, Integer::sum) >= cluster.nodes().size() || !place.flip(bit)) {
      return false;
    }
    System.out.println(Instant.now() + " flipped bit " + bit + " of " + place);
    SegmentFiles.dropFromPageCache(place.segment());
    return true;
  }

  /** Fails if the segment has shrunk, or an earlier flip hides where the batch begins. */
  private static long baseOffsetAt(Place place) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(place.segment()));
    long end = 0;
    for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
      end += batch.sizeInBytes();
      if (end > place.position()) {
        batch.ensureValid();
        return batch.baseOffset();
      }
    }
    throw new IOException("no batch has " + place);
  }

  private List<Replica> listReplicas() throws IOException {
    List<Replica> replicas = new ArrayList<>();
    for (Broker node : cluster.nodes()) {
      for (TopicPartition partition : partitions) {
        Path folder = SegmentFiles.folder(node, partition);
        try {
          replicas.add(new Replica(partition, folder, keyOf(folder), endsOf(node, partition)));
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
