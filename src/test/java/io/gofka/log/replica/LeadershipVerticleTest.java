package io.gofka.log.replica;

import static io.gofka.support.Hang.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.common.TopicIdPartition;
import io.gofka.log.message.LogAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.message.SampleLeaderships;
import io.gofka.log.replica.LeadershipClaim.Verdict;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.PartitionImage;
import io.gofka.metadata.image.TopicImage;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Address;
import io.gofka.platform.bus.Bus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePMap;
import org.pcollections.TreePMap;

/** A broker with two log shards, of which the test says what they lead; and other brokers. */
class LeadershipVerticleTest {
  private static final long BROKER_EPOCH = 50;
  private static final int LATE_BROKER = 4;
  private static final UUID TOPIC = new UUID(0, 7);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final Promise<List<Integer>> lateAnswer = Promise.promise();
  private volatile ClusterImage image = ClusterImage.EMPTY;
  private final Map<Integer, Integer> epochsElsewhere = new ConcurrentHashMap<>();

  @BeforeEach
  void start() throws Exception {
    serve(ImageAddresses.METADATA_IMAGE, asked -> Future.succeededFuture(image));
    serve(
        ReplicaAddresses.FIND_LEADER_EPOCHS.elsewhere(),
        asked -> {
          if (asked.brokerId() == LATE_BROKER) {
            return lateAnswer.future();
          }
          Integer epoch = epochsElsewhere.get(asked.brokerId());
          return epoch == null
              ? Future.failedFuture(new ApiException(ErrorCode.REQUEST_TIMED_OUT, "silence"))
              : Future.succeededFuture(
                  asked.message().partitions().stream().map(any -> epoch).toList());
        });
    await(vertx.deployVerticle(new LeadershipVerticle(bus, new LogShards(2), BROKER_EPOCH)));
  }

  private <Q, R> void serve(Address<Q, R> address, Function<Q, Future<R>> handler)
      throws Exception {
    Promise<Void> served = Promise.promise();
    vertx.getOrCreateContext().runOnContext(v -> bus.serve(address, handler).onComplete(served));
    await(served.future());
  }

  private static SortedSet<Integer> brokers(Integer... ids) {
    return new TreeSet<>(List.of(ids));
  }

  private static LeadershipClaim claim(int partition) {
    return new LeadershipClaim(new TopicIdPartition(TOPIC, "t", partition), 5);
  }

  private void imageAt(long metadataOffset) {
    TopicImage topic =
        new TopicImage(
            TOPIC, "t", List.of(new PartitionImage(List.of(1, 2), List.of(1, 2), 1, 5, 9)));
    image =
        new ClusterImage(
            "cluster",
            metadataOffset,
            1,
            TreePMap.empty(),
            TreePMap.singleton("t", topic),
            HashTreePMap.singleton(TOPIC, topic),
            TreePMap.empty());
  }

  private List<Integer> leaderEpochs() throws Exception {
    return await(
        bus.request(
            ReplicaAddresses.FIND_LEADER_EPOCHS,
            new FindLeaderEpochs(
                List.of(
                    new PartitionId(TOPIC, 0),
                    new PartitionId(TOPIC, 1),
                    new PartitionId(TOPIC, -1),
                    new PartitionId(new UUID(0, 8), 0)))));
  }

  // An earlier process of this broker may have led in a later epoch than an old image knows.
  @Test
  void brokerTellsNoLeaderEpochBeforeItHasHeardOfItsOwnRegistration() throws Exception {
    imageAt(BROKER_EPOCH - 1);
    assertEquals(List.of(-1, -1, -1, -1), leaderEpochs());
    imageAt(BROKER_EPOCH);
    assertEquals(List.of(5, -1, -1, -1), leaderEpochs());
  }

  @Test
  void everythingIsConfirmedWhenEachSetOfOtherBrokersConfirmsOnePartition() throws Exception {
    serve(
        LogAddresses.LOG_SAMPLE_LEADERSHIPS.at(0),
        query -> Future.succeededFuture(Map.of(brokers(2), claim(0), brokers(), claim(2))));
    serve(
        LogAddresses.LOG_SAMPLE_LEADERSHIPS.at(1),
        query -> Future.succeededFuture(Map.of(brokers(2, 3), claim(1))));
    epochsElsewhere.put(2, 5);
    assertEquals(Verdict.UNCONFIRMED, confirmAll());
    epochsElsewhere.put(3, 5);
    assertEquals(Verdict.CONFIRMED, confirmAll());
    epochsElsewhere.put(3, 6);
    assertEquals(Verdict.SUPERSEDED, confirmAll());
  }

  @Test
  void laterEpochCountsWhileOtherBrokersAreUnreachableOrHaveNotAnsweredYet() throws Exception {
    for (int shard = 0; shard < 2; shard++) {
      serve(
          LogAddresses.LOG_SAMPLE_LEADERSHIPS.at(shard),
          query -> Future.succeededFuture(Map.of(brokers(2, 3, LATE_BROKER), claim(0))));
    }
    epochsElsewhere.put(3, 6);
    assertEquals(Verdict.SUPERSEDED, confirmAll());
  }

  private Verdict confirmAll() throws Exception {
    return await(bus.request(ReplicaAddresses.CONFIRM_ALL_LEADERSHIPS, new SampleLeaderships()));
  }

  @Test
  void partitionThatTheLogDoesNotLeadIsNotConfirmed() throws Exception {
    for (int shard = 0; shard < 2; shard++) {
      serve(
          LogAddresses.LOG_FIND_SUCCESSORS.at(shard),
          asked -> {
            throw new ApiException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "not led here");
          });
    }
    assertEquals(
        Verdict.UNCONFIRMED, await(bus.request(ReplicaAddresses.CONFIRM_LEADERSHIP, claim(0))));
  }
}
