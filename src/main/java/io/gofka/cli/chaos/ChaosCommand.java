package io.gofka.cli.chaos;

import io.gofka.cli.CtrlC;
import io.gofka.cli.chaos.PageClient.Failure;
import io.gofka.cli.text.TextTable;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka chaos}: breaks a cluster on purpose and shows how it recovers. */
@Command(
    name = "chaos",
    description = {
      ChaosCommand.SUMMARY,
      "It needs the dashboard of a node with chaos.enabled, as in 'gofka demo'."
    },
    subcommands = {ChaosCommand.Run.class, ChaosCommand.Scenarios.class, ChaosCommand.Undo.class},
    synopsisSubcommandLabel = "COMMAND")
public final class ChaosCommand implements Callable<Integer> {
  public static final String SUMMARY = "Break a cluster on purpose and see it recover.";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() {
    throw new CommandLine.ParameterException(
        spec.commandLine(), "Name a command: run, list or undo.");
  }

  /** Runs a scenario and prints its story. */
  @Command(
      name = "run",
      description = {
        "Run a scenario, and print how the cluster recovers.",
        "The exit code is 0 only if the cluster has recovered and no checked record was lost.",
        "Ctrl-C undoes all faults."
      })
  static final class Run implements Callable<Integer> {
    private static final long POLL_MS = 250;

    /** Reports may come late while the cluster is broken. */
    private static final int MAX_MISSED = 240;

    @Spec private CommandSpec spec;
    @Mixin private PageOptions options;

    @Parameters(paramLabel = "SCENARIO", description = "A scenario from 'gofka chaos list'.")
    private String scenario;

    @Override
    public Integer call() {
      PrintWriter out = spec.commandLine().getOut();
      PageClient page = options.connect();
      CtrlC undoing = new CtrlC(() -> undo(page));
      try {
        String id =
            page.post(
                    "/scenarios/" + PageClient.encoded(scenario),
                    new JsonObject().put("by", "gofka chaos"))
                .getString("story");
        JsonObject story = follow(page, id, out);
        if (options.json()) {
          out.println(story.encodePrettily());
        } else {
          new StoryPrinter(out).printFigures(story);
        }
        return story.getString("outcome").equals("recovered") ? 0 : 1;
      } catch (Failure failure) {
        return failure.print(spec.commandLine().getErr(), options.json());
      } finally {
        undoing.close();
      }
    }

    private JsonObject follow(PageClient page, String id, PrintWriter out) throws Failure {
      StoryPrinter printer = new StoryPrinter(out);
      int missed = 0;
      while (true) {
        JsonObject story =
            page.get("/views/chaos?story=" + PageClient.encoded(id)).getJsonObject("story");
        if (story != null && id.equals(story.getString("id"))) {
          missed = 0;
          if (!options.json()) {
            printer.print(story);
          }
          if (!story.getString("outcome").isEmpty()) {
            return story;
          }
        } else if (++missed > MAX_MISSED) {
          throw new Failure(
              "STORY_LOST", "The node that wrote the story has stopped reporting it.");
        }
        pause();
      }
    }

    private static void pause() throws Failure {
      try {
        Thread.sleep(POLL_MS);
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
        throw new Failure("INTERRUPTED", "The command was interrupted.");
      }
    }

    private void undo(PageClient page) {
      try {
        page.delete("/faults");
      } catch (Failure gone) {
        spec.commandLine().getErr().println("The faults are not undone: " + gone.getMessage());
      }
    }
  }

  /** Shows the scenarios. */
  @Command(name = "list", description = "Show the scenarios.")
  static final class Scenarios implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private PageOptions options;

    @Override
    public Integer call() {
      PrintWriter out = spec.commandLine().getOut();
      try {
        JsonObject found = options.connect().get("/scenarios");
        if (options.json()) {
          out.println(found.encodePrettily());
          return 0;
        }
        TextTable table = new TextTable("SCENARIO", "WHAT HAPPENS");
        for (Map.Entry<String, Object> entry : found.getJsonObject("scenarios")) {
          table.add(entry.getKey(), ((JsonObject) entry.getValue()).getString("meaning"));
        }
        table.print(out);
        return 0;
      } catch (Failure failure) {
        return failure.print(spec.commandLine().getErr(), options.json());
      }
    }
  }

  /** Ends all faults. */
  @Command(name = "undo", description = "End all faults.")
  static final class Undo implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private PageOptions options;

    @Override
    public Integer call() {
      PrintWriter out = spec.commandLine().getOut();
      try {
        options.connect().delete("/faults");
        out.println(options.json() ? "{}" : "Nothing is broken on purpose any more.");
        return 0;
      } catch (Failure failure) {
        return failure.print(spec.commandLine().getErr(), options.json());
      }
    }
  }
}
