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

  private static final int MIN_WARM_UP_PASSES = 3;
  private static final int PASSES = 3;
  static final int MIN_PASSES = MIN_WARM_UP_PASSES + PASSES;

  private static final long INTERVAL_NANOS = 1_000_000;

  /**
   * Of the passes after the {@link WarmUp}.
   *
   * @param allRecords with those of the warm-up
   */
  record Cost(long allRecords, double recordsPerSecond, CpuTime microsPerRecord) {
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
          allRecords,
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
        case "produce" -> measure(records, warmUpMs, () -> library.produce(topic, records, values));
        case "consume" ->
            measure(records, warmUpMs, () -> consume(library, topic, records, recordBytes));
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

  private static void measure(int records, long warmUpMs, Runnable pass) throws Exception {
    long begin = System.nanoTime();
    WarmUp warmUp =
        WarmUp.run(
            () -> Figures.sinceMs(begin) >= warmUpMs,
            MIN_WARM_UP_PASSES,
            () -> window(records, 1, pass));
    WarmUp.Window warm = window(records, PASSES, pass);
    var cost =
        new Cost(
            (long) warmUp.windows().size() * records + warm.records(),
            warm.records() / warm.seconds(),
            warm.cpu().per(warm.records() / 1e6));
    System.out.println(cost.line());
  }

  private static WarmUp.Window window(int recordsPerPass, int passes, Runnable pass) {
    long pid = ProcessHandle.current().pid();
    CpuTime before = CpuTime.of(pid);
    long begin = System.nanoTime();
    for (int i = 0; i < passes; i++) {
      pass.run();
    }
    return new WarmUp.Window(
        (long) passes * recordsPerPass,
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
