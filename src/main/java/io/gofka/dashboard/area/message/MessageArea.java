package io.gofka.dashboard.area.message;

import io.gofka.client.Gofka;
import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.topic.TopicDefaults;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.dashboard.report.ReportedTraffic;
import io.gofka.platform.security.Operation;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Records: reading, searching, following, exporting and sending them. */
public final class MessageArea implements Area {
  private static final int MAX_SEARCHES = 16;

  private final DashboardContext context;
  private final ClientAnswers client;
  private final TopicSchemas schemas;
  private final ReadBudget budget = new ReadBudget();
  private final Map<String, SearchView> searches = new HashMap<>();

  public MessageArea(DashboardContext context) {
    this.context = context;
    this.client = new ClientAnswers(context.client());
    this.schemas = new TopicSchemas(context);
    // A cluster whose traffic is unknown counts as busy.
    if (context.cluster().gap(Gap.Part.INTERNALS).isEmpty()) {
      context.cluster().eachSecond(() -> budget.onTraffic(producedBytesPerSecond()));
    }
  }

  private double producedBytesPerSecond() {
    return context.cluster().nodes().values().stream()
        .filter(node -> node.lost().isEmpty())
        .flatMap(node -> node.find(ReportedTraffic.SECTION).flatMap(ReportedTraffic::in).stream())
        .reduce(0.0, Double::sum);
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.personal(
                "messages", Permission.onTopic(Operation.READ), ViewType.FAST_MS, this::search)
            .withRecords(),
        ViewType.personal("tail", Permission.onTopic(Operation.READ), ViewType.FAST_MS, this::tail)
            .withRecords(),
        ViewType.personal(
            "positions",
            Permission.onTopic(Operation.DESCRIBE),
            ViewType.SLOW_MS,
            query -> new PositionsView(context.cluster(), query)));
  }

  /** {@code id} tells apart the same search of several viewers, so that each can stop its own. */
  private View search(Query query) {
    Selection selection = Selection.of(query, schemas);
    return open(query, selection, client -> new SearchVerticle(client, selection, budget));
  }

  private View tail(Query query) {
    Selection selection = Selection.of(query, schemas);
    return open(query, selection, client -> new TailVerticle(client, selection, budget));
  }

  private View open(
      Query query, Selection selection, Function<Gofka, ? extends VerticleBase> begin) {
    String id = query.caller().id() + '\n' + query.requiredText("id");
    if (searches.size() >= MAX_SEARCHES) {
      throw new IllegalArgumentException(
          MAX_SEARCHES + " searches are open at this node; close one of their pages first");
    }
    SearchView view =
        new SearchView(context, query.caller(), selection, begin, () -> searches.remove(id));
    searches.put(id, view);
    return view;
  }

  @Override
  public List<Call> calls() {
    BatchFactsShell facts = new BatchFactsShell(context);
    Call batches = facts.call();
    Call steer =
        new Call(
            "search.steer",
            "PUT",
            "/searches/{id}",
            Access.RECORDS,
            Permission.NONE,
            "Pauses a search of a page, lets it go on, or asks for more rows.",
            List.of(
                Field.required("id", Field.Type.TEXT, "The id that the page has chosen."),
                Field.optional("paused", Field.Type.TRUTH, "Whether it pauses."),
                Field.optional("more", Field.Type.TRUTH, "Whether more rows are wanted.")),
            this::steer);
    RecordQuestions questions = new RecordQuestions(context, client, batches, schemas);
    WriteChecks checks =
        new WriteChecks(
            context.cluster(),
            new TopicDefaults(context.cluster(), client, context.logins().rule()));
    ResultSteps steps = new ResultSteps(context, budget, schemas);
    return Stream.of(
            List.of(steer, batches, facts.markersCall(), ExportCall.of(steps), schemas.call()),
            List.of(CountCall.of(steps), schemas.choices().call()),
            new FileCalls(context, checks, schemas).calls(),
            questions.calls(),
            new RecordCommands(checks, questions, schemas).calls(),
            new DeadLetterCalls(context.client(), steps, checks).calls())
        .flatMap(List::stream)
        .toList();
  }

  private Future<JsonObject> steer(Arguments wanted) {
    SearchView view = searches.get(wanted.caller().id() + '\n' + wanted.text("id"));
    if (view == null) {
      throw new Refused("This search is over. Search again.");
    }
    view.steer(
        search -> {
          search.pause(wanted.truth("paused", false));
          if (wanted.truth("more", false)) {
            search.more();
          }
        });
    return Future.succeededFuture(new JsonObject());
  }
}
