package io.gofka.dashboard.area.move;

import io.gofka.client.Gofka;
import io.gofka.client.connection.ClientSecurity;
import io.gofka.client.facade.ClientBuilder;
import io.gofka.common.Counts;
import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Failures;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.balance.BalancePlan;
import io.gofka.tools.balance.BalancePlan.Move;
import io.gofka.tools.balance.BalanceRun;
import io.gofka.tools.balance.BalanceRun.Settings;
import io.gofka.tools.balance.Cancellation;
import io.gofka.tools.balance.Proposal;
import io.gofka.tools.balance.Survey;
import io.gofka.tools.removal.Refusal;
import io.gofka.tools.removal.RemovalPlan;
import io.gofka.tools.removal.RemovalPlanner;
import io.gofka.tools.removal.RemovalRun;
import io.gofka.tools.removal.RemovalSurvey;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Previews, starts and cancels moves of replicas and leaders, and the removal of nodes. A node has
 * one run at a time.
 */
public final class MoveArea implements Area {
  /** Beyond this, the oldest preview is forgotten. */
  private static final int MAX_PREVIEWS = 16;

  /** Maximum time by which a run delays the stop of the node. */
  private static final long STOP_TIMEOUT_MS = 10_000;

  private static final String NOT_STARTED = "Nothing was started. ";
  private static final Permission MOVE =
      Permission.onCluster(Operation.ALTER).and(Permission.DESCRIBE_ALL);

  private static final Field THROTTLE =
      Field.optional(
          "throttle", Field.Type.WHOLE, "MiB per second and broker, 0 for no limit; 50.");
  private static final Field NODE =
      Field.required("node", Field.Type.WHOLE, "Numeric id of the node.");

  private record Previewed(MoveRequest request, BalancePlan plan) {}

  private final DashboardContext context;
  private final ClientAnswers client;
  private final Map<String, Previewed> previews = new LinkedHashMap<>();
  private Optional<RunShell> run = Optional.empty();

