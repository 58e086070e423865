package io.gofka.cli.perf;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CtrlC;
import io.gofka.cli.ServerRunner;
import io.gofka.cli.topic.TopicLookup;
import io.gofka.client.Gofka;
import io.gofka.client.connection.Fault;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.ErrorCode;
import io.gofka.tools.admin.Tools;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What all measurements have in common: options, progress, and the result at the end. */
final class PerfOptions {
  /** The partitions that a load needs. */
  enum Partitions {
    ALL,

    /** Records without a key avoid partitions that have no leader. */
    ONLINE
  }

  /** Something to measure. */
  @FunctionalInterface
  interface Load {
    /** Returns when everything is done. */
    void run(Gofka kafka, Measurement measurement) throws InterruptedException;
  }

  @Mixin private ClientConnection connection;

  @Parameters(paramLabel = "TOPIC", description = "An existing topic.")
  private String topic;

  @Option(
      names = {"-X", "--property"},
      paramLabel = "NAME=VALUE",
      description = "A setting of the client by its Kafka name, such as linger.ms=20.")
  private Map<String, String> properties = new TreeMap<>();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  ClientConnection connection() {
    return connection;
  }

  String topic() {
    return topic;
  }

  /** The client would refuse such a property with advice for a Java program. */
  private void requireUsable(String name, String value) {
    if (ClientBuilder.hasApiInPlaceOf(name, value)) {
      throw connection.mistake(name + " can't be set for a measurement: leave it out");
    }
  }

  /** Measures until the load is done or Ctrl-C is pressed, and prints the result. */
  int measure(Map<String, String> ownProperties, Partitions needed, Load load) {
    properties.forEach(this::requireUsable);
    Map<String, String> all = new TreeMap<>(ownProperties);
    all.putAll(properties);
    return connection.use(
        all,
        kafka -> {
          requireLeaders(kafka, needed);
          Measurement measurement = new Measurement();
          AtomicBoolean printed = new AtomicBoolean();
          try (CtrlC _ = new CtrlC(() -> print(measurement, printed))) {
            run(kafka, measurement, load);
          }
          print(measurement, printed);
          return measurement.result().failures() == 0 ? 0 : ServerRunner.FAILURE;
        });
  }

  private void requireLeaders(Gofka kafka, Partitions needed) {
    var found = List.of(TopicLookup.find(connection, kafka, topic));
    var ranges = connection.await(Tools.of(kafka).topics().ranges(found));
    for (Fault fault : ranges.faults()) {
      if (needed == Partitions.ALL
          || fault.code() != ErrorCode.LEADER_NOT_AVAILABLE
          || ranges.value().ends().isEmpty()) {
        throw fault.failure();
      }
      connection.note(fault);
    }
  }

  private void run(Gofka kafka, Measurement measurement, Load load) {
    PrintWriter errors =
        connection.json() ? new PrintWriter(Writer.nullWriter()) : spec.commandLine().getErr();
    try (Progress _ = new Progress(measurement, errors)) {
      load.run(kafka, measurement);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(Measurement measurement, AtomicBoolean printed) {
    if (printed.getAndSet(true)) {
      return;
    }
    PerfResult result = measurement.result();
    PrintWriter out = spec.commandLine().getOut();
    if (connection.json()) {
      out.println(connection.marked(result.json()).encodePrettily());
    } else {
      out.println(result.throughput());
      if (result.latencies().getTotalCount() > 0) {
        out.println(result.latency());
      }
    }
    out.flush();
  }
}
