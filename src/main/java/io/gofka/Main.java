package io.gofka;

import io.gofka.cli.CommandError;
import io.gofka.cli.GofkaCommand;
import io.gofka.cli.InputWatch;
import io.gofka.cli.LogStream;
import io.gofka.cli.MemoryWatch;
import io.gofka.cli.ServerRunner;
import io.gofka.cli.Terminal;
import io.gofka.cli.launch.ClassDataArchive;
import io.gofka.cli.launch.NewerSources;
import io.gofka.common.HeapShare;
import io.gofka.common.HostNames;
import io.gofka.common.TopicIdPartition;
import io.gofka.common.Uuids;
import io.gofka.node.EarlyStart;
import io.gofka.node.GofkaNode;
import io.gofka.node.MemoryLimit;
import io.gofka.node.NodeStarter;
import java.io.File;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Where the process starts. */
public final class Main {
  private Main() {}

  /** Ends the process when there is nothing to run, and then says why on the standard error. */
  public static void main(String[] args) {
    int exitCode;
    try {
      noteNewerSources();
      exitCode = run(args);
    } catch (RuntimeException | Error bug) {
      Terminal errors = Terminal.of(System.err);
      if (bug instanceof OutOfMemoryError && !isServer(args)) {
        errors.println(
            "The command needs more than its heap of %s MB. Give it a larger heap, with -Xmx in GOFKA_OPTS or before -jar."
                .formatted(HeapShare.HEAP_BYTES >> 20));
      } else {
        errors.println("Gofka has failed, which is a bug:");
        errors.printStackTrace(bug);
      }
      exitCode = ServerRunner.FAILURE; // Threads that were started would keep the process alive.
    }
    if (exitCode == 0 || exitCode == GofkaCommand.RUNNING) {
      ClassDataArchive.maybeMake(); // After the start, which would have to share the processor.
    }
    if (exitCode != GofkaCommand.RUNNING) {
      System.exit(exitCode);
    }
  }

  private static void noteNewerSources() {
    String checkout = System.getProperty(NewerSources.PROPERTY);
    if (checkout != null) {
      NewerSources.note(new File(checkout)).ifPresent(Terminal.of(System.err)::println);
    }
  }

  /** The JDK doesn't know the variable with which kinit finds its krb5.conf. */
  private static void useKrb5ConfigOfKinit() {
    String file = System.getenv().getOrDefault("KRB5_CONFIG", "");
    if (!file.isEmpty() && !file.contains(File.pathSeparator)) {
      System.getProperties().putIfAbsent("java.security.krb5.conf", file);
    }
  }

  static int run(String... args) {
    if (!isServer(args)) {
      LogStream.useStandardError();
      useKrb5ConfigOfKinit();
    } else {
      MemoryLimit.OF_PROCESS.fitBuffers();
    }
    InputWatch.beginIfAsked();
    boolean plainServer = isPlainServer(args);
    NodeStarter starter = plainServer ? EarlyStart.begin() : GofkaNode::start;
    HostNames.disableJdkCache();
    ServerRunner runner = new ServerRunner(starter, System.getenv(), System.err);
    Optional<MemoryWatch> memory =
        isServer(args) ? Optional.of(MemoryWatch.begin()) : Optional.empty();
    int exitCode =
        plainServer
            ? runner.run(configFile(args)).orElse(GofkaCommand.RUNNING)
            : GofkaCommand.run(runner, writer(System.out, args), writer(System.err, args), args);
    if (exitCode == GofkaCommand.RUNNING) {
      memory.ifPresent(MemoryWatch::watchLog);
      linkRecordMethods();
    }
    return exitCode;
  }

  /**
   * The JVM makes the methods of records at their first call, and the very first takes long. This
   * thread has nothing more to do; otherwise an event loop would do it, for the first topic.
   */
  @SuppressWarnings("ReturnValueIgnored")
  private static void linkRecordMethods() {
    var partition = new TopicIdPartition(Uuids.ZERO, "", 0);
    Objects.hash(partition, partition.topicPartition());
  }

  /** The usual starts don't wait for the command line library to look at itself. */
  private static boolean isPlainServer(String[] args) {
    boolean withConfig = args.length == 3 && args[1].equals("--config") && !args[2].startsWith("-");
    return isServer(args) && (args.length <= 1 || withConfig);
  }

  private static boolean isServer(String[] args) {
    return args.length == 0 || args[0].equals("server");
  }

  private static Optional<String> configFile(String[] args) {
    return args.length == 3 ? Optional.of(args[2]) : Optional.empty();
  }

  /** JSON is UTF-8. People read in the charset of their terminal, which the stream knows. */
  private static PrintWriter writer(PrintStream stream, String... args) {
    if (List.of(args).contains(CommandError.JSON_OPTION)) {
      return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }
    return new PrintWriter(stream, true, stream.charset());
  }
}
