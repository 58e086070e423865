package io.gofka.system;

import static io.gofka.support.Hang.LIMIT;

import io.gofka.system.process.FrameworkProcess;
import io.gofka.system.process.Ports;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A distributed worker of Kafka Connect. */
public final class ConnectWorker {
  private static final String MAIN = "org.apache.kafka.connect.cli.ConnectDistributed";

  private final FrameworkProcess worker;
  private final int restPort = Ports.free();
  private final HttpClient http = HttpClient.newHttpClient();

  public ConnectWorker() {
    this(new FrameworkProcess("connect", MAIN));
  }

  private ConnectWorker(FrameworkProcess worker) {
    this.worker = worker;
  }

  static ConnectWorker withKafkasConnectors() {
    return new ConnectWorker(FrameworkProcess.withKafkasConnectors("connect", MAIN));
  }

  public FrameworkProcess process() {
    return worker;
  }

  /** Starts the worker and does not wait. */
  public void launch(String bootstrap, Map<String, String> moreSettings) throws IOException {
    var settings = new HashMap<>(moreSettings);
    settings.put("bootstrap.servers", bootstrap);
    settings.put("group.id", "workers");
    settings.put("listeners", "http://127.0.0.1:" + restPort);
    settings.put("plugin.discovery", "service_load"); // Otherwise it reads all classes of all jars.
    settings.put("scheduled.rebalance.max.delay.ms", "0");
    settings.put("key.converter", "org.apache.kafka.connect.storage.StringConverter");
    settings.put("value.converter", "org.apache.kafka.connect.storage.StringConverter");
    for (String store : List.of("config", "offset", "status")) {
      settings.put(store + ".storage.topic", "connect-" + store);
      settings.put(store + ".storage.replication.factor", "1");
    }
    worker.launch(settings);
  }

  /** Asks again while the worker starts or rebalances. */
  public void createConnector(String name, JsonObject settings) {
    var uri = URI.create("http://127.0.0.1:" + restPort + "/connectors/" + name + "/config");
    var request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .timeout(LIMIT)
            .PUT(HttpRequest.BodyPublishers.ofString(settings.encode()))
            .build();
    worker.await(
        "the connector " + name + " is created",
        () -> {
          var response = http.send(request, HttpResponse.BodyHandlers.ofString());
          if (response.statusCode() / 100 != 2) {
            throw new IOException(response.statusCode() + " " + response.body());
          }
          return true;
        });
  }
}
