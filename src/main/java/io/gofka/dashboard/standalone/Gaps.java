package io.gofka.dashboard.standalone;

import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.cluster.Cluster;
import io.gofka.dashboard.cluster.Gap;
import io.gofka.dashboard.feed.View;
import io.gofka.dashboard.feed.ViewType;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Set;

/**
 * Adds {@code gaps: {name: {kind, why}}} to views and answers. The gaps travel with the figures, so
 * a page never draws an empty list before it knows that the list is unknown.
 */
record Gaps(Cluster cluster, Set<Feature> lacking) {
  Call addTo(Call call) {
    return call.answering(asked -> call.answer().apply(asked).map(this::addTo));
  }

  ViewType addTo(ViewType type) {
    return new ViewType(
        type.name(),
        type.access(),
        type.permission(),
        type.personal(),
        type.everyMs(),
        type.opener().andThen(this::addTo));
  }

  private View addTo(View view) {
    return new View() {
      @Override
      public JsonObject show() {
        return addTo(view.show());
      }

      @Override
      public Future<Void> firstAnswer() {
        return view.firstAnswer();
      }

      @Override
      public void close() {
        view.close();
      }
    };
  }

  private JsonObject addTo(JsonObject state) {
    JsonObject gaps = new JsonObject();
    for (Gap.Part part : Gap.Part.values()) {
      cluster.gap(part).ifPresent(gap -> gaps.put(word(part), shown(gap.kind(), gap.why())));
    }
    lacking.forEach(feature -> gaps.put(word(feature), shown(Gap.Kind.UNSUPPORTED, feature.why())));
    return new JsonObject(new LinkedHashMap<>(state.getMap())).put("gaps", gaps);
  }

  private static JsonObject shown(Gap.Kind kind, String why) {
    return JsonObject.of("kind", word(kind), "why", why);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
