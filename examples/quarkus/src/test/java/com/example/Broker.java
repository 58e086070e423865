package com.example;

import io.gofka.testing.GofkaCluster;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

public class Broker implements QuarkusTestResourceLifecycleManager {
  private GofkaCluster cluster;

  @Override
  public Map<String, String> start() {
    cluster = GofkaCluster.start("orders", "bills");
    return Map.of("kafka.bootstrap.servers", cluster.bootstrap());
  }

  @Override
  public void inject(TestInjector test) {
    test.injectIntoFields(cluster, new TestInjector.MatchesType(GofkaCluster.class));
  }

  @Override
  public void stop() {
    cluster.close();
  }
}
