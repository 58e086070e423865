package io.gofka.cluster.rpc.replica;

import static io.gofka.coordinator.share.state.DeliveryState.ARCHIVING;
import static io.gofka.coordinator.share.state.ShareState.NOT_SET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.common.PartitionId;
import io.gofka.coordinator.share.state.ShareKey;
import io.gofka.coordinator.share.state.ShareState;
import io.gofka.coordinator.share.state.ShareStateAddresses;
import io.gofka.coordinator.share.state.StateBatch;
import io.gofka.coordinator.share.state.StateOperation;
import io.gofka.coordinator.share.state.StateOperation.Delete;
import io.gofka.coordinator.share.state.StateOperation.Initialize;
import io.gofka.coordinator.share.state.StateOperation.Read;
import io.gofka.coordinator.share.state.StateOperation.ReadSummary;
import io.gofka.coordinator.share.state.StateOperation.Write;
import io.gofka.coordinator.share.state.StateRequest;
import io.gofka.coordinator.share.state.StateResult;
import io.gofka.platform.bus.ToBroker;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 1 asks the share coordinator on broker 2. */
class ShareStateCallsTest {
  private static final ShareKey KEY = new ShareKey("billing", new PartitionId(new UUID(1, 2), 3));

  private final ReplicatingNode one = new ReplicatingNode(1, 10);
  private final ReplicatingNode two = new ReplicatingNode(2, 11);

  @BeforeEach
  void meet() {
    one.sees(ReplicatingNode.image(20, 1, List.of(one.registration(), two.registration())));
    Await.until(
        () -> "there is a connection",
        () -> {
          try {
            return ask(2, List.of(new ReadSummary(KEY))).get(0).error()
                == ErrorCode.COORDINATOR_NOT_AVAILABLE;
          } catch (ApiException notConnected) {
            return false;
          }
        });
  }

  @AfterEach
  void stop() {
    one.close();
    two.close();
  }

  private List<StateResult> ask(int brokerId, List<StateOperation> operations) {
    return one.node.ask(
        ShareStateAddresses.SHARE_STATE_HERE.elsewhere(),
        new ToBroker<>(brokerId, new StateRequest(operations)));
  }

  @Test
  void operationsAndResultsArriveUnchangedAndInOrderAlsoInSeveralCalls() {
    List<StateBatch> batches = List.of(new StateBatch(1L << 40, 1L << 41, ARCHIVING, 5));
    Map<StateOperation, StateResult> script = new LinkedHashMap<>();
    script.put(
        new Initialize(KEY, 4, NOT_SET), StateResult.failed(ErrorCode.FENCED_STATE_EPOCH, "why"));
    script.put(new Write(KEY, 4, 6, 7, NOT_SET, batches), StateResult.DONE);
    script.put(new Delete(KEY, 9), StateResult.DONE);
    script.put(new ReadSummary(KEY), StateResult.of(new ShareState(0, 0, 0, 0, List.of())));
    for (int epoch = 0; epoch < 30; epoch++) {
      script.put(new Read(KEY, epoch), StateResult.of(new ShareState(4, epoch, 7, 8, batches)));
    }
    AtomicInteger numCalls = new AtomicInteger();
    two.node.serve(
        ShareStateAddresses.SHARE_STATE_HERE,
        asked -> {
          numCalls.incrementAndGet();
          return Future.succeededFuture(asked.operations().stream().map(script::get).toList());
        });
    assertEquals(List.copyOf(script.values()), ask(2, List.copyOf(script.keySet())));
    assertEquals(6, numCalls.get(), "five reads in each, because their replies may be large");
    assertEquals(
        ErrorCode.BROKER_NOT_AVAILABLE,
        assertThrows(ApiException.class, () -> ask(9, List.of(new ReadSummary(KEY)))).errorCode());
  }
}
