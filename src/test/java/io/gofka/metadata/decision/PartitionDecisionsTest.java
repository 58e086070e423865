package io.gofka.metadata.decision;

import static io.gofka.metadata.record.Images.cluster;
import static io.gofka.metadata.record.Images.withTopic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.record.ImageUpdate;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.gofka.protocol.message.CreatePartitionsResponse;
import io.gofka.support.Requests;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PartitionDecisionsTest {
  private static final ClusterImage CLUSTER = withTopic(cluster(1, 2, 3), "t", 2, 1, 2);

  private final PartitionDecisions decisions =
      new PartitionDecisions(new ClusterConfig(BrokerConfig.DEFAULTS), new Random(1));

  private static CreatePartitionsTopic to(int count) {
    return Requests.to("t", count);
  }

  private static CreatePartitionsTopic to(int count, List<List<Integer>> assignments) {
    return Requests.to("t", count, assignments);
  }

  private static ErrorCode error(Decision<CreatePartitionsResponse> decision) {
    return ErrorCode.of(decision.reply().results().get(0).errorCode());
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of(Requests.to("none", 3), ErrorCode.UNKNOWN_TOPIC_OR_PARTITION),
        Arguments.of(to(2), ErrorCode.INVALID_PARTITIONS),
        Arguments.of(to(1), ErrorCode.INVALID_PARTITIONS),
        Arguments.of(to(0), ErrorCode.INVALID_PARTITIONS),
        Arguments.of(to(-1), ErrorCode.INVALID_PARTITIONS),
        Arguments.of(to(4, List.of(List.of(1, 2))), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        Arguments.of(to(3, List.of()), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        Arguments.of(to(3, List.of(List.of(1))), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        Arguments.of(to(3, List.of(List.of(1, 1))), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        Arguments.of(to(3, List.of(List.of(1, 7))), ErrorCode.INVALID_REPLICA_ASSIGNMENT),
        Arguments.of(to(3, List.of(List.of())), ErrorCode.INVALID_REPLICA_ASSIGNMENT));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refusedGrowthChangesNothing(CreatePartitionsTopic growth, ErrorCode error) {
    var decision = decisions.create(CLUSTER, Requests.grow(growth));
    assertEquals(error, error(decision));
    assertEquals(List.of(), decision.records());
  }

  @Test
  void newPartitionsFollowTheOldOnesWithAsManyReplicas() {
    var decision = decisions.create(CLUSTER, Requests.grow(to(5)));
    assertEquals(ErrorCode.NONE, error(decision));
    List<PartitionImage> before = CLUSTER.topic("t").orElseThrow().partitions();
    List<PartitionImage> after =
        ImageUpdate.apply(CLUSTER, 10, decision.records())
            .image()
            .topic("t")
            .orElseThrow()
            .partitions();
    assertEquals(before, after.subList(0, 2));
    assertEquals(5, after.size());
    after.forEach(partition -> assertEquals(2, partition.replicas().size()));
  }

  @Test
  void chosenReplicasAreTakenAsTheyStand() {
    List<List<Integer>> chosen = List.of(List.of(3, 1), List.of(2, 3));
    var decision = decisions.create(CLUSTER, Requests.grow(to(4, chosen)));
    var partitions =
        ImageUpdate.apply(CLUSTER, 10, decision.records())
            .image()
            .topic("t")
            .orElseThrow()
            .partitions();
    assertEquals(chosen.get(0), partitions.get(2).replicas());
    assertEquals(chosen.get(1), partitions.get(3).replicas());
  }

  @Test
  void topicThatStandsTwiceIsRefusedEachTime() {
    var decision = decisions.create(CLUSTER, Requests.grow(to(3), to(4)));
    decision
        .reply()
        .results()
        .forEach(result -> assertEquals(ErrorCode.INVALID_REQUEST.code(), result.errorCode()));
    assertEquals(List.of(), decision.records());
  }

  @Test
  void validateOnlyChangesNothing() {
    var decision = decisions.create(CLUSTER, Requests.grow(to(3)).validateOnly(true));
    assertEquals(ErrorCode.NONE, error(decision));
    assertEquals(List.of(), decision.records());
  }

  @Test
  void tooManyPartitionsRefuseTheWholeRequest() {
    for (int count : new int[] {10_003, Integer.MAX_VALUE}) {
      ApiException refused =
          assertThrows(
              ApiException.class, () -> decisions.create(CLUSTER, Requests.grow(to(count))));
      assertEquals(ErrorCode.POLICY_VIOLATION, refused.errorCode());
    }
  }
}
