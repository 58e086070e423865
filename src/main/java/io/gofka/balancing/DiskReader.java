package io.gofka.balancing;

import io.gofka.balancing.DiskUsage.Directory;
import io.gofka.balancing.DiskUsage.State;
import io.gofka.broker.api.BrokerContext;
import io.gofka.client.admin.AdminCalls;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.Call;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.report.ReportLinks;
import io.gofka.common.ErrorCode;
import io.gofka.common.Principal;
import io.gofka.common.TopicPartition;
import io.gofka.mirror.OwnCluster;
import io.gofka.protocol.message.DescribeLogDirsRequest;
import io.gofka.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.gofka.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks all brokers for their log directories, with a client. Confined to one event loop. */
final class DiskReader {
  private final OwnCluster own;
  private final Cluster cluster;
  private final ClientAdmin admin;

  DiskReader(Context context, BrokerContext broker, Optional<RpcSettings> otherNodes) {
    this.own =
        new OwnCluster(
            broker,
            new ClientLoop(broker.vertx(), context),
            otherNodes.map(settings -> new ReportLinks(broker.vertx(), broker.bus(), settings)));
    this.cluster = own.connect(Principal.ofBalancer(broker.brokerId()));
    this.admin = new ClientAdmin(cluster);
  }

  /** Never fails: brokers that can't be asked are missing. */
  Future<DiskUsage> read() {
    return admin.parts().calls().brokers().otherwise(List.of()).compose(this::read);
  }

  private Future<DiskUsage> read(List<MetadataResponseBroker> brokers) {
    AdminCalls calls = admin.parts().calls();
    Map<Integer, List<Directory>> directories = new HashMap<>();
    List<Future<?>> answers = new ArrayList<>();
    for (MetadataResponseBroker broker : brokers) {
      answers.add(
          calls
              .send(broker.nodeId(), Call.of(new DescribeLogDirsRequest().topics(null)))
              .map(response -> response.results().stream().map(DiskReader::directory).toList())
              .map(all -> directories.put(broker.nodeId(), all)));
    }
    return Future.join(answers).otherwiseEmpty().map(all -> new DiskUsage(directories));
  }

  private static Directory directory(DescribeLogDirsResult result) {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (var topic : result.topics()) {
      for (var replica : topic.partitions()) {
        if (!replica.isFutureKey()) {
          sizes.put(
              new TopicPartition(topic.name(), replica.partitionIndex()), replica.partitionSize());
        }
      }
    }
    return new Directory(
        result.logDir(), result.totalBytes(), result.usableBytes(), stateOf(result), sizes);
  }

  private static State stateOf(DescribeLogDirsResult result) {
    if (result.errorCode() != ErrorCode.NONE.code()) {
      return State.FAILED;
    }
    return result.isCordoned() ? State.CORDONED : State.OPEN;
  }

  Future<Void> close() {
    return Future.<Void>succeededFuture()
        .eventually(admin::close)
        .eventually(cluster::close)
        .eventually(own::close);
  }
}
