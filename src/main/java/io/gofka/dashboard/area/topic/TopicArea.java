package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.Area;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.cluster.ReportSource;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.feed.ViewType;
import io.gofka.platform.security.Operation;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Topics: their list, partitions and settings; creating and deleting them. */
public final class TopicArea implements Area {
  private final DashboardContext context;
  private final TopicIndex index;
  private final TopicDefaults defaults;
  private final ClientAnswers client;

  public TopicArea(DashboardContext context) {
    this.context = context;
    this.index = new TopicIndex(context.cluster());
    this.client = new ClientAnswers(context.client());
    this.defaults = new TopicDefaults(context.cluster(), client, context.logins().rule());
  }

  @Override
  public List<ViewType> views() {
    return List.of(
        ViewType.personal(
            "topics",
            Permission.NONE,
            ViewType.SLOW_MS,
            withDefaults(
                query ->
                    new TopicsView(
                        context.cluster(), index, defaults, TopicOrder.of(query), query.caller()))),
        ViewType.personal(
            "topic",
            Permission.onTopic(Operation.DESCRIBE),
            ViewType.SLOW_MS,
            withDefaults(
                query ->
                    new TopicView(
                        context.cluster(),
                        context.lags(),
                        defaults,
                        query.requiredText("topic"),
                        PartitionOrder.of(query),
                        query.caller()))),
        ViewType.shared(
                "validation",
                Permission.onTopic(Operation.READ),
                ViewType.SLOW_MS,
                this::lastReasons)
            .withRecords());
  }

  private View lastReasons(Query query) {
    String topic = query.requiredText("topic");
    return () -> RecordJson.of(ValidatedTopic.LastReasons.of(context.cluster(), topic));
  }

  private Function<Query, View> withDefaults(Function<Query, View> opener) {
    return query -> {
      View view = opener.apply(query);
      return new View() {
        @Override
        public JsonObject show() {
          defaults.renew();
          return view.show();
        }

        @Override
        public void close() {
          view.close();
        }
      };
    };
  }

  @Override
  public List<ReportSource<?>> sources() {
    return Stream.concat(
            Stream.of(
                new MirrorSource(context.bus(), context.cluster()),
                ValidatedTopic.source(context.bus())),
            new TierSources(context.bus(), context.cluster()).all().stream())
        .toList();
  }

  @Override
  public List<Call> calls() {
    return Stream.of(
            new TopicQuestions(context.cluster(), context.lags(), index, defaults).calls(),
            new TopicCommands(context.cluster(), client).calls(),
            new TopicSettings(context.cluster(), client, defaults).calls())
        .flatMap(List::stream)
        .toList();
  }
}
