package io.gofka.system.differential;

import java.util.List;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Sets and describes client quotas. The stored quotas are too high to throttle the test. */
final class QuotaRequests implements Requests {
  static final List<Deviation> DEVIATIONS =
      List.of(
          Deviation.inState(
              "applies the first change of an entity",
              it ->
                  it.isOf(ApiKeys.ALTER_CLIENT_QUOTAS)
                      && (it.gofkaSays("this entity more than once")
                          || it.gofkaSays("has more than one"))),
          Deviation.inState(
              "takes a host name as",
              it ->
                  it.isError(ApiKeys.ALTER_CLIENT_QUOTAS, Errors.NONE, Errors.INVALID_REQUEST)
                      && it.gofkaMessage().contains("localhost")),
          Deviation.inAnswer(
              "takes NaN and infinity",
              it ->
                  it.isError(ApiKeys.ALTER_CLIENT_QUOTAS, Errors.NONE, Errors.INVALID_REQUEST)
                      && it.gofkaMessage().matches(".*(NaN|Infinity)")));

  private static final String IP_KEY = "connection_creation_rate";
  private static final List<String> CLIENT_KEYS =
      List.of(
          "producer_byte_rate",
          "consumer_byte_rate",
          "request_percentage",
          "controller_mutation_rate");

  private final Session session;
  private final Draw draw;

  QuotaRequests(Session session) {
    this.session = session;
    this.draw = session.draw();
  }

  @Override
  public List<Action> actions() {
    return List.of(new Action(1, this::alter), new Action(1, this::describe));
  }

  @Override
  public void cleanUp() {
    var request = new AlterClientQuotasRequestData();
    for (var stored :
        session
            .cluster()
            .ask(1, new DescribeClientQuotasRequestData(), DescribeClientQuotasResponseData.class)
            .entries()) {
      var removal = new EntryData();
      stored
          .entity()
          .forEach(
              it ->
                  removal
                      .entity()
                      .add(
                          new EntityData()
                              .setEntityType(it.entityType())
                              .setEntityName(it.entityName())));
      stored
          .values()
          .forEach(it -> removal.ops().add(new OpData().setKey(it.key()).setRemove(true)));
      request.entries().add(removal);
    }
    session.cluster().ask(1, request, ApiMessage.class);
  }

  private List<String> types() {
    return draw.mostly(
        draw.oneOf(
            List.of("user"), List.of("client-id"), List.of("user", "client-id"), List.of("ip")),
        List.of(),
        List.of("client-id", "user"),
        List.of("user", "user"),
        List.of("ip", "user"),
        List.of("user", "group"),
        List.of("group"),
        List.of(""));
  }

  /** Null is the default entity. No address makes Kafka ask a name server. */
  private String name(String type) {
    return type.equals("ip")
        ? draw.mostly(draw.oneOf("127.0.0.2", "::1", null), "", "[x]", "localhost")
        : draw.mostly(draw.oneOf("a", "b c/%", null), "", "<default>", "*");
  }

  private void alter() {
    var request = new AlterClientQuotasRequestData().setValidateOnly(draw.oneIn(3));
    List<List<String>> entities = draw.some(this::types);
    for (List<String> types : draw.oneIn(4) ? entities : entities.stream().distinct().toList()) {
      var entry = new EntryData();
      types.forEach(
          type ->
              entry.entity().add(new EntityData().setEntityType(type).setEntityName(name(type))));
      request
          .entries()
          .add(
              entry.setOps(
                  draw.some(() -> operation(types.contains("ip"), request.validateOnly()))));
    }
    session.compare(session.anyNode(), request, draw.version(ApiKeys.ALTER_CLIENT_QUOTAS));
  }

  private OpData operation(boolean isOfIp, boolean validateOnly) {
    return new OpData()
        .setKey(
            draw.mostly(
                isOfIp ? IP_KEY : draw.from(CLIENT_KEYS),
                IP_KEY,
                CLIENT_KEYS.get(0),
                "unknown",
                ""))
        .setRemove(draw.oneIn(4))
        .setValue(
            validateOnly
                ? draw.oneOf(
                    1.0, 0.5, 1.0000001, 0.0, 3e9, 1e19, Double.NaN, Double.POSITIVE_INFINITY)
                : draw.mostly(draw.oneOf(1e9, 2e9), 1e9 + 0.5, 3e9, -1.0));
  }

  private void describe() {
    var request = new DescribeClientQuotasRequestData().setStrict(draw.oneIn(2));
    for (String type : draw.mostly(types(), List.<String>of())) {
      String name = draw.oneIn(2) ? null : name(type);
      int matchType = draw.mostly(name == null ? draw.between(1, 2) : 0, 0, 1, 2, 3);
      request
          .components()
          .add(
              new ComponentData()
                  .setEntityType(type)
                  .setMatch(name)
                  .setMatchType((byte) matchType));
    }
    session.compare(session.anyNode(), request, draw.version(ApiKeys.DESCRIBE_CLIENT_QUOTAS));
  }
}
