package io.gofka.system.records;

import static io.gofka.support.Hang.LONG_LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gofka.support.InLongRuns;
import io.gofka.system.clients.OlderClient;
import io.gofka.system.process.BrokerFixture;
import io.gofka.system.process.BrokerSettings;
import io.gofka.system.process.ForkedProcess;
import io.gofka.system.process.Java;
import io.gofka.system.process.MavenJars;
import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of the 2.x and 3.x lines, each with the libraries of its day. */
@InLongRuns
class OlderClientsIT {
  @RegisterExtension
  static final BrokerFixture FIXTURE =
      new BrokerFixture(
          BrokerSettings.named("older-clients").with("transaction.state.log.num.partitions", "2"));

  @ParameterizedTest
  @ValueSource(strings = {"2.8.2", "3.9.1"})
  void clientOfAnOlderLineDoesItsWholeDaysWork(String version) throws URISyntaxException {
    Path classes =
        Path.of(OlderClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String classPath = classes + File.pathSeparator + MavenJars.kafkaClient(version);

    var result =
        ForkedProcess.run(
            Java.onClassPath(
                classPath,
                "256m",
                OlderClient.class.getName(),
                List.of(FIXTURE.bootstrap(), "line-" + version)),
            LONG_LIMIT);

    assertEquals(0, result.exitCode(), result::all);
    assertTrue(result.out().endsWith("OK " + version + "\n"), result::all);
  }
}
