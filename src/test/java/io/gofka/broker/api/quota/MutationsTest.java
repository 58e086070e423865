package io.gofka.broker.api.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.broker.api.AdminBroker;
import io.gofka.broker.api.topic.CreateTopicsHandler;
import io.gofka.common.ErrorCode;
import io.gofka.platform.quota.QuotaRules;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.gofka.protocol.message.CreateTopicsResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** KIP-599 in the versions that know its error, and in those before. */
class MutationsTest {
  private AdminBroker broker;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    broker = new AdminBroker(directory, Map.of());
    Map<String, Optional<String>> defaultUser = Map.of("user", Optional.empty());
    broker
        .context
        .quotas()
        .use(new QuotaRules(Map.of(defaultUser, Map.of("controller_mutation_rate", 0.0001))));
  }

  @AfterEach
  void stop() throws Exception {
    broker.close();
  }

  private CreateTopicsResponse create(int version, String... names) throws Exception {
    CreateTopicsRequest request = new CreateTopicsRequest();
    for (String name : names) {
      request
          .topics()
          .add(new CreatableTopic().name(name).numPartitions(1).replicationFactor((short) 1));
    }
    return broker.ask(
        new CreateTopicsHandler(broker.context), request, version, CreateTopicsResponse::read);
  }

  @Test
  void onlyTheTopicsAfterTheCreditAreRefused() throws Exception {
    CreateTopicsResponse response = create(6, "a", "b");
    assertEquals(
        List.of("b"),
        response.topics().stream()
            .filter(topic -> topic.errorCode() == ErrorCode.THROTTLING_QUOTA_EXCEEDED.code())
            .map(topic -> topic.name())
            .toList());
    assertEquals(Set.of("a"), broker.image().topicsByName().keySet());
  }

  @Test
  void olderClientGetsItsTopicsAndAThrottleTime() throws Exception {
    assertTrue(create(5, "a", "b").throttleTimeMs() > 10_000_000);
    assertEquals(Set.of("a", "b"), broker.image().topicsByName().keySet());
  }
}
