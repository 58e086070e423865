package io.gofka.chaos.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.TopicPartition;
import io.gofka.support.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Two producers and a reader, in random order, on logs that lose, repeat and delete records; the
 * checker must count exactly what was done.
 */
class CheckerSimulationTest {
  private static final int PARTITIONS = 3;
  private static final int STEPS = 3_000;
  private static final Seeds SEEDS = Seeds.of(1, 60, 3);

  private record Stored(String producer, long number) {}

  /** An acknowledgement on its way to the producer. */
  private record Ack(Stored record, int partition, long offset) {}

  private static final class Run {
    private final SplittableRandom random;
    private final Checker checker = new Checker();
    private final List<List<Optional<Stored>>> logs = new ArrayList<>();
    private final long[] starts = new long[PARTITIONS];
    private final int[] positions = new int[PARTITIONS];
    private final List<Ack> acks = new ArrayList<>();
    private final long[] numbers = new long[2];
    private long nowMs;
    private long acked;
    private long lost;
    private long duplicates;

    Run(long seed) {
      random = new SplittableRandom(seed);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        logs.add(new ArrayList<>());
      }
    }

    private void step() {
      nowMs += random.nextInt(200);
      switch (random.nextInt(10)) {
        case 0, 1, 2 -> send();
        case 3, 4 -> ack();
        case 5, 6, 7 -> read(random.nextInt(PARTITIONS));
        case 8 -> ask();
        default -> disturb(random.nextInt(PARTITIONS));
      }
    }

    private void send() {
      int producer = random.nextInt(numbers.length);
      long number = numbers[producer]++;
      String name = "shop-" + producer;
      checker.onSent(name, number, "orders", nowMs);
      int partition = random.nextInt(PARTITIONS);
      List<Optional<Stored>> log = logs.get(partition);
      Stored record = new Stored(name, number);
      switch (random.nextInt(20)) {
        case 0 -> { // Acknowledged, and then lost: another record gets its place.
          acks.add(new Ack(record, partition, log.size()));
          log.add(Optional.empty());
          lost++;
        }
        case 1 -> { // Stored twice.
          log.add(Optional.of(record));
          acks.add(new Ack(record, partition, log.size()));
          log.add(Optional.of(record));
          duplicates++;
        }
        case 2 -> { // Stored, but the producer learns nothing of it.
          log.add(Optional.of(record));
          checker.onFailed(name, number);
        }
        default -> {
          acks.add(new Ack(record, partition, log.size()));
          log.add(Optional.of(record));
        }
      }
    }

    private void ack() {
      if (!acks.isEmpty()) {
        Ack ack = acks.remove(random.nextInt(acks.size()));
        TopicPartition partition = new TopicPartition("orders", ack.partition);
        checker.onAcked(ack.record.producer, ack.record.number, partition, ack.offset, nowMs);
        acked++;
      }
    }

    private void read(int partition) {
      TopicPartition from = new TopicPartition("orders", partition);
      int end = logs.get(partition).size();
      for (int i = random.nextInt(10); i > 0 && positions[partition] < end; i--) {
        int offset = positions[partition]++;
        logs.get(partition)
            .get(offset)
            .ifPresentOrElse(
                record -> checker.onRead(record.producer, record.number, from, offset),
                () -> checker.onOther(from, offset));
      }
    }

    private void ask() {
      checker
          .late(nowMs)
          .forEach(
              (partition, next) -> {
                int number = partition.partition();
                long end = logs.get(number).size();
                checker.onRange(partition, next, starts[number], end, nowMs);
              });
    }

    /** The reader begins again; or old records that were read are deleted. */
    private void disturb(int partition) {
      if (random.nextBoolean()) {
        checker.onReadingBegins("orders");
        int oldest = (int) starts[partition];
        positions[partition] = oldest + random.nextInt(positions[partition] - oldest + 1);
      } else {
        long read = positions[partition];
        boolean open = acks.stream().anyMatch(ack -> ack.partition == partition);
        starts[partition] = open || checker.unread() > 0 ? starts[partition] : read;
      }
    }

    private void finish() {
      while (!acks.isEmpty()) {
        ack();
      }
      for (int partition = 0; partition < PARTITIONS; partition++) {
        while (positions[partition] < logs.get(partition).size()) {
          read(partition);
        }
      }
      nowMs++;
      ask();
    }
  }

  @Test
  void everyLossAndRepetitionIsCountedOnce() {
    for (long seed : SEEDS) {
      Run run = new Run(seed);
      for (int step = 0; step < STEPS; step++) {
        run.step();
      }
      run.finish();
      String which = "seed " + seed;
      assertEquals(run.acked, run.checker.acked(), which);
      assertEquals(run.lost, run.checker.lost(), which);
      assertEquals(run.duplicates, run.checker.duplicates(), which);
      assertEquals(0, run.checker.unread(), which);
    }
  }
}
