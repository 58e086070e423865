package io.gofka.bench;

import static io.gofka.support.Hang.LIMIT;
import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Compares {@code io.gofka.client} with kafka-clients, both against the same Gofka broker. */
final class LibraryRound {
  private static final int PARTITIONS = 3;

  private static final Measure PRODUCE_RATE =
      Measure.atLeast("Client: records of 1 KB produced per second", "", 1);
  private static final Measure PRODUCE_CPU =
      Measure.atMost("Client: processor time per record produced", "µs", 0.7);
  private static final Measure CONSUME_RATE =
      Measure.atLeast("Client: records of 1 KB consumed per second", "", 1);
  private static final Measure CONSUME_CPU =
      Measure.atMost("Client: processor time per record consumed", "µs", 0.7);
  private static final Measure LATENCY =
      Measure.atMost("Client: end-to-end p99 at 1,000 records/s", "ms", 0.7);

  private LibraryRound() {}

  static void runAll(int rounds) throws Exception {
    Map<String, Contender> contenders = Map.of("gofka", new Contender(), "kafka", new Contender());
    try (Broker broker = new GofkaProcess(Comparison.GOFKA);
        Admin admin = startAndConnect(broker)) {
      for (int i = 0; i < rounds; i++) {
        for (String library : List.of("gofka", "kafka")) {
          Contender contender = contenders.get(library);
          String produced = freshTopic(admin, library + "-produce-" + i);
          double[] produce = load(library, broker, "produce", produced);
          contender.add(PRODUCE_RATE, produce[0]);
          contender.add(PRODUCE_CPU, produce[1]);
          double[] consume = load(library, broker, "consume", produced);
          contender.add(CONSUME_RATE, consume[0]);
          contender.add(CONSUME_CPU, consume[1]);
          String followed = freshTopic(admin, library + "-latency-" + i);
          contender.add(LATENCY, load(library, broker, "latency", followed)[0]);
          admin.deleteTopics(List.of(produced, followed)).all().get();
        }
      }
    }
    Comparison.print(contenders.get("gofka"), contenders.get("kafka"));
  }

  private static Admin startAndConnect(Broker broker) {
    broker.start();
    return Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
  }

  private static String freshTopic(Admin admin, String name) throws Exception {
    admin
        .createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1)))
        .all()
        .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    return name;
  }

  private static double[] load(String library, Broker broker, String task, String topic) {
    List<String> command = new ArrayList<>(Java.command("512m", List.of()));
    String classPath =
        System.getProperty("java.class.path")
            + File.pathSeparator
            + System.getProperty("gofka.jar");
    command.addAll(List.of("-cp", classPath, LibraryLoad.class.getName()));
    command.addAll(List.of(library, broker.bootstrap(), task, topic));
    ForkedProcess.Result result = ForkedProcess.run(command, LONG_LIMIT);
    if (result.exitCode() != 0) {
      throw new IllegalStateException(result.all());
    }
    System.err.println(library + " " + task + ": " + result.out().strip());
    String[] lines = result.out().strip().split("\n");
    String[] numbers = lines[lines.length - 1].split(" ");
    double[] values = new double[numbers.length];
    for (int i = 0; i < numbers.length; i++) {
      values[i] = Double.parseDouble(numbers[i]);
    }
    return values;
  }
}
