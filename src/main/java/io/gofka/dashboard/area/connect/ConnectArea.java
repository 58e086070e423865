package io.gofka.dashboard.area.connect;

import static io.gofka.dashboard.call.Field.Type.LIST;
import static io.gofka.dashboard.call.Field.Type.OBJECT;
import static io.gofka.dashboard.call.Field.Type.TEXT;
import static io.gofka.dashboard.call.Field.Type.TRUTH;
import static io.gofka.dashboard.call.Field.Type.WHOLE;
import static io.gofka.dashboard.call.Field.optional;
import static io.gofka.dashboard.call.Field.required;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.connect.ConnectAnswers.Checked;
import io.gofka.dashboard.area.connect.ConnectAnswers.Classes;
import io.gofka.dashboard.area.connect.ConnectAnswers.Done;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.platform.security.Operation;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.ConnectorFile;
import io.gofka.tools.connect.Connectors;
import io.gofka.tools.connect.Connectors.Target;
import io.gofka.tools.connect.SettingsChange;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The connectors of Kafka Connect. Workers get the dashboard's login, not the caller's, so the
 * permissions here are the only check. A connector acts with its worker's rights, so each change
 * needs Alter on the cluster.
 */
public final class ConnectArea implements Area {
  private static final Permission SETTINGS =
      Permission.DESCRIBE_ALL.and(Permission.onCluster(Operation.DESCRIBE_CONFIGS));
  private static final Permission CHANGES = Permission.onCluster(Operation.ALTER);

  private static final String ONE = "/connectors/{connector}";
  private static final Field CONNECTOR = required("connector", TEXT, "Name of the connector.");
  private static final Field SET = optional("set", OBJECT, "Values by the names of settings.");
  private static final Field UNSET = optional("unset", LIST, "Names of settings to remove.");

  private final DashboardContext context;
  private final ConnectQuestions questions;

  public ConnectArea(DashboardContext context) {
    this.context = context;
    this.questions = new ConnectQuestions(context);
  }

  @Override
  public List<Call> calls() {
    return Stream.of(questions(), settings(), controls()).flatMap(List::stream).toList();
  }

  private List<Call> questions() {
    return List.of(
        new Call(
            "connectors",
            "GET",
            "/connectors",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "The connectors of Kafka Connect, " + ConnectQuestions.PAGE_ROWS + " at a time.",
            List.of(
                optional("q", TEXT, "A part of their names."), optional("page", WHOLE, "From 1.")),
            ConnectAnswers.Page.class,
            questions::list),
        new Call(
            "connector",
            "GET",
            ONE,
            Access.FIGURES,
            SETTINGS,
            "A connector with its tasks, topics and settings, without its secrets.",
            List.of(CONNECTOR),
            ConnectAnswers.Details.class,
            questions::details),
        new Call(
            "connector.offsets",
            "GET",
            ONE + "/offsets",
            Access.FIGURES,
            SETTINGS,
            "Where a connector goes on.",
            List.of(CONNECTOR),
            ConnectAnswers.Offsets.class,
            questions::offsets),
        new Call(
            "connector.plugins",
            "GET",
            "/connector-plugins",
            Access.FIGURES,
            Permission.onCluster(Operation.DESCRIBE),
            "The connector classes that the workers have.",
            List.of(),
            Classes.class,
            asked -> connectors().plugins().list().map(Classes::new)),
        new Call(
            "topic.connectors",
            "GET",
            "/topics/{topic}/connectors",
            Access.FIGURES,
            Permission.onTopic(Operation.DESCRIBE),
            "The connectors that write or read a topic. Empty for a user who may not list connectors.",
            List.of(required("topic", TEXT, "Name of the topic.")),
            ConnectAnswers.Uses.class,
            questions::ofTopic));
  }

  private List<Call> settings() {
    return List.of(
        new Call(
            "connector.check",
            "POST",
            ONE + "/check",
            Access.COMMAND,
            CHANGES,
            "Lets the plugin check settings. It may connect to the systems that they name.",
            List.of(CONNECTOR, SET, UNSET, optional("new", TRUTH, "Whether it is to be created.")),
            Checked.class,
            asked ->
                connectors()
                    .check(change(asked, asked.truth("new", false)))
                    .map(check -> new Checked(check.fields()))),
        command(
            "connector.create",
            "POST /connectors",
            "Creates a connector.",
            asked -> save(change(asked, true)),
            SET),
        command(
            "connector.change",
            "PUT " + ONE + "/settings",
            "Changes some settings of a connector, which restarts. The other settings stay.",
            asked -> save(change(asked, false)),
            SET,
            UNSET));
  }

  private List<Call> controls() {
    return List.of(
        asking(Target.PAUSE, "Pauses a connector."),
        asking(Target.RESUME, "Resumes a connector that is paused or stopped."),
        asking(Target.STOP, "Stops a connector, and ends its tasks."),
        command(
            "connector.restart",
            "POST " + ONE + "/restart",
            "Restarts what has failed of a connector.",
            asked ->
                connectors()
                    .restart(
                        name(asked),
                        asked.truth("all", false) ? Connector::instances : Connector::failed)
                    .map(restarted -> Connectors.restarted(name(asked), restarted)),
            optional("all", TRUTH, "Whether the connector and all its tasks are restarted.")),
        command(
            "connector.reset",
            "DELETE " + ONE + "/offsets",
            "Deletes the offsets of a stopped connector, so that it begins anew.",
            asked ->
                connectors()
                    .resetOffsets(name(asked))
                    .map("The offsets of connector '" + name(asked) + "' are reset.")),
        command(
            "connector.delete",
            "DELETE " + ONE,
            "Deletes a connector. Its topics and offsets stay.",
            asked ->
                connectors()
                    .delete(name(asked))
                    .map("Connector '" + name(asked) + "' is deleted.")));
  }

  private Call asking(Target target, String summary) {
    return command(
        "connector." + target.word(),
        "POST " + ONE + "/" + target.word(),
        summary,
        asked -> connectors().ask(name(asked), target).map(target.sentence(name(asked))));
  }

  private Call command(
      String name,
      String route,
      String summary,
      Function<Arguments, Future<String>> action,
      Field... fields) {
    String[] parts = route.split(" ", 2);
    return new Call(
        name,
        parts[0],
        parts[1],
        Access.COMMAND,
        CHANGES,
        summary,
        Stream.concat(Stream.of(CONNECTOR), Stream.of(fields)).toList(),
        Done.class,
        asked ->
            action.apply(asked).andThen(ended -> context.connect().onChanged()).map(Done::new));
  }

  private Future<String> save(SettingsChange change) {
    return connectors()
        .save(change)
        .map(
            check -> {
              if (!check.errors().isEmpty()) {
                throw Refused.badRequest(
                    "Nothing was changed. "
                        + check.errors().stream()
                            .map(error -> error.endsWith(".") ? error : error + ".")
                            .collect(Collectors.joining(" ")));
              }
              return change.savedSentence();
            });
  }

  private static SettingsChange change(Arguments asked, boolean isNew) {
    return new SettingsChange(
        name(asked),
        isNew,
        ConnectorFile.values(asked.object("set")),
        asked.list("unset").stream().map(String::valueOf).collect(Collectors.toSet()),
        Set.of());
  }

  private static String name(Arguments asked) {
    return asked.text("connector");
  }

  private Connectors connectors() {
    return context.connect().connectors();
  }
}
