package io.gofka.log.tier.owner;

import io.gofka.log.tier.format.ObjectKey;
import io.gofka.metadata.image.BrokerBucket;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.DeleteDelay;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.TieredTopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which folders one broker sweeps, and when. Without I/O or clock. A partition is swept by its
 * leader, and a deleted topic's folder by the first active broker. Only folders that the image
 * names are touched.
 */
final class SweepSchedule {
  /** A deleted folder is emptied twice, because a deposed leader's PUT may land late. */
  static final long SECOND_PASS_AFTER_MS = 3_600_000;

  /**
   * @param generation the last generation whose unnamed objects are gone
   */
  private record Progress(long generation, int passes, long sweptAtMs, long retryAtMs) {
    static final Progress NONE = new Progress(-1, 0, 0, Long.MIN_VALUE);
  }

  private final int brokerId;
  private final Map<String, Progress> byFolder = new HashMap<>();

  SweepSchedule(int brokerId) {
    this.brokerId = brokerId;
  }

  List<Sweep.Target> due(ClusterImage image, long nowMs) {
    DeleteDelay delay = DeleteDelay.of(image);
    List<Sweep.Target> targets = new ArrayList<>();
    image
        .tiers()
        .topics()
        .forEach(
            (id, topic) -> {
              List<PartitionImage> partitions = image.topicsById().get(id).partitions();
              for (int index : topic.pointers().keySet()) {
                if (partitions.get(index).leader() == brokerId) {
                  settled(topic, index, image.tiers().ownership(), delay).ifPresent(targets::add);
                }
              }
            });
    BucketOwnership ownership = image.tiers().ownership();
    if (BrokerBucket.activeBefore(image, brokerId) == 0
        && ownership.hasWaited(ownership.lastClaim().quietMs(), delay)) {
      emptying(image).map(Sweep.WholeFolder::new).forEach(targets::add);
    }
    byFolder
        .keySet()
        .retainAll(targets.stream().map(Sweep.Target::folder).collect(Collectors.toSet()));
    return targets.stream().filter(target -> isDue(target, delay, nowMs)).toList();
  }

  private static Optional<Sweep.Target> settled(
      TieredTopicImage topic, int index, BucketOwnership ownership, DeleteDelay delay) {
    TierPointer pointer = topic.pointer(index);
    return topic
        .history(index)
        .settledManifest(pointer, ownership, delay)
        .flatMap(ObjectKey::parse)
        .map(
            settled -> {
              // The current manifest names no older object, unless it was made again from the
              // pieces.
              var manifests =
                  Stream.of(settled, ObjectKey.parse(pointer.manifest()).orElseThrow())
                      .distinct()
                      .toList();
              return new Sweep.Unnamed(topic.folder(), index, settled.generation(), manifests);
            });
  }

  private boolean isDue(Sweep.Target target, DeleteDelay delay, long nowMs) {
    Progress progress = progress(target.folder());
    if (nowMs < progress.retryAtMs()) {
      return false;
    }
    // An unchanged partition is listed again for the PUTs that have landed late.
    long pauseMs =
        target instanceof Sweep.Unnamed
            ? Math.max(delay.ms(), SECOND_PASS_AFTER_MS)
            : SECOND_PASS_AFTER_MS;
    return generation(target) > progress.generation() || nowMs - progress.sweptAtMs() >= pauseMs;
  }

  void onSwept(Sweep.Target target, long nowMs) {
    byFolder.put(
        target.folder(),
        new Progress(generation(target), progress(target.folder()).passes() + 1, nowMs, nowMs));
  }

  void postpone(Sweep.Target target, long retryAtMs) {
    Progress before = progress(target.folder());
    byFolder.put(
        target.folder(),
        new Progress(before.generation(), before.passes(), before.sweptAtMs(), retryAtMs));
  }

  /** The deleted folders that the controllers can forget. */
  Stream<String> emptied(ClusterImage image) {
    return emptying(image).filter(folder -> progress(folder).passes() >= 2);
  }

  private static Stream<String> emptying(ClusterImage image) {
    return image.tiers().deletedFolders().entrySet().stream()
        .filter(deleted -> deleted.getValue().isEmptying())
        .map(Map.Entry::getKey);
  }

  private Progress progress(String folder) {
    return byFolder.getOrDefault(folder, Progress.NONE);
  }

  private static long generation(Sweep.Target target) {
    return target instanceof Sweep.Unnamed unnamed ? unnamed.lastGeneration() : 0;
  }
}
