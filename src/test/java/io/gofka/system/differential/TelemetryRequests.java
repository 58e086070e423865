package io.gofka.system.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.system.process.Await;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Clients that ask for their subscription and push metrics. No interval ends during a sequence. */
final class TelemetryRequests implements Requests {
  private static final int DEFAULT_INTERVAL_MS = 300_000;

  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inAnswer(
              "asks for differences of sums",
              it -> it.at(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, "deltaTemporality")),
          Deviation.inAnswer(
              "shortens a longer `interval.ms`",
              it ->
                  it.at(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, "pushIntervalMs")
                      && it.kafka().asInt() == DEFAULT_INTERVAL_MS
                      && it.gofka().asInt() > DEFAULT_INTERVAL_MS));

  private static final int MAX_BYTES = 1024 * 1024;

  private record Client(int node, Uuid id, int subscriptionId) {}

  private final Session session;
  private final Draw draw;
  private Client client = new Client(1, Uuid.randomUuid(), 0);

  /** Of the administrator: in Gofka, an instance id belongs to its first user. */
  private final Map<Integer, Session.Connection> connections = new HashMap<>();

  private int changes;

  TelemetryRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  @Override
  public void prepare() {
    Deviation.requireRow("let any user use a client instance id");
    session.cluster().nodes().forEach(node -> connections.put(node, session.connection(node)));
    subscribe();
  }

  @Override
  public List<Action> actions() {
    return List.of(
        new Action(1, this::subscribe),
        new Action(3, this::startClient),
        new Action(3, () -> ask(client.node(), client.id())),
        new Action(6, this::push));
  }

  @Override
  public void cleanUp() {
    for (String name : List.of("a", "b")) {
      alter(name, OpType.DELETE, Map.of("metrics", "", "interval.ms", "", "match", ""));
    }
  }

  /** The first subscription matches all clients, and each call changes their interval. */
  private void subscribe() {
    int intervalMs = DEFAULT_INTERVAL_MS + 5 - 10 * changes++;
    alter(
        "a",
        OpType.SET,
        Map.of(
            "metrics",
            draw.oneOf("*", "org.apache", "a.,b.", "a.b"),
            "interval.ms",
            "" + intervalMs));
    alter(
        "b",
        OpType.SET,
        Map.of(
            "metrics",
            draw.oneOf("*", "a.", "c", ""),
            "interval.ms",
            "" + (intervalMs + draw.oneOf(-1, 1)),
            "match",
            draw.oneOf(
                "client_id=wire.*",
                "client_id=wire",
                "client_source_address=127.*",
                "client_id=.*,client_source_port=0")));
    session.awaitMetadata();
  }

  private void alter(String name, OpType operation, Map<String, String> settings) {
    var resource =
        new AlterConfigsResource()
            .setResourceType(ConfigResource.Type.CLIENT_METRICS.id())
            .setResourceName(session.name(name));
    settings.forEach(
        (key, value) ->
            resource
                .configs()
                .add(
                    new AlterableConfig()
                        .setName(key)
                        .setValue(value)
                        .setConfigOperation(operation.id())));
    var request = new IncrementalAlterConfigsRequestData();
    request.resources().add(resource);
    var answer = session.cluster().ask(1, request, IncrementalAlterConfigsResponseData.class);
    assertEquals(0, answer.responses().get(0).errorCode(), answer::toString);
  }

  private void startClient() {
    ask(session.anyNode(), draw.oneOf(Uuid.ZERO_UUID, Uuid.randomUuid()));
  }

  private void ask(int node, Uuid id) {
    var answer =
        send(
            node,
            new GetTelemetrySubscriptionsRequestData().setClientInstanceId(id),
            GetTelemetrySubscriptionsResponseData.class);
    if (answer.errorCode() == 0) {
      session.alias("client", answer.clientInstanceId());
      client = new Client(node, answer.clientInstanceId(), answer.subscriptionId());
      answer.setSubscriptionId(0); // Any number will do. Pushes show that it is checked.
    }
  }

  private void push() {
    var request =
        new PushTelemetryRequestData()
            .setClientInstanceId(draw.mostly(client.id(), Uuid.ZERO_UUID, Uuid.ONE_UUID))
            .setSubscriptionId(client.subscriptionId() + draw.mostly(0, 1))
            .setTerminating(draw.oneIn(6))
            .setCompressionType(draw.mostly(draw.between(0, 4), 5, -1).byteValue())
            .setMetrics(ByteBuffer.allocate(draw.mostly(0, MAX_BYTES + 1)));
    int node = draw.mostly(client.node(), session.anyNode());
    Errors error = Errors.forCode(send(node, request, PushTelemetryResponseData.class).errorCode());
    // The clusters agree on one more request of this client.
    if (request.terminating()) {
      Deviation.requireRow("forgets a client's last push");
      send(node, request, ApiMessage.class);
      startClient();
    } else if (error == Errors.UNKNOWN_SUBSCRIPTION_ID
        || error == Errors.UNSUPPORTED_COMPRESSION_TYPE) {
      Deviation.requireRow("throttles the first push after");
      ask(node, client.id());
      startClient();
    }
  }

  /** Kafka orders a client's requests by their milliseconds, so no two may have the same. */
  private <R> R send(int node, ApiMessage request, Class<R> answer) {
    long previousMs = System.currentTimeMillis();
    Await.until("the next millisecond", () -> System.currentTimeMillis() > previousMs);
    return connections
        .get(node)
        .send(request, draw.version(ApiKeys.forId(request.apiKey())), answer)
        .get();
  }
}
