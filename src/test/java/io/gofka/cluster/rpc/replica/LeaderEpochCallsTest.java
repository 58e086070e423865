package io.gofka.cluster.rpc.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.log.replica.FindLeaderEpochs;
import io.gofka.log.replica.ReplicaAddresses;
import io.gofka.platform.bus.ToBroker;
import io.gofka.support.Alone;
import io.gofka.support.Hang;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 asks broker 2 for the leader epochs that it knows. */
@Alone
class LeaderEpochCallsTest {
  private static final int TIMEOUT_MS = 2_000;
  private static final FindLeaderEpochs QUESTION =
      new FindLeaderEpochs(
          List.of(new PartitionId(new UUID(1, 2), 0), new PartitionId(new UUID(3, 4), 70_000)));

  private final ReplicatingNode one = new ReplicatingNode(1, 10);
  private final ReplicatingNode two = new ReplicatingNode(2, 11);

  @BeforeEach
  void meet() {
    one.sees(ReplicatingNode.image(20, 1, List.of(one.registration(), two.registration())));
    Await.until(
        "the brokers are connected",
        () -> refusal(2, QUESTION).errorCode() != ErrorCode.BROKER_NOT_AVAILABLE);
  }

  @AfterEach
  void stop() {
    one.close();
    two.close();
  }

  /** Asks again after the call's fixed timeout, which a slow machine can reach. */
  private List<Integer> ask(int brokerId, FindLeaderEpochs question) {
    for (int attemptsLeft = Hang.LIMIT_MS / TIMEOUT_MS; ; attemptsLeft--) {
      long beganNs = System.nanoTime();
      try {
        return askOnce(brokerId, question);
      } catch (ApiException failure) {
        if (attemptsLeft == 0 || (System.nanoTime() - beganNs) / 1_000_000 < TIMEOUT_MS - 1) {
          throw failure;
        }
      }
    }
  }

  private List<Integer> askOnce(int brokerId, FindLeaderEpochs question) {
    return one.node.ask(
        ReplicaAddresses.FIND_LEADER_EPOCHS.elsewhere(), new ToBroker<>(brokerId, question));
  }

  private ApiException refusal(int brokerId, FindLeaderEpochs question) {
    return assertThrows(ApiException.class, () -> ask(brokerId, question));
  }

  @Test
  void leaderEpochsComeInTheOrderOfTheQuestion() {
    two.node.serve(
        ReplicaAddresses.FIND_LEADER_EPOCHS,
        asked -> {
          assertEquals(QUESTION, asked);
          return Future.succeededFuture(List.of(7, FindLeaderEpochs.UNKNOWN));
        });
    assertEquals(List.of(7, FindLeaderEpochs.UNKNOWN), ask(2, QUESTION));
  }

  @Test
  void brokerThatIsStillStartingGivesNoAnswer() {
    assertEquals(ErrorCode.COORDINATOR_NOT_AVAILABLE, refusal(2, QUESTION).errorCode());
  }

  @Test
  void silentBrokerIsNotWaitedForLong() {
    two.node.serve(
        ReplicaAddresses.FIND_LEADER_EPOCHS, asked -> Promise.<List<Integer>>promise().future());
    long beganNs = System.nanoTime();
    assertThrows(ApiException.class, () -> askOnce(2, QUESTION));
    long tookMs = (System.nanoTime() - beganNs) / 1_000_000;
    assertTrue(tookMs >= TIMEOUT_MS - 1, tookMs + " ms");
    Hang.assertWithin(Duration.ofSeconds(20), beganNs, "giving up");
  }

  @Test
  void brokerWithoutAnAddressCannotBeAsked() {
    assertEquals(ErrorCode.BROKER_NOT_AVAILABLE, refusal(9, QUESTION).errorCode());
  }

  @Test
  void questionAboutTooManyPartitionsIsRefused() {
    two.node.serve(ReplicaAddresses.FIND_LEADER_EPOCHS, asked -> Future.succeededFuture(List.of()));
    PartitionId partition = new PartitionId(new UUID(1, 2), 0);
    FindLeaderEpochs large =
        new FindLeaderEpochs(Collections.nCopies(FindLeaderEpochs.MAX_PARTITIONS + 1, partition));
    ApiException refused = refusal(2, large);
    assertEquals(ErrorCode.INVALID_REQUEST, refused.errorCode());
    assertTrue(refused.getMessage().contains("10001"), refused.getMessage());
  }
}
