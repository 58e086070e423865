package io.gofka.tools.scrub;

import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.Partial;
import io.gofka.client.connection.Call;
import io.gofka.protocol.message.DescribeDamageRequest;
import io.gofka.protocol.message.ScrubLogsRequest;
import io.gofka.tools.admin.BrokerSurvey;
import io.gofka.tools.admin.ClusterDescription.Node;
import io.gofka.tools.admin.Tools;
import io.smallrye.mutiny.Uni;
import java.util.List;
import java.util.Optional;

/**
 * Asks brokers about damaged records. It needs no controller. Each broker that can't be asked is a
 * fault.
 *
 * @param topic empty for all topics
 */
public record ScrubAdmin(Tools tools, Optional<String> topic) {
  static final BrokerSurvey SURVEY =
      new BrokerSurvey(
          "it is unknown whether broker %s has damaged records",
          "Apache Kafka neither scrubs nor reports damage");

  /** Asks all registered brokers. */
  public Uni<Partial<List<BrokerDamage>>> describe() {
    return tools.nodes().brokers().chain(brokers -> describe(brokers));
  }

  public Uni<Partial<List<BrokerDamage>>> describe(List<Node> brokers) {
    return SURVEY.ask(brokers, this::report);
  }

  /** Begins a scrub, and returns each broker's report from before that scrub. */
  public Uni<Partial<List<BrokerDamage>>> begin(List<Node> brokers) {
    return SURVEY.ask(brokers, id -> report(id).call(() -> scrub(id)));
  }

  private Uni<Partial<List<BrokerDamage>>> report(int brokerId) {
    return tools
        .askBroker(brokerId, Call.of(new DescribeDamageRequest().topic(topic.orElse(null))))
        .invoke(answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()))
        .map(answer -> new Partial<>(List.of(BrokerDamage.of(brokerId, answer)), List.of()));
  }

  private Uni<Void> scrub(int brokerId) {
    return tools
        .askBroker(brokerId, Call.of(new ScrubLogsRequest().topic(topic.orElse(null))))
        .invoke(answer -> AdminCalls.check(answer.errorCode(), answer.errorMessage()))
        .replaceWithVoid();
  }
}
