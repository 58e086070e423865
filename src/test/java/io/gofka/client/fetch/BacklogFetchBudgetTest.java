package io.gofka.client.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.ClientSettings;
import io.gofka.client.connection.ClientThreads;
import io.gofka.client.connection.Cluster;
import io.gofka.client.connection.ScriptedCluster;
import io.gofka.client.connection.ScriptedNode.Asked;
import io.gofka.common.Payload;
import io.gofka.common.TopicPartition;
import io.gofka.protocol.ApiKey;
import io.gofka.protocol.ApiMessage;
import io.gofka.protocol.message.FetchRequest;
import io.gofka.protocol.message.FetchRequest.FetchPartition;
import io.gofka.protocol.message.FetchResponse;
import io.gofka.protocol.message.FetchResponse.FetchableTopicResponse;
import io.gofka.protocol.message.FetchResponse.PartitionData;
import io.gofka.support.TestLoop;
import io.gofka.system.process.Await;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A reader with a backlog keeps its node busy. */
class BacklogFetchBudgetTest {
  private static final int END = 1_000;

  private final Vertx ofNode = Vertx.vertx();
  private final Vertx ofClient = ClientThreads.ownVertx();
  private final CompletableFuture<Void> readerMayGoOn = new CompletableFuture<>();

  @AfterEach
  void stop() throws Exception {
    readerMayGoOn.complete(null);
    TestLoop.await(Future.join(ofClient.close(), ofNode.close()));
  }

  @Test
  void twoRequestsAreUnderWayWhileTheReaderTakesAnAnswer() throws Exception {
    var nodes = new ScriptedCluster(ofNode, 1, (nodeId, asked) -> answerAtOffsetZero(asked));
    nodes.create("t", 2);
    var loop = new ClientLoop(ofClient, ofClient.getOrCreateContext());
    var cluster = new Cluster(loop, nodes.addresses(), ClientSettings.defaults());

    loop.run(
        () -> {
          var fetcher = new Fetcher(cluster, FetchSettings.defaults(), new BusyReader());
          fetcher.seek(new TopicPartition("t", 0), 0);
          fetcher.seek(new TopicPartition("t", 1), 0);
        });

    Await.until("the next fetch has come", () -> nodes.received(ApiKey.FETCH).size() == 2);
    readerMayGoOn.complete(null); // The second connection is opened only now.
    Await.until("the third fetch has come", () -> nodes.received(ApiKey.FETCH).size() == 3);
    assertEquals(
        Set.of(List.of(0), List.of(1)),
        nodes.received(ApiKey.FETCH).subList(1, 3).stream()
            .map(each -> partitions(each.asked()).stream().map(FetchPartition::partition).toList())
            .collect(Collectors.toSet()));
  }

  private static List<FetchPartition> partitions(Asked asked) {
    return ((FetchRequest) asked.request()).topics().get(0).partitions();
  }

  private static ApiMessage answerAtOffsetZero(Asked asked) {
    var request = (FetchRequest) asked.request();
    var topic = new FetchableTopicResponse().topic("t").topicId(request.topics().get(0).topicId());
    for (FetchPartition partition : partitions(asked)) {
      if (partition.fetchOffset() > 0) {
        return null;
      }
      topic
          .partitions()
          .add(
              new PartitionData()
                  .partitionIndex(partition.partition())
                  .highWatermark(END)
                  .lastStableOffset(END)
                  .records(Payload.of(new Batches(0).records(10).bytes())));
    }
    var response = new FetchResponse();
    response.responses().add(topic);
    return response;
  }

  private final class BusyReader implements FetchListener {
    @Override
    public void onRecords(TopicPartition partition) {
      readerMayGoOn.join();
    }

    @Override
    public void onPassed(TopicPartition partition) {}

    @Override
    public void onOutOfRange(TopicPartition partition, long offset) {}

    @Override
    public void onTruncated(TopicPartition partition, long offset, long endOffset) {}

    @Override
    public void onFailure(TopicPartition partition, Throwable cause) {}
  }
}
