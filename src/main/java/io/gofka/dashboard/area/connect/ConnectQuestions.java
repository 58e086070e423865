package io.gofka.dashboard.area.connect;

import io.gofka.client.Gofka;
import io.gofka.common.internals.Contexts;
import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.area.connect.ConnectAnswers.Details;
import io.gofka.dashboard.area.connect.ConnectAnswers.Offsets;
import io.gofka.dashboard.area.connect.ConnectAnswers.Page;
import io.gofka.dashboard.area.connect.ConnectAnswers.Use;
import io.gofka.dashboard.area.connect.ConnectAnswers.Uses;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Caller;
import io.gofka.tools.admin.Tools;
import io.gofka.tools.connect.Connector;
import io.gofka.tools.connect.ConnectorRow;
import io.gofka.tools.connect.Overview;
import io.gofka.tools.connect.SinkLags;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers the calls that read. */
record ConnectQuestions(DashboardContext context) {
  static final int PAGE_ROWS = 50;
  private static final int MAX_OFFSETS = 1_000;

  /** Brokers in trouble must not keep the states of connectors from the page. */
  private static final Duration LAG_LIMIT = Duration.ofSeconds(3);

  Future<Page> list(Arguments asked) {
    if (!context.connect().isConfigured()) {
      return Future.succeededFuture(Page.NO_WORKERS);
    }
    return context
        .connect()
        .overviewFor(asked.caller())
        .compose(overview -> withLags(overview, asked.caller()))
        .map(overview -> page(overview, asked));
  }

  private Page page(Overview overview, Arguments asked) {
    String part = asked.optionalText("q").orElse("").toLowerCase(Locale.ROOT);
    List<ConnectorRow> found =
        overview.rows().stream()
            .filter(row -> row.name().toLowerCase(Locale.ROOT).contains(part))
            .toList();
    int pages = Math.max(1, (found.size() + PAGE_ROWS - 1) / PAGE_ROWS);
    int page = (int) Math.max(1, Math.min(pages, asked.optionalWhole("page").orElse(1)));
    var rows = found.stream().skip((page - 1L) * PAGE_ROWS).limit(PAGE_ROWS).toList();
    return new Page(
        Optional.of(overview.headline()),
        overview.workers(),
        overview.lags().problem(),
        overview.connectors().size(),
        found.size(),
        page,
        pages,
        rows,
        here(overview, rows.stream().flatMap(row -> row.deadLetters().stream())));
  }

  Future<Details> details(Arguments asked) {
    return context
        .connect()
        .overviewFor(asked.caller())
        .map(all -> all.only(asked.text("connector")))
        .compose(
            one -> {
              Future<Optional<List<String>>> topics =
                  context
                      .connect()
                      .connectors()
                      .topicsOf(one.connectors().get(0))
                      .map(Optional::of)
                      .otherwise(Optional.empty());
              return withLags(one, asked.caller())
                  .compose(measured -> topics.map(used -> details(measured, used)));
            });
  }

  private Details details(Overview one, Optional<List<String>> topics) {
    Connector connector = one.connectors().get(0);
    ConnectorRow row = one.rows().get(0);
    return new Details(
        one.headline(),
        row,
        connector.instances(),
        connector.settings(),
        row.lag().flatMap(known -> connector.group()),
        topics,
        here(one, Stream.concat(topics.orElse(List.of()).stream(), row.deadLetters().stream())),
        one.notes());
  }

  Future<Offsets> offsets(Arguments asked) {
    return context
        .connect()
        .connectors()
        .offsets(asked.text("connector"))
        .map(all -> new Offsets(all.stream().limit(MAX_OFFSETS).toList(), all.size()));
  }

  /** Names of connectors are about the whole cluster, so other users get none. */
  Future<Uses> ofTopic(Arguments asked) {
    if (!context.connect().isConfigured() || !asked.caller().seesEverything()) {
      return Future.succeededFuture(new Uses(List.of()));
    }
    return context.connect().topics().map(topics -> uses(topics, asked.text("topic")));
  }

  private Uses uses(ConnectShell.Topics topics, String topic) {
    List<Use> uses = new ArrayList<>();
    if (isOfThisCluster(topics.overview())) {
      for (ConnectorRow row : topics.overview().withoutMessages().rows()) {
        if (topics.byConnector().get(row.name()).contains(topic)) {
          uses.add(new Use(row.name(), row.type().equals("sink") ? "reads" : "writes", row));
        } else if (row.deadLetters().equals(Optional.of(topic))) {
          uses.add(new Use(row.name(), "writes dead letters", row));
        }
      }
    }
    return new Uses(uses);
  }

  private List<String> here(Overview overview, Stream<String> topics) {
    boolean isOurs = isOfThisCluster(overview);
    return topics
        .filter(topic -> isOurs && context.cluster().image().topic(topic).isPresent())
        .distinct()
        .toList();
  }

  private boolean isOfThisCluster(Overview overview) {
    return overview.uses(context.cluster().image().clusterId());
  }

  private Future<Overview> withLags(Overview overview, Caller caller) {
    if (overview.connectors().stream().allMatch(connector -> connector.group().isEmpty())) {
      return Future.succeededFuture(overview);
    }
    return Contexts.timeout(context.client().apply(caller), LAG_LIMIT.toMillis())
        .compose(client -> Gofka.toFuture(SinkLags.measure(Tools.of(client), overview, LAG_LIMIT)))
        .otherwise(SinkLags.unknown("No broker answers"))
        .map(overview::withLags);
  }
}
