package io.gofka.bench;

import io.gofka.bench.Measure.Part;
import io.gofka.system.process.Broker;
import io.gofka.system.process.ProcessStats.Stat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Processor time of JVMs in seconds, in three parts that don't overlap.
 *
 * @param user in user mode, of all threads except the JIT compilers
 * @param kernel in the kernel, of the same threads
 * @param compilers in both modes, of the JIT compilers
 */
record CpuTime(double user, double kernel, double compilers) {
  /**
   * A measured JVM needs this option: the time of a compiler thread that ends is no longer seen.
   */
  static final String KEEP_COMPILER_THREADS = "-XX:-UseDynamicNumberOfCompilerThreads";

  static final CpuTime NONE = new CpuTime(0, 0, 0);

  /** Linux keeps 15 characters of a thread's name. */
  private static final Pattern COMPILER = Pattern.compile("C[12] CompilerThre");

  /** Since the start of the process. */
  static CpuTime of(long pid) {
    return read(Path.of("/proc", Long.toString(pid)));
  }

  static CpuTime of(Broker broker) {
    return of(broker.pid());
  }

  static CpuTime of(Collection<Broker> nodes) {
    return nodes.stream().map(CpuTime::of).reduce(NONE, CpuTime::plus);
  }

  static CpuTime read(Path process) {
    try (var threads = Files.list(process.resolve("task"))) {
      CpuTime moved =
          threads
              .flatMap(thread -> statOfThread(thread).stream())
              .filter(thread -> COMPILER.matcher(thread.name()).matches())
              .map(it -> new CpuTime(-it.userSeconds(), -it.kernelSeconds(), it.cpuSeconds()))
              .reduce(CpuTime::plus)
              .orElseThrow(() -> new IllegalStateException(process + " has no JIT compiler"));
      Stat whole = Stat.of(process);
      return new CpuTime(whole.userSeconds(), whole.kernelSeconds(), 0).plus(moved);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Stat> statOfThread(Path folder) {
    try {
      return Optional.of(Stat.of(folder));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }

  CpuTime plus(CpuTime other) {
    return new CpuTime(user + other.user, kernel + other.kernel, compilers + other.compilers);
  }

  CpuTime minus(CpuTime other) {
    return plus(other.times(-1));
  }

  CpuTime times(double factor) {
    return new CpuTime(user * factor, kernel * factor, compilers * factor);
  }

  CpuTime per(double amount) {
    return times(1 / amount);
  }

  double total() {
    return user + kernel + compilers;
  }

  /** From 0 to 1. */
  double compilersShare() {
    return shareOf(compilers);
  }

  /** Linux counts in ticks of 10 ms, so a tiny difference of two times can be below 0. */
  private double shareOf(double part) {
    return total() > 0 ? Math.max(0, part / total()) : 0;
  }

  /** The total as the measure's value, and its parts. */
  Map<Measure, Double> as(Measure measure) {
    var parts = new LinkedHashMap<Measure, Double>();
    parts.put(measure, total());
    parts.put(measure.with(Part.WITHOUT_COMPILERS), user + kernel);
    parts.put(measure.with(Part.COMPILERS_PERCENT), 100 * compilersShare());
    parts.put(measure.with(Part.KERNEL_PERCENT), 100 * shareOf(kernel));
    return parts;
  }
}
