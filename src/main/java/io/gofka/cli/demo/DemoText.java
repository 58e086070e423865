package io.gofka.cli.demo;

import io.gofka.chaos.demo.DemoPlan;
import io.gofka.cli.ProgramFile;
import java.nio.file.Path;
import java.util.Optional;

/** What the demo tells its user. */
final class DemoText {
  private DemoText() {}

  static String page(DemoPlan plan) {
    return "Dashboard: http://127.0.0.1:%s/ (the cluster is starting)".formatted(plan.httpPort());
  }

  /**
   * @param withTopics whether there is something to read
   */
  static String started(DemoPlan plan, Optional<Path> data, boolean withTopics) {
    return """
    %s and %s are ready for Kafka clients, bootstrap address %s
    Try: java -jar %s %s --bootstrap %s
    Ctrl-C stops everything and %s.\
    """
        .formatted(
            amount(plan.controllers().size(), "controller"),
            amount(plan.brokers().size(), "broker"),
            plan.bootstrap(),
            ProgramFile.path(),
            withTopics ? "consume orders --follow" : "topics create orders",
            plan.brokers().get(0).bootstrap(),
            data.map(folder -> "keeps the data in " + folder).orElse("deletes the data"));
  }

  private static String amount(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
