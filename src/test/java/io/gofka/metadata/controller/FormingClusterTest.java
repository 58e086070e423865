package io.gofka.metadata.controller;

import static io.gofka.metadata.controller.FormingCluster.MAX_WAITING;
import static io.gofka.metadata.controller.FormingCluster.MAX_WAIT_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.Uuids;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ControllerImage;
import io.gofka.metadata.record.Images;
import io.gofka.metadata.record.ToRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FormingClusterTest {
  private static final Set<String> VOTERS = Set.of("n1", "n2", "n3");
  private static final ClusterImage TWO = Images.cluster(1, 2);
  private static final ClusterImage THIRD_FENCED =
      Images.apply(TWO, Images.broker(3, Optional.empty(), true));
  private static final List<ErrorCode> PERFORMED = List.of(ErrorCode.NONE);

  private final FormingCluster forming = new FormingCluster();
  private final List<ErrorCode> outcomes = new ArrayList<>();

  private void ask(ClusterImage image, long deadlineMs) {
    var request =
        new FormingCluster.Waiting(
            deadlineMs,
            () -> outcomes.add(ErrorCode.NONE),
            refusal -> outcomes.add(refusal.errorCode()));
    forming.await(request, image, 0);
  }

  private void askNewCluster(long deadlineMs) {
    forming.onActive(ClusterImage.EMPTY, VOTERS, 0);
    ask(TWO, deadlineMs);
  }

  @Test
  void topicWaitsUntilTheLastPeerServes() {
    askNewCluster(Long.MAX_VALUE);
    forming.onTick(THIRD_FENCED, 1);
    assertEquals(List.of(), outcomes);
    forming.onTick(Images.cluster(1, 2, 3), 2);
    assertEquals(PERFORMED, outcomes);

    outcomes.clear();
    ask(THIRD_FENCED, Long.MAX_VALUE);
    assertEquals(PERFORMED, outcomes);
  }

  @Test
  void peerThatIsOnlyAControllerIsNotAwaitedAsABroker() {
    askNewCluster(Long.MAX_VALUE);
    var third =
        new ControllerImage(3, "n3", Uuids.random(), List.of(), Optional.empty(), new TreeMap<>());
    forming.onTick(Images.apply(TWO, ToRecord.controller(third)), 1);
    assertEquals(PERFORMED, outcomes);
  }

  @Test
  void peerThatNeverStartsIsAwaitedFor30Seconds() {
    askNewCluster(Long.MAX_VALUE);
    forming.onTick(TWO, 29_999);
    assertEquals(List.of(), outcomes);
    forming.onTick(TWO, 30_000);
    assertEquals(PERFORMED, outcomes);
  }

  @Test
  void clusterWhoseNodesHaveAllRunWaitsForNobody() {
    forming.onActive(THIRD_FENCED, VOTERS, 0);
    ask(THIRD_FENCED, Long.MAX_VALUE);
    assertEquals(PERFORMED, outcomes);
  }

  @Test
  void refusedRequestIsNeverPerformed() {
    askNewCluster(5);
    ask(TWO, Long.MAX_VALUE);
    forming.onTick(TWO, 5);
    forming.refuseWaiting(new ApiException(ErrorCode.NOT_CONTROLLER, "another one leads"));
    forming.onTick(TWO, MAX_WAIT_MS);
    assertEquals(List.of(ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NOT_CONTROLLER), outcomes);
  }

  @Test
  void waitingRequestsAreBounded() {
    for (int i = 0; i <= MAX_WAITING; i++) {
      askNewCluster(Long.MAX_VALUE);
    }
    assertEquals(List.of(ErrorCode.THROTTLING_QUOTA_EXCEEDED), outcomes);
  }
}
