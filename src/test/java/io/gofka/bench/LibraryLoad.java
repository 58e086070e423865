package io.gofka.bench;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Uses one library in a process of its own, and prints what it has cost that process: {@code
 * LIBRARY BOOTSTRAP produce|consume|latency TOPIC CODEC RECORD_BYTES RECORDS_PER_PASS WARM_UP_MS}.
 */
public final class LibraryLoad {
  static final int PARTITIONS = 3;

  /** Takes the records of a producer's {@link WarmUp}, and keeps only the newest. */
  static final String WARM_UP_TOPIC = "warm-up";

  private static final int MIN_WARM_UP_WINDOWS = 2;

  /** Of each window. */
  static final int PASSES = 6;

  private static final long INTERVAL_NANOS = 1_000_000;

  /** Of the passes after the {@link WarmUp}. */
  record Cost(long records, double recordsPerSecond, CpuTime microsPerRecord) {
    static Cost parse(String line) {
      double[] numbers = Arrays.stream(line.split(" ")).mapToDouble(Double::parseDouble).toArray();
      return new Cost(
          (long) numbers[0], numbers[1], new CpuTime(numbers[2], numbers[3], numbers[4]));
    }

    String line() {
      CpuTime cpu = microsPerRecord;
      return String.format(
          Locale.ROOT,
          "%d %.0f %.4f %.4f %.4f",
          records,
          recordsPerSecond,
          cpu.user(),
          cpu.kernel(),
          cpu.compilers());
    }
  }

  private LibraryLoad() {}

  public static void main(String[] args) {
    String topic = args[3];
    int recordBytes = Integer.parseInt(args[5]);
    int records = Integer.parseInt(args[6]);
    long warmUpMs = Long.parseLong(args[7]);
    byte[][] values = Payloads.of(recordBytes);
    try (Library library = Library.open(args[0], args[1], args[4])) {
      switch (args[2]) {
        case "produce" -> {
          warmUp(records, warmUpMs, () -> library.produce(WARM_UP_TOPIC, records, values));
          measure(records, () -> library.produce(topic, records, values));
        }
        case "consume" -> {
          Runnable pass = () -> consume(library, topic, records, recordBytes);
          warmUp(records, warmUpMs, pass);
          measure(records, pass);
        }
        default -> latency(library, topic, records, recordBytes);
      }
    } catch (Exception | AssertionError failure) {
      failure.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  private static void consume(Library library, String topic, int records, int recordBytes) {
    var check = new ReadCheck(topic, PARTITIONS);
    library.consume(topic, records, check);
    long bytes = check.bytes();
    if (bytes != (long) records * recordBytes) {
      throw new AssertionError(
          bytes + " bytes were read, and not " + records + " records of " + recordBytes + " bytes");
    }
  }

  private static void warmUp(int records, long limitMs, Runnable pass) throws Exception {
    long begin = System.nanoTime();
    WarmUp.run(
        () -> Figures.sinceMs(begin) >= limitMs, MIN_WARM_UP_WINDOWS, () -> window(records, pass));
  }

  private static void measure(int records, Runnable pass) {
    WarmUp.Window warm = window(records, pass);
    var cost =
        new Cost(
            warm.records(), warm.records() / warm.seconds(), warm.cpu().per(warm.records() / 1e6));
    System.out.println(cost.line());
  }

  private static WarmUp.Window window(int recordsPerPass, Runnable pass) {
    long pid = ProcessHandle.current().pid();
    CpuTime before = CpuTime.of(pid);
    long begin = System.nanoTime();
    for (int i = 0; i < PASSES; i++) {
      pass.run();
    }
    return new WarmUp.Window(
        (long) PASSES * recordsPerPass,
        Figures.sinceMs(begin) / 1e3,
        CpuTime.of(pid).minus(before));
  }

  /** Prints the 99th percentile of the time from when a record was due to its arrival, in ms. */
  private static void latency(Library library, String topic, int records, int recordBytes) {
    long[] took = new long[records];
    AtomicInteger arrived = new AtomicInteger();
    // Half of them warm it up.
    Runnable end =
        library.follow(
            topic,
            records,
            dueNanos -> took[arrived.getAndIncrement()] = System.nanoTime() - dueNanos);
    LockSupport.parkNanos(1_000_000_000); // Until it reads: nothing says when that is.
    long begun = System.nanoTime();
    for (int i = 0; i < records; i++) {
      long due = begun + i * INTERVAL_NANOS;
      for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
        LockSupport.parkNanos(left);
      }
      library.send(topic, ByteBuffer.allocate(recordBytes).putLong(due).array());
    }
    end.run();
    long[] measured = Arrays.copyOfRange(took, records / 2, records);
    Arrays.sort(measured);
    System.out.printf(Locale.ROOT, "%.3f%n", Load.p99Ms(measured));
  }
}
