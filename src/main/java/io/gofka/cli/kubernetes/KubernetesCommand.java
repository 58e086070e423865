package io.gofka.cli.kubernetes;

import io.gofka.cli.HelpCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka kubernetes}: the steps of the Helm chart. */
@Command(
    name = "kubernetes",
    description = KubernetesCommand.SUMMARY,
    subcommands = {
      KubernetesCommand.Prepare.class,
      KubernetesCommand.BeforeChange.class,
      KubernetesCommand.Wait.class,
      KubernetesCommand.AfterChange.class,
      HelpCommand.class
    })
public final class KubernetesCommand implements Callable<Integer> {
  public static final String SUMMARY = "Steps that the Helm chart runs in its pods.";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    throw new ParameterException(
        spec.commandLine(), "Name a command: prepare, before-change, wait or after-change.");
  }

  abstract static class Step implements Callable<Integer> {
    @Spec CommandSpec spec;

    abstract void run() throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
      try {
        run();
        return 0;
      } catch (StepFailed failure) {
        spec.commandLine().getErr().println(failure.getMessage());
        spec.commandLine().getErr().flush();
        return 1;
      }
    }

    void tell(String line) {
      spec.commandLine().getOut().println(line);
      spec.commandLine().getOut().flush();
    }
  }

  @Command(name = "prepare", description = "Get from Kubernetes what a node needs for its start.")
  static final class Prepare extends Step {
    @Parameters(paramLabel = "FOLDER", description = "Where the files are written.")
    private Path folder;

    @Option(
        names = "--secret",
        paramLabel = "NAME",
        description = "Fill this Secret with random values, if it is empty.")
    private String secret;

    @Option(
        names = "--node",
        paramLabel = "NAME",
        description = "Write a label of this Node to the file rack.")
    private String node;

    @Option(
        names = "--label",
        paramLabel = "NAME",
        defaultValue = "topology.kubernetes.io/zone",
        description = "That label. Default: Kubernetes' label for the zone.")
    private String label;

    @Option(
        names = "--service",
        paramLabel = "NAME",
        description = "Write the node port of this Service to the file node-port.")
    private String service;

    @Override
    void run() {
      var preparation = new PodPreparation(ApiServer.ofThisPod(System.getenv()));
      if (secret != null && preparation.fillSecret(secret)) {
        tell("The Secret " + secret + " has new values.");
      }
      if (node != null) {
        Optional<String> rack = preparation.labelOfNode(node, label);
        write("rack", rack.orElse(""));
        tell(
            rack.map(name -> "The rack is " + name + ".")
                .orElse(
                    "The broker has no rack: the Node " + node + " has no label " + label + "."));
      }
      if (service != null) {
        int port = preparation.nodePort(service);
        write("node-port", Integer.toString(port));
        tell("The node port is " + port + ".");
      }
    }

    private void write(String file, String text) {
      try {
        Files.writeString(folder.resolve(file), text);
      } catch (IOException failure) {
        throw new StepFailed(folder.resolve(file) + " can't be written: " + failure);
      }
    }
  }

  abstract static class ChangeStep extends Step {
    static final long PAUSE_MS = 1_000;

    @Parameters(
        index = "0",
        paramLabel = "STATEFULSET",
        description = "Name of the brokers' StatefulSet.")
    private String name;

    @Parameters(index = "1", paramLabel = "COUNT", description = "The wanted number of brokers.")
    private int count;

    CountChange change() {
      if (count < 1) {
        throw new ParameterException(spec.commandLine(), "COUNT is at least 1, not " + count);
      }
      return new CountChange(pods(), new CommandLineBrokers(spec.commandLine()), count, this::tell);
    }

    StatefulSetPods pods() {
      return new StatefulSetPods(ApiServer.ofThisPod(System.getenv()), name);
    }
  }

  @Command(
      name = "before-change",
      description = {
        "Remove the brokers whose pods are about to go.",
        "Unless HELM_UPGRADE is set, refuse defaults in CHART_RETENTION that delete more records.",
        "The connection comes from variables such as GOFKA_BOOTSTRAP."
      })
  static final class BeforeChange extends ChangeStep {
    @Parameters(
        index = "2",
        paramLabel = "LAYOUT",
        description = "The values that can't change, as the StatefulSet's annotation has them.")
    private String layout;

    @Override
    void run() throws InterruptedException {
      CountChange change = change();
      // An image that is older than the chart ignores variables, but would refuse options.
      String retention = System.getenv("CHART_RETENTION");
      if (retention != null && System.getenv("HELM_UPGRADE") == null) {
        pods().retention().ifPresent(installed -> Rollback.check(installed, retention));
      }
      change.before(layout);
      while (!change.settleRemoval()) {
        Thread.sleep(PAUSE_MS);
      }
    }
  }

  @Command(name = "wait", description = "Wait until that many pods are up to date and ready.")
  static final class Wait extends ChangeStep {
    @Override
    void run() throws InterruptedException {
      CountChange change = change();
      tell("Waiting until all " + change.count() + " pods are up to date and ready.");
      while (!change.isRolledOut()) {
        Thread.sleep(PAUSE_MS);
      }
    }
  }

  @Command(
      name = "after-change",
      description = {
        "Let returning brokers take replicas again, and remove brokers without a pod.",
        "The connection comes from variables such as GOFKA_BOOTSTRAP."
      })
  static final class AfterChange extends ChangeStep {
    @Override
    void run() {
      change().after();
    }
  }
}
