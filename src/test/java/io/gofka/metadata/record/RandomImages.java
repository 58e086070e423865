package io.gofka.metadata.record;

import io.gofka.common.HostPort;
import io.gofka.common.OffsetAndEpoch;
import io.gofka.metadata.image.AclImage;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.BrokerImage.Endpoint;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.image.DelegationTokenImage;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.metadata.image.MirrorImage;
import io.gofka.metadata.image.MirroredTopicImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.QuotaEntity;
import io.gofka.metadata.image.ScramCredentialImage;
import io.gofka.metadata.image.TierPointer;
import io.gofka.metadata.image.UncleanElection;
import io.gofka.metadata.image.VersionRange;
import io.gofka.platform.config.ConfigResource;
import io.gofka.protocol.message.BrokerRemovalRecord;
import io.gofka.protocol.message.ClusterRecord;
import io.gofka.protocol.message.FeatureLevelRecord;
import io.gofka.protocol.message.MetadataRecord;
import io.gofka.protocol.message.NodeIdRecord;
import io.gofka.protocol.message.ProducerIdsRecord;
import io.gofka.protocol.message.TieredTopicRecord;
import io.gofka.protocol.message.TopicRecord;
import io.gofka.protocol.message.UserGroupRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** Images with everything in them, made by records. */
final class RandomImages {
  private final Random random;

  RandomImages(long seed) {
    random = new Random(seed);
  }

  private UUID uuid() {
    return new UUID(random.nextLong(), random.nextLong());
  }

  private <T> Optional<T> maybe(T value) {
    return random.nextBoolean() ? Optional.of(value) : Optional.empty();
  }

  private List<Integer> some(List<Integer> all) {
    return all.stream().filter(one -> random.nextBoolean()).toList();
  }

  private SortedMap<String, VersionRange> features() {
    SortedMap<String, VersionRange> features = new TreeMap<>();
    for (int i = 0; i < random.nextInt(3); i++) {
      short min = (short) random.nextInt(5);
      features.put("f" + i, new VersionRange(min, (short) (min + random.nextInt(5))));
    }
    return features;
  }

  private List<Endpoint> endpoints() {
    return random.nextBoolean()
        ? List.of()
        : List.of(new Endpoint("L", maybe("h"), random.nextInt(65536)));
  }

  PartitionImage partition() {
    List<Integer> replicas = List.of(3, 1, 7, 2).subList(0, 1 + random.nextInt(4));
    List<Integer> isr = some(replicas);
    List<Integer> elr = some(replicas).stream().filter(id -> !isr.contains(id)).toList();
    return new PartitionImage(
        replicas,
        isr,
        elr,
        some(replicas),
        isr.isEmpty() ? PartitionImage.NO_LEADER : isr.get(0),
        random.nextInt(9),
        random.nextInt(99),
        some(replicas),
        some(replicas),
        random.nextBoolean() ? LeaderRecoveryState.RECOVERED : LeaderRecoveryState.RECOVERING,
        elr,
        replicas.size(),
        elr.stream()
            .map(
                id ->
                    new UncleanElection(
                        id,
                        10L * id,
                        isr.stream()
                            .map(epoch -> new OffsetAndEpoch(100L + epoch, epoch))
                            .toList()))
            .toList());
  }

