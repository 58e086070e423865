package io.gofka.dashboard.area.topic;

import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Permission;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.feed.Query;
import io.gofka.dashboard.feed.View;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.platform.security.Operation;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** What programs and forms ask about topics: the same as the views show, once. */
final class TopicQuestions {
  private static final int MAX_NAMES = 50;
  private static final Field SORT =
      Field.optional("sort", Field.Type.TEXT, "The column by which the list is sorted.");
  private static final Field PAGE =
      Field.optional("page", Field.Type.WHOLE, "Number of the page, from 1 on.");

  private final Cluster cluster;
  private final GroupLags lags;
  private final TopicIndex index;
  private final TopicDefaults defaults;

  TopicQuestions(Cluster cluster, GroupLags lags, TopicIndex index, TopicDefaults defaults) {
    this.cluster = cluster;
    this.lags = lags;
    this.index = index;
    this.defaults = defaults;
  }

  List<Call> calls() {
    return List.of(
        question(
            "topics",
            "/topics",
            Permission.NONE,
            "One page of the list of topics.",
            List.of(
                Field.optional("q", Field.Type.TEXT, "Part of the name."),
                Field.optional("own", Field.Type.TEXT, "1 to list internal topics, too."),
                SORT,
                PAGE),
            asked ->
                shown(
                    new TopicsView(
                        cluster,
                        index,
                        defaults,
                        TopicOrder.of(query(asked, "q", "own")),
                        asked.caller()))),
        question(
            "topic",
            "/topics/{topic}",
            Permission.onTopic(Operation.DESCRIBE),
            "One topic with a page of its partitions.",
            List.of(Field.required("topic", Field.Type.TEXT, "Name of the topic."), SORT, PAGE),
            asked -> {
              String topic = asked.text("topic");
              if (cluster.image().topic(topic).isEmpty()) {
                throw Refused.notFound("There is no topic " + topic + ".");
              }
              return shown(
                  new TopicView(
                      cluster,
                      lags,
                      defaults,
                      topic,
                      PartitionOrder.of(query(asked)),
                      asked.caller()));
            }),
        question(
            "topic.names",
            "/topic-names",
            Permission.NONE,
            "Names of topics, for forms; without internal topics.",
            List.of(Field.optional("q", Field.Type.TEXT, "Part of the name.")),
            asked ->
                new JsonObject()
                    .put("names", names(asked.optionalText("q").orElse(""), asked.caller()))),
        question(
            "topic.brokers",
            "/active-brokers",
            Permission.NONE,
            "The brokers that can lead partitions of a new topic.",
            List.of(),
            asked ->
                new JsonObject()
                    .put("brokers", brokers())
                    .put("registered", cluster.image().brokers().size())));
  }

  private static Call question(
      String name,
      String path,
      Permission permission,
      String summary,
      List<Field> fields,
      Function<Arguments, JsonObject> answer) {
    return new Call(
        name,
        "GET",
        path,
        Access.FIGURES,
        permission,
        summary,
        fields,
        asked -> Future.succeededFuture(answer.apply(asked)));
  }

  private static Query query(Arguments asked, String... names) {
    SortedMap<String, String> values = new TreeMap<>();
    for (String name : names) {
      asked.optionalText(name).ifPresent(value -> values.put(name, value));
    }
    asked.optionalText("sort").ifPresent(value -> values.put("sort", value));
    asked.optionalWhole("page").ifPresent(value -> values.put("page", Long.toString(value)));
    return new Query(values, asked.caller());
  }

  private static JsonObject shown(View view) {
    try {
      return view.show();
    } finally {
      view.close();
    }
  }

  /** Those that begin with it first. */
  private JsonArray names(String part, Caller caller) {
    JsonArray names = new JsonArray();
    for (boolean beginning : new boolean[] {true, false}) {
      for (String name : cluster.image().topicsByName().keySet()) {
        if (names.size() < MAX_NAMES
            && name.contains(part)
            && name.startsWith(part) == beginning
            && caller.seesTopic(name)
            && !io.gofka.metadata.image.TopicImage.isInternal(name)) {
          names.add(name);
        }
      }
    }
    return names;
  }

  private JsonArray brokers() {
    return new JsonArray(
        cluster.image().brokers().values().stream()
            .filter(BrokerImage::isActive)
            .map(BrokerImage::id)
            .toList());
  }
}
