package io.gofka.system.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.cli.CommandLineCalls;
import io.gofka.cli.doctor.ConnectionScenario;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code gofka doctor} with Apache Kafka. */
@InLongRuns
class DoctorKafkaIT extends ConnectionScenario {
  private Broker kafka;

  @Override
  protected void startBroker(Map<String, String> own) {
    BrokerSettings settings =
        BrokerSettings.ofCluster("doctor-kafka", "400m")
            .with("controller.quorum.bootstrap.servers", address("CONTROLLER"))
            .with("num.network.threads", "1");
    for (Map.Entry<String, String> setting : own.entrySet()) {
      settings = settings.with(setting.getKey(), setting.getValue());
    }
    kafka = new ApacheKafkaProcess(settings);
    kafka.start();
  }

  @Override
  protected void stopBroker() {
    kafka.close();
  }

  @Override
  protected boolean createsOffsetsTopicWithFewerReplicas() {
    return false;
  }

  @Test
  void checksThatNeedGofkaAreReportedAsNotChecked() {
    assertEquals(
        List.of(
            "racks",
            "disks",
            "set_aside",
            "damage",
            "certificates",
            "clocks",
            "versions",
            "access",
            "protection"),
        notChecked());
  }

  @Test
  void electionWithoutANodeIsRefused() {
    var calls = new CommandLineCalls();
    assertEquals(
        1,
        calls.run(
            List.of(
                "cluster",
                "elect-leaders",
                "--without=1",
                "--timeout=600",
                "-b",
                address("PLAINTEXT"))));
    assertTrue(
        calls.err.toString().contains("Apache Kafka and earlier releases"), calls.err::toString);
  }
}
