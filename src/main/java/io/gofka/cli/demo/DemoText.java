package io.gofka.cli.demo;

import io.gofka.chaos.demo.DemoPlan;
import io.gofka.cli.ProgramFile;
import io.gofka.common.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the demo tells its user. */
final class DemoText {
  private DemoText() {}

  static String page(DemoPlan plan) {
    return "Dashboard: http://127.0.0.1:%s/ (the cluster is starting)".formatted(plan.httpPort());
  }

  /** Commands and clients with default settings would reach that program, and not the demo. */
  static List<String> portsInUse(DemoPlan plan, int port, int httpPort) {
    String bootstrap = plan.brokers().get(0).bootstrap();
    String advice =
        "Another program, perhaps a node, has port %s: %s, or stop that program and start the demo"
            + " again.";
    List<String> lines = new ArrayList<>();
    if (plan.httpPort() != httpPort) {
      lines.add(advice.formatted(httpPort, "use the address above"));
    }
    if (!bootstrap.endsWith(":" + port)) {
      lines.add(advice.formatted(port, "give commands --bootstrap " + bootstrap));
    }
    return lines;
  }

  /**
   * @param withTopics whether there is something to read
   */
  static List<String> started(DemoPlan plan, Optional<Path> data, boolean withTopics) {
    return Printable.lines(
        """
    %s and %s are ready for Kafka clients, bootstrap address %s
    Try: %s
    Ctrl-C stops everything and %s.\
    """,
        amount(plan.controllers().size(), "controller"),
        amount(plan.brokers().size(), "broker"),
        plan.bootstrap(),
        (withTopics
                ? ProgramFile.command().followedBy("consume orders --follow")
                : ProgramFile.command().followedBy("topics create orders"))
            .followedBy("--bootstrap %s", plan.bootstrap()),
        data.map(folder -> "keeps the data in " + folder).orElse("deletes the data"));
  }

  private static String amount(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
