package io.gofka.dashboard.area.group;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.platform.security.Operation;
import io.gofka.platform.security.ResourceType;
import io.gofka.streams.topology.InternalTopics;
import io.gofka.tools.lag.LagAdmin;
import java.util.List;
import java.util.stream.Stream;

/** Consumer groups: members, lag, and moving their positions. */
public final class GroupArea implements Area {
  private static final int MAX_PAGES = 1_000_000;

  private final DashboardContext context;

  /** Made for the first view of a group, so that a node starts without its classes. */
  private LagCauses causes;

  public GroupArea(DashboardContext context) {
    this.context = context;
    context.cluster().eachSecond(new TroubleEvents(context.cluster(), context.lags())::onLook);
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.personal(
            "groups",
            Permission.NONE,
            ViewType.SLOW_MS,
            query ->
                new GroupsView(
                    context.cluster(), context.lags(), GroupOrder.of(query), query.caller())),
        ViewType.personal(
            "group",
            Permission.onGroup(Operation.DESCRIBE),
            ViewType.SLOW_MS,
            query ->
                new GroupView(
                    context.cluster(),
                    context.lags(),
                    causes(),
                    query.requiredText("group"),
                    PartitionOrder.of(query),
                    query.caller())),
        ViewType.personal(
            "streams.topology",
            Permission.onGroup(Operation.DESCRIBE),
            ViewType.SLOW_MS,
            query -> new KafkaStreamsView(context, query.requiredText("group"), query.caller())),
        streams("streams", false),
        streams("streams.problems", true).withRecords());
  }

  private LagCauses causes() {
    if (causes == null) {
      ClientAnswers client = new ClientAnswers(context.client());
      causes =
          new LagCauses(
              context.cluster(),
              (caller, from) ->
                  client.ask(
                      caller,
                      "The next records can’t be read.",
                      gofka -> new LagAdmin(gofka).nextRecords(from)));
    }
    return causes;
  }

  private ViewType streams(String name, boolean withProblems) {
    return ViewType.personal(
        name,
        Permission.onGroup(Operation.DESCRIBE)
            .and(
                Permission.on(
                    Operation.READ, ResourceType.TOPIC, "group", InternalTopics::streams)),
        ViewType.SLOW_MS,
        query ->
            new StreamsView(
                context,
                query.requiredText("group"),
                (int) query.number("page", 1, 1, MAX_PAGES),
                query.caller(),
                withProblems));
  }

  @Override
  public List<Call> calls() {
    return Stream.of(
            List.of(
                new RecordTimesCall(context).call(),
                new QueueCall(new ClientAnswers(context.client())).call()),
            new GroupMoves(context).calls(),
            new SkipCalls(new ClientAnswers(context.client())).calls(),
            new GroupCommands(new ClientAnswers(context.client())).calls())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<ReportSource<?>> sources() {
    return List.of(new GroupSource(context.bus(), context.cluster()));
  }
}
