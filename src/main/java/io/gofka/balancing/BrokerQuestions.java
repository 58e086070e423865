package io.gofka.balancing;

import io.gofka.broker.api.BrokerContext;
import io.gofka.client.Setting;
import io.gofka.client.admin.ClientAdmin;
import io.gofka.client.connection.ClientLoop;
import io.gofka.client.connection.Cluster;
import io.gofka.cluster.rpc.RpcSettings;
import io.gofka.cluster.rpc.report.ReportLinks;
import io.gofka.common.Principal;
import io.gofka.mirror.OwnCluster;
import io.gofka.tools.admin.Retention;
import io.gofka.tools.balance.Destinations;
import io.gofka.tools.balance.DiskUsage;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Asks all brokers for their log directories and their retention, with a client. Confined to one
 * event loop.
 */
final class BrokerQuestions {
  private final OwnCluster own;
  private final Cluster cluster;
  private final ClientAdmin admin;

  BrokerQuestions(Context context, BrokerContext broker, Optional<RpcSettings> otherNodes) {
    this.own =
        new OwnCluster(
            broker,
            new ClientLoop(broker.vertx(), context),
            otherNodes.map(settings -> new ReportLinks(broker.vertx(), broker.bus(), settings)));
    this.cluster = own.connect(Principal.ofBalancer(broker.brokerId()));
    this.admin = new ClientAdmin(cluster);
  }

  /** Never fails: brokers that can't be asked are missing. */
  Future<Readings> read() {
    return admin
        .parts()
        .directories()
        .ofAll()
        .otherwise(Map.of())
        .map(DiskUsage::of)
        .compose(this::withDefaults);
  }

  private Future<Readings> withDefaults(DiskUsage disks) {
    Map<Integer, Map<String, Setting>> settings = new HashMap<>();
    List<Future<?>> answers = new ArrayList<>();
    for (int id : disks.brokers().keySet()) {
      answers.add(
          admin
              .parts()
              .settings()
              .ofBroker(id, Retention.BROKER_SETTINGS)
              .onSuccess(it -> settings.put(id, it)));
    }
    return Future.join(answers)
        .otherwiseEmpty()
        .map(all -> new Readings(disks, Destinations.defaults(settings)));
  }

  Future<Void> close() {
    return Future.<Void>succeededFuture()
        .eventually(admin::close)
        .eventually(cluster::close)
        .eventually(own::close);
  }
}
