package io.gofka.bench;

import static io.gofka.support.Hang.LONG_LIMIT;

import io.gofka.system.process.Broker;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.Java;
import java.util.List;
import java.util.Map;

/** The time of a command that lists the topics of one Gofka node, beside Kafka's tool. */
final class CommandRound {
  private static final String TOPIC = "listed";
  private static final int CALLS = Math.min(3, Scale.of(3));
  private static final Measure SCRIPT = Measure.forInformation("`gofka topics`", "ms");
  private static final Measure JAR = Measure.forInformation("`java -jar gofka.jar topics`", "ms");

  private CommandRound() {}

  static Table runAll(int rounds) throws Exception {
    var ours = new Contender();
    var kafka = new Contender();
    Launch.Installed installed = Launch.installed(GofkaProcess.jar());
    try (Broker node = Launch.CHOSEN.ofThisBuild().apply(Comparison.GOFKA)) {
      node.start();
      String bootstrap = node.bootstrap();
      new Load(bootstrap).createTopic(TOPIC);
      var script = List.of(installed.script().toString(), "topics", "--bootstrap", bootstrap);
      var jar =
          Java.command(
              "256m",
              List.of("-jar", GofkaProcess.jar().toString(), "topics", "--bootstrap", bootstrap));
      var tool =
          Java.command(
              "256m",
              List.of(
                  "-XX:+UseG1GC",
                  "-Dlogback.configurationFile=" + System.getProperty("logback.configurationFile"),
                  "-cp",
                  Java.testClassPath(),
                  "org.apache.kafka.tools.TopicCommand",
                  "--list",
                  "--bootstrap-server",
                  bootstrap));
      for (int call = 0; call < rounds * CALLS; call++) {
        ours.add(SCRIPT, ms(script, installed.variables()));
        ours.add(JAR, ms(jar, Map.of()));
        double toolMs = ms(tool, Map.of());
        kafka.add(SCRIPT, toolMs);
        kafka.add(JAR, toolMs);
      }
    }
    return Table.of("Gofka", ours, "`kafka-topics --list`", kafka, new Contender());
  }

  private static double ms(List<String> command, Map<String, String> variables) {
    long begin = System.nanoTime();
    var result = ForkedProcess.start(command, variables, null).await(LONG_LIMIT);
    double ms = Figures.sinceMs(begin);
    if (result.exitCode() != 0 || !result.out().contains(TOPIC)) {
      throw new IllegalStateException(command + " hasn't listed the topic: " + result.all());
    }
    return ms;
  }
}
