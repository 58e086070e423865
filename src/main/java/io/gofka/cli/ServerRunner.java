package io.gofka.cli;

import io.gofka.chaos.demo.PortTakenException;
import io.gofka.common.FileDescriptors;
import io.gofka.common.HeapShare;
import io.gofka.common.Loggers;
import io.gofka.node.CodecWarning;
import io.gofka.node.MemoryLimit;
import io.gofka.node.NodeStarter;
import io.gofka.node.RunningNode;
import io.gofka.node.StartException;
import io.gofka.node.config.ConfigMistakesException;
import io.gofka.node.config.HomeDirectory;
import io.gofka.node.config.NodeConfig;
import io.gofka.node.config.NodeConfigReader;
import io.gofka.node.config.NodeKeys;
import io.gofka.node.config.ServerOptions;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node in this process: reads the configuration, starts the node, and stops it when the
 * process is asked to end. Errors that the user can correct are printed as one sentence.
 */
public final class ServerRunner {
  /** Exit code when the node can't start or has failed. */
  public static final int FAILURE = 1;

  /**
   * The variable with the path of the configuration file, used when {@code --config} isn't given.
   */
  public static final String CONFIG_PATH_VARIABLE = "GOFKA_CONFIG_PATH";

  /** In the line that a node prints when clients can connect; their addresses follow. */
  public static final String READY = " is ready for ";

  /** The line with which a node of a demo tells the demo that clients can connect. */
  public static final String READY_MARK = "READY=1";

  /** Recovering many logs after a crash takes time, but a start must not hang forever. */
  private static final long START_TIMEOUT_MINUTES = 60;

  /**
   * Less than the time after which container runtimes kill a process that they have asked to stop.
   */
  private static final long STOP_TIMEOUT_SECONDS = 25;

  private final NodeStarter starter;
  private final Map<String, String> environment;
  private final Terminal errors;
  private final IntConsumer exit;

  public ServerRunner(NodeStarter starter, Map<String, String> environment, PrintStream errors) {
    this(starter, environment, errors, System::exit);
  }

  /**
   * @param exit ends the process normally, so that its shutdown hook stops the node
   */
  ServerRunner(
      NodeStarter starter, Map<String, String> environment, PrintStream errors, IntConsumer exit) {
    this.exit = exit;
    this.starter = starter;
    this.environment = Map.copyOf(environment);
    this.errors = Terminal.of(errors);
  }

  /**
   * Starts the node.
   *
   * @param configFile from the command line
   * @return the exit code if the node didn't start; empty if it runs
   */
  public OptionalInt run(Optional<String> configFile) {
    return run(configFile, Optional.empty());
  }

  /** The same with further options from the command line. */
  OptionalInt run(Optional<String> configFile, Optional<ServerOptions> options) {
    NodeConfig config;
    try {
      config = NodeConfigReader.read(file(configFile, environment), environment, options);
    } catch (ConfigMistakesException mistakes) {
      mistakes.notes().forEach(note -> errors.println("Note: " + note));
      mistakes.getMessage().lines().forEach(errors::println);
      return OptionalInt.of(FAILURE);
    } catch (InvalidPathException noPath) {
      errors.println("The path of the configuration file is invalid: " + noPath.getMessage());
      return OptionalInt.of(FAILURE);
    } catch (IllegalArgumentException ambiguous) {
      errors.println("The path of the configuration file must be " + ambiguous.getMessage());
      return OptionalInt.of(FAILURE);
    }
    return start(config);
  }

  /** The configuration file of the command line or the environment. */
  public static Optional<Path> file(Optional<String> configFile, Map<String, String> environment) {
    return configFile
        .or(() -> Optional.ofNullable(environment.get(CONFIG_PATH_VARIABLE)))
        .filter(path -> !path.isBlank())
        .map(path -> Path.of(path.startsWith("~") ? HomeDirectory.expand(path) : path));
  }

  /**
   * Waits while another thread sets logging up, which holds this lock. A logger that is handed out
   * just as that ends stays silent for good, and nobody would learn that the node is ready.
   */
  @SuppressWarnings("LockOnNonEnclosingClassLiteral")
  private static Logger logger() {
    synchronized (LoggerFactory.class) {
      return Loggers.of(ServerRunner.class);
    }
  }

