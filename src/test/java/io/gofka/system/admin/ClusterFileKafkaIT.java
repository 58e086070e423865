package io.gofka.system.admin;

import io.gofka.cli.clusterfile.CommandsScenario;
import io.gofka.support.InLongRuns;
import io.gofka.system.process.ApacheKafkaProcess;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.Ports;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The commands export, diff and apply with Apache Kafka. */
@InLongRuns
class ClusterFileKafkaIT extends CommandsScenario {
  private static String address;
  private static String saslAddress;
  private static Broker kafka;
  private static Admin admin;

  @BeforeAll
  static void start() {
    address = "127.0.0.1:" + Ports.free();
    saslAddress = "127.0.0.1:" + Ports.free();
    String controller = "127.0.0.1:" + Ports.free();
    BrokerSettings settings =
        BrokerSettings.ofCluster("cluster-file-kafka", "400m")
            .with(
                "listeners",
                "PLAINTEXT://%s,SASL_PLAINTEXT://%s,CONTROLLER://%s"
                    .formatted(address, saslAddress, controller))
            .with(
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
            .with("controller.quorum.bootstrap.servers", controller)
            .with(
                "listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;");
    for (var setting : SECURED.entrySet()) {
      settings = settings.with(setting.getKey(), setting.getValue());
    }
    kafka = new ApacheKafkaProcess(settings);
    kafka.start();
    admin = Admin.create(Map.of("bootstrap.servers", address));
  }

  @AfterAll
  static void stop() {
    if (admin != null) {
      admin.close();
    }
    kafka.close();
  }

  @Override
  protected String address() {
    return address;
  }

  @Override
  protected String saslAddress() {
    return saslAddress;
  }

  @Override
  protected Admin admin() {
    return admin;
  }
}
