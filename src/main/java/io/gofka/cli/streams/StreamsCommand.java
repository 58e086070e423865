package io.gofka.cli.streams;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.Listing;
import io.gofka.cli.PlanOptions;
import io.gofka.cli.text.Sentences;
import io.gofka.client.GofkaException;
import io.gofka.common.Clock;
import io.gofka.common.ErrorCode;
import io.gofka.common.ShellCommand;
import io.gofka.common.SimilarName;
import io.gofka.streams.status.Application;
import io.gofka.streams.status.Applications;
import io.gofka.streams.status.Reset;
import io.gofka.streams.status.StoredDrops;
import io.gofka.tools.streams.Summary;
import io.gofka.tools.streams.SummaryJson;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka streams}: all applications, or graph and tasks of those that are named. */
@Command(
    name = "streams",
    description = StreamsCommand.SUMMARY,
    abbreviateSynopsis = true,
    subcommands = {
      StreamsCommand.ListApplications.class,
      StreamsCommand.Describe.class,
      CompleteCommand.class,
      StreamsCommand.ResetApplication.class,
      HelpCommand.class
    })
public final class StreamsCommand implements Callable<Integer> {
  public static final String SUMMARY = "Show applications of Gofka Streams; reset them.";

  @Mixin private ClientConnection connection;
  @Mixin private ListOptions list;
  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "APP",
      arity = "0..*",
      description = "Shows graph and tasks of these applications. Default: a list of all.")
  private List<String> names = List.of();

  @Override
  public Integer call() {
    return names.isEmpty()
        ? list.run(connection)
        : describe(connection, names, spec.subcommands().keySet());
  }

  /** How to list. */
  private static final class ListOptions {
    @Option(names = "--names", description = "Print only the names, one per line.")
    private boolean onlyNames;

    int run(ClientConnection connection) {
      return connection.use(
          kafka -> {
            Applications applications = new Applications(kafka);
            List<Summary> all =
                readable(connection, applications).stream()
                    .map(app -> summary(connection, applications, app))
                    .toList();
            var listing = new Listing<>("applications", all, SummaryJson::brief);
            return onlyNames
                ? listing.printNames(connection, app -> Stream.of(app.name()))
                : listing.printTable(
                    connection,
                    StreamsReport::printList,
                    "There are no applications of Gofka Streams.");
          });
    }
  }

  private static int describe(
      ClientConnection connection, List<String> names, Set<String> commands) {
    return connection.use(
        kafka -> {
          Applications applications = new Applications(kafka);
          List<Summary> found =
              names.stream()
                  .map(
                      name ->
                          summary(
                              connection,
                              applications,
                              find(connection, applications, name, commands)))
                  .toList();
          return new Listing<>("applications", found, app -> SummaryJson.of(app, app.tasks(), true))
              .printEach(connection, StreamsReport::print);
        });
  }

  private static List<Application> readable(
      ClientConnection connection, Applications applications) {
    return connection.await(
        applications.all(
            (name, failure) -> connection.noted(failure, "application " + name + " is left out")));
  }

  /** Without the group's coordinator, only the reports tell which instances run. */
  private static Summary summary(
      ClientConnection connection, Applications applications, Application app) {
    String consequence = "stopped instances of " + app.name() + " may count as running";
    int members =
        connection.await(
            applications
                .members(app.name())
                .onFailure(failure -> connection.noted(failure, consequence))
                .recoverWithItem(Integer.MAX_VALUE));
    String withoutDrops = "late and skipped records of " + app.name() + " may be missing";
    StoredDrops drops =
        connection.await(
            applications
                .drops(app)
                .onFailure(
                    failure ->
                        failure instanceof GofkaException.AccessDenied
                            || connection.noted(failure, withoutDrops))
                .recoverWithItem(StoredDrops::unreadable));
    return Summary.of(app, drops, members, Clock.SYSTEM.timestampMs());
  }

  /**
   * @param commands what could stand there instead of the name
   */
  static Application find(
      ClientConnection connection, Applications applications, String name, Set<String> commands) {
    return connection
        .await(applications.read(name))
        .orElseThrow(
            () -> {
              List<String> all =
                  readable(connection, applications).stream().map(Application::name).toList();
              return new GofkaException.Refused(
                  "There is no application '"
                      + name
                      + "'"
                      + SimilarName.among(all, name)
                          .or(
                              () ->
                                  SimilarName.among(commands, name)
                                      .map(
                                          near ->
                                              ShellCommand.of("gofka streams %s", near).toString()))
                          .map(near -> "; did you mean '" + near + "'?")
                          .orElse("; 'gofka streams' lists all"),
                  ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.toString());
            });
  }

  /** {@code gofka streams list}. */
  @Command(name = "list", description = "List all applications.", abbreviateSynopsis = true)
  static final class ListApplications implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private ListOptions list;

    @Override
    public Integer call() {
      return list.run(connection);
    }
  }

  /** {@code gofka streams describe}, also for applications that are called like a command. */
  @Command(
      name = "describe",
      description = "Show graph, rates and tasks, and which task holds time back.",
      abbreviateSynopsis = true)
  static final class Describe implements Callable<Integer> {
    @Mixin private ClientConnection connection;

    @Parameters(paramLabel = "APP", arity = "1..*", description = "Names of applications.")
    private List<String> names;

    @Override
    public Integer call() {
      return describe(connection, names, Set.of());
    }
  }

  /** {@code gofka streams reset}. */
  @Command(
      name = "reset",
      description = {
        "Delete an application's offsets and internal topics, after asking.",
        "Its instances must be stopped. At their next start, they compute everything again."
      },
      abbreviateSynopsis = true)
  static final class ResetApplication implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private PlanOptions options;

    @Parameters(paramLabel = "APP", description = "Name of the application.")
    private String name;

    @Override
    public Integer call() {
      return connection.use(
          kafka -> {
            Applications applications = new Applications(kafka);
            find(connection, applications, name, Set.of());
            Reset reset = connection.await(Reset.plan(applications, name));
            return options.carryOut(
                connection,
                List.of(reset),
                (plans, out) -> {
                  out.println(Sentences.begin(reset.summary() + ":"));
                  reset.topics().forEach(topic -> out.println("  " + topic));
                  out.println("Input and output topics stay as they are.");
                  reset.warning().ifPresent(text -> out.println(Sentences.begin(text + ".")));
                });
          });
    }
  }
}