  private OptionalInt start(NodeConfig config) {
    Logger log = logger();
    if (config.get(NodeKeys.LOG_FORMAT).equals("json") && !logAsJson()) {
      log.warn(
          "server.log_format has no effect: a logging configuration of your own sets the format");
    }
    config.notes().forEach(log::warn);
    MemoryLimit.OF_PROCESS.warning(HeapShare.HEAP_BYTES).ifPresent(log::warn);
    if (config.server().isBroker()) {
      FileDescriptors.ofProcess().warning().ifPresent(log::warn);
      CodecWarning.find().ifPresent(log::warn);
    }
    config.interpretations().forEach(log::info);
    try {
      RunningNode node =
          starter
              .start(config)
              .toCompletionStage()
              .toCompletableFuture()
              .get(START_TIMEOUT_MINUTES, TimeUnit.MINUTES);
      if (!stopAtExit(node, log)) {
        return OptionalInt.of(FAILURE);
      }
      node.broken().onSuccess(why -> stopFailedNode(why, log));
      log.info(
          "Gofka {}" + READY + "{}{}",
          Version.number(),
          clients(node),
          node.page().map(page -> ", dashboard " + page).orElse(""));
      if (InputWatch.isAsked()) {
        errors.println(READY_MARK);
      }
      return OptionalInt.empty();
    } catch (ExecutionException failed) {
      return refused(failed.getCause(), log);
    } catch (TimeoutException late) {
      errors.println("The node did not start within " + START_TIMEOUT_MINUTES + " minutes.");
    } catch (InterruptedException stopped) {
      errors.println("The start was interrupted.");
    }
    return OptionalInt.of(FAILURE);
  }

  private static boolean logAsJson() {
    return Loggers.isLogback() && StandardLogging.switchToJson();
  }

  /** Returns false when a signal has begun to end the process during the start. */
  private static boolean stopAtExit(RunningNode node, Logger log) {
    try {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(node, log), "stop"));
      return true;
    } catch (IllegalStateException ending) {
      return false;
    }
  }

  private static String clients(RunningNode node) {
    if (node.bootstrapAddresses().isEmpty()) {
      return "other nodes";
    }
    return (node.isBroker() ? "Kafka clients" : "Kafka's tools as a controller")
        + ", bootstrap address "
        + String.join(",", node.bootstrapAddresses());
  }

  /** Uses a thread of its own, because stopping the node needs the current one. */
  private void stopFailedNode(String why, Logger log) {
    log.error("The node stops: {}", why);
    errors.println(why + ". The node stops.");
    new Thread(() -> exit.accept(FAILURE), "stop-failed-node").start();
  }

  private OptionalInt refused(Throwable cause, Logger log) {
    if (cause instanceof StartException refusal) {
      String.valueOf(cause.getMessage()).lines().forEach(errors::println);
      if (refusal.isPortInUse() && InputWatch.isAsked()) {
        return OptionalInt.of(PortTakenException.EXIT_CODE);
      }
    } else {
      log.error("The node did not start because of a bug in Gofka", cause);
      // The log may be invisible: in another program, or without a logging library.
      errors.println("The node did not start because of a bug in Gofka: " + cause);
      if (!log.isErrorEnabled()) {
        errors.printStackTrace(cause);
      }
    }
    return OptionalInt.of(FAILURE);
  }

  private static void stop(RunningNode node, Logger log) {
    try {
      node.awaitTurnToStop().toCompletionStage().toCompletableFuture().get();
      node.stop()
          .toCompletionStage()
          .toCompletableFuture()
          .get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      log.info("Gofka has stopped");
    } catch (ExecutionException failed) {
      log.error("Gofka did not stop cleanly", failed.getCause());
    } catch (TimeoutException late) {
      log.error(
          "Gofka did not stop within {} s and ends as if killed; its next start recovers the logs",
          STOP_TIMEOUT_SECONDS);
    } catch (InterruptedException halted) {
      Thread.currentThread().interrupt();
    }
  }
}
