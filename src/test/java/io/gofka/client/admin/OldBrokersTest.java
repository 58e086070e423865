package io.gofka.client.admin;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.client.ConfigResource;
import io.gofka.client.Gofka;
import io.gofka.client.GofkaException;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.client.value.TopicToCreate;
import io.gofka.common.ErrorCode;
import io.gofka.node.TestVertx;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.AlterConfigsResponse;
import io.gofka.protocol.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import io.gofka.protocol.message.CreateTopicsRequest;
import io.gofka.protocol.message.CreateTopicsResponse;
import io.gofka.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.gofka.protocol.message.DescribeConfigsResponse;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.gofka.protocol.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import io.gofka.tools.admin.Tools;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three brokers that answer as Kafka 2.1 does. */
class OldBrokersTest {
  private static final String SETTING = "default.replication.factor";
  private static final byte OF_ALL_BROKERS = 3;
  private static final TopicToCreate WITHOUT_REPLICAS =
      new TopicToCreate("new", OptionalInt.of(1), OptionalInt.empty(), Map.of());

  /** How often broker 3 still describes the old value after the change. */
  private final AtomicInteger staleAnswers = new AtomicInteger(3);

  private volatile boolean isChanged;
  private volatile ErrorCode describing = ErrorCode.NONE;
  private ScriptedCluster nodes;
  private Gofka kafka;

  @BeforeEach
  void start() throws Exception {
    nodes = new ScriptedCluster(TestVertx.forTest(), 3, this::answer);
    nodes.offerAsKafka21();
    kafka = Gofka.connect(nodes.addresses().get(0).toString());
  }

  @AfterEach
  void stop() {
    kafka.close();
  }

  private ApiMessage answer(int nodeId, Asked asked) {
    return switch (asked.key()) {
      case DESCRIBE_CONFIGS ->
          described(isChanged && (nodeId != 3 || staleAnswers.getAndDecrement() <= 0) ? "3" : "2");
      case ALTER_CONFIGS -> {
        isChanged = true;
        yield new AlterConfigsResponse().responses(List.of(new AlterConfigsResourceResponse()));
      }
      case CREATE_TOPICS ->
          new CreateTopicsResponse().topics(List.of(new CreatableTopicResult().name("new")));
      default -> null;
    };
  }

  private DescribeConfigsResponse described(String value) {
    var synonym = new DescribeConfigsSynonym().name(SETTING).value(value).source(OF_ALL_BROKERS);
    var setting =
        new DescribeConfigsResourceResult().name(SETTING).value(value).synonyms(List.of(synonym));
    var result = new DescribeConfigsResult().errorCode(describing.code()).errorMessage(null);
    return new DescribeConfigsResponse().results(List.of(result.configs(List.of(setting))));
  }

  /** The next change may read the other settings from any broker. */
  @Test
  void changeForAllBrokersEndsWhenEachBrokerShowsIt() {
    await(kafka.admin().ensureSettings(ConfigResource.allBrokers(), Map.of(SETTING, "3")));

    assertEquals(-1, staleAnswers.get());
    assertEquals(1, nodes.received(ApiKey.ALTER_CONFIGS).size());
  }

  @Test
  void topicIsValidatedWithTheBrokersDefaults() {
    await(Tools.of(kafka).topicChecks().validateCreation(WITHOUT_REPLICAS));

    var sent = AdminCalls.single(nodes.received(ApiKey.CREATE_TOPICS)).asked().request();
    assertTrue(((CreateTopicsRequest) sent).validateOnly());
    assertEquals(2, ((CreateTopicsRequest) sent).topics().get(0).replicationFactor());
  }

  @Test
  void userWhoMayNotReadTheDefaultsIsAskedForTheNumbers() {
    describing = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;

    var refusal =
        assertThrows(
            GofkaException.AccessDenied.class, () -> await(kafka.admin().ensureTopic("new", 1)));

    assertEquals(
        "topic new can't be created: Kafka before 2.4 needs the numbers of partitions and replicas."
            + " Give both, because reading the brokers' defaults needs DescribeConfigs on the cluster",
        refusal.getMessage());
  }

  @Test
  void refusalLacksTheBrokersDumpOfTheRequest() {
    String dump =
        "Request Request(processor=0, connectionId=127.0.0.1:9092-127.0.0.1:40156-0-3,"
            + " session=Session(User:ann,/127.0.0.1), buffer=null)";
    var refused = ErrorCode.CLUSTER_AUTHORIZATION_FAILED;

    assertEquals(
        "the request is not authorized.", AdminCalls.reason(refused, dump + " is not authorized."));
    assertEquals(
        "the request needs ALTER permission.",
        AdminCalls.reason(refused, dump + " needs ALTER permission."));
    assertEquals(
        "Request 7 (of ann) is late", AdminCalls.reason(refused, "Request 7 (of ann) is late"));
  }
}