  public MoveArea(DashboardContext context) {
    this.context = context;
    this.client = new ClientAnswers(context.client());
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.shared("moves", Permission.DESCRIBE_ALL, ViewType.SLOW_MS, query -> this::show));
  }

  private JsonObject show() {
    return RecordJson.of(MovesState.of(context.cluster().image(), run.map(RunShell::progress)));
  }

  @Override
  public List<Call> calls() {
    List<Field> toStart =
        List.of(
            Field.required("plan", Field.Type.TEXT, "From the preview with the same fields."),
            THROTTLE);
    return List.of(
        new Call(
            "moves.plan",
            "GET",
            "/moves/plan",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Previews balancing, draining, another replication factor, or preferred leaders.",
            MoveRequest.FIELDS,
            this::plan),
        new Call(
            "moves.start",
            "POST",
            "/moves",
            Access.COMMAND,
            MOVE,
            "Starts a previewed plan. The view moves has its progress.",
            Stream.concat(MoveRequest.FIELDS.stream(), toStart.stream()).toList(),
            this::start),
        new Call(
            "moves.stop",
            "DELETE",
            "/moves/{plan}",
            Access.COMMAND,
            MOVE,
            "Stops a plan that this node carries out, and cancels its moves under way.",
            List.of(Field.required("plan", Field.Type.TEXT, "Id of the plan.")),
            this::stop),
        new Call(
            "moves.cancel",
            "DELETE",
            "/moves",
            Access.COMMAND,
            MOVE.and(Permission.onCluster(Operation.ALTER_CONFIGS))
                .and(Permission.onEvery(ResourceType.TOPIC, Operation.ALTER_CONFIGS)),
            "Cancels all moves in the cluster, also those of other tools, and removes the throttles of Gofka's moves, or else all throttles.",
            List.of(),
            this::cancelAll),
        new Call(
            "nodes.removal",
            "GET",
            "/nodes/{node}/removal",
            Access.FIGURES,
            Permission.DESCRIBE_ALL,
            "Previews the removal of a node from the cluster.",
            List.of(NODE),
            asked ->
                planRemoval(asked, "There is no plan.")
                    .map(RemovalPreview::of)
                    .map(RecordJson::of)),
        new Call(
            "nodes.remove",
            "DELETE",
            "/nodes/{node}",
            Access.COMMAND,
            MOVE.and(Permission.onCluster(Operation.ALTER_CONFIGS)),
            "Starts to remove a node from the cluster. The view moves has the progress.",
            List.of(NODE, THROTTLE),
            this::remove));
  }

  private <T> Future<T> ask(Caller caller, String undone, Function<Tools, Uni<T>> question) {
    return client.ask(caller, undone, gofka -> question.apply(Tools.of(gofka)));
  }

  private Future<JsonObject> plan(Arguments asked) {
    MoveRequest request = MoveRequest.of(asked);
    String undone = "There is no plan.";
    return ask(asked.caller(), undone, tools -> Survey.of(tools, request.goal()))
        .compose(survey -> context.vertx().executeBlocking(() -> request.goal().propose(survey)))
        .recover(cause -> Future.failedFuture(Failures.explained(undone, cause)))
        .map(proposal -> remember(request, proposal));
  }

  private JsonObject remember(MoveRequest request, Proposal proposal) {
    String id = UUID.randomUUID().toString();
    previews.put(id, new Previewed(request, proposal.plan()));
    if (previews.size() > MAX_PREVIEWS) {
      previews.remove(previews.keySet().iterator().next());
    }
    return RecordJson.of(Preview.of(id, request.title(), proposal));
  }

  /** The request names the goal again, so that the audit log has it. */
  private Future<JsonObject> start(Arguments wanted) {
    String id = wanted.text("plan");
    MoveRequest request = MoveRequest.of(wanted);
    Settings settings = settings(wanted);
    Previewed previewed = previews.get(id);
    if (previewed == null || !previewed.request().equals(request)) {
      throw new Refused(NOT_STARTED + "This node doesn't have that preview. Look at a new one.");
    }
    BalancePlan plan = previewed.plan();
    requirePossible(plan);
    if (settings.limited()) {
      requireThrottlePermissions(wanted.caller(), plan);
    }
    previews.remove(id);
    return Future.succeededFuture(
        launch(
            id,
            request.title(),
            wanted,
            plan,
            (tools, shell) -> new Job.Moves(new BalanceRun(tools, settings, shell), plan)));
  }

  private Future<RemovalPlan> planRemoval(Arguments asked, String undone) {
    long node = asked.whole("node");
    if (node < 0 || node > Integer.MAX_VALUE) {
      throw Refused.badRequest("node is the numeric id of a node, not " + node + ".");
    }
    return ask(asked.caller(), undone, tools -> RemovalSurvey.of(tools, (int) node))
        .compose(survey -> context.vertx().executeBlocking(() -> RemovalPlanner.plan(survey)));
  }

  /** Needs no preview, because the run plans again before each step. */
  private Future<JsonObject> remove(Arguments wanted) {
    Settings settings = settings(wanted);
    return planRemoval(wanted, NOT_STARTED.strip()).map(plan -> remove(wanted, plan, settings));
  }

  private JsonObject remove(Arguments wanted, RemovalPlan plan, Settings settings) {
    if (!plan.refusals().isEmpty()) {
      throw new Refused(
          NOT_STARTED
              + plan.refusals().stream().map(Refusal::message).collect(Collectors.joining(" ")));
    }
    requireNoRun();
    if (settings.limited()) {
      requireThrottlePermissions(wanted.caller(), plan.drain().plan());
    }
    return launch(
        UUID.randomUUID().toString(),
        "Remove node " + plan.nodeId(),
        wanted,
        plan.drain().plan(),
        (tools, shell) ->
            new Job.Removal(new RemovalRun(tools, plan.nodeId(), settings, shell, shell)));
  }

  private static Settings settings(Arguments wanted) {
    long throttle = wanted.optionalWhole("throttle").orElse(Settings.DEFAULT_THROTTLE_MIB);
    if (throttle < 0 || throttle > Settings.MAX_THROTTLE_MIB) {
      throw Refused.badRequest(NOT_STARTED + "The throttle is MiB per second, or 0 for no limit.");
    }
    return Settings.ofMib(Settings.DEFAULT_BATCH, throttle);
  }

  private JsonObject launch(
      String id,
      String title,
      Arguments wanted,
      BalancePlan plan,
      BiFunction<Tools, RunShell, Job> job) {
    // The callers' shared clients can be closed at any time.
    Gofka own =
        new ClientBuilder(context.cluster().bootstrapServers())
            .security(ClientSecurity.through(context.relay().apply(wanted.caller())))
            .connect();
    run =
        Optional.of(
            new RunShell(
                id,
                title,
                wanted.by(),
                plan.moves().size(),
                own,
                shell -> job.apply(Tools.of(own), shell)));
    run.get().start();
    return show();
  }

  private void requireNoRun() {
    if (run.filter(RunShell::isActive).isPresent()) {
      throw new Refused(NOT_STARTED + "Another plan is running. Wait for it, or cancel it.");
    }
  }

  private void requirePossible(BalancePlan plan) {
    ClusterImage image = context.cluster().image();
    if (plan.moves().isEmpty()) {
      throw new Refused(NOT_STARTED + "The plan changes nothing.");
    }
    requireNoRun();
    int moving = MovesState.moving(image);
    if (moving > 0 && !plan.moves().stream().allMatch(Move::isElection)) {
      throw new Refused(
          NOT_STARTED
              + "Wait for the moves of "
              + Counts.of(moving, "partition")
              + ", or cancel them.");
    }
    for (Move move : plan.moves()) {
      if (!isAsPlanned(image, move)) {
        throw new Refused(
            NOT_STARTED
                + move.partition()
                + " or its new brokers have changed since the preview. Look at the new one.");
      }
    }
  }

  private static boolean isAsPlanned(ClusterImage image, Move move) {
    int index = move.partition().partition();
    return move.added().stream().allMatch(image::isActive)
        && image
            .topic(move.partition().topic())
            .filter(topic -> index < topic.partitions().size())
            .filter(topic -> topic.partitions().get(index).replicas().equals(move.from()))
            .isPresent();
  }

  /** The brokers would refuse the throttle, too, but only when its batch begins. */
  private static void requireThrottlePermissions(Caller caller, BalancePlan plan) {
    Permission needed =
        Permission.onCluster(Operation.ALTER_CONFIGS)
            .and(Permission.onTopic(Operation.ALTER_CONFIGS));
    plan.moves().stream()
        .filter(move -> !move.added().isEmpty())
        .map(move -> move.partition().topic())
        .distinct()
        .forEach(topic -> needed.check(caller, field -> Optional.of(topic)));
  }

  private Future<JsonObject> stop(Arguments wanted) {
    run.filter(it -> it.isActive() && it.progress().plan().equals(wanted.text("plan")))
        .orElseThrow(() -> new Refused("Nothing was stopped. This node doesn't run that plan."))
        .stop();
    return Future.succeededFuture(show());
  }

  private Future<JsonObject> cancelAll(Arguments wanted) {
    boolean endsRun = run.filter(RunShell::isActive).isPresent();
    run.ifPresent(RunShell::stop);
    return client
        .change(
            wanted.caller(),
            "Moves or throttles remain.",
            gofka -> Cancellation.ofAll(Tools.of(gofka), endsRun))
        .map(RecordJson::of);
  }

  /** Nobody would remove the throttle of moves that go on without this node. */
  @Override
  public Future<Void> close() {
    Optional<RunShell> active = run.filter(RunShell::isActive);
    if (active.isEmpty()) {
      return Future.succeededFuture();
    }
    return Contexts.timeout(
            Future.fromCompletionStage(active.get().stop(), context.vertx().getOrCreateContext()),
            STOP_TIMEOUT_MS)
        .onFailure(late -> active.get().onThrottleLeft("the node stops"))
        .otherwiseEmpty();
  }
}
