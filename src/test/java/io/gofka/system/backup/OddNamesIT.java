package io.gofka.system.backup;

import static io.gofka.system.KafkaClients.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.gofka.cli.CommandLineCalls;
import io.gofka.support.InLongRuns;
import io.gofka.support.WireClient;
import io.gofka.system.mirror.Side;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.GofkaProcess;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with the odd names and kinds of many years is restored as far as possible. */
@InLongRuns
class OddNamesIT {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final String OTHER_PROTOCOL = "elections";
  private static final List<String> RESTORABLE =
      List.of("x".repeat(Short.MAX_VALUE), "billing\n", "", "größe 'a' \"b\"", OTHER_PROTOCOL);

  @TempDir Path folder;

  @Test
  void whatTheClusterRefusesIsNamedAndAllElseIsRestored() throws Exception {
    try (Side source = started(settings("odd").with("offset.metadata.max.bytes", "5000"));
        Side target = started(settings("odd-restored"))) {
      source.createTopic("orders", 1, Map.of("leader.replication.throttled.replicas", "0:1"));
      source.createTopic("a.b", 1, Map.of());
      target.createTopic("a_b", 1, Map.of());
      source.send(Map.of(), "orders", 5);
      for (String group : RESTORABLE) {
        commit(source, group, "");
      }
      commit(source, "verbose", "m".repeat(5_000));
      joinWithAnotherProtocol(source);
      get(source.admin().alterShareGroupOffsets("workers", Map.of(ORDERS, 1L)).all());
      var off = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
      get(
          target
              .admin()
              .updateFeatures(Map.of("share.version", off), new UpdateFeaturesOptions())
              .all());

      backup(0, "run", "--bootstrap=" + source.bootstrap());
      JsonObject printed = backup(1, "restore", "--bootstrap=" + target.bootstrap(), "--yes");

      assertEquals(
          source.read("orders", "read_committed"), target.read("orders", "read_committed"));
      for (String group : RESTORABLE) {
        var offsets = target.admin().listConsumerGroupOffsets(group);
        assertEquals(3, get(offsets.partitionsToOffsetAndMetadata()).get(ORDERS).offset());
      }
      var skipped = printed.getJsonArray("skipped");
      assertEquals(3, skipped.size(), skipped::encode);
      assertTrue(skipped.getString(0).matches("Topic 'a.b' is refused.*a_b.*"), skipped::encode);
      assertTrue(
          skipped.getString(1).matches("Group 'verbose' .*offset.metadata.max.bytes.*"),
          skipped::encode);
      assertTrue(
          skipped.getString(2).matches("Group 'workers' .*share.version.*"), skipped::encode);
      assertEquals(
          List.of("orders: leader.replication.throttled.replicas=0:1"),
          printed.getJsonArray("omittedSettings").getList());
    }
  }

  private static BrokerSettings settings(String name) {
    return BrokerSettings.named(name)
        .with("offsets.topic.num.partitions", "1")
        .with("share.coordinator.state.topic.num.partitions", "1")
        .with("group.initial.rebalance.delay.ms", "0");
  }

  private static Side started(BrokerSettings settings) {
    var node = new GofkaProcess(settings);
    node.start();
    return new Side(node);
  }

  private static void commit(Side cluster, String group, String metadata) throws Exception {
    var offsets = Map.of(ORDERS, new OffsetAndMetadata(3, metadata));
    get(cluster.admin().alterConsumerGroupOffsets(group, offsets).all());
  }

  private static void joinWithAnotherProtocol(Side cluster) throws Exception {
    var join =
        new JoinGroupRequestData()
            .setGroupId(OTHER_PROTOCOL)
            .setProtocolType("leader-election")
            .setSessionTimeoutMs(600_000)
            .setRebalanceTimeoutMs(600_000);
    join.protocols().add(new JoinGroupRequestProtocol().setName("v0").setMetadata(new byte[3]));
    try (var client = new WireClient(cluster.bootstrap())) {
      assertEquals(0, client.ask(join, 3, JoinGroupResponseData.class).errorCode());
    }
  }

  @CanIgnoreReturnValue
  private JsonObject backup(int exitCode, String verb, String... options) {
    var calls = new CommandLineCalls();
    var arguments = new ArrayList<>(List.of("backup", verb, folder.toString(), "--json"));
    arguments.addAll(List.of(options));
    assertEquals(exitCode, calls.run(arguments), () -> calls.out + "\n" + calls.err);
    assertFalse(calls.out.toString().isEmpty(), calls.err::toString);
    return new JsonObject(calls.out.toString());
  }
}
