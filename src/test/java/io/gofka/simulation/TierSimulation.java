package io.gofka.simulation;

import static io.gofka.simulation.ReplicationWorkload.PARTITIONS;
import static io.gofka.simulation.ReplicationWorkload.TOPIC;

import io.gofka.log.shard.SimulatedShard;
import io.gofka.log.tier.restore.BucketSearch;
import io.gofka.log.tier.restore.FoundFolder;
import io.gofka.log.tier.restore.RestoreQuery;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TiersImage;
import io.gofka.platform.bucket.MemoryBucket;
import io.gofka.protocol.message.RestoreTopicCommand;
import io.gofka.simulation.TierHistory.Entry;
import io.gofka.simulation.TierWorkload.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * One seed of a {@link TierWorkload}: first among faults, then healed, until all is uploaded and
 * read, and no orphan is left. Then a new cluster restores the topic from the bucket alone: as that
 * is at rest, or as it was amid the faults.
 */
public final class TierSimulation {
  /** For anything to happen in a healed cluster. */
  private static final long PATIENCE_MICROS = 600 * World.SECONDS;

  private final World world;
  private final Cluster cluster;
  private final TierWorkload workload;

  /** What became of a seed. */
  record Result(
      long seed, long hash, Set<Situation> situations, Optional<Violation> violation, String trace)
      implements SeedResult {}

  /** The bucket at one moment, and the batches of each partition that were committed in it. */
  private record Remains(MemoryBucket objects, String folder, List<List<Entry>> batches) {}

  private TierSimulation(
      World world, FaultMix mix, MemoryBucket objects, Optional<TierWorkload> lost) {
    this.world = world;
    this.cluster = new Cluster(world, mix, around -> new TierWorkload(around, objects, lost));
    this.workload = (TierWorkload) cluster.workload();
  }

