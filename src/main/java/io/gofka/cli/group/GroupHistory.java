package io.gofka.cli.group;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.client.Gofka;
import io.gofka.common.ErrorCode;
import io.gofka.coordinator.group.story.StoryStore;
import io.gofka.tools.admin.Tools;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gofka groups history}. */
@Command(
    name = "history",
    description = {
      "Show why a group has rebalanced, how long that took, and what moved.",
      "Its coordinator remembers the last " + StoryStore.MAX_PER_GROUP + " rebalances."
    },
    abbreviateSynopsis = true)
final class GroupHistory implements Callable<Integer> {
  @Mixin private ClientConnection connection;

  @Parameters(paramLabel = "GROUP", description = "Name of the group.")
  private String group;

  @Option(names = "--last", paramLabel = "N", description = "Only the latest N rebalances.")
  private int last = Integer.MAX_VALUE;

  @Override
  public Integer call() {
    if (last < 1) {
      throw connection.mistake("--last takes a number from 1 on");
    }
    return connection.use(this::show);
  }

  private int show(Gofka kafka) {
    Optional<JsonObject> history = connection.await(Tools.of(kafka).groups().history(group));
    if (history.isEmpty()) {
      GroupLookup.find(connection, kafka, group);
      return connection.fail(
          new CommandError(
              ErrorCode.UNSUPPORTED_VERSION.toString(),
              "The coordinator of '" + group + "' keeps no history: only Gofka does."));
    }
    HistoryReport report = new HistoryReport(history.get(), ZoneId.systemDefault()).last(last);
    if (connection.json()) {
      connection.out().println(report.history().encodePrettily());
    } else {
      report.print(connection.out());
    }
    return 0;
  }
}
