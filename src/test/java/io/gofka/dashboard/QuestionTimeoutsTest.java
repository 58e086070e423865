package io.gofka.dashboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.chaos.ChaosExtension;
import io.gofka.client.GofkaException;
import io.gofka.dashboard.area.connect.ConnectShell;
import io.gofka.dashboard.area.group.GroupLags;
import io.gofka.dashboard.call.Access;
import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Call;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.call.Refused;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.dashboard.login.LoginsShell;
import io.gofka.log.message.LogShards;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Every call, when its first request to the cluster gets no answer. */
class QuestionTimeoutsTest {
  private static final Map<String, String> TEXTS =
      Map.of(
          "to", "start",
          "broker", "all",
          "format", "csv",
          "by", "key",
          "operation", "read",
          "kind", "topic",
          "name", "new");

  private final Vertx vertx = TestVertx.forTest();

  @Test
  void onlyACommandWhoseFirstRequestIsTheChangeHasAnUnknownOutcome() {
    NavigableMap<String, Refused> timedOut = new TreeMap<>();
    for (Call call : AllAreas.calls(areas())) {
      Throwable cause =
          Future.succeededFuture().compose(start -> call.answer().apply(request(call))).cause();
      if (cause instanceof Refused refused && refused.getMessage().contains("Too late.")) {
        timedOut.put(call.name() + (call.access() == Access.COMMAND ? "!" : "?"), refused);
      }
    }

    assertTrue(
        timedOut.keySet().containsAll(Set.of("group.history?", "record.bytes?", "topic.delete!")),
        timedOut::toString);
    timedOut
        .values()
        .removeIf(
            refused ->
                refused.kind() != Refused.Kind.NO_ANSWER
                    && !refused.getMessage().contains("Nobody knows"));
    assertEquals(
        List.of(
            "acl.create!",
            "acl.delete!",
            "broker.configure!",
            "member.add!",
            "member.remove!",
            "moves.cancel!",
            "topic.configure!",
            "topic.create!",
            "topic.partitions!",
            "user.remove!",
            "user.set!"),
        List.copyOf(timedOut.keySet()));
  }

  private List<Area> areas() {
    var cluster = new TestCluster();
    var partition = new PartitionImage(List.of(1), List.of(1), 1, 0, 0);
    cluster.image =
        Images.with(cluster.image, new TopicImage(new UUID(1, 1), "any", List.of(partition)));
    Extension chaos = new ChaosExtension(false, Optional.empty());
    return Areas.create(
        new DashboardContext(
            vertx,
            new Bus(vertx),
            new LogShards(1),
            cluster,
            new GroupLags(cluster),
            caller -> Future.failedFuture(new GofkaException.Unavailable("too late", null, true)),
            caller -> Optional.empty(),
            caller -> {
              throw new IllegalStateException("no registry");
            },
            LoginsShell.none(),
            chaos::onPurpose,
            new ConnectShell(vertx, Optional.empty(), true)),
        chaos);
  }

  private static Arguments request(Call call) {
    JsonObject request = new JsonObject();
    for (Field field : call.fields()) {
      if (field.required() || Set.of("id", "set").contains(field.name())) {
        request.put(
            field.name(),
            switch (field.type()) {
              case TEXT -> TEXTS.getOrDefault(field.name(), "any");
              case WHOLE -> field.name().equals("partitions") ? 2 : 0;
              case TRUTH -> true;
              case LIST -> JsonArray.of("any");
              case OBJECT -> JsonObject.of("retention.ms", "1");
            });
      }
    }
    return Arguments.of(call.fields(), request);
  }
}
