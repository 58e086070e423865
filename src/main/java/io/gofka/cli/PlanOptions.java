package io.gofka.cli;

import io.gofka.cli.text.Sentences;
import io.gofka.client.OffsetReset;
import io.gofka.client.OffsetReset.Change;
import io.gofka.client.Plan;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of commands that can't be undone: they show what they would do, and ask. */
public final class PlanOptions {
  public static final String UNCHANGED = "Nothing has been changed.";

  @Option(
      names = {"-y", "--yes"},
      description = "Don't ask for confirmation.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Only show what would happen.")
  private boolean dryRun;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  public boolean isDryRun() {
    return dryRun;
  }

  /** Whether a plan waits for the user's answer. */
  public boolean asks() {
    return !dryRun && !yes;
  }

  /**
   * Carries plans out, if the user wants that.
   *
   * @param show prints the plans for people
   * @return the exit code
   */
  public <P extends Plan> int carryOut(
      ClientConnection connection, List<P> plans, BiConsumer<List<P>, PrintWriter> show) {
    return carryOut(connection, plans, show, new JsonObject());
  }

  /**
   * @param details further fields of the result for programs
   */
  public <P extends Plan> int carryOut(
      ClientConnection connection,
      List<P> plans,
      BiConsumer<List<P>, PrintWriter> show,
      JsonObject details) {
    int done = 0;
    if (!confirms(connection, out -> show.accept(plans, out))) {
      print(plans, done, UNCHANGED, connection.json(), details);
      return 0;
    }
    try {
      while (done < plans.size()) {
        connection.await(plans.get(done).apply());
        done++;
      }
    } catch (RuntimeException failure) {
      // The error names the plan that has failed, which may be done all the same.
      print(plans, done, "Done: " + done + " of " + plans.size() + ".", connection.json(), details);
      throw failure;
    }
    print(plans, done, "Done.", connection.json(), details);
    return 0;
  }

  /**
   * Whether the user wants something to be done.
   *
   * @param show prints for people what would be done
   */
  public boolean confirms(ConnectionOptions connection, Consumer<PrintWriter> show) {
    if (!connection.json()) {
      connection.nameProfile();
    }
    return confirmsOffline(connection, show.andThen(out -> connection.printWarnings()));
  }

  /** The same for a command that connects to no cluster. */
  public boolean confirmsOffline(CommandOutput output, Consumer<PrintWriter> show) {
    if (!output.json()) {
      show.accept(output.out());
      output.out().flush();
    }
    return !dryRun && (yes || asked(output, "add --yes"));
  }

  private void print(
      List<? extends Plan> plans, int done, String text, boolean json, JsonObject details) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(json ? json(plans, done).mergeIn(details).encodePrettily() : text);
    out.flush();
  }

  /** The same for plans that tell everything in their sentence. */
  public <P extends Plan> int carryOut(ClientConnection connection, List<P> plans) {
    return carryOut(
        connection,
        plans,
        (all, out) -> all.forEach(plan -> out.println(Sentences.begin(plan + "."))));
  }

  /**
   * Asks whether to go on.
   *
   * @param remedy what a script should do, which can't answer
   */
  public static boolean asked(CommandOutput connection, String remedy) {
    String answer = null;
    if (!connection.json()) {
      PrintWriter out = connection.out();
      out.print("Go on? [y/N] ");
      out.flush();
      answer = connection.checked(PlanOptions::answer);
      if (answer == null) {
        out.println();
      }
    }
    if (answer == null) {
      throw connection.mistake(
          "Nothing has been changed, because the command could not ask for confirmation: "
              + remedy
              + ", or --dry-run to see"
              + " what would happen");
    }
    return answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
  }

  /** Null at the end of the input. */
  private static String answer() {
    try {
      return FirstLine.read().orElse(null);
    } catch (IOException unreadable) {
      return null;
    }
  }

  private static JsonObject json(List<? extends Plan> plans, int done) {
    JsonArray texts = new JsonArray();
    JsonArray offsets = new JsonArray();
    for (Plan plan : plans) {
      texts.add(plan.toString());
      if (plan instanceof OffsetReset reset) {
        reset.changes().forEach(change -> offsets.add(json(change)));
      }
    }
    JsonObject json = new JsonObject().put("plan", texts).put("done", done);
    return offsets.isEmpty() ? json : json.put("offsets", offsets);
  }

  private static JsonObject json(Change change) {
    return new JsonObject()
        .put("topic", change.partition().topic())
        .put("partition", change.partition().partition())
        .put("from", change.from())
        .put("to", change.to());
  }
}
