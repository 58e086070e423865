package io.gofka.dashboard.area.group;

import io.gofka.dashboard.DashboardContext;
import io.gofka.dashboard.call.Caller;
import io.gofka.dashboard.call.ClientAnswers;
import io.gofka.dashboard.cluster.RecordJson;
import io.gofka.dashboard.feed.View;
import io.gofka.tools.admin.Tools;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;

/**
 * The {@link KafkaStreamsGraph} of a streams group, or {@code {failure}}. Each look asks the
 * coordinator as the caller, and shows the answer to the look before.
 */
final class KafkaStreamsView implements View {
  private final DashboardContext context;
  private final String group;
  private final Caller caller;
  private final Promise<Void> firstAnswer = Promise.promise();
  private boolean isAsking;
  private JsonObject shown = new JsonObject();

  KafkaStreamsView(DashboardContext context, String group, Caller caller) {
    this.context = context;
    this.group = group;
    this.caller = caller;
  }

  @Override
  public JsonObject show() {
    if (!isAsking) {
      isAsking = true;
      new ClientAnswers(context.client())
          .ask(
              caller,
              "The topology of " + group + " can't be read.",
              kafka -> Tools.of(kafka).groups().withTopologyDescription(group))
          .map(described -> RecordJson.of(KafkaStreamsGraph.of(described, this::partitions)))
          .otherwise(cause -> RecordJson.of(new StreamsView.Failure(cause.getMessage())))
          .onSuccess(
              answer -> {
                isAsking = false;
                shown = answer;
                firstAnswer.tryComplete();
              });
    }
    return shown;
  }

  @Override
  public Future<Void> firstAnswer() {
    return firstAnswer.future();
  }

  private int partitions(String topic) {
    return context.cluster().image().topic(topic).map(found -> found.partitions().size()).orElse(0);
  }
}
