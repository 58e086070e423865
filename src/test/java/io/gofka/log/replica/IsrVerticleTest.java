package io.gofka.log.replica;

import static io.gofka.support.Hang.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gofka.common.ApiException;
import io.gofka.common.ErrorCode;
import io.gofka.log.replica.IsrChange.InSync;
import io.gofka.metadata.command.CommandAddresses;
import io.gofka.metadata.command.CommandRequest;
import io.gofka.metadata.command.CommandResult;
import io.gofka.metadata.image.BrokerImage;
import io.gofka.metadata.image.ClusterImage;
import io.gofka.metadata.image.ImageAddresses;
import io.gofka.metadata.image.LeaderRecoveryState;
import io.gofka.node.TestVertx;
import io.gofka.platform.bus.Bus;
import io.gofka.protocol.message.AlterPartitionCommand;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandInSync;
import io.gofka.protocol.message.AlterPartitionCommand.AlterPartitionCommandPartition;
import io.gofka.protocol.message.AlterPartitionReply;
import io.gofka.protocol.message.AlterPartitionReply.AlterPartitionReplyPartition;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

class IsrVerticleTest {
  private static final UUID TOPIC = new UUID(0, 7);
  private static final UUID PROCESS = new UUID(0, 1);
  private static final IsrChange WANTED =
      new IsrChange(
          TOPIC,
          3,
          5,
          9,
          List.of(new InSync(1, -1), new InSync(2, 44)),
          LeaderRecoveryState.RECOVERED);

  private final Vertx vertx = TestVertx.forTest();
  private final Bus bus = new Bus(vertx);
  private final CompletableFuture<CommandRequest<?, ?>> asked = new CompletableFuture<>();

  @Test
  void changesAreAskedForUnderTheEpochOfThisProcess() throws Exception {
    serve(PROCESS, ErrorCode.INELIGIBLE_REPLICA);
    assertEquals(List.of(ErrorCode.INELIGIBLE_REPLICA), ask());
    AlterPartitionCommand command =
        (AlterPartitionCommand) asked.get(LIMIT.toSeconds(), TimeUnit.SECONDS).asked();
    assertEquals(
        new AlterPartitionCommand()
            .brokerId(1)
            .brokerEpoch(77)
            .partitions(
                List.of(
                    new AlterPartitionCommandPartition()
                        .topicId(TOPIC)
                        .partition(3)
                        .leaderEpoch(5)
                        .partitionEpoch(9)
                        .isr(
                            List.of(
                                new AlterPartitionCommandInSync().brokerId(1).brokerEpoch(-1),
                                new AlterPartitionCommandInSync().brokerId(2).brokerEpoch(44)))
                        .leaderRecoveryState(LeaderRecoveryState.RECOVERED.code()))),
        command);
  }

  @Test
  void nothingIsAskedForInTheNameOfAnotherProcess() throws Exception {
    serve(new UUID(0, 2), ErrorCode.NONE);
    ApiException refused = assertThrows(ApiException.class, this::ask);
    assertEquals(ErrorCode.STALE_BROKER_EPOCH, refused.errorCode());
  }

  private List<ErrorCode> ask() throws Exception {
    return await(
        bus.request(ReplicaAddresses.REPLICA_CHANGE_ISRS, new ChangeIsrs(List.of(WANTED))));
  }

  /** An image in which that process is registered as broker 1, and a controller. */
  private void serve(UUID registered, ErrorCode answer) throws Exception {
    await(
        vertx.deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> start() {
                return Future.join(serveImage(registered), serveController(answer));
              }
            }));
    await(vertx.deployVerticle(new IsrVerticle(bus, 1, PROCESS)));
  }

  private Future<Void> serveImage(UUID registered) {
    ClusterImage image = image(registered);
    return bus.serve(ImageAddresses.METADATA_IMAGE, current -> Future.succeededFuture(image));
  }

  private Future<Void> serveController(ErrorCode answer) {
    AlterPartitionReplyPartition result =
        new AlterPartitionReplyPartition()
            .topicId(TOPIC)
            .partition(3)
            .errorCode(answer.code())
            .leader(-1)
            .leaderEpoch(-1)
            .partitionEpoch(-1)
            .isr(List.of())
            .leaderRecoveryState(LeaderRecoveryState.RECOVERED.code());
    return bus.serve(
        CommandAddresses.ASK_CONTROLLER,
        request -> {
          asked.complete(request);
          return Future.succeededFuture(
              new CommandResult<>(new AlterPartitionReply().partitions(List.of(result)), 1));
        });
  }

  private static ClusterImage image(UUID incarnationId) {
    BrokerImage broker =
        new BrokerImage(
            1,
            "a",
            77,
            incarnationId,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            false,
            false,
            List.of(),
            new TreeMap<>());
    ClusterImage empty = ClusterImage.EMPTY;
    return new ClusterImage(
        "c",
        100,
        -1,
        TreePMap.singleton(1, broker),
        empty.topicsByName(),
        empty.topicsById(),
        empty.configs());
  }

  private static <T> T await(Future<T> future) throws Exception {
    try {
      return future
          .toCompletionStage()
          .toCompletableFuture()
          .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw (Exception) failed.getCause();
    }
  }
}
