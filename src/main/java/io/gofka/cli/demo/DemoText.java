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

  /** Commands and clients with default settings would reach that program, and not the demo. */
  static String portsInUse(DemoPlan plan, int port, int httpPort) {
    String bootstrap = plan.brokers().get(0).bootstrap();
    String advice =
        "Another program, perhaps a node, has port %s: %s, or stop that program and start the demo"
            + " again.%n";
    return (plan.httpPort() == httpPort ? "" : advice.formatted(httpPort, "use the address above"))
        + (bootstrap.endsWith(":" + port)
            ? ""
            : advice.formatted(port, "give commands --bootstrap " + bootstrap));
  }

  /**
   * @param withTopics whether there is something to read
   */
  static String started(DemoPlan plan, Optional<Path> data, boolean withTopics) {
    return """
    %s and %s are ready for Kafka clients, bootstrap address %s
    Try: %s %s --bootstrap %s
    Ctrl-C stops everything and %s.\
    """
        .formatted(
            amount(plan.controllers().size(), "controller"),
            amount(plan.brokers().size(), "broker"),
            plan.bootstrap(),
            ProgramFile.command(),
            withTopics ? "consume orders --follow" : "topics create orders",
            plan.bootstrap(),
            data.map(folder -> "keeps the data in " + folder).orElse("deletes the data"));
  }

  private static String amount(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
