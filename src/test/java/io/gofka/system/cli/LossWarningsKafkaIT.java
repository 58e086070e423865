package io.gofka.system.cli;

import io.gofka.cli.config.LossScenario;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The warnings before a deletion, with Apache Kafka. */
@InLongRuns
class LossWarningsKafkaIT extends LossScenario {
  private static Broker kafka;

  @BeforeAll
  static void start() {
    kafka =
        new ApacheKafkaProcess(
            BrokerSettings.plain("loss-kafka", "400m")
                .with("offsets.topic.num.partitions", "1")
                .with("log.cleaner.backoff.ms", "86400000")
                .with("log.initial.task.delay.ms", "86400000"));
    kafka.start();
  }

  @AfterAll
  static void stop() {
    kafka.close();
  }

  @Override
  protected String address() {
    return kafka.bootstrap();
  }
}
