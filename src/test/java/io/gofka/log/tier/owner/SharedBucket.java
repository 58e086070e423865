package io.gofka.log.tier.owner;

import io.gofka.log.tier.format.MarkObject;
import io.gofka.platform.bucket.Bucket.Depth;
import io.gofka.platform.bucket.BucketException;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.simulation.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A bucket of several simulated clusters, with outages, lost answers and late calls. It fails the
 * test when an object is deleted that any of its clusters has needed within the delete delay.
 */
final class SharedBucket extends MemoryBucket {
  private static final long MAX_LATE_MICROS = 3 * BucketCluster.DELAY_MICROS;

  final World world;
  final List<BucketCluster> clusters = new ArrayList<>();

  /** The keys of all marks that were ever put. */
  final SortedSet<String> allMarks = new TreeSet<>();

  double faultProbability;
  boolean isDown;
  boolean isReadOnly;
  int deletedObjects;
  Consumer<String> beforeDeletion = key -> {};
  private final Map<String, Runnable> beforeListing = new HashMap<>();
  private long lastTimestampMs;

  SharedBucket(World world) {
    this.world = world;
  }

  /** A wall clock that orders the events of all clusters. */
  long nextTimestampMs() {
    return ++lastTimestampMs;
  }

  /** Once, when that prefix is listed. */
  void beforeListing(String prefix, Runnable action) {
    beforeListing.put(prefix, action);
  }

  private void reach() {
    if (isDown || world.chance(faultProbability)) {
      throw new BucketException("The bucket can't be reached.");
    }
  }

  private void change(Runnable land) {
    reach();
    if (isReadOnly) {
      throw new BucketException("Access is denied.");
    }
    if (world.chance(faultProbability)) {
      world.after(world.between(1, MAX_LATE_MICROS), land);
      throw new BucketException("The request is held up.");
    }
    land.run();
    reach();
  }

  @Override
  public void put(String key, byte[] bytes) {
    change(
        () -> {
          world.trace("put " + key);
          if (MarkObject.parse(key).isPresent()) {
            allMarks.add(key);
          }
          super.put(key, bytes);
        });
  }

  @Override
  public synchronized void delete(String key) {
    beforeDeletion.accept(key);
    change(
        () -> {
          world.trace("delete " + key);
          clusters.forEach(cluster -> cluster.assertNotNeeded(key));
          deletedObjects += key.contains("/marks/") ? 0 : 1;
          super.delete(key);
        });
  }

  @Override
  public synchronized Page list(String prefix, Depth depth, String token) {
    reach();
    Optional.ofNullable(beforeListing.remove(prefix)).ifPresent(Runnable::run);
    Page whole = super.list(prefix, depth, token);
    List<Entry> all = whole.objects();
    int size = 20;
    return all.size() > size
        ? new Page(all.subList(0, size), List.of(), all.get(size).key())
        : whole;
  }

  /** Without marks and loans. */
  Set<String> uploads() {
    return keys().stream()
        .filter(key -> !key.contains("/marks/"))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
