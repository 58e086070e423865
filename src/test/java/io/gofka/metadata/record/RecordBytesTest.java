package io.gofka.metadata.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gofka.common.HostPort;
import io.gofka.metadata.ReleasedBytes;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.image.VersionRange;
import io.gofka.metadata.record.MetadataRecord.AclAdded;
import io.gofka.metadata.record.MetadataRecord.AclRemoved;
import io.gofka.metadata.record.MetadataRecord.BrokerChanged;
import io.gofka.metadata.record.MetadataRecord.BrokerRegistered;
import io.gofka.metadata.record.MetadataRecord.BrokerUnregistered;
import io.gofka.metadata.record.MetadataRecord.ClientQuotaSet;
import io.gofka.metadata.record.MetadataRecord.ClusterCreated;
import io.gofka.metadata.record.MetadataRecord.ConfigSet;
import io.gofka.metadata.record.MetadataRecord.ControllerRegistered;
import io.gofka.metadata.record.MetadataRecord.DelegationTokenRemoved;
import io.gofka.metadata.record.MetadataRecord.DelegationTokenSet;
import io.gofka.metadata.record.MetadataRecord.FeatureLevelSet;
import io.gofka.metadata.record.MetadataRecord.NodeIdAssigned;
import io.gofka.metadata.record.MetadataRecord.PartitionChanged;
import io.gofka.metadata.record.MetadataRecord.PartitionCreated;
import io.gofka.metadata.record.MetadataRecord.ProducerIdsAllocated;
import io.gofka.metadata.record.MetadataRecord.ScramCredentialRemoved;
import io.gofka.metadata.record.MetadataRecord.ScramCredentialSet;
import io.gofka.metadata.record.MetadataRecord.TopicCreated;
import io.gofka.metadata.record.MetadataRecord.TopicRemoved;
import io.gofka.platform.config.ConfigResource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Records and snapshots have the bytes that released nodes store and send. */
class RecordBytesTest {
  private static final long INDEX = 90;
  private static final UUID TOPIC = new UUID(0x11, 0x12);
  private static final List<Endpoint> ENDPOINTS =
      List.of(
          new Endpoint("SSL", Optional.of("out"), 9093),
          new Endpoint("PLAINTEXT", Optional.empty(), 9092));
  private static final Optional<HostPort> ADDRESS = Optional.of(new HostPort("in", 42069));
  private static final SortedMap<String, VersionRange> FEATURES =
      new TreeMap<>(
          Map.of(
              "b", new VersionRange((short) 3, (short) 4),
              "a", new VersionRange((short) 1, (short) 2)));
  private static final BrokerImage BROKER =
      new BrokerImage(
          1,
          "n1",
          77,
          new UUID(0x21, 0x22),
          ENDPOINTS,
          ADDRESS,
          Optional.of("r"),
          false,
          true,
          List.of(new UUID(0x33, 0x34), new UUID(0x31, 0x32)),
          FEATURES);
  private static final ControllerImage CONTROLLER =
      new ControllerImage(3, "n3", new UUID(0x41, 0x42), ENDPOINTS, ADDRESS, FEATURES);
  private static final ControllerImage PLAIN_CONTROLLER =
      new ControllerImage(
          4, "n4", new UUID(0x43, 0x44), List.of(), Optional.empty(), new TreeMap<>());
  private static final PartitionImage PARTITION =
      new PartitionImage(
          List.of(6, 1, 2, 3, 4, 5),
          List.of(6, 1),
          List.of(2),
          List.of(3),
          6,
          7,
          8,
          List.of(4),
          List.of(5),
          LeaderRecoveryState.RECOVERING);
  private static final PartitionImage PLAIN_PARTITION =
      new PartitionImage(List.of(1, 2), List.of(2), PartitionImage.NO_LEADER, 3, 4);
  private static final QuotaEntity ENTITY =
      new QuotaEntity(
          new TreeMap<>(Map.of("user", Optional.of("u"), "client-id", Optional.empty())));
  private static final ScramCredentialImage CREDENTIAL =
      new ScramCredentialImage(
          new ScramCredentialImage.Key("u", (byte) 2), "salt", "stored", "server", 4096);
  private static final DelegationTokenImage TOKEN =
      new DelegationTokenImage("t", "f", "User:o", "User:q", List.of("User:r", "User:s"), 1, 2, 3);
  private static final AclImage ACL =
      new AclImage(
          new UUID(0x51, 0x52), (byte) 2, "t", (byte) 4, "User:u", "*", (byte) 5, (byte) 3);

  /** Records that add to an empty image, in an order in which they fit. */
  private static List<Arguments> additions() {
    return List.of(
        arguments("cluster", new ClusterCreated("c")),
        arguments("feature", new FeatureLevelSet("a", (short) 2)),
        arguments("node-id", new NodeIdAssigned("n9", 9)),
        arguments(
            "broker",
            new BrokerRegistered(
                1,
                "n1",
                77,
                BROKER.incarnationId(),
                ENDPOINTS,
                ADDRESS,
                Optional.of("r"),
                false,
                true,
                BROKER.logDirs(),
                FEATURES)),
        arguments("broker.plain", Images.broker(2, Optional.empty(), true)),
        arguments("controller", new ControllerRegistered(CONTROLLER)),
        arguments("controller.plain", new ControllerRegistered(PLAIN_CONTROLLER)),
        arguments("topic", new TopicCreated(TOPIC, "t")),
        arguments("partition", new PartitionCreated(TOPIC, 0, PARTITION)),
        arguments("partition.plain", new PartitionCreated(TOPIC, 1, PLAIN_PARTITION)),
        arguments("config", new ConfigSet(ConfigResource.topic("t"), "k", Optional.of("v"))),
        arguments("config.empty", new ConfigSet(ConfigResource.ALL_BROKERS, "k", Optional.of(""))),
        arguments("producer-ids", new ProducerIdsAllocated(1, 2_000)),
        arguments("quota", new ClientQuotaSet(ENTITY, "k", Optional.of(1.5))),
        arguments("credential", new ScramCredentialSet(CREDENTIAL)),
        arguments("token", new DelegationTokenSet(TOKEN)),
        arguments("acl", new AclAdded(ACL)));
  }

