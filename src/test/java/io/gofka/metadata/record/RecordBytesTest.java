package io.gofka.metadata.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.gofka.common.HostPort;
import io.gofka.metadata.ReleasedBytes;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.BucketOwnership;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.DeletedFolder;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.ManifestHistory;
import io.gofka.metadata.image.Mark;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.AclRemovalRecord;
import io.gofka.protocol.message.BrokerChangeRecord;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.BucketMarkRecord;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.ControllerRemovalRecord;
import io.gofka.protocol.message.DelegationTokenRemovalRecord;
import io.gofka.protocol.message.DeletedFolderRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.FolderLoanRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.MirrorRemovalRecord;
import io.gofka.protocol.message.NodeIdRecord;
import io.gofka.protocol.message.ProducerIdsRecord;
import io.gofka.protocol.message.ScramCredentialRemovalRecord;
import io.gofka.protocol.message.TieredTopicRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.TopicRemovalRecord;
import io.gofka.protocol.message.UserGroupRecord;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  private static final MirrorImage MIRROR =
      new MirrorImage("m", "s:1", "c", "t", "x", "g", Set.of("p"), Map.of("k", "hush"), true, 5, 6);
  private static final MirroredTopicImage MIRRORED =
      new MirroredTopicImage(
          TOPIC,
          "m",
          new UUID(0x61, 0x62),
          MirroredTopicImage.State.ENDING,
          MirroredTopicImage.StopReason.DIVERGED,
          "d",
          7,
          true,
          0,
          Map.of(2, new MirroredTopicImage.Skip(3, 4)),
          Set.of(1),
          0);

  /** Records that add to an empty image, in an order in which they fit. */
  private static List<Arguments> additions() {
    return List.of(
        arguments("cluster", new ClusterRecord().clusterId("c")),
        arguments("feature", new FeatureLevelRecord().feature("a").level((short) 2)),
        arguments("node-id", new NodeIdRecord().nodeId("n9").numericId(9)),
        arguments("broker", ToRecord.broker(BROKER)),
        arguments("broker.plain", Images.broker(2, Optional.empty(), true)),
        arguments("controller", ToRecord.controller(CONTROLLER)),
        arguments("controller.plain", ToRecord.controller(PLAIN_CONTROLLER)),
        arguments("topic", new TopicRecord().topicId(TOPIC).name("t")),
        arguments("partition", ToRecord.partition(TOPIC, 0, PARTITION)),
        arguments("partition.plain", ToRecord.partition(TOPIC, 1, PLAIN_PARTITION)),
        arguments("config", ToRecord.config(ConfigResource.topic("t"), "k", Optional.of("v"))),
        arguments(
            "config.empty", ToRecord.config(ConfigResource.ALL_BROKERS, "k", Optional.of(""))),
        arguments("producer-ids", new ProducerIdsRecord().brokerId(1).nextProducerId(2_000)),
        arguments("quota", ToRecord.quota(ENTITY, "k", Optional.of(1.5))),
        arguments("credential", ToRecord.credential(CREDENTIAL)),
        arguments("token", ToRecord.token(TOKEN)),
        arguments("acl", ToRecord.acl(ACL)));
  }

  private static List<Arguments> changes() {
    return List.of(
        arguments("feature.removed", new FeatureLevelRecord().feature("a").level((short) 0)),
        arguments(
            "broker.fenced",
            new BrokerChangeRecord()
                .brokerId(1)
                .brokerEpoch(77)
                .fenced(true)
                .inControlledShutdown(false)),
        arguments(
            "broker.stopping",
            new BrokerChangeRecord()
                .brokerId(1)
                .brokerEpoch(77)
                .fenced(false)
                .inControlledShutdown(true)),
        arguments("broker.removed", new BrokerRemovalRecord().brokerId(1).brokerEpoch(77)),
        arguments("partition.changed", ToRecord.partitionChange(TOPIC, 1, PARTITION)),
        arguments("partition.changed.plain", ToRecord.partitionChange(TOPIC, 1, PLAIN_PARTITION)),
        arguments("topic.removed", new TopicRemovalRecord().topicId(TOPIC)),
        arguments(
            "config.removed", ToRecord.config(ConfigResource.broker(1), "k", Optional.empty())),
        arguments("quota.removed", ToRecord.quota(ENTITY, "k", Optional.empty())),
        arguments(
            "credential.removed", new ScramCredentialRemovalRecord().user("u").mechanism((byte) 2)),
        arguments("token.removed", new DelegationTokenRemovalRecord().id("t")),
        arguments("acl.removed", new AclRemovalRecord().id(ACL.id())),
        arguments("user-group", new UserGroupRecord().group("g").user("u").removed(true)),
        arguments("mirror", ToRecord.mirror(MIRROR)),
        arguments("mirror.topic", ToRecord.mirroredTopic(MIRRORED)),
        arguments("mirror.removed", new MirrorRemovalRecord().name("m")),
        arguments("tier.topic", new TieredTopicRecord().topicId(TOPIC).folder("f").restored(true)),
        arguments("tier.pointer", ToRecord.pointer(TOPIC, 2, new TierPointer(3, "m", 4, 5, 6))),
        arguments(
            "tier.history",
            TierRecords.pointer(
                TOPIC,
                2,
                new TierPointer(3, "m", 4, 5, 6),
                new ManifestHistory(List.of(new ManifestHistory.Commit("m", 7)), List.of("b")))),
        arguments(
            "tier.restorable",
            TierRecords.deletedFolder(
                "f",
                new DeletedFolder(
                    "t",
                    1,
                    2,
                    Map.of("k", "v"),
                    List.of(new TierPointer(3, "m", 4, 5, 6)),
                    List.of("b"),
                    7,
                    true))),
        arguments("tier.mark", new BucketMarkRecord().round(1).run(2)),
        arguments(
            "tier.ownership",
            TierRecords.ownership(
                new BucketOwnership(
                    "l",
                    Optional.of(new Mark(1, 2)),
                    3,
                    new BucketOwnership.Claim(4, 5),
                    List.of("s"),
                    List.of("f")))),
        arguments(
            "tier.loan", new FolderLoanRecord().folder("f").unusedSinceQuietMs(1).returned(true)),
        arguments("controller.removed", new ControllerRemovalRecord().controllerId(3)),
        arguments("tier.folder", new DeletedFolderRecord().folder("f").emptied(true)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"additions", "changes"})
  void recordHasItsReleasedBytes(String name, MetadataRecord record) {
    ByteBuf written = MetadataRecordCodec.encode(List.of(record));
    assertEquals(ReleasedBytes.hex("record." + name), ByteBufUtil.hexDump(written));
    assertEquals(List.of(record), MetadataRecordCodec.decode(ReleasedBytes.of("record." + name)));
  }

  @Test
  void everyKindOfRecordHasAnExample() {
    assertEquals(
        Set.of(MetadataRecord.class.getPermittedSubclasses()),
        Stream.concat(additions().stream(), changes().stream())
            .map(example -> example.get()[1].getClass())
            .collect(Collectors.toSet()));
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

  @Test
  void mirrorKeepsEveryFieldAndShowsNoSecret() {
    List<MetadataRecord> records = MetadataRecordCodec.decode(ReleasedBytes.of("snapshot"));
    records.addAll(MetadataRecordCodec.decode(ReleasedBytes.of("record.mirror")));
    records.addAll(MetadataRecordCodec.decode(ReleasedBytes.of("record.mirror.topic")));
    ClusterImage image = ImageUpdate.apply(ClusterImage.EMPTY, INDEX, records).image();
    assertEquals(Map.of("m", MIRROR), image.mirrors().byName());
    assertEquals(Map.of(TOPIC, MIRRORED), image.mirrors().topics());
    assertFalse((image + " " + records).contains("hush"));
  }

  @Test
  void imageSharesNoListWithItsRecords() throws ReflectiveOperationException {
    List<MetadataRecord> records = MetadataRecordCodec.decode(ReleasedBytes.of("snapshot"));
    records.addAll(MetadataRecordCodec.decode(ReleasedBytes.of("record.partition.changed")));
    ClusterImage image = ImageUpdate.apply(ClusterImage.EMPTY, INDEX, records).image();
    ByteBuf before = MetadataSnapshot.encode(image);
    for (MetadataRecord record : records) {
      for (Method getter : record.getClass().getMethods()) {
        if (getter.getReturnType() == List.class
            && getter.invoke(record) instanceof List<?> list
            && !list.isEmpty()) {
          list.clear();
        }
      }
    }
    assertEquals(before, MetadataSnapshot.encode(image));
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