  ClusterImage next() {
    ClusterImage image = ClusterImage.EMPTY;
    List<MetadataRecord> records = new ArrayList<>();
    if (random.nextInt(5) > 0) {
      records.add(new ClusterRecord().clusterId("c" + random.nextInt()));
    }
    records.add(new FeatureLevelRecord().feature("f0").level((short) random.nextInt(3)));
    records.add(new NodeIdRecord().nodeId("gone").numericId(99));
    for (int id = 1; id <= random.nextInt(4); id++) {
      records.add(
          ToRecord.broker(
              new BrokerImage(
                  id,
                  "n" + id,
                  random.nextBoolean() ? ToRecord.EPOCH_OF_ENTRY : random.nextInt(50),
                  uuid(),
                  endpoints(),
                  maybe(new HostPort("h" + id, 42069)),
                  maybe("r"),
                  random.nextBoolean(),
                  random.nextBoolean(),
                  List.of(uuid()),
                  features())));
      records.add(
          ToRecord.controller(
              new ControllerImage(
                  id,
                  "n" + id,
                  uuid(),
                  endpoints(),
                  maybe(new HostPort("h" + id, 42069)),
                  features())));
    }
    records.add(
        ToRecord.mirror(
            new MirrorImage(
                "m",
                "s:1",
                "c",
                "t.*",
                "x",
                "g",
                Set.of("gone"),
                Map.of("k", "v"),
                random.nextBoolean(),
                random.nextInt(9),
                random.nextInt(9))));
    for (int i = 0; i < random.nextInt(5); i++) {
      UUID topic = uuid();
      records.add(new TopicRecord().topicId(topic).name("t" + i));
      for (int former = random.nextInt(3); former > 0; former--) {
        records.add(
            new TieredTopicRecord()
                .topicId(topic)
                .folder("old" + uuid())
                .restored(random.nextBoolean())
                .restoredEndOffsets(List.of(7L, 0L)));
      }
      String folder = random.nextBoolean() ? "f" + i : "";
      records.add(new TieredTopicRecord().topicId(topic).folder(folder));
      for (int p = 0; p < random.nextInt(70); p++) {
        records.add(ToRecord.partition(topic, p, partition()));
        if (!folder.isEmpty() && random.nextBoolean()) {
          records.add(ToRecord.pointer(topic, p, new TierPointer(1, "m" + p, 2, 3, 4)));
        }
      }
      records.add(ToRecord.config(ConfigResource.topic("t" + i), "k", Optional.of("v")));
      if (random.nextBoolean()) {
        records.add(
            ToRecord.mirroredTopic(
                new MirroredTopicImage(
                    topic,
                    "m",
                    uuid(),
                    MirroredTopicImage.State.of((byte) random.nextInt(4)),
                    MirroredTopicImage.StopReason.of((byte) random.nextInt(4)),
                    "d",
                    random.nextInt(99),
                    random.nextBoolean(),
                    random.nextInt(3),
                    Map.of(random.nextInt(3), new MirroredTopicImage.Skip(random.nextInt(9), 9)),
                    Set.copyOf(some(List.of(0, 1, 2))),
                    random.nextInt(3))));
      }
    }
    if (random.nextBoolean()) {
      int next = 1 + random.nextInt(9_000);
      records.add(
          new ProducerIdsRecord().brokerId(1).nextProducerId(next).firstSafeProducerId(next / 2));
    }
    TreeMap<String, Optional<String>> names = new TreeMap<>();
    names.put("user", maybe("u"));
    records.add(
        ToRecord.quota(
            new QuotaEntity(names), "producer_byte_rate", Optional.of(random.nextDouble())));
    records.add(
        ToRecord.credential(
            new ScramCredentialImage(
                new ScramCredentialImage.Key("u", (byte) 1),
                "c2FsdA",
                "a2V5",
                "a2V5",
                4096,
                true)));
    records.add(
        ToRecord.token(
            new DelegationTokenImage("t", "f", "User:o", "User:q", List.of("User:r"), 1, 2, 3)));
    records.add(
        ToRecord.acl(
            new AclImage(uuid(), (byte) 2, "t", (byte) 3, "User:u", "*", (byte) 3, (byte) 3)));
    records.add(new UserGroupRecord().group("g").user("u"));
    records.add(new UserGroupRecord().group("h").user("u"));
    image = ImageUpdate.apply(image, 5 + random.nextInt(50), records).image();
    return changed(image);
  }

  private ClusterImage changed(ClusterImage image) {
    List<MetadataRecord> records = new ArrayList<>();
    image
        .brokers()
        .values()
        .forEach(
            broker -> {
              switch (random.nextInt(4)) {
                case 0 ->
                    records.add(
                        new BrokerRemovalRecord()
                            .brokerId(broker.id())
                            .brokerEpoch(broker.epoch()));
                case 1 -> records.add(ToRecord.brokerChange(broker, random.nextBoolean(), true));
                default -> {
                  // As it is.
                }
              }
            });
    return ImageUpdate.apply(image, image.metadataOffset() + 1, records).image();
  }
}
