package io.gofka.cli.demo;

import io.gofka.chaos.demo.DemoPlan;
import io.gofka.chaos.demo.PortTakenException;
import io.gofka.cli.CtrlC;
import io.gofka.cli.ServerRunner;
import io.gofka.cli.launch.ClassDataArchive;
import io.gofka.node.GofkaNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code gofka demo}: a cluster of processes on this machine, until Ctrl-C. */
@Command(
    name = "demo",
    description = {
      DemoCommand.SUMMARY,
      "It runs until Ctrl-C and leaves nothing behind. A port that is in use is replaced by the"
          + " next free one."
    })
public final class DemoCommand implements Callable<Integer> {
  public static final String SUMMARY = "Start a cluster on this machine, with its dashboard.";

  private static final int LAST_PORT = 65_535;

  /** Another program can take a port between its choice and its use. */
  private static final int ATTEMPTS = 4;

  @Spec private CommandSpec spec;

  @Option(
      names = "--controllers",
      paramLabel = "NUMBER",
      defaultValue = "3",
      description = "Number of controllers, 1 to 9. Default: ${DEFAULT-VALUE}.")
  private int controllers;

  @Option(
      names = "--brokers",
      paramLabel = "NUMBER",
      defaultValue = "3",
      description = "Number of brokers, 1 to 30. Default: ${DEFAULT-VALUE}.")
  private int brokers;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "9092",
      description =
          "Port of the first broker. Further brokers count up in steps of 2. Default:"
              + " ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--http-port",
      paramLabel = "PORT",
      defaultValue = "8080",
      description = "Port of the dashboard. Default: ${DEFAULT-VALUE}.")
  private int httpPort;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description =
          "Keep the data in this folder, so that a later demo can continue with it. Default: a temporary"
              + " folder.")
  private Optional<Path> data;

  @Option(names = "--empty", description = "Begin without topics, producers and consumers.")
  private boolean empty;

  @Override
  public Integer call() throws InterruptedException {
    check("--controllers", controllers, DemoPlan.MOST_CONTROLLERS);
    check("--brokers", brokers, DemoPlan.MOST_BROKERS);
    check("--port", port, LAST_PORT);
    check("--http-port", httpPort, LAST_PORT);
    AtomicBoolean ending = new AtomicBoolean();
    AtomicReference<DemoShell> current = new AtomicReference<>(new DemoShell(data));
    CtrlC end =
        new CtrlC(
            () -> {
              ending.set(true);
              current.get().close();
            });
    String problem = "";
    for (int i = 0; i < ATTEMPTS && !ending.get(); i++) {
      try (DemoShell demo = new DemoShell(data)) {
        current.set(demo);
        if (!ending.get()) {
          run(demo, ending::get);
        }
      } catch (PortTakenException taken) {
        problem = taken.getMessage();
      } catch (IOException | IllegalStateException failure) {
        problem = String.valueOf(failure.getMessage());
        break;
      }
    }
    if (!ending.get()) { // Otherwise the nodes didn't end by themselves.
      problem.lines().forEach(spec.commandLine().getErr()::println);
    }
    end.close();
    return ServerRunner.FAILURE;
  }

  /** Until the process is asked to end. */
  private void run(DemoShell demo, BooleanSupplier ending)
      throws IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    DemoPlan plan = demo.start(ports -> DemoPlan.of(controllers, brokers, port, httpPort, ports));
    GofkaNode visualizer = demo.awaitPage();
    out.println(DemoText.page(plan));
    DemoText.portsInUse(plan, port, httpPort).forEach(spec.commandLine().getErr()::println);
    try {
      demo.awaitCluster();
    } catch (IllegalStateException failure) {
      if (!ending.getAsBoolean()) {
        demo.stopVisualizer(); // The next attempt has its own.
      }
      throw failure;
    }
    if (!empty) {
      new DemoTraffic(visualizer).start();
      demo.startShop(plan);
    }
    DemoText.started(plan, data, !empty).forEach(out::println);
    ClassDataArchive.maybeMake();
    new CountDownLatch(1).await();
  }

  private void check(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw new ParameterException(
          spec.commandLine(), option + " must be from 1 to " + most + ", not " + value + ".");
    }
  }
}