  static Result run(long seed, boolean tracing) {
    var random = new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 59);
    FaultMix mix = FaultMix.ofReplication(random, 5, 12); // Orphans are deleted after a minute.
    var first =
        new TierSimulation(
            new World(seed, tracing, 2_000_000), mix, new MemoryBucket(), Optional.empty());
    TierSimulation last = first;
    Optional<Violation> violation = Optional.empty();
    try {
      Remains remains = first.runAmidFaults();
      World anew = new World(random.nextLong(), tracing);
      last = new TierSimulation(anew, mix, remains.objects(), Optional.of(first.workload));
      last.restore(remains);
    } catch (Violation found) {
      violation = Optional.of(found);
    } catch (RuntimeException thrown) {
      violation = Optional.of(new Violation("simulation doesn't throw", thrown.toString(), thrown));
    }
    last.workload.close();
    Set<Situation> situations = first.workload.situations();
    if (last.workload.situations().contains(Situation.RESTORED_AN_OPEN_TRANSACTION)) {
      situations.add(Situation.RESTORED_AN_OPEN_TRANSACTION);
    }
    long hash = first.world.hash() * 31 + last.world.hash();
    return new Result(seed, hash, situations, violation, mix + "\n" + last.world.lastTrace());
  }

  private Remains runAmidFaults() {
    Nemesis nemesis = new Nemesis(cluster);
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    nemesis.start();
    world.runUntil(cluster.mix().faultPhaseMicros());
    Remains amidFaults = remains();
    world.trace("=== heal");
    nemesis.stop();
    new Liveness(cluster).healAll();
    writeUploadAndRead();
    world.trace("=== new leaders list their folders, as the old ones would within an hour");
    await("late calls land", () -> Optional.of("").filter(any -> workload.bucket().hasLateCalls()));
    workload.loseObjects();
    workload.brokers().forEach(workload::crash);
    await("lost objects are replaced", workload::lostObject);
    await(
        "at rest, the bucket has only what manifests name",
        () -> workload.missing().or(this::orphan));
    requireNoLeak();
    // A restore may have fewer partitions if one has no upload, and the workload needs them all.
    if (amidFaults.batches().stream().noneMatch(List::isEmpty) && world.chance(0.6)) {
      workload.count(Situation.RESTORED_AMID_UPLOADS);
      return amidFaults;
    }
    return remains();
  }

  private void writeUploadAndRead() {
    workload.setWriting(true);
    for (int i = 0; i < PARTITIONS; i++) {
      TierHistory history = workload.history(i);
      long end = history.pointer().endOffset();
      await(
          "uploads go on",
          () -> {
            workload.enableUploads();
            return Optional.of(history.pointer().toString())
                .filter(any -> history.pointer().endOffset() == end || workload.folder().isEmpty());
          });
    }
    workload.setWriting(false);
    awaitUploads();
    for (int i = 0; i < PARTITIONS; i++) {
      requireRead(i, workload.history(i).pointer().nextOffset());
    }
  }

  /**
   * A leader begins an upload when its image has the previous commit, and a simulated broker polls
   * for images. So each upload of a backlog adds a polling period to the patience.
   */
  private void awaitUploads() {
    long before = uploads();
    await(
        "all records are uploaded",
        () -> workload.missing().or(this::missingUpload),
        () -> (uploads() - before) * workload.followPeriodMs() * World.MILLIS);
  }

  private long uploads() {
    return IntStream.range(0, PARTITIONS).mapToLong(i -> workload.history(i).uploads()).sum();
  }

  private Optional<String> missingUpload() {
    workload.enableUploads();
    for (int i = 0; i < PARTITIONS; i++) {
      TierPointer pointer = workload.history(i).pointer();
      long end = leader(i).logEndOffset(workload.id(i).orElseThrow());
      if (pointer.nextOffset() != end) {
        return Optional.of("partition %d ends at %d, with %s".formatted(i, end, pointer));
      }
    }
    return Optional.empty();
  }

  private SimulatedShard leader(int partition) {
    int id = workload.topic(TOPIC).orElseThrow().partitions().get(partition).leader();
    return workload.broker(id).flatMap(workload::replicas).orElseThrow().shard();
  }

  /** Both isolation levels read all that the bucket has, unless retention is faster. */
  private void requireRead(int partition, long end) {
    TierHistory history = workload.history(partition);
    workload.readers(partition).forEach(reader -> reader.seek(history.start()));
    for (TierReader reader : workload.readers(partition)) {
      await("consumers reach the end", () -> reader.missing(end));
      var unread = new ArrayList<>(history.inBucket());
      unread.removeIf(it -> it.end() <= history.start() || it.end() > end);
      unread.removeAll(reader.read());
      if (!unread.isEmpty()) {
        throw new Violation("consumers get the bucket's records", partition + " lacks " + unread);
      }
    }
  }

  private Optional<String> orphan() {
    List<String> keys = new ArrayList<>(workload.bucket().objects().keys());
    keys.removeIf(key -> key.contains("/check-")); // One for each broker at most.
    // CopiesSimulationTest counts the marks.
    keys.removeIf(key -> key.contains("/marks/"));
    for (int i = 0; i < PARTITIONS; i++) {
      keys.removeAll(workload.history(i).named());
    }
    keys.addAll(workload.agreed().image().tiers().deletedFolders().keySet());
    return keys.stream().findFirst();
  }

  private void requireNoLeak() {
    if (workload.close() > 0) {
      throw new Violation("answers release the cache's memory", "some is still held");
    }
  }

  private Remains remains() {
    MemoryBucket objects = workload.bucket().objects();
    MemoryBucket copy = new MemoryBucket();
    objects.keys().forEach(key -> copy.put(key, objects.bytes(key)));
    var batches = IntStream.range(0, PARTITIONS).mapToObj(i -> workload.history(i).inBucket());
    return new Remains(copy, workload.folder(), batches.toList());
  }

  /** Without faults: after the restore, the new cluster runs the same code as the first. */
  private void restore(Remains remains) {
    cluster.nodes().forEach(SimulatedNode::start);
    workload.start();
    new Liveness(cluster).healAll();
    var search = new BucketSearch(remains.objects());
    String folder = remains.folder();
    if (!search.folders(TOPIC).contains(folder)) {
      throw new Violation("a search finds the topic", folder + " in " + search.folders(TOPIC));
    }
    var found =
        search.partitions(folder).stream()
            .map(i -> search.partition(folder, i, search.histories(folder).get(0)))
            .toList();
    var unlimited = Map.of("retention.ms", "-1", "retention.bytes", "-1");
    var query =
        new RestoreQuery(
            folder,
            Optional.empty(),
            Optional.empty(),
            (short) -1,
            unlimited,
            0,
            workload.brokers().size(),
            TiersImage.EMPTY,
            new DeleteDelay(0),
            workload.config());
    RestoreTopicCommand command = new FoundFolder(folder, found).plan(query, Set.of(), 0).command();
    await(
        "the topic is restored",
        () -> {
          workload.restore(command);
          return workload.missing();
        });
    for (int i = 0; i < PARTITIONS; i++) {
      TierPointer pointer = workload.history(i).pointer();
      var lacking = new ArrayList<>(remains.batches().get(i));
      lacking.removeAll(workload.history(i).inBucket());
      if (!lacking.isEmpty()) {
        throw new Violation("a restore has all committed uploads", pointer + " lacks " + lacking);
      }
      if (leader(i).logEndOffset(workload.id(i).orElseThrow()) > pointer.nextOffset()) {
        workload.count(Situation.RESTORED_AN_OPEN_TRANSACTION);
      }
      requireRead(i, pointer.nextOffset());
    }
    writeUploadAndRead();
  }

  /** Runs until nothing is missing. */
  private void await(String invariant, Supplier<Optional<String>> missing) {
    await(invariant, missing, () -> 0);
  }

  private void await(
      String invariant, Supplier<Optional<String>> missing, LongSupplier extraMicros) {
    long bound = world.nowMicros() + PATIENCE_MICROS;
    for (Optional<String> what = missing.get(); what.isPresent(); what = missing.get()) {
      if (world.nowMicros() > bound + extraMicros.getAsLong()) {
        throw new Violation(invariant, what.get());
      }
      world.runUntil(world.nowMicros() + World.SECONDS);
    }
  }
}
