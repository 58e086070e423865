package io.gofka.bench.streams;

import io.gofka.system.process.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.LoggerFactory;

/**
 * Runs a workload in a process of its own: {@code gofka|kafka WORKLOAD heap|rocksdb BOOTSTRAP
 * FOLDER INPUT NAME...}. Each name is an application that writes the topic of this name, until the
 * folder has a file {@code NAME.done}; then the next one starts. At its first record it prints its
 * name, the wall clock in ms, and the processor time of the process in ms.
 */
public final class Application {
  /** With this environment variable, Gofka Streams commits at the interval of Kafka Streams. */
  public static final String FIXED_INTERVAL = "BENCH_FIXED_INTERVAL";

  static final int THREADS = 2;
  static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

  final Workload workload;
  final boolean isOnHeap;
  final String bootstrap;
  final Path stateFolder;
  final String input;
  final String name;
  private volatile boolean hasBegun;

  private Application(String[] args, String name) {
    this.workload = Workload.valueOf(args[1]);
    this.isOnHeap = args[2].equals("heap");
    this.bootstrap = args[3];
    this.stateFolder = Path.of(args[4], name);
    this.input = args[5];
    this.name = name;
  }

  public static void main(String[] args) throws Exception {
    for (String name : Arrays.copyOfRange(args, 6, args.length)) {
      var application = new Application(args, name);
      AutoCloseable running =
          args[0].equals("gofka")
              ? GofkaApplication.start(application)
              : KafkaApplication.start(application);
      Await.until(
          "it is done", Duration.ofHours(1), () -> Files.exists(Path.of(args[4], name + ".done")));
      running.close();
    }
    System.exit(0);
  }

  static void fail(Throwable cause) {
    LoggerFactory.getLogger(Application.class).error("The instance has stopped.", cause);
    Runtime.getRuntime().halt(1);
  }

  void onRecord() {
    if (!hasBegun) {
      hasBegun = true;
      System.out.println(
          String.join(
              " ",
              name,
              String.valueOf(System.currentTimeMillis()),
              String.valueOf(
                  ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis())));
    }
  }
}
