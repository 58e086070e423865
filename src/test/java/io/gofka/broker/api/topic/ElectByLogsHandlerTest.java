package io.gofka.broker.api.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.broker.api.RefusingAuthorizer;
import io.gofka.broker.api.ScriptedCluster;
import io.gofka.common.ErrorCode;
import io.gofka.metadata.command.Commands;
import io.gofka.protocol.message.ElectByLogsRequest;
import io.gofka.protocol.message.ElectByLogsRequest.ElectByLogsTopic;
import io.gofka.protocol.message.ElectByLogsResponse;
import io.gofka.protocol.message.ElectByLogsResponse.LeaderlessPartition;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ElectByLogsHandlerTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final ElectByLogsRequest request =
      new ElectByLogsRequest().timeoutMs(60_000).validateOnly(true);

  @BeforeEach
  void twoPartitionsWait() throws Exception {
    cluster.answer(
        Commands.ELECT_BY_LOGS,
        () ->
            new ElectByLogsResponse()
                .waitingCount(2)
                .partitions(
                    List.of(
                        new LeaderlessPartition().topic("orders"),
                        new LeaderlessPartition().topic("secret"))));
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private ElectByLogsResponse askWithout(String right) throws Exception {
    var handler =
        new ElectByLogsHandler(
            cluster.context.withAuthorizer(new RefusingAuthorizer(it -> it.startsWith(right))));
    return cluster.ask(handler, request, 0, ElectByLogsResponse::read);
  }

  @Test
  void previewNeedsDescribeAndElectionNeedsAlter() throws Exception {
    short refused = ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code();
    assertEquals(2, askWithout("ALTER CLUSTER").partitions().size());
    assertEquals(refused, askWithout("DESCRIBE CLUSTER").errorCode());
    request.validateOnly(false);
    assertEquals(refused, askWithout("ALTER CLUSTER").errorCode());
  }

  @Test
  void hiddenTopicIsOnlyCounted() throws Exception {
    ElectByLogsResponse response = askWithout("DESCRIBE TOPIC secret");
    assertEquals(List.of(new LeaderlessPartition().topic("orders")), response.partitions());
    assertEquals(2, response.waitingCount());
  }

  @Test
  void refusalDoesNotTellWhetherAHiddenTopicExists() throws Exception {
    cluster.refuse(Commands.ELECT_BY_LOGS, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    request.topics(List.of(new ElectByLogsTopic().name("none")));
    assertEquals(
        ErrorCode.TOPIC_AUTHORIZATION_FAILED.code(), askWithout("DESCRIBE TOPIC").errorCode());
  }
}