  private static List<Arguments> changes() {
    return List.of(
        arguments("feature.removed", new FeatureLevelSet("a", (short) 0)),
        arguments("broker.fenced", new BrokerChanged(1, 77, true, false)),
        arguments("broker.stopping", new BrokerChanged(1, 77, false, true)),
        arguments("broker.removed", new BrokerUnregistered(1, 77)),
        arguments("partition.changed", new PartitionChanged(TOPIC, 1, PARTITION)),
        arguments("partition.changed.plain", new PartitionChanged(TOPIC, 1, PLAIN_PARTITION)),
        arguments("topic.removed", new TopicRemoved(TOPIC)),
        arguments("config.removed", new ConfigSet(ConfigResource.broker(1), "k", Optional.empty())),
        arguments("quota.removed", new ClientQuotaSet(ENTITY, "k", Optional.empty())),
        arguments("credential.removed", new ScramCredentialRemoved(CREDENTIAL.key())),
        arguments("token.removed", new DelegationTokenRemoved("t")),
        arguments("acl.removed", new AclRemoved(ACL.id())));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"additions", "changes"})
  void recordHasItsReleasedBytes(String name, MetadataRecord record) {
    ByteBuf written = MetadataRecordCodec.encode(List.of(record));
    assertEquals(ReleasedBytes.hex("record." + name), ByteBufUtil.hexDump(written));
    assertEquals(List.of(record), MetadataRecordCodec.decode(ReleasedBytes.of("record." + name)));
  }

  @Test
  void snapshotHasItsReleasedBytes() {
    List<MetadataRecord> records =
        additions().stream().map(example -> (MetadataRecord) example.get()[1]).toList();
    ClusterImage image = ImageUpdate.apply(ClusterImage.EMPTY, INDEX, records).image();
    ByteBuf written = MetadataSnapshot.encode(image);
    assertEquals(ReleasedBytes.hex("snapshot"), ByteBufUtil.hexDump(written));
    assertEquals(image, MetadataSnapshot.decode(INDEX, ReleasedBytes.of("snapshot")));
  }

  @Test
  void releasedSnapshotGivesEveryFieldItsValue() {
    ClusterImage image = MetadataSnapshot.decode(INDEX + 1, ReleasedBytes.of("snapshot"));
    assertEquals("c", image.clusterId());
    assertEquals(Map.of("a", (short) 2), image.featureLevels());
    assertEquals(Map.of("n1", 1, "n2", 2, "n3", 3, "n4", 4, "n9", 9), image.nodeIds());
    assertEquals(BROKER, image.brokers().get(1));
    assertEquals(INDEX, image.brokers().get(2).epoch());
    assertEquals(Map.of(3, CONTROLLER, 4, PLAIN_CONTROLLER), image.controllers());
    assertEquals(List.of(PARTITION, PLAIN_PARTITION), image.topicsById().get(TOPIC).partitions());
    assertEquals(Map.of("k", "v"), image.overrides(ConfigResource.topic("t")));
    assertEquals(Map.of("k", ""), image.overrides(ConfigResource.ALL_BROKERS));
    assertEquals(2_000, image.nextProducerId());
    assertEquals(Map.of(ENTITY, Map.of("k", 1.5)), image.clientQuotas());
    assertEquals(Map.of(CREDENTIAL.key(), CREDENTIAL), image.scramCredentials());
    assertEquals(Map.of("t", TOKEN), image.delegationTokens());
    assertEquals(Map.of(ACL.id(), ACL), image.acls());
  }

  @ParameterizedTest
  @CsvSource({
    "broker, 0000a455, 0001a455, not a port: 107605",
    "controller, 0000a455, 0001a455, not a port: 107605",
    "broker, 00030004, 00050004, no range of levels: 5 to 4",
    "controller, 00030004, 00050004, no range of levels: 5 to 4",
    "partition, 030000000600000001, 030000000900000001, ISR [9",
    "partition.changed, 030000000600000001, 030000000900000001, ISR [9",
    "partition, 0200000002, 0200000001, 1 is in the ISR",
    "partition.changed, 0200000002, 0200000001, 1 is in the ISR",
    "partition, 040101, 040102, there is no leader recovery state 2",
    "partition.changed, 040101, 040102, there is no leader recovery state 2"
  })
  void recordWithAnImpossibleValueIsRefused(String name, String good, String bad, String why) {
    ClusterImage image = MetadataSnapshot.decode(INDEX, ReleasedBytes.of("snapshot"));
    String hex = ReleasedBytes.hex("record." + name).replace(good, bad);
    ByteBuf damaged = Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex));
    IllegalStateException refused =
        assertThrows(
            IllegalStateException.class,
            () -> ImageUpdate.apply(image, INDEX + 1, MetadataRecordCodec.decode(damaged)));
    assertTrue(refused.getMessage().contains(why), refused::getMessage);
  }
}
