package io.gofka.broker.api.transaction;

import static io.gofka.common.ProducerIds.FIRST_HIGH_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.AdminBroker;
import io.gofka.broker.api.BrokerContext;
import io.gofka.broker.api.Reply;
import io.gofka.broker.api.RequestContext;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.coordinator.transaction.TransactionAddresses;
import io.gofka.log.message.LogShards;
import io.gofka.log.shard.ShardFixture;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.Images;
import io.gofka.metadata.image.MirroredTopicImage.State;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.platform.config.BrokerConfig;
import io.gofka.protocol.message.AddPartitionsToTxnRequest;
import io.gofka.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.gofka.protocol.message.AddPartitionsToTxnResponse;
import io.gofka.support.TestLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which producers may add a mirrored topic to a transaction. The coordinator accepts all. */
class AddPartitionsToTxnHandlerTest {
  private static final List<Short> ADDED = List.of(ErrorCode.NONE.code(), ErrorCode.NONE.code());
  private static final List<Short> REFUSED =
      List.of(ErrorCode.OPERATION_NOT_ATTEMPTED.code(), ErrorCode.POLICY_VIOLATION.code());
  private static final ClusterImage TOPICS =
      Images.with(
          Images.with(ClusterImage.EMPTY, ShardFixture.topic("local", 1)),
          ShardFixture.topic("mirrored", 1));

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final TestLoop loop = new TestLoop(vertx);

  @BeforeEach
  void serveCoordinator() throws Exception {
    loop.run(
        () ->
            bus.serve(
                TransactionAddresses.TRANSACTION_PARTITIONS,
                asked -> Future.succeededFuture(asked.forAll(ErrorCode.NONE))));
  }

  private List<Short> addBoth(State state, long producerId) throws Exception {
    ClusterImage image = Images.mirrored(TOPICS, "mirrored", state);
    var handler =
        new AddPartitionsToTxnHandler(
            new BrokerContext(
                vertx, bus, 1, new LogShards(1), () -> image, () -> BrokerConfig.DEFAULTS));
    var request =
        new AddPartitionsToTxnRequest()
            .v3AndBelowTransactionalId("billing")
            .v3AndBelowProducerId(producerId)
            .v3AndBelowTopics(
                Stream.of("local", "mirrored")
                    .map(name -> new AddPartitionsToTxnTopic().name(name).partitions(List.of(0)))
                    .toList());
    var from = new RequestContext((short) 3, "test", AdminBroker.CONNECTION, Principal.ANONYMOUS);
    var reply = (Reply.Response) loop.run(() -> handler.handle(request, from));
    return ((AddPartitionsToTxnResponse) reply.message())
        .resultsByTopicV3AndBelow().stream()
            .map(topic -> topic.resultsByPartition().get(0).partitionErrorCode())
            .toList();
  }

  @Test
  void onlyAHighIdAddsAMirroredTopicAndOnlyOnceItIsPromoted() throws Exception {
    for (State state : State.values()) {
      assertEquals(REFUSED, addBoth(state, FIRST_HIGH_ID - 1));
      assertEquals(state == State.PROMOTED ? ADDED : REFUSED, addBoth(state, FIRST_HIGH_ID));
    }
  }
}
