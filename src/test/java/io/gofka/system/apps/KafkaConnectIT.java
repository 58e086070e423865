package io.gofka.system.apps;

import static io.gofka.system.ConnectFiles.LINES;
import static io.gofka.system.ConnectFiles.NEVER;
import static io.gofka.system.ConnectFiles.OFTEN;
import static io.gofka.system.ConnectFiles.TOPIC;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gofka.support.InLongRuns;
import io.gofka.system.ConnectFiles;
import io.gofka.system.KafkaClients;
import io.gofka.system.OpenTransactions;
import io.gofka.system.TopicReader;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.FrameworkProcess;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A distributed Connect worker copies a file to a topic exactly once, and from there to a file. */
@InLongRuns
class KafkaConnectIT {
  private final Broker broker =
      Broker.create(
          BrokerSettings.named("connect-broker").with("transaction.state.log.num.partitions", "2"));
  private final ConnectFiles files = new ConnectFiles();
  private final FrameworkProcess worker = files.worker();
  private final List<String> lines = files.lines();

  @BeforeEach
  void startBroker() {
    broker.start();
  }

  @AfterEach
  void killWorkerAndBroker() {
    try (broker) {
      files.close();
    }
  }

  @Test
  void eachLineIsCopiedOnce() throws Exception {
    copyFirstLinesAndStopWorker();
    assertEquals(lines, files.linesInSinkFile());
  }

  private void copyFirstLinesAndStopWorker() throws Exception {
    files.launch(broker.bootstrap(), OFTEN);
    files.createConnectors();
    files.appendLines("first ");
    files.awaitLinesInSinkFile();
    worker.stop();
    assertEquals(List.of(), worker.errors());
  }

  @Test
  void eachLineIsCopiedOnceThroughRestartsOfWorkerAndBroker() throws Exception {
    String bootstrap = broker.bootstrap();
    copyFirstLinesAndStopWorker();

    // Connectors and their offsets are in the broker only.
    broker.kill();
    broker.start();

    files.launch(bootstrap, NEVER);
    files.appendLines("second ");
    try (var written = TopicReader.uncommitted(bootstrap, TOPIC, 1)) {
      worker.await("a transaction has the new lines", () -> written.poll().size() >= lines.size());
    }
    worker.kill();

    // The open transaction would outlast the test: the new worker has to fence its producer.
    files.launch(bootstrap, OFTEN);
    files.appendLines("third ");
    files.awaitLinesInSinkFile();
    worker.stop();

    try (Admin admin = KafkaClients.admin(bootstrap);
        var committed = TopicReader.committed(bootstrap, TOPIC, 1);
        var written = TopicReader.uncommitted(bootstrap, TOPIC, 1)) {
      OpenTransactions.awaitNone(admin);
      assertEquals(lines, KafkaClients.valuesOf(committed.readToEnd()));
      assertEquals(lines.size() + LINES, written.readToEnd().size(), "with the aborted lines");
    }
    assertEquals(lines, files.linesInSinkFile());
  }
}
