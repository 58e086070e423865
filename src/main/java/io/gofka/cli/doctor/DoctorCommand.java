package io.gofka.cli.doctor;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.Version;
import io.gofka.cli.connect.ConnectOptions;
import io.gofka.cli.schema.RegistryOptions;
import io.gofka.common.Clock;
import io.gofka.common.Printable;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.connect.ConnectAddress;
import io.gofka.tools.connect.ConnectCheck;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.Overview;
import io.gofka.tools.doctor.Diagnosis;
import io.gofka.tools.doctor.Finding;
import io.gofka.tools.doctor.Finding.Status;
import io.gofka.tools.doctor.Runtimes;
import io.gofka.tools.doctor.bundle.Bundle;
import io.gofka.tools.doctor.bundle.BundleReader;
import io.gofka.tools.doctor.cluster.ClusterChecks;
import io.gofka.tools.doctor.cluster.ClusterFacts;
import io.gofka.tools.doctor.cluster.FactReader;
import io.gofka.tools.doctor.connection.ConnectionChecks;
import io.gofka.tools.doctor.connection.Intent;
import io.gofka.tools.doctor.connection.Intent.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gofka doctor}. */
@Command(
    name = "doctor",
    description = {
      DoctorCommand.SUMMARY,
      "It follows name, port, TLS, login, advertised addresses and rights from this machine, and"
          + " stops at the first failure. If it reaches a broker, it then checks the cluster. It changes nothing.",
      "The exit code is 1 if the connection fails, 3 if a check of the cluster fails, and otherwise 0."
          + " With --strict, it is also 3 after a warning, and after a check that can't be made."
    },
    abbreviateSynopsis = true)
public final class DoctorCommand implements Callable<Integer> {
  public static final String SUMMARY =
      "Find out why a client can't connect, and whether a cluster is safe.";

  private static final int NOT_CONNECTED = 1;
  private static final int UNSAFE = 3;

  @Mixin private ClientConnection connection;
  @Mixin private ConnectOptions connect;

  @Option(names = "--topic", paramLabel = "TOPIC", description = "Check the rights on this topic.")
  private String topic;

  @Option(
      names = "--operation",
      paramLabel = "OPERATION",
      split = ",",
      description =
          "What the client needs on the topic: read, write, or both with a comma. Default: read"
              + " with --group, otherwise either.")
  private Set<Operation> operations = Set.of();

  @Option(names = "--group", paramLabel = "GROUP", description = "Check the rights on this group.")
  private String group;

  @Option(
      names = "--bundle",
      paramLabel = "FILE",
      description =
          "Also write a ZIP archive for a bug report: versions, settings, state, metrics and"
              + " threads, without secrets or records.")
  private Path bundleFile;

  @Override
  public Integer call() {
    checkOptions();
    connect.find(connection);
    return connection.administer(this::examine);
  }

  private void checkOptions() {
    if (topic == null && !operations.isEmpty()) {
      throw connection.mistake("--operation needs --topic");
    }
    if ("".equals(topic) || "".equals(group)) {
      throw connection.mistake("--topic and --group take a name that isn't empty");
    }
    if (bundleFile != null && Files.exists(bundleFile, LinkOption.NOFOLLOW_LINKS)) {
      throw connection.mistake(bundleFile + " exists already; give --bundle a new file");
    }
  }

  private int examine(Tools tools) throws InterruptedException {
    Intent intent = new Intent(Optional.ofNullable(topic), Optional.ofNullable(group), operations);
    ConnectionChecks.Result path =
        ConnectionChecks.run(tools, connection.addresses(), connection.security(), intent);
    Optional<ClusterFacts> facts = Optional.empty();
    List<Finding> findings = new ArrayList<>(path.findings());
    if (path.canAskBrokers()) {
      facts = Optional.of(readFacts(tools));
      findings.addAll(ClusterChecks.of(facts.get()));
    } else {
      findings.addAll(ClusterChecks.skipped());
    }
    connect.find(connection).ifPresent(workers -> findings.addAll(checkConnect(tools, workers)));
    Diagnosis diagnosis = new Diagnosis(findings);
    connection.print(DiagnosisText.of(diagnosis, connection::withClusterOptions), diagnosis.json());
    connection.out().flush();
    if (bundleFile == null) {
      return exitCode(diagnosis);
    }
    Bundle bundle = new Bundle();
    if (path.hasLoggedIn()) {
      BundleReader reader = new BundleReader(tools, connection.timeout(), bundle);
      reader.read(facts.orElseGet(() -> readFacts(tools))).await().indefinitely();
    } else {
      bundle.noteMissing("Everything about the cluster: the client doesn't get in.");
    }
    return write(bundle, diagnosis);
  }

  /** A bundle has no records, which the message of a failed task can quote. */
  private List<Finding> checkConnect(Tools tools, ConnectAddress workers) {
    Duration limit = Collections.min(List.of(connection.timeout(), ConnectCheck.LIMIT));
    var overview = new Connectors(tools.vertx(), workers.withTimeout(limit)).overview();
    return RegistryOptions.await(
        ConnectCheck.of(bundleFile == null ? overview : overview.map(Overview::withoutMessages)));
  }

  private ClusterFacts readFacts(Tools tools) {
    return new FactReader(tools, connection.timeout()).read().await().indefinitely();
  }

  private int write(Bundle bundle, Diagnosis diagnosis) {
    bundle.add(
        "findings.txt",
        DiagnosisText.of(diagnosis, UnaryOperator.identity()).stream()
            .map(line -> Printable.of(line) + "\n")
            .collect(Collectors.joining()));
    bundle.add("findings.json", diagnosis.json().encodePrettily() + "\n");
    bundle.add(
        "command-line.txt",
        String.join(
            "\n",
            Version.line(),
            Runtimes.describe(),
            "Clock: " + Instant.ofEpochMilli(Clock.SYSTEM.timestampMs()),
            ""));
    try {
      bundle.write(bundleFile);
    } catch (IOException failure) {
      String reason =
          failure instanceof NoSuchFileException ? "its folder doesn't exist" : failure.toString();
      return connection.fail(
          new CommandError("NOT_WRITTEN", bundleFile + " can't be written: " + reason + "."));
    }
    if (!connection.json()) {
      connection
          .out()
          .printf(
              "%nWrote %s%s. It has no secrets or records, but names of hosts, users, topics and groups.%n",
              bundleFile, bundle.isComplete() ? "" : "; its file missing.txt says what it lacks");
      connection.out().flush();
    }
    return exitCode(diagnosis);
  }

  private int exitCode(Diagnosis diagnosis) {
    if (!diagnosis.connects()) {
      return NOT_CONNECTED;
    }
    Status status = diagnosis.status();
    return status == Status.FAILURE || (connection.isStrict() && status != Status.OK) ? UNSAFE : 0;
  }
}
