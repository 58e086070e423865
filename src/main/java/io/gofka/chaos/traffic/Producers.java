package io.gofka.chaos.traffic;

import io.gofka.dashboard.call.Arguments;
import io.gofka.dashboard.call.Field;
import io.gofka.dashboard.report.DemoClients;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;

/** The producers of a node. */
final class Producers implements ClientKind {
  private static final ProducerPlan USUAL =
      new ProducerPlan("usual", "", 100, 600, ProducerPlan.Keys.MANY, ProducerPlan.Acks.ALL);

  @Override
  public String plural() {
    return "producers";
  }

  @Override
  public String singular() {
    return "producer";
  }

  @Override
  public List<Field> fields() {
    return List.of(
        Field.optional("topic", Field.Type.TEXT, "Where it sends to; a new producer needs it."),
        Field.optional("rate", Field.Type.WHOLE, "Records a second; 100 for a new producer."),
        Field.optional("size", Field.Type.WHOLE, "Bytes of each value; 600 for a new producer."),
        Field.optional(
            "keys", Field.Type.TEXT, "none, many (a thousand) or one; many for a new producer."),
        Field.optional(
            "acks",
            Field.Type.TEXT,
            "all, 1 or 0, as in Kafka's producers; all for a new producer."));
  }

  @Override
  public Set<String> ids(TrafficShell traffic) {
    return traffic.producers().keySet();
  }

  @Override
  public Set<String> ids(DemoClients reported) {
    return reported.producersById().keySet();
  }

  @Override
  public Future<Void> add(TrafficShell traffic, Arguments wanted) {
    traffic.addProducer(plan(wanted, USUAL));
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> set(TrafficShell traffic, Arguments wanted) {
    return traffic.setProducer(plan(wanted, traffic.producer(wanted.text("id")).plan()));
  }

  private static ProducerPlan plan(Arguments wanted, ProducerPlan otherwise) {
    return new ProducerPlan(
        wanted.text("id"),
        wanted.optionalText("topic").orElse(otherwise.topic()),
        wanted.optionalWhole("rate").orElse(otherwise.rate()),
        wanted.optionalWhole("size").orElse(otherwise.size()),
        wanted.optionalText("keys").map(ProducerPlan::keys).orElse(otherwise.keys()),
        wanted.optionalText("acks").map(ProducerPlan.Acks::of).orElse(otherwise.acks()));
  }

  @Override
  public void start(TrafficShell traffic, String id) {
    traffic.producer(id).start();
  }

  @Override
  public Future<Void> stop(TrafficShell traffic, String id) {
    return traffic.producer(id).stop();
  }

  @Override
  public Future<Void> remove(TrafficShell traffic, String id) {
    return traffic.removeProducer(id);
  }
}
