package io.gofka.bench;

import io.gofka.bench.mixed.Certificates;
import io.gofka.support.Hang;
import io.gofka.system.process.Broker;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.GofkaProcess;
import io.gofka.system.process.TestFolders;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** TLS with one certificate for all brokers. Clients offer only the cipher suite of the limit. */
record TlsSettings(Certificates certificates) {
  static TlsSettings forHosts(List<String> addresses) throws IOException {
    return new TlsSettings(Certificates.writeTo(TestFolders.create("certificates"), addresses));
  }

  /** The processes of the tests name their listener PLAINTEXT, whatever its protocol is. */
  BrokerSettings forClients(BrokerSettings plain) {
    return plain
        .with("listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:PLAINTEXT")
        .with("inter.broker.listener.name", "PLAINTEXT")
        .with("ssl.keystore.type", "PEM")
        .with("ssl.keystore.location", certificates.keyStore().toString())
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.location", certificates.trustStore().toString());
  }

  BrokerSettings forClientsAndNodes(BrokerSettings plain) {
    return forClients(plain)
        .with("listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:SSL")
        .with("server.cluster.tls.keystore", certificates.keyStore().toString())
        .with("server.cluster.tls.truststore", certificates.trustStore().toString());
  }

  /** Gofka replicates through a port of its own, which the clients' handshakes don't test. */
  static void checkPortForNodes(Broker broker) {
    if (broker instanceof GofkaProcess node) {
      String address = TestHosts.network().address(node.id()) + ":" + node.nodePort();
      var command = List.of("openssl", "s_client", "-alpn", "h2", "-connect", address);
      String handshake = ForkedProcess.run(command, Hang.LIMIT).all();
      if (!handshake.contains("BEGIN CERTIFICATE")) {
        throw new AssertionError(address + " has no TLS: " + handshake);
      }
    }
  }

  Map<String, Object> ofClient() {
    return Map.of(
        "security.protocol",
        "SSL",
        "ssl.cipher.suites",
        BareCipher.SUITE,
        "ssl.truststore.type",
        "PEM",
        "ssl.truststore.location",
        certificates.trustStore().toString());
  }
}
