package io.gofka.cli.cluster;

import io.gofka.cli.ClientConnection;
import io.gofka.cli.CommandError;
import io.gofka.cli.HelpCommand;
import io.gofka.cli.text.TextTable;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Fault;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.tools.admin.ClusterDescription;
import io.gofka.tools.admin.ClusterDescription.Broker;
import io.gofka.tools.admin.ClusterDescription.Controller;
import io.gofka.tools.admin.ClusterDescription.ControllerRole;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.admin.Voters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code gofka cluster}: nodes, their roles and states, and the voters of the quorum. */
@Command(
    name = "cluster",
    description = ClusterCommand.SUMMARY,
    subcommands = {
      ClusterCommand.AddController.class,
      ClusterCommand.RemoveController.class,
      RemoveCommand.class,
      BalanceCommand.class,
      ElectLeaders.class,
      HelpCommand.class
    })
public final class ClusterCommand implements Callable<Integer> {
  public static final String SUMMARY =
      "Show the nodes of a cluster, their roles, and the state of the controllers.";

  private static final String UNKNOWN = "-";

  @Spec private CommandSpec spec;
  @Mixin private ClientConnection connection;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    return showNodes(
        connection,
        (tools, found) -> {
          found.faults().stream().filter(ClusterCommand::isLasting).forEach(connection::note);
          if (connection.json()) {
            out.println(connection.marked(json(found.value())).encodePrettily());
          } else {
            print(found.value(), out);
          }
        });
  }

  /**
   * Without a controller, shows what a broker knows, and fails: scripts use the exit code as a
   * check.
   *
   * @param show notes the lasting faults that concern its output
   */
  static int showNodes(
      ClientConnection connection, BiConsumer<Tools, Partial<ClusterDescription>> show) {
    return connection.administer(
        tools -> {
          var found =
              tools.connect().chain(tools.nodes()::describeAsAllowed).await().indefinitely();
          Optional<Fault> outage = found.faults().stream().filter(it -> !isLasting(it)).findFirst();
          outage.filter(any -> connection.json()).ifPresent(connection::note);
          show.accept(tools, found);
          connection.out().flush();
          return outage
              .map(
                  fault ->
                      connection.fail(
                          CommandError.of(
                              fault.causing(
                                  "the controllers are missing, and the brokers' states may be outdated"))))
              .orElse(0);
        });
  }

  /** Whether the cause is the release of Kafka or the user's rights. */
  private static boolean isLasting(Fault fault) {
    return fault.code() != ErrorCode.NOT_CONTROLLER;
  }

  private static void print(ClusterDescription cluster, PrintWriter out) {
    var quorum = cluster.quorum();
    out.println("Cluster        " + cluster.clusterId());
    String leader = quorum.leaderId().isPresent() ? "node " + quorum.leaderId().getAsInt() : "none";
    boolean isKnown = quorum.isKnown();
    out.println(
        "Controller     "
            + (isKnown
                ? leader + " in term " + quorum.term()
                : quorum.leaderId().isPresent() ? leader : "?"));
    out.println(
        "Metadata log   " + (isKnown ? "committed up to offset " + quorum.highWatermark() : "?"));
    out.println();
    TextTable table =
        new TextTable(
            "NODE",
            "NAME",
            "ROLES",
            "ADDRESS",
            "BROKER",
            "CONTROLLER",
            "LOG END",
            "LAG",
            "LAST FETCH",
            "CAUGHT UP");
    for (Node node : cluster.nodes()) {
      Optional<Controller> controller = node.controller();
      table.add(
          node.id(),
          node.name().orElse(UNKNOWN),
          String.join(",", roles(node)),
          address(node),
          node.broker().map(broker -> broker.fenced() ? "fenced" : "active").orElse(UNKNOWN),
          controller.map(ClusterCommand::state).orElse(isKnown ? UNKNOWN : "?"),
          number(controller.map(Controller::logEndOffset), ""),
          number(controller.map(Controller::lag), ""),
          number(controller.map(Controller::lastFetchAgoMs), " ms ago"),
          number(controller.map(Controller::lastCaughtUpAgoMs), " ms ago"));
    }
    table.print(out);
    cluster.nodes().forEach(node -> printLostVote(node, out));
  }

  private static void printLostVote(Node node, PrintWriter out) {
    node.controller()
        .filter(controller -> controller.lostVote().isPresent())
        .ifPresent(
            controller -> {
              out.println();
              out.println(
                  String.format(
                      Locale.ROOT,
                      "The vote of node %d is lost: it belongs to the metadata directory %s, but"
                          + " node %d runs with %s.",
                      node.id(),
                      Uuids.toBase64(controller.lostVote().get()),
                      node.id(),
                      Uuids.toBase64(controller.directoryId())));
              out.println(Voters.remedyForLostVote(node.id()));
              out.flush();
            });
  }

  /** In a Kafka cluster, brokers that aren't controllers follow the metadata log, too. */
  private static List<String> roles(Node node) {
    List<String> roles = new ArrayList<>();
    node.broker().ifPresent(broker -> roles.add("broker"));
    node.controller()
        .filter(
            it ->
                it.role() != ControllerRole.OBSERVER
                    || it.lostVote().isPresent()
                    || node.broker().isEmpty())
        .ifPresent(controller -> roles.add("controller"));
    return roles;
  }

  private static String address(Node node) {
    return node.broker()
        .map(broker -> broker.address().toString())
        .or(
            () ->
                node.controller()
                    .flatMap(controller -> controller.endpoints().stream().findFirst())
                    .map(ClusterDescription.Endpoint::toString))
        .orElse(UNKNOWN);
  }

  private static String name(ControllerRole role) {
    return role.name().toLowerCase(Locale.ROOT);
  }

  private static String state(Controller controller) {
    return controller.lostVote().isPresent() ? "vote lost" : name(controller.role());
  }

  private static String number(Optional<OptionalLong> value, String unit) {
    return value
        .filter(OptionalLong::isPresent)
        .map(known -> known.getAsLong() + unit)
        .orElse(UNKNOWN);
  }

  private static JsonObject json(ClusterDescription cluster) {
    JsonArray nodes = new JsonArray();
    for (Node node : cluster.nodes()) {
      JsonObject object =
          new JsonObject()
              .put("id", node.id())
              .put("name", node.name().orElse(null))
              .put("roles", new JsonArray(roles(node)));
      node.broker().ifPresent(broker -> object.put("broker", json(broker)));
      node.controller().ifPresent(controller -> object.put("controller", json(controller)));
      nodes.add(object);
    }
    var quorum = cluster.quorum();
    boolean isKnown = quorum.isKnown();
    return new JsonObject()
        .put("clusterId", cluster.clusterId())
        .put(
            "leaderId",
            quorum.leaderId().isPresent() ? Integer.valueOf(quorum.leaderId().getAsInt()) : null)
        .put("term", isKnown ? Integer.valueOf(quorum.term()) : null)
        .put("highWatermark", isKnown ? Long.valueOf(quorum.highWatermark()) : null)
        .put("nodes", nodes);
  }

  private static JsonObject json(Broker broker) {
    return new JsonObject()
        .put("host", broker.address().host())
        .put("port", broker.address().port())
        .put("rack", broker.rack().orElse(null))
        .put("fenced", broker.fenced());
  }

  private static JsonObject json(Controller controller) {
    JsonArray endpoints = new JsonArray();
    controller.endpoints().forEach(endpoint -> endpoints.add(endpoint.toString()));
    return new JsonObject()
        .put("role", name(controller.role()))
        .put("directoryId", Uuids.toBase64(controller.directoryId()))
        .put("lostVote", controller.lostVote().map(Uuids::toBase64).orElse(null))
        .put("endpoints", endpoints)
        .put("logEndOffset", boxed(controller.logEndOffset()))
        .put("lag", boxed(controller.lag()))
        .put("lastFetchAgoMs", boxed(controller.lastFetchAgoMs()))
        .put("lastCaughtUpAgoMs", boxed(controller.lastCaughtUpAgoMs()));
  }

  private static Long boxed(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }

  /** Options of the two commands that change the voters. */
  private static final class Voter {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Parameters(paramLabel = "NODE", description = "Numeric id of the controller.")
    private int id;

    @Option(
        names = "--directory-id",
        paramLabel = "ID",
        description = "Id of its metadata directory. Default: its current directory's id.")
    private String directoryId;

    void print(boolean votes, boolean json) {
      String sentence = "Controller " + id + (votes ? " votes." : " no longer votes.");
      spec.commandLine()
          .getOut()
          .println(
              json
                  ? new JsonObject().put("id", id).put("voter", votes).encodePrettily()
                  : sentence);
    }

    Optional<UUID> directory() {
      try {
        return Optional.ofNullable(directoryId).map(Uuids::fromBase64);
      } catch (IllegalArgumentException malformed) {
        throw new ParameterException(
            spec.commandLine(), "--directory-id takes 22 characters of base64, not " + directoryId);
      }
    }
  }

  @Command(
      name = "add-controller",
      description = "Make a running controller a voter of the metadata quorum.")
  static final class AddController implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private Voter voter;

    @Override
    public Integer call() {
      Optional<UUID> directory = voter.directory();
      return connection.ask(
          tools -> tools.voters().add(voter.id, directory),
          done -> voter.print(true, connection.json()));
    }
  }

  @Command(
      name = "remove-controller",
      description = "Remove a controller from the voters. 'remove' removes the whole node.")
  static final class RemoveController implements Callable<Integer> {
    @Mixin private ClientConnection connection;
    @Mixin private Voter voter;

    @Override
    public Integer call() {
      Optional<UUID> directory = voter.directory();
      connection.nameProfile();
      return connection.ask(
          tools -> tools.voters().remove(voter.id, directory),
          done -> voter.print(false, connection.json()));
    }
  }
}
