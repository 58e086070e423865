package io.gofka.system.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gofka.support.InLongRuns;
import io.gofka.support.WireClient;
import io.gofka.system.KafkaClients;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Await;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.testing.GofkaCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The APIs of the share coordinator. Gofka and Apache Kafka must give the same answers. */
@InLongRuns
class ShareStateIT {
  private static final String GROUP = "workers";
  private static final byte SHARE_KEY_TYPE = 2;

  private WireClient client;
  private Uuid topicId;

  @Test
  void gofkaKeepsAndFencesTheStateOfASharePartition() throws Exception {
    try (GofkaCluster gofka = GofkaCluster.start()) {
      play(gofka.bootstrap());
    }
  }

  @Test
  void apacheKafkaAnswersTheSame() throws Exception {
    BrokerSettings settings =
        BrokerSettings.ofCluster("share-state", "512m")
            .with("share.coordinator.state.topic.num.partitions", "1")
            .with("share.coordinator.state.topic.replication.factor", "1")
            .with("share.coordinator.state.topic.min.isr", "1");
    try (Broker kafka = new ApacheKafkaProcess(settings)) {
      kafka.start();
      play(kafka.bootstrap());
    }
  }

  private void play(String address) throws Exception {
    try (var admin = KafkaClients.admin(address);
        WireClient connected = new WireClient(address)) {
      client = connected;
      topicId =
          KafkaClients.get(
              admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).topicId("orders"));
      assertEquals(Errors.INVALID_REQUEST, find("workers", 6));
      assertEquals(Errors.INVALID_REQUEST, find(GROUP + ":" + topicId + ":0", 5));
      Await.until(
          () -> "there is a coordinator",
          () -> find(GROUP + ":" + topicId + ":0", 6) == Errors.NONE);
      Await.until(() -> "it is loaded", () -> summary().startsWith("NONE"));
      assertEquals("NONE state 0 leader 0 start -1 complete -1", summary());
      assertOnlyTheCoordinatorDeletesRecords(admin);
      assertEquals("INVALID_REQUEST", read(1));
      assertEquals(Errors.UNKNOWN_TOPIC_OR_PARTITION, initialize(1, 5));

      assertEquals(Errors.NONE, initialize(0, 5));
      assertEquals("NONE state 5 start 10", read(3));
      assertEquals(Errors.NONE, write(5, 3, batch(10, 29, 0)));
      assertEquals(Errors.NONE, write(5, 3, batch(15, 19, 2)));
      assertEquals("NONE state 5 start 12 12-14:0x1 15-19:2x1 20-29:0x1", read(4));
      assertEquals("NONE state 5 leader 4 start 12 complete 5", summary());

      assertEquals("FENCED_LEADER_EPOCH", read(3));
      assertEquals(Errors.FENCED_LEADER_EPOCH, write(5, 3, batch(20, 20, 2)));
      assertEquals(Errors.FENCED_STATE_EPOCH, initialize(0, 4));
      assertEquals(Errors.NONE, initialize(0, 6));
      assertEquals(Errors.FENCED_STATE_EPOCH, write(5, 4, batch(20, 20, 2)));
      assertEquals("NONE state 6 start 10", read(4));

      assertEquals(Errors.NONE, delete());
      assertEquals(Errors.INVALID_REQUEST, write(6, 4, batch(20, 20, 2)));
      assertEquals(Errors.NONE, delete());
    }
  }

  private static void assertOnlyTheCoordinatorDeletesRecords(Admin admin) throws Exception {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, "__share_group_state");
    var settings = KafkaClients.get(admin.describeConfigs(List.of(topic)).all()).get(topic);
    assertEquals(
        List.of("delete", "-1", "-1"),
        Stream.of("cleanup.policy", "retention.ms", "retention.bytes")
            .map(name -> settings.get(name).value())
            .toList());
    var all = Map.of(new TopicPartition(topic.name(), 0), RecordsToDelete.beforeOffset(-1));
    assertInstanceOf(
        InvalidTopicException.class, KafkaClients.failureOf(admin.deleteRecords(all).all()));
  }

  private Errors find(String key, int version) throws Exception {
    var request =
        new FindCoordinatorRequestData()
            .setKeyType(SHARE_KEY_TYPE)
            .setCoordinatorKeys(List.of(key));
    return Errors.forCode(
        client
            .ask(request, version, FindCoordinatorResponseData.class)
            .coordinators()
            .get(0)
            .errorCode());
  }

  private Errors initialize(int partition, int stateEpoch) throws Exception {
    var asked =
        new InitializeShareGroupStateRequestData.PartitionData()
            .setPartition(partition)
            .setStateEpoch(stateEpoch)
            .setStartOffset(10);
    var topic =
        new InitializeShareGroupStateRequestData.InitializeStateData()
            .setTopicId(topicId)
            .setPartitions(List.of(asked));
    var request =
        new InitializeShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    var response = client.ask(request, 0, InitializeShareGroupStateResponseData.class);
    return Errors.forCode(response.results().get(0).partitions().get(0).errorCode());
  }

  private String read(int leaderEpoch) throws Exception {
    var asked = new ReadShareGroupStateRequestData.PartitionData().setLeaderEpoch(leaderEpoch);
    var topic =
        new ReadShareGroupStateRequestData.ReadStateData()
            .setTopicId(topicId)
            .setPartitions(List.of(asked));
    var request = new ReadShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    var result =
        client
            .ask(request, 0, ReadShareGroupStateResponseData.class)
            .results()
            .get(0)
            .partitions()
            .get(0);
    if (result.errorCode() != 0) {
      return Errors.forCode(result.errorCode()).name();
    }
    return "NONE state %s start %s".formatted(result.stateEpoch(), result.startOffset())
        + result.stateBatches().stream()
            .map(
                one ->
                    " %s-%s:%sx%s"
                        .formatted(
                            one.firstOffset(),
                            one.lastOffset(),
                            one.deliveryState(),
                            one.deliveryCount()))
            .collect(Collectors.joining());
  }

  private static WriteShareGroupStateRequestData.StateBatch batch(
      long first, long last, int state) {
    return new WriteShareGroupStateRequestData.StateBatch()
        .setFirstOffset(first)
        .setLastOffset(last)
        .setDeliveryState((byte) state)
        .setDeliveryCount((short) 1);
  }

  private Errors write(
      int stateEpoch, int leaderEpoch, WriteShareGroupStateRequestData.StateBatch batch)
      throws Exception {
    var asked =
        new WriteShareGroupStateRequestData.PartitionData()
            .setStateEpoch(stateEpoch)
            .setLeaderEpoch(leaderEpoch)
            .setStartOffset(12)
            .setDeliveryCompleteCount(5)
            .setStateBatches(List.of(batch));
    var topic =
        new WriteShareGroupStateRequestData.WriteStateData()
            .setTopicId(topicId)
            .setPartitions(List.of(asked));
    var request = new WriteShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    var response = client.ask(request, 1, WriteShareGroupStateResponseData.class);
    return Errors.forCode(response.results().get(0).partitions().get(0).errorCode());
  }

  private Errors delete() throws Exception {
    var topic =
        new DeleteShareGroupStateRequestData.DeleteStateData()
            .setTopicId(topicId)
            .setPartitions(List.of(new DeleteShareGroupStateRequestData.PartitionData()));
    var request =
        new DeleteShareGroupStateRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    var response = client.ask(request, 0, DeleteShareGroupStateResponseData.class);
    return Errors.forCode(response.results().get(0).partitions().get(0).errorCode());
  }

  private String summary() throws Exception {
    var topic =
        new ReadShareGroupStateSummaryRequestData.ReadStateSummaryData()
            .setTopicId(topicId)
            .setPartitions(List.of(new ReadShareGroupStateSummaryRequestData.PartitionData()));
    var request =
        new ReadShareGroupStateSummaryRequestData().setGroupId(GROUP).setTopics(List.of(topic));
    var result =
        client
            .ask(request, 1, ReadShareGroupStateSummaryResponseData.class)
            .results()
            .get(0)
            .partitions()
            .get(0);
    return "%s state %s leader %s start %s complete %s"
        .formatted(
            Errors.forCode(result.errorCode()).name(),
            result.stateEpoch(),
            result.leaderEpoch(),
            result.startOffset(),
            result.deliveryCompleteCount());
  }
}
