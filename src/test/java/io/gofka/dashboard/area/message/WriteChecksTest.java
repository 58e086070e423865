package io.gofka.dashboard.area.message;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.dashboard.area.topic.TopicDefaults;
import io.gofka.dashboard.cluster.TestCluster;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WriteChecksTest {
  @Test
  void minimumIsrIsAtMostTheNumberOfReplicas() {
    TestCluster cluster = new TestCluster();
    List<PartitionImage> partitions =
        List.of(
            new PartitionImage(List.of(1), List.of(1), 1, 0, 0),
            new PartitionImage(List.of(1, 2), List.of(1), 1, 0, 0));
    cluster.image =
        Images.with(cluster.image, new TopicImage(new UUID(1, 1), "orders", partitions));
    cluster.topicDefaults = Optional.of(Map.of("min.insync.replicas", "2"));
    WriteChecks checks = new WriteChecks(cluster, new TopicDefaults(cluster, null, null));

    assertEquals(Optional.empty(), checks.ofPartition("orders", OptionalLong.of(0), null));
    assertEquals(
        Optional.of("Only 1 of 2 required replicas is in sync."),
        checks.ofPartition("orders", OptionalLong.of(1), null));
  }
}
