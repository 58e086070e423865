package io.gofka.coordinator.share.partition;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.coordinator.share.partition.KeyedJobs.Kind;
import io.gofka.coordinator.share.partition.message.AcquireRecords;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * The part of a {@link ShareSimulation} that is about {@code gofka.share.key.order}: records with
 * keys in every kind of batch, compaction, retention, a bucket, and changes of the setting.
 *
 * <p>The rule is checked from what was written to the log, what members have sent, and what the
 * coordinator has stored.
 */
final class KeyOrderWorkload {
  private static final String SETTING = "gofka.share.key.order";
  private static final List<CompressionType> CODECS = List.of(CompressionType.values());
  private static final List<Kind> KINDS =
      List.of(Kind.PLAIN, Kind.PLAIN, Kind.PLAIN, Kind.STAMPED, Kind.COMMITTED, Kind.ABORTED);

  private final ShareWorld world;
  private final Random random;
  private final ShareHistory history;
  private final MemoryLog log;
  private final KeyedJobs jobs;
  private final int keys;
  private final boolean switches;

  /** The leader epochs whose broker has the setting now. */
  private final Set<Integer> ordering = new HashSet<>();

  KeyOrderWorkload(ShareWorld world, Random random, ShareHistory history) {
    this.world = world;
    this.random = random;
    this.history = history;
    this.log = world.logs.get(0);
    this.jobs = new KeyedJobs(log);
    this.keys = 1 + random.nextInt(8);
    this.switches = random.nextBoolean();
    world.settings.put(SETTING, "" + !switches);
    world.settings.put("share.isolation.level", "read_committed");
    world.memory = new SharePartitionCount(100, random.nextInt(3) == 0 ? 0 : 100_000, 64 << 20);
    world.time.workMs = () -> random.nextInt(random.nextInt(20) == 0 ? 4_000 : 5);
  }

  /** The leader of this epoch has got the current settings. */
  void onSettingsKnown(int leaderEpoch) {
    if (Boolean.parseBoolean(world.settings.get(SETTING))) {
      ordering.add(leaderEpoch);
    } else {
      ordering.remove(leaderEpoch);
    }
  }

  void step(ShareGroupsShell leader, int leaderEpoch) {
    jobs.append(
        Stream.generate(this::nextKey).limit(1 + random.nextInt(12)).toList(),
        random.nextInt(25) == 0 ? Kind.UNREADABLE : KINDS.get(random.nextInt(KINDS.size())),
        CODECS.get(random.nextInt(CODECS.size())));
    long start = Math.max(0, world.states.get(0).startOffset);
    switch (random.nextInt(12)) {
      case 0, 1 -> jobs.compact(offset -> offset < start + 20 && random.nextInt(3) == 0);
      case 2 -> jobs.deleteBelow(Math.min(log.endOffset, start + random.nextInt(6)));
      case 3 -> log.firstLocalOffset = log.endOffset;
      case 4, 5, 6 -> {
        if (switches) {
          world.settings.put(SETTING, "" + !ordering.contains(leaderEpoch));
          onSettingsKnown(leaderEpoch);
          leader.onMetadataChanged(world.metadata());
        }
      }
      default -> {}
    }
  }

  /** The key "0" is the most frequent. The empty key is a key, too. */
  private String nextKey() {
    return switch (random.nextInt(10)) {
      case 0 -> null;
      case 1 -> "";
      default -> "" + random.nextInt(1 + random.nextInt(keys));
    };
  }

  /** Whether the group has to finish this offset by an acknowledgement or a dead letter. */
  boolean isOwed(long offset) {
    return jobs.isDeliverable(offset);
  }

  void onAnswer(AcquireRecords.Result result, int leaderEpoch) {
    if (ordering.contains(leaderEpoch)) {
      jobs.checkRecords(result);
      for (AcquireRecords.Range range : result.acquired()) {
        for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
          for (long earlier : jobs.earlierWithKeyOf(offset)) {
            checkFinished(earlier, offset + " is delivered, but " + earlier, leaderEpoch);
          }
        }
      }
    }
  }

  private void checkFinished(long offset, String story, int leaderEpoch) {
    assertTrue(world.states.get(0).isComplete(offset), story + " isn't stored as finished");
    if (!history.accepted.contains(offset) && !history.deadLetters.contains(offset)) {
      assertFalse(isOwed(offset), story + " has neither an accept nor a dead letter");
      assertFalse(
          history.isHeld(offset, leaderEpoch, world.time.nowMs()), story + " is still held");
    }
  }
}
